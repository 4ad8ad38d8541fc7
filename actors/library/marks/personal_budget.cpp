#include "actors/library/marks/personal_budget.hpp"

#include "messages/base/limits.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/home/personal_commands.hpp"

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
  const auto& change = event.change;
  std::set<ItemId> marked;
  for (const auto& [item, marks] : event.replaced.empty() ? event.imported : event.replaced) {
    if (marks != PersonalMarks{}) {
      marked.insert(item);
    }
  }
  if (change.is_mark() && !change.is<RemoveFavourite>()) {
    marked.insert(change.target());
  }
  std::erase_if(marked, [&data](const ItemId& id) { return data.marks().contains(id); });
  auto bytes = marked.size() * budget_mark_bytes;
  if (const auto* edit = change.edit()) {
    bytes += edit->comment.value_or("").size() + edit->rules.value_or("").size();
  }
  auto entries = change.is<SaveQueue>() ? 0 : change.entries().size();
  if (const auto before = data.playlists().find(change.target());
      change.is<ReplaceEntries>() && before != data.playlists().end()) {
    entries -= std::min(entries, before->second.items.size());
  }
  return bytes + (change.is<CreatePlaylist>() ? budget_playlist_bytes : 0) +
         entries * budget_entry_bytes;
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
