#include "nodes/cli/library/browser.hpp"

#include "messages/base/ids.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/sandbox/program_run.hpp"

#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <fstream>
#include <netinet/in.h>
#include <poll.h>
#include <spawn.h>
#include <sstream>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

/// xdg-open may run as long as the browser. If it has not failed after this time, it has worked.
constexpr Millis opener_patience{1000};
/// A browser's first start on a slow computer, or its question which profile to use, takes long.
constexpr unsigned handover_life_s = 300;
/// Browsers open connections in advance, and may never use them.
constexpr int handover_request_ms = 2000;

std::string handover_response(const std::string& head, const std::string& text) {
  return fmt::format(
      "HTTP/1.1 {}\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: {}\r\n"
      "Cache-Control: no-store\r\nConnection: close\r\n\r\n{}",
      head, text.size(), text);
}

/// Whether the connection from `peer` to our `port` is this user's. Source: proc_net(5).
bool is_own_socket(const sockaddr_in& peer, std::uint16_t port) {
  const auto established = fmt::format(": {:08X}:{:04X} {:08X}:{:04X} 01 ", peer.sin_addr.s_addr,
                                       ntohs(peer.sin_port), htonl(INADDR_LOOPBACK), port);
  std::ifstream table("/proc/net/tcp");
  for (std::string line; std::getline(table, line);) {
    if (const auto at = line.find(established); at != std::string::npos) {
      std::istringstream rest(line.substr(at + established.size()));
      std::string skipped;
      uid_t owner = 0;
      return rest >> skipped >> skipped >> skipped >> owner && owner == ::geteuid();
    }
  }
  return false;
}

/// Runs in the forked process, until it has given `response` to the user's request for `path`.
[[noreturn]] void hand_over(int listener, std::uint16_t port, const std::string& path,
                            const std::string& response, bool is_path_secret) {
  ::setsid();
  ::alarm(handover_life_s);
  ::dup2(listener, 0);
  ::closefrom(1);
  ::fcntl(0, F_SETFL, 0);
  const auto refusal = handover_response(
      "403 Forbidden", "This address is another user's. Open the link that `hearth open` prints.");
  for (bool is_done = false; !is_done;) {
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    const UniqueFd visitor(::accept(0, reinterpret_cast<sockaddr*>(&peer), &size));
    pollfd readable{visitor.get(), POLLIN, 0};
    std::string request(std::size_t{64} << 10U, '\0');
    if (visitor.get() >= 0 && ::poll(&readable, 1, handover_request_ms) == 1 &&
        ::recv(visitor.get(), request.data(), request.size(), 0) > 0) {
      is_done =
          request.starts_with("GET " + path + " ") && (is_path_secret || is_own_socket(peer, port));
      const auto& answer = is_done ? response : refusal;
      ::send(visitor.get(), answer.data(), answer.size(), MSG_NOSIGNAL);
    }
  }
  std::_Exit(0);
}

/// The browser of Windows calls through WSL's relay, so its socket is never this user's. The URL
/// reaches Windows in the environment instead, which other users cannot read.
Result<UniqueFd> start_windows_browser(const std::string& url, const Environment& environment) {
  ::setenv("HEARTH_OPEN_URL", url.c_str(), 1);
  const auto shared = environment("WSLENV");
  ::setenv("WSLENV", ("HEARTH_OPEN_URL" + (shared.empty() ? "" : ":" + shared)).c_str(), 1);
  return start_detached(
      {"powershell.exe", "-NoProfile", "-Command", "Start-Process $env:HEARTH_OPEN_URL"});
}

Result<void> answer_browser(const std::string& response, const Environment& environment) {
  const bool is_wsl = !environment("WSL_DISTRO_NAME").empty();
  if (!is_wsl && environment("DISPLAY").empty() && environment("WAYLAND_DISPLAY").empty() &&
      environment("BROWSER").empty()) {
    return Error{ErrorCode::not_found, "there is no display"};
  }
  HEARTH_TRY_VALUE(listener, listen_on("127.0.0.1", 0));
  HEARTH_TRY_VALUE(bound, local_endpoint(listener.get()));
  // Pages in the user's own browser cannot guess the path.
  const auto path = "/" + to_text(seal::random_id<NodeId>());
  const auto server = ::fork();
  if (server == 0) {
    hand_over(listener.get(), bound.port, path, response, is_wsl);
  }
  if (server < 0) {
    return Error{ErrorCode::overloaded, "no further process can be started"};
  }
  const auto url = fmt::format("http://127.0.0.1:{}{}", bound.port, path);
  const auto opener =
      is_wsl ? start_windows_browser(url, environment) : start_detached({"xdg-open", url});
  if (opener && !has_failed(opener.value(), opener_patience)) {
    return {};
  }
  ::kill(server, SIGKILL);
  return opener ? Error{ErrorCode::not_found, is_wsl ? "powershell.exe failed" : "xdg-open failed"}
                : opener.error();
}

}  // namespace

Result<void> open_in_browser(const std::string& link, const Environment& environment) {
  return answer_browser(handover_response("303 See Other\r\nLocation: " + link, ""), environment);
}

Result<void> show_in_browser(const std::string& text, const Environment& environment) {
  return answer_browser(handover_response("200 OK", text), environment);
}

Result<UniqueFd> start_detached(std::vector<std::string> command, const std::string& errors) {
  posix_spawn_file_actions_t actions{};
  ::posix_spawn_file_actions_init(&actions);
  for (const int fd : {STDIN_FILENO, STDOUT_FILENO}) {
    ::posix_spawn_file_actions_addopen(&actions, fd, "/dev/null", O_RDWR, 0);
  }
  ::posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, errors.c_str(), O_WRONLY | O_APPEND,
                                     0);
  ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  posix_spawnattr_t attributes{};
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  pid_t child = 0;
  const int error = ::posix_spawnp(&child, command.front().c_str(), &actions, &attributes,
                                   sandbox::pointers_to(command).data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) {
    return Error{ErrorCode::not_found,
                 fmt::format("{}: {}", command.front(), std::strerror(error))};
  }
  return UniqueFd(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
}

bool has_failed(const UniqueFd& process, Millis patience) {
  pollfd ended{process.get(), POLLIN, 0};
  ::poll(&ended, 1, static_cast<int>(patience.count()));
  siginfo_t info{};
  ::waitid(P_PIDFD, static_cast<id_t>(process.get()), &info, WEXITED | WNOHANG | WNOWAIT);
  return info.si_status != 0;
}

}  // namespace hearth::cli
