#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/support/program/blocking_pool.hpp"
#include "nodes/common/support/program/mailbox.hpp"

#include <optional>
#include <set>

namespace hearth::setup {

/// DiskReader lets an event loop wait a limited time for work on a `BlockingPool`. Use it on the
/// loop's thread, and destroy it there or after the loop has stopped.
class DiskReader final {
 public:
  /// Reads that have timed out count until they end.
  static constexpr std::size_t threads_max = 8;

  DiskReader(http::EventLoop& loop, Millis patience) : loop_(loop), patience_(patience) {}
  DiskReader(const DiskReader&) = delete;
  DiskReader& operator=(const DiskReader&) = delete;
  ~DiskReader() { mailbox_.close(); }

  /// Calls `done` once, with what `work` returns, or with null if that takes too long or all
  /// threads are busy. `work` may outlive everything else, so it must own what it uses.
  template <class Value>
  void read(std::function<Value()> work, std::function<void(const Value*)> done) {
    const auto pending = std::make_shared<Read>();
    // A late value never reaches the loop, because destroying it may close a file on the disk.
    const auto value = std::make_shared<std::optional<Value>>();
    auto task = [this, mailbox = mailbox_, weak = std::weak_ptr(pending), value,
                 work = std::move(work)](std::any& /*kept*/) {
      value->emplace(work());
      mailbox.post([this, weak] {
        if (const auto ended = weak.lock()) {  // Then this reader exists too.
          reads_.erase(ended);
          ended->answer(true);
        }
      });
    };
    if (reads_.size() >= threads_max || !pool_.post(std::move(task))) {
      done(nullptr);
      return;
    }
    pending->done = [value, done = std::move(done)](bool in_time) {
      done(in_time ? &**value : nullptr);
    };
    pending->timer = loop_.after(patience_, [late = pending.get()] { late->answer(false); });
    reads_.insert(pending);
  }

 private:
  struct Read {
    std::function<void(bool)> done;
    std::shared_ptr<void> timer;

    void answer(bool in_time) {
      if (const auto once = std::exchange(done, nullptr)) {
        once(in_time);
      }
    }
  };

  http::EventLoop& loop_;
  Millis patience_;
  BlockingPool pool_{threads_max, Millis{0}};
  Mailbox mailbox_{[this](Mailbox::Task task) { loop_.post(std::move(task)); }};
  std::set<std::shared_ptr<Read>> reads_;
};

}  // namespace hearth::setup
