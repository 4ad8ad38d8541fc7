#include "nodes/cli/command.hpp"
#include "nodes/cli/doctor/server_load.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/common/process/drain_socket.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fmt/format.h>
#include <memory>
#include <poll.h>
#include <string>
#include <unistd.h>

namespace hearth::cli {
namespace {

constexpr std::uint32_t within_s_default = relay::DrainAsked::patience / std::chrono::seconds(1);
constexpr std::uint32_t within_s_max = DrainSocket::within_max / std::chrono::seconds(1);
/// After the last is cut, until it is seen to be gone.
constexpr std::chrono::seconds aftermath{15};
constexpr int look_every_ms = 500;

struct DrainFlags {
  std::string data;
  std::string reason;
  std::uint32_t within_s = within_s_default;
  bool wait = false;
  bool json = false;
  bool yes = false;
};

Result<std::filesystem::path> named_folder(const std::string& name) {
  const auto folder = absolute_path(role_folder(name, "super-peer"));
  const auto role = folder ? role_of_folder(folder.value()) : Result<std::string>(folder.error());
  if (!role) {
    return role.error();
  }
  return role.value() == "super-peer"
             ? folder
             : Error{ErrorCode::wrong_role,
                     fmt::format("{} is the folder of a {}: only a super-peer drains", name,
                                 role.value())};
}

Result<std::filesystem::path> folder_of(const DrainFlags& flags) {
  if (!flags.data.empty()) {
    return named_folder(flags.data);
  }
  const auto running = running_nodes("super-peer");
  if (!running) {
    return running.error();
  }
  const auto& nodes = running.value();
  if (nodes.empty()) {
    return Error{ErrorCode::unreachable,
                 "no super-peer of yours runs here: start one, or name its folder with --data"};
  }
  if (nodes.size() > 1) {
    return Error{
        ErrorCode::value_invalid,
        "several super-peers run here, name the folder of one with --data: " + folders_of(nodes)};
  }
  return nodes.front().data;
}

Result<relay::DrainShown> ask(const std::filesystem::path& folder, const relay::DrainAsked& asked) {
  auto shown = ask_super_peer(folder, asked);
  if (!shown && shown.error().code != ErrorCode::value_invalid) {
    return Error{ErrorCode::unreachable,
                 fmt::format("no super-peer answers in {} ({}): start it there", folder.string(),
                             shown.error().detail)};
  }
  return shown;
}

/// Tells people now and then how many are left.
Result<relay::DrainShown> wait_until_empty(const std::filesystem::path& folder,
                                           const DrainFlags& flags, relay::DrainShown shown) {
  const auto end =
      std::chrono::steady_clock::now() + std::chrono::seconds(flags.within_s) + aftermath;
  std::string told;
  while (!is_empty(shown.counts)) {
    if (auto left = text_of(shown); left != told) {
      fmt::print(stderr, "{}\n", left);
      told = std::move(left);
    }
    if (std::chrono::steady_clock::now() >= end) {
      return Error{ErrorCode::timed_out, "it is still not empty: " + told};
    }
    ::poll(nullptr, 0, look_every_ms);
    auto next = ask(folder, {});
    if (!next) {
      return next.error();
    }
    shown = next.value();
    if (!shown.draining) {
      return Error{ErrorCode::value_invalid, "it drains no longer: somebody gave undrain"};
    }
  }
  return shown;
}

/// False also if the node list cannot be read.
bool has_stand_in(const std::filesystem::path& folder) {
  const auto known = newest_list_at(folder.string(), "");
  const auto own = load_identity(folder / "identity");
  return known && own && doctor::does_another_take_homes(known.value().nodes.list, own.value().id);
}

Error last_one_stays() {
  return {ErrorCode::value_invalid,
          "this super-peer is not drained, because no other one takes homes, and nothing would "
          "play away from home: undrain or start another one, or give --yes"};
}

/// Drains the last super-peer that takes homes only if the operator confirms that.
Result<relay::DrainShown> begin_drain(const DrainFlags& flags,
                                      const std::filesystem::path& folder) {
  const relay::DrainAsked order{0, true, std::chrono::seconds(flags.within_s)};
  HEARTH_TRY_VALUE(before, ask(folder, {}));
  if (flags.yes || before.draining) {
    return ask(folder, order);
  }
  if (!has_stand_in(folder)) {
    if (flags.json || ::isatty(STDIN_FILENO) == 0 || ::isatty(STDERR_FILENO) == 0) {
      return last_one_stays();
    }
    const bool is_confirmed = agrees(
        "No other super-peer takes homes, so nothing will play away from home until you undrain or "
        "start one. Drain it? [y/N] ");
    return is_confirmed ? ask(folder, order) : Error{ErrorCode::not_allowed, "nothing was drained"};
  }
  auto shown = ask(folder, order);
  // A script may drain all servers at once, and then each has counted on the others.
  if (shown && !has_stand_in(folder)) {
    HEARTH_TRY(ask(folder, {0, false}));
    return last_one_stays();
  }
  return shown;
}

void drain(const DrainFlags& flags, bool draining, Invocation& invocation) {
  const auto folder = folder_of(flags);
  if (!folder) {
    invocation.exit_code = report_failure(folder.error());
    return;
  }
  auto shown = draining ? begin_drain(flags, folder.value()) : ask(folder.value(), {0, false});
  if (const auto own = load_identity(folder.value() / "identity"); shown && own) {
    note_change(folder.value(), draining ? "drain" : "undrain",
                fmt::format("super-peer {:.8}", to_text(own.value().id)), flags.reason);
  }
  if (shown && flags.wait) {
    shown = wait_until_empty(folder.value(), flags, shown.value());
  }
  if (!shown) {
    invocation.exit_code = report_failure(shown.error());
    return;
  }
  fmt::print("{}\n", flags.json ? to_json(shown.value()) : text_of(shown.value()));
  if (flags.wait && is_in_use(folder.value().parent_path() / "edge")) {
    fmt::print(stderr,
               "The edge of this server still runs. Stopping it ends the browsers' connections "
               "that it passes to other super-peers.\n");
  }
}

}  // namespace

void add_drain_commands(CLI::App& group, Invocation& invocation) {
  auto flags = std::make_shared<DrainFlags>();
  const auto add = [&](const char* name, const char* says, bool draining) {
    auto* command = group.add_subcommand(name, says);
    command->add_option("--data", flags->data, "Its data folder [the one that runs here]");
    add_reason_option(*command, flags->reason);
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([flags, draining, &invocation] { drain(*flags, draining, invocation); });
    return command;
  };
  auto* drain_command =
      add("drain", "Empty a super-peer: its homes and clients go on elsewhere", true);
  drain_command
      ->add_option("--within", flags->within_s,
                   fmt::format("Seconds until what has not moved is cut [{}]", within_s_default))
      ->check(CLI::Range(0U, within_s_max));
  drain_command->add_flag("--wait", flags->wait, "Come back when it is empty");
  drain_command->add_flag("--yes", flags->yes, "Also drain the last super-peer that takes homes");
  add("undrain", "Let a super-peer take homes again", false);
}

}  // namespace hearth::cli
