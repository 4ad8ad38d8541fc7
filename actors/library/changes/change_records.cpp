#include "actors/library/changes/change_records.hpp"

#include "actors/library/changes/history_records.hpp"
#include "actors/library/changes/inheritance.hpp"
#include "actors/library/changes/sent_changes.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/history_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "actors/library/marks/personal_checks.hpp"
#include "actors/library/names/film_names.hpp"
#include "messages/base/names.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace hearth::home {

namespace {

/// Reinserts the playlist entries that the caller cannot see, so that a replacement keeps them.
void keep_unseen_entries(ReplaceEntries& command, const LibraryItems& items) {
  const auto& playlists = items.view().personal().playlists();
  const auto playlist = playlists.find(command.playlist);
  if (playlist == playlists.end()) {
    return;
  }
  auto& entries = command.items;
  std::optional<std::set<ItemId>> given;  // Most playlists have no unseen entry.
  std::ptrdiff_t place = 0;
  for (const auto& id : playlist->second.items) {
    if (!items.find(id) && !(command.with_missing && items.find_missing(id))) {
      if (!given) {
        given.emplace(entries.begin(), entries.end());
      }
      if (!given->contains(id)) {
        entries.insert(entries.begin() + std::min(place, std::ssize(entries)), id);
      }
    }
    ++place;
  }
}

/// Completes a playlist change for storing. An edit without a name gets the current one, because
/// earlier releases read any edit as a rename. Fails with `not_allowed` for someone else's list.
Result<void> complete_playlist_change(PersonalChange& change, bool has_family,
                                      const LibraryItems& items) {
  if (auto* replace = std::get_if<ReplaceEntries>(&change.command)) {
    keep_unseen_entries(*replace, items);
    replace->revision = 0;
  }
  if (auto* edit = change.edit()) {
    edit->is_shared = edit->is_shared && has_family;  // A guest has no family to share with.
  }
  const auto ref = change.target().is_zero() ? std::nullopt : items.find(change.target());
  if (!ref || ref->table() != Ref::Table::playlists) {
    return {};
  }
  if (items.foreign(*ref) != nullptr) {
    return Error{ErrorCode::not_allowed, "only its owner can change this playlist: make a copy"};
  }
  if (auto* command = std::get_if<EditPlaylist>(&change.command);
      command != nullptr && command->name.empty() && command->edit != PlaylistEdit{}) {
    command->name = items.playlist(*ref).name;
  }
  return {};
}

/// RecordWriter returns the event for one command. A command that is no `LoggedCommand` becomes its
/// effect, such as the item's new rating. `record` gets the event's time, stamps and history.
struct RecordWriter {
  using Written = Result<PersonalEvent>;

  const PersonalChange& change;
  PersonalChanged& record;
  ChangeOrder& order;
  const LibraryItems& items;

  Written operator()(const AddFavourite& command) const {
    // `since_ms` backdates a favourite that an undo restores. `record.stamps` keeps the real time.
    record.at_ms = std::min(record.at_ms, command.since_ms.value_or(record.at_ms));
    return PersonalEvent(AddFavourite{command.item});
  }

  /// An audiobook has one resume position, so setting a nonzero one clears those in the book's
  /// other files. A bookmark leaves them alone.
  Written operator()(const SetPosition& command) const {
    const auto& store = items.store();
    const auto& personal = items.view().personal();
    const bool leaves_others = command.position_ms != 0 && !command.is_bookmark;
    const auto book = leaves_others ? book_of(items, command.item) : no_slot;
    std::vector<MarkedItem> changed;
    for (const auto other : book == no_slot ? std::vector<Slot>() : items.groups().files(book)) {
      if (const auto id = store.at(other).id;
          id != command.item && personal.marks_of(id).position_ms != 0) {
        changed.emplace_back(MarkedItem{id, personal.marks_of(id)}).marks.position_ms = 0;
      }
    }
    if (changed.empty()) {
      return PersonalEvent(command);
    }
    auto marks = personal.marks_of(command.item);
    marks.position_ms = command.position_ms;
    marks.played_at_ms = record.at_ms;
    changed.push_back({command.item, marks});
    return event_for_marks(std::move(changed));
  }

  Written operator()(const SetRating& command) const {
    HEARTH_TRY(check_rating(command.stars));
    auto rated = marked(command.item);
    rated.marks.rating = static_cast<std::uint8_t>(command.stars);
    rated.marks.is_rated = true;
    return event_for_marks({rated});
  }

  Written operator()(const SetWatched& command) const {
    HEARTH_TRY_VALUE(files, expand_containers(items, {command.item}));
    return set_watched(files, true);
  }

  Written operator()(const SetUnwatched& command) const {
    HEARTH_TRY_VALUE(files, expand_containers(items, {command.item}));
    if (const auto group = items.find(command.item); group && group->is_group()) {
      for (const auto episode : deleted_episodes_in(items, group->slot())) {
        // Reset deleted episodes too, as "Next up" still counts them as watched.
        files.push_back(items.id(episode));
      }
    }
    return set_watched(files, false);
  }

  Written operator()(const RestoreProgress& command) const {
    HEARTH_TRY_VALUE(files, expand_containers(items, {command.item}));
    std::vector<MarkedItem> changed;
    for (const auto& stated : command.files) {
      if (!items.find(stated.file) || std::ranges::count(files, stated.file) == 0 ||
          !order.claim(MarkAspect::watched, stated.file)) {
        continue;
      }
      auto& marks = changed.emplace_back(marked(stated.file)).marks;
      marks.play_count = stated.play_count;
      if (order.claim(MarkAspect::position, stated.file)) {
        marks.position_ms = stated.position_ms;
        marks.played_at_ms = std::max<std::int64_t>(0, std::min(stated.played_at_ms, record.at_ms));
      }
    }
    return event_for_marks(std::move(changed));
  }

  Written operator()(const HideSeries& command) const { return hide(command.item, true); }
  Written operator()(const UnhideSeries& command) const { return hide(command.item, false); }

  Written operator()(const UndoChange& command) const { return undo_event(command, order, items); }

  Written operator()(const ForgetHistory& command) const {
    for (const auto& entry : items.view().personal().history().entries()) {
      if (is_for_device(items, entry) && !is_clearing_before(change, entry.step) &&
          (command.is_all || std::ranges::count(command.changes, entry.step.id) != 0)) {
        record.forgotten.push_back(entry.step.id);
      }
    }
    if (command.is_all && items.view().tv().is_zero()) {  // See cleared_plays.hpp.
      const auto at_ms = std::max(record.at_ms, history_cleared_at(items.view().personal()));
      record.stamps.push_back({MarkAspect::position, view_id(View::history), at_ms, record.id});
    }
    return record.forgotten.empty() ? PersonalEvent(NothingChanged{}) : HistoryForgotten{};
  }

  Written operator()(const SaveQueue& command) const {
    return PersonalEvent(with_its_list(command, items));
  }

  Written operator()(const SetLanguages& command) const {
    HEARTH_TRY(check_languages(command.languages));
    return PersonalEvent(LanguagesSet{languages_after(change, items.view().personal())});
  }

  Written operator()(const OneOf<RemoveFavourite, CountPlay, CreatePlaylist> auto& command) const {
    return PersonalEvent(command);
  }
  Written operator()(const PlaylistCommand auto& command) const { return PersonalEvent(command); }
  Written operator()(const ImportCommand auto& /*command*/) const {
    return Error{ErrorCode::value_invalid, "an import is not stored as such"};
  }

  /// Returns the present marks of `id` (rating, position etc.), for the caller to edit.
  [[nodiscard]] MarkedItem marked(const ItemId& id) const {
    const auto ref = items.find(id);
    return {id, ref ? items.marks(*ref) : items.view().personal().marks_of(id)};
  }

  [[nodiscard]] Written hide(const ItemId& id, bool is_hidden) const {
    const auto ref = items.find(id).value();
    if (const auto collection = items.item(ref).collection; collection != Collection::series &&
                                                            collection != Collection::album &&
                                                            !is_any_playlist(items, ref)) {
      return Error{
          ErrorCode::value_invalid,
          "only a series, an album or a playlist can be hidden: give a seriesId or albumId"};
    }
    auto hidden = marked(id);
    hidden.marks.is_hidden = is_hidden;
    return event_for_marks({hidden});
  }

  [[nodiscard]] PersonalEvent set_watched(const std::vector<ItemId>& files, bool is_watched) const {
    std::vector<MarkedItem> changed;
    for (const auto& id : files) {
      if (!order.claim(MarkAspect::watched, id)) {
        continue;
      }
      auto& marks = changed.emplace_back(marked(id)).marks;
      if (order.claim(MarkAspect::position, id)) {
        marks.position_ms = 0;
        // A file that was already watched keeps its last-played time, except in an audiobook,
        // which resumes after the file that was played last.
        if (!is_watched || marks.play_count == 0 || book_of(items, id) != no_slot) {
          marks.played_at_ms = is_watched ? record.at_ms : 0;
        }
      }
      marks.play_count = is_watched ? std::max(marks.play_count, 1U) : 0;
    }
    return event_for_marks(std::move(changed));
  }
};

/// Returns the id for a follow-up to the change `id` that concerns `item`. It is derived from both,
/// so a retry is recognised. Its leading bytes, which identify the sending device, stay the same.
ChangeId further_id(ChangeId id, const ItemId& item) {
  for (auto at = change_device_bytes; at < ChangeId::size; ++at) {
    id.bytes.at(at) ^= item.bytes.at(at);
  }
  return id;
}

PersonalChange further_change(PersonalChange change, const ItemId& item) {
  change.set_target(item);
  change.id = further_id(change.id, item);
  return change;
}

/// Returns the series, book, album or playlist whose playback `wanted` advances, if any.
std::optional<Ref> played_further_by(const PersonalChange& wanted, const LibraryItems& items) {
  if (const auto* saved = wanted.as<SaveQueue>()) {
    // A periodic save of the queue within one song does not count as advancing its list.
    const auto& former = items.view().personal().queue();
    const auto list = with_its_list(*saved, items).list;
    const bool stays = list == former.list && saved->index == former.index &&
                       saved->position_ms >= former.position_ms;
    const auto ref = stays || list.is_zero() ? std::nullopt : items.find(list);
    return ref && is_list_of_music(items, *ref) ? ref : std::nullopt;
  }
  const auto file = wanted.is<CountPlay, SetWatched>() ? items.find(wanted.target()) : std::nullopt;
  if (!file || !file->is_entry()) {
    return std::nullopt;
  }
  if (const auto book = book_of(items, wanted.target()); book != no_slot) {
    return Ref(Ref::Table::groups, book);
  }
  if (film_facts(items.store().at(file->slot())).role != VideoRole::episode) {
    return std::nullopt;
  }
  const auto season = items.groups().group_of(items.index().cards().lead_of(file->slot()));
  return Ref(Ref::Table::groups, series_holding(items.groups(), season));
}

/// Returns the rules of `query`, with its references to the playlist `renamed` updated to `name`.
std::string rules_naming(const SmartQuery& query, const ItemId& renamed, const std::string& name,
                         const LibraryItems& items) {
  const auto find = [&](const SmartReference& reference) {
    return SmartLists::of(items).names(items.view()).find(items.view(), query, reference);
  };
  auto rules = query.rules;
  const auto parsed = parse_smart_rules(rules);
  if (!parsed) {
    return rules;
  }
  for (const auto& reference : parsed.value().references) {
    if (const auto found = find(reference);
        found.size() == 1 && found.front().id == renamed && reference.text != to_text(renamed)) {
      // A name that another playlist has too would make the rule mean that one as well.
      const bool is_taken = std::ranges::any_of(
          find({name}), [&renamed](const SmartQuery& other) { return other.id != renamed; });
      rules = is_taken ? redirect_references(rules, reference.text, "id", to_text(renamed))
                       : redirect_references(rules, reference.text, "name", name);
    }
  }
  return rules;
}

}  // namespace

Result<void> complete_record(PersonalChange change, PersonalChanged& event, ChangeOrder& order,
                             bool has_family, const LibraryItems& items) {
  if (!change.is_mark()) {
    HEARTH_TRY(complete_playlist_change(change, has_family, items));
  }
  event.id = change.id;
  event.made_at_ms = change.made_at_ms;
  HEARTH_TRY_VALUE(what, std::visit(RecordWriter{change, event, order, items}, change.command));
  event.what = std::move(what);
  spread_marks(event, items);
  event.noted = history_entry_of(change, event, items);
  event.noted.tv = event.noted.step.id.is_zero() ? ItemId{} : items.view().tv();
  fit_into_history(event, items.view().personal().history());
  return {};
}

std::vector<PersonalChange> changes_for_heirs(const PersonalChange& wanted,
                                              const Succession& succession) {
  const auto* place = wanted.as<SetPosition>();
  const auto* play = wanted.as<CountPlay>();
  const auto position_ms = place != nullptr ? place->position_ms : 0;
  const bool is_position = position_ms != 0;
  const bool is_end = wanted.is<CountPlay, SetWatched>();
  const bool is_bookmark =
      (place != nullptr && place->is_bookmark) || (play != nullptr && play->keeps_position);
  std::vector<PersonalChange> changes;
  for (const auto& heir : succession.heirs) {
    auto change = further_change(wanted, heir.id);
    const auto marks = marks_for_heir({.play_count = is_end ? 1U : 0U, .position_ms = position_ms},
                                      succession, heir);
    if (marks.position_ms != 0) {
      change.command = SetPosition{heir.id, marks.position_ms, is_bookmark};
    } else if (is_position && marks.play_count != 0) {
      change.command = SetWatched{heir.id};
    } else if (is_position || (succession.is_book && heir.start_ms < 0)) {
      continue;
    }
    change.id = changes.empty() ? wanted.id : change.id;
    changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<PersonalChanged> positions_in_other_versions(const PersonalChanged& event,
                                                         const LibraryItems& items) {
  const auto& store = items.store();
  const auto* place = event.as<SetPosition>();
  const auto file = place != nullptr ? store.find(place->item) : no_slot;
  std::vector<PersonalChanged> events;
  if (file == no_slot) {
    return events;
  }
  const auto& cards = items.index().cards();
  for (const auto& version : cards.versions(file)) {
    const auto& own = cards.work_at(file);
    const auto& other = cards.work_at(version.front());
    const auto [shorter_ms, longer_ms] = std::minmax(own.length_ms, other.length_ms);
    // Only versions of about equal length qualify. One split into parts has length zero here.
    if (version.front() != file && own.cut == other.cut && shorter_ms != 0 &&
        longer_ms - shorter_ms <= same_cut_slack_ms) {
      const auto id = store.at(version.front()).id;
      events.push_back({event.account, event.at_ms,
                        SetPosition{id, place->position_ms, place->is_bookmark},
                        further_id(event.id, id), event.made_at_ms});
    }
  }
  return events;
}

std::optional<PersonalChange> queue_after_undo(const PersonalChange& wanted,
                                               const LibraryItems& items) {
  const auto& data = items.view().personal();
  const auto* undo = wanted.as<UndoChange>();
  const auto* undone = undo != nullptr ? data.history().find(undo->change) : nullptr;
  const auto& queue = data.queue();
  if (undone == nullptr || queue.items.empty()) {
    return std::nullopt;
  }
  const auto& step = undone->step;
  const auto file = std::ranges::find(queue.items, step.file);
  if (file == queue.items.end() ||
      std::ranges::count(undone->marks, queue.items[queue.index], &MarkedItem::item) == 0) {
    return std::nullopt;
  }
  auto change = further_change(wanted, step.file);
  change.command = SaveQueue{queue.items, static_cast<std::uint32_t>(file - queue.items.begin()),
                             step.position_ms, queue.changed_by};
  return change;
}

std::optional<PersonalChange> unhiding_by(const PersonalChange& wanted, const LibraryItems& items) {
  const auto played = played_further_by(wanted, items);
  if (!played || !items.marks(*played).is_hidden) {
    return std::nullopt;
  }
  auto change = further_change(wanted, items.id(*played));
  change.command = UnhideSeries{items.id(*played)};
  return change;
}

std::vector<PersonalChanged> rules_after_rename(const PersonalChanged& event,
                                                const FamilyNames& family,
                                                const LibraryItems& items) {
  std::vector<PersonalChanged> changes;
  const auto* edit = event.as<EditPlaylist>();
  if (edit == nullptr) {
    return changes;
  }
  const auto name = trimmed_name(edit->name);
  for (const auto& [account, data] : items.view().accounts()) {
    const bool may_name = account == items.view().account() || (family && family(account));
    for (const auto& [id, playlist] : data.playlists()) {
      if (!may_name || playlist.rules.empty() || id == edit->playlist) {
        continue;
      }
      if (const auto rules =
              rules_naming({id, playlist.rules, account}, edit->playlist, name, items);
          rules != playlist.rules) {
        EditPlaylist command{id, playlist.name};
        command.edit.rules = rules;
        changes.push_back({account, event.at_ms, std::move(command), further_id(event.id, id)});
      }
    }
  }
  return changes;
}

}  // namespace hearth::home
