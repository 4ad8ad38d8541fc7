#include "actors/relay/fair_shares.hpp"

#include "messages/base/invariant.hpp"

#include <algorithm>

namespace hearth::relay {
namespace {

/// Caps one turn to send at 1/200 s (5 ms) of the total bandwidth, as other accounts must wait.
constexpr std::uint64_t capacity_turns_per_s = 200;
/// Caps one turn to send at the bytes that its account's rate limit allows in 1/50 s (20 ms).
constexpr std::uint64_t account_turns_per_s = 50;
/// Turns to send shrink to give each stream about this many a second, lest its client time out.
constexpr std::uint64_t stream_turns_per_s = 10;
/// An idle account's token bucket is kept this long, so that reconnecting earns no fresh burst.
constexpr Millis account_memory{1000};

/// The lower of two limits, where 0 is no limit.
std::uint64_t tighter(std::uint64_t a, std::uint64_t b) {
  return a == 0 || b == 0 ? std::max(a, b) : std::min(a, b);
}

}  // namespace

void FairShares::open(ConnectionId id, const Payer& payer) {
  auto& account = accounts_[payer.account];
  ++account.connections;
  if (payer.ticket_rate != 0) {
    account.ticket_rates.insert(payer.ticket_rate);
  }
  streams_.emplace(id, Stream{&account, payer});
}

void FairShares::close(ConnectionId id, Instant now) {
  const auto entry = streams_.extract(id);
  if (entry.empty()) {
    return;
  }
  const auto& stream = entry.mapped();
  auto& account = *stream.account;
  if (stream.is_waiting) {
    std::erase(stream.line(), id);
  }
  if (stream.payer.ticket_rate != 0) {
    account.ticket_rates.erase(account.ticket_rates.find(stream.payer.ticket_rate));
  }
  account.closed_at = now;
  if (--account.connections == 0 && !std::exchange(account.is_expiring, true)) {
    expiring_.emplace_back(now + account_memory, stream.payer.account);
  }
  forget_idle_accounts(now);
  HEARTH_SLOW_INVARIANT(do_queues_match_accounts());
}

/// Checks that `is_queued` means being in exactly one queue, and is set while a stream waits.
bool FairShares::do_queues_match_accounts() const {
  std::map<const Account*, int> places;
  for (const auto& [time, account] : ready_) {
    ++places[account];
  }
  for (const auto& [time, account] : throttled_until_) {
    ++places[account];
  }
  return std::ranges::all_of(accounts_, [&places](const auto& each) {
    const auto& account = each.second;
    const bool waits = !account.new_streams.empty() || !account.old_streams.empty();
    return places[&account] == (account.is_queued ? 1 : 0) && (account.is_queued || !waits);
  });
}

void FairShares::forget_idle_accounts(Instant now) {
  while (!expiring_.empty() && expiring_.front().first <= now) {
    const auto at = accounts_.find(expiring_.front().second);
    expiring_.pop_front();
    auto& account = at->second;
    if (account.connections > 0) {
      account.is_expiring = false;
    } else if (account.is_queued || now - account.closed_at < account_memory) {
      expiring_.emplace_back(now + account_memory, at->first);
    } else {
      accounts_.erase(at);
    }
  }
}

void FairShares::want(ConnectionId id) {
  const auto at = streams_.find(id);
  if (at == streams_.end() || std::exchange(at->second.is_waiting, true)) {
    return;
  }
  at->second.line().push_back(id);
  if (!at->second.account->is_queued) {
    make_ready(*at->second.account);
  }
}

void FairShares::make_ready(Account& account) {
  account.virtual_time = std::max(account.virtual_time, virtual_time_);  // Idling earns no credit.
  account.is_queued = true;
  ready_.emplace(account.virtual_time, &account);
}

std::optional<FairShares::Turn> FairShares::next(Instant now) {
  while (!throttled_until_.empty() && throttled_until_.begin()->first <= now) {
    make_ready(*throttled_until_.extract(throttled_until_.begin()).mapped());
  }
  while (!ready_.empty() && budget_.open_at() <= now) {
    auto& account = *ready_.extract(ready_.begin()).mapped();
    if (account.new_streams.empty() && account.old_streams.empty()) {
      account.is_queued = false;  // Its waiting connections have all been closed.
    } else if (account.budget.open_at() > now) {
      throttled_until_.emplace(account.budget.open_at(), &account);
    } else {
      return take_turn(account);
    }
  }
  return std::nullopt;
}

FairShares::Turn FairShares::take_turn(Account& account) {
  account.is_queued = false;
  virtual_time_ = account.virtual_time;
  const bool is_new =
      account.old_streams.empty() || (!account.new_streams.empty() && account.lead_of_new <= 0);
  auto& line = is_new ? account.new_streams : account.old_streams;
  const Turn turn{line.front(), turn_bytes(account, line.size())};
  line.pop_front();
  return turn;
}

std::uint64_t FairShares::turn_bytes(const Account& account, std::size_t streams) const {
  auto bytes = turn_bytes_max;
  if (const auto rate = rate_of(account); rate != 0) {
    bytes = std::min(bytes, rate / std::max(account_turns_per_s, stream_turns_per_s * streams));
  }
  if (limits_.capacity != 0) {
    const auto turns_per_s = stream_turns_per_s * streams * (ready_.size() + 1);
    bytes = std::min(bytes, limits_.capacity / std::max(capacity_turns_per_s, turns_per_s));
  }
  return std::max(bytes, turn_bytes_min);
}

std::uint64_t FairShares::rate_of(const Account& account) const {
  const auto& rates = account.ticket_rates;
  return tighter(limits_.per_account, rates.empty() ? 0 : *rates.begin());
}

std::optional<AccountId> FairShares::used(const Turn& turn, std::uint64_t bytes, Instant now) {
  auto& stream = streams_.at(turn.connection);
  auto& account = *stream.account;
  const bool has_rival = !(stream.is_new() ? account.old_streams : account.new_streams).empty();
  const auto lead = static_cast<std::int64_t>(bytes) * (stream.is_new() ? 1 : -1);
  account.lead_of_new = has_rival ? account.lead_of_new + lead : 0;
  stream.is_waiting = false;
  stream.moved += bytes;
  account.virtual_time += bytes;
  throttled_.by_capacity += budget_.spend(bytes, limits_.capacity, now);
  const auto waits = account.budget.spend(bytes, rate_of(account), now);
  throttled_.by_account += waits;
  account.throttled += waits;
  if (!account.new_streams.empty() || !account.old_streams.empty()) {
    make_ready(account);
  }
  if (account.throttled < throttle_notice) {
    return std::nullopt;
  }
  account.throttled = {};
  return stream.payer.account;
}

std::optional<Instant> FairShares::next_at() const {
  if (!ready_.empty()) {
    return budget_.open_at();
  }
  if (!throttled_until_.empty()) {
    return std::max(budget_.open_at(), throttled_until_.begin()->first);
  }
  return std::nullopt;
}

}  // namespace hearth::relay
