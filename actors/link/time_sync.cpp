#include "actors/link/time_sync.hpp"

#include "messages/base/little_endian.hpp"

namespace hearth::link {

std::optional<OutFrame> TimeSync::start_round(const LinkTime& at, bool is_at_rest) {
  started_ = started_.value_or(at);
  const auto elapsed = std::chrono::duration_cast<Millis>(at.now - started_->now);
  const auto step = std::chrono::abs(at.wall - started_->wall - elapsed);
  if (step <= step_max && elapsed < (is_at_rest ? period_at_rest : period_in_use)) {
    return std::nullopt;
  }
  started_ = at;
  return OutFrame{{.kind = FrameKind::time_request, .correlation = ++round_}, {}, {}};
}

std::optional<WallTime> TimeSync::read_answer(std::uint64_t round, BytesView body,
                                              Instant now) const {
  if (!started_ || round != round_ || now - started_->now > round_trip_max ||
      body.size() != sizeof(std::int64_t)) {
    return std::nullopt;
  }
  const Millis told(get_le<std::int64_t>(body.data()));
  const bool is_a_date = told > Millis{0} && told < std::chrono::years(8000);
  return is_a_date ? std::optional(WallTime(told)) : std::nullopt;
}

OutFrame TimeSync::answer(std::uint64_t round, WallTime now) {
  Bytes body(sizeof(std::int64_t));
  put_le(body.data(), now.time_since_epoch().count());
  return {{.kind = FrameKind::time, .correlation = round}, {}, std::move(body)};
}

}  // namespace hearth::link
