// `hearth start`, which the menu entry and hearth: links run, and `hearth stop`.

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/library/browser.hpp"
#include "nodes/cli/library/open_command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/journal.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/home_greeting.hpp"
#include "nodes/home/setup/autostart.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <memory>
#include <nlohmann/json.hpp>
#include <poll.h>
#include <sys/file.h>
#include <tuple>
#include <unistd.h>

namespace hearth::cli {
namespace {

/// For a home to open or close its log on a slow disk.
constexpr Millis background_patience{120'000};

/// Neither a folder's lock nor a home that systemd runs has anything to wait on, so it polls.
template <class Condition>
bool comes_true(const Condition& condition) {
  constexpr int period_ms = 100;
  for (const auto end = steady_now() + background_patience; steady_now() < end;
       ::poll(nullptr, 0, period_ms)) {
    if (condition()) {
      return true;
    }
  }
  return false;
}

/// The folder that is named, or else that of a running home, of the unit, or the usual one.
Result<std::filesystem::path> meant_home(const std::string& named) {
  auto data = named.empty() ? configured_folder("home") : absolute_path(named);
  if (!named.empty() || !data || is_in_use(data.value())) {
    return data;
  }
  if (const auto of_unit = setup::unit_data(); !of_unit.empty()) {
    data = of_unit;
  }
  const auto running = running_nodes("home");
  for (const auto& home : running ? running.value() : std::vector<RunningNode>()) {
    if (!is_in_use(data.value()) && !home.url.empty()) {
      return home.data;
    }
  }
  return data;
}

/// It is also found by its announcement, because a home with a full disk writes no address.
Result<Connection> answering_home(const std::string& named) {
  HEARTH_TRY_VALUE(data, meant_home(named));
  ConnectionOptions options;
  const auto running = running_nodes("home");
  for (const auto& home : running ? running.value() : std::vector<RunningNode>()) {
    options.to = home.data == data ? home.url : options.to;
  }
  options.data = options.to.empty() ? data.string() : "";
  HEARTH_TRY_VALUE(connection, find_connection(options, process_variable));
  HEARTH_TRY(ApiClient(connection).get("/session"));
  return std::move(connection);
}

/// The unit has the owner's flags, and outlasts the desktop's session.
Result<void> start_by_unit(const std::string& named) {
  bool is_started = false;
  bool is_lost = false;
  // A slow machine can miss the pause between two attempts, but not their count.
  auto restarts = setup::unit_restarts();
  comes_true([&] {
    if (answering_home(named)) {
      return true;
    }
    if (setup::has_unit_ended() || setup::unit_restarts() != restarts) {
      is_lost = std::exchange(is_started, true);
      if (!is_lost) {
        setup::start_unit();
        restarts = setup::unit_restarts();
      }
    }
    return is_lost;
  });
  if (is_lost) {
    return Error{ErrorCode::unreachable, "the home did not start; " + setup::unit_failure()};
  }
  return {};
}

Result<void> start_in_background(const std::filesystem::path& data) {
  std::vector<std::string> command{"", "home", "--data", data};
  if (setup::is_unit_of(data)) {  // systemd is out of reach, as after su.
    HEARTH_TRY(check_data_disk(data, /*is_for_unit=*/true));
    command = setup::unit_command();
  } else if (!is_there(data / "role")) {
    command.emplace_back("--standalone");
  }
  command.front() = companion_program("hearth");
  const auto path = user_folder(UserFolder::data) / "home.log";
  static_cast<void>(make_folder(path.parent_path()));  // A home also plays without a log.
  const UniqueFd log(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  // A new home writes before it locks its folder, so the second of a double click takes its turn.
  comes_true([&] { return ::flock(log.get(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK; });
  if (is_in_use(data) && answering_home(data)) {
    return {};
  }
  // It tells why a home has died. The file itself stays, because it is the lock.
  if (std::error_code ignored; !std::filesystem::is_empty(path, ignored)) {
    std::filesystem::copy_file(path, path.parent_path() / "home.previous.log",
                               std::filesystem::copy_options::overwrite_existing, ignored);
  }
  std::ignore = ::ftruncate(log.get(), 0);
  HEARTH_TRY_VALUE(home, start_detached(command, log ? path.string() : "/dev/null"));
  // It also fails if a home that was started in another way has taken the folder.
  const auto is_lost = [&] { return has_failed(home, {}) && !is_in_use(data); };
  if (comes_true([&] { return is_lost() || answering_home(data).ok(); }) && !is_lost()) {
    return {};
  }
  return Error{ErrorCode::unreachable, "the home did not start; " + path.string() + " ends with " +
                                           sandbox::last_line(log)};
}

/// Without a screen, the link to 127.0.0.1 is of no use by itself.
void print_way_from_elsewhere(const Connection& home) {
  if (has_display() || is_journal(STDERR_FILENO)) {
    return;
  }
  const auto lan = ApiClient(home).get("/lan");
  const auto link = lan ? tolerant::text_in(lan.value(), "setupUrl") : "";
  const auto port = home.gateway.substr(home.gateway.rfind(':') + 1);
  write_stderr(link.empty() ? words_for_tunnel(port) : words_for_setup(printable(link)));
}

Result<void> start_and_open(const std::string& named, const std::string& link) {
  // A desktop keeps the output of its menu entries in a log, where the token must not be.
  OpenOptions page{.is_quiet = ::isatty(STDOUT_FILENO) == 0};
  if (!link.empty()) {
    HEARTH_TRY_VALUE(invitation, parse_invitation(percent_decoded(link).value_or(link)));
    page.fragment = "#/join/" + percent_encoded(invitation_text(invitation));
  }
  HEARTH_TRY_VALUE(data, meant_home(named));
  bool runs = false;
  comes_true([&] {
    runs = is_in_use(data);
    return !runs || answering_home(named).ok();
  });
  if (!runs) {
    const bool is_meant = named.empty() || setup::is_unit_of(data);
    HEARTH_TRY(is_meant && setup::has_enabled_unit() ? start_by_unit(named)
                                                     : start_in_background(data));
  }
  HEARTH_TRY_VALUE(home, answering_home(named));
  write_stderr("The home runs. `hearth stop` stops it.\n");
  auto opened = open_page(home, page, process_variable);
  static_cast<void>(flush_stdout());
  print_way_from_elsewhere(home);
  return opened;
}

Result<void> stop_and_wait(const std::string& named) {
  HEARTH_TRY_VALUE(data, meant_home(named));
  // A folder that this user cannot read may belong to a home that runs.
  if (!is_in_use(data) && (::access(data.c_str(), R_OK) == 0 || errno == ENOENT)) {
    if (setup::is_unit_of(data)) {
      setup::stop_unit();  // It may be between two attempts.
    }
    return Error{ErrorCode::unreachable,
                 "no home runs from " + data.string() + ", so there is nothing to stop"};
  }
  HEARTH_TRY_VALUE(home, answering_home(data));
  const auto answer = ApiClient(home).post("/setup/stop");
  if (!answer && answer.error().code == ErrorCode::not_found) {
    return Error{ErrorCode::not_found, "this home is embedded: stop it where it was started"};
  }
  HEARTH_TRY(answer);
  if (!comes_true([&] { return !is_in_use(data); })) {
    return Error{ErrorCode::timed_out, "the home is still stopping: check its disks"};
  }
  return {};
}

}  // namespace

void add_start_commands(CLI::App& app, Invocation& invocation) {
  const auto data = std::make_shared<std::string>();
  const auto link = std::make_shared<std::string>();
  auto* start = app.add_subcommand(
      "start", "Start the home in the background unless it runs, and open it in a browser");
  start->add_option("invitation", *link, "Fills in the form with which the home joins a service");
  start->callback([data, link, &invocation] {
    const auto done = start_and_open(*data, *link);
    if (!done && ::isatty(STDERR_FILENO) == 0) {  // Nobody would see the error otherwise.
      static_cast<void>(
          show_in_browser("Hearth cannot be opened: " + done.error().detail, process_variable));
    }
    report(invocation, done);
  });
  auto* stop = app.add_subcommand("stop", "Stop the home");
  stop->callback([data, &invocation] { report(invocation, stop_and_wait(*data)); });
  for (auto* command : {start, stop}) {
    command->add_option("--data", *data, "Data folder of the home [the running or the usual one]");
  }
}

}  // namespace hearth::cli
