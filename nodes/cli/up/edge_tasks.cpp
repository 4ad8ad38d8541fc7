#include "nodes/cli/up/edge_tasks.hpp"

#include "nodes/common/client/api_client.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/launch/port_book.hpp"
#include "nodes/launch/test_ca.hpp"
#include "nodes/launch/tls_tools.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <memory>
#include <poll.h>
#include <vector>

namespace hearth::cli::up {
namespace {

constexpr std::chrono::seconds https_budget{30};
constexpr int https_pause_ms = 100;
constexpr std::size_t small_file_bytes_max = 16U << 10U;

/// The home keeps its certificate over a restart, but Pebble does not keep its root. The earlier
/// root is tried first, so that a browser that trusts it keeps working.
Result<void> verify_home(const TestCa& ca, const seal::Endpoint& edge, const std::string& url) {
  const auto authority = url.substr(url.rfind('/') + 1);
  const auto answers_below = [&](const std::filesystem::path& root_file) -> Result<std::string> {
    HEARTH_TRY_VALUE(pem, read_trimmed_file(root_file, small_file_bytes_max));
    HEARTH_TRY(fetch_https({edge, authority, pem}, "/api/v1/session"));
    return std::move(pem);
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
  HEARTH_TRY_VALUE(edge, parse_endpoint(check.edge));
  HEARTH_TRY_VALUE(token, read_trimmed_file(data / "home" / "token", small_file_bytes_max));
  HEARTH_TRY_VALUE(status, ApiClient({"http://" + check.home, token}).get("/https"));
  const auto state = text_at(status, "state");
  if (state == "ready") {
    return verify_home({data / "ca"}, edge, text_at(status, "url"));
  }
  if (state == "off") {
    return {};
  }
  const auto problem = text_at(status, "problem");
  return Error{ErrorCode::unreachable, problem.empty() ? "its state is " + state : problem};
}

std::vector<RunningNode> running(const char* role) {
  const auto nodes = running_nodes(role);
  return nodes ? nodes.value() : std::vector<RunningNode>();
}

bool runs_below(const std::filesystem::path& data, const char* role) {
  const auto nodes = running(role);
  return std::any_of(nodes.begin(), nodes.end(),
                     [&](const RunningNode& each) { return each.data == data / role; });
}

Result<Connection> home_in(const std::filesystem::path& data, const std::string& gateway) {
  HEARTH_TRY_VALUE(book, PortBook::load(data / "ports.toml"));
  HEARTH_TRY_VALUE(token, read_trimmed_file(data / "home" / "token", small_file_bytes_max));
  const auto port = book.last_chosen("home", "http");
  if (port == 0 || !runs_below(data, "edge")) {
    return Error{ErrorCode::not_found,
                 "the home of `hearth up` has HTTPS only while its edge runs: start it as "
                 "`hearth up --edge`"};
  }
  if (!gateway.starts_with("http://127.")) {  // On an emulated network, the home is elsewhere too.
    return Error{ErrorCode::not_found,
                 "name the home of `hearth up` with --to http://HOST:" + std::to_string(port) +
                     " --token-file " + (data / "home" / "token").string() +
                     ", where HOST is that of its `admin` address in the ready file"};
  }
  return Connection{"http://127.0.0.1:" + std::to_string(port), token};
}

}  // namespace

Result<Connection> home_behind(const std::string& gateway) {
  for (const auto& each : running("gateway")) {
    const auto data = each.data.parent_path();
    if (each.url == gateway && is_there(data / "ports.toml") && runs_below(data, "home")) {
      return home_in(data, gateway);
    }
  }
  return Error{ErrorCode::not_found, gateway +
                                         " is a gateway: run this on the home's machine, and name "
                                         "the home's page with --to"};
}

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
