#include "nodes/drills/live/account_watch.hpp"

#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/config/invitation.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <string>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::drill {
namespace {

namespace fs = std::filesystem;

/// Longer than the process takes to wait for its answers and to read all accounts.
constexpr auto watch_timeout = std::chrono::seconds(50);
constexpr int look_every_ms = 50;
constexpr double commands_per_s_max = 1000;

/// Reading end and writing end.
std::pair<UniqueFd, UniqueFd> make_pipe() {
  std::array<int, 2> fds{-1, -1};
  return ::pipe2(fds.data(), O_CLOEXEC) == 0 ? std::pair(UniqueFd(fds[0]), UniqueFd(fds[1]))
                                             : std::pair(UniqueFd(), UniqueFd());
}

}  // namespace

std::string hearth_program() {
  std::error_code error;
  const auto beside = fs::read_symlink("/proc/self/exe", error).parent_path() / "hearth";
  return fs::exists(beside, error) ? beside.string() : sandbox::find_program("hearth");
}

Result<std::unique_ptr<AccountWatch>> AccountWatch::start(const fs::path& data,
                                                          double commands_per_s,
                                                          AccountHistory& history) {
  auto [stdin_end, input] = make_pipe();
  auto [output, stdout_end] = make_pipe();
  if (!stdin_end || !output) {
    return Error{ErrorCode::overloaded,
                 fmt::format("cannot make a pipe: {}", std::strerror(errno))};
  }
  const auto rate = fmt::format("{}", std::clamp(commands_per_s, 0.001, commands_per_s_max));
  const auto path = hearth_program();
  if (path.empty()) {
    return Error{ErrorCode::not_found, "cannot start hearth: No such file or directory"};
  }
  // The invitation is a secret, which other users could read in the arguments.
  const auto invitation = load_invitation(data);
  auto variables = sandbox::own_environment();
  variables.insert(variables.begin(),
                   "HEARTH_DRILL_INVITATION=" +
                       (invitation ? invitation_text(invitation.value()) : std::string{}));
  // Signals that are blocked here are blocked there: after Ctrl-C it still reads the accounts.
  auto child = sandbox::ChildProcess::spawn(
      {path, "command-accounts", "--data", data.string(), "--per-s", rate},
      {stdin_end.get(), stdout_end.get(), STDERR_FILENO}, std::move(variables),
      sandbox::ChildSignals::shared);
  if (!child) {
    return child.error();
  }
  return std::unique_ptr<AccountWatch>(
      new AccountWatch(std::move(child.value()), std::move(input), std::move(output), history));
}

AccountWatch::AccountWatch(std::unique_ptr<sandbox::ChildProcess> child, UniqueFd input,
                           UniqueFd output, AccountHistory& history)
    : child_(std::move(child)),
      input_(std::move(input)),
      output_(std::move(output)),
      listener_([this, &history] { listen(history); }) {}

AccountWatch::~AccountWatch() {
  finish();
}

void AccountWatch::listen(AccountHistory& history) {
  std::string rest;
  std::array<char, 16384> buffer{};
  for (ssize_t count = 0; (count = ::read(output_.get(), buffer.data(), buffer.size())) != 0;) {
    if (count < 0 && errno != EINTR) {
      break;
    }
    rest.append(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    std::size_t begin = 0;
    for (auto end = rest.find('\n'); end != std::string::npos; end = rest.find('\n', begin)) {
      if (const auto line = parse_account_line(std::string_view(rest).substr(begin, end - begin))) {
        history.take(*line);
      }
      begin = end + 1;
    }
    rest.erase(0, begin);
  }
  has_ended_ = true;
}

void AccountWatch::finish() {
  if (!listener_.joinable()) {
    return;
  }
  input_.reset();
  const auto deadline = std::chrono::steady_clock::now() + watch_timeout;
  while (!has_ended_ && std::chrono::steady_clock::now() < deadline) {
    ::poll(nullptr, 0, look_every_ms);
  }
  child_->kill();
  listener_.join();
  child_.reset();
}

}  // namespace hearth::drill
