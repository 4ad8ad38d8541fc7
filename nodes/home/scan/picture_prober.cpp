#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/av_picture.hpp"
#include "nodes/home/scan/decode/camera_raw.hpp"
#include "nodes/home/scan/decode/heif_file.hpp"
#include "nodes/home/scan/decode/heif_picture.hpp"
#include "nodes/home/scan/decode/jxl_file.hpp"
#include "nodes/home/scan/decode/motion_photo.hpp"
#include "nodes/home/scan/decode/photo_metadata.hpp"
#include "nodes/home/scan/decode/picture_hash.hpp"
#include "nodes/home/scan/prober.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

/// The extension of the format that the content has, else the file's own.
std::string_view picture_format(const ByteSource& file, const MediaType& type) {
  const auto format = picture_type_of(view_as_bytes(file.read(0, 16))).extension;
  return format == "bin" ? type.extension : format;
}

/// Its size is zero if only libavcodec can tell that.
PictureHeader header_of(const ByteSource& file, std::string_view format) {
  if (format == "jxl") {
    return jxl_metadata(file);
  }
  return HeifFile(file)
      .header()
      .or_else([&file] { return read_picture_header(file); })
      .value_or(PictureHeader{});
}

/// Returns the orientation that remains to be applied after decoding.
int take_metadata(const ByteSource& file, std::string_view format, const PictureHeader& header,
                  ProbeAnswer& answer) {
  const bool in_file = header.exif.empty() && (format != "jpg" || header.size.width == 0);
  const auto orientation =
      read_photo_metadata(in_file ? file : ByteSource(header.exif), header.xmp, answer);
  if (format == "tif" && header.size.width > 0) {
    return header.orientation;  // libvips also knows BigTIFF.
  }
  return is_one_of(format, "heic heif hif avif jxl") ? 1 : orientation;
}

void take_motion(const ByteSource& file, std::string_view xmp, ItemDetails& details) {
  const auto appended = find_appended_video(file, xmp);
  if (appended.bytes.empty()) {
    return;
  }
  auto video = probe_streams(ByteSource(appended.bytes)).answer;
  if (video.kind != ItemKind::video || video.duration_ms == 0) {
    return;
  }
  details.film.motion = {.offset = appended.offset,
                         .size = static_cast<std::uint32_t>(appended.bytes.size()),
                         .duration_ms = static_cast<std::uint32_t>(video.duration_ms),
                         .width = video.width,
                         .height = video.height,
                         .video_level = video.details.video_level,
                         .bit_depth = video.details.bit_depth,
                         .video_codec = std::move(video.details.video_codec)};
  details.picture = std::move(video.details.picture);
  details.sounds = std::move(video.details.sounds);
}

}  // namespace

ProbeAnswer probe_picture(const ByteSource& file, const MediaType& type) {
  auto answer = type.is_camera_raw ? probe_camera_raw(file) : ProbeAnswer{};
  if (answer.readable) {
    return answer;
  }
  const auto format = picture_format(file, type);
  const auto header = header_of(file, format);
  auto stored = header.size.width > 0 ? header.size : still_size(file, format);
  if (type.is_camera_raw) {
    stored = std::ranges::max(stored, largest_embedded_jpeg(file).size, {}, &PictureSize::pixels);
  }
  const auto size = stored.oriented(take_metadata(file, format, header, answer));
  answer.readable = size.width > 0 && size.height > 0;
  answer.kind = ItemKind::image;
  answer.width = size.width;
  answer.height = size.height;
  if (answer.readable && is_one_of(format, "jpg heic heif avif")) {
    take_motion(file, header.xmp, answer.details);
  }
  const bool is_variant = (format == "tif" && type.is_camera_raw) ||
                          (format == "jp2" && type.mime == "image/jpx") ||
                          (is_one_of(format, "heic heif") && type.mime.starts_with("image/hei")) ||
                          (format == "heif" && type.extension == "avif");
  if (!is_variant && format != type.extension &&
      media_type_of_extension(format)->mime != type.mime) {
    answer.true_extension = format;
  }
  return answer;
}

std::uint32_t picture_proof(const ByteSource& file, const MediaType& type) {
  const auto format = picture_format(file, type);
  ProbeAnswer unused;
  return picture_hash(file, format, take_metadata(file, format, header_of(file, format), unused));
}

Bytes picture_jpeg(const ByteSource& file, const MediaType& type, PictureSize box,
                   StandIn stand_in) {
  auto jpeg = type.is_camera_raw ? camera_raw_jpeg(file, box) : heif_jpeg(file, box);
  if (!jpeg.empty()) {
    return jpeg;
  }
  const auto format = picture_format(file, type);
  ProbeAnswer unused;
  const auto header = header_of(file, format);
  const auto orientation = take_metadata(file, format, header, unused);
  const auto embedded = type.is_camera_raw ? largest_embedded_jpeg(file) : EmbeddedJpeg{};
  // Otherwise the other decoders would find only a RAW file's thumbnail.
  if (embedded.size.pixels() <= header.size.pixels()) {
    jpeg = shrink_to_jpeg(file, orientation, box);
    if (jpeg.empty()) {
      jpeg =
          shrink_to_jpeg(decode_still(file, format, box.oriented(orientation)), orientation, box);
    }
  }
  return jpeg.empty() && stand_in == StandIn::allowed
             ? shrink_to_jpeg(ByteSource(embedded.bytes), orientation, box)
             : jpeg;
}

}  // namespace hearth::home
