#pragma once

#include "messages/base/types.hpp"

#include <chrono>
#include <ctime>
#include <optional>
#include <sys/types.h>

namespace hearth::sandbox {

/// WorkTimer times one task of a process by its CPU time, so that a busy machine or a slow disk
/// does not use up a limit that is meant for a file.
class WorkTimer {
 public:
  /// A `pid` of zero is this process.
  explicit WorkTimer(pid_t pid = 0, Instant now = std::chrono::steady_clock::now())
      : pid_(pid), started_at_(now), moved_at_(now), cpu_at_start_(cpu()), cpu_(cpu_at_start_) {}

  /// Whether the task has taken `limit` of both real and CPU time. Only real time counts if the
  /// system hides the CPU time.
  [[nodiscard]] bool has_worked(Millis limit,
                                Instant now = std::chrono::steady_clock::now()) const {
    if (now - started_at_ < limit) {
      return false;
    }
    const auto used = cpu();
    return !used || !cpu_at_start_ || *used - *cpu_at_start_ >= limit;
  }

  /// Whether the process has not run for `limit`, or the task has lasted twenty times as long.
  /// Progress is noticed only here, so call it often.
  [[nodiscard]] bool has_stalled(Millis limit, Instant now = std::chrono::steady_clock::now()) {
    if (const auto used = cpu(); used != cpu_) {
      cpu_ = used;
      moved_at_ = now;
    }
    return now - moved_at_ >= limit || now - started_at_ >= 20 * limit;
  }

 private:
  using CpuTime = std::optional<std::chrono::nanoseconds>;

  [[nodiscard]] CpuTime cpu() const {
    clockid_t id = CLOCK_PROCESS_CPUTIME_ID;
    timespec used{};
    if ((pid_ != 0 && ::clock_getcpuclockid(pid_, &id) != 0) || ::clock_gettime(id, &used) != 0) {
      return std::nullopt;
    }
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
  }

  pid_t pid_;
  Instant started_at_;
  Instant moved_at_;
  CpuTime cpu_at_start_;
  CpuTime cpu_;
};

}  // namespace hearth::sandbox
