#include "actors/library/changes/personal_library.hpp"

#include "actors/library/changes/change_records.hpp"
#include "actors/library/changes/earlier_relinks.hpp"
#include "actors/library/changes/import_index.hpp"
#include "actors/library/changes/inheritance.hpp"
#include "actors/library/changes/sent_changes.hpp"
#include "actors/library/indexes/index_image.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/followed_files.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// Whether `change` saves a queue of files. Deleted ones count, since players keep them queued.
bool is_queue_of_files(const PersonalChange& change, const LibraryView& view) {
  const auto is_or_was_file = [&view](const ItemId& id) {
    const auto entry = view.look_up(id);
    return entry ? entry.value().item.kind != ItemKind::container
                 : entry.error().code == ErrorCode::item_gone;
  };
  return change.is<SaveQueue>() && change.entries().size() <= playlist_items_max &&
         std::ranges::all_of(change.entries(), is_or_was_file);
}

bool is_stale_edit(const PersonalChange& change, const CatalogueIndex& index,
                   const LibraryView& view) {
  const auto* replace = change.as<ReplaceEntries>();
  if (replace == nullptr || replace->revision == 0) {
    return false;
  }
  const auto shown = index.show({replace->playlist}, view);
  return shown && !shown.value().items.empty() &&
         revision_of(shown.value().items.front().context.playlist) != replace->revision;
}

struct RecordDecision {
  PersonalChanged event;
  /// A follow-up change that unhides the series, book, album or playlist that `event` plays.
  std::optional<PersonalChange> unhiding;
};

/// Checks `wanted` and builds its main log record, without applying it. Returns nullopt if a newer
/// change supersedes it. `drops_missing` says that it removes the favourite of a missing item.
Result<std::optional<RecordDecision>> decide_first_record(const PersonalChange& wanted,
                                                          bool drops_missing,
                                                          const LibraryCaller& caller,
                                                          const CatalogueIndex& index,
                                                          const LibraryItems& items) {
  const auto& view = items.view();
  if (wanted.is_mark() && view_with_id(wanted.target())) {
    return Error{ErrorCode::value_invalid, "a view cannot be marked: give one of its items"};
  }
  if (wanted.is_mark() && !drops_missing && !items.find(wanted.target())) {
    return items.look_up(wanted.target()).error();
  }
  if (is_stale_edit(wanted, index, view)) {
    return Error{ErrorCode::item_changed, "the playlist has changed"};
  }
  auto files = expand_containers(items, wanted.entries());
  if (!files && files.error().code == ErrorCode::item_gone && is_queue_of_files(wanted, view)) {
    files = wanted.entries();
  }
  HEARTH_TRY(files);
  PersonalChanged event{caller.account, caller.now.time_since_epoch().count()};
  ChangeOrder order(wanted, event, items);
  auto change = wanted;
  change.set_entries(std::move(files.value()));
  HEARTH_TRY_VALUE(is_admitted, order.admit(change));
  if (const bool yields = is_sent_into_begun_work(wanted, items); yields || !is_admitted) {
    const bool is_noted = !yields && note_overruled_queue(change, event, items);
    return is_noted ? std::optional(RecordDecision{std::move(event), {}}) : std::nullopt;
  }
  auto unhiding = unhiding_by(change, items);
  HEARTH_TRY(complete_record(std::move(change), event, order, bool(caller.family), items));
  return std::optional(RecordDecision{std::move(event), std::move(unhiding)});
}

/// `missing` holds placeholders for imported items that match no file. Returns those to be saved:
/// the ones that are not yet in `known` and that `event` refers to, other than in a play queue.
/// Saving the rest would let them escape the account's storage quota.
std::vector<Slot> described_by(const PersonalChanged& event, const CatalogueStore& missing,
                               const CatalogueStore& known) {
  std::set<Slot> slots;
  const auto add = [&](const ItemId& id) {
    if (missing.size() != 0 && missing.find(id) != no_slot && known.find(id) == no_slot) {
      slots.insert(missing.find(id));
    }
  };
  std::ranges::for_each(entries_of(event), add);
  std::ranges::for_each(items_marked_by(event), add);
  return {slots.begin(), slots.end()};
}

/// Splits the history entries that `event` evicts into a record of their own before it, because a
/// record that forgets entries must do nothing else.
std::vector<PersonalChanged> records_of(const PersonalChanged& event) {
  std::vector records{event};
  if (!event.noted.step.id.is_zero() && !event.forgotten.empty()) {
    records.insert(records.begin(), {.account = event.account,
                                     .what = HistoryForgotten{},
                                     .forgotten = std::exchange(records.back().forgotten, {})});
  }
  return records;
}

}  // namespace

Result<void> PersonalLibrary::recover(const storage::LogReader& log, const CatalogueStore& store) {
  auto& known = tracker_.known();
  EarlierRelinks earlier(log, store, known);
  const auto migrate = [&](PersonalChanged& event) {
    return earlier.migrate(event, log_.of(event.account));
  };
  auto recovered = known.recover(log, PersonalLog::stream);
  if (recovered) {
    recovered = log_.recover(log, migrate);
  }
  for (const auto& [id, gone] : store.gone()) {
    if (const auto slot = known.store().find(id);
        slot != no_slot && known.store().at(slot).is_media()) {
      relinker_.keep_departed(id);
    }
  }
  return recovered;
}

std::optional<std::uint64_t> PersonalLibrary::stamp() const {
  return has_begun_ && tracker_.known().is_written() ? std::optional(log_.stamp()) : std::nullopt;
}

void PersonalLibrary::transfer_tracker(ImageStream& image) {
  transfer(image, tracker_.known().image());
  transfer(image, tracker_.recordings());
  if (image.is_reading() && !image.is_good()) {
    tracker_ = {};
  }
}

LibraryView PersonalLibrary::view_for(const LibraryCaller& caller,
                                      const CatalogueMachine& catalogue) const {
  LibraryView view(catalogue, caller.scope);
  view.set_account(caller.account, log_.of(caller.account), &tracker_.known().store());
  view.set_household({&log_.accounts(), caller.family, std::max(caller.now, now_),
                      caller.family_scopes, caller.scope});
  view.set_tv(caller.tv);
  view.set_conceals(caller.conceals);
  return view;
}

Result<ItemsPage> PersonalLibrary::change(const PersonalChange& wanted, const LibraryCaller& caller,
                                          const PersonalStep& step) {
  if (wanted.is_import()) {
    return take_import(wanted, caller, step);
  }
  const auto moved =
      find_heirs(wanted.is_mark() ? std::vector{wanted.target()} : wanted.entries(), caller, step);
  if (moved.empty()) {
    return make_change(wanted, caller, step);
  }
  if (wanted.is_mark()) {
    return mark_heirs(wanted, moved.at(wanted.target()), caller, step);
  }
  const auto view = view_for(caller, step.catalogue);
  // Some playlist entries name replaced files. Store the old ids first and then redirect them, so
  // that each entry records which file its owner chose. Share links depend on that.
  HEARTH_TRY(make_change(wanted, caller, step));
  ItemsRelinked relinked;
  for (const auto& [former, succession] : moved) {
    relinked.relinks.push_back({former, succession.heirs.front().id, kind_of_relink(succession)});
  }
  add_to_log({.account = caller.account, .what = std::move(relinked)}, step.index.items(view),
             step);
  write(step);
  return step.index.show({subject_of(wanted)}, view);
}

Result<ItemsPage> PersonalLibrary::mark_heirs(const PersonalChange& wanted,
                                              const Succession& succession,
                                              const LibraryCaller& caller,
                                              const PersonalStep& step) {
  const auto view = view_for(caller, step.catalogue);
  for (const auto& each : view.personal().has_applied(wanted.id)
                              ? std::vector<PersonalChange>()
                              : changes_for_heirs(wanted, succession)) {
    HEARTH_TRY(make_change(each, caller, step));
  }
  return step.index.show({succession.heirs.front().id}, view);
}

Successions PersonalLibrary::find_heirs(std::vector<ItemId> ids, const LibraryCaller& caller,
                                        const PersonalStep& step) {
  const auto& store = step.catalogue.store();
  const auto& recorded = log_.of(caller.account).successions();
  std::erase_if(ids, [&](const ItemId& id) {
    return !store.gone().contains(id) && recorded.find(id) == nullptr;
  });
  if (ids.empty() || ids.size() > relinks_max) {
    return {};
  }
  auto view = view_for(caller, step.catalogue);
  const auto items = step.index.items(view);
  auto unsought = view.scope_of(caller.account) == caller.scope ? ids : std::vector<ItemId>();
  std::erase_if(unsought, [&](const ItemId& id) {
    return recorded.find(id) != nullptr || !items.find_missing(id);
  });
  relinker_.relink(caller.account, tracker_.follow(unsought, items, nullptr), relinking(step),
                   true);
  write(step);
  // Refresh the view, because relinking may have created the account's data.
  view.set_account(caller.account, log_.of(caller.account));
  Successions found;
  for (const auto& id : ids) {
    if (auto succession = present_heirs(items, id); !succession.heirs.empty()) {
      found.emplace(id, std::move(succession));
    }
  }
  return found;
}

Result<ItemsPage> PersonalLibrary::make_change(const PersonalChange& wanted,
                                               const LibraryCaller& caller,
                                               const PersonalStep& step) {
  const auto view = view_for(caller, step.catalogue);
  const auto items = step.index.items(view);
  if (const auto ref = wanted.is_mark() ? items.find(wanted.target()) : std::nullopt;
      ref && items.id(*ref) != wanted.target()) {  // The caller used an alias of an album's id.
    auto renamed = wanted;
    renamed.set_target(items.id(*ref));
    return make_change(renamed, caller, step);
  }
  const bool drops_missing = wanted.is<RemoveFavourite>() && items.find_missing(wanted.target());
  const auto answer = [&]() -> Result<ItemsPage> {
    return wanted.is<DeletePlaylist, ForgetHistory>() || drops_missing
               ? ItemsPage{}
               : step.index.show({subject_of(wanted)}, view_for(caller, step.catalogue));
  };
  if (view.personal().has_applied(wanted.id)) {
    return answer();
  }
  for (const auto& [other, change] : forgetting_at_tvs(wanted, caller, log_.accounts())) {
    HEARTH_TRY(make_change(change, {LibraryScope::all(), other, caller.now}, step));
  }
  HEARTH_TRY_VALUE(decision, decide_first_record(wanted, drops_missing, caller, step.index, items));
  if (!decision) {
    return step.index.show({subject_of(wanted)}, view);
  }
  const auto& event = decision->event;
  const auto renamed_rules = rules_after_rename(event, caller.family, items);
  HEARTH_TRY(record(event, items, step));
  for (const auto& edit : renamed_rules) {
    static_cast<void>(record(edit, items, step));
  }
  for (const auto& other : positions_in_other_versions(event, items)) {
    static_cast<void>(record(other, items, step));
  }
  for (const auto& further : {decision->unhiding, queue_after_undo(wanted, items)}) {
    if (further) {
      static_cast<void>(make_change(*further, caller, step));
    }
  }
  return answer();
}

Result<void> PersonalLibrary::record(const PersonalChanged& event, const LibraryItems& items,
                                     const PersonalStep& step, const CatalogueStore& missing) {
  const auto& data = log_.of(event.account);
  HEARTH_TRY(data.check(event));
  const auto described = described_by(event, missing, tracker_.known().store());
  HEARTH_TRY_VALUE(charged,
                   budget_.charge(event.account,
                                  added_bytes(event, data) + description_bytes(missing, described),
                                  data, tracker_.known().store()));
  for (const auto slot : described) {
    tracker_.known().put(missing.entry(slot));
  }
  for (const auto& each : records_of(event)) {
    add_to_log(each, items, step);
  }
  if (charged == PersonalBudget::Count::stale) {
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

void PersonalLibrary::add_to_log(const PersonalChanged& event, const LibraryItems& items,
                                 const PersonalStep& step) {
  const auto& before = log_.of(event.account);
  const auto marked = items_marked_by(event);
  const auto playlist = playlist_of(event);
  // Cached lists refer to a playlist by position, which any change of playlists may shift.
  const auto is_playlist = [&items](const ItemId& id) {
    return items.find(id).value_or(Ref::root()).table() == Ref::Table::playlists;
  };
  const auto is_marked = [&before](const auto& each) {
    return before.marks().contains(each.first);
  };
  const bool moves_marked_playlist =
      std::ranges::any_of(marked, is_playlist) ||
      (!playlist.is_zero() && std::ranges::any_of(before.playlists(), is_marked));
  if (const auto edited = before.playlists().find(playlist);
      edited != before.playlists().end() && event.is<ReplaceEntries, DeletePlaylist>()) {
    relinker_.release(edited->second.items);
  }
  const auto cleared_at_ms = history_cleared_at(before);
  log_.add(event);
  for (const auto& id : marked) {
    if (log_.of(event.account).marks().contains(id)) {
      tracker_.track(id, items);
    } else {
      relinker_.release({id});
    }
  }
  relinker_.watch(event.account, marked, items.store());
  if (!event.is<SaveQueue>()) {
    const auto& entries = entries_of(event);
    relinker_.watch(event.account, entries, items.store());
    undescribed_.insert(undescribed_.end(), entries.begin(), entries.end());
    WorkBudget budget;
    describe_listed(step, budget);
  }
  if (moves_marked_playlist || history_cleared_at(log_.of(event.account)) != cleared_at_ms) {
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
  // Erase even if the data is empty, because what the user deleted is still in the log's records.
  const bool had_data = !log_.of(account).is_empty();
  log_.add({.account = account, .what = AccountErased{}});
  step.index.forget_personal(account);
  forget_unreferenced(step);
  write(step);
  return had_data;
}

void PersonalLibrary::begin(const PersonalStep& step) {
  auto budget = WorkBudget::unlimited();
  if (!std::exchange(has_begun_, true)) {
    relinker_.meet(playlist_files_account, LibraryScope::all());
    if (!log_.accounts().contains(playlist_files_account)) {  // No playlist file is logged yet.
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
    log_.add({.account = playlist_files_account, .what = PlaylistFollowed{playlist}});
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
  // Use all that the account may see. In a TV's narrower view, hidden videos would look deleted.
  relinker_.meet(caller.account, view_for(caller, step.catalogue).scope_of(caller.account));
  const bool is_done = relinker_.follow_all(caller.account, relinking(step), budget);
  write(step);
  return is_done;
}

bool PersonalLibrary::prepare(const PersonalChange& wanted, const LibraryCaller& caller,
                              const PersonalStep& step, WorkBudget& budget) {
  const auto view = view_for(caller, step.catalogue);
  const auto is_ready = [&](const ItemId& id) {
    return step.index.prepare(id, view, budget) &&
           prepare_smart_playlists(step.index.items(view), id, budget);
  };
  if (wanted.is_import()) {
    return step.index.prepare_groups(view, budget) &&
           tracker_.recordings().catch_up(view.store(), budget) &&
           prepare_import(wanted, view.store(), budget);
  }
  if (const auto* edit = wanted.edit(); edit != nullptr && edit->rules) {
    // The reply includes the number of songs that the new rules select, so evaluate them first.
    return step.index.prepare_groups(view, budget) &&
           SmartLists::of(step.index.items(view))
               .advance(view, {subject_of(wanted), *edit->rules, caller.account}, budget);
  }
  return is_ready(wanted.target()) && std::ranges::all_of(wanted.entries(), is_ready);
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

/// Log records and the known items' rows share one append, so that no crash can separate them.
void PersonalLibrary::write(const PersonalStep& step) {
  auto append = log_.take_append(tracker_.known().take_rows());
  if (!append.records.empty() || !append.rows.empty()) {
    step.appends.push_back(std::move(append));
  }
}

}  // namespace hearth::home
