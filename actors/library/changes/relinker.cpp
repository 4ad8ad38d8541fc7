#include "actors/library/changes/relinker.hpp"

#include "actors/library/changes/inheritance.hpp"
#include "actors/library/changes/witnesses.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/import_limits.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <unordered_map>
#include <utility>

namespace hearth::home {

namespace {

/// If scans changed more entries than this, checking all items is as cheap as checking each change.
constexpr std::size_t touched_max = 10'000;
/// If more entries than this changed, missing files are sought in the index, not among the changes.
constexpr std::size_t compared_changes_max = 64;
constexpr std::size_t ids_at_once = 128;
constexpr std::size_t seeking_units = 20;
/// The most deleted songs and videos whose metadata is kept, in all and per scan. That takes a few
/// MB, and exceeds the number of files that a phone keeps for offline play.
constexpr std::size_t departed_max = 5000;

/// Rates a replacement file from 0 (a sure match) to 3 (a guess on another album). Above zero,
/// later scans keep looking for a better one.
int remoteness(const Succession& succession) {
  return (succession.is_on_other_album ? 2 : 0) + (succession.is_guess ? 1 : 0);
}

void append_ids(std::vector<ItemId>& to, const auto& ids) {
  to.insert(to.end(), ids.begin(), ids.end());
}

std::vector<ItemId> take_last(std::vector<ItemId>& ids, std::size_t count) {
  const auto first = ids.end() - static_cast<std::ptrdiff_t>(std::min(count, ids.size()));
  std::vector<ItemId> last(first, ids.end());
  ids.erase(first, ids.end());
  if (ids.empty()) {
    ids.shrink_to_fit();
  }
  return last;
}

std::vector<ItemId> all_ids_in(const CatalogueStore& store) {
  std::vector<ItemId> ids;
  for (const auto slot : store.slots()) {
    ids.push_back(store.at(slot).id);
  }
  return ids;
}

/// Removes from `ids` and returns those that the account's personal data refers to.
std::set<ItemId> take_referenced(const PersonalData& data, std::set<ItemId>& ids) {
  std::set<ItemId> referenced;
  for (auto id = ids.begin(); id != ids.end();) {
    if (const auto each = id++; data.marks().contains(*each) ||
                                data.successions().find(*each) != nullptr ||
                                !data.successions().to(*each).empty()) {
      referenced.insert(referenced.end(), ids.extract(each));
    }
  }
  for (const auto& [id, playlist] : data.playlists()) {
    for (auto item = playlist.items.begin(); item != playlist.items.end() && !ids.empty(); ++item) {
      referenced.insert(ids.extract(*item));
    }
  }
  return referenced;
}

/// Bounds the cost of finding files for imported songs that have none yet. Of those with the same
/// title, artist and album, `alike_imports_max` stay in `queue`, and the rest are returned.
/// `find_recordings` sees too few at a time to enforce that limit.
std::vector<ItemId> take_surplus_imports(std::vector<ItemId>& queue, const CatalogueStore& known) {
  std::unordered_map<std::uint64_t, std::size_t> counts;
  std::vector<ItemId> surplus;
  std::erase_if(queue, [&](const ItemId& id) {
    const auto slot = known.find(id);
    if (slot == no_slot || known.at(slot).is_folder() || known.at(slot).folder != TextId::empty) {
      return false;
    }
    const auto& entry = known.at(slot);
    const auto tags = stable_hash(known.hash_of(entry.artist), known.hash_of(entry.album));
    const bool is_surplus =
        (entry.artist != TextId::empty || entry.album != TextId::empty) &&
        ++counts[stable_hash(first_letters(entry.title(), SIZE_MAX), tags)] > alike_imports_max;
    if (is_surplus) {
      surplus.push_back(id);
    }
    return is_surplus;
  });
  return surplus;
}

bool is_known_album(const ItemId& id, const CatalogueStore& known) {
  const auto slot = known.find(id);
  return slot != no_slot && known.at(slot).collection == Collection::album;
}

LibraryView view_of(const AccountId& account, const LibraryScope& scope, const RelinkStep& step) {
  LibraryView view(step.catalogue, scope);
  view.set_account(account, step.log.of(account), &step.tracker.known().store());
  return view;
}

}  // namespace

void Relinker::note(const CatalogueEvent& event, const CatalogueStore& store, KnownItems& known) {
  const auto* removed = std::get_if<ItemRemoved>(&event);
  if (removed == nullptr) {
    return;
  }
  const bool is_known = known.store().find(removed->item) != no_slot;
  if (is_known && touched_) {
    removed_.push_back(removed->item);
  }
  if (const auto slot = store.find(removed->item); slot != no_slot && store.at(slot).is_media() &&
                                                   store.at(slot).kind != ItemKind::image &&
                                                   recent_departures_++ < departed_max) {
    keep_departed(removed->item);
    if (!is_known) {
      known.put(store.entry(slot));
    }
  }
}

void Relinker::keep_departed(const ItemId& id) {
  if (departed_.insert(id).second) {
    departures_.push_back(id);
  }
  if (departures_.size() > departed_max) {
    departed_.erase(maybe_unused_.emplace_back(departures_.front()));
    departures_.pop_front();
  }
}

void Relinker::touch(const std::vector<Slot>& slots) {
  is_settled_ = is_settled_ && slots.empty();
  if (touched_ && touched_->size() + slots.size() <= touched_max) {
    touched_->insert(touched_->end(), slots.begin(), slots.end());
  } else {
    touched_.reset();
  }
}

void Relinker::settle(const RelinkStep& step) {
  if (std::exchange(is_settled_, true)) {
    return;
  }
  const auto& store = step.catalogue.store();
  const auto& known = step.tracker.known().store();
  step.tracker.move_missing(store);
  step.index.forget_missing();
  const auto touched = std::exchange(touched_, std::vector<Slot>());
  if (touched) {
    for (const auto slot : *touched) {
      if (store.is_used(slot)) {
        changed_.push_back(slot);
        unreviewed_.push_back(store.at(slot).id);
      }
    }
    append_ids(maybe_unused_, released_);
    append_ids(maybe_unused_, removed_);
  } else {
    unreviewed_ = maybe_unused_ = all_ids_in(known);
  }
  for (auto& [account, follower] : followers_) {
    follower.due = std::max(follower.due, touched ? Due::watched : Due::all);
    std::ranges::copy_if(follower.watched, std::back_inserter(unreviewed_),
                         [&known](const ItemId& id) { return is_known_album(id, known); });
    follower.watched.insert(removed_.begin(), removed_.end());
    const auto& successions = step.log.of(account).successions();
    for (const auto slot : changed_) {
      // Recheck a file that may have come back, or that has moved out of the account's scope.
      if (const auto& id = store.at(slot).id;
          store.is_used(slot) &&
          (successions.find(id) != nullptr ||
           (!store.is_in(follower.scope, slot) && known.find(id) != no_slot))) {
        follower.watched.insert(id);
      }
    }
  }
  released_ = {};
  removed_ = {};
  recent_departures_ = 0;
}

void Relinker::meet(const AccountId& account, const LibraryScope& scope) {
  const auto known = followers_.find(account);
  if (!account.is_zero() && (known == followers_.end() || known->second.scope != scope)) {
    Follower follower{.scope = scope, .due = Due::all, .is_new = true};
    if (known != followers_.end()) {
      follower.former_scope = known->second.former_scope.value_or(known->second.scope);
    }
    followers_.insert_or_assign(account, std::move(follower));
  }
}

void Relinker::watch(const AccountId& account, const std::vector<ItemId>& ids,
                     const CatalogueStore& store) {
  const auto follower = followers_.find(account);
  for (const auto& id : ids) {
    // Later scans recheck every id except an existing file in the account's scope. They also
    // recheck a cue track, which can vanish or be replaced without a scan event.
    if (const auto slot = store.find(id);
        follower != followers_.end() &&
        (slot == no_slot || store.at(slot).is_folder() || store.at(slot).is_cue_track() ||
         !store.is_in(follower->second.scope, slot))) {
      follower->second.watched.insert(id);
    }
  }
}

void Relinker::release(const std::vector<ItemId>& ids) {
  // Cap the list of items whose metadata may be unused. The next full pass finds those left out.
  if (released_.size() < touched_max) {
    append_ids(released_, ids);
  }
}

void Relinker::release_all(const CatalogueStore& known) {
  maybe_unused_ = all_ids_in(known);
}

bool Relinker::advance(const RelinkStep& step, WorkBudget& budget) {
  const LibraryView whole(step.catalogue);
  const auto& known = step.tracker.known().store();
  const auto set_aside = [&](const ItemId& id) {
    const auto witness = known.find(known.at(known.find(id)).parent);
    const auto former =
        set_aside_displaced_album(id, step.index.items(whole), step.tracker.known());
    for (const auto& [account, follower] : followers_) {
      // If an album with the same title and artist took over `id`, the earlier album is now
      // `former`. The ratings of the accounts that can see the earlier album move there too.
      if (!former.is_zero() && known.is_in(follower.scope, witness)) {
        relink(account, {.renamed = {{id, former}}}, step);
      }
    }
  };
  while (!unreviewed_.empty() && budget.has_room()) {
    const auto ids = take_last(unreviewed_, ids_at_once);
    auto albums = ids;
    std::erase_if(albums, [&known](const ItemId& id) { return !is_known_album(id, known); });
    if (!albums.empty() && !step.index.prepare_groups(whole, budget)) {
      append_ids(unreviewed_, ids);
      break;
    }
    budget.spend(ids_at_once);
    const auto detached = step.tracker.review(ids, step.catalogue.store(), budget);
    for (const auto& [account, data] : step.log.accounts()) {
      relink(account, {detached}, step);
    }
    std::ranges::for_each(albums, set_aside);
  }
  const auto is_followed = [&](const auto& each) { return follow(each.first, step, budget); };
  if (!unreviewed_.empty() || !std::ranges::all_of(followers_, is_followed)) {
    return false;
  }
  changed_.clear();
  return true;
}

bool Relinker::follow_all(const AccountId& account, const RelinkStep& step, WorkBudget& budget) {
  return !followers_.at(account).is_new || follow(account, step, budget);
}

bool Relinker::leave_former_scope(const AccountId& account, const RelinkStep& step,
                                  WorkBudget& budget) {
  auto& follower = followers_.at(account);
  if (!follower.former_scope) {
    return true;
  }
  auto albums = step.log.of(account).referenced();
  std::erase_if(albums, [&](const ItemId& id) {
    return !is_known_album(id, step.tracker.known().store()) ||
           !step.log.of(account).marks().contains(id);
  });
  // If one of the folders has moved, its former path does not tell what the account saw.
  if (std::ranges::any_of(follower.former_scope->places(), [&step](const LibraryPlace& place) {
        return step.catalogue.store().find(place.folder, place.path) == no_slot;
      })) {
    albums.clear();
  }
  const LibraryView before(step.catalogue, *follower.former_scope);
  const LibraryView after(step.catalogue, follower.scope);
  if (!albums.empty() &&
      !(step.index.prepare_groups(before, budget) && step.index.prepare_groups(after, budget))) {
    return false;
  }
  follower.former_scope.reset();
  Relinking relinking;
  for (const auto& id : albums) {
    if (const auto former = set_aside_rescoped_album(id, step.index.items(before),
                                                     step.index.items(after), step.tracker.known());
        !former.is_zero()) {
      relinking.renamed.push_back({id, former});
    }
  }
  relink(account, std::move(relinking), step);
  return true;
}

bool Relinker::follow(const AccountId& account, const RelinkStep& step, WorkBudget& budget) {
  if (!leave_former_scope(account, step, budget)) {
    return false;
  }
  const auto& store = step.catalogue.store();
  auto& follower = followers_.at(account);
  auto& queue = follower.queue;
  if (follower.due != Due::nothing) {
    if (!budget.has_room()) {
      return false;
    }
    if (std::exchange(follower.due, Due::nothing) == Due::all) {
      queue = step.log.of(account).referenced();
      follower.is_thorough = true;
    } else {
      append_ids(queue, take_referenced(step.log.of(account), follower.watched));
    }
    follower.watched.clear();
    budget.spend(queue.size() / 2);
    // Skip a deleted file that has a sure replacement. If it returns, a scan will report that.
    std::erase_if(queue, [&, &successions = step.log.of(account).successions()](const ItemId& id) {
      const auto* moved = successions.find(id);
      return moved != nullptr && remoteness(*moved) == 0 && store.gone().contains(id);
    });
    watch(account, take_surplus_imports(queue, step.tracker.known().store()), store);
  }
  const auto view = view_of(account, follower.scope, step);
  while (!queue.empty() && budget.has_room() && step.index.prepare_groups(view, budget)) {
    const auto ids = take_last(queue, ids_at_once);
    const auto is_lost = [&](const ItemId& id) { return step.tracker.is_lost(id, view); };
    if (std::ranges::any_of(ids, is_lost) && !step.tracker.recordings().catch_up(store, budget)) {
      append_ids(queue, ids);
      break;
    }
    const auto watched = follower.watched.size();
    watch(account, ids, store);
    budget.spend(2 * ids.size() + seeking_units * (follower.watched.size() - watched));
    const bool is_few = !follower.is_thorough && changed_.size() <= compared_changes_max;
    relink(account, step.tracker.follow(ids, step.index.items(view), is_few ? &changed_ : nullptr),
           step);
  }
  follower.is_thorough = follower.is_thorough && !queue.empty();
  follower.is_new = follower.is_new && !queue.empty();
  return queue.empty();
}

void Relinker::relink(const AccountId& account, Relinking relinking, const RelinkStep& step,
                      bool takes_all) {
  auto& successions = relinking.successions;
  std::set<ItemId> formers;
  for (const auto& each : relinking.renamed) {
    formers.insert(each.from);
    append_ids(maybe_unused_, std::array{each.from, each.to});
  }
  const auto& recorded = step.log.of(account).successions();
  for (const auto& [former, succession] : successions) {
    maybe_unused_.push_back(former);
    std::ranges::transform(succession.heirs, std::back_inserter(maybe_unused_), &Heir::id);
    if (const auto* before = recorded.find(former);
        before == nullptr || remoteness(succession) < remoteness(*before)) {
      formers.insert(former);
      // If personal data was moved off the old file or its replacements before, move it back first.
      for (const auto& heir : succession.heirs) {
        relinking.returned.insert({former, heir.id});
      }
    }
  }
  std::erase_if(relinking.returned, [&](const ItemId& id) { return recorded.find(id) == nullptr; });
  auto ids = take_back(account, relinking.returned, step.log);
  append_ids(maybe_unused_, ids);
  const auto referenced = takes_all ? formers : take_referenced(step.log.of(account), formers);
  std::erase_if(successions, [&](const auto& each) { return !referenced.contains(each.first); });
  std::erase_if(relinking.renamed,
                [&](const Relink& each) { return !referenced.contains(each.from); });
  append_ids(ids, referenced);
  if (ids.empty()) {
    return;
  }
  for (const auto& [former, succession] : successions) {
    std::ranges::transform(succession.heirs, std::back_inserter(ids), &Heir::id);
  }
  std::ranges::transform(relinking.renamed, std::back_inserter(ids), &Relink::to);
  const auto view = view_of(account, LibraryScope::all(), step);
  pass_to_heirs(view, successions, step.log);
  if (!relinking.renamed.empty()) {
    step.log.add({.account = account, .what = ItemsRelinked{std::move(relinking.renamed)}});
  }
  watch(account, ids, step.catalogue.store());
  step.index.touch_personal(view, ids);
}

bool Relinker::forget_unused(const RelinkStep& step, WorkBudget& budget) {
  constexpr std::size_t forgetting_units = 3;
  const auto& known = step.tracker.known().store();
  while (!maybe_unused_.empty() && budget.has_room()) {
    const auto ids = take_last(maybe_unused_, budget.take(maybe_unused_.size(), forgetting_units));
    // An album or other container is found again through one of its files, which `known` stores as
    // its parent. That file's metadata must stay while the container is in use, so check both.
    std::set<ItemId> unused(ids.begin(), ids.end());
    for (const auto& id : ids) {
      for (const auto container : id.is_zero() ? std::vector<Slot>() : known.children(id)) {
        unused.insert(known.at(container).id);
      }
    }
    for (const auto& [account, data] : step.log.accounts()) {
      take_referenced(data, unused);
    }
    const auto is_unused = [&](Slot slot) { return unused.contains(known.at(slot).id); };
    for (const auto& id : ids) {
      const auto slot = unused.contains(id) && !departed_.contains(id) ? known.find(id) : no_slot;
      if (slot != no_slot && std::ranges::all_of(known.children(id), is_unused)) {
        maybe_unused_.push_back(known.at(slot).parent);
        step.tracker.forget(id);
      }
    }
  }
  return maybe_unused_.empty();
}

}  // namespace hearth::home
