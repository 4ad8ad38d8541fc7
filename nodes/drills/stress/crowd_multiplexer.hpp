#pragma once

#include <caf/intrusive_ptr.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/resumable.hpp>

#include <deque>
#include <mutex>
#include <thread>

namespace hearth::stress {

/// CAF's socket loop for a process with thousands of nodes. CAF passes each job of another thread
/// through a pipe that holds 8,192. A full pipe blocks the clock and the connectors, and the loop
/// then waits for them for ever. Here jobs wait in a list, and the pipe carries only a wake-up.
class CrowdMultiplexer final : public caf::io::network::default_multiplexer {
 public:
  using default_multiplexer::default_multiplexer;

  void exec_later(caf::resumable* job) override {
    thread_local bool is_waking = false;  // `post` calls this function.
    if (is_waking || std::this_thread::get_id() == thread_id()) {
      default_multiplexer::exec_later(job);
      return;
    }
    const std::scoped_lock lock(mutex_);
    waiting_.emplace_back(job, false);
    if (waiting_.size() == 1) {
      is_waking = true;
      post([this] { take_next(); });
      is_waking = false;
    }
  }

 private:
  /// One job a turn, as from the pipe, or new calls would starve the open connections.
  void take_next() {
    const std::scoped_lock lock(mutex_);
    default_multiplexer::exec_later(waiting_.front().release());
    waiting_.pop_front();
    if (!waiting_.empty()) {
      post([this] { take_next(); });
    }
  }

  std::mutex mutex_;
  std::deque<caf::intrusive_ptr<caf::resumable>> waiting_;
};

}  // namespace hearth::stress
