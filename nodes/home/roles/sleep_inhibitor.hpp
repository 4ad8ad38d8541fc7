#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// SleepInhibitor keeps the computer from suspending while the home is in use, and for a while
/// after that. Where there is no D-Bus, as in a container, it does nothing. Create and destroy it
/// while the loop does not run.
class SleepInhibitor final {
 public:
  /// Hears whether something has played lately, and whether the system refused to stay awake then.
  using Report = std::function<void(bool is_in_use, bool may_sleep)>;

  /// `was_used` tells whether anything has played since its last call. The loop's thread calls it.
  SleepInhibitor(http::EventLoop& loop, Report report, std::function<bool()> was_used);
  SleepInhibitor(const SleepInhibitor&) = delete;
  SleepInhibitor& operator=(const SleepInhibitor&) = delete;
  ~SleepInhibitor() = default;

 private:
  void check();
  void take_locks();
  void start_holder(std::vector<std::string> command);
  void reap_holders();

  http::EventLoop& loop_;
  Report report_;
  std::function<bool()> was_used_;
  std::optional<Instant> held_until_;
  /// Each holds a lock until `pipe_` closes, which it also does when the home is killed. The
  /// key is its command's first option.
  std::map<std::string, std::unique_ptr<sandbox::ChildProcess>> holders_;
  bool may_sleep_ = false;
  UniqueFd pipe_;
  UniqueFd holders_input_;  ///< The other end of `pipe_`.
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::cli
