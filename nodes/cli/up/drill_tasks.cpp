// What drills leave to processes of their own: `hearth up` and `hearth-drill` start them.

#include "nodes/cli/command.hpp"
#include "nodes/cli/doctor/browser_path.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/drills/live/account_prober.hpp"
#include "nodes/launch/succession.hpp"
#include "storage/input/bounded_json.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <memory>
#include <poll.h>
#include <string>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

constexpr Millis opening_budget{30'000};
constexpr Millis reading_budget{20'000};
constexpr double commands_per_s_max = 1000;

/// Whether who started this process has closed its input until then.
bool is_over_by(Instant due) {
  const auto left = std::chrono::ceil<Millis>(due - Clock::now()).count();
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return ::poll(&input, 1, static_cast<int>(std::max<Millis::rep>(left, 0))) > 0;
}

void print(const AccountLine& line) {
  std::fputs((to_text(line) + "\n").c_str(), stdout);
  std::fflush(stdout);
}

/// Commands throw-away accounts of the cluster in `data` until its input ends, and prints all that
/// is said (`AccountLine`).
Result<void> command_accounts(const fs::path& data, double per_s) {
  const auto cluster = load_cluster(data / "cluster.toml");
  const auto wall = wall_now();
  const auto listed =
      cluster ? load_current_node_list(data / "node_list", cluster.value(), wall) : cluster.error();
  if (!listed) {
    return listed.error();
  }
  AccountProber prober(listed.value().list, cluster.value().groups, print);
  if (auto opened = prober.open(opening_budget); !opened) {
    return opened;
  }
  const auto every =
      std::chrono::duration_cast<Instant::duration>(std::chrono::duration<double>(1 / per_s));
  for (auto due = Clock::now(); !is_over_by(due); due = std::max(due + every, Clock::now())) {
    prober.ask();
  }
  return prober.read_all(reading_budget);
}

/// Prints a directory's overview of the servers, and what else `hearth drill init` has to know.
Result<void> describe_cluster(const fs::path& data) {
  HEARTH_TRY_VALUE(client, ClusterClient::find(data));
  const auto folder = client.folders().front();
  HEARTH_TRY_VALUE(overview, ask_server_overview(folder));
  auto json = input::json_or_null<Json>(overview);
  if (const auto refusal = text_at(json, "error"); !json.is_object() || !refusal.empty()) {
    return Error{ErrorCode::message_malformed, "the directory gave no overview: " + refusal};
  }
  const auto domain = text_at(json, "domain");
  json["geographicDns"] = !domain.empty() && doctor::has_geographic_dns(domain);
  json["served"] = exports::server_above(folder).has_value();
  fmt::print("{}\n", input::dump_json(json));
  return {};
}

}  // namespace

void add_drill_tasks(CLI::App& app, Invocation& invocation) {
  struct TaskFlags {
    std::string data;
    std::string old_id;
    std::string new_id;
    double per_s = 1;
  };
  auto flags = std::make_shared<TaskFlags>();
  auto* commands = app.add_subcommand("command-accounts", "")->group("");
  commands->add_option("--data", flags->data)->required();
  commands->add_option("--per-s", flags->per_s)->check(CLI::Range(0.001, commands_per_s_max));
  commands->callback(
      [flags, &invocation] { report(invocation, command_accounts(flags->data, flags->per_s)); });

  auto* describe = app.add_subcommand("describe-cluster", "")->group("");
  describe->add_option("--data", flags->data);
  describe->callback([flags, &invocation] { report(invocation, describe_cluster(flags->data)); });

  auto* succeed = app.add_subcommand("take-place", "")->group("");
  succeed->add_option("--data", flags->data)->required();
  succeed->add_option("--old", flags->old_id)->required();
  succeed->add_option("--new", flags->new_id)->required();
  succeed->add_option("--ready-fd");
  succeed->callback([flags, &invocation] {
    report(invocation, up::take_place(flags->data, flags->old_id, flags->new_id));
  });
}

}  // namespace hearth::cli
