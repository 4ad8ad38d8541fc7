#include "nodes/drills/live/server_command.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/find_program.hpp"

#include <chrono>
#include <fmt/format.h>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

constexpr std::size_t output_bytes_max = 4U << 20U;
constexpr std::size_t quoted_bytes_max = 400;
constexpr Millis exit_wait_step{100};

Result<sandbox::ProgramRun> run_from_inventory(const Inventory& inventory,
                                               std::vector<std::string> arguments) {
  const auto name = expand_home(arguments.front());
  const bool is_path = name.find('/') != std::string::npos;
  arguments.front() = sandbox::find_program(is_path ? (inventory.folder / name).string() : name);
  if (arguments.front().empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("there is no program \"{}\"", mask_controls(name))};
  }
  return sandbox::run_program(std::move(arguments), sandbox::own_environment());
}

}  // namespace

ServerCommand::ServerCommand(const Inventory& inventory, const std::string& action,
                             const InventoryServer& server, Millis lasts)
    : label_(fmt::format("`{}` on {}", action, server.name)),
      patience_(changes_version(action) ? upgrade_patience : patience),
      deadline_(std::chrono::steady_clock::now() + patience_),
      run_(run_from_inventory(inventory, command_for(inventory, action, server, lasts))) {}

std::optional<Result<std::string>> ServerCommand::result() {
  if (!run_) {
    return Error{ErrorCode::not_found, label_ + " did not start: " + run_.error().detail};
  }
  if (const auto status = run_.value().child->exit_status()) {
    return *status == 0
               ? Result<std::string>(sandbox::last_bytes(run_.value().output, output_bytes_max))
               : failure(ErrorCode::unreachable, fmt::format("ended with code {}", *status));
  }
  if (std::chrono::steady_clock::now() < deadline_) {
    return std::nullopt;
  }
  run_.value().child->kill();
  return failure(ErrorCode::timed_out,
                 fmt::format("did not end within {} s", patience_.count() / 1000));
}

Result<std::string> ServerCommand::wait() {
  while (true) {
    if (auto ended = result()) {
      return std::move(*ended);
    }
    static_cast<void>(run_.value().wait(exit_wait_step));
  }
}

Error ServerCommand::failure(ErrorCode code, const std::string& why) const {
  const auto& run = run_.value();
  auto said = normalize_typed(sandbox::last_bytes(run.errors, quoted_bytes_max));
  said = said.empty() ? normalize_typed(sandbox::last_bytes(run.output, quoted_bytes_max)) : said;
  return {code,
          fmt::format("{} {}{}{}", label_, why, said.empty() ? "" : ": ", mask_controls(said))};
}

}  // namespace hearth::drill
