#include "sim/drill/user_waits.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <iterator>
#include <vector>

namespace hearth::drill {
namespace {

/// Returns an index of `user_kinds`.
std::size_t kind_of_user(std::uint64_t user) {
  return std::min(user, UserWaits::first_phone) / UserWaits::first_screen;
}

NamedWait named_wait(const Wait& wait, Millis since, const UserWaits::NodeNames& names) {
  const auto kind = kind_of_user(wait.client);
  const auto number = wait.client % UserWaits::first_screen;
  NamedWait named{fmt::format("{} {}", user_kinds.at(kind), number + 1), wait.kind, {}, since};
  if (names && kind == 0) {
    named.user = names(wait.client);
  }
  if (names && (wait.kind == Wait::Kind::page || wait.kind == Wait::Kind::edge)) {
    named.home = names(wait.subject);
  }
  return named;
}

}  // namespace

UserWaits::Request UserWaits::request_of(std::uint64_t user, std::uint64_t home) {
  return {std::min(user, first_phone), home};
}

void UserWaits::count_from(Instant from) {
  *this = {};
  from_ = from;
}

void UserWaits::restart(Instant now) {
  for (auto& [request, waiting] : failed_) {
    for (auto& [user, begun] : waiting) {
      begun.since = now;
    }
  }
}

void UserWaits::leapt(Millis by) {
  longest_.since += by;
  for (const auto& [since, time] : std::exchange(bad_times_, {})) {
    bad_times_.emplace(since + by,
                       BadTime{time.until + by, {time.last.wait, time.last.since + by}});
  }
}

void UserWaits::add_bad_time(Instant since, BadTime time) {
  auto next = bad_times_.upper_bound(time.until);
  while (next != bad_times_.begin() && std::prev(next)->second.until >= since) {
    --next;
    since = std::min(since, next->first);
    time = next->second.until > time.until ? next->second : time;
    next = bad_times_.erase(next);
  }
  bad_times_.emplace(since, time);
}

void UserWaits::waited(const Wait& wait, Span span, Millis deadline) {
  if (span.until < from_) {
    return;
  }
  const auto since = std::max(span.since, from_);
  const auto took = std::chrono::duration_cast<Millis>(span.until - since);
  auto& one = users_[wait.client];
  one.longest_wait = std::max(one.longest_wait, took);
  one.is_affected = one.is_affected || took > deadline;
  if (took > deadline) {
    add_bad_time(since + std::max(deadline, Millis{0}), {span.until, {wait, since}});
  }
  if (took > longest_wait_) {
    longest_wait_ = took;
    longest_ = {wait, since};
  }
}

void UserWaits::still_waits(const Wait& wait, Span span, Millis deadline) {
  waited(wait, span, deadline);
  if (span.until >= from_ &&
      std::chrono::duration_cast<Millis>(span.until - std::max(span.since, from_)) > deadline) {
    users_[wait.client].is_unserved = true;
  }
}

void UserWaits::failed(const Wait& wait, std::uint64_t home, Span span) {
  if (span.until >= from_) {
    suffered(wait, span);
    failed_[request_of(wait.client, home)].try_emplace(wait.client, Begun{wait, span.since});
  }
}

void UserWaits::served(std::uint64_t user, std::uint64_t home, Instant at) {
  for (const auto awaited : {home, any_home}) {
    if (const auto ended = failed_.extract(request_of(user, awaited))) {
      for (const auto& [waiter, begun] : ended.mapped()) {
        suffered(begun.wait, {begun.since, at});
      }
    }
  }
}

void UserWaits::excuse(std::uint64_t user, std::uint64_t home) {
  const auto first = request_of(user, home == any_home ? 0 : home);
  failed_.erase(failed_.lower_bound(first), failed_.upper_bound(request_of(user, home)));
}

bool UserWaits::awaits(std::uint64_t user, std::uint64_t home) const {
  return failed_.contains(request_of(user, home)) || failed_.contains(request_of(user, any_home));
}

void UserWaits::merge(const UserWaits& other) {
  for (const auto& [number, theirs] : other.users_) {
    auto& ours = users_[number];
    ours = {std::max(ours.longest_wait, theirs.longest_wait),
            ours.is_affected || theirs.is_affected, ours.is_unserved || theirs.is_unserved};
  }
  failed_.insert(other.failed_.begin(), other.failed_.end());
  for (const auto& [since, time] : other.bad_times_) {
    add_bad_time(since, time);
  }
  if (other.longest_wait_ > longest_wait_) {
    longest_wait_ = other.longest_wait_;
    longest_ = other.longest_;
  }
}

Users UserWaits::sum(Instant now, Instant zero, const NodeNames& names) const {
  auto settled = *this;
  for (const auto& [request, waiting] : failed_) {
    for (const auto& [user, begun] : waiting) {
      settled.still_waits(begun.wait, {begun.since, now}, Millis::min());
    }
  }
  Users all;
  std::vector<Millis> waits;
  for (const auto& [number, user] : settled.users_) {
    auto& count = all.by_kind.at(kind_of_user(number));
    ++count.total;
    all.unserved += user.is_unserved ? 1 : 0;
    if (user.is_affected) {
      ++count.affected;
      waits.push_back(user.longest_wait);
    }
  }
  const auto dated = [zero](Instant at) { return std::chrono::duration_cast<Millis>(at - zero); };
  all.longest_wait = settled.longest_wait_;
  if (all.longest_wait > Millis{0}) {
    all.longest = named_wait(settled.longest_.wait, dated(settled.longest_.since), names);
  }
  auto& badly = all.served_badly.emplace();
  for (const auto& [since, time] : settled.bad_times_) {
    const Period period{dated(since), dated(time.until)};
    all.bad_times.push_back(period);
    all.bad_moments.push_back({period, named_wait(time.last.wait, dated(time.last.since), names)});
    badly += period.length();
  }
  all.total = settled.users_.size();
  all.affected = waits.size();
  if (!waits.empty()) {
    std::sort(waits.begin(), waits.end());
    all.median_wait = waits[(waits.size() - 1) / 2];
  }
  return all;
}

}  // namespace hearth::drill
