#pragma once

#include "actors/directory/service_view.hpp"
#include "actors/fleet/roster_machine.hpp"
#include "actors/health/cluster_findings.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <atomic>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace hearth::cli {

/// Roster runs a server's `RosterMachine`, and does its blocking work on a thread of its own: it
/// looks at the disk, and stores a directory's edges or an edge's new permit. It also refills the
/// disk reserve. Pass `actor()` to `process.start`, and stop the process before this ends.
class Roster {
 public:
  struct Edge {
    std::filesystem::path permit_file = {};
    edge::EdgeService service = {};
    bool has_join_token = false;
    std::function<void(Bytes)> take_permit = {};  ///< Called once the file has it.
  };

  /// A directory gives its `view`, and an edge its `edge`. Super-peers and edges give their `load`,
  /// which is called on the roster's thread.
  Roster(NodeProcess& process, std::shared_ptr<directory::ServiceView> view, Edge edge,
         std::function<fleet::ServerLoad()> load = {});

  [[nodiscard]] NodeActor actor();
  /// Of a directory: a cause and a remedy for each refused edge and each full disk. Any thread.
  [[nodiscard]] std::vector<std::string> findings() const;
  /// Likewise for each server that has served users badly for a minute.
  [[nodiscard]] std::vector<std::string> failing_servers() const;
  /// Likewise for each server that keeps restarting.
  [[nodiscard]] std::vector<std::string> restarting_servers() const;
  [[nodiscard]] health::DrainFindings drains() const;
  [[nodiscard]] fleet::RosterState state() const;  ///< Any thread.

 private:
  void look();
  [[nodiscard]] fleet::ServerLoad own_load();
  [[nodiscard]] std::vector<std::string> servers_with(bool fleet::ServerLoad::*flag,
                                                      bool is_own_set, const char* problem) const;
  void keep_edges(const fleet::RosterState& shown, fleet::RosterFacts& facts);
  void keep_permit(const fleet::RosterState& shown);

  NodeProcess& process_;
  std::shared_ptr<directory::ServiceView> view_;
  Edge edge_;
  std::function<fleet::ServerLoad()> load_;
  bool is_of_server_;        ///< The process belongs to a `hearth serve`.
  fleet::KnownEdges saved_;  ///< What the file has.
  Bytes last_permit_;
  std::uint32_t groups_ = process_.membership().groups;
  std::uint64_t term_ = 0;
  Instant served_well_at_ = steady_now();
  std::atomic<bool> fails_users_ = false;
  std::atomic<bool> keeps_restarting_ = false;
  ActorInput<fleet::RosterFacts> input_;
  mutable std::mutex mutex_;
  fleet::RosterState state_;
  std::jthread thread_;
};

/// For an edge whose permit has ended: asks the directories for one that the operator has signed
/// anew, for up to 3 s. Call it before `process.start`. Returns no bytes if there is none.
[[nodiscard]] Bytes fetch_permit(const NodeProcess& process);

/// Asks a directory for a Raft term of the cluster, for up to 3 s. Returns 0 if none tells.
[[nodiscard]] std::uint64_t ask_for_term(const seal::NodeList& nodes);

}  // namespace hearth::cli
