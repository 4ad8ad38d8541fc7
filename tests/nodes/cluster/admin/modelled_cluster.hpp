#pragma once

#include "actors/link/node_list_gossip.hpp"
#include "actors/raft/quorum.hpp"
#include "nodes/cluster/admin/local_directory.hpp"
#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/cluster/admin/server_entry.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <optional>
#include <vector>

namespace hearth::cli::modelled {

/// A machine with a directory and a super-peer.
struct ModelledServer {
  ServerEntry entry;
  seal::Identity directory;
  std::filesystem::path folder;
  std::filesystem::path data;
  bool runs = true;
  bool is_lost = false;        ///< The cluster was recovered or restored without it.
  replication::Term term = 0;  ///< The last one that it has seen as a member.

  [[nodiscard]] const std::string& host() const { return entry.address.host; }
};

/// What the servers have agreed on. Lists spread at once, and there is one Raft group.
struct ModelledState {
  std::deque<ModelledServer> servers;
  SignedList in_force;
  std::vector<SigningKey> roots;
  replication::Configuration members;
  replication::Term term = 1;
  bool is_offline = false;  ///< The machine at which the command is typed.
  int calls_left = -1;      ///< The command is interrupted after so many changes, or never.

  /// The link's own machine decides whether the servers take it.
  void offer(const Bytes& signed_list) {
    link::NodeListGossip gossip(roots, in_force.bytes, in_force.list.version());
    if (auto taken = gossip.adopt(signed_list)) {
      in_force = {gossip.signed_list(), std::move(taken.value())};
    }
  }

  [[nodiscard]] bool is_listed(const ModelledServer& server) const {
    return std::ranges::count(in_force.list.nodes.get(), server.directory.keys,
                              &seal::ListedNode::keys) > 0;
  }
  [[nodiscard]] bool takes_part(const ModelledServer& server) const {
    return server.runs && is_listed(server);
  }
  [[nodiscard]] bool votes(const ModelledServer& server) const {
    return members.is_voter(server.directory.id);
  }
  [[nodiscard]] bool has_quorum() const {
    const auto living = std::ranges::count_if(
        servers, [this](const auto& each) { return takes_part(each) && votes(each); });
    return static_cast<std::size_t>(living) >= replication::majority(members.voters());
  }
};

/// ModelledCluster answers the commands from a `ModelledState`, and changes its voters by the
/// steps that the real planner chooses.
class ModelledCluster final : public ClusterPort {
 public:
  explicit ModelledCluster(ModelledState& state) : state_(state) {}

  [[nodiscard]] SignedList refresh(SignedList known, const Cluster& /*cluster*/,
                                   const std::filesystem::path& /*folder*/) const override {
    const bool is_reached = std::ranges::any_of(known.list.nodes.get(),
                                                [this](const auto& node) { return answers(node); });
    return is_reached && supersedes(state_.in_force, known) ? state_.in_force : known;
  }

  [[nodiscard]] bool answers(const seal::ListedNode& node) const override {
    return !state_.is_offline && std::ranges::any_of(state_.servers, [&](const auto& each) {
      return state_.takes_part(each) && each.host() == node.control.front().host;
    });
  }

  [[nodiscard]] std::vector<replication::ClusterSurvey> survey(
      const std::filesystem::path& data) const override {
    const auto self = std::ranges::find(state_.servers, data, &ModelledServer::data);
    if (self == state_.servers.end() || !self->runs) {
      return {};
    }
    replication::ClusterSurvey found{self->directory.id, {}};
    bool needs_leader = state_.has_quorum();
    for (const auto& each : state_.servers) {
      const auto& id = each.directory.id;
      if (!state_.is_listed(each) && state_.members.find(id) == nullptr) {
        continue;
      }
      auto& report = found.directories.emplace_back(
          replication::DirectoryReport{id, state_.is_listed(each) ? "eu" : "", {}});
      if (state_.takes_part(each)) {
        report.replica = replica_of(each, state_.votes(each) && std::exchange(needs_leader, false));
      }
    }
    return {found};
  }

  [[nodiscard]] Result<void> reach(const std::filesystem::path& data,
                                   const replication::MemberGoal& goal) const override {
    if (const auto open = groups_to_change(survey(data), goal); !open) {
      const auto code = open.error().code;
      const bool is_done = goal.kind == replication::GoalKind::add
                               ? code == ErrorCode::already_exists
                               : code == ErrorCode::not_found;
      return is_done ? Result<void>() : open.error();
    }
    while (true) {
      HEARTH_TRY_VALUE(step, replication::next_step(survey(data).at(0), goal));
      const auto* proposal = std::get_if<replication::ProposeMembers>(&step);
      if (proposal == nullptr) {
        return std::holds_alternative<replication::GoalReached>(step)
                   ? Result<void>()
                   : Error{ErrorCode::outcome_unknown, "nothing moves"};
      }
      state_.members = proposal->change.members;
      HEARTH_TRY(go_on());
    }
  }

  [[nodiscard]] Result<void> spread(const LocalDirectory& /*directory*/,
                                    const SignedList& list) const override {
    state_.offer(list.bytes);
    return go_on();
  }

  [[nodiscard]] bool wait_to_retry(Instant /*deadline*/) const override { return false; }

 private:
  [[nodiscard]] Result<void> go_on() const {
    return --state_.calls_left == 0 ? Error{ErrorCode::stopping, "interrupted"} : Result<void>();
  }

  [[nodiscard]] replication::ReplicaDescribed replica_of(const ModelledServer& server,
                                                         bool leads) const {
    constexpr replication::Index last = 100;
    replication::ReplicaDescribed replica;
    replica.recalled = true;
    const bool is_member = state_.members.find(server.directory.id) != nullptr;
    replica.term = is_member ? state_.term : server.term;
    replica.last_index = replica.committed = replica.term == 0 ? 0 : last;
    replica.members = is_member ? state_.members : replication::Configuration{};
    replica.members_index = is_member ? 1 : 0;
    replica.role = leads ? replication::RaftRole::leader : replication::RaftRole::follower;
    for (const auto& each : state_.servers) {
      if (leads && &each != &server && state_.members.find(each.directory.id) != nullptr) {
        replica.followers.push_back({each.directory.id, last, state_.takes_part(each) ? 0 : 9000U});
      }
    }
    return replica;
  }

  ModelledState& state_;
};

}  // namespace hearth::cli::modelled
