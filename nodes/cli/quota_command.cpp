#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <memory>
#include <string>

namespace hearth::cli {
namespace {

struct QuotaFlags {
  std::string data;
  std::string account;
  std::string quota;  ///< Empty: as it is.
  bool json = false;
};

Result<directory::AccountQuota> change_of(const QuotaFlags& flags) {
  using directory::QuotaOrder;
  if (flags.quota.empty()) {
    return directory::AccountQuota{flags.account, QuotaOrder::show, 0};
  }
  if (flags.quota == "default") {
    return directory::AccountQuota{flags.account, QuotaOrder::reset, 0};
  }
  const auto bytes = flags.quota == "none" ? Result<std::uint64_t>(0) : read_quota(flags.quota);
  return bytes ? Result<directory::AccountQuota>({flags.account, QuotaOrder::set, bytes.value()})
               : bytes.error();
}

Result<void> quota(const QuotaFlags& flags) {
  const auto change = change_of(flags);
  const auto client =
      change ? ClusterClient::find(flags.data) : Result<ClusterClient>(change.error());
  if (!client) {
    return client.error();
  }
  const auto shown = client.value().change(change.value());
  if (!shown) {
    const auto& [code, detail] = shown.error();
    return Error{code, detail.empty() ? std::string(explanation_of(code)) : detail};
  }
  fmt::print("{}", flags.json ? usage_json(shown.value()) + "\n" : usage_text(shown.value()));
  return {};
}

/// `data` may also be the folder of `hearth serve` or `hearth up`.
Result<ClusterClient> directory_in(const std::string& data) {
  if (data.empty()) {
    return ClusterClient::find(data);
  }
  const auto nodes = find_local_nodes(data);
  if (!nodes) {
    return nodes.error();
  }
  for (const auto& node : nodes.value()) {
    if (node.role == "directory") {
      return ClusterClient::find(node.data);
    }
  }
  return Error{ErrorCode::wrong_role, data + " has no directory: name a directory's data folder"};
}

Result<void> set_suspended(const QuotaFlags& flags, bool is_suspended) {
  using directory::QuotaOrder;
  const directory::AccountQuota order{
      flags.account, is_suspended ? QuotaOrder::suspend : QuotaOrder::unsuspend, 0};
  if (flags.account.empty() || flags.account.size() > limits::name_bytes_max ||
      !is_utf8(flags.account)) {
    return Error{ErrorCode::value_invalid,
                 "give the account's name, of at most 256 bytes of UTF-8"};
  }
  const auto client = directory_in(flags.data);
  const auto shown = client ? client.value().change(order) : client.error();
  if (!shown) {
    const auto& [code, detail] = shown.error();
    return Error{code, detail.empty() ? std::string(explanation_of(code)) : detail};
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(flags.account)},
                                    {"suspended", json_bool(shown.value().is_suspended)}}));
  } else {
    fmt::print("{} is {}\n", mask_controls(flags.account),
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
    command->add_option("account", flags->account, "Its name")->required();
    command->add_option("--data", flags->data,
                        "Data folder of a directory of this machine [one of yours that runs]");
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback(
        [flags, suspends, &invocation] { report(invocation, set_suspended(*flags, suspends)); });
  }
}

void add_quota_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand(
      "quota", "Say what an account has used of super-peers this month, and may use");
  const auto flags = std::make_shared<QuotaFlags>();
  command->add_option("account", flags->account, "Its name")->required();
  command->add_option("quota", flags->quota,
                      "From now on: an amount such as 500GB, none, or default [as it is]");
  command->add_option("--data", flags->data,
                      "Data folder of a directory of this machine [one of yours that runs]");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, quota(*flags)); });
}

}  // namespace hearth::cli
