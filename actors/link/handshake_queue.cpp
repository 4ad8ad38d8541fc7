#include "actors/link/handshake_queue.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>

namespace hearth::link {

namespace {

constexpr std::int64_t samples_max = 64;
/// Refused callers are told to return at this multiple of the rate at which handshakes are
/// answered, or faster, because many of them go to another server instead.
constexpr int overbooking = 2;
constexpr Millis return_after_least{200};
constexpr Millis long_return{1000};
constexpr std::size_t many_refusals = 100;
/// How long overload is reported: longer than any retry delay, and than the metrics' scrape period.
constexpr Millis overload_shown_for{30'000};

std::size_t line_of(Role role) {
  return role == Role::home ? 2 : role == Role::client ? 1 : 0;
}

}  // namespace

/// Refuses a caller if those queued ahead of it exceed half of the limit on unauthenticated
/// connections, or if those of its source and priority exceed half of the limit per source.
std::optional<Millis> HandshakeQueue::add(Caller caller, Instant now) {
  const auto rank = line_of(caller.role);
  auto& line = lines_.at(rank);
  std::size_t ahead = 0;
  for (std::size_t i = 0; i <= rank; ++i) {
    ahead += lines_.at(i).callers.size();
  }
  const auto per_source = limits_->strangers_per_source / 2;
  const bool has_no_room =
      ahead > limits_->strangers / 2 ||
      (ahead > per_source &&
       std::cmp_greater(std::ranges::count(line.callers, caller.source, &Caller::source),
                        per_source));
  // Servers (rank 0) are queued whatever the expected wait: they are few, and while a directory
  // refuses a super-peer, it does not learn which homes are connected there.
  const bool would_wait_long =
      rank > 0 && static_cast<std::int64_t>(ahead) * interval_ > limits_->hello_wait;
  if (has_no_room || would_wait_long) {
    return book(line, now);
  }
  line.callers.push_back(std::move(caller));
  return std::nullopt;
}

std::optional<HandshakeQueue::Turn> HandshakeQueue::next(Instant now) {
  // When handshakes are slow, only one runs at a time. A connected user's first page takes a dozen
  // trips through this server, and each trip waits for the running handshakes.
  const bool is_long =
      static_cast<std::int64_t>(working_ + 1) * interval_ > limits_->hello_wait / 2;
  const bool is_free = working_ < (is_long ? 1 : limits_->hellos_at_once);
  for (auto& line : lines_) {
    if (line.callers.empty()) {
      continue;
    }
    const auto patience = 2 * limits_->hello_wait;
    const bool is_late =
        now - line.callers.front().since > (is_free ? std::max(gone_after, patience) : patience);
    HEARTH_PROBE(is_late, "link: a caller has waited too long");
    if (is_late || is_free) {
      const auto connection = line.callers.front().connection;
      line.callers.pop_front();
      return Turn{connection, is_late ? std::optional(book(line, now)) : std::nullopt};
    }
  }
  return std::nullopt;
}

void HandshakeQueue::on_begun(Instant now) {
  if (working_++ == 0) {
    answered_at_ = now;
  }
}

void HandshakeQueue::on_answered(Instant now) {
  const auto took = now - std::exchange(answered_at_, now);
  if (std::ranges::any_of(lines_, [](const Line& line) { return !line.callers.empty(); })) {
    samples_ = std::min(samples_ + 1, samples_max);
    interval_ += (std::min<Instant::duration>(took, limits_->hello_wait) - interval_) / samples_;
  }
  --working_;
}

/// Returns a refused caller's retry delay, which ends just after the previous caller's. Past
/// `return_after_max` it wraps to half of that, because callers that ignore the delay would
/// push it ever higher.
Millis HandshakeQueue::book(Line& line, Instant now) {
  HEARTH_PROBE(true, "link: a caller is told when to return");
  line.booked_until = std::max<Instant>(line.booked_until, now + return_after_least) +
                      interval_ / (overbooking + (is_rivalled_ ? 1 : 0));
  if (line.booked_until > now + limits_->return_after_max) {
    line.booked_until = now + limits_->return_after_max / 2;
  }
  const auto after = std::chrono::ceil<Millis>(line.booked_until - now);
  refusals_ = now - std::exchange(refused_at_, now) > long_return ? 1 : refusals_ + 1;
  if (after >= long_return || refusals_ >= many_refusals) {
    overloaded_until_ = now + overload_shown_for;
  }
  return after;
}

}  // namespace hearth::link
