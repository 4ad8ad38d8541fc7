#include "actors/library/changes/earlier_imports.hpp"

#include "actors/library/changes/late_changes.hpp"
#include "actors/library/changes/playlist_copies.hpp"
#include "messages/base/names.hpp"
#include "messages/home/personal_commands.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace hearth::home {

namespace {

/// Whether `playlist` was imported as `name`. Its id is derived from the name that it had then.
bool was_copied_as(const std::string& name, const Playlist& playlist, const AccountId& account) {
  const Playlist first{.name = name, .created_at_ms = playlist.created_at_ms};
  return std::ranges::any_of(
      std::array{PlaylistOrigin::elsewhere, PlaylistOrigin::read_only}, [&](auto origin) {
        return playlist.id ==
               subject_of({CreatePlaylist{}, copy_change_id(account, first, origin)});
      });
}

/// Drops from imported `marks` the favourite, play count or position that the user cleared here.
PersonalMarks without_cleared(PersonalMarks marks, const ItemId& id, const LibraryItems& items) {
  const auto& data = items.view().personal();
  const auto ref = items.find(id);
  const auto now = ref ? items.marks(*ref) : data.marks_of(id);
  const auto has_changed_since = [&](MarkAspect aspect, std::int64_t at_ms) {
    const auto* stamp = data.stamps().find(aspect, stamp_subject(items, aspect, id));
    return stamp != nullptr && stamp->at_ms > at_ms;
  };
  // Other programs' favourites are dated at import time, so a removal of any date wins.
  if (now.favourite_at_ms == 0 && has_changed_since(MarkAspect::favourite, 0)) {
    marks.favourite_at_ms = 0;
  }
  if (now.play_count == 0 && has_changed_since(MarkAspect::watched, marks.played_at_ms)) {
    marks.play_count = 0;
    marks.is_hidden = false;
  }
  if (now.played_at_ms == 0 && has_changed_since(MarkAspect::position, marks.played_at_ms)) {
    marks.position_ms = 0;
    marks.played_at_ms = marks.play_count != 0 ? marks.played_at_ms : 0;
  }
  return marks;
}

}  // namespace

const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                              const LibraryView& view, std::optional<bool> is_smart) {
  const auto trimmed = trimmed_name(name);
  const Playlist* named = nullptr;
  std::vector<const Playlist*> renamed;
  for (const auto& [id, playlist] : view.personal().playlists()) {
    if ((created_at_ms != 0 && playlist.created_at_ms != created_at_ms) ||
        is_smart == playlist.rules.empty()) {
      continue;
    }
    const bool is_edited = playlist.changed_at_ms != 0;
    if (playlist.name == trimmed) {
      named = named != nullptr ? named : &playlist;
    } else if (is_edited && was_copied_as(trimmed, playlist, view.account())) {
      return &playlist;
    } else if (is_edited && created_at_ms % 1000 != 0) {
      renamed.push_back(&playlist);  // A creation time exact to the ms can identify it if renamed.
    }
  }
  return named == nullptr && renamed.size() == 1 ? renamed.front() : named;
}

void add_lacking_marks(const ItemId& id, PersonalMarks marks, std::int64_t at_ms,
                       const LibraryItems& items, std::vector<MarkedItem>& lacking) {
  const auto before = items.view().personal().marks_of(id);
  marks = without_cleared(marks, id, items);
  if (marks.position_ms != 0 && marks.played_at_ms == 0 && before.played_at_ms == 0) {
    marks.played_at_ms = at_ms;
  }
  auto after = before;
  merge_marks(after, marks, std::max(before.play_count, marks.play_count));
  if (after != before) {
    lacking.push_back({id, marks});
  }
}

}  // namespace hearth::home
