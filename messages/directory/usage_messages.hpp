#pragma once
// What streams through super-peers come to. A super-peer adds up what it passes on for the homes of
// an account, and tells the account's group, which compares it with what the account may use in a
// month. docs/operating/quotas.md

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/change_author.hpp"
#include "messages/envelope/message_kind.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace hearth::limits {

/// That an account's usage is kept of: the newest two that something was used in.
inline constexpr std::size_t usage_months_max = 2;
/// A bill with fewer uncounted bytes is small, and may wait at its super-peer.
inline constexpr std::uint64_t small_bill_bytes = std::uint64_t{4} << 20U;

}  // namespace hearth::limits

namespace hearth::directory {

/// Months since the beginning of the year 0, UTC.
using UsageMonth = std::uint32_t;

[[nodiscard]] inline UsageMonth month_of(WallTime time) {
  const std::chrono::year_month_day date{std::chrono::floor<std::chrono::days>(time)};
  return static_cast<UsageMonth>(static_cast<int>(date.year()) * 12) +
         static_cast<unsigned>(date.month()) - 1;
}

/// Bytes that the kernels of super-peers took for the receivers.
struct UsageBytes {
  std::uint64_t to_clients = 0;
  std::uint64_t to_homes = 0;

  /// Never begins again at 0: whoever lies about one stream must not wipe out the others.
  UsageBytes& operator+=(const UsageBytes& more) {
    constexpr auto most = std::numeric_limits<std::uint64_t>::max();
    to_clients += std::min(more.to_clients, most - to_clients);
    to_homes += std::min(more.to_homes, most - to_homes);
    return *this;
  }
  friend bool operator==(const UsageBytes&, const UsageBytes&) = default;
};

/// All that one super-peer has metered for an account in a month, from the first byte of this bill
/// on: a running total, so that it may be told again and again. Its next bill has a higher number.
struct UsageBill {
  AccountId account;
  UsageMonth month = 0;
  std::uint64_t number = 0;
  UsageBytes bytes;
  friend bool operator==(const UsageBill&, const UsageBill&) = default;
};

// ---- sent to the actor "accounts" of a directory ----

/// By a super-peer, about the account that the certificate of a home names. Answer: `Accepted`,
/// when all of the bill is counted or may wait. Refused: `quota_exceeded`: it is counted, and the
/// account has used up what it may; `account_closed`: nobody pays for its homes any more.
struct ReportUsage {
  static constexpr MessageKind kind{136};
  UsageBill bill;
  /// The super-peer keeps the bill and reports it again, so the group counts it only near a quota.
  bool may_wait = false;
  friend bool operator==(const ReportUsage&, const ReportUsage&) = default;
};

/// Numbers travel: append only.
enum class QuotaOrder : std::uint8_t {
  show = 0,     ///< Leave it as it is.
  set = 1,      ///< To `AccountQuota::bytes`.
  reset = 2,    ///< To what all accounts have for which nothing else was said.
  suspend = 3,  ///< Cut the account off. Its quota stays as it is.
  unsuspend = 4,
};

/// By a directory to itself, for its operator; by a device about its own account, which it may only
/// have shown. Answer: `UsageShown`. Refused: `account_unknown`, `device_unknown`, `not_allowed`.
struct AccountQuota {
  static constexpr MessageKind kind{149};
  std::string name;  ///< Of the account; empty: that of the device that asks.
  QuotaOrder order = QuotaOrder::show;
  std::uint64_t bytes = 0;  ///< A month, with `set` alone; 0: no limit.
  ChangeAuthor author = {};
  friend bool operator==(const AccountQuota&, const AccountQuota&) = default;
};

/// What an account has used this month, and may use.
struct UsageShown {
  static constexpr MessageKind kind{137};
  UsageMonth month = 0;
  UsageBytes used;
  std::uint64_t quota = 0;  ///< Bytes a month, of both directions together; 0: no limit.
  /// The last month before in which something was used; 0: none is kept.
  UsageMonth month_before = 0;
  UsageBytes used_before;
  bool is_suspended = false;

  [[nodiscard]] bool is_used_up() const {
    return quota != 0 && (used.to_clients >= quota || used.to_homes >= quota - used.to_clients);
  }
  friend bool operator==(const UsageShown&, const UsageShown&) = default;
};

// ---- rows ----

/// The newest bill of a super-peer, as far as it is counted.
struct CountedBill {
  NodeId super_peer;
  std::uint64_t number = 0;
  UsageBytes bytes;
  UsageBytes earlier = {};  ///< Of its earlier bills in the month.
  std::string region = {};  ///< Kept here, because the super-peer may leave the node list.
  friend bool operator==(const CountedBill&, const CountedBill&) = default;
};

struct MonthUsage {
  UsageMonth month = 0;
  UsageBytes bytes;                ///< Of all bills.
  std::vector<CountedBill> bills;  ///< One a super-peer; at most `limits::nodes_max`.
  friend bool operator==(const MonthUsage&, const MonthUsage&) = default;
};

/// A row, and the record that changes it.
struct AccountUsage {
  AccountId account;
  std::vector<MonthUsage> months;      ///< In their order; at most `limits::usage_months_max`.
  std::optional<std::uint64_t> quota;  ///< Set by an operator; 0: no limit.
  friend bool operator==(const AccountUsage&, const AccountUsage&) = default;
};

}  // namespace hearth::directory
