#pragma once
// The settings and the data folder that the process of every role starts from.

#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/identity.hpp"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::store {
class ObjectStore;
}  // namespace hearth::store

namespace hearth::cli {

/// The section `events` of a server's settings.
struct EventOptions {
  Millis retention{0};
  Millis flush_interval{0};
  std::uint64_t spool_bytes = 0;
  bool is_interval_chosen = false;   ///< By the operator, so it holds however busy the server is.
  bool is_retention_chosen = false;  ///< By the operator, so it holds whatever other servers keep.
};

/// What every role is started with.
struct NodeOptions {
  std::filesystem::path data;
  seal::Endpoint admin;             ///< For /healthz, /readyz and /metrics; port 0: any.
  std::filesystem::path cluster;    ///< cluster.toml.
  std::filesystem::path node_list;  ///< Signed by a root of the cluster.
  std::string region;               ///< Of a home or gateway: the one to prefer, or empty.
  int ready_fd = -1;                ///< For `announce_ready`.
  /// Further names of `admin`.
  std::vector<std::string> admin_hosts;
  EventOptions events;          ///< Of a server.
  bool admin_may_move = false;  ///< If the admin port is taken, any free one will do.
  bool is_standalone = false;   ///< It runs without a cluster, and reads neither of its files.
  bool is_embedded = false;     ///< The process belongs to another program.
  std::shared_ptr<store::ObjectStore> store = {};  ///< Of a server. Homes and gateways have none.
  bool is_log_read_only = false;                   ///< Of a home whose disk is full.
};

/// Makes what a data folder of a role begins with: an empty event log, and then the keys, which
/// say that it is complete. A folder that has keys is left as it is.
/// Errors: those of `DataFolder` and of the log.
[[nodiscard]] Result<seal::Identity> init_node_folder(const std::filesystem::path& data,
                                                      std::string_view role);

/// An empty event log for a home whose old one its owner has moved aside: it keeps its keys, scans
/// its media anew and asks the directories whom to trust. What other roles have promised to others
/// is lost with their logs. Errors: `already_exists` (it has a log), those of `DataFolder` and of
/// the log.
[[nodiscard]] Result<seal::Identity> begin_home_anew(const std::filesystem::path& data);

}  // namespace hearth::cli
