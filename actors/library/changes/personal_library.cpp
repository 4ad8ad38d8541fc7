#include "actors/library/changes/personal_library.hpp"

#include "actors/library/changes/import_index.hpp"
#include "actors/library/changes/late_changes.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/followed_files.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// A player goes on saving its queue after a track was deleted. Readers do not see that entry.
bool is_queue_of_files(const ChangePersonal& change, const LibraryView& view) {
  const auto is_or_was_file = [&view](const ItemId& id) {
    const auto entry = view.look_up(id);
    return entry ? entry.value().item.kind != ItemKind::container
                 : entry.error().code == ErrorCode::item_gone;
  };
  return change.action == PersonalAction::set_queue && change.items.size() <= playlist_items_max &&
         std::ranges::all_of(change.items, is_or_was_file);
}

bool is_stale_edit(const ChangePersonal& change, const CatalogueIndex& index,
                   const LibraryView& view) {
  const auto shown = change.revision == 0 ? ItemsPage{} : index.show({change.item}, view);
  return shown && !shown.value().items.empty() &&
         revision_of(shown.value().items.front().context.playlist) != change.revision;
}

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
    const auto found = all.find(event.change.item);
    auto marks = found == all.end() ? PersonalMarks{} : found->second;
    marks.position_ms = event.change.position_ms;
    marks.played_at_ms = event.at_ms;
    event.replaced.push_back({event.change.item, marks});
    event.change = {.action = PersonalAction::unfavourite, .id = event.change.id};
  }
}

/// Completes an edit of a playlist, so that earlier releases read its record as a renaming.
Result<void> complete_edit(ChangePersonal& change, const LibraryCaller& caller,
                           const LibraryItems& items) {
  change.edit.is_shared = change.edit.is_shared && caller.family;  // A guest has no family here.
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
  event.change = {.action = PersonalAction::unfavourite, .id = wanted.id};
  if (wanted.action == PersonalAction::set_languages) {
    event.sets_languages = true;
    event.change.languages = wanted.languages;
    return check_languages(wanted.languages);
  }
  const auto& all = items.view().personal().marks();
  const auto add = [&](const ItemId& id) -> PersonalMarks& {
    const auto found = all.find(id);
    const auto own = found == all.end() ? PersonalMarks{} : found->second;
    const auto ref = items.find(id);
    event.replaced.push_back({id, ref ? items.marks(*ref) : own});
    return event.replaced.back().marks;
  };
  if (wanted.action == PersonalAction::set_rating) {
    auto& marks = add(wanted.item);
    marks.rating = static_cast<std::uint8_t>(wanted.index);
    marks.is_rated = true;
    return check_rating(wanted.index);
  }
  const auto files = expand_containers(items, {wanted.item});
  if (!files) {
    return files.error();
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

/// The slots in `missing` of the items that `event` marks or puts into a playlist, unless they are
/// known. No other description is kept, because no budget would pay for it.
std::vector<Slot> described_by(const PersonalChanged& event, const CatalogueStore& missing,
                               const CatalogueStore& known) {
  std::set<Slot> slots;
  const auto add = [&](const ItemId& id) {
    if (missing.size() != 0 && missing.find(id) != no_slot && known.find(id) == no_slot) {
      slots.insert(missing.find(id));
    }
  };
  if (event.change.action != PersonalAction::set_queue) {
    std::ranges::for_each(event.change.items, add);
  }
  std::ranges::for_each(event.imported, add, &MarkedItem::item);
  return {slots.begin(), slots.end()};
}

}  // namespace

Result<void> PersonalLibrary::recover(const storage::LogReader& log) {
  const auto recovered = log_.recover(log);
  return recovered ? tracker_.known().recover(log, PersonalLog::stream) : recovered;
}

LibraryView PersonalLibrary::view_for(const LibraryCaller& caller,
                                      const CatalogueMachine& catalogue) const {
  LibraryView view(catalogue, caller.scope);
  view.set_account(caller.account, log_.of(caller.account), &tracker_.known().store());
  view.set_household({&log_.accounts(), caller.family, std::max(caller.now, now_),
                      caller.family_scopes, caller.scope});
  view.set_knows_cards(caller.knows_cards);
  return view;
}

Result<ItemsPage> PersonalLibrary::change(const ChangePersonal& wanted, const LibraryCaller& caller,
                                          const PersonalStep& step) {
  if (is_import(wanted)) {
    return take_import(wanted, caller, step);
  }
  const auto view = view_for(caller, step.catalogue);
  const auto items = step.index.items(view);
  if (const auto ref = is_mark(wanted) ? items.find(wanted.item) : std::nullopt;
      ref && items.id(*ref) != wanted.item) {  // An album was named by its other id.
    auto renamed = wanted;
    renamed.item = items.id(*ref);
    return change(renamed, caller, step);
  }
  const bool drops_missing =
      wanted.action == PersonalAction::unfavourite && items.find_missing(wanted.item);
  if (!view.personal().has_applied(wanted)) {
    if (is_mark(wanted) && view_with_id(wanted.item)) {
      return Error{ErrorCode::value_invalid, "a view cannot be marked: give one of its items"};
    }
    if (is_mark(wanted) && !drops_missing && !items.find(wanted.item)) {
      return items.look_up(wanted.item).error();
    }
    if (is_stale_edit(wanted, step.index, view)) {
      return Error{ErrorCode::item_changed, "the playlist has changed"};
    }
    auto files = expand_containers(items, wanted.items);
    if (!files && files.error().code == ErrorCode::item_gone && is_queue_of_files(wanted, view)) {
      files = wanted.items;
    }
    if (!files) {
      return files.error();
    }
    PersonalChanged event{caller.account, caller.now.time_since_epoch().count(), wanted};
    event.change.items = std::move(files.value());
    event.change.imported.clear();
    event.change.revision = 0;
    ChangeOrder order(wanted, event, items);
    if (!order.admit()) {
      return step.index.show({subject_of(wanted)}, view);
    }
    keep_unseen_entries(event.change, items);
    const auto completed = complete_edit(event.change, caller, items);
    const auto rewritten = completed ? rewrite_later_action(event, order, items) : completed;
    spread_marks(event, items);
    if (const auto recorded = rewritten ? record(event, items, step) : rewritten; !recorded) {
      return recorded.error();
    }
  }
  return wanted.action == PersonalAction::delete_playlist || drops_missing
             ? ItemsPage{}
             : step.index.show({subject_of(wanted)}, view_for(caller, step.catalogue));
}

Result<void> PersonalLibrary::record(const PersonalChanged& event, const LibraryItems& items,
                                     const PersonalStep& step, const CatalogueStore& missing) {
  const auto& data = log_.of(event.account);
  if (auto checked = data.check(event); !checked) {
    return checked;
  }
  const auto described = described_by(event, missing, tracker_.known().store());
  const auto charged = budget_.charge(
      event.account, added_bytes(event, data) + description_bytes(missing, described), data,
      tracker_.known().store());
  if (!charged) {
    return charged.error();
  }
  for (const auto slot : described) {
    tracker_.known().put(missing.entry(slot));
  }
  add_to_log(event, items, step);
  if (charged.value() == PersonalBudget::Count::stale) {
    forget_unreferenced(step);
    budget_.recount(event.account, log_.of(event.account), tracker_.known().store());
  } else if (const auto& known = tracker_.known().store();
             known.size() > 2 * known_after_forgetting_ + playlist_items_max) {
    relinker_.release_all(known);
    known_after_forgetting_ = known.size();
  }
  write(step);
  return {};
}

/// Applies the event, and tells all that follows from personal data which items it names.
void PersonalLibrary::add_to_log(const PersonalChanged& event, const LibraryItems& items,
                                 const PersonalStep& step) {
  const auto& change = event.change;
  const auto& before = log_.of(event.account);
  std::vector<ItemId> marked;
  for (const auto& each : event.replaced.empty() ? event.imported : event.replaced) {
    marked.push_back(each.item);
  }
  if (is_mark(change) && !change.item.is_zero()) {
    marked.push_back(change.item);
  }
  // Lists name a playlist by its position, which any change of playlists may shift.
  const auto is_playlist = [&items](const ItemId& id) {
    return items.find(id).value_or(Ref::root()).table() == Ref::Table::playlists;
  };
  const auto is_marked = [&before](const auto& each) {
    return before.marks().contains(each.first);
  };
  const bool moves_marked_playlist =
      std::ranges::any_of(marked, is_playlist) ||
      (!is_mark(change) && change.action != PersonalAction::set_queue &&
       std::ranges::any_of(before.playlists(), is_marked));
  if (const auto edited = before.playlists().find(change.item);
      edited != before.playlists().end() && (change.action == PersonalAction::replace_playlist ||
                                             change.action == PersonalAction::delete_playlist)) {
    relinker_.release(edited->second.items);
  }
  log_.add(event);
  for (const auto& id : marked) {
    if (log_.of(event.account).marks().contains(id)) {
      tracker_.track(id, items);
    } else {
      relinker_.release({id});
    }
  }
  relinker_.watch(event.account, marked, items.store());
  if (change.action != PersonalAction::set_queue) {
    relinker_.watch(event.account, change.items, items.store());
    undescribed_.insert(undescribed_.end(), change.items.begin(), change.items.end());
    WorkBudget budget;
    describe_listed(step, budget);
  }
  if (moves_marked_playlist) {
    step.index.forget_personal(event.account);
  } else {
    step.index.touch_personal(view_for({LibraryScope::all(), event.account}, step.catalogue),
                              marked);
  }
}

bool PersonalLibrary::erase(const AccountId& account, const PersonalStep& step) {
  if (!log_.accounts().contains(account)) {
    return false;
  }
  // Even data that its person has deleted is still in the log's records.
  const bool had_data = !log_.of(account).is_empty();
  log_.add({.account = account, .change = {PersonalAction::unfavourite}, .erases = true});
  step.index.forget_personal(account);
  forget_unreferenced(step);
  write(step);
  return had_data;
}

void PersonalLibrary::begin(const PersonalStep& step) {
  auto budget = WorkBudget::unlimited();
  if (!std::exchange(has_begun_, true)) {
    relinker_.meet(playlist_files_account, LibraryScope::all());
    if (!log_.accounts().contains(playlist_files_account)) {  // An earlier release read them.
      follow_playlist_files(step, budget);
    }
    for (const auto& [account, data] : log_.accounts()) {
      const auto own = data.referenced();
      undescribed_.insert(undescribed_.end(), own.begin(), own.end());
    }
  }
  describe_listed(step, budget);
  write(step);
}

bool PersonalLibrary::describe_listed(const PersonalStep& step, WorkBudget& budget) {
  const LibraryView whole(step.catalogue);
  const auto items = step.index.items(whole);
  for (; !undescribed_.empty() && budget.has_room(); undescribed_.pop_back()) {
    if (tracker_.known().store().find(undescribed_.back()) == no_slot) {
      budget.spend(KnownItems::put_units);
      tracker_.track(undescribed_.back(), items);
    }
  }
  if (undescribed_.empty()) {
    undescribed_.shrink_to_fit();
  }
  return undescribed_.empty();
}

void PersonalLibrary::touch(const std::vector<Slot>& slots) {
  tracker_.recordings().touch(slots);
  relinker_.touch(slots);
  are_files_followed_ = are_files_followed_ && slots.empty();
  if (import_index_) {
    import_index_->touch(slots);
  }
}

void PersonalLibrary::settle(const PersonalStep& step) {
  relinker_.settle(relinking(step));
}

bool PersonalLibrary::advance(const PersonalStep& step, WorkBudget& budget) {
  const bool is_done =
      describe_listed(step, budget) && relinker_.advance(relinking(step), budget) &&
      follow_playlist_files(step, budget) && relinker_.forget_unused(relinking(step), budget);
  write(step);
  return is_done;
}

bool PersonalLibrary::follow_playlist_files(const PersonalStep& step, WorkBudget& budget) {
  if (are_files_followed_ || !budget.has_room()) {
    return are_files_followed_;
  }
  are_files_followed_ = true;
  const auto view = view_for({LibraryScope::all(), playlist_files_account}, step.catalogue);
  for (auto& [playlist, unknown] : changed_playlist_files(step.index.items(view))) {
    const auto& before = log_.of(playlist_files_account).playlists();
    if (const auto replaced = before.find(playlist.id); replaced != before.end()) {
      relinker_.release(replaced->second.items);
    }
    log_.add({.account = playlist_files_account,
              .change = {PersonalAction::unfavourite},
              .followed = playlist});
    for (auto& entry : unknown) {
      tracker_.known().put(std::move(entry));
    }
    relinker_.watch(playlist_files_account, playlist.items, view.store());
    undescribed_.insert(undescribed_.end(), playlist.items.begin(), playlist.items.end());
  }
  return describe_listed(step, budget);
}

bool PersonalLibrary::meet(const LibraryCaller& caller, const PersonalStep& step,
                           WorkBudget& budget) {
  now_ = std::max(now_, caller.now);
  relinker_.meet(caller.account, caller.scope);
  const bool is_done = relinker_.follow_all(caller.account, relinking(step), budget);
  write(step);
  return is_done;
}

bool PersonalLibrary::prepare(const ChangePersonal& wanted, const LibraryCaller& caller,
                              const PersonalStep& step, WorkBudget& budget) {
  const auto view = view_for(caller, step.catalogue);
  const auto is_ready = [&](const ItemId& id) {
    return step.index.prepare(id, view, budget) &&
           prepare_smart_playlists(step.index.items(view), id, budget);
  };
  if (is_import(wanted)) {
    return step.index.prepare_groups(view, budget) &&
           tracker_.recordings().catch_up(view.store(), budget) &&
           prepare_import(wanted, view.store(), budget);
  }
  if (wanted.edit.rules) {  // The answer counts the songs of the new rules.
    return step.index.prepare_groups(view, budget) &&
           SmartLists::of(step.index.items(view))
               .advance(view, {subject_of(wanted), *wanted.edit.rules, caller.account}, budget);
  }
  return is_ready(wanted.item) && std::ranges::all_of(wanted.items, is_ready);
}

bool PersonalLibrary::warm(const PersonalStep& step, WorkBudget& budget) {
  for (const auto& [account, data] : log_.accounts()) {
    if (budget_.has_counted(account)) {
      continue;
    }
    if (!budget.has_room()) {
      return false;
    }
    budget.spend(data.marks().size());
    budget_.recount(account, data, tracker_.known().store());
  }
  return log_.accounts().empty() || tracker_.recordings().catch_up(step.catalogue.store(), budget);
}

RelinkStep PersonalLibrary::relinking(const PersonalStep& step) {
  return {step.catalogue, step.index, log_, tracker_};
}

void PersonalLibrary::forget_unreferenced(const PersonalStep& step) {
  auto budget = WorkBudget::unlimited();
  relinker_.release_all(tracker_.known().store());
  static_cast<void>(relinker_.forget_unused(relinking(step), budget));
  known_after_forgetting_ = tracker_.known().store().size();
}

/// Records and descriptions share one append, so that no crash can separate them.
void PersonalLibrary::write(const PersonalStep& step) {
  auto append = log_.take_append();
  append.rows = tracker_.known().take_rows();
  if (!append.records.empty() || !append.rows.empty()) {
    step.appends.push_back(std::move(append));
  }
}

}  // namespace hearth::home
