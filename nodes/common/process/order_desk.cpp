#include "nodes/common/process/order_desk.hpp"

#include "actors/replication/operator_desk.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

/// Longer than a directory gives the others, which no role takes longer than.
constexpr Millis order_timeout = replication::OperatorDesk::patience + Millis(1000);

}  // namespace

Result<std::unique_ptr<OrderDesk>> OrderDesk::serve(const std::filesystem::path& data, Role role) {
  auto orders = OrderSocket::listen(data, socket_name);
  if (!orders) {
    return orders.error();
  }
  UniqueFd stop(::eventfd(0, EFD_CLOEXEC));
  if (!stop) {
    return Error{ErrorCode::disk_failed, "no descriptor is left for the operator's socket"};
  }
  return std::unique_ptr<OrderDesk>(
      new OrderDesk(std::move(orders.value()), std::move(stop), std::move(role)));
}

OrderDesk::OrderDesk(OrderSocket orders, UniqueFd stop, Role role)
    : orders_(std::move(orders)),
      stop_(std::move(stop)),
      role_(std::move(role)),
      thread_([this] { run(); }) {}

OrderDesk::~OrderDesk() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  ::eventfd_write(stop_.get(), 1);
  thread_.join();
}

void OrderDesk::answer(std::uint64_t id, std::string text) {
  {
    const std::lock_guard lock(mutex_);
    if (id != id_) {
      return;
    }
    answer_ = std::move(text);
  }
  changed_.notify_all();
}

void OrderDesk::run() {
  while (true) {
    std::vector<pollfd> waits{{stop_.get(), POLLIN, 0}};
    orders_.add_to(waits);
    if (::poll(waits.data(), waits.size(), -1) > 0 && waits[0].revents != 0) {
      return;
    }
    orders_.serve([this](std::string_view order) { return obey(order); });
  }
}

std::string OrderDesk::obey(std::string_view order) {
  std::unique_lock lock(mutex_);
  answer_.reset();
  const auto id = ++id_;
  lock.unlock();
  if (auto posted = role_.post(id, order); !posted || posted.value()) {
    return posted ? std::move(*posted.value()) : role_.refuse(posted.error());
  }
  lock.lock();
  changed_.wait_for(lock, order_timeout, [this] { return answer_ || stopping_; });
  ++id_;  // what comes now is too late
  return answer_ ? std::move(*answer_)
                 : role_.refuse({ErrorCode::timed_out, "the node's actors do not answer"});
}

}  // namespace hearth::cli
