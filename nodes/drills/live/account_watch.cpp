#include "nodes/drills/live/account_watch.hpp"

#include "nodes/common/support/invitation.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <string>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

namespace fs = std::filesystem;

/// Longer than the process takes to wait for its answers and to read all accounts.
constexpr auto patience = std::chrono::seconds(50);
constexpr int look_every_ms = 50;
constexpr double commands_per_s_max = 1000;

std::string program() {
  std::error_code error;
  const auto beside = fs::read_symlink("/proc/self/exe", error).parent_path() / "hearth";
  return fs::exists(beside, error) ? beside.string() : "hearth";
}

/// Reading end and writing end.
std::pair<UniqueFd, UniqueFd> make_pipe() {
  std::array<int, 2> fds{-1, -1};
  return ::pipe2(fds.data(), O_CLOEXEC) == 0 ? std::pair(UniqueFd(fds[0]), UniqueFd(fds[1]))
                                             : std::pair(UniqueFd(), UniqueFd());
}

}  // namespace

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
  std::vector<std::string> words = {"hearth",      "command-accounts", "--data",
                                    data.string(), "--per-s",          rate};
  std::vector<char*> arguments;
  for (auto& word : words) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  // The invitation is a secret, which other users could read in the arguments.
  const auto invitation = load_invitation(data);
  auto variable = "HEARTH_DRILL_INVITATION=" +
                  (invitation ? invitation_text(invitation.value()) : std::string{});
  std::vector<char*> variables = {variable.data()};
  for (char** inherited = environ; *inherited != nullptr; ++inherited) {
    variables.push_back(*inherited);
  }
  variables.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, stdin_end.get(), STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, stdout_end.get(), STDOUT_FILENO);
  pid_t pid = 0;
  // Signals that are blocked here are blocked there: after Ctrl-C it still reads the accounts.
  const int failed = ::posix_spawnp(&pid, program().c_str(), &actions, nullptr, arguments.data(),
                                    variables.data());
  ::posix_spawn_file_actions_destroy(&actions);
  if (failed != 0) {
    return Error{failed == ENOENT ? ErrorCode::not_found : ErrorCode::overloaded,
                 fmt::format("cannot start {}: {}", program(), std::strerror(failed))};
  }
  return std::unique_ptr<AccountWatch>(
      new AccountWatch(pid, std::move(input), std::move(output), history));
}

AccountWatch::AccountWatch(pid_t pid, UniqueFd input, UniqueFd output, AccountHistory& history)
    : pid_(pid),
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
  const auto deadline = std::chrono::steady_clock::now() + patience;
  while (!has_ended_ && std::chrono::steady_clock::now() < deadline) {
    ::poll(nullptr, 0, look_every_ms);
  }
  ::kill(pid_, SIGKILL);  // Where it has ended, nobody else has its number yet.
  listener_.join();
  ::waitpid(pid_, nullptr, 0);
}

}  // namespace hearth::drill
