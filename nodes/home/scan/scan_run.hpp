#pragma once
// Probes what a walk found, and reports it in batches. Lives on the media folder's thread.

#include "nodes/home/scan/folder_walk.hpp"
#include "nodes/home/scan/probe_lane.hpp"
#include "nodes/home/scan/scanner.hpp"

#include <deque>
#include <vector>

namespace hearth::home {

class ScanRun final {
 public:
  /// `order` and `context` outlive the run. Its probe workers end with it.
  ScanRun(const ScannerOptions& options, const StartScan& order, const WalkContext& context,
          Findings findings, Scanner::Output output);
  ScanRun(const ScanRun&) = delete;
  ScanRun& operator=(const ScanRun&) = delete;

  /// Does what can be done without waiting. True: all findings are durable.
  bool advance();
  /// When `advance` must be called again at the latest, if nothing happens before.
  [[nodiscard]] Instant wake_at() const;
  [[nodiscard]] const std::vector<ProbeLane>& lanes() const { return lanes_; }
  [[nodiscard]] ScanProgress progress() const { return batch_.progress; }

  /// The batch that is under way is durable.
  void resume() { batch_out_ = false; }
  /// Once, after `advance` has returned true.
  [[nodiscard]] ScanFinished finish();

 private:
  void take_next();
  void begin_probe(FoundFile file);
  void report_moved(FoundFile file);
  void send(ProbeLane::Task task);
  void keep(const FoundFile& file, std::string_view problem);
  [[nodiscard]] bool read_description(ProbeLane::Task& task, ProbeAnswer& answer);
  void finish_probe(ProbeLane::Task task, ProbeAnswer answer);
  void collect();
  void hide(const FoundFile& file, FileSeen seen);
  void show_folders(FoundFolder* folder);
  void report_folder(FoundFolder& folder);
  void give_batch();
  [[nodiscard]] bool has_work() const;
  /// When the next step may be taken.
  [[nodiscard]] Instant next_step_at() const;
  [[nodiscard]] bool may_probe() const;
  [[nodiscard]] bool is_idle() const;
  [[nodiscard]] std::size_t batched() const;

  const StartScan& order_;
  const WalkContext& context_;
  const Scanner::Output output_;
  Findings findings_;
  std::vector<ProbeLane> lanes_;
  std::size_t next_folder_ = 0;
  std::deque<ProbeLane::Task> again_;  ///< Were out with a worker that died of another one.
  ScanBatch batch_;
  bool batch_out_ = false;
  Instant batch_given_at_{};
};

}  // namespace hearth::home
