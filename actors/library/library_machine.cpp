#include "actors/library/library_machine.hpp"

#include "messages/base/limits.hpp"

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
  if (scan_.progress.state == ScanState::scanning) {
    again_ = true;
    return;
  }
  counts_ = {};
  begin_run(effects);
}

void LibraryMachine::begin_run(HomeEffects& effects) {
  scan_.progress = {ScanState::scanning, 0, 0};
  ++scan_.run;
  effects.commands.emplace_back(StartScan{scan_.run, catalogue_.known()});
}

ScanShown LibraryMachine::shown() const {
  auto shown = scan_;
  shown.run += again_ ? 1 : 0;
  return shown;
}

void LibraryMachine::append(const std::vector<CatalogueEvent>& events, HomeEffects& effects) {
  if (events.empty()) {
    return;
  }
  for (const auto& event : events) {
    catalogue_.apply(event);
    folders_.apply(event);
  }
  const auto changes = catalogue_.take_changes();
  index_.update(catalogue_.store(), changes.slots);
  effects.appends.push_back(log_.record(events, catalogue_.store(), changes));
}

void LibraryMachine::take(const ScanBatch& batch, WallTime now, HomeEffects& effects) {
  if (batch.run != scan_.run) {
    return;
  }
  const auto outcome = catalogue_.decide(batch, now);
  append(outcome.events, effects);
  counts_.added += outcome.added;
  counts_.changed += outcome.changed;
  counts_.removed += outcome.removed;
  scan_.progress = batch.progress;
  effects.commands.emplace_back(ContinueScan{batch.run});
}

void LibraryMachine::take(const ScanFinished& finished, HomeEffects& effects) {
  if (finished.run != scan_.run) {
    return;
  }
  const auto outcome = catalogue_.decide(finished);
  append(outcome.events, effects);
  scan_.progress = finished.progress;
  scan_.finished = finished.run;
  scan_.added = counts_.added += outcome.added;
  scan_.changed = counts_.changed += outcome.changed;
  scan_.removed = counts_.removed += outcome.removed;
  take_problems(finished);
  if (std::exchange(again_, false)) {
    begin_run(effects);
  }
}

/// As many as an answer has room for; the others are counted.
void LibraryMachine::take_problems(const ScanFinished& finished) {
  scan_.problems.clear();
  std::size_t bytes = 0;
  for (const auto& problem : finished.problems) {
    bytes += encoded_bytes_max(problem);
    if (bytes > limits::list_bytes_max || scan_.problems.size() == scan_problems_max) {
      break;
    }
    scan_.problems.push_back(problem);
  }
  scan_.problems_left_out =
      finished.problems_left_out + finished.problems.size() - scan_.problems.size();
}

HomeDescribed LibraryMachine::describe() const {
  return {home_name_, scan_.progress, 0, {}};
}

}  // namespace hearth::home
