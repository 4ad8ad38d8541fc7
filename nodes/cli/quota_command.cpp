#include "messages/base/outside_text.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cli/support/support_session.hpp"
#include "nodes/cluster/admin/history_outbox.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <memory>
#include <string>

namespace hearth::cli {
namespace {

using directory::QuotaOrder;

struct QuotaFlags {
  AccountChoice account;
  std::string quota;  ///< Empty: as it is.
  std::string reason;
  bool json = false;
};

struct Ordered {
  std::string name;
  directory::UsageShown shown;
};

Result<Ordered> give_quota_order(const QuotaFlags& flags, QuotaOrder order, std::uint64_t bytes) {
  HEARTH_TRY_VALUE(session, SupportSession::open(flags.account.data));
  HEARTH_TRY_VALUE(name, session.name_of(flags.account));
  const auto shown =
      session.client.change(directory::AccountQuota{name, order, bytes, author_with(flags.reason)});
  return shown ? Result(Ordered{name, shown.value()}) : with_explanation(shown.error());
}

Result<void> quota(const QuotaFlags& flags) {
  const auto order = flags.quota.empty()        ? QuotaOrder::show
                     : flags.quota == "default" ? QuotaOrder::reset
                                                : QuotaOrder::set;
  const bool has_amount = order == QuotaOrder::set && flags.quota != "none";
  HEARTH_TRY_VALUE(bytes, has_amount ? read_quota(flags.quota) : Result<std::uint64_t>(0));
  HEARTH_TRY_VALUE(done, give_quota_order(flags, order, bytes));
  fmt::print("{}", flags.json ? usage_json(done.shown) + "\n" : usage_text(done.shown));
  return {};
}

Result<void> set_suspended(const QuotaFlags& flags, bool is_suspended) {
  HEARTH_TRY_VALUE(
      done, give_quota_order(flags, is_suspended ? QuotaOrder::suspend : QuotaOrder::unsuspend, 0));
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(done.name)},
                                    {"suspended", json_bool(done.shown.is_suspended)}}));
  } else {
    fmt::print("{} is {}\n", mask_controls(done.name),
               is_suspended ? "suspended: its streams and connections end within a minute"
                            : "not suspended: it is served again within a minute");
  }
  return {};
}

}  // namespace

void add_suspend_commands(CLI::App& account, Invocation& invocation) {
  for (const bool suspends : {true, false}) {
    auto* command = account.add_subcommand(
        suspends ? "suspend" : "unsuspend",
        suspends ? "For operators: cut an abusive account off from super-peers and edges"
                 : "For operators: serve a suspended account again");
    const auto flags = std::make_shared<QuotaFlags>();
    add_account_choice(*command, flags->account);
    add_reason_option(*command, flags->reason);
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback(
        [flags, suspends, &invocation] { report(invocation, set_suspended(*flags, suspends)); });
  }
}

void add_quota_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand(
      "quota", "Say what an account has used of super-peers this month, and may use");
  const auto flags = std::make_shared<QuotaFlags>();
  add_account_choice(*command, flags->account);
  command->add_option("quota", flags->quota,
                      "From now on: an amount such as 500GB, none, or default [as it is]");
  add_reason_option(*command, flags->reason);
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, quota(*flags)); });
}

}  // namespace hearth::cli
