#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <map>
#include <set>

namespace hearth::relay {

/// Ejection decides when a super-peer sends its users elsewhere because it is slow.
///
/// A client reports this super-peer when a stream that was too slow here keeps up at another one.
/// Each client and each account counts once, so one bad network or one liar cannot eject it. A
/// failed test of the super-peer's own network counts as one more account. An account just
/// throttled by its own rate limit does not count, because every super-peer grants it a fresh
/// allowance. Call `report`, and `judge` if that returns true. It is pure.
class Ejection {
 public:
  static constexpr Millis report_life{60'000};
  static constexpr std::size_t accounts_least = 2;
  /// After an account hits its own rate limit, its reports of slowness are ignored this long. That
  /// covers the 1.5 s in which a client measures its rate, and its 2 s test of another super-peer.
  static constexpr Millis throttle_memory{5000};
  /// Users are sent elsewhere only if at least 1 in this many active accounts reports slowness.
  static constexpr std::size_t one_in = 4;
  /// A slow super-peer sends its users elsewhere for `period_first`. If that recurs within
  /// `period_most` after the previous period's end, the period doubles, up to `period_most`.
  static constexpr Millis period_first{120'000};
  static constexpr Millis period_most{1'920'000};

  void throttled(const AccountId& account, Instant now);
  /// Records a client's complaint that a stream of `account`'s home is slow. Returns false, and
  /// ignores it, while users are sent away, for a throttled account, or for a recent repeat.
  [[nodiscard]] bool report(const NodeId& client, const AccountId& account, Instant now);
  /// Returns whether to start sending users elsewhere, given the accounts that have streams here.
  bool judge(std::set<AccountId> streaming, Instant now);

  [[nodiscard]] bool holds(Instant now) const { return now < ends_; }

 private:
  struct Report {
    AccountId account;
    Instant at;
  };

  std::map<NodeId, Report> reports_;
  std::map<AccountId, Instant> throttled_until_;
  Instant sweep_due_{};  ///< When expired entries of `throttled_until_` are next removed.
  Instant ends_ = Instant::min();
  Millis period_ = period_first;
};

}  // namespace hearth::relay
