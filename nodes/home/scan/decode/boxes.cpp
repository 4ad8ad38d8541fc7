#include "nodes/home/scan/decode/boxes.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

namespace hearth::home {

std::vector<FileBox> boxes_in(const ByteSource& file, FileRange range) {
  constexpr std::size_t boxes_max = 65'536;
  std::vector<FileBox> boxes;
  while (range.bytes >= 8 && boxes.size() < boxes_max) {
    const auto head = file.read(range.at, 16);
    const auto stated = number_at(head, 0, 4);
    const std::uint64_t head_bytes = stated == 1 ? 16 : 8;
    const auto long_size = stated == 0 ? range.bytes : number_at(head, 8, 8);
    const auto size = stated > 1 ? stated : long_size;
    if (head.size() < head_bytes || size < head_bytes || size > range.bytes) {
      break;
    }
    boxes.push_back({head.substr(4, 4), FileRange{range.at, size}.after(head_bytes)});
    range = range.after(size);
  }
  return boxes;
}

FileRange body_of(std::span<const FileBox> boxes, std::string_view type) {
  const auto found = std::ranges::find(boxes, type, &FileBox::type);
  return found == boxes.end() ? FileRange{} : found->body;
}

FileRange body_at(const ByteSource& file, FileRange range, std::string_view path) {
  while (!path.empty()) {
    range = body_of(boxes_in(file, range), take_field(path, " "));
  }
  return range;
}

std::string read_body(const ByteSource& file, FileRange range) {
  return file.read(range.at, std::min(range.bytes, box_bytes_max));
}

std::string exif_in_box(std::string_view body) {
  const auto distance = number_at(body, 0, 4);
  body.remove_prefix(std::min<std::size_t>(body.size(), 4));
  // Some writers state a wrong distance. The reader of EXIF then searches for the header.
  const bool is_right = has_at(body, distance, "II") || has_at(body, distance, "MM");
  return std::string(body.substr(is_right ? distance : 0));
}

}  // namespace hearth::home
