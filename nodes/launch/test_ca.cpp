#include "nodes/launch/test_ca.hpp"

#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/program/ready_pipe.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/launch/tls_tools.hpp"

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>
#include <vector>

namespace hearth::cli::up {
namespace {

constexpr std::size_t pem_bytes_max = 16U << 10U;
constexpr timespec look_pause{0, 50'000'000};
constexpr int looks_max = 1200;

seal::Endpoint on_loopback(std::uint16_t port) {
  return {"127.0.0.1", port};
}

std::string loopback_text(std::uint16_t port) {
  return fmt::format("127.0.0.1:{}", port);
}

bool accepts_on_loopback(std::uint16_t port) {
  const UniqueFd fd(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!fd) {
    return false;
  }
  const timeval patience{1, 0};
  ::setsockopt(fd.get(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
  const sockaddr_in address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
  return ::connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

/// Starts a child that writes to `log`, and ends with the result or with this process. It forks,
/// because posix_spawn cannot set the parent-death signal.
Result<std::unique_ptr<sandbox::ChildProcess>> start_dependent(std::vector<std::string> words,
                                                               int log) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (auto& word : words) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  const pid_t child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::dup2(log, STDOUT_FILENO);
    ::dup2(log, STDERR_FILENO);
    ::execvp(arguments.front(), arguments.data());
    ::_exit(127);
  }
  return child > 0 ? sandbox::ChildProcess::adopt(child, words.front())
                   : Error{ErrorCode::overloaded, "cannot fork"};
}

Result<void> configure_pebble(const TestCa& ca) {
  const auto pebble =
      json_object({{"listenAddress", json_text(loopback_text(ca.acme_port))},
                   {"managementListenAddress", json_text(loopback_text(ca.management_port))},
                   {"certificate", json_text(ca.server_certificate().string())},
                   {"privateKey", json_text(ca.server_key().string())},
                   {"httpPort", std::to_string(ca.edge.port)},
                   {"tlsPort", std::to_string(ca.edge.port)}});
  // By default Pebble delays validations and rejects good nonces, to test its clients.
  ::setenv("PEBBLE_VA_NOSLEEP", "1", 1);
  ::setenv("PEBBLE_WFE_NONCEREJECT", "0", 1);
  return write_file(ca.folder / "pebble.json", json_object({{"pebble", pebble}}), 0600);
}

/// Pebble's root, once all ports of the CA answer.
Result<std::string> root_when_serving(const TestCa& ca) {
  const auto own = read_trimmed_file(ca.server_certificate(), pem_bytes_max);
  HEARTH_TRY(own);
  const auto get = [&own](std::uint16_t port, const std::string& path) {
    return fetch_https({on_loopback(port), fmt::format("localhost:{}", port), own.value()}, path);
  };
  if (!accepts_on_loopback(ca.dns_port) || !get(ca.acme_port, "/dir")) {
    return Error{ErrorCode::unreachable, "the CA does not answer yet"};
  }
  return get(ca.management_port, "/roots/0");
}

}  // namespace

std::string TestCa::directory_url() const {
  return fmt::format("https://{}/dir", loopback_text(acme_port));
}

Result<void> check_test_ca_programs() {
  for (const auto* program : {"pebble", "pebble-challtestsrv", "lego"}) {
    if (sandbox::find_bundled_program(program).empty()) {
      return Error{ErrorCode::not_found,
                   fmt::format("--edge needs the program {}, which is not in PATH: install it "
                               "with `sudo apt install pebble lego`",
                               program)};
    }
  }
  return {};
}

Result<void> run_test_ca(const TestCa& ca, int ready_fd) {
  sigset_t awaited;
  ::sigemptyset(&awaited);
  for (const int number : {SIGTERM, SIGINT, SIGCHLD}) {
    ::sigaddset(&awaited, number);
  }
  ::pthread_sigmask(SIG_BLOCK, &awaited, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  ::fcntl(ready_fd, F_SETFD, FD_CLOEXEC);
  HEARTH_TRY(configure_pebble(ca));
  const auto log_path = ca.folder / "log";
  const UniqueFd log(::open(log_path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (!log) {
    return file_error(errno, log_path, "write");
  }
  const auto dns = loopback_text(ca.dns_port);
  const auto names = start_dependent(
      {"pebble-challtestsrv", "-defaultIPv4", ca.edge.host, "-defaultIPv6", "", "-dns01", dns,
       "-http01", "", "-https01", "", "-tlsalpn01", "", "-management", "127.0.0.1:0"},
      log.get());
  const auto pebble = start_dependent(
      {"pebble", "-config", ca.folder / "pebble.json", "-dnsserver", dns}, log.get());
  int signal = names && pebble ? -1 : SIGCHLD;
  for (int look = 0; look < looks_max && signal < 0; ++look) {
    const auto root = root_when_serving(ca);
    if (!root) {
      signal = ::sigtimedwait(&awaited, nullptr, &look_pause);
      continue;
    }
    HEARTH_TRY(write_file(ca.current_root(), root.value(), 0644));
    announce_ready(ready_fd, {{on_loopback(ca.acme_port)}, on_loopback(ca.management_port)});
    ::sigwait(&awaited, &signal);
  }
  if (signal == SIGTERM || signal == SIGINT) {
    return {};
  }
  return Error{ErrorCode::disk_failed,
               fmt::format("the throw-away CA has failed: read {}", log_path.string())};
}

}  // namespace hearth::cli::up
