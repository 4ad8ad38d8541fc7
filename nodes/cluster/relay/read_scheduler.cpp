#include "nodes/cluster/relay/read_scheduler.hpp"

#include "nodes/common/link/socket_setup.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <sys/epoll.h>
#include <utility>

namespace hearth {
namespace {

constexpr std::uint64_t lap_bytes = 1U << 20U;
/// A leg whose lap takes less is fast: above about 260 Mbit/s.
constexpr Millis fast_lap{32};
/// The low-water marks of fast legs. One with credit must not wait for most of its least credit.
constexpr std::size_t credit_batch_bytes = 256U << 10U;
constexpr std::size_t browser_batch_bytes = 512U << 10U;
/// A browser's seek may wait this long twice: at a busy super-peer, and at a busy edge.
constexpr Millis steady_period{3};
constexpr int steady_events_max = 1024;
constexpr std::uint32_t edges_but_input = EPOLLOUT | EPOLLRDHUP | EPOLLET;

bool control(int epoll, int operation, int fd, std::uint32_t events, std::uint64_t tag) {
  epoll_event event{};
  event.events = events;
  event.data.u64 = tag;
  return ::epoll_ctl(epoll, operation, fd, &event) == 0;
}

std::size_t batch_bytes_of(const Leg& leg) {
  // Linux enlarges the receive buffer to hold the mark, and a browser's seek waits behind that.
  return leg.window ? std::min(leg.window->bytes(), browser_batch_bytes) : credit_batch_bytes;
}

}  // namespace

bool ReadScheduler::prepare(int epoll) {
  epoll_ = epoll;
  steady_ = UniqueFd(::epoll_create1(EPOLL_CLOEXEC));
  return steady_ && control(epoll_, EPOLL_CTL_ADD, steady_.get(), EPOLLIN, wake_tag);
}

bool ReadScheduler::watch(const Leg& leg) const {
  return control(epoll_, EPOLL_CTL_ADD, leg.fd.get(), EPOLLIN | edges_but_input, leg.id);
}

Leg* ReadScheduler::find(relay::ConnectionId id) const {
  const auto at = legs_.find(id);
  return at == legs_.end() ? nullptr : at->second.get();
}

void ReadScheduler::moved(Leg& leg, std::uint64_t bytes, Instant now) {
  if (leg.read_mode == ReadMode::fast) {
    fast_.moved(leg.id, bytes, now);
    return;
  }
  leg.lap_bytes += bytes;
  if (leg.lap_bytes < lap_bytes) {
    return;
  }
  // The first lap counts as fast. That gives the socket a buffer that holds a period's bytes.
  const bool is_fast = !leg.lap_began || now - *leg.lap_began < fast_lap;
  if (is_fast) {
    fast_.moved(leg.id, leg.lap_bytes, now);
  }
  leg.lap_bytes = 0;
  leg.lap_began = now;
  set_mode(leg, is_fast ? ReadMode::fast : ReadMode::steady);
}

void ReadScheduler::set_mode(Leg& leg, ReadMode mode) {
  const int socket = leg.fd.get();
  if (mode == ReadMode::steady && leg.read_mode != mode &&
      !control(steady_.get(), EPOLL_CTL_ADD, socket, EPOLLIN, leg.id)) {
    mode = ReadMode::prompt;
  }
  const auto before = std::exchange(leg.read_mode, mode);
  if (before == mode) {
    return;
  }
  if (before == ReadMode::fast || mode == ReadMode::fast) {
    wake_after_bytes(socket, mode == ReadMode::fast ? batch_bytes_of(leg) : 1);
  }
  if (before == ReadMode::steady) {
    control(steady_.get(), EPOLL_CTL_DEL, socket, 0, 0);
    control(epoll_, EPOLL_CTL_MOD, socket, EPOLLIN | edges_but_input, leg.id);
  } else if (mode == ReadMode::steady) {
    control(epoll_, EPOLL_CTL_MOD, socket, edges_but_input, leg.id);
  }
}

void ReadScheduler::wake(Instant now) {
  poll_at_ = now;
}

const std::vector<Leg*>& ReadScheduler::due(Instant now) {
  due_.clear();
  if (poll_at_ && *poll_at_ <= now) {
    poll_steady(now);
  }
  for (const auto& [id, is_fast] : fast_.due(now)) {
    if (auto* leg = find(id)) {
      if (!is_fast) {
        leg->lap_began = now;
        set_mode(*leg, ReadMode::steady);
      }
      leg->readable = true;
      due_.push_back(leg);
    }
  }
  return due_;
}

void ReadScheduler::poll_steady(Instant now) {
  std::array<epoll_event, steady_events_max> events;
  const int count = std::max(::epoll_wait(steady_.get(), events.data(), steady_events_max, 0), 0);
  for (const auto& event : std::span(events).first(static_cast<std::size_t>(count))) {
    if (auto* leg = find(event.data.u64)) {
      if (std::exchange(leg->readable, true)) {
        // It waits for its receiver or for its turn, and would be reported again and again.
        set_mode(*leg, ReadMode::prompt);
      }
      due_.push_back(leg);
    }
  }
  // A timer is cheaper than wake-ups only while several arrivals fall into its period.
  const bool is_dense = steady_wakes_ ? now - polled_at_ < steady_period : count > 1;
  polled_at_ = now;
  poll_at_.reset();
  if (is_dense) {
    poll_at_ = count == steady_events_max ? now : now + steady_period;
  }
  if (std::exchange(steady_wakes_, !is_dense) == is_dense) {
    control(epoll_, EPOLL_CTL_MOD, steady_.get(), is_dense ? 0U : EPOLLIN, wake_tag);
  }
}

std::optional<Instant> ReadScheduler::due_at() const {
  const auto batch = fast_.due_at();
  return batch && (!poll_at_ || *batch < *poll_at_) ? batch : poll_at_;
}

}  // namespace hearth
