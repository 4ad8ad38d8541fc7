#include "actors/library/changes/earlier_relinks.hpp"

#include "actors/library/catalogue/catalogue_log.hpp"
#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/works/recording.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <set>
#include <variant>

namespace hearth::home {

namespace {

CatalogueStore former_files(const storage::LogReader& log, const CatalogueStore& store) {
  CatalogueStore files;
  const auto keep = [&](auto& event) {
    if constexpr (requires { event.entry; }) {
      auto& item = event.entry.item;
      const auto slot = store.find(item.id);
      if (slot == no_slot) {
        files.put(event.entry);
      }
      if (slot == no_slot || store.at(slot).version != item.version) {
        item.id = overwritten_id(item);
        files.put(event.entry);
      }
    }
  };
  const auto take = [&](storage::Sequence /*number*/, BytesView record) {
    if (auto event = decode<CatalogueEvent>(record)) {
      std::visit(keep, event.value());
    }
    return Result<void>();
  };
  // If the log's start was trimmed, replay from its snapshot. Errors are ignored: without a file's
  // old metadata, its replacement is merely classed as uncertain (`RelinkKind::guess`).
  if (const auto marker = log.snapshot(CatalogueLog::stream);
      !log.replay(CatalogueLog::stream, 0, take) && marker && marker.value()) {
    static_cast<void>(log.replay(CatalogueLog::stream, marker.value()->sequence, take));
  }
  return files;
}

}  // namespace

std::optional<CatalogueEntry> EarlierRelinks::describe(const ItemId& id) {
  if (!former_) {
    former_ = former_files(log_, store_);
  }
  const auto& store = store_.find(id) != no_slot ? store_ : *former_;
  const auto slot = store.find(id);
  if (slot == no_slot) {
    return std::nullopt;
  }
  auto entry = store.entry(slot);
  // Rebuild the path, because the file's folder may have been renamed since.
  if (const auto folder = store_.find(entry.item.parent); folder != no_slot) {
    if (const auto path = join_path(store_.path(folder), store.at(slot).name());
        path != entry.path) {
      entry.path = path;
      entry.series = {};
    }
  }
  return entry;
}

RelinkKind EarlierRelinks::judge(const ItemId& from, const ItemId& to) {
  // `to` is neither a present nor a deleted file, so the item only got a new id.
  if (store_.find(to) == no_slot && !store_.gone().contains(to)) {
    return RelinkKind::renamed;
  }
  const auto former = describe(from);
  const auto heir = describe(to);
  if (former && store_.gone().contains(from) && known_.store().find(from) == no_slot) {
    known_.put(*former);
  }
  return former && heir && is_upgrade(*former, *heir) ? RelinkKind::upgrade : RelinkKind::guess;
}

bool EarlierRelinks::migrate(PersonalChanged& event, const PersonalData& data) {
  if (auto* relinked = std::get_if<ItemsRelinked>(&event.what);
      relinked != nullptr && relinked->relinks.front().kind == RelinkKind::unstated) {
    for (auto& each : relinked->relinks) {
      each.kind = judge(each.from, each.to);
    }
    return true;
  }
  // When files were split or merged, release 0.5 logged the effect on a playlist as a
  // `ReplaceEntries` whose change id is the playlist's id. Only those records are migrated below.
  const auto* replace = event.as<ReplaceEntries>();
  if (replace == nullptr || event.id.bytes != replace->playlist.bytes ||
      !data.playlists().contains(replace->playlist)) {
    return false;
  }
  const auto& before = data.playlists().at(replace->playlist);
  const std::set<ItemId> kept(replace->items.begin(), replace->items.end());
  auto after = before;
  replace_entries(after, replace->items);
  for (std::size_t at = 0; at < after.items.size(); ++at) {
    bool is_given = std::ranges::count(before.items, after.items[at]) != 0;
    for (std::size_t old = 0; old < before.items.size() && !is_given; ++old) {
      is_given = !kept.contains(before.items[old]) && origin_at(before, old).guessed_at == 0 &&
                 judge(before.items[old], after.items[at]) != RelinkKind::guess;
    }
    if (!is_given) {
      set_origin(after, at, {.guessed_at = data.revision() + 1});
    }
  }
  event.what = PlaylistFollowed{std::move(after)};
  return true;
}

}  // namespace hearth::home
