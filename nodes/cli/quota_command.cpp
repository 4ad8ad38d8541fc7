#include "nodes/account/usage_text.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cluster/cluster_client.hpp"
#include "nodes/support/json_text.hpp"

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

}  // namespace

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
