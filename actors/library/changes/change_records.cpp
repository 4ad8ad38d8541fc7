#include "actors/library/changes/change_records.hpp"

#include "actors/library/changes/inheritance.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/names/film_names.hpp"

#include <algorithm>
#include <set>

namespace hearth::home {

namespace {

/// Puts the entries that the caller was not shown back at their places in the new list.
void keep_unseen_entries(ChangePersonal& change, const LibraryItems& items) {
  const auto& playlists = items.view().personal().playlists();
  const auto playlist = playlists.find(change.item);
  if (change.action != PersonalAction::replace_playlist || playlist == playlists.end()) {
    return;
  }
  const std::set<ItemId> given(change.items.begin(), change.items.end());
  std::ptrdiff_t place = 0;
  for (const auto& id : playlist->second.items) {
    if (!items.find(id) && !given.contains(id) &&
        !(change.with_missing && items.find_missing(id))) {
      change.items.insert(change.items.begin() + std::min(place, std::ssize(change.items)), id);
    }
    ++place;
  }
}

/// An audiobook has one place, so a position in one of its files ends those in the others.
void leave_other_files(PersonalChanged& event, const LibraryItems& items) {
  const auto& store = items.store();
  const auto file = store.find(event.change.item);
  const auto book = book_of(items, event.change.item);
  const auto& all = items.view().personal().marks();
  for (const auto other : book == no_slot ? std::vector<Slot>() : items.groups().files(book)) {
    if (const auto found = all.find(store.at(other).id);
        other != file && found != all.end() && found->second.position_ms != 0) {
      event.replaced.push_back({found->first, found->second});
      event.replaced.back().marks.position_ms = 0;
    }
  }
  if (!event.replaced.empty()) {
    auto marks = items.view().personal().marks_of(event.change.item);
    marks.position_ms = event.change.position_ms;
    marks.played_at_ms = event.at_ms;
    event.replaced.push_back({event.change.item, marks});
    event.change = neutral_change(event.change.id);
  }
}

/// Completes an edit of a playlist, so that earlier releases read its record as a renaming.
Result<void> complete_edit(ChangePersonal& change, bool has_family, const LibraryItems& items) {
  change.edit.is_shared = change.edit.is_shared && has_family;  // A guest has no family here.
  const auto ref =
      is_mark(change) || change.item.is_zero() ? std::nullopt : items.find(change.item);
  if (!ref || ref->table() != Ref::Table::playlists) {
    return {};
  }
  if (items.foreign(*ref) != nullptr) {
    return Error{ErrorCode::not_allowed, "only its owner can change this playlist: make a copy"};
  }
  if (change.action == PersonalAction::rename_playlist && change.name.empty() &&
      change.edit != PlaylistEdit{}) {
    change.name = items.playlist(*ref).name;
  }
  return {};
}

/// `set_unwatched` with `imported` gives just those of `files` the progress that they state.
void restore_progress(const std::vector<Item>& stated, const std::vector<ItemId>& files,
                      PersonalChanged& event, ChangeOrder& order, const LibraryItems& items) {
  for (const auto& file : stated) {
    const auto ref = items.find(file.id);
    if (!ref || std::ranges::count(files, file.id) == 0 ||
        !order.claim(MarkAspect::watched, file.id)) {
      continue;
    }
    auto marks = items.marks(*ref);
    marks.play_count = file.context.marks.play_count;
    if (order.claim(MarkAspect::position, file.id)) {
      marks.position_ms = file.context.marks.position_ms;
      marks.played_at_ms =
          std::max<std::int64_t>(0, std::min(file.context.marks.played_at_ms, event.at_ms));
    }
    event.replaced.push_back({file.id, marks});
  }
}

/// Rewrites an action that earlier releases do not know as a record that they pass over.
Result<void> rewrite_later_action(PersonalChanged& event, ChangeOrder& order,
                                  const LibraryItems& items) {
  const auto wanted = event.change;
  if (wanted.action == PersonalAction::set_position && wanted.position_ms != 0 &&
      !wanted.keeps_position) {
    leave_other_files(event, items);
  }
  if (wanted.action < PersonalAction::set_rating) {
    return {};
  }
  event.change = neutral_change(wanted.id);
  if (wanted.action == PersonalAction::set_languages) {
    event.sets_languages = true;
    event.change.languages = wanted.languages;
    return check_languages(wanted.languages);
  }
  const auto add = [&](const ItemId& id) -> PersonalMarks& {
    const auto ref = items.find(id);
    event.replaced.push_back({id, ref ? items.marks(*ref) : items.view().personal().marks_of(id)});
    return event.replaced.back().marks;
  };
  if (wanted.action == PersonalAction::set_rating) {
    auto& marks = add(wanted.item);
    marks.rating = static_cast<std::uint8_t>(wanted.index);
    marks.is_rated = true;
    return check_rating(wanted.index);
  }
  if (wanted.action == PersonalAction::hide_series ||
      wanted.action == PersonalAction::unhide_series) {
    add(wanted.item).is_hidden = wanted.action == PersonalAction::hide_series;
    return items.item(items.find(wanted.item).value()).collection == Collection::series
               ? Result<void>()
               : Error{ErrorCode::value_invalid,
                       "only a series can be hidden: give an episode's seriesId"};
  }
  auto files = expand_containers(items, {wanted.item});
  if (!files) {
    return files.error();
  }
  if (wanted.action == PersonalAction::set_unwatched && !wanted.imported.empty()) {
    restore_progress(wanted.imported, files.value(), event, order, items);
    return {};
  }
  if (const auto group = items.find(wanted.item);
      wanted.action == PersonalAction::set_unwatched && group && group->is_group()) {
    for (const auto episode : deleted_episodes_in(items, group->slot())) {
      files.value().push_back(items.id(episode));  // "Next up" would go on after it.
    }
  }
  for (const auto& id : files.value()) {
    if (!order.claim(MarkAspect::watched, id)) {
      continue;
    }
    auto& marks = add(id);
    const bool is_unwatched = wanted.action == PersonalAction::set_unwatched;
    if (order.claim(MarkAspect::position, id)) {
      marks.position_ms = 0;
      if (is_unwatched || marks.play_count == 0) {
        marks.played_at_ms = is_unwatched ? 0 : event.at_ms;
      }
    }
    marks.play_count = is_unwatched ? 0 : std::max(marks.play_count, 1U);
  }
  return {};
}

/// The same change of another item. Its id is the same at each retry, and names the same device.
ChangePersonal further_change(ChangePersonal change, const ItemId& item) {
  change.item = item;
  for (auto at = change_device_bytes; at < ChangeId::size; ++at) {
    change.id.bytes.at(at) ^= item.bytes.at(at);
  }
  return change;
}

}  // namespace

Result<void> complete_record(PersonalChanged& event, ChangeOrder& order, bool has_family,
                             const LibraryItems& items) {
  keep_unseen_entries(event.change, items);
  if (event.change.action == PersonalAction::favourite && !event.change.imported.empty()) {
    // An undo gives the mark its old date. The change's stamp keeps the present one.
    event.at_ms = std::min(event.at_ms, event.change.imported[0].context.marks.favourite_at_ms);
  }
  const auto completed = complete_edit(event.change, has_family, items);
  auto rewritten = completed ? rewrite_later_action(event, order, items) : completed;
  spread_marks(event, items);
  return rewritten;
}

std::vector<ChangePersonal> changes_for_heirs(const ChangePersonal& wanted,
                                              const Succession& succession) {
  const bool is_position = wanted.action == PersonalAction::set_position && wanted.position_ms != 0;
  const bool is_end =
      wanted.action == PersonalAction::count_play || wanted.action == PersonalAction::set_watched;
  std::vector<ChangePersonal> changes;
  for (const auto& heir : succession.heirs) {
    auto change = further_change(wanted, heir.id);
    const auto marks = marks_for_heir(
        {.play_count = is_end ? 1U : 0U, .position_ms = is_position ? wanted.position_ms : 0},
        succession, heir);
    if (marks.position_ms != 0) {
      change.action = PersonalAction::set_position;
      change.position_ms = marks.position_ms;
    } else if (is_position && marks.play_count != 0) {
      change.action = PersonalAction::set_watched;
    } else if (is_position || (succession.is_book && heir.start_ms < 0)) {
      continue;
    }
    change.id = changes.empty() ? wanted.id : change.id;
    changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<ChangePersonal> positions_in_other_versions(const ChangePersonal& change,
                                                        const LibraryItems& items) {
  const auto& store = items.store();
  const auto file = store.find(change.item);
  std::vector<ChangePersonal> changes;
  if (change.action != PersonalAction::set_position || file == no_slot) {
    return changes;
  }
  const auto& cards = items.index().cards();
  for (const auto& version : cards.versions(file)) {
    const auto& own = cards.work_at(file);
    const auto& other = cards.work_at(version.front());
    const auto [shorter_ms, longer_ms] = std::minmax(own.length_ms, other.length_ms);
    // A film in parts states no length.
    if (version.front() != file && own.cut == other.cut && shorter_ms != 0 &&
        longer_ms - shorter_ms <= same_cut_slack_ms) {
      changes.push_back(further_change(change, store.at(version.front()).id));
    }
  }
  return changes;
}

std::optional<ChangePersonal> unhiding_by(const ChangePersonal& wanted, const LibraryItems& items) {
  const bool is_watched =
      wanted.action == PersonalAction::count_play || wanted.action == PersonalAction::set_watched;
  const auto file = is_watched ? items.find(wanted.item) : std::nullopt;
  if (!file || !file->is_entry() ||
      film_facts(items.store().at(file->slot())).role != VideoRole::episode) {
    return std::nullopt;
  }
  const auto season = items.groups().group_of(items.index().cards().lead_of(file->slot()));
  const Ref series(Ref::Table::groups, series_holding(items.groups(), season));
  auto change = further_change(wanted, items.id(series));
  change.action = PersonalAction::unhide_series;
  return items.marks(series).is_hidden ? std::optional(change) : std::nullopt;
}

}  // namespace hearth::home
