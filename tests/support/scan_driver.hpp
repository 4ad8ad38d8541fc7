#pragma once
// A home around a scanner: takes its findings into a catalogue, as the home machine does.

#include "actors/library/catalogue/library_scan.hpp"
#include "actors/library/entries/item_id.hpp"
#include "nodes/home/scan/scanner.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <memory>
#include <poll.h>
#include <string>
#include <unistd.h>
#include <vector>

namespace hearth::testing {

inline const int scan_patience_ms = static_cast<int>(Millis(suite::patience()).count());

/// Carries findings from the scanner's thread to the test's.
class FindingsPipe {
 public:
  FindingsPipe() { EXPECT_EQ(::pipe(ends_), 0); }
  FindingsPipe(const FindingsPipe&) = delete;
  FindingsPipe& operator=(const FindingsPipe&) = delete;
  ~FindingsPipe() {
    while (waits(0)) {
      take();
    }
    ::close(ends_[0]);
    ::close(ends_[1]);
  }

  void give(home::ScanInput finding) {
    const auto* given = new home::ScanInput(std::move(finding));
    EXPECT_EQ(::write(ends_[1], &given, sizeof given), static_cast<ssize_t>(sizeof given));
  }
  [[nodiscard]] bool waits(int timeout_ms) const {
    pollfd readable{ends_[0], POLLIN, 0};
    return ::poll(&readable, 1, timeout_ms) == 1;
  }
  std::unique_ptr<home::ScanInput> take() {
    home::ScanInput* taken = nullptr;
    EXPECT_EQ(::read(ends_[0], &taken, sizeof taken), static_cast<ssize_t>(sizeof taken));
    return std::unique_ptr<home::ScanInput>(taken);
  }

 private:
  int ends_[2] = {-1, -1};
};

struct ScanResult {
  std::uint64_t added = 0;
  std::uint64_t changed = 0;
  std::uint64_t removed = 0;
  std::uint64_t batches = 0;
  std::map<std::string, std::string> problems;  ///< Reason by absolute path.
  bool complete = false;
};

/// The worker of tests; with a `mood` it misbehaves for FLAC files.
inline home::ProbeOptions probe_helper(const std::string& mood = "well",
                                       Millis timeout = Millis{20'000}) {
  return {{HEARTH_PROBE_HELPER, mood}, timeout};
}

class ScanDriver {
 public:
  explicit ScanDriver(std::vector<std::string> folders, home::ProbeOptions probe = probe_helper())
      : machine(std::move(folders)),
        scanner_(std::make_unique<home::Scanner>(
            home::ScannerOptions{std::move(probe)}, [this](home::ScanInput finding) {
              if (!std::holds_alternative<home::FolderChanged>(finding)) {  // Only `start` scans.
                findings_.give(std::move(finding));
              }
            })) {}

  /// Starts a scan, and ends the one that is under way.
  void start() { take(home::SetMediaFolders{machine.media_folders()}); }

  /// Waits for the end of the scan that goes on.
  ScanResult finish() {
    ScanResult result;
    while (!result.complete && findings_.waits(scan_patience_ms)) {
      const auto finding = findings_.take();
      if (std::holds_alternative<home::ScanBatch>(*finding)) {
        ++result.batches;
        EXPECT_FALSE(machine.media_folders().size() == 1 && findings_.waits(0))
            << "a second batch before the first was durable";
      }
      take(*finding);
      result.complete = scan_.progress().state == home::ScanState::idle;
    }
    EXPECT_TRUE(result.complete) << "the scanner went silent";
    const auto shown = scan_.shown();
    result.added = shown.added;
    result.changed = shown.changed;
    result.removed = shown.removed;
    for (const auto& problem : shown.problems) {
      result.problems[std::string(problem.path.begin(), problem.path.end())] = problem.reason;
    }
    return result;
  }

  ScanResult scan() {
    start();
    return finish();
  }

  home::Scanner& scanner() { return *scanner_; }
  void stop() { scanner_.reset(); }
  [[nodiscard]] bool is_silent(int for_ms) const { return !findings_.waits(for_ms); }
  home::ScanBatch take_batch() {
    EXPECT_TRUE(findings_.waits(scan_patience_ms));
    take(std::get<home::ScanWalked>(*findings_.take()));
    EXPECT_TRUE(findings_.waits(scan_patience_ms));
    return std::get<home::ScanBatch>(*findings_.take());
  }

  /// The item at `path` of the first media folder.
  [[nodiscard]] std::optional<home::Item> item(const std::string& folder,
                                               const std::string& path) const {
    const auto entry = machine.find(home::item_id_of(folder, path));
    return entry ? std::optional(entry->item) : std::nullopt;
  }

  home::CatalogueMachine machine;

 private:
  void take(const home::ScanInput& input) {
    std::vector<home::ScanCommand> commands;
    home::ScanStep step{machine, [this](const auto& event) { machine.apply(event); }, commands,
                        WallTime{Millis{1}}};
    scan_.take(input, step);
    for (auto& command : commands) {
      if (auto* order = std::get_if<home::StartScan>(&command)) {
        scanner_->start(std::move(*order));
      } else if (const auto* resumed = std::get_if<home::ContinueScan>(&command)) {
        scanner_->resume(*resumed);
      }
    }
  }

  FindingsPipe findings_;
  home::LibraryScan scan_;
  std::unique_ptr<home::Scanner> scanner_;
};

}  // namespace hearth::testing
