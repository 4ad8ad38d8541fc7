#pragma once

#include "nodes/common/http/event_loop.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>

namespace hearth::setup {

/// DiskReader keeps a slow or hung disk from holding up the event loop or the end of the process.
/// Each read gets a detached thread, which is abandoned when its time is over. Use it on the loop's
/// thread, and destroy it there or after the loop has stopped.
class DiskReader final {
 public:
  /// Abandoned threads count until they end.
  static constexpr std::size_t threads_max = 8;

  DiskReader(http::EventLoop& loop, Millis patience);
  DiskReader(const DiskReader&) = delete;
  DiskReader& operator=(const DiskReader&) = delete;
  ~DiskReader();

  /// Calls `done` once, with what `work` returns, or with null if that takes too long or all
  /// threads are busy. `work` may outlive everything else, so it must own what it uses.
  template <class Value>
  void read(std::function<Value()> work, std::function<void(const Value*)> done) {
    auto value = std::make_shared<std::unique_ptr<Value>>();
    run([value, work = std::move(work)] { *value = std::make_unique<Value>(work()); },
        [value, done = std::move(done)](bool in_time) { done(in_time ? value->get() : nullptr); });
  }

 private:
  struct Shared;
  struct Waiting {
    std::function<void(bool)> done;
    std::shared_ptr<void> timer;
  };
  void run(std::function<void()> work, std::function<void(bool)> done);
  void finish(std::uint64_t id, bool in_time);

  http::EventLoop& loop_;
  Millis patience_;
  std::shared_ptr<Shared> shared_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::uint64_t last_id_ = 0;
};

}  // namespace hearth::setup
