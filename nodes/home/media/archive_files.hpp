#pragma once

#include "nodes/home/media/media_source.hpp"

#include <functional>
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

/// Lists the files of `container` and of the containers in it, until `is_wanted` returns false.
/// Errors: those of browsing, `item_unavailable`, `item_unknown` (there is no file), and
/// `value_invalid` (there are more than `home::playlist_items_max` items).
void list_archive_files(MediaSource& source, const NodeId& home, const home::Item& container,
                        std::function<bool()> is_wanted, Reply<std::vector<ArchiveFile>> reply);

}  // namespace hearth::media
