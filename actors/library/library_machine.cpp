#include "actors/library/library_machine.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

LibraryMachine::LibraryMachine(std::string home_name, std::vector<std::string> media_folders,
                               const seal::SecretKey& folder_key, LibraryLimits limits)
    : home_name_(std::move(home_name)),
      log_(limits.snapshot_after),
      catalogue_(std::move(media_folders)),
      folders_(folder_key) {}

Result<void> LibraryMachine::recover(const storage::LogReader& log) {
  if (auto recovered = log_.recover(log, catalogue_); !recovered) {
    return recovered;
  }
  index_.restore(catalogue_);
  folders_.restore(catalogue_);
  return personal_.recover(log);
}

void LibraryMachine::start_scan(HomeEffects& effects) {
  step_scan({}, effects, [this](ScanStep& step) { scan_.request(step); });
}

std::vector<ItemId> LibraryMachine::take(const HomeExternal& input, WallTime now,
                                         HomeEffects& effects) {
  step_scan(now, effects, [&](ScanStep& step) { scan_.take(input, step); });
  return scan_.take_moved();
}

void LibraryMachine::step_scan(WallTime now, HomeEffects& effects,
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
  const auto write = [&](const CatalogueEvent& event) {
    catalogue_.apply(event);
    folders_.apply(event);
    events.push_back(event);
    if (events.size() == events_per_append) {
      flush();
    }
  };
  ScanStep step{catalogue_, write, effects.commands, now};
  work(step);
  flush();
  if (!touched.empty()) {
    index_.update(catalogue_.store(), touched);
  }
}

LibraryScope LibraryMachine::scope_of(const std::vector<FolderId>& folders) const {
  auto settled = folders;
  for (const auto& folder : scan_.unsettled_folders()) {
    std::erase(settled, folders_.id_of(folder));
  }
  return folders_.scope_of(settled);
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
