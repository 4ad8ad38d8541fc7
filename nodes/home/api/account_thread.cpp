#include "nodes/home/api/account_thread.hpp"

#include "nodes/common/http/problem.hpp"

#include <utility>

namespace hearth::gateway {

AccountThread::AccountThread(http::EventLoop& loop) : loop_(loop), thread_([this] { run(); }) {}

AccountThread::~AccountThread() {
  stop();
}

void AccountThread::answer(http::ExchangePtr exchange, Work work) {
  {
    const std::lock_guard lock(mutex_);
    if (!stopped_ && tasks_.size() < waiting_max) {
      tasks_.push_back({std::move(exchange), std::move(work)});
      changed_.notify_one();
      return;
    }
  }
  exchange->respond(http::problem_of({ErrorCode::overloaded, {}}));
}

void AccountThread::stop() {
  std::deque<Task> left;
  {
    const std::lock_guard lock(mutex_);
    stopped_ = true;
    left.swap(tasks_);
    changed_.notify_one();
  }
  if (thread_.joinable()) {
    thread_.join();
  }
  loop_.post([dropped = std::move(left)] {});  // exchanges are of the loop, also when they go
}

void AccountThread::run() {
  std::unique_lock lock(mutex_);
  while (!stopped_) {
    if (tasks_.empty()) {
      changed_.wait(lock);
      continue;
    }
    auto task = std::move(tasks_.front());
    tasks_.pop_front();
    lock.unlock();
    loop_.post([exchange = std::move(task.exchange), response = task.work()]() mutable {
      exchange->respond(std::move(response));
    });
    lock.lock();
  }
}

}  // namespace hearth::gateway
