#pragma once
// Where the API waits for directories, so that pages and media do not wait with it: a thread that
// answers one request about the account after the other.

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/common/support/program/worker_queue.hpp"

#include <cstddef>
#include <functional>

namespace hearth::gateway {

class AccountThread final {
 public:
  /// Makes the answer to a request. May block.
  using Work = std::function<http::Response()>;
  static constexpr std::size_t waiting_max = 64;

  /// `loop` outlives it.
  explicit AccountThread(http::EventLoop& loop);
  AccountThread(const AccountThread&) = delete;
  AccountThread& operator=(const AccountThread&) = delete;
  ~AccountThread();

  /// Answers `exchange` with what `work` makes, or with `overloaded`. On the loop's thread.
  void answer(http::ExchangePtr exchange, Work work);

  /// Waits for the work under way and leaves the rest. Not from the loop's thread.
  void stop();

 private:
  struct Task {
    http::ExchangePtr exchange;
    Work work;
  };

  http::EventLoop& loop_;
  WorkerQueue<Task> queue_;
};

}  // namespace hearth::gateway
