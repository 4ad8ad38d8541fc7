#pragma once
// One node of a simulated world: what outlives its processes (identity, disk, media, clock), and
// the process that runs now, if one does. The process is the actor tree that a real one builds.

#include "actors/link/link_counters.hpp"
#include "actors/link/link_limits.hpp"
#include "actors/relay/share_limits.hpp"
#include "actors/roles/directory_roles.hpp"
#include "actors/roles/home_role.hpp"
#include "actors/roles/roles.hpp"
#include "actors/runtime/compared_clock.hpp"
#include "actors/runtime/log_door.hpp"
#include "sim/disk/node_disk.hpp"
#include "sim/drill/nodes.hpp"
#include "sim/drill/profile.hpp"
#include "sim/world/clock.hpp"
#include "sim/world/engine.hpp"
#include "sim/world/list_keeper.hpp"
#include "sim/world/media.hpp"
#include "sim/world/message_filters.hpp"
#include "sim/world/network.hpp"
#include "sim/world/sim_client.hpp"
#include "sim/world/sim_home.hpp"
#include "sim/world/sim_relay_engine.hpp"
#include "sim/world/trace.hpp"

#include <caf/actor.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {

class SimEdge;
class SimSite;
class SimStore;

inline constexpr std::uint16_t control_port = 24372;
inline constexpr std::uint16_t data_port = 24373;

/// What nodes put up with. The defaults are those of deployed ones.
struct NodeLimits {
  /// A deployed server has this room with 4 GB: see docs/operating/capacity.md.
  link::LinkLimits link{.strangers = 1250, .sessions = 160'000};
  DirectorySettings directory;
  relay::RelayLimits relay;
  home::LibraryLimits library = {};
  relay::ShareLimits shares = {};
  Millis offline_grace = HomeSettings().offline_grace;
  std::uint64_t quota_bytes = 0;
  std::optional<Millis> edge_accept_lag = {};  ///< In place of that of `edge::EdgeLimits`.
  std::uint32_t edge_scale = 1;                ///< Divides an edge's limits on all browsers.
};

/// What a node is part of. Outlives it.
struct NodeWorld {
  Engine* engine = nullptr;
  Network* network = nullptr;
  const MessageFilters* filters = nullptr;
  Trace* trace = nullptr;
  Observer* observer = nullptr;
  NodeLimits limits;
  const drill::Profile* profile = nullptr;
  ListVerifier lists;
  /// A process could not start, or ended by itself.
  std::function<void(const std::string& node, const Error& why)> failed;
  /// The newest node list that the servers of `known` hand out to `host`; empty if none answers.
  std::function<Bytes(HostId host, const seal::NodeList& known)> download = {};
  std::shared_ptr<SimStore> store = {};  ///< With one, servers dump events into it.
};

struct NodeParts {
  drill::Node spec;
  HostId host{};
  Membership member;
  std::unique_ptr<NodeDisk> disk;
  std::unique_ptr<Media> media;  ///< Of a home.
  bool manages = false;          ///< A client that is its household's manager.
  std::uint64_t link_seed = 0;
  bool serves_browsers = false;            ///< A home whose owner has turned HTTPS on.
  seal::SignedListBytes signed_list = {};  ///< The file of `member.nodes`.
  bool only_manages = false;               ///< A client that opens no session with its homes.
};

/// Calls from outside of actors only: between two messages.
class SimNode final {
 public:
  SimNode(NodeWorld& world, NodeParts parts);
  SimNode(const SimNode&) = delete;
  SimNode& operator=(const SimNode&) = delete;
  ~SimNode();

  [[nodiscard]] const std::string& name() const { return parts_.spec.name; }
  [[nodiscard]] const drill::Node& spec() const { return parts_.spec; }
  [[nodiscard]] const NodeId& id() const { return parts_.member.self.id; }
  [[nodiscard]] const Membership& member() const { return parts_.member; }
  [[nodiscard]] HostId host() const { return parts_.host; }
  [[nodiscard]] NodeDisk& disk() { return *parts_.disk; }
  [[nodiscard]] Media& media() { return *parts_.media; }
  [[nodiscard]] SimClock& clock() { return clock_; }
  [[nodiscard]] bool up() const { return life_ != nullptr; }

  /// Starts the process. Where its node list or its log is refused, it stays down and `failed` is
  /// told.
  void boot();
  /// The process dies in this instant, and its ports with it, before any actor is told.
  void crash();
  /// A new machine in its place, with an empty disk and keys of its own. Precondition: `!up()`.
  void renew(const seal::Identity& identity);
  /// Makes a client an edge for `domain`, from its next start on.
  void permit_edge(const std::string& domain, const seal::Identity& issuer);
  /// Somebody replaces the node list file of its machine.
  void take_list(const Bytes& signed_list);
  /// The node list that its process has, or had last, as it was signed.
  [[nodiscard]] const Bytes& signed_list() const;
  /// Its wall clock runs `ppm` fast from now on; in a household its steady clock does too.
  void set_drift(double ppm);
  /// The machine is suspended, or wakes. A process that dies wakes it.
  void set_asleep(bool is_asleep);
  [[nodiscard]] bool is_asleep() const { return is_asleep_; }
  /// The time that its machines are given.
  [[nodiscard]] Instant steady_now() const;
  /// As `crash`, and the machine loses power: nobody is told, unsynced data may be lost.
  void lose_power();

  /// Null while it is down, or of another role.
  [[nodiscard]] SimClient* client();
  [[nodiscard]] SimRelayEngine* relay();
  [[nodiscard]] SimHome* home();
  [[nodiscard]] SimEdge* edge();
  [[nodiscard]] SimSite* site();
  /// Gives an operator's order to a directory. False: it is down, or none. `answered` is not called
  /// when it dies.
  bool order(const replication::OperatorOrder& order,
             std::function<void(const replication::OperatorAnswer&)> answered);
  /// How a directory's replica of `group` is. Nothing: it is down, or has none.
  [[nodiscard]] std::optional<replication::ReplicaDescribed> describe(GroupId group) const;
  /// Null unless it runs as a directory.
  [[nodiscard]] const directory::ServiceView* service() const;
  /// Null while it is down.
  [[nodiscard]] const LogDoor* log_door() const;
  [[nodiscard]] const ComparedClock& compared_clock() const { return compared_; }
  /// What the machine of that type knows, between two messages. Null: none runs here now.
  template <class M>
  [[nodiscard]] const M* machine() const;
  /// Null while it is down.
  [[nodiscard]] const storage::EventLog* log() const;
  /// Of a super-peer: over all its lives.
  [[nodiscard]] const MovedBytes& moved() const { return moved_; }
  [[nodiscard]] const link::LinkCounters& link_counters() const { return *counters_; }
  /// Of its log and its replica of the accounts. 0 while it is down.
  [[nodiscard]] std::uint64_t durable_events() const;
  [[nodiscard]] std::uint64_t lives() const { return lives_; }

 private:
  struct Life;
  void start(storage::EventLog* log);
  [[nodiscard]] std::vector<NodeActor> actors(const std::shared_ptr<Life>& life);
  [[nodiscard]] std::vector<NodeActor> client_actors(const std::shared_ptr<Life>& life);
  [[nodiscard]] NodeActor edge_actor(const std::shared_ptr<Life>& life);
  [[nodiscard]] NodeActor site_actor(const std::shared_ptr<Life>& life);
  void die(bool power_lost);
  /// Ends the process `life` by its own decision, after the current message.
  void stop_itself(const std::weak_ptr<Life>& life, const Error& why);
  void poll_list();
  void poll_list_every_second(const std::weak_ptr<Life>& life);
  void apply_pace();
  [[nodiscard]] LinkMaker link_maker();
  /// Of the process that runs now, but for its link and log-writer.
  [[nodiscard]] const std::vector<caf::actor>& running() const;

  NodeWorld& world_;
  NodeParts parts_;
  SimClock clock_;
  MovedBytes moved_;
  home::Revocations revocations_;  ///< A home's record, which is on another disk than its log.
  std::shared_ptr<link::LinkCounters> counters_ = std::make_shared<link::LinkCounters>();
  ComparedClock compared_;
  std::unique_ptr<ListKeeper> lists_;
  std::string edge_domain_;
  Bytes edge_permit_;                        ///< With one, a client is an edge.
  directory::ServiceRecord service_record_;  ///< Of a directory: its file, as of its last death.
  double steady_rate_ = 1;
  bool is_asleep_ = false;
  std::uint64_t lives_ = 0;
  std::shared_ptr<Life> life_;
};

template <class M>
const M* SimNode::machine() const {
  for (const auto& actor : running()) {
    const auto* any = machine_of(actor);
    if (const auto* found = any != nullptr ? any->target(typeid(M)) : nullptr) {
      return static_cast<const M*>(found);
    }
  }
  return nullptr;
}

}  // namespace hearth::sim
