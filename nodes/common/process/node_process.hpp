#pragma once
// What every role's process is made of: its data folder, keys and event log, the trust root's
// node list, a link on TCP, an admin port, and the actors of the role.

#include "actors/roles/roles.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/wiring.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/identity.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"
#include "nodes/common/support/program/stop_signals.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::storage {
class RocksEventLog;
}

namespace hearth::cli {

struct ServerRoom;

/// What a role adds to `NodeProcess::serve`. The functions are called on its thread, and may be
/// empty.
struct ServeHooks {
  std::string url = {};  ///< Of an API that the user's commands may open with `token`.
  std::string token = {};
  std::function<void()> announced = {};  ///< Commands can find the node now.
};

class NodeProcess final {
 public:
  /// Takes the folder, binds the ports, opens the log. Nothing is served yet.
  /// `listen` is empty for roles that only dial.
  [[nodiscard]] static Result<std::unique_ptr<NodeProcess>> open(
      const NodeOptions& options, Role role, std::string_view role_name,
      const std::vector<seal::Endpoint>& listen, StopSource& stop);
  NodeProcess(const NodeProcess&) = delete;
  NodeProcess& operator=(const NodeProcess&) = delete;
  ~NodeProcess();

  [[nodiscard]] const seal::Identity& identity() const;
  [[nodiscard]] Membership membership() const;
  [[nodiscard]] const WallClock& clock() const;
  /// Of those of the cluster's other nodes, see `PeerClocks::ahead`. Any thread.
  [[nodiscard]] Millis clock_ahead() const;
  /// One key of the cluster's trust root, which tells clusters apart. Not if standalone.
  [[nodiscard]] const SigningKey& root_key() const;
  /// The keys that may sign its node list. Not if standalone.
  [[nodiscard]] const std::vector<SigningKey>& roots() const;
  /// The link's node list, which may be newer than that of `membership`. Any thread.
  [[nodiscard]] Bytes signed_list() const;
  /// Hands the link a list, which it adopts and spreads if it is newer. Any thread.
  void offer_list(Bytes signed_list);
  /// Whether the link has a session with a directory. Any thread.
  [[nodiscard]] bool has_directory() const { return is_connected_to(Role::directory); }
  /// Whether the link has a session with a server of that role. Any thread.
  [[nodiscard]] bool is_connected_to(Role role) const;
  /// Hands the link a connection that was accepted elsewhere, with the bytes that were read from
  /// it. It is closed if the link does not run. Any thread.
  void adopt(UniqueFd socket, Bytes first);
  /// Whether /readyz would answer 200. Any thread.
  [[nodiscard]] bool is_ready() const;
  [[nodiscard]] Metrics& metrics();
  /// Adds the checks and metrics of a role to those of the link. Call it before `start`.
  void watch(std::shared_ptr<HealthSource> source);
  /// Replaces what a server derives from its machine. Call it before `start`.
  void set_room(const ServerRoom& room);
  /// See `LinkHealth`. Any thread.
  [[nodiscard]] HealthChecks link_checks() const;
  /// All checks, or none while it is starting or stopping. Any thread.
  [[nodiscard]] HealthChecks checks() const;
  [[nodiscard]] const std::filesystem::path& data() const;
  /// After `start`.
  [[nodiscard]] std::uint16_t admin_port() const;
  /// For reading and copying it. Any thread.
  [[nodiscard]] const storage::RocksEventLog& log() const;

  /// Spawns the actors and opens the admin port.
  /// A directory gives `homes_online` for its health checks.
  [[nodiscard]] Result<void> start(std::vector<NodeActor> actors,
                                   std::function<std::size_t()> homes_online = {});

  /// Announces readiness with the link's addresses and `more`, and waits for the end. Meanwhile a
  /// newer node list takes the place of the one in force.
  [[nodiscard]] Result<void> serve(const std::vector<seal::Endpoint>& more,
                                   const ServeHooks& hooks = {});

  /// Ends the actors and waits for them; their ports may go afterwards. Done by the destructor
  /// too.
  void stop();

 private:
  struct State;
  explicit NodeProcess(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
