#include "nodes/cli/node_status.hpp"

#include "nodes/common/client/api_client.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/process/drain_socket.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>

namespace hearth::cli {

namespace {
constexpr std::size_t address_bytes_max = 512;
constexpr Millis probe_budget{2000};
constexpr std::size_t readiness_bytes_max = 1U << 20U;

void read_readiness(const seal::Endpoint& admin, NodeStatus& status) {
  TransferRequest request;
  request.url = "http://" + to_text(admin) + "/readyz";
  request.budget = probe_budget;
  const auto answer = transfer_whole(request, readiness_bytes_max);
  if (!answer) {
    status.problems.push_back(
        {"admin", "the process does not answer on its admin port: if this lasts, restart it"});
    return;
  }
  const auto json = input::json_or_null<Json>(answer.value().body);
  status.ready = flag_at(json, "ready");
  for (const auto& problem : list_at(json, "problems")) {
    status.problems.push_back({text_at(problem, "check"), printable(text_at(problem, "message"))});
  }
}

const char* state_word(const NodeStatus& status) {
  if (!status.running) {
    return "stopped";
  }
  if (status.ready && status.relay && status.relay->draining) {
    return "drained";
  }
  if (status.ready) {
    return status.problems.empty() ? "ready" : "ready, degraded";
  }
  return status.problems.empty() || status.problems.front().check == "node" ? "starting"
                                                                            : "not ready";
}

Result<NodeStatus> folder_status(const std::filesystem::path& data) {
  const auto absolute = absolute_path(data);
  if (!absolute) {
    return absolute.error();
  }
  auto role = role_of_folder(data);
  if (!role) {
    return Error{role.error().code, role.error().code == ErrorCode::not_found
                                        ? fmt::format("no data folder: {}", data.string())
                                        : role.error().detail};
  }
  NodeStatus status;
  status.role = role.value();
  status.data = absolute.value().string();
  status.running = is_in_use(data);
  if (auto identity = load_identity(data / "identity")) {
    status.id = to_text(identity.value().id);
  } else if (identity.error().code != ErrorCode::not_found) {
    return identity.error();
  }
  auto address = read_file(data / "admin", address_bytes_max);
  if (!status.running || !address) {
    return status;
  }
  status.admin.assign(address.value().begin(), address.value().end());
  if (auto endpoint = parse_endpoint(status.admin)) {
    read_readiness(endpoint.value(), status);
  }
  if (status.ready && status.role == "super-peer") {
    if (const auto shown = ask_super_peer(absolute.value(), {})) {
      status.relay = shown.value();
    }
  }
  if (status.relay && status.relay->draining) {
    status.problems.push_back({"drained",
                               "the super-peer is drained, so it takes no homes: run `hearth node "
                               "undrain` when the maintenance is over"});
  }
  return status;
}

}  // namespace

Result<NodeStatus> node_status(const std::filesystem::path& data) {
  auto found = folder_status(data);
  if (!found || found.value().role != "server") {
    return found;
  }
  auto& server = found.value();
  server.ready = true;
  for (const std::string role : {"directory", "super-peer", "edge"}) {
    if (role == "edge" && !is_there(data / role)) {
      continue;
    }
    auto node = folder_status(data / role);
    if (!node) {
      return node;
    }
    const auto& added = server.nodes.emplace_back(std::move(node.value()));
    server.ready = server.ready && added.ready;
    server.problems.insert(server.problems.end(), added.problems.begin(), added.problems.end());
    if (server.running && !added.running) {
      server.problems.push_back({"process", "the " + role + " does not run: see the server's log"});
    }
  }
  server.id = server.nodes.front().id;
  server.relay = server.nodes.at(1).relay;
  return found;
}

bool is_empty(const relay::RelayCounts& counts) {
  return counts.homes == 0 && counts.tunnels == 0 && counts.streams == 0 && counts.bills == 0;
}

std::string text_of(const relay::DrainShown& shown) {
  const auto& counts = shown.counts;
  const auto load = is_empty(counts)
                        ? std::string("empty")
                        : fmt::format("homes {}, tunnels {}, streams {}, bills {}", counts.homes,
                                      counts.tunnels, counts.streams, counts.bills);
  const auto cut = counts.streams_cut == 0 ? std::string()
                                           : fmt::format("; streams cut when the time was over: {}",
                                                         counts.streams_cut);
  return (shown.draining ? "drains: " : "takes homes: ") + load + cut;
}

std::string to_json(const relay::DrainShown& shown) {
  const auto& counts = shown.counts;
  return json_object({{"draining", json_bool(shown.draining)},
                      {"empty", json_bool(is_empty(counts))},
                      {"homes", std::to_string(counts.homes)},
                      {"clients", std::to_string(counts.clients)},
                      {"tunnels", std::to_string(counts.tunnels)},
                      {"streams", std::to_string(counts.streams)},
                      {"bills", std::to_string(counts.bills)},
                      {"cut", std::to_string(counts.streams_cut)}});
}

std::string to_json(const NodeStatus& status) {
  std::vector<std::string> problems;
  for (const auto& [check, message] : status.problems) {
    problems.push_back(json_object({{"check", json_text(check)}, {"message", json_text(message)}}));
  }
  std::vector<std::string> nodes;
  for (const auto& node : status.nodes) {
    nodes.push_back(to_json(node));
  }
  return json_object({{"role", json_text(status.role)},
                      {"id", json_text_or_null(status.id)},
                      {"data", json_text(status.data)},
                      {"running", json_bool(status.running)},
                      {"ready", json_bool(status.ready)},
                      {"admin", json_text_or_null(status.admin)},
                      {"relay", status.relay ? to_json(*status.relay) : "null"},
                      {"healthy", json_bool(status.ready && problems.empty())},
                      {"problems", json_array(problems)},
                      {"nodes", json_array(nodes)}});
}

std::string to_line(const NodeStatus& status) {
  auto text =
      fmt::format("{:<11} {:<16} {}\n", status.role, state_word(status), printable(status.data));
  for (const auto& problem : status.problems) {
    text += "  - " + problem.message + "\n";
  }
  return text;
}

std::string to_table(const NodeStatus& status) {
  if (!status.nodes.empty()) {
    std::string tables;
    for (const auto& node : status.nodes) {
      tables += (tables.empty() ? "" : "\n") + to_table(node);
    }
    return tables;
  }
  auto text = fmt::format("role   {}\nid     {}\ndata   {}\nstate  {}\nadmin  {}\n{}", status.role,
                          status.id.empty() ? "none yet" : status.id, status.data,
                          state_word(status), status.admin.empty() ? "-" : status.admin,
                          status.relay ? "relay  " + text_of(*status.relay) + "\n" : "");
  for (const auto& problem : status.problems) {
    text += "- " + problem.message + "\n";
  }
  return text;
}

}  // namespace hearth::cli
