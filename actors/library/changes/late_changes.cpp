#include "actors/library/changes/late_changes.hpp"

#include "actors/library/lists/film_marks.hpp"
#include "actors/library/marks/personal_data.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

bool is_same_device(const ChangeId& one, const ChangeId& other) {
  return std::ranges::equal(one.view().first(change_device_bytes),
                            other.view().first(change_device_bytes));
}

}  // namespace

ChangeOrder::ChangeOrder(const PersonalChange& wanted, PersonalChanged& event,
                         const LibraryItems& items)
    : wanted_(wanted), event_(event), items_(items) {
  if (wanted.made_at_ms > 0 && (wanted.is_mark() || wanted.is<SaveQueue>())) {
    event.at_ms = std::min(event.at_ms, wanted.made_at_ms);
  }
}

ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect, const ItemId& item) {
  if (const auto book = aspect == MarkAspect::position ? book_of(items, item) : no_slot;
      book != no_slot) {
    return items.groups().at(book).id;
  }
  const auto ref = items.find(item);
  return ref ? items.id(listed_for_marks(items, *ref)) : item;
}

bool ChangeOrder::claim(MarkAspect aspect, const ItemId& item) {
  const auto subject = stamp_subject(items_, aspect, item);
  const auto* last = items_.view().personal().stamps().find(aspect, subject);
  if (wanted_.made_at_ms > 0 && last != nullptr && last->at_ms > event_.at_ms) {
    if (!is_same_device(last->change, wanted_.id)) {
      return false;
    }
    // A device sends its own changes in order, so this one wins even if its clock went back.
    event_.at_ms = last->at_ms;
  }
  event_.stamps.push_back({aspect, subject, event_.at_ms, wanted_.id});
  return true;
}

/// Whether to count a reported play. A late one counts, unless the item was marked unwatched since.
bool ChangeOrder::admit_play(const ItemId& item) {
  claim(MarkAspect::position, item);
  const bool is_latest = claim(MarkAspect::watched, item);
  event_.stamps.push_back(applied_stamp(wanted_.id, event_.at_ms));
  const auto ref = items_.find(item);
  return is_latest || (ref && items_.marks(*ref).play_count != 0);
}

bool ChangeOrder::admit() {
  const auto item = subject_of(wanted_);
  const Overloaded admit_command{
      [&](const OneOf<AddFavourite, RemoveFavourite> auto&) {
        return claim(MarkAspect::favourite, item);
      },
      [&](const SetRating&) { return claim(MarkAspect::rating, item); },
      [&](const OneOf<SetPosition, SaveQueue> auto&) { return claim(MarkAspect::position, item); },
      [&](const OneOf<HideSeries, UnhideSeries> auto&) { return claim(MarkAspect::watched, item); },
      [&](const CountPlay&) { return admit_play(item); },
      [](const OneOf<SetWatched, SetUnwatched, RestoreProgress, UndoChange> auto&) { return true; },
      // No change times are kept for the commands below, so the last one to arrive wins.
      [](const OneOf<CreatePlaylist, SetLanguages, ForgetHistory> auto&) { return true; },
      [](const PlaylistCommand auto&) { return true; },
      [](const ImportCommand auto&) { return true; }};
  if (wanted_.is<CreatePlaylist, EditPlaylist, ReplaceEntries, AppendEntries, DeletePlaylist>()) {
    event_.stamps.push_back(applied_stamp(wanted_.id, event_.at_ms));
  }
  return std::visit(admit_command, wanted_.command);
}

}  // namespace hearth::home
