// cluster accounts

#include "messages/base/outside_text.hpp"
#include "nodes/cli/support/commands.hpp"
#include "nodes/cli/support/support_session.hpp"
#include "nodes/cli/support/support_text.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/cluster/query/result_text.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace hearth::cli {
namespace {

using directory::Subscriber;
using Usage = std::vector<directory::RegionUsage>;

constexpr std::size_t top_max = 100'000;  ///< These are held in memory.

struct AccountsFlags {
  std::string data;
  std::string month;
  std::string region;
  std::string over;
  std::size_t top = 0;
  bool suspended = false;
  bool used_up = false;
  bool json = false;
  bool csv = false;
};

/// An account keeps its last two months with traffic, so no earlier month is complete.
Result<directory::UsageMonth> month_named(const std::string& typed) {
  const auto now = directory::month_of(wall_now());
  for (const auto month : {now, now - 1}) {
    if (typed.empty() || normalize_typed(typed) == month_text(month)) {
      return month;
    }
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("directories have the usage of {} and {}: give one of them with --month",
                           month_text(now - 1), month_text(now))};
}

/// AccountPrinter prints each account as it comes, so the table's columns have fixed widths.
class AccountPrinter {
 public:
  AccountPrinter(const AccountsFlags& flags, directory::UsageMonth month)
      : flags_(flags), month_(month) {}

  void begin() const {
    if (flags_.json) {
      fmt::print(R"({{"month":"{}","accounts":[)", month_text(month_));
    } else if (flags_.csv) {
      fmt::print("name,id,state,quota,used_up,month,region,to_players,to_homes\n");
    } else {
      print_row("NAME", "STATE", month_text(month_), "QUOTA", "REGIONS");
    }
  }

  void add(const Subscriber& subscriber, const Usage& usage) {
    const auto state = state_text(subscriber.state);
    if (flags_.json) {
      fmt::print("{}\n{}", std::exchange(is_first_, false) ? "" : ",",
                 subscriber_json(subscriber, usage));
    } else if (flags_.csv) {
      for (const auto& each : usage.empty() ? Usage(1) : usage) {
        fmt::print("{},{},{},{},{},{},{},{},{}\n", csv_name_cell(mask_controls(subscriber.name)),
                   to_text(subscriber.account), state,
                   subscriber.quota == 0 ? "" : std::to_string(subscriber.quota),
                   subscriber.is_used_up, month_text(month_),
                   usage.empty() ? "" : csv_cell(each.region, false), each.bytes.to_clients,
                   each.bytes.to_homes);
      }
    } else {
      const bool is_active = subscriber.state == directory::SubscriberState::active;
      print_row(mask_controls(subscriber.name),
                is_active && subscriber.is_used_up ? "used up" : state, bytes_text(total_of(usage)),
                subscriber.quota == 0 ? "none" : bytes_text(subscriber.quota), regions_text(usage));
    }
  }

  void end() const { fmt::print("{}", flags_.json ? "\n]}\n" : ""); }

 private:
  static void print_row(std::string_view name, std::string_view state, std::string_view used,
                        std::string_view quota, std::string_view regions) {
    fmt::print("{:<24}  {:<9}  {:>9}  {:>9}{}{}\n", name, state, used, quota,
               regions.empty() ? "" : "  ", regions);
  }

  const AccountsFlags& flags_;
  directory::UsageMonth month_;
  bool is_first_ = true;
};

Result<void> list_accounts(const AccountsFlags& flags) {
  HEARTH_TRY_VALUE(month, month_named(flags.month));
  const auto over = parse_bytes(flags.over);
  if (!flags.over.empty() && !over) {
    return Error{ErrorCode::value_invalid, "--over takes an amount, such as 500GB"};
  }
  HEARTH_TRY_VALUE(session, SupportSession::open(flags.data));
  const auto& list = session.nodes.list;
  const auto region = region_shown(flags.region, list);
  // A region that has left the list is known only from its traffic.
  bool is_region_known = region.empty() || std::ranges::any_of(list.nodes, [&](const auto& node) {
                           return region_shown(node.region, list) == region;
                         });
  AccountPrinter printer(flags, month);
  std::multimap<std::uint64_t, std::pair<Subscriber, Usage>, std::greater<>> heaviest;
  for (auto next = std::optional(directory::ListSubscribers{}); next;) {
    HEARTH_TRY_VALUE(page, session.client.support<directory::SubscribersListed>(*next));
    if (next == directory::ListSubscribers{}) {
      printer.begin();
    }
    next = page.next;
    for (auto& each : page.subscribers) {
      auto usage = usage_in(each, month, list);
      std::erase_if(usage,
                    [&](const auto& part) { return !region.empty() && part.region != region; });
      is_region_known = is_region_known || !usage.empty();
      const auto total = total_of(usage);
      if ((flags.suspended && each.state != directory::SubscriberState::suspended) ||
          (flags.used_up && !each.is_used_up) || (!region.empty() && usage.empty()) ||
          (over && total <= *over)) {
        continue;
      }
      if (flags.top == 0) {
        printer.add(each, usage);
        continue;
      }
      heaviest.emplace(total, std::pair(std::move(each), std::move(usage)));
      if (heaviest.size() > flags.top) {
        heaviest.erase(std::prev(heaviest.end()));
      }
    }
  }
  for (const auto& [total, each] : heaviest) {
    printer.add(each.first, each.second);
  }
  printer.end();
  if (!is_region_known) {
    return Error{ErrorCode::not_found,
                 "no server is in that region, and no traffic was: without --region, the list "
                 "names the regions"};
  }
  return {};
}

}  // namespace

void add_accounts_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand("accounts", "List the accounts with their traffic");
  const auto flags = std::make_shared<AccountsFlags>();
  command->add_option("--month", flags->month, "This month or the last, as 2027-01 [this one]");
  command->add_option("--region", flags->region, "Only the traffic through this region");
  command->add_option("--over", flags->over, "Only accounts that used more than this, as 500GB");
  command->add_option("--top", flags->top, "Only so many with the most traffic, the heaviest first")
      ->check(CLI::Range(std::size_t{1}, top_max));
  command->add_flag("--suspended", flags->suspended, "Only suspended accounts");
  command->add_flag("--used-up", flags->used_up, "Only those that have used up this month's quota");
  add_directory_option(*command, flags->data);
  auto* json = command->add_flag("--json", flags->json, "Print JSON");
  command->add_flag("--csv", flags->csv, "Print CSV, with a row for each account and region")
      ->excludes(json);
  command->callback([flags, &invocation] { report(invocation, list_accounts(*flags)); });
}

}  // namespace hearth::cli
