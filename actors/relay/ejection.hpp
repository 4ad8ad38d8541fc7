#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <map>
#include <set>

namespace hearth::relay {

/// Ejection decides when a super-peer sends its users elsewhere because it is slow.
///
/// A client reports it when a stream that was too slow here keeps up at another super-peer. Each
/// client and each account counts once, so neither one bad line nor one liar ejects it. A failed
/// test of its own line counts as one more account. An account that its own limit of bandwidth has
/// just throttled does not count, because every super-peer grants it a fresh allowance. Call
/// `report`, and `judge` if that returns true. It is pure.
class Ejection {
 public:
  static constexpr Millis report_life{60'000};
  static constexpr std::size_t accounts_least = 2;
  /// Outlasts the 1.5 s in which a client measures its pace, and the 2 s that it has for its proof.
  static constexpr Millis throttle_memory{5000};
  /// One in so many of the accounts with streams must report.
  static constexpr std::size_t one_in = 4;
  /// The time doubles for each ejection that follows another within `period_most`.
  static constexpr Millis period_first{120'000};
  static constexpr Millis period_most{1'920'000};

  /// Takes `AccountThrottled`.
  void throttled(const AccountId& account, Instant now);
  /// `account` owns the stream's home. Returns whether the report can change the verdict.
  [[nodiscard]] bool report(const NodeId& client, const AccountId& account, Instant now);
  /// `streaming` are the accounts that have streams here. Returns whether an ejection begins.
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
