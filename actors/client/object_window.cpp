#include "actors/client/object_window.hpp"

#include "messages/base/invariant.hpp"
#include "messages/home/object_messages.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::client {

std::uint64_t ObjectWindow::object_bytes_max() const {
  return std::min<std::uint64_t>(home::object_bytes_max, 2 * window_bytes_);
}

void ObjectWindow::expire(Instant now) {
  if (requests_ == 0 && now - received_at_ > memory) {
    *this = {};
    received_at_ = now;
  }
}

std::optional<ObjectWindow::Reservation> ObjectWindow::reserve(std::optional<std::uint64_t> size,
                                                               Instant now) {
  // Guess an unknown object size generously, because too low a guess costs a second round trip.
  const auto guess = std::max(usual_bytes_ + usual_bytes_ / 4, window_bytes_ / requests_max);
  const auto credit = std::min(size.value_or(guess), object_bytes_max());
  if (requests_ >= requests_max || (requests_ > 0 && reserved_bytes_ + credit > window_bytes_)) {
    return std::nullopt;
  }
  ++requests_;
  reserved_bytes_ += credit;
  return Reservation{credit, now, received_bytes_};
}

void ObjectWindow::settle(const Reservation& reservation, const std::optional<Outcome>& outcome,
                          Instant now) {
  if (!HEARTH_INVARIANT(requests_ > 0 && reserved_bytes_ >= reservation.credit)) {
    return;
  }
  --requests_;
  reserved_bytes_ -= reservation.credit;
  if (!outcome) {
    return;
  }
  if (outcome->size <= object_bytes_max()) {
    usual_bytes_ = std::max(outcome->size, usual_bytes_ - usual_bytes_ / 32);
  }
  received_bytes_ += outcome->received;
  received_at_ = outcome->received > 0 ? now : received_at_;
  measure(reservation, outcome->making, now);
}

/// The bytes received during one request give a lower bound of the path's rate. They count as an
/// upper bound, and shrink the window, only if the answer was delayed by queueing.
void ObjectWindow::measure(const Reservation& reservation, Millis making, Instant now) {
  const auto elapsed = std::max(std::chrono::ceil<Millis>(now - reservation.at), Millis{1});
  const auto on_the_way = std::max(elapsed - making, Millis{0});
  round_trip_ = std::min(round_trip_, on_the_way);
  const auto allowed = round_trip_ + queue_delay_max;
  const auto carried = (received_bytes_ - reservation.received_before) *
                       static_cast<std::uint64_t>(allowed.count()) /
                       static_cast<std::uint64_t>(elapsed.count());
  const auto next = on_the_way > allowed ? std::clamp(carried, window_bytes_ / 2, window_bytes_)
                                         : std::max(carried, window_bytes_);
  window_bytes_ = std::clamp(next, bytes_min, bytes_max);
}

}  // namespace hearth::client
