#include "nodes/common/http/delivery_window.hpp"

#include <algorithm>

namespace hearth::http {

namespace {

constexpr std::size_t marks_max = 256;
constexpr std::uint64_t window_bytes_max = 32U << 20U;
constexpr Millis queue_time{300};
/// On a fast path a longer queue gains nothing, and pushes the buffers out of the CPU's cache.
constexpr std::uint64_t queue_bytes_max = 2U << 20U;

}  // namespace

bool DeliveryWindow::wants_ping() const {
  return last_ping_ == 0 || (round_trip_ && sent_ - sent_at_ping_ >= bytes_ / 4);
}

std::uint64_t DeliveryWindow::on_ping(Instant now) {
  if (pings_.size() == marks_max) {
    pings_.pop_front();
  }
  pings_.push_back({++last_ping_, sent_, now});
  sent_at_ping_ = sent_;
  return last_ping_;
}

void DeliveryWindow::on_ack(std::uint64_t number, Instant now) {
  const auto ping = std::find_if(pings_.begin(), pings_.end(),
                                 [number](const Mark& mark) { return mark.number == number; });
  if (ping == pings_.end()) {
    return;
  }
  round_trip_ = std::min(now - ping->at, round_trip_.value_or(now - ping->at));
  last_acked_ = number;
  acks_.push_back({number, ping->bytes, now});
  pings_.erase(pings_.begin(), ping + 1);
  const auto span = 2 * *round_trip_ + queue_time;
  const auto horizon = now - span;
  while (acks_.size() > marks_max || (acks_.size() > 1 && acks_[1].at <= horizon)) {
    acks_.pop_front();
  }
  const auto delivered = acks_.back().bytes - acks_.front().bytes;
  const auto queued = delivered * static_cast<std::uint64_t>(queue_time.count()) /
                      static_cast<std::uint64_t>(std::chrono::ceil<Millis>(span).count());
  bytes_ = std::clamp(delivered - queued + std::min(queued, queue_bytes_max), bytes_min,
                      window_bytes_max);
}

bool DeliveryWindow::is_open() const {
  return acks_.empty() || sent_ - acks_.back().bytes < bytes_;
}

}  // namespace hearth::http
