#include "nodes/cli/library/open_command.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/runtime_socket.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <array>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <string>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

/// xdg-open may run as long as the browser. If it has not failed after this time, it has worked.
constexpr Millis opener_patience{1000};

std::string page_forwarding_to(const std::string& link) {
  return fmt::format(R"(<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0;url={0}">
<title>Hearth</title>
<a href="{0}">Open Hearth</a>
)",
                     markup_escaped(link, "&\""));
}

/// The browser outlives this command, so it gets neither its terminal nor its pipes.
Result<pid_t> start_opener(std::string file) {
  std::string program = "xdg-open";
  const std::array<char*, 3> arguments{program.data(), file.data(), nullptr};
  posix_spawn_file_actions_t actions{};
  ::posix_spawn_file_actions_init(&actions);
  for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    ::posix_spawn_file_actions_addopen(&actions, fd, "/dev/null", O_RDWR, 0);
  }
  posix_spawnattr_t attributes{};
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  pid_t child = 0;
  const int error =
      ::posix_spawnp(&child, program.c_str(), &actions, &attributes, arguments.data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) {
    return Error{ErrorCode::not_found, fmt::format("xdg-open: {}", std::strerror(error))};
  }
  return child;
}

/// Every user can read a process's arguments, so the link travels in a private file.
Result<void> open_in_browser(const std::string& link, const Environment& environment) {
  if (environment("DISPLAY").empty() && environment("WAYLAND_DISPLAY").empty() &&
      environment("BROWSER").empty()) {
    return Error{ErrorCode::not_found, "there is no display"};
  }
  const auto file = runtime_folder(environment("XDG_RUNTIME_DIR")) / "login.html";
  if (const auto folder = make_runtime_folder(file.parent_path()); !folder) {
    return folder.error();
  }
  if (auto written = write_file(file, page_forwarding_to(link), 0600); !written) {
    return written;
  }
  const auto child = start_opener(file.string());
  if (!child) {
    return child.error();
  }
  const UniqueFd process(static_cast<int>(::syscall(SYS_pidfd_open, child.value(), 0)));
  pollfd ended{process.get(), POLLIN, 0};
  ::poll(&ended, 1, static_cast<int>(opener_patience.count()));
  int status = 0;
  ::waitpid(child.value(), &status, WNOHANG);
  return status == 0 ? Result<void>() : Error{ErrorCode::not_found, "xdg-open failed"};
}

}  // namespace

Result<void> open_page(const Connection& connection, const OpenOptions& options,
                       const Environment& environment) {
  // This checks address and token, and needs no home or directory.
  if (const auto answer = ApiClient{connection}.get("/openapi.json"); !answer) {
    return answer.error();
  }
  const auto link =
      fmt::format("{}/login?token={}", connection.gateway, percent_encoded(connection.token));
  bool opened = false;
  if (!options.no_browser) {
    const auto started = open_in_browser(link, environment);
    opened = started.ok();
    if (!opened) {
      write_stderr(fmt::format("No browser was started ({}). Open the link yourself.\n",
                               printable(started.error().detail)));
    }
  }
  fmt::print("{}\n", options.json
                         ? json_object({{"url", json_text(link)}, {"opened", json_bool(opened)}})
                         : printable(link));
  return {};
}

}  // namespace hearth::cli
