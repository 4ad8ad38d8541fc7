#include "nodes/home/api/account_thread.hpp"

#include "nodes/common/http/problem.hpp"

#include <utility>

namespace hearth::gateway {

AccountThread::AccountThread(http::EventLoop& loop)
    : loop_(loop), queue_(1, waiting_max, [&loop](Task& task, const std::stop_token& /*stop*/) {
        loop.post([exchange = std::move(task.exchange), response = task.work()]() mutable {
          exchange->respond(std::move(response));
        });
      }) {}

AccountThread::~AccountThread() {
  stop();
}

void AccountThread::answer(http::ExchangePtr exchange, Work work) {
  Task task{std::move(exchange), std::move(work)};
  if (queue_.push(task) != Enqueued::yes) {
    task.exchange->respond(http::problem_of({ErrorCode::overloaded, {}}));
  }
}

void AccountThread::stop() {
  auto left = queue_.close();
  queue_.join();
  loop_.post([dropped = std::move(left)] {});  // exchanges are of the loop, also when they go
}

}  // namespace hearth::gateway
