#include "actors/library/library_machine.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/links/link_proofs.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "messages/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

/// A library of at most so many entries makes its lists quickly enough when they are asked for.
constexpr std::size_t small_library_max = 1000;

LibraryMachine::LibraryMachine(std::string home_name, std::vector<std::string> media_folders,
                               const seal::SecretKey& folder_key, LibraryLimits limits)
    : home_name_(std::move(home_name)),
      log_(limits.snapshot_after),
      index_file_(std::move(limits.index)),
      catalogue_(std::move(media_folders)),
      index_(std::move(limits.zone)),
      folders_(folder_key),
      covered_(std::move(limits.covered)) {}

Result<void> LibraryMachine::recover(const storage::LogReader& log) {
  const auto stamp = PersonalLog::stamp_in(log);
  const auto personal = personal_part(stamp ? std::optional(stamp.value()) : std::nullopt);
  if (auto recovered = index_file_.recover(log, log_, catalogue_, index_, personal); !recovered) {
    return recovered;
  }
  folders_.restore(catalogue_);
  return personal_.recover(log, catalogue_.store());
}

PersonalPart LibraryMachine::personal_part(std::optional<std::uint64_t> stamp) {
  return {stamp, [this](ImageStream& image) {
            personal_.transfer_tracker(image);
            index_.transfer_marked_lists(image);
          }};
}

void LibraryMachine::set_id_salt(std::string salt) {
  link_salt_ = stable_hash(salt);
  scan_.set_salt(std::move(salt));
}

void LibraryMachine::start_scan(const LibraryEffects& effects) {
  step_scan({}, effects, [this](ScanStep& step) {
    for (const auto& [folder, place] : std::exchange(covered_, {})) {
      merge_folder(folder, place, catalogue_, step.write);
      folders_.restore(catalogue_);
    }
    scan_.request(step);
  });
}

std::vector<ItemId> LibraryMachine::take(const ScanInput& input, WallTime now,
                                         const LibraryEffects& effects) {
  const auto* disk = std::get_if<SetDiskFull>(&input);
  is_disk_full_ = disk != nullptr ? disk->is_full : is_disk_full_;
  const bool is_half_done =
      std::holds_alternative<ScanWalked>(input) || std::holds_alternative<ScanBatch>(input);
  if (is_disk_full_ && (is_half_done || std::holds_alternative<ScanFinished>(input))) {
    put_off_.push_back(input);
    return {};
  }
  const PersonalStep personal{catalogue_, index_, effects.appends};
  if (!is_disk_full_) {
    personal_.begin(personal);
  }
  step_scan(now, effects, [&](ScanStep& step) {
    for (const auto& each :
         is_disk_full_ ? std::vector<ScanInput>() : std::exchange(put_off_, {})) {
      scan_.take(each, step);
    }
    const auto* covered = std::get_if<FolderCovered>(&input);
    // The owner may have removed either folder meanwhile, which has begun new runs.
    if (covered != nullptr && catalogue_.is_ours(covered->folder) &&
        catalogue_.is_ours(covered->outer)) {
      merge_folder(covered->folder, {covered->outer, covered->path}, catalogue_, step.write);
      folders_.restore(catalogue_);
      SetMediaFolders rest{catalogue_.media_folders()};
      std::erase(rest.folders, covered->folder);
      scan_.take(rest, step);
    } else {
      scan_.take(input, step);
    }
  });
  is_between_scans_ = !is_half_done && !scan_.is_awaited();
  HEARTH_SLOW_INVARIANT(!is_between_scans_ || store().is_consistent());
  if (!is_disk_full_ && is_between_scans_) {
    WorkBudget budget;
    personal_.settle(personal);
    has_personal_work_ = !personal_.advance(personal, budget);
    warm({LibraryScope::all()});
    want_proofs_of_marked_photos();
  }
  return scan_.take_moved();
}

void LibraryMachine::warm(const LibraryCaller& caller) {
  // The relinker must learn a person's folders before they change, so `work` always meets them.
  if (catalogue_.store().size() <= small_library_max && caller.account.is_zero()) {
    return;
  }
  if (const auto known = std::ranges::find(cold_, caller.account, &LibraryCaller::account);
      known != cold_.end()) {
    *known = caller;
  } else {
    cold_.push_back(caller);
  }
}

bool LibraryMachine::has_work() const {
  return is_between_scans_ && !is_disk_full_ &&
         (has_personal_work_ || !cold_.empty() || scan_.proofs().is_due());
}

void LibraryMachine::work(const LibraryEffects& effects) {
  if (!has_work()) {
    return;
  }
  for (const auto& [folder, scope] : scan_.proofs().take_due()) {
    const FolderChanged changed{scope};
    step_scan({}, effects, [&](ScanStep& step) { scan_.take(changed, step); });
  }
  const PersonalStep step{catalogue_, index_, effects.appends};
  WorkBudget budget;
  has_personal_work_ = !personal_.advance(step, budget);
  if (!has_personal_work_ && !cold_.empty() && personal_.meet(cold_.front(), step, budget) &&
      (catalogue_.store().size() <= small_library_max ||
       (index_.warm(personal_.view_for(cold_.front(), catalogue_), budget) &&
        personal_.warm(step, budget)))) {
    cold_.erase(cold_.begin());
  }
}

void LibraryMachine::step_scan(WallTime now, const LibraryEffects& effects,
                               const std::function<void(ScanStep&)>& work) {
  constexpr std::size_t events_per_append = 2048;  // An event is far larger than its record.
  std::vector<CatalogueEvent> events;
  std::vector<Slot> touched;
  const auto flush = [&] {
    const auto changes = catalogue_.take_changes();
    touched.insert(touched.end(), changes.slots.begin(), changes.slots.end());
    touched.insert(touched.end(), changes.availability.begin(), changes.availability.end());
    if (!events.empty()) {
      effects.appends.push_back(log_.record(events, catalogue_.store(), changes));
      events.clear();
    }
  };
  const auto write = [&](CatalogueEvent event) {
    personal_.note(event, catalogue_.store());
    arrivals_.note(event, catalogue_.store());
    catalogue_.apply(event);
    folders_.apply(event);
    events.push_back(std::move(event));
    if (events.size() == events_per_append) {
      flush();
    }
  };
  std::vector<ScanCommand> commands;
  ScanStep step{catalogue_, write, commands, now, &personal_.known()};
  work(step);
  for (auto& command : commands) {
    effects.order(std::move(command));
  }
  flush();
  if (!touched.empty()) {
    index_.update(catalogue_.store(), touched);
    personal_.touch(touched);
  }
}

/// By its proof, a photo stays in its albums when its date and keywords are rewritten. They are
/// looked for only when personal data has come to name other files.
void LibraryMachine::want_proofs_of_marked_photos() {
  const auto& known = personal_.known();
  if (std::exchange(known_at_last_proofs_, known.size()) == known.size()) {
    return;
  }
  const auto& store = catalogue_.store();
  std::vector<Slot> photos;
  for (const auto slot : known.slots()) {
    const auto& entry = known.at(slot);
    if (const auto file = entry.kind == ItemKind::image ? store.find(entry.id) : no_slot;
        file != no_slot && store.at(file).proof == 0) {
      photos.push_back(file);
    }
  }
  scan_.proofs().add(photos, store);
}

Grant LibraryMachine::with_due_proofs(Grant link, const LibraryItems& items) {
  forget_unusable_proofs(link);
  scan_.proofs().add(files_lacking_proof(link, items), items.store());
  return link;
}

std::vector<Slot> LibraryMachine::files_of(const ItemId& root) const {
  const auto view = view_for_links();
  const auto items = index_.items(view);
  const auto ref = items.find(root);
  return ref ? files_below(*ref, items) : std::vector<Slot>();
}

LibraryScope LibraryMachine::scope_of(const GivenFolders<FolderId>& given) const {
  if (given.is_everything) {
    return LibraryScope::all();
  }
  auto settled = given.some;
  for (const auto& folder : scan_.unsettled_folders()) {
    std::erase(settled, folders_.id_of(folder));
  }
  return folders_.scope_of(settled);
}

LibraryScope LibraryMachine::scope_of_items(const std::vector<ItemId>& folders) const {
  std::vector<FolderId> ids(folders.size());
  std::ranges::transform(folders, ids.begin(),
                         [this](const auto& id) { return folders_.id_of(id); });
  return scope_of({.some = std::move(ids)});
}

std::vector<ItemId> LibraryMachine::moved_out_of(const LibraryScope& scope,
                                                 std::vector<ItemId> moved) const {
  // A stream is bound to the share that it was opened in, so a move between two shares ends it too.
  std::erase_if(moved, [&](const ItemId& id) {
    const auto slot = catalogue_.store().find(id);
    return slot != no_slot && scope.places().size() <= 1 && catalogue_.store().is_in(scope, slot);
  });
  std::sort(moved.begin(), moved.end());
  return moved;
}

HomeDescribed LibraryMachine::describe() const {
  return {home_name_, scan_.progress(), 0, {}};
}

}  // namespace hearth::home
