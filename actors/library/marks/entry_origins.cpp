#include "actors/library/marks/entry_origins.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

EntryOrigin origin_at(const Playlist& playlist, std::size_t entry) {
  return entry < playlist.origins.size() ? playlist.origins[entry] : EntryOrigin{};
}

void set_origin(Playlist& playlist, std::size_t entry, const EntryOrigin& origin) {
  if (origin != origin_at(playlist, entry)) {
    playlist.origins.resize(std::max(playlist.origins.size(), entry + 1));
    playlist.origins[entry] = origin;
  }
}

EntryOrigin origin_after(EntryOrigin origin, const Relink& relink, std::uint64_t revision) {
  if (relink.kind == RelinkKind::renamed) {
    return origin;
  }
  return {origin == EntryOrigin{} ? relink.from : origin.former,
          relink.kind == RelinkKind::upgrade ? origin.guessed_at : revision};
}

void relink_entries(Playlist& playlist, const std::map<ItemId, Relink>& relinks,
                    std::uint64_t revision) {
  for (auto& origin : playlist.origins) {
    if (const auto found = relinks.find(origin.former);
        found != relinks.end() && found->second.kind == RelinkKind::renamed) {
      origin.former = found->second.to;
    }
  }
  for (std::size_t at = 0; at < playlist.items.size(); ++at) {
    if (const auto found = relinks.find(playlist.items[at]); found != relinks.end()) {
      playlist.items[at] = found->second.to;
      set_origin(playlist, at, origin_after(origin_at(playlist, at), found->second, revision));
    }
  }
}

void replace_entries(Playlist& playlist, std::vector<ItemId> items) {
  if (playlist.origins.empty() || items == playlist.items) {
    playlist.items = std::move(items);
    return;
  }
  // If the playlist now has a file fewer times, entries that were linked to it by a guess go first.
  std::multimap<std::pair<ItemId, std::uint64_t>, EntryOrigin> before;
  for (std::size_t at = 0; at < playlist.items.size(); ++at) {
    const auto origin = origin_at(playlist, at);
    before.emplace(std::pair(playlist.items[at], origin.guessed_at), origin);
  }
  playlist.items = std::move(items);
  playlist.origins.clear();
  for (std::size_t at = 0; at < playlist.items.size(); ++at) {
    if (const auto kept = before.lower_bound({playlist.items[at], 0});
        kept != before.end() && kept->first.first == playlist.items[at]) {
      set_origin(playlist, at, before.extract(kept).mapped());
    }
  }
}

}  // namespace hearth::home
