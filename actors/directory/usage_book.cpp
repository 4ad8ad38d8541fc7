#include "actors/directory/usage_book.hpp"

#include "messages/base/probe.hpp"
#include "messages/seal/node_list.hpp"

#include <range/v3/algorithm/find.hpp>
#include <range/v3/algorithm/find_if.hpp>

#include <algorithm>
#include <map>
#include <utility>

namespace hearth::directory {

namespace {

/// What `total` has more than `known`, a total of the same bytes that may be the newer one.
UsageBytes beyond(const UsageBytes& known, const UsageBytes& total) {
  return {total.to_clients - std::min(known.to_clients, total.to_clients),
          total.to_homes - std::min(known.to_homes, total.to_homes)};
}

MonthUsage& month_in(AccountUsage& usage, UsageMonth month) {
  auto& months = usage.months;
  const auto next =
      ranges::find_if(months, [month](const auto& each) { return each.month >= month; });
  const bool is_known = next != months.end() && next->month == month;
  return is_known ? *next : *months.insert(next, MonthUsage{month, {}, {}});
}

CountedBill& last_of(const NodeId& super_peer, MonthUsage& month) {
  auto& bills = month.bills;
  const auto known = ranges::find(bills, super_peer, &CountedBill::super_peer);
  if (known != bills.end()) {
    return *known;
  }
  if (bills.size() == limits::nodes_max) {  // more than any node list has: the first one is struck
    bills.erase(bills.begin());
  }
  return bills.emplace_back(CountedBill{super_peer, 0, {}});
}

}  // namespace

bool count_bill(const NodeId& super_peer, const UsageBill& bill, AccountUsage& usage) {
  const auto& months = usage.months;
  if (months.size() == limits::usage_months_max && bill.month < months.front().month) {
    HEARTH_PROBE(true, "directory: a bill is of a month that is over for long");
    return false;
  }
  auto& month = month_in(usage, bill.month);
  auto& last = last_of(super_peer, month);
  if (bill.number < last.number) {
    HEARTH_PROBE(true, "directory: a bill comes behind the next one");
    return false;
  }
  if (bill.number > last.number) {
    last.number = bill.number;
    last.earlier += std::exchange(last.bytes, {});
  }
  const auto fresh = beyond(last.bytes, bill.bytes);
  HEARTH_PROBE(fresh == UsageBytes{}, "directory: a bill comes again");
  if (fresh == UsageBytes{}) {
    return false;
  }
  last.bytes += fresh;
  month.bytes += fresh;
  if (months.size() > limits::usage_months_max) {
    usage.months.erase(usage.months.begin());
  }
  return true;
}

std::vector<RegionUsage> usage_by_region(const AccountUsage& usage) {
  std::vector<RegionUsage> all;
  for (const auto& month : usage.months) {
    std::map<std::string, UsageBytes> regions;
    UsageBytes placed;
    for (const auto& bill : month.bills) {
      for (const auto& bytes : {bill.earlier, bill.bytes}) {
        regions[bill.region] += bytes;
        placed += bytes;
      }
    }
    regions[""] += beyond(placed, month.bytes);
    for (const auto& [region, bytes] : regions) {
      if (bytes != UsageBytes{}) {
        all.push_back({month.month, region, bytes});
      }
    }
  }
  return all;
}

UsageShown shown_at(WallTime now, std::uint64_t quota_bytes, const AccountUsage& usage) {
  const auto month = month_of(now);
  UsageShown shown{month, {}, usage.quota.value_or(quota_bytes), 0, {}};
  for (const auto& each : usage.months) {
    if (each.month == month) {
      shown.used = each.bytes;
    } else if (each.month < month) {
      shown.month_before = each.month;
      shown.used_before = each.bytes;
    }
  }
  return shown;
}

}  // namespace hearth::directory
