#pragma once
// The structure of HEIF and AVIF files. Source: ISO/IEC 23008-12, and 14496-12, 8.11.
//
// Debian 12's libheif refuses the HDR photos of iOS 18, misreads Sony's rotation, and cannot give
// a grid's tiles one by one. It is therefore left with the pictures that have no `HeifLayout`.

#include "nodes/home/scan/decode/boxes.hpp"
#include "nodes/home/scan/decode/pixels.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// A picture, a tile of one, or a block of metadata.
struct HeifItem {
  std::uint64_t id = 0;
  std::string type;  ///< Such as "hvc1", "grid" or "Exif".
  bool is_xmp = false;
  std::vector<FileRange> extents;
  std::vector<FileBox> properties;
  std::map<std::string, std::vector<std::uint64_t>, std::less<>> references;  ///< By their type.
};

/// How a picture is put together. A picture that is not a grid is its own only tile.
struct HeifLayout {
  std::vector<const HeifItem*> tiles = {};  ///< Row by row.
  std::size_t columns = 1;
  std::uint32_t left = 0;  ///< This, `top` and `size` are the part of the tiles that is shown.
  std::uint32_t top = 0;
  PictureSize size = {};
  int orientation = 1;  ///< As in EXIF. It applies after the crop.
};

/// HeifFile lists the items of a file, which must outlive it. Any other format has none.
class HeifFile {
 public:
  explicit HeifFile(const ByteSource& file);

  [[nodiscard]] const std::map<std::uint64_t, HeifItem>& items() const { return items_; }
  /// The boxes inside the box `meta`.
  [[nodiscard]] const std::vector<FileBox>& meta() const { return meta_; }
  /// Null if there is none, or if the file is an animation.
  [[nodiscard]] const HeifItem* primary() const { return primary_; }
  /// The items that have a reference of this `type` to `item`, such as its thumbnails.
  [[nodiscard]] std::vector<const HeifItem*> referring_to(const HeifItem& item,
                                                          std::string_view type) const;
  /// Empty if a part is missing, or if there is more than `bytes_max`.
  [[nodiscard]] std::string data_of(const HeifItem& item, std::uint64_t bytes_max) const;
  /// The body of the first property of this `type` that begins with `start`, or nothing.
  [[nodiscard]] std::string property_of(const HeifItem& item, std::string_view type,
                                        std::string_view start = {}) const;
  /// Nothing unless `item` is coded in HEVC or AV1, or is a grid of such items.
  [[nodiscard]] std::optional<HeifLayout> layout_of(const HeifItem& item) const;
  /// Of the primary item, if that has a layout. The size is as it is shown.
  [[nodiscard]] std::optional<PictureHeader> header() const;

 private:
  void read_types();
  void read_locations();
  void read_properties();
  void read_references();
  [[nodiscard]] HeifLayout grid_of(const HeifItem& item) const;

  const ByteSource& file_;
  std::vector<FileBox> meta_;
  std::map<std::uint64_t, HeifItem> items_;
  const HeifItem* primary_ = nullptr;
};

}  // namespace hearth::home
