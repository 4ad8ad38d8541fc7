#include "actors/library/catalogue/next_version.hpp"

#include "actors/library/entries/item_id.hpp"

#include <tuple>

namespace hearth::home {

namespace {

bool has_same_bytes(const CatalogueEntry& before, const CatalogueEntry& after) {
  if (before.item.size != after.item.size || before.mtime_ns != after.mtime_ns) {
    return false;
  }
  const auto tags = [](const CatalogueEntry& entry) {
    const auto& item = entry.item;
    return std::tie(item.artist, item.album, item.track, item.taken_at_s, item.details.album_artist,
                    item.details.genre, item.details.tags, item.details.disc, item.details.year,
                    item.details.rating, entry.keywords);
  };
  const bool has_same_tags = tags(before) == tags(after) &&
                             (before.path != after.path || before.item.title == after.item.title);
  // A video's or photo's tags also come from its path and sidecar files, not only from its bytes.
  const bool is_redescribed =
      after.item.kind != ItemKind::audio &&
      (before.path != after.path || before.disk.sidecars != after.disk.sidecars);
  return before.fingerprint == 0 ||
         (before.fingerprint == after.fingerprint &&
          (has_same_tags || is_redescribed || before.probe_version != after.probe_version));
}

}  // namespace

ItemVersion next_version(const std::optional<CatalogueEntry>& before, const CatalogueEntry& after,
                         bool was_written) {
  auto content = after.fingerprint != 0 ? after.fingerprint : after.inode;
  if (before && after.fingerprint != 0) {
    if (has_same_bytes(*before, after) && !(was_written && before->disk.key == after.disk.key)) {
      return before->item.version;
    }
    if (before->mtime_ns == after.mtime_ns) {
      content ^= static_cast<std::uint64_t>(after.disk.ctime_ns);
    }
  }
  return item_version_of(after.item.id, after.item.size, after.mtime_ns, content);
}

}  // namespace hearth::home
