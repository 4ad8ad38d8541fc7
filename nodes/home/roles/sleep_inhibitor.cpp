#include "nodes/home/roles/sleep_inhibitor.hpp"

#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <array>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <string>
#include <string_view>
#include <unistd.h>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

constexpr Millis use_check_period{1000};
/// A player fetches a whole song at once, and is then silent towards the home while it plays.
constexpr Millis awake_after_use = std::chrono::minutes(10);

constexpr const char* idle_lock = "--what=idle";
constexpr const char* sleep_lock = "--what=sleep";
/// From systemd 257, a plain lock also refuses the owner's own "Suspend". Older ones refuse this
/// mode, and their plain lock is the weak one.
constexpr const char* weak_lock = "--mode=block-weak";
constexpr const char* why_awake = "Music or a film is playing";

using InhibitCommand = std::vector<std::string>;

InhibitCommand logind_command(InhibitCommand options) {
  options.insert(options.begin(), "systemd-inhibit");
  options.insert(options.end(), {"--who=Hearth", "--why", why_awake, "cat"});
  return options;
}

/// `usual` is the bus's socket if the variable does not name one.
bool has_bus(const char* variable, const char* usual) {
  const char* address = std::getenv(variable);
  return address != nullptr ? std::string_view(address).starts_with("unix:")
                            : ::access(usual, F_OK) == 0;
}

/// No single lock holds everywhere. Polkit gives a service without a session only the one for
/// `idle`. GNOME suspends in spite of the locks that its own user has taken from logind.
std::vector<InhibitCommand> inhibit_commands() {
  std::vector<InhibitCommand> commands;
  if (has_bus("DBUS_SYSTEM_BUS_ADDRESS", "/run/dbus/system_bus_socket")) {
    commands.push_back(logind_command({weak_lock, sleep_lock}));
    commands.push_back(logind_command({idle_lock}));
  }
  if (has_bus("DBUS_SESSION_BUS_ADDRESS", "")) {
    commands.push_back({"gnome-session-inhibit", "--inhibit", "suspend", "--app-id", "Hearth",
                        "--reason", why_awake, "cat"});
  }
  return commands;
}

std::vector<std::string> inhibit_environment() {
  std::vector<std::string> environment;
  for (const auto* name : {"PATH", "DBUS_SYSTEM_BUS_ADDRESS", "DBUS_SESSION_BUS_ADDRESS"}) {
    if (const char* value = std::getenv(name)) {
      environment.push_back(std::string(name) + "=" + value);
    }
  }
  return environment;
}

bool is_sleep_masked() {
  std::error_code missing;
  return std::filesystem::read_symlink("/etc/systemd/system/sleep.target", missing) == "/dev/null";
}

}  // namespace

SleepInhibitor::SleepInhibitor(http::EventLoop& loop, Report report, std::function<bool()> was_used)
    : loop_(loop), report_(std::move(report)), was_used_(std::move(was_used)) {
  timer_ = loop_.after(use_check_period, [this] { check(); });
}

void SleepInhibitor::check() {
  timer_ = loop_.after(use_check_period, [this] { check(); });
  reap_holders();
  const auto now = http::EventLoop::now();
  if (was_used_()) {
    if (!std::exchange(held_until_, now + awake_after_use)) {
      take_locks();
    }
  } else if (held_until_ && now >= *held_until_) {
    held_until_.reset();
    pipe_.reset();
  }
  report_(held_until_.has_value(), may_sleep_ && !is_sleep_masked());
}

void SleepInhibitor::take_locks() {
  const auto commands = inhibit_commands();
  std::array<int, 2> ends{};
  if (commands.empty() || ::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return;
  }
  holders_input_ = UniqueFd(ends[0]);
  pipe_ = UniqueFd(ends[1]);
  for (const auto& command : commands) {
    start_holder(command);
  }
}

void SleepInhibitor::start_holder(InhibitCommand command) {
  command.front() = sandbox::find_program(command.front());
  if (command.front().empty()) {
    return;
  }
  if (auto holder = sandbox::ChildProcess::spawn(command, {.input = holders_input_.get()},
                                                 inhibit_environment())) {
    holders_[command.at(1)] = std::move(holder.value());
  }
}

void SleepInhibitor::reap_holders() {
  const bool had_weak_lock = holders_.contains(weak_lock);
  const auto ended = std::erase_if(
      holders_, [](const auto& holder) { return holder.second->exit_status().has_value(); });
  if (!held_until_) {
    return;
  }
  if (had_weak_lock && !holders_.contains(weak_lock)) {
    start_holder(logind_command({sleep_lock}));
    return;
  }
  // Without even the lock for `idle` there is no logind or polkit, and so no desktop that suspends.
  may_sleep_ = holders_.size() == 1 && holders_.contains(idle_lock);
  if (ended != 0 && (holders_.empty() || may_sleep_)) {
    logs::warning("home.may_sleep",
                  "the system refuses to stay awake while the home plays: turn automatic suspend "
                  "off in the computer's power settings");
  }
}

}  // namespace hearth::cli
