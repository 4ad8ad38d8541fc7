#pragma once
// What the accounts of a group have used, as super-peers tell it, and what operators let them use:
// a row for each account that has used something. A super-peer tells running totals, so what comes
// again, late or by two ways adds nothing.

#include "actors/directory/account_rows.hpp"
#include "actors/directory/rows_by_account.hpp"
#include "messages/directory/support_messages.hpp"
#include "messages/directory/usage_messages.hpp"

#include <cstdint>
#include <vector>

namespace hearth::directory {

/// Adds what is new in `bill` to the usage of its account. False: nothing is.
[[nodiscard]] bool count_bill(const NodeId& super_peer, const UsageBill& bill, AccountUsage& usage);

/// Each month's parts add up to its total. Bytes whose super-peer is not known have no region.
[[nodiscard]] std::vector<RegionUsage> usage_by_region(const AccountUsage& usage);

/// Of the month of `now`. `quota_bytes` is what accounts may use for which nothing else was said.
[[nodiscard]] UsageShown shown_at(WallTime now, std::uint64_t quota_bytes,
                                  const AccountUsage& usage);

using UsageBook = RowsByAccount<AccountUsage, 8, usage_key>;

}  // namespace hearth::directory
