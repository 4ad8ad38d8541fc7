#include "nodes/home/scan/decode/jxl_file.hpp"

#include "nodes/home/scan/decode/boxes.hpp"

#include <brotli/decode.h>

namespace hearth::home {

namespace {

/// The body of the box `type`, which may stand compressed in a box `brob`.
std::string jxl_box(const ByteSource& file, std::span<const FileBox> boxes, std::string_view type) {
  const auto packed = std::ranges::find_if(boxes, [&](const FileBox& box) {
    return box.type == "brob" && file.read(box.body.at, type.size()) == type;
  });
  if (packed == boxes.end()) {
    return read_body(file, body_of(boxes, type));
  }
  const auto input = read_body(file, packed->body.after(type.size()));
  std::string body;
  body.resize_and_overwrite(box_bytes_max, [&input](char* output, std::size_t bytes) {
    const auto result = BrotliDecoderDecompress(input.size(), view_as_bytes(input).data(), &bytes,
                                                reinterpret_cast<std::uint8_t*>(output));
    return result == BROTLI_DECODER_RESULT_SUCCESS ? bytes : 0;
  });
  return body;
}

}  // namespace

PictureHeader jxl_metadata(const ByteSource& file) {
  const auto boxes = boxes_in(file, {0, file.size()});
  return {{}, exif_in_box(jxl_box(file, boxes, "Exif")), jxl_box(file, boxes, "xml ")};
}

std::string jxl_codestream_head(const ByteSource& file) {
  constexpr std::uint64_t head_bytes = 4096;
  constexpr std::uint64_t part_number_bytes = 4;
  const auto boxes = boxes_in(file, {0, file.size()});
  auto start = body_of(boxes, "jxlc");
  start = start.bytes != 0 ? start : body_of(boxes, "jxlp").after(part_number_bytes);
  return start.bytes != 0 ? file.read(start.at, std::min(start.bytes, head_bytes))
                          : file.read(0, head_bytes);
}

}  // namespace hearth::home
