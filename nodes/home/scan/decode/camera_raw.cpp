#include "nodes/home/scan/decode/camera_raw.hpp"

#include "nodes/home/scan/decode/photo_metadata.hpp"

#include <libraw/libraw.h>
#include <memory>
#include <sys/mman.h>

namespace hearth::home {

namespace {

class RawFile {
 public:
  explicit RawFile(const ByteSource& file)
      : bytes_(file.size()),
        map_(::mmap(nullptr, bytes_, PROT_READ, MAP_PRIVATE, file.file(), 0)),
        raw_(libraw_init(0)) {
    is_open_ = raw_ != nullptr && map_ != MAP_FAILED && libraw_open_buffer(raw_, map_, bytes_) == 0;
  }
  RawFile(const RawFile&) = delete;
  RawFile& operator=(const RawFile&) = delete;
  ~RawFile() {
    libraw_close(raw_);
    if (map_ != MAP_FAILED) {
      ::munmap(map_, bytes_);
    }
  }

  [[nodiscard]] libraw_data_t* get() const { return is_open_ ? raw_ : nullptr; }
  [[nodiscard]] int orientation() const {
    constexpr int of_flip[] = {1, 2, 4, 3, 5, 8, 6, 7};
    return of_flip[raw_->sizes.flip & 7];
  }

 private:
  std::size_t bytes_;
  void* map_;
  libraw_data_t* raw_;
  bool is_open_ = false;
};

}  // namespace

ProbeAnswer probe_camera_raw(const ByteSource& file) {
  const RawFile opened(file);
  const auto* raw = opened.get();
  if (raw == nullptr) {
    return {};
  }
  const auto size = PictureSize{raw->sizes.width, raw->sizes.height}.oriented(opened.orientation());
  ProbeAnswer answer;
  answer.readable = true;
  answer.kind = ItemKind::image;
  answer.width = size.width;
  answer.height = size.height;
  read_photo_metadata(file, {}, answer);
  if (!answer.taken_at_s && raw->other.timestamp > 0) {
    answer.taken_at_s = raw->other.timestamp;
  }
  // Formats such as CR3 keep the camera's name apart from their EXIF fields.
  if (raw->idata.model[0] != '\0') {
    answer.details.tags.emplace("camera", std::string(raw->idata.make) + ' ' + raw->idata.model);
  }
  return answer;
}

Bytes camera_raw_jpeg(const ByteSource& file, PictureSize box) {
  const RawFile opened(file);
  auto* raw = opened.get();
  if (raw == nullptr) {
    return {};
  }
  if (libraw_unpack_thumb(raw) == 0 && raw->thumbnail.tformat == LIBRAW_THUMBNAIL_JPEG) {
    const ByteSource preview(std::string_view(raw->thumbnail.thumb, raw->thumbnail.tlength));
    if (auto jpeg = shrink_to_jpeg(preview, opened.orientation(), box); !jpeg.empty()) {
      return jpeg;
    }
  }
  raw->params.half_size = 1;
  raw->params.use_camera_wb = 1;
  if (libraw_unpack(raw) != 0 || libraw_dcraw_process(raw) != 0) {
    return {};
  }
  const std::unique_ptr<libraw_processed_image_t, decltype(&libraw_dcraw_clear_mem)> upright(
      libraw_dcraw_make_mem_image(raw, nullptr), &libraw_dcraw_clear_mem);
  if (!upright) {
    return {};
  }
  const std::uint8_t* data = upright->data;
  return shrink_to_jpeg(Pixels{{upright->width, upright->height},
                               upright->colors,
                               Bytes(data, data + upright->data_size)},
                        1, box);
}

EmbeddedJpeg largest_embedded_jpeg(const ByteSource& file) {
  constexpr std::size_t searched_bytes_max = 256U << 20U;
  constexpr int attempts_max = 512;  // A DNG file may keep its sensor's data as many JPEG tiles.
  constexpr std::string_view start = "\xFF\xD8\xFF";
  auto bytes = file.read(0, searched_bytes_max);
  PictureSize largest;
  auto largest_at = bytes.size();
  auto at = bytes.find(start);
  for (int attempts = 0; attempts < attempts_max && at != std::string::npos; ++attempts) {
    const auto header = read_picture_header(ByteSource(std::string_view(bytes).substr(at)));
    if (header && header->size.pixels() > largest.pixels()) {
      largest = header->size;
      largest_at = at;
    }
    at = bytes.find(start, at + 1);
  }
  return {largest, std::move(bytes.erase(0, largest_at))};
}

}  // namespace hearth::home
