#pragma once

#include "nodes/home/media/library.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

/// The longer side, in pixels, of a photo that a link gives in place of its original.
inline constexpr std::uint32_t rendered_side_max = 4096;

struct ArchiveFile {
  std::string path;  ///< Unique in its archive, also where case is ignored.
  ItemId item;
  ItemVersion version;
  std::uint64_t size = 0;
  std::int64_t added_at_ms = 0;
  home::ItemKind kind = home::ItemKind::audio;
  bool is_withheld = false;  ///< The caller can fetch only its renditions.
};

/// Whether `item` is a container that can be downloaded.
[[nodiscard]] bool has_archive(const home::Item& item);

/// A name that is one harmless component of a path on Linux, macOS and Windows.
[[nodiscard]] std::string portable_name(std::string_view name);

/// Lists the files of `container` and of the containers in it.
/// Errors: those of browsing, `item_unavailable`, `item_unknown` (there is no file), and
/// `value_invalid` (there are more than `home::playlist_items_max` items).
Task<std::vector<ArchiveFile>> list_archive_files(Library library, const home::Item& container);

}  // namespace hearth::media
