#pragma once
// A probe worker with the tasks that are out with it: a few at once, so that it need not wait for
// the scanner between two files.

#include "messages/base/types.hpp"
#include "nodes/common/sandbox/work_timer.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/scan/folder_walk.hpp"
#include "nodes/home/scan/probe_worker.hpp"

#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::home {

class ProbeLane final {
 public:
  struct Task {
    FoundFile file;
    FileSeen seen;  ///< Of the open file.
    ItemId id;
    UniqueFd fd;
    /// Set if `fd` is one of the file's `Descriptions` instead of the file itself.
    std::string_view description_extension = {};
  };
  struct Outcome {
    std::vector<std::pair<Task, ProbeAnswer>> answered;
    std::optional<Task> culprit;  ///< The worker died of it, or was killed because of it.
    std::vector<Task> again;      ///< Were out with that worker, and to blame for nothing.
    bool has_stalled = false;     ///< The machine or its disk may be to blame instead of `culprit`.
  };
  static constexpr std::size_t depth = 4;

  explicit ProbeLane(const ProbeOptions& options)
      : timeout_(options.timeout),
        stall_max_(options.stall_max),
        worker_(std::make_unique<ProbeWorker>(options)) {}

  [[nodiscard]] bool has_room() const { return out_.size() < depth; }
  [[nodiscard]] bool is_idle() const { return out_.empty(); }
  [[nodiscard]] int socket() const { return out_.empty() ? -1 : worker_->socket(); }
  [[nodiscard]] int pid() const { return worker_->pid(); }

  /// False, and the task stays the caller's: no worker takes it.
  bool send(Task& task, Instant now);
  /// Also enforces the time limits, so call it every second.
  [[nodiscard]] Outcome collect(Instant now);

 private:
  void blame_oldest(Outcome& outcome, bool blame);

  Millis timeout_;
  Millis stall_max_;
  std::unique_ptr<ProbeWorker> worker_;
  std::deque<Task> out_;
  sandbox::WorkTimer timer_;  ///< Of the oldest task.
};

}  // namespace hearth::home
