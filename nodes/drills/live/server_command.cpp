#include "nodes/drills/live/server_command.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/find_program.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <poll.h>
#include <sys/mman.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

constexpr off_t output_bytes_max = off_t{4} << 20U;
constexpr off_t quoted_bytes_max = 400;
constexpr int wait_step_ms = 100;

std::string last_bytes(const UniqueFd& file, off_t most) {
  const auto size = std::max<off_t>(::lseek(file.get(), 0, SEEK_END), 0);
  const auto wanted = std::min(size, most);
  std::string text(static_cast<std::size_t>(wanted), '\0');
  const auto count = ::pread(file.get(), text.data(), text.size(), size - wanted);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  return text;
}

std::vector<std::string> own_environment() {
  std::vector<std::string> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    variables.emplace_back(*variable);
  }
  return variables;
}

}  // namespace

// Output goes to memory files. With pipes, an ssh that leaves a master connection behind would
// never seem to end.
ServerCommand::ServerCommand(const Inventory& inventory, const std::string& action,
                             const InventoryServer& server, Millis lasts)
    : label_(fmt::format("`{}` on {}", action, server.name)),
      deadline_(std::chrono::steady_clock::now() + patience),
      output_(::memfd_create("output", MFD_CLOEXEC)),
      errors_(::memfd_create("errors", MFD_CLOEXEC)) {
  auto arguments = command_for(inventory, action, server, lasts);
  const auto name = expand_home(arguments.front());
  const bool is_path = name.find('/') != std::string::npos;
  arguments.front() = sandbox::find_program(is_path ? (inventory.folder / name).string() : name);
  if (arguments.front().empty()) {
    not_started_ = fmt::format("there is no program \"{}\"", mask_controls(name));
    return;
  }
  auto child = sandbox::ChildProcess::spawn(std::move(arguments),
                                            {-1, output_.get(), errors_.get()}, own_environment());
  if (child) {
    child_ = std::move(child.value());
  } else {
    not_started_ = child.error().detail;
  }
}

std::optional<Result<std::string>> ServerCommand::result() {
  if (!child_) {
    return failure(ErrorCode::not_found, "did not start: " + not_started_);
  }
  if (const auto status = child_->exit_status()) {
    return *status == 0
               ? Result<std::string>(last_bytes(output_, output_bytes_max))
               : failure(ErrorCode::unreachable, fmt::format("ended with code {}", *status));
  }
  if (std::chrono::steady_clock::now() < deadline_) {
    return std::nullopt;
  }
  child_->kill();
  return failure(ErrorCode::timed_out,
                 fmt::format("did not end within {} s", patience.count() / 1000));
}

Result<std::string> ServerCommand::wait() {
  while (true) {
    if (auto ended = result()) {
      return std::move(*ended);
    }
    pollfd child{child_->descriptor(), POLLIN, 0};
    ::poll(&child, 1, wait_step_ms);
  }
}

Error ServerCommand::failure(ErrorCode code, const std::string& why) const {
  auto said = normalize_typed(last_bytes(errors_, quoted_bytes_max));
  said = said.empty() ? normalize_typed(last_bytes(output_, quoted_bytes_max)) : said;
  return {code,
          fmt::format("{} {}{}{}", label_, why, said.empty() ? "" : ": ", mask_controls(said))};
}

}  // namespace hearth::drill
