#include "nodes/cli/up/edge_tasks.hpp"

#include "nodes/cli/up/test_ca.hpp"
#include "nodes/cli/up/tls_tools.hpp"
#include "nodes/client/api_client.hpp"
#include "nodes/support/endpoint_text.hpp"
#include "nodes/support/files.hpp"
#include "nodes/support/text_file.hpp"

#include <CLI/CLI.hpp>
#include <chrono>
#include <csignal>
#include <memory>
#include <poll.h>

namespace hearth::cli::up {
namespace {

constexpr std::chrono::seconds https_budget{30};
constexpr int https_pause_ms = 100;
constexpr std::size_t small_file_bytes_max = 16U << 10U;

/// The home keeps its certificate over a restart, but Pebble does not keep its root. The earlier
/// root is tried first, so that a browser that trusts it keeps working.
Result<void> verify_home(const TestCa& ca, const seal::Endpoint& edge, const std::string& url) {
  const auto authority = url.substr(url.rfind('/') + 1);
  const auto answers_below = [&](const std::filesystem::path& root_file) {
    auto root = read_trimmed_file(root_file, small_file_bytes_max);
    const auto answer =
        root ? fetch_https({edge, authority, root.value()}, "/api/v1/session") : root;
    return answer ? root : answer;
  };
  if (answers_below(ca.trusted_root())) {
    return {};
  }
  const auto root = answers_below(ca.current_root());
  if (!root && root.error().code == ErrorCode::certificate_invalid) {
    return Error{root.error().code, root.error().detail +
                                        "; to get a new certificate, stop `hearth up` and remove " +
                                        ca.trusted_root().string()};
  }
  return root ? write_file(ca.trusted_root(), root.value() + "\n", 0644) : root.error();
}

Result<void> look_at_home(const std::filesystem::path& data, const HttpsCheck& check) {
  const auto edge = parse_endpoint(check.edge);
  const auto token =
      edge ? read_trimmed_file(data / "home" / "token", small_file_bytes_max) : edge.error();
  const auto status =
      token ? ApiClient({"http://" + check.home, token.value()}).get("/https") : token.error();
  if (!status) {
    return status.error();
  }
  const auto state = text_at(status.value(), "state");
  if (state == "ready") {
    return verify_home({data / "ca"}, edge.value(), text_at(status.value(), "url"));
  }
  if (state == "off") {
    return {};
  }
  const auto problem = text_at(status.value(), "problem");
  return Error{ErrorCode::unreachable, problem.empty() ? "its state is " + state : problem};
}

}  // namespace

Result<void> wait_for_https(const std::filesystem::path& data, const HttpsCheck& check) {
  ::signal(SIGPIPE, SIG_IGN);
  const auto until = std::chrono::steady_clock::now() + https_budget;
  auto seen = look_at_home(data, check);
  while (!seen && std::chrono::steady_clock::now() < until) {
    ::poll(nullptr, 0, https_pause_ms);
    seen = look_at_home(data, check);
  }
  return seen ? seen
              : Error{ErrorCode::unreachable,
                      "the home does not answer through the edge yet: " + seen.error().detail};
}

void add_test_ca_task(CLI::App& app, Invocation& invocation) {
  struct Flags {
    TestCa ca;
    int ready_fd = -1;
  };
  const auto flags = std::make_shared<Flags>();
  auto* command = app.add_subcommand("test-ca", "")->group("");
  command->add_option("--data", flags->ca.folder)->required();
  command->add_option("--acme", flags->ca.acme_port)->required();
  command->add_option("--management", flags->ca.management_port)->required();
  command->add_option("--dns", flags->ca.dns_port)->required();
  command->add_option("--edge-host", flags->ca.edge.host)->required();
  command->add_option("--edge-port", flags->ca.edge.port)->required();
  command->add_option("--ready-fd", flags->ready_fd);
  command->callback(
      [flags, &invocation] { report(invocation, run_test_ca(flags->ca, flags->ready_fd)); });
}

}  // namespace hearth::cli::up
