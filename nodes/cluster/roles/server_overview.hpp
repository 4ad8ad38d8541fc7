#pragma once

#include "nodes/cluster/roles/roster.hpp"
#include "nodes/common/process/order_desk.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace hearth::cli {

/// ServerOverview tells the cluster's page how a directory sees all servers. It has a socket of its
/// own, because a survey occupies the operator's for 2 s just when a directory has died.
class ServerOverview {
 public:
  /// A directory also runs if the socket cannot be made, as on a full disk.
  ServerOverview(const NodeProcess& process, const directory::ServiceView& view,
                 const Roster& roster);

  /// For `OperatorDoor::watch_leader`. Any thread.
  void watch_leader(std::function<NodeId()> leader);

 private:
  /// The details are each server's host, release and drain.
  [[nodiscard]] std::string servers_json(bool with_details) const;

  const NodeProcess& process_;
  const directory::ServiceView& view_;
  const Roster& roster_;
  std::string cluster_name_;
  mutable std::mutex mutex_;
  std::vector<std::function<NodeId()>> leaders_;
  std::unique_ptr<OrderDesk> desk_;  ///< Last, because its thread uses the others.
};

/// The public hosts of the servers of `hearth serve`. One that is down counts as having an edge.
struct EdgeHosts {
  std::vector<std::string> with_edge;
  std::vector<std::string> without_edge;
};

/// Sorts the servers of `list` by what they have told the running directory in `data`.
[[nodiscard]] EdgeHosts edge_hosts(const std::filesystem::path& data, const seal::NodeList& list);

/// The answer of the running directory in `data`: the JSON of docs/dev/formats/roster.md.
/// Errors: those of `give_order`.
[[nodiscard]] Result<std::string> ask_server_overview(const std::filesystem::path& data);

}  // namespace hearth::cli
