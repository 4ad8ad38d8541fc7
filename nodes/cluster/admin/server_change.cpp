#include "nodes/cluster/admin/server_change.hpp"

#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <chrono>
#include <fmt/format.h>
#include <poll.h>

namespace hearth::cli {
namespace {

std::optional<ServerEntry> server_at(const ServerFolder& folder, const seal::Endpoint& address) {
  for (auto& server : servers_of(folder.list())) {
    if (server.address == address) {
      return std::move(server);
    }
  }
  return std::nullopt;
}

/// The super-peers that belong to no server. An operator or a stolen directory may have listed
/// them.
std::vector<seal::ListedNode> lone_super_peers(seal::NodeList list) {
  for (const auto& server : servers_of(list)) {
    list.nodes = without_server(list, server.id());
  }
  return std::move(list.nodes);
}

/// `not_found`: the new node list has not reached the directory's replicas yet.
bool is_worth_a_retry(ErrorCode code) {
  return kind_of(code) == ErrorKind::transient || code == ErrorCode::not_found;
}

/// A goal that is reached already is a success.
Result<void> reach_goal(const ServerFolder& folder, const replication::MemberGoal& goal) {
  const auto client = ClusterClient::find(folder.path() / "directory");
  const auto surveys = client ? client.value().survey_all() : client.error();
  if (!surveys) {
    return surveys.error();
  }
  const auto groups = groups_to_change(surveys.value(), goal);
  if (groups) {
    return change_members(client.value(), groups.value(), goal, [](const std::string&) {});
  }
  const bool adds = goal.kind == replication::GoalKind::add;
  const auto reached = adds ? ErrorCode::already_exists : ErrorCode::not_found;
  return groups.error().code == reached ? Result<void>() : groups.error();
}

/// Call it before `staying` become the whole node list.
Result<void> keep_edges_under(std::vector<seal::ListedNode> staying, const ServerFolder& folder,
                              const ServerChange& change) {
  auto list = folder.list();
  list.nodes = std::move(staying);
  const auto directory = folder.path() / "directory";
  const auto chosen = choose_edges(known_edges(directory), list, change.edges);
  return chosen ? sign_edges(directory, list, chosen.value()) : chosen.error();
}

}  // namespace

Result<void> admit_server(ServerFolder& folder, const ServerEntry& server,
                          const ServerChange& change) {
  const auto address = to_text(server.address);
  if (const auto other = server_at(folder, server.address); other && other->id() != server.id()) {
    return Error{ErrorCode::already_exists,
                 fmt::format("another server is listed at {0}: if its data is lost, first type "
                             "`hearth cluster retire {0}`",
                             address)};
  }
  if (folder.find(server.id()) != server) {
    const auto root = folder.root_file(change.root);
    auto listed = root ? folder.sign(with_server(folder.list(), server), root.value(), change.now)
                       : root.error();
    if (!listed) {
      return listed;
    }
  }
  change.progress(address + " is in the node list. Waiting for it to start and copy the accounts.");
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  const replication::MemberGoal goal{replication::GoalKind::add, server.id(), {}};
  auto reached = reach_goal(folder, goal);
  while (!reached && is_worth_a_retry(reached.error().code) &&
         std::chrono::steady_clock::now() < deadline) {
    ::poll(nullptr, 0, 500);
    reached = reach_goal(folder, goal);
  }
  return reached
             ? reached
             : Error{reached.error().code,
                     fmt::format("{}; check that both servers run and reach each other's ports, "
                                 "then repeat this command",
                                 reached.error().detail)};
}

Result<void> retire_server(ServerFolder& folder, const seal::Endpoint& address,
                           const ServerChange& change) {
  const auto server = server_at(folder, address);
  for (const auto& lone : lone_super_peers(folder.list())) {
    if (lone.control.front() == address) {
      auto nodes = folder.list().nodes.get();
      std::erase(nodes, lone);
      const auto root = folder.root_file(change.root);
      const auto kept = root ? keep_edges_under(nodes, folder, change) : root.error();
      return kept ? folder.sign(std::move(nodes), root.value(), change.now) : kept;
    }
  }
  if (!server) {
    std::string listed;
    for (const auto& each : servers_of(folder.list())) {
      listed += " " + to_text(each.address);
    }
    return Error{ErrorCode::not_found,
                 fmt::format("no server is listed at {}; there are:{}", to_text(address), listed)};
  }
  const auto own = load_identity(folder.path() / "directory" / "identity");
  if (own && own.value().id == server->id()) {
    return Error{ErrorCode::value_invalid,
                 "a server cannot retire itself: type this on a server that stays, with --root"};
  }
  const auto root = folder.root_file(change.root);
  if (!root) {
    return root.error();
  }
  change.progress(fmt::format(
      "Phones can no longer connect through {0}, so take it out of the domain's DNS records. A "
      "household that knows no other server than {0} must start once with --join and a current "
      "invitation.",
      address.host));
  auto left = keep_edges_under(without_server(folder.list(), server->id()), folder, change);
  left = left ? reach_goal(folder, {replication::GoalKind::remove, {}, server->id()}) : left;
  if (!left) {
    return left;
  }
  change.progress(to_text(address) +
                  " no longer replicates the accounts. Stop it if it still runs.");
  auto current = ServerFolder::open(folder.path());  // A server may have been admitted meanwhile.
  if (!current) {
    return current.error();
  }
  folder = std::move(current.value());
  for (const auto& lone : lone_super_peers(folder.list())) {
    change.progress(
        fmt::format("The super-peer at {0} belongs to no server. If it is not yours, "
                    "type `hearth cluster retire {0}`.",
                    to_text(lone.control.front())));
  }
  return folder.sign(without_server(folder.list(), server->id()), root.value(), change.now);
}

}  // namespace hearth::cli
