#include "actors/client/credit_window.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::client {

CreditWindow::CreditWindow(Instant::duration round_trip, std::uint64_t bytes_max, Instant now)
    : period_(std::clamp(std::chrono::ceil<Millis>(3 * round_trip), period_min, period_max)),
      bytes_max_(bytes_max),
      period_began_(now) {}

std::uint64_t CreditWindow::taken(std::uint64_t bytes, Instant now) {
  if (const auto periods = (now - period_began_) / period_; periods > 0) {
    const auto ended = std::exchange(in_this_period_, 0);
    in_last_period_ = periods == 1 ? ended : 0;
    period_began_ += periods * period_;
  }
  in_this_period_ += bytes;
  // The previous period is weighted by its overlap with a sliding window that ends now.
  const auto overlap = std::chrono::duration_cast<Millis>(period_began_ + period_ - now);
  const auto recent = in_this_period_ + in_last_period_ *
                                            static_cast<std::uint64_t>(overlap.count()) /
                                            static_cast<std::uint64_t>(period_.count());
  return std::clamp(2 * recent, credit_min, bytes_max_);
}

}  // namespace hearth::client
