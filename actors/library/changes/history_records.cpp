#include "actors/library/changes/history_records.hpp"

#include "actors/library/changes/change_records.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/history_lists.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// A position may move this far without being a seek. It covers a 10 s skip and a late report.
constexpr std::int64_t place_slack_ms = 15'000;
/// Players save the position at least once a minute, so a gap this long means playback restarted.
constexpr std::int64_t rest_ms = 120'000;
constexpr std::int64_t play_speed_max_percent = 250;
/// Favourites removed within this interval count as one selection, and share a history entry.
constexpr std::int64_t together_ms = 2000;
/// Seeks at most this far apart share one entry in the undo history. The interval is short, so that
/// undoing them together discards no more viewing between two seeks than one skip on a TV.
constexpr std::int64_t skip_run_ms = 30'000;
/// Players save no place in the first minute, so the first skip that leaves it ends before this.
constexpr std::uint64_t first_skip_end_ms = 90'000;
/// A longer move is a tap on the seek bar or a chapter, and no run of skips.
constexpr std::int64_t skips_max_ms = 300'000;
/// When the undo history exceeds its limit on item ids, only entries with more ids than this are
/// chosen for eviction. A history full of smaller ones still has room for one of the largest size.
constexpr std::size_t small_entry_ids_max =
    (history_ids_max - playlist_items_max) / history_steps_max;

bool replaces_queue(const PlayQueue& former, const SaveQueue& queue) {
  if (former.items.empty() || former.items == queue.items) {
    return !queue.items.empty() &&
           (former.items.empty() || (!queue.list.is_zero() && queue.list != former.list));
  }
  const std::set<ItemId> queued(queue.items.begin(), queue.items.end());
  const auto kept =
      std::ranges::count_if(former.items, [&](const ItemId& id) { return queued.contains(id); });
  return (!queue.list.is_zero() && queue.list != former.list) ||
         !queued.contains(former.items[former.index]) || 2 * kept < std::ssize(former.items);
}

/// EntryWriter builds the history entry for one command. An empty entry means that none is added.
struct EntryWriter {
  const PersonalChange& change;
  const PersonalChanged& event;
  const LibraryItems& items;
  const PersonalData& data = items.view().personal();
  /// The items whose marks the change overwrites.
  std::vector<ItemId> changed = items_marked_by(event);

  HistoryEntry operator()(const AddFavourite& command) const {
    return marks_now(command.item).favourite_at_ms == 0 ? of_marks(HistoryKind::favourite)
                                                        : HistoryEntry{};
  }

  HistoryEntry operator()(const RemoveFavourite& /*command*/) const {
    auto entry = of_marks(HistoryKind::unfavourite);
    std::erase_if(entry.marks, [](auto& each) { return each.marks.favourite_at_ms == 0; });
    const auto& entries = data.history().entries();
    if (const auto* last = entries.empty() ? nullptr : &entries.back();
        last != nullptr && last->step.kind == HistoryKind::unfavourite && !last->step.is_undo &&
        std::abs(event.at_ms - last->step.at_ms) < together_ms &&
        last->marks.size() + entry.marks.size() <= playlist_items_max) {
      entry.step.id = last->step.id;
    }
    return entry.marks.empty() ? HistoryEntry{} : entry;
  }

  HistoryEntry operator()(const SetPosition& command) const {
    if (command.position_ms == 0) {
      return marks_now(command.item).position_ms == 0 ? HistoryEntry{}
                                                      : of_marks(HistoryKind::jump);
    }
    return of_move(command.item, command.position_ms);
  }

  HistoryEntry operator()(const CountPlay& command) const {
    const auto slot = items.store().find(command.item);
    if (slot != no_slot && book_of(items, command.item) != no_slot) {
      return command.keeps_position ? HistoryEntry{}
                                    : of_move(command.item, items.store().at(slot).duration_ms);
    }
    const bool is_video = slot != no_slot && items.store().at(slot).kind == ItemKind::video;
    return is_video || data.marks_of(command.item).position_ms != 0 ? of_marks(HistoryKind::watched)
                                                                    : HistoryEntry{};
  }

  HistoryEntry operator()(const SetWatched&) const { return of_marks(HistoryKind::watched); }
  HistoryEntry operator()(const SetUnwatched&) const { return of_marks(HistoryKind::unwatched); }
  HistoryEntry operator()(const SetRating&) const { return of_marks(HistoryKind::rating); }

  /// Only a series gets an undo entry. A hidden album or playlist reappears when it is played.
  HistoryEntry operator()(const OneOf<HideSeries, UnhideSeries> auto& command) const {
    if (items.item(items.find(command.item).value()).collection != Collection::series) {
      return {};
    }
    return of_marks(change.is<HideSeries>() ? HistoryKind::hide : HistoryKind::unhide);
  }

  /// A caller of the API sends `RestoreProgress` to undo "mark as watched".
  HistoryEntry operator()(const RestoreProgress& /*command*/) const {
    auto entry = of_marks(HistoryKind::watched);
    entry.step.is_undo = true;
    return entry;
  }

  HistoryEntry operator()(const UndoChange& command) const {
    const auto& undone = data.history().find(command.change)->step;
    const auto* queue = event.as<SaveQueue>();
    auto entry = queue != nullptr ? of_queue(*queue) : of_marks(undone.kind, undone.item);
    entry.step.is_undo = true;
    entry.step.others = undone.others;
    return event.is<NothingChanged>() ? HistoryEntry{} : entry;
  }

  HistoryEntry operator()(const SaveQueue& /*command*/) const {
    const auto& queue = std::get<SaveQueue>(event.what);
    if (replaces_queue(data.queue(), queue)) {
      return of_queue(queue);
    }
    // If the playing album or playlist has no history entry left, a change of song adds one.
    const auto is_its_entry = [&](const HistoryEntry& entry) {
      return starts_queue(entry) && entry.step.list == queue.list && !is_cleared(items, entry);
    };
    const bool returns = !queue.list.is_zero() && queue.index != data.queue().index &&
                         std::ranges::none_of(data.history().entries(), is_its_entry);
    return returns ? of_queue(queue) : HistoryEntry{};
  }

  HistoryEntry operator()(const OneOf<CreatePlaylist, SetLanguages, ForgetHistory> auto&) const {
    return {};
  }
  HistoryEntry operator()(const PlaylistCommand auto&) const { return {}; }
  HistoryEntry operator()(const ImportCommand auto&) const { return {}; }

  [[nodiscard]] PersonalMarks marks_now(const ItemId& id) const {
    const auto ref = items.find(id);
    return ref ? items.marks(*ref) : data.marks_of(id);
  }

  /// Builds the change's history step. Its time comes from the `ChangeStamp`, if there is one,
  /// because `event.at_ms` of a restored favourite is the favourite's old date.
  [[nodiscard]] HistoryStep step(HistoryKind kind, const ItemId& item) const {
    const auto book = kind <= HistoryKind::jump ? book_of(items, item) : no_slot;
    const bool is_queued = kind <= HistoryKind::jump &&
                           std::ranges::find(data.queue().items, item) != data.queue().items.end();
    return {.id = change.id,
            .at_ms = event.stamps.empty() ? event.at_ms : event.stamps.front().at_ms,
            .kind = kind,
            .item = book == no_slot ? item : items.groups().at(book).id,
            .list = is_queued ? data.queue().list : ItemId{}};
  }

  /// Builds an undo entry that saves the affected items' favourite flag, rating, plays and position
  /// (marks) from before the change. Files of one film that share their marks are saved as one.
  [[nodiscard]] HistoryEntry of_marks(HistoryKind kind, const ItemId& named = {}) const {
    HistoryEntry entry{step(kind, named.is_zero() ? change.target() : named)};
    std::set<ItemId> noted;
    std::int64_t played_at_ms = 0;
    const auto note = [&](const ItemId& given) {
      const auto ref = items.find(given);
      const auto id = ref ? items.id(listed_for_marks(items, *ref)) : given;
      if (noted.size() == playlist_items_max || !noted.insert(id).second) {
        return;
      }
      const auto& marks = entry.marks.emplace_back(MarkedItem{id, marks_now(id)}).marks;
      if (kind <= HistoryKind::unwatched && marks.position_ms != 0 &&
          marks.played_at_ms >= played_at_ms) {
        played_at_ms = marks.played_at_ms;
        entry.step.file = id;
        entry.step.position_ms = marks.position_ms;
      }
    };
    std::ranges::for_each(changed, note);
    if (changed.empty()) {
      note(change.target());
    }
    // Save all files of a book, because its position may be in any of them by the time of an undo.
    if (kind <= HistoryKind::jump) {
      // An undo targets the book and not a file, so find the book through a file that it changes.
      const auto part = std::ranges::find_if(
          changed, [this](const ItemId& id) { return book_of(items, id) != no_slot; });
      for (const auto file : files_with(part != changed.end() ? *part : change.target())) {
        note(items.id(file));
      }
    }
    if (const auto unhiding = unhiding_by(change, items)) {
      note(unhiding->target());
    }
    return entry;
  }

  /// Returns the files of the audiobook that `id` belongs to, in order, else `id` if it is a file.
  [[nodiscard]] Refs files_with(const ItemId& id) const {
    if (const auto book = book_of(items, id); book != no_slot) {
      return open_list(items, {Ref(Ref::Table::groups, book)}).sorted();
    }
    const auto ref = items.find(id);
    return ref && items.is_media(*ref) ? Refs{*ref} : Refs{};
  }

  /// Returns an undo entry if `position_ms` is a seek or resumes after a break, else an empty one.
  /// An audiobook's files form one timeline, on which the file played last gives the old position.
  [[nodiscard]] HistoryEntry of_move(const ItemId& item, std::uint64_t position_ms) const {
    const auto files = files_with(item);
    PersonalMarks last;
    std::size_t left_at = files.size();
    std::uint64_t from_ms = 0;
    std::uint64_t to_ms = 0;
    for (std::uint64_t at = 0, start_ms = 0; at < files.size(); ++at) {
      const auto& file = items.store().at(files[at].slot());
      const auto marks = files.size() == 1 ? items.marks(files[at]) : data.marks_of(file.id);
      if (marks.played_at_ms != 0 && marks.played_at_ms >= last.played_at_ms) {
        last = marks;
        left_at = marks.position_ms != 0 ? at : at + 1;
        from_ms = start_ms + (marks.position_ms != 0 ? marks.position_ms : file.duration_ms);
      }
      to_ms = file.id == item ? start_ms + position_ms : to_ms;
      start_ms += file.duration_ms;
    }
    const auto moved_ms = static_cast<std::int64_t>(to_ms - from_ms);
    const auto since_ms = std::clamp<std::int64_t>(event.at_ms - last.played_at_ms, 0, rest_ms);
    const bool is_far = moved_ms < -place_slack_ms ||
                        moved_ms > place_slack_ms + since_ms * play_speed_max_percent / 100;
    if (!is_far && since_ms < rest_ms) {
      return {};
    }
    const bool had_place = left_at < files.size();
    auto entry = of_marks(is_far && had_place ? HistoryKind::jump : HistoryKind::start);
    if (had_place && files.size() > 1) {
      entry.step.file = items.id(files[left_at]);
      entry.step.position_ms = last.position_ms;
    }
    const bool may_be_midway =
        is_far && from_ms < first_skip_end_ms && moved_ms > 0 && moved_ms <= skips_max_ms;
    if (const auto* first = may_be_midway ? first_start_just_before(entry) : nullptr) {
      entry.marks = first->marks;  // The run began where no place is kept: at the beginning.
      entry.step.position_ms = 0;
    }
    return entry;
  }

  /// Returns the history's latest entry, if it has just given the file of `move` its first place.
  [[nodiscard]] const HistoryEntry* first_start_just_before(const HistoryEntry& move) const {
    const auto& entries = data.history().entries();
    const auto* last = entries.empty() ? nullptr : &entries.back();
    const bool is_first = last != nullptr && last->step.kind == HistoryKind::start &&
                          last->step.file.is_zero() && last->step.item == move.step.file &&
                          std::abs(move.step.at_ms - last->step.at_ms) <= skip_run_ms;
    return is_first ? last : nullptr;
  }

  /// Builds the undo entry that saves the old queue. `queue.index` is not validated yet.
  [[nodiscard]] HistoryEntry of_queue(const SaveQueue& queue) const {
    const auto& former = data.queue();
    const auto left = former.items.empty() ? ItemId{} : former.items[former.index];
    HistoryEntry entry{step(HistoryKind::queue,
                            queue.index < queue.items.size() ? queue.items[queue.index] : left),
                       {},
                       former};
    entry.step.list = queue.list;
    entry.step.file = left;
    entry.step.position_ms = former.position_ms;
    return entry;
  }
};

/// Returns `marks` with the fields that a change of `kind` alters reset to their values in
/// `former`. A field stays as it is if `order` finds that another device changed it later.
PersonalMarks marks_put_back(PersonalMarks marks, const MarkedItem& former, HistoryKind kind,
                             ChangeOrder& order) {
  const auto& was = former.marks;
  if (kind == HistoryKind::favourite || kind == HistoryKind::unfavourite) {
    if (order.claim(MarkAspect::favourite, former.item)) {
      marks.favourite_at_ms = was.favourite_at_ms;
    }
  } else if (kind == HistoryKind::rating) {
    if (order.claim(MarkAspect::rating, former.item)) {
      marks.rating = was.rating;
      marks.is_rated = was.is_rated;
    }
  } else if (order.claim(MarkAspect::watched, former.item)) {
    marks.play_count = was.play_count;
    marks.is_hidden = was.is_hidden;
    if (order.claim(MarkAspect::position, former.item)) {
      marks.position_ms = was.position_ms;
      marks.played_at_ms = was.played_at_ms;
    }
  }
  return marks;
}

bool is_move(const HistoryStep& step) {
  return step.kind <= HistoryKind::jump && !step.is_undo;
}

/// Finds the earlier history entry that the seek `move` continues: the item's latest one within
/// `skip_run_ms`, if that is a playback start or seek on the same TV (or on none). Otherwise null.
const HistoryEntry* move_before(const HistoryEntry& move, const PersonalHistory& history) {
  const auto& entries = history.entries();
  for (auto entry = entries.rbegin(); entry != entries.rend() && !move.marks.empty(); ++entry) {
    if (std::abs(move.step.at_ms - entry->step.at_ms) <= skip_run_ms &&
        std::ranges::count(entry->marks, move.marks.front().item, &MarkedItem::item) != 0) {
      return is_move(entry->step) && entry->tv == move.tv ? &*entry : nullptr;
    }
  }
  return nullptr;
}

void join_skips(PersonalChanged& event, const PersonalHistory& history) {
  auto& move = event.noted;
  const auto* before = is_move(move.step) ? move_before(move, history) : nullptr;
  if (before == nullptr) {
    return;
  }
  if (before->step.kind == HistoryKind::jump) {
    const auto at_ms = std::max(move.step.at_ms, before->step.at_ms);
    move = *before;
    move.step.at_ms = at_ms;
    event.forgotten.push_back(move.step.id);
    return;
  }
  // Without recent playback, a first seek looks like resuming and enters the history as a start. If
  // no position was saved since, undoing this second seek returns to the position before both.
  const auto is_saved_later = [before](const MarkedItem& each) {
    return each.marks.played_at_ms > before->step.at_ms;
  };
  if (move.step.kind == HistoryKind::jump && !before->step.file.is_zero() &&
      std::ranges::none_of(move.marks, is_saved_later)) {
    move.marks = before->marks;
    move.step.file = before->step.file;
    move.step.position_ms = before->step.position_ms;
  }
}

struct EntryRoom {
  ChangeId id;
  HistoryKind kind = HistoryKind::start;
  std::size_t ids = 0;
};

using EntryRooms = std::vector<EntryRoom>;

EntryRoom room_of(const HistoryEntry& entry) {
  return {entry.step.id, entry.step.kind, entry.marks.size() + entry.queue.items.size()};
}

EntryRooms::iterator next_queue(EntryRooms& rooms, EntryRooms::iterator after) {
  return std::ranges::find(after + 1, rooms.end(), HistoryKind::queue, &EntryRoom::kind);
}

/// Picks a history entry to evict: the oldest of the kind whose `weight_of` sum is the largest, so
/// that one busy kind does not displace the others. Entries of weight zero are never picked.
EntryRooms::iterator oldest_of_heaviest_kind(EntryRooms& rooms, const auto& weight_of) {
  std::map<HistoryKind, std::size_t> sums;
  for (const auto& room : rooms) {
    sums[room.kind] += weight_of(room);
  }
  auto oldest = rooms.end();
  for (auto room = rooms.begin(); room != rooms.end(); ++room) {
    if (weight_of(*room) != 0 && (oldest == rooms.end() || sums[room->kind] > sums[oldest->kind])) {
      oldest = room;
    }
  }
  return oldest;
}

/// Chooses the entry to evict when the history holds too many item ids. For a long saved queue that
/// is the entry which started that queue, as evicting it also clears the next entry's copy.
EntryRooms::iterator entry_to_free_ids(EntryRooms& rooms) {
  const auto large = oldest_of_heaviest_kind(
      rooms, [](const EntryRoom& room) { return room.ids > small_entry_ids_max ? room.ids : 0; });
  if (large == rooms.end() || large->kind != HistoryKind::queue) {
    return large;
  }
  auto own = std::ranges::find(rooms, HistoryKind::queue, &EntryRoom::kind);
  for (auto next = next_queue(rooms, own); next != rooms.end(); next = next_queue(rooms, own)) {
    if (next->ids > small_entry_ids_max) {
      return own;
    }
    own = next;
  }
  return large;
}

void make_room(PersonalChanged& event, const PersonalHistory& history) {
  const auto added = room_of(event.noted);
  auto ids = added.ids;
  EntryRooms rooms;
  for (const auto& entry : history.entries()) {
    const auto room = room_of(entry);
    ids += std::ranges::count(event.forgotten, room.id) == 0 ? room.ids : 0;
    // Leave out an entry with the new entry's id, because the new one replaces or extends it.
    if (room.id != added.id) {
      rooms.push_back(room);
    }
  }
  while (rooms.size() >= history_steps_max || ids > history_ids_max) {
    const auto leaving =
        ids > history_ids_max
            ? entry_to_free_ids(rooms)
            : oldest_of_heaviest_kind(rooms, [](const EntryRoom&) { return std::size_t{1}; });
    if (leaving == rooms.end()) {
      return;
    }
    // An undo entry of kind `queue` holds a copy of the play queue that it replaced. Evicting one
    // also clears that copy in the next such entry, which frees its item ids.
    if (const auto next = next_queue(rooms, leaving);
        leaving->kind == HistoryKind::queue && next != rooms.end()) {
      ids -= std::exchange(next->ids, 0);
    }
    ids -= leaving->ids;
    event.forgotten.push_back(leaving->id);
    rooms.erase(leaving);
  }
}

}  // namespace

HistoryEntry history_entry_of(const PersonalChange& change, const PersonalChanged& event,
                              const LibraryItems& items) {
  return std::visit(EntryWriter{change, event, items}, change.command);
}

void fit_into_history(PersonalChanged& event, const PersonalHistory& history) {
  if (!event.noted.step.id.is_zero()) {
    join_skips(event, history);
    make_room(event, history);
  }
}

Result<PersonalEvent> undo_event(const UndoChange& undo, ChangeOrder& order,
                                 const LibraryItems& items) {
  const auto& data = items.view().personal();
  const auto* entry = data.history().find(undo.change);
  if (entry == nullptr || !shown_step(items, *entry)) {
    return Error{ErrorCode::not_found, "your history no longer has this change"};
  }
  if (const auto& queue = entry->queue; entry->step.kind == HistoryKind::queue &&
                                        order.claim(MarkAspect::position, view_id(View::queue))) {
    return PersonalEvent(
        SaveQueue{queue.items, queue.index, queue.position_ms, queue.changed_by, queue.list});
  }
  std::vector<MarkedItem> changed;
  for (const auto& former : entry->marks) {
    const auto ref = items.find(former.item);
    const auto marks = ref ? items.marks(*ref) : data.marks_of(former.item);
    if (marks != former.marks && (ref || items.find_missing(former.item))) {
      changed.push_back({former.item, marks_put_back(marks, former, entry->step.kind, order)});
    }
  }
  return event_for_marks(std::move(changed));
}

SaveQueue with_its_list(SaveQueue queue, const LibraryItems& items) {
  // `queue.list` should be the container that the queue was started from, but apps also send the id
  // of a file or of the queue itself. Clear those, or use the file's audiobook if it has one.
  const auto list = queue.list.is_zero() ? std::nullopt : items.find(queue.list);
  if (!list || items.is_media(*list) || queue.list == view_id(View::queue)) {
    const auto book = book_of(items, queue.list);
    queue.list = list && book != no_slot ? items.groups().at(book).id : ItemId{};
  }
  // An edited queue keeps the album or playlist that it was started from, unless it is over three
  // times as long: it may then be a new mix that happens to contain most of a short album.
  if (const auto& former = items.view().personal().queue();
      queue.list.is_zero() && !replaces_queue(former, queue) &&
      queue.items.size() <= 3 * former.items.size()) {
    queue.list = former.list;
  }
  return queue;
}

}  // namespace hearth::home
