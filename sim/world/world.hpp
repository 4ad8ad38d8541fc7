#pragma once
// A whole Hearth in one thread on virtual time: every node of a topology, the network between them,
// and all chance from one seed.

#include "sim/disk/disk_faults.hpp"
#include "sim/drill/nodes.hpp"
#include "sim/drill/profile.hpp"
#include "sim/random.hpp"
#include "sim/world/engine.hpp"
#include "sim/world/entropy.hpp"
#include "sim/world/light_seal.hpp"
#include "sim/world/member_operator.hpp"
#include "sim/world/message_filters.hpp"
#include "sim/world/network.hpp"
#include "sim/world/node.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/trace.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sim {

struct WorldOptions {
  std::uint64_t seed = 1;
  drill::Topology topology;
  std::size_t files_per_home = 20;
  std::uint64_t bytes_per_file = std::uint64_t{1} << 20U;
  NodeLimits limits;
  std::uint32_t groups = groups_founded;  ///< Of accounts.
  /// Every log in memory, but for the first `rocks_homes` homes and all of the service.
  bool rocks = true;
  /// Channels and streams sealed in earnest. By default one seed in ten is; the others spend a
  /// hundredth of the time on it, and notice faults as well.
  std::optional<bool> real_seal;
  drill::Profile profile;  ///< What messages and syncs cost every machine.
  /// Above zero, the node list is delegated and the directories renew it for this long.
  Millis list_lease{0};
  std::uint32_t folders = 0;  ///< As in `drill::SimSettings`, and so is the next.
  std::uint32_t households = 0;
  std::uint32_t lans = 0;  ///< At most 250. Homes and clients are drawn into them.
  /// The last homes are in households of their own, whose clients the topology does not count.
  std::uint32_t dormant_homes = 0;
};

/// An address has no slashes.
[[nodiscard]] std::string host_name_of(const drill::Node& node);
/// The entry of the node list for a directory or super-peer.
[[nodiscard]] seal::ListedNode listed(const drill::Node& node, const seal::Identity& identity);

/// A family: its clients, the first of which opens its account, and its homes.
struct Household {
  std::string account;
  NodeId founder;           ///< The device that opens it: for good, whatever becomes of its keys.
  seal::Identity recovery;  ///< Its signing key is the account's recovery key.
  std::vector<SimNode*> clients;
  std::vector<SimNode*> homes;
  bool is_away = false;  ///< Its homes are the dormant ones.
};

/// One at a time in a process: libsodium's random source is the process's.
class World final {
 public:
  /// Nothing runs yet. `observer` outlives the world.
  World(const WorldOptions& options, Observer& observer);
  World(const World&) = delete;
  World& operator=(const World&) = delete;
  ~World();

  [[nodiscard]] Engine& engine() { return engine_; }
  [[nodiscard]] Network& network() { return network_; }
  [[nodiscard]] MessageFilters& filters() { return filters_; }
  [[nodiscard]] Trace& trace() { return trace_; }
  /// Null unless it is set, which is done before anything boots.
  [[nodiscard]] std::shared_ptr<SimStore>& store() { return node_world_.store; }
  /// The `count` of each `ca.outage` that lasts.
  [[nodiscard]] std::multiset<std::uint32_t>& ca_outages() { return ca_outages_; }
  [[nodiscard]] const drill::Topology& topology() const { return options_.topology; }
  [[nodiscard]] const NodeLimits& limits() const { return options_.limits; }
  [[nodiscard]] std::uint32_t groups() const { return options_.groups; }
  /// Of a machine without faults.
  [[nodiscard]] ServiceTimes service_times(drill::Role role) const;
  [[nodiscard]] DiskTimes disk_times() const;
  [[nodiscard]] Random fork(std::string_view label) const { return random_.fork(label); }

  [[nodiscard]] std::vector<std::unique_ptr<SimNode>>& nodes() { return nodes_; }
  [[nodiscard]] const std::vector<SimNode*>& nodes(drill::Role role) { return by_role_[role]; }
  /// Null: no such node.
  [[nodiscard]] SimNode* find(std::string_view name);
  [[nodiscard]] SimNode* find(const NodeId& id);
  /// The directory that leads `group`, as the first that runs and knows says. Null: nobody knows.
  [[nodiscard]] SimNode* leader_of(GroupId group);
  [[nodiscard]] std::vector<Household>& households() { return households_; }
  [[nodiscard]] const Household& household_of(const SimNode& node) const;
  /// Empty until `send_owners_away`.
  [[nodiscard]] const std::vector<Household>& away_households() const { return away_; }

  void boot_all();
  /// Switches the owners of the dormant homes off for good. They are no longer among `nodes`, nor
  /// their households among `households`.
  void send_owners_away();
  /// The operator puts a new machine with new keys in the place of a directory or super-peer that
  /// is down: it has an empty disk, and a directory replaces the old one in every group. Starts it.
  void replace(SimNode& node);
  /// Runs until every lost directory is replaced, or for `patience`, and what is listed then has
  /// reached everybody: whether all are replaced.
  bool operator_finishes(Millis patience);
  /// Somebody begins afresh on a device of people: it starts with new keys and an empty disk.
  void begin_afresh(SimNode& client);
  /// The operator strikes a node from the node list; its process goes on.
  void strike(const SimNode& node);
  /// The node list as it should be.
  [[nodiscard]] const seal::NodeList& list() const { return list_; }
  /// The operator signs `list` with the next serial. It is good for its usual time, plus `longer`.
  [[nodiscard]] Bytes sign_list(seal::NodeList list, Millis longer = Millis{0});
  /// The seed of the operator's root key.
  [[nodiscard]] const seal::SecretKey& root() const { return root_; }
  /// The operator copies `signed_list` to one server after the other, within a second.
  void roll_out(const Bytes& signed_list);
  /// The operator signs `list()` again and rolls it out.
  void publish_list();
  /// The operator stops all directories and lists new machines in the place of all but `survivor`,
  /// which may be null. They stay down. What was acknowledged may be lost from here on. The machine
  /// `left_behind` is only unlisted, and keeps its keys and its disk.
  void replace_directories(const SimNode* survivor, const SimNode* left_behind);
  /// Starts the directories after `replace_directories`, and adds the others to `voter`'s groups.
  void rebuild_directories(const SimNode& voter);
  /// The operator lists a directory that is down, starts it, and adds it to the groups unless the
  /// command refuses it. With `is_emptied`, it first leaves the list and gets a new folder.
  void readmit(SimNode& directory, bool is_emptied);
  [[nodiscard]] bool has_lost_history() const { return has_lost_history_; }
  /// Since when.
  [[nodiscard]] const std::map<const SimNode*, Instant>& struck() const { return struck_; }
  /// As the machine's supervisor does: a node whose process ended by itself starts again after a
  /// while, and after a longer one the next time, unless it is told to stay down.
  void keep_down(SimNode& node) { stay_down_.insert(&node); }
  void let_start(SimNode& node) { stay_down_.erase(&node); }

  /// Runs until `done` or `end`; says whether it was done.
  bool run_until(Instant end, const std::function<bool()>& done);
  void run_for(std::chrono::nanoseconds time);

  /// Processes that ended by themselves or could not start, and why.
  struct Failure {
    Instant at;
    std::string node;
    Error why;
  };
  [[nodiscard]] const std::vector<Failure>& failures() const { return failures_; }

 private:
  void add_nodes();
  void found_households();
  [[nodiscard]] std::uint32_t homes_in_use() const;
  void on_failed(const std::string& node, const Error& why);
  [[nodiscard]] seal::Identity draw_identity();
  /// Makes `node` a new machine with new keys, and adds these to `list_`.
  void enlist_anew(SimNode& node);
  [[nodiscard]] Bytes download_list(HostId from, const seal::NodeList& known);
  /// Of a list that is signed now.
  [[nodiscard]] WallTime end_of_list() const;
  void strike(const NodeId& id);
  bool order(const replication::OperatorOrder& order, const MemberOperator::Answered& answered);

  WorldOptions options_;
  Random random_;
  std::optional<LightSeal> light_seal_;
  Entropy entropy_;
  Trace trace_;
  Engine engine_;
  Network network_;
  MessageFilters filters_;
  NodeWorld node_world_;
  Random keys_;
  seal::SecretKey root_;
  seal::NodeList list_;
  seal::SignedListBytes signed_list_;  ///< The one that was rolled out last.
  bool has_lost_history_ = false;
  Instant listed_at_{};  ///< When the list was signed last.
  std::map<const SimNode*, Instant> struck_;
  MemberOperator operator_;
  std::size_t asked_last_ = 0;  ///< Of the nodes, by the operator.
  std::vector<std::unique_ptr<SimNode>> nodes_;
  std::map<std::string, SimNode*, std::less<>> by_name_;
  std::map<NodeId, SimNode*> by_id_;
  std::map<drill::Role, std::vector<SimNode*>> by_role_;
  std::vector<Household> households_;
  std::vector<Household> away_;  ///< Their numbers follow those of `households_`.
  std::vector<std::unique_ptr<SimNode>> away_owners_;
  std::map<const SimNode*, std::size_t> household_by_node_;
  std::set<const SimNode*> stay_down_;
  std::map<std::string, unsigned> restarts_;
  std::vector<Failure> failures_;
  std::multiset<std::uint32_t> ca_outages_;
};

}  // namespace hearth::sim
