#include "actors/library/personal_import.hpp"

#include "messages/base/names.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace hearth::home {

namespace {

/// A playlist is known by its name and by when it was created, if the import says that.
const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                              const PersonalData& data) {
  const auto trimmed = trimmed_name(name);
  for (const auto& [id, playlist] : data.playlists()) {
    if ((created_at_ms == 0 || playlist.created_at_ms == created_at_ms) &&
        playlist.name == trimmed) {
      return &playlist;
    }
  }
  return nullptr;
}

bool add_marks(const ChangePersonal& wanted, const std::vector<ItemId>& ids,
               const PersonalData& data, PersonalChanged& event) {
  event.change.action = PersonalAction::unfavourite;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const auto& item = wanted.imported[i];
    const auto* playlist = item.collection == Collection::playlist
                               ? playlist_like(item.title, item.added_at_ms, data)
                               : nullptr;
    if (const auto id = playlist != nullptr ? playlist->id : ids[i];
        !id.is_zero() && item.context.marks != PersonalMarks{}) {
      event.imported.push_back({id, item.context.marks});
    }
  }
  return !event.imported.empty();
}

bool add_entries(const ChangePersonal& wanted, const std::vector<ItemId>& ids,
                 const PersonalData& data, PersonalChanged& event) {
  event.change.items = ids;
  const auto* playlist = playlist_like(wanted.name, wanted.at_ms, data);
  if (playlist == nullptr) {
    event.change.action = PersonalAction::create_playlist;
    event.change.name = wanted.name;
    return true;
  }
  event.change.action = PersonalAction::extend_playlist;
  event.change.item = playlist->id;
  if (playlist->items.size() != wanted.offset) {  // Otherwise these continue it, repeats and all.
    std::set<ItemId> lacking(ids.begin(), ids.end());
    for (auto id = playlist->items.begin(); id != playlist->items.end() && !lacking.empty(); ++id) {
      lacking.erase(*id);
    }
    std::erase_if(event.change.items, [&](const ItemId& id) { return !lacking.contains(id); });
  }
  return !event.change.items.empty();
}

/// The newer queue stays.
bool add_queue(const ChangePersonal& wanted, const std::vector<ItemId>& ids,
               const PersonalData& data, PersonalChanged& event) {
  const auto& queue = data.queue();
  const bool begins =
      wanted.offset == 0 && (queue.items.empty() || queue.changed_at_ms < wanted.at_ms);
  if (ids.empty() ||
      (!begins && (queue.changed_at_ms != wanted.at_ms || queue.items.size() != wanted.offset))) {
    return false;
  }
  auto& change = event.change;
  change.action = PersonalAction::set_queue;
  change.items = begins ? std::vector<ItemId>() : queue.items;
  change.items.insert(change.items.end(), ids.begin(), ids.end());
  change.index = std::min(wanted.index, static_cast<std::uint32_t>(change.items.size() - 1));
  change.position_ms = wanted.position_ms;
  event.at_ms = wanted.at_ms;
  return true;
}

}  // namespace

std::optional<PersonalChanged> import_event(const ChangePersonal& wanted,
                                            const std::vector<ItemId>& ids,
                                            const LibraryCaller& caller, const PersonalData& data) {
  PersonalChanged event{caller.account,
                        wanted.at_ms != 0 ? wanted.at_ms : caller.now.time_since_epoch().count(),
                        {.id = wanted.id}};
  const auto add = wanted.action == PersonalAction::import_marks      ? add_marks
                   : wanted.action == PersonalAction::import_playlist ? add_entries
                                                                      : add_queue;
  return add(wanted, ids, data, event) ? std::optional(std::move(event)) : std::nullopt;
}

}  // namespace hearth::home
