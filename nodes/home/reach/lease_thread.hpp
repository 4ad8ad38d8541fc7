#pragma once

#include "nodes/home/reach/leases.hpp"

#include <chrono>
#include <memory>
#include <thread>

namespace hearth::reach {

/// LeaseThread refreshes a lease every 30 s, and after a failure with a pause that grows from 5 s
/// to 5 minutes.
///
/// The thread has a descriptor table of its own, so the lease must not log or use a descriptor of
/// the process. This contains miniupnpc, which prints errors to stderr, opens sockets without
/// close-on-exec, and aborts in select(2) on a descriptor above 1023.
class LeaseThread final {
 public:
  explicit LeaseThread(std::unique_ptr<Lease> lease);
  LeaseThread(const LeaseThread&) = delete;
  LeaseThread& operator=(const LeaseThread&) = delete;
  /// Calls `stop`. If the lease is held, it waits for the release until 400 ms after the first
  /// `stop`. miniupnpc cannot be interrupted, so a thread that takes longer finishes alone.
  ~LeaseThread();

  [[nodiscard]] LeaseState state() const;
  /// Refreshes at once, because this machine's addresses have changed.
  void on_moved();
  /// Begins to release the lease, and does not wait.
  void stop();

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
  std::chrono::steady_clock::time_point give_up_at_;
  std::thread thread_;
};

}  // namespace hearth::reach
