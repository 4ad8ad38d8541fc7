#include "nodes/home/scan/decode/heif_file.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace hearth::home {

namespace {

/// Of the extents, the properties and the references of all items. Each costs far more memory than
/// it takes in the file. A photo of 200 megapixels has 800 tiles.
constexpr std::size_t heif_entries_max = 65'536;

/// BoxFields reads the numbers in a box's body one after the other. Those beyond its end are zero.
class BoxFields {
 public:
  BoxFields(const ByteSource& file, FileRange body) : body_(read_body(file, body)) {}

  std::uint64_t take(std::size_t bytes) {
    return number_at(body_, std::exchange(at_, at_ + bytes), bytes);
  }
  /// Whether the body has a further entry. Each call counts towards `heif_entries_max`.
  bool has_entry() { return at_ < body_.size() && ++entries_ <= heif_entries_max; }

 private:
  std::string body_;
  std::size_t at_ = 0;
  std::size_t entries_ = 0;
};

/// An AVIF sequence has a primary item too, which is its first frame. Some encoders write a
/// still picture as a sequence, and repeat its frame once.
bool is_animation(const ByteSource& file) {
  const auto sizes = file.read(8, 4) == "avis"
                         ? body_at(file, {0, file.size()}, "moov trak mdia minf stbl stsz")
                         : FileRange{};
  constexpr std::size_t count_at = 8;
  return sizes.bytes != 0 && number_at(file.read(sizes.at + count_at, 4), 0, 4) > 2;
}

/// Applies the body of a `clap` box, which has the size and the centre's offset as fractions.
bool crop_layout(HeifLayout& layout, std::string_view clap) {
  const auto fraction = [clap](std::size_t index) {
    const auto denominator = number_at(clap, 8 * index + 4, 4);
    return static_cast<std::int32_t>(number_at(clap, 8 * index, 4)) /
           static_cast<double>(std::max<std::uint64_t>(denominator, 1));
  };
  const auto crop = [](std::uint32_t& start, std::uint32_t& length, double kept, double offset) {
    kept = std::clamp<double>(std::round(kept), 0, length);
    start +=
        static_cast<std::uint32_t>(std::clamp(offset + (length - kept) / 2, 0., length - kept));
    length = static_cast<std::uint32_t>(kept);
  };
  crop(layout.left, layout.size.width, fraction(0), fraction(2));
  crop(layout.top, layout.size.height, fraction(1), fraction(3));
  return layout.orientation == 1;  // MIAF wants the crop first, and libheif takes the others.
}

/// Adds the body of an `irot` or `imir` box to an EXIF orientation.
int reoriented(int orientation, std::string_view type, std::uint64_t value) {
  constexpr std::array turned_left{0, 8, 5, 6, 7, 4, 1, 2, 3};
  constexpr std::array mirrored{0, 2, 1, 4, 3, 6, 5, 8, 7};
  auto turns = value & 3U;
  if (type == "imir") {  // One exchanges left and right, and zero exchanges top and bottom.
    orientation = mirrored.at(static_cast<std::size_t>(orientation));
    turns = (value & 1U) == 1 ? 0 : 2;
  }
  for (; turns > 0; --turns) {
    orientation = turned_left.at(static_cast<std::size_t>(orientation));
  }
  return orientation;
}

}  // namespace

HeifFile::HeifFile(const ByteSource& file) : file_(file) {
  if (file.read(4, 4) != "ftyp") {
    return;
  }
  meta_ = boxes_in(file, body_at(file, {0, file.size()}, "meta").after(box_version_bytes));
  read_types();
  read_locations();
  read_properties();
  read_references();
  BoxFields pitm(file, body_of(meta_, "pitm"));
  const auto found = items_.find(pitm.take(pitm.take(box_version_bytes) == 0 ? 2 : 4));
  primary_ = found == items_.end() || is_animation(file) ? nullptr : &found->second;
}

void HeifFile::read_types() {
  const auto iinf = body_of(meta_, "iinf");
  const std::uint64_t count_bytes = number_at(file_.read(iinf.at, 1), 0, 1) == 0 ? 2 : 4;
  for (const auto& [type, body] : boxes_in(file_, iinf.after(box_version_bytes + count_bytes))) {
    const auto entry = file_.read(body.at, std::min<std::uint64_t>(body.bytes, 256));
    const std::size_t id_bytes = number_at(entry, 0, 1) == 3 ? 4 : 2;
    const auto id = number_at(entry, box_version_bytes, id_bytes);
    auto& item = items_[id];
    item.id = id;
    item.type = entry.substr(std::min<std::size_t>(entry.size(), 6 + id_bytes), 4);
    item.is_xmp = item.type == "mime" && entry.contains("application/rdf+xml");
  }
}

void HeifFile::read_locations() {
  BoxFields iloc(file_, body_of(meta_, "iloc"));
  const auto version = iloc.take(box_version_bytes) >> 24U;
  const auto sizes = iloc.take(2);
  const std::size_t offset_bytes = sizes >> 12U;
  const std::size_t length_bytes = (sizes >> 8U) & 15U;
  const std::size_t base_bytes = (sizes >> 4U) & 15U;
  const std::size_t index_bytes = version == 0 ? 0 : sizes & 15U;
  const std::size_t id_bytes = version < 2 ? 2 : 4;
  const auto idat_at = body_of(meta_, "idat").at;
  for (auto items = iloc.take(id_bytes); items > 0 && iloc.has_entry(); --items) {
    auto& extents = items_[iloc.take(id_bytes)].extents;
    const bool is_in_idat = version != 0 && (iloc.take(2) & 15U) == 1;
    iloc.take(2);  // The index of the data reference.
    const auto base = iloc.take(base_bytes) + (is_in_idat ? idat_at : 0);
    for (auto count = iloc.take(2); count > 0 && iloc.has_entry(); --count) {
      iloc.take(index_bytes);
      extents.push_back({base + iloc.take(offset_bytes), iloc.take(length_bytes)});
    }
  }
}

void HeifFile::read_properties() {
  const auto boxes = boxes_in(file_, body_of(meta_, "iprp"));
  const auto properties = boxes_in(file_, body_of(boxes, "ipco"));
  BoxFields ipma(file_, body_of(boxes, "ipma"));
  const auto head = ipma.take(box_version_bytes);
  const std::size_t id_bytes = head >> 24U == 0 ? 2 : 4;
  const std::size_t index_bytes = 1 + (head & 1U);
  const auto essential_bit = std::uint64_t{1} << (8 * index_bytes - 1);
  for (auto items = ipma.take(4); items > 0 && ipma.has_entry(); --items) {
    auto& own = items_[ipma.take(id_bytes)].properties;
    for (auto count = ipma.take(1); count > 0 && ipma.has_entry(); --count) {
      if (const auto index = (ipma.take(index_bytes) & ~essential_bit) - 1;
          index < properties.size()) {
        own.push_back(properties[index]);
      }
    }
  }
}

void HeifFile::read_references() {
  const auto iref = body_of(meta_, "iref");
  const std::size_t id_bytes = number_at(file_.read(iref.at, 1), 0, 1) == 0 ? 2 : 4;
  std::size_t entries = 0;
  for (const auto& [type, body] : boxes_in(file_, iref.after(box_version_bytes))) {
    BoxFields fields(file_, body);
    auto& targets = items_[fields.take(id_bytes)].references[type];
    for (auto count = fields.take(2);
         count > 0 && fields.has_entry() && ++entries <= heif_entries_max; --count) {
      targets.push_back(fields.take(id_bytes));
    }
  }
}

std::vector<const HeifItem*> HeifFile::referring_to(const HeifItem& item,
                                                    std::string_view type) const {
  constexpr std::size_t found_max = 16;
  std::vector<const HeifItem*> found;
  for (const auto& [id, other] : items_) {
    if (const auto targets = other.references.find(type);
        targets != other.references.end() && std::ranges::contains(targets->second, item.id) &&
        found.size() < found_max) {
      found.push_back(&other);
    }
  }
  return found;
}

std::string HeifFile::data_of(const HeifItem& item, std::uint64_t bytes_max) const {
  bytes_max = std::min(bytes_max, file_.size());
  std::string data;
  for (const auto& extent : item.extents) {
    const auto before = data.size();
    if (extent.bytes <= bytes_max - before) {
      data += file_.read(extent.at, extent.bytes);
    }
    if (data.size() - before != extent.bytes) {
      return {};
    }
  }
  return data;
}

std::string HeifFile::property_of(const HeifItem& item, std::string_view type,
                                  std::string_view start) const {
  const auto found = std::ranges::find_if(item.properties, [&](const FileBox& box) {
    return box.type == type && file_.read(box.body.at, start.size()) == start;
  });
  return found == item.properties.end() ? std::string() : read_body(file_, found->body);
}

HeifLayout HeifFile::grid_of(const HeifItem& item) const {
  const auto grid = data_of(item, 12);
  const std::size_t side_bytes = (number_at(grid, 1, 1) & 1U) == 0 ? 2 : 4;
  const auto rows = 1 + number_at(grid, 2, 1);
  HeifLayout layout{
      .columns = 1 + number_at(grid, 3, 1),
      .size = {static_cast<std::uint32_t>(number_at(grid, 4, side_bytes)),
               static_cast<std::uint32_t>(number_at(grid, 4 + side_bytes, side_bytes))}};
  const auto ids = item.references.find("dimg");
  if (ids == item.references.end() || ids->second.size() != rows * layout.columns) {
    return {};
  }
  for (const auto id : ids->second) {
    const auto tile = items_.find(id);
    if (tile == items_.end()) {
      return {};
    }
    layout.tiles.push_back(&tile->second);
  }
  return layout;
}

std::optional<HeifLayout> HeifFile::layout_of(const HeifItem& item) const {
  const auto ispe = property_of(item, "ispe");
  auto layout = item.type == "grid"
                    ? grid_of(item)
                    : HeifLayout{.tiles = {&item},
                                 .size = {static_cast<std::uint32_t>(number_at(ispe, 4, 4)),
                                          static_cast<std::uint32_t>(number_at(ispe, 8, 4))}};
  for (const auto& [type, body] : item.properties) {
    if (type == "clap" && !crop_layout(layout, file_.read(body.at, 32))) {
      return std::nullopt;
    }
    if (type == "irot" || type == "imir") {
      layout.orientation =
          reoriented(layout.orientation, type, number_at(file_.read(body.at, 1), 0, 1));
    }
  }
  const auto is_coded = [](const HeifItem* tile) { return is_one_of(tile->type, "hvc1 av01"); };
  if (layout.size.width == 0 || layout.size.height == 0 ||
      !std::ranges::all_of(layout.tiles, is_coded)) {
    return std::nullopt;
  }
  return layout;
}

std::optional<PictureHeader> HeifFile::header() const {
  const auto layout = primary_ == nullptr ? std::nullopt : layout_of(*primary_);
  if (!layout) {
    return std::nullopt;
  }
  PictureHeader header{layout->size.oriented(layout->orientation), {}, {}};
  for (const auto* block : referring_to(*primary_, "cdsc")) {
    if (block->type == "Exif" && header.exif.empty()) {
      header.exif = exif_in_box(data_of(*block, box_bytes_max));
    } else if (block->is_xmp && header.xmp.size() < box_bytes_max) {
      header.xmp += data_of(*block, box_bytes_max);
    }
  }
  return header;
}

}  // namespace hearth::home
