#include "actors/library/marks/personal_budget.hpp"

#include "messages/base/limits.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <set>

namespace hearth::home {

namespace {

constexpr std::size_t budget_mark_bytes = 64;
constexpr std::size_t budget_entry_bytes = ItemId::size;
// The longest name and a full queue are charged up front, so renaming and queueing cost no quota.
constexpr std::size_t budget_playlist_bytes = 64 + limits::name_bytes_max;
constexpr std::size_t budget_queue_bytes = playlist_items_max * budget_entry_bytes;

std::size_t stored_personal_bytes(const PersonalData& data, const CatalogueStore& known) {
  auto bytes = budget_queue_bytes + data.marks().size() * budget_mark_bytes;
  for (const auto& [id, playlist] : data.playlists()) {
    bytes += budget_playlist_bytes + playlist.items.size() * budget_entry_bytes +
             playlist.comment.size() + playlist.rules.size();
  }
  // Stored metadata counts toward the quota only for unmatched imports, which have no media folder.
  std::vector<Slot> imported;
  for (const auto& id : data.referenced()) {
    if (const auto slot = known.find(id);
        slot != no_slot && !known.at(slot).is_folder() && known.at(slot).folder == TextId::empty) {
      imported.push_back(slot);
    }
  }
  return bytes + description_bytes(known, imported);
}

std::size_t bytes_of_new_marks(const std::vector<MarkedItem>& changed, const PersonalData& data) {
  std::set<ItemId> added;
  for (const auto& [item, marks] : changed) {
    if (marks != PersonalMarks{} && !data.marks().contains(item)) {
      added.insert(item);
    }
  }
  return added.size() * budget_mark_bytes;
}

}  // namespace

Result<PersonalBudget::Count> PersonalBudget::charge(const AccountId& account, std::size_t bytes,
                                                     const PersonalData& data,
                                                     const CatalogueStore& known) {
  if (bytes == 0) {
    return Count::running;
  }
  const auto sum = sums_.find(account);
  const bool is_running = sum != sums_.end() && sum->second + bytes <= personal_bytes_max;
  if (is_running) {
    sum->second += bytes;
    return Count::running;
  }
  if (stored_personal_bytes(data, known) + bytes > personal_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "a person's data takes at most 64 MiB at a home: delete playlists or missing "
                 "favourites, or ask the owner to erase it"};
  }
  return Count::stale;
}

void PersonalBudget::recount(const AccountId& account, const PersonalData& data,
                             const CatalogueStore& known) {
  sums_.insert_or_assign(account, stored_personal_bytes(data, known));
}

std::size_t added_bytes(const PersonalChanged& event, const PersonalData& data) {
  const auto of_playlist = [&](std::size_t replaced_entries) {
    const auto edit = edit_of(event);
    const auto entries = entries_of(event).size();
    return edit.comment.value_or("").size() + edit.rules.value_or("").size() +
           (entries - std::min(entries, replaced_entries)) * budget_entry_bytes;
  };
  const Overloaded bytes{
      [&](const OneOf<AddFavourite, CountPlay, SetPosition> auto& mark) {
        return data.marks().contains(mark.item) ? 0 : budget_mark_bytes;
      },
      [&](const OneOf<MarksReplaced, MarksImported> auto& each) {
        return bytes_of_new_marks(each.marks, data);
      },
      [&](const CreatePlaylist&) { return budget_playlist_bytes + of_playlist(0); },
      [&](const OneOf<EditPlaylist, AppendEntries> auto&) { return of_playlist(0); },
      [&](const ReplaceEntries& command) {
        const auto before = data.playlists().find(command.playlist);
        return of_playlist(before == data.playlists().end() ? 0 : before->second.items.size());
      },
      [](const OneOf<NothingChanged, RemoveFavourite, DeletePlaylist, SaveQueue, ItemsRelinked,
                     LanguagesSet, PlaylistFollowed, HistoryForgotten, AccountErased> auto&) {
        return std::size_t{0};
      }};
  return std::visit(bytes, event.what);
}

std::size_t description_bytes(const CatalogueStore& store, const std::vector<Slot>& slots) {
  std::size_t bytes = 0;
  for (const auto slot : slots) {
    const auto& entry = store.at(slot);
    bytes += entry.name().size() + entry.title().size() + entry.own_tags().size();
    for (const auto text :
         {entry.directory, entry.artist, entry.album, entry.album_artist, entry.genre, entry.mime,
          entry.extension, entry.container, entry.audio_codec, entry.video_codec}) {
      bytes += store.text(text).size();
    }
    if (const auto* film = entry.lists ? entry.lists->film.get() : nullptr) {
      bytes += film->facts.series.size() + store.text(film->series.path).size() +
               store.text(film->series.title).size();
    }
    const auto parts = store.tag_parts(entry);
    for (std::size_t at = 0; at < parts.size(); ++at) {
      bytes += store.text(parts[at]).size();
    }
  }
  return bytes;
}

}  // namespace hearth::home
