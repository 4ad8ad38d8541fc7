#include "nodes/cli/stress/command.hpp"

#include "messages/base/result.hpp"
#include "nodes/cli/stress/find_target.hpp"
#include "nodes/common/support/program/descriptors.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <optional>

namespace hearth::cli {
namespace {

constexpr std::chrono::days stress_duration_max{30};

struct StressFlags {
  stress::Plan plan;
  std::optional<std::uint32_t> clients;
  std::optional<std::uint32_t> churn;
  std::string duration = "1m";
  std::string stream_size = "2MiB";
  std::string stream_rate = "500kB";
  std::string pause = "5s";
  StressTargetFlags target;
  bool json = false;
};

Result<Millis> typed_span(const std::string& flag, const std::string& text) {
  HEARTH_TRY_VALUE(seconds, duration_seconds(flag, text));
  const Millis span(seconds * 1000);
  if (span > stress_duration_max) {
    return Error{ErrorCode::value_invalid, flag + " must be at most 30d"};
  }
  return span;
}

Result<std::uint64_t> typed_bytes(const std::string& flag, const std::string& text) {
  if (const auto bytes = parse_bytes(text)) {
    return *bytes;
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("{} \"{}\" is not a number of bytes: write it like 500kB or 2MiB", flag,
                           printable(text))};
}

Result<stress::Plan> plan_of(const StressFlags& flags) {
  const bool has_pause = flags.pause != "0" && flags.pause != "0s";
  const auto rate_text = flags.stream_rate.substr(
      0, flags.stream_rate.size() - (flags.stream_rate.ends_with("/s") ? 2 : 0));
  HEARTH_TRY_VALUE(pause, has_pause ? typed_span("--pause", flags.pause) : Millis{0});
  HEARTH_TRY_VALUE(duration, typed_span("--for", flags.duration));
  HEARTH_TRY_VALUE(size, typed_bytes("--stream-size", flags.stream_size));
  HEARTH_TRY_VALUE(rate, typed_bytes("--stream-rate", rate_text));
  auto plan = flags.plan;
  plan.clients = flags.clients.value_or(std::min(plan.clients, plan.homes));
  plan.duration = duration;
  plan.pause = pause;
  plan.stream_bytes = size;
  plan.stream_bytes_per_second = rate;
  plan.churn = flags.churn.value_or(std::max(plan.homes / 100, 1U));
  HEARTH_TRY(stress::check_plan(plan, {}, descriptor_limit()));
  return plan;
}

int run_stress_command(const StressFlags& flags) {
  StopSignals stop;
  raise_descriptor_limit();
  const auto plan = plan_of(flags);
  if (!plan) {
    return report_failure(plan.error());
  }
  const auto target = find_stress_target(flags.target);
  if (!target) {
    return report_failure(target.error());
  }
  const auto progress = [](const std::string& line) {
    write_stderr(fmt::format("hearth stress: {}\n", printable(line)));
  };
  const auto result = stress::run_stress(plan.value(), target.value(), stop, progress);
  if (!result) {
    return report_failure(result.error());
  }
  const auto& measured = result.value();
  fmt::print("{}", flags.json ? stress::to_json(measured) : stress::to_table(measured));
  if (measured.interrupted) {
    return static_cast<int>(ExitCode::interrupted);
  }
  return static_cast<int>(measured.tally.error_count() == 0 ? ExitCode::ok : ExitCode::degraded);
}

}  // namespace

void add_stress_command(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<StressFlags>();
  auto* command = app.add_subcommand(
      "stress", "Load an environment with homes and clients, and report latency and trends");
  const auto add = [command](const char* name, auto& value, const char* help) {
    return command->add_option(name, value, help);
  };
  add("--homes", flags->plan.homes, "Homes, each with its own account")->capture_default_str();
  add("--clients", flags->clients, "Clients that browse and play [10, or one for each home]");
  add("--for", flags->duration, "How long to hold the load, like 24h")->capture_default_str();
  auto* join = add("--join", flags->target.join,
                   "Invitation of the environment, or a file with it [the running `hearth up`]");
  add("--metrics", flags->target.metrics, "A server's metrics URL; may be given again");
  add("--data", flags->target.data, "Folder of the `hearth up` to load")->excludes(join);
  add("--region", flags->plan.region, "Region of all homes [spread over the regions]");
  add("--stream-size", flags->stream_size, "Size of a track")->capture_default_str();
  add("--stream-rate", flags->stream_rate, "Bytes a client plays a second")->capture_default_str();
  add("--pause", flags->pause, "Mean pause between a client's streams")->capture_default_str();
  add("--churn", flags->churn, "Restarts of homes per minute; 0: no reconnections [1 % of homes]");
  add("--source", flags->plan.sources, "Local address to connect from; may be given again");
  add("--state", flags->target.state,
      "Folder with the keys of its accounts [$XDG_DATA_HOME/hearth/stress/CLUSTER]");
  command->add_flag("--json", flags->json, "Print the report as JSON");
  command->callback([flags, &invocation] { invocation.exit_code = run_stress_command(*flags); });
}

}  // namespace hearth::cli
