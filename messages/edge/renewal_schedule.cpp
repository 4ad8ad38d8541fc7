#include "messages/edge/renewal_schedule.hpp"

#include <algorithm>
#include <functional>

namespace hearth::https {

namespace {

using namespace std::chrono_literals;

Millis grown(Millis first, int factor, std::uint32_t steps, Millis most) {
  for (; steps > 0 && first < most; --steps) {
    first *= factor;
  }
  return std::min(first, most);
}

}  // namespace

void RetrySchedule::fail(FailureKind kind, WallTime now, std::uint32_t chance,
                         std::optional<WallTime> not_before) {
  Millis pause = 10s;
  if (kind == FailureKind::unreachable) {
    pause = grown(2s, 2, outages++, 30min);
  } else if (kind == FailureKind::refused) {
    // While one server is down, some validations fail by chance, so the pause soon grows only by a
    // quarter of an hour. Let's Encrypt allows five failures an hour.
    const Millis longest = std::min<Millis>(15min * (std::max(refusals, 2U) - 1), 6h);
    pause = grown(3s, 8, refusals++, longest);
  } else if (kind == FailureKind::rate_limited) {
    pause = grown(1min, 4, refusals++, 12h);
  }
  pause += Millis(chance % (pause.count() / 4 + 1));
  retry_at = std::clamp(not_before.value_or(now), now + pause, now + retry_pause_max);
  is_rate_limited = kind == FailureKind::rate_limited;
}

/// A time that is further away than any pause was noted while the clock was wrong.
bool RetrySchedule::is_paused(WallTime now) const {
  return now < retry_at && retry_at - now <= retry_pause_max;
}

std::size_t next_turn(std::span<const RetrySchedule> authorities) {
  return static_cast<std::size_t>(
      std::ranges::min_element(authorities, {}, &RetrySchedule::retry_at) - authorities.begin());
}

WallTime renewal_time(WallTime not_before, WallTime not_after, WallTime obtained) {
  const auto third = (not_after - not_before) / 3;
  return std::max(not_after - third, obtained + std::min<Millis>(third, 24h));
}

std::optional<WallTime> early_renewal_time(const edge::CertificatePolicy& policy,
                                           std::string_view host, WallTime obtained) {
  if (obtained >= policy.renew_before) {
    return std::nullopt;
  }
  const auto period = static_cast<std::size_t>(policy.renew_within.count()) + 1;
  return policy.renew_before + Millis(std::hash<std::string_view>()(host) % period);
}

}  // namespace hearth::https
