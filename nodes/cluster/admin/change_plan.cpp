#include "nodes/cluster/admin/change_plan.hpp"

#include "actors/replication/group_health.hpp"
#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <set>

namespace hearth::cli::trust {
namespace {

using replication::GoalKind;
using Surveys = std::vector<replication::ClusterSurvey>;

std::set<NodeId> raft_members(const Surveys& surveys) {
  std::set<NodeId> members;
  for (const auto& survey : surveys) {
    const auto group = replication::health_of(survey);
    for (const auto& member : group.members.members) {
      members.insert(member.node);
    }
  }
  return members;
}

/// The nodes that `name` means. A host means its directory, if it has one.
Result<Nodes> nodes_called(const std::string& name, const seal::NodeList& list, bool has_servers) {
  const auto address = parse_server_address(name);
  const auto servers = has_servers ? servers_of(list) : std::vector<ServerEntry>();
  const auto nodes_of = [&list](const ServerEntry& server) {
    return without(list.nodes.get(), without_server(list, server.id()));
  };
  for (const auto& server : servers) {
    if (address && server.address == address.value()) {
      return nodes_of(server);
    }
  }
  auto found = list.nodes.get();
  std::erase_if(found, [&name](const auto& node) { return !is_called(node, name); });
  if (std::ranges::any_of(found, is_directory)) {
    std::erase_if(found, [](const auto& node) { return !is_directory(node); });
  }
  if (found.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("several nodes are called '{}': give the HOST:PORT or the id of one, "
                             "as `hearth cluster nodes` prints them",
                             name)};
  }
  for (const auto& server : servers) {
    if (!without(found, without(found, nodes_of(server))).empty()) {
      return nodes_of(server);
    }
  }
  return found;
}

/// An interrupted change may have removed a directory from the list, and not yet from the groups.
std::set<NodeId> unlisted_voters(const ClusterFacts& facts, const NodeId& joins) {
  auto unlisted = raft_members(facts.surveys);
  std::erase_if(unlisted, [&](const NodeId& id) {
    return id == joins || facts.newest.list.find(id) != nullptr;
  });
  return unlisted;
}

/// The one of `unlisted` that `name` means, or zero. Its host is known only where it was removed.
Result<NodeId> unlisted_voter_called(const std::string& name, const std::set<NodeId>& unlisted,
                                     const ClusterFacts& facts) {
  for (const auto& id : unlisted) {
    if (is_id_of(id, name)) {
      return id;
    }
  }
  auto voters = facts.retired;
  std::erase_if(voters, [&unlisted](const auto& node) { return !unlisted.contains(node.id()); });
  HEARTH_TRY_VALUE(called, nodes_called(name, {0, {}, voters}, facts.has_servers));
  return called.empty() ? NodeId{} : called.front().id();
}

/// Whether `change` repeats a replacement whose old node has left the list. Its host must then not
/// be taken for the super-peer that is left there.
bool repeats_replacement(const NamedChange& change, const ClusterFacts& facts,
                         const ChangePlan& plan) {
  if (change.joining.empty() || !without(change.joining, plan.before).empty()) {
    return false;
  }
  return std::ranges::any_of(without(facts.retired, plan.before), [&](const auto& old) {
    const auto called = nodes_called(change.leaving, {0, {}, {old}}, facts.has_servers);
    return called && !called.value().empty() &&
           (plan.leaving.empty() || (is_directory(old) && !plan.joins.is_zero()));
  });
}

Result<void> find_leaving(const NamedChange& change, const ClusterFacts& facts, ChangePlan& plan) {
  // The root's entries come last, so that no amendment decides which super-peer a server has.
  auto known = without(facts.newest.list.nodes, plan.before);
  known.insert(known.end(), plan.before.begin(), plan.before.end());
  HEARTH_TRY_VALUE(called, nodes_called(change.leaving, {0, {}, without(known, change.joining)},
                                        facts.has_servers));
  plan.leaving = called;
  const auto directory = std::ranges::find_if(called, is_directory);
  const bool is_repeated = directory == called.end() && repeats_replacement(change, facts, plan);
  const auto unlisted = unlisted_voters(facts, plan.joins);
  if (directory != called.end()) {
    plan.leaves = directory->id();
  } else if (called.empty() || is_repeated) {
    HEARTH_TRY_VALUE(voter, unlisted_voter_called(change.leaving, unlisted, facts));
    plan.leaving.clear();
    plan.leaves = voter;
  }
  if (plan.leaves == facts.self) {
    return Error{ErrorCode::value_invalid,
                 "a server cannot retire itself: type this on a server that stays, with --root"};
  }
  if (!plan.leaving.empty() || !plan.leaves.is_zero() || is_repeated) {
    return {};
  }
  std::string listed;
  for (const auto& node : plan.before) {
    listed += "\n  " + node_text(node);
  }
  for (const auto& id : unlisted) {
    listed += fmt::format("\n  the voter {:.8}, which is no longer listed", to_text(id));
  }
  return Error{ErrorCode::not_found, fmt::format("no server has the host or id {}; there are:{}",
                                                 change.leaving, listed)};
}

/// The nodes without the super-peer that a joining server had before it got new keys.
Nodes without_former_super_peer(const Nodes& nodes, const Nodes& joining) {
  auto left = nodes;
  for (const auto& server : servers_of({0, {}, joining})) {
    if (server.super_peer != PublicKeys{}) {
      const auto former =
          without(without(nodes, without_server({0, {}, nodes}, server.id())), joining);
      left = without(left, former);
    }
  }
  return left;
}

Result<void> add_joining(const NamedChange& change, const ClusterFacts& facts, ChangePlan& plan) {
  for (const auto& node : change.joining) {
    const bool is_listed = has_entry(plan.before, node) || has_entry(facts.newest.list.nodes, node);
    if (has_entry(facts.vouched, node) && !is_listed && !change.admits_again) {
      return Error{ErrorCode::already_exists,
                   fmt::format("{} was admitted here, and has since been removed or changed "
                               "elsewhere. Ask the other operator, and give --again if it should "
                               "return",
                               node_text(node))};
    }
    const auto holder = std::ranges::find_if(plan.after, [&node](const auto& each) {
      return each.keys.signing != node.keys.signing && share_an_address(each, node);
    });
    if (holder != plan.after.end()) {
      return Error{ErrorCode::already_exists,
                   fmt::format("another server is listed at {}: if its data is lost, add "
                               "`--replace {:.8}`",
                               to_text(holder->control.front()), to_text(holder->id()))};
    }
    if (!has_entry(plan.after, node)) {
      plan.after = without(plan.after, {node});
      plan.after.push_back(node);
    }
  }
  return {};
}

/// Whether a quorum is left once nobody connects to `leaves` any more.
bool keeps_quorum(const replication::ClusterSurvey& survey, const NodeId& leaves) {
  const auto group = replication::health_of(survey);
  const auto living = std::ranges::count_if(group.each, [&leaves](const auto& each) {
    return each.lives && each.member && each.member->votes && each.report->node != leaves;
  });
  return static_cast<std::size_t>(living) >= group.quorum;
}

/// A directory without a quorum may be cut off from the newest list, so it is no base for the next.
Result<void> check_quorum(const ChangePlan& plan, const Surveys& surveys, bool leaves_first) {
  const std::string remedy =
      ". If a majority is lost for good, see `hearth cluster recover`. To remove a stolen server "
      "now, add --stolen";
  if (surveys.empty()) {
    return Error{ErrorCode::unreachable, "the directory here does not answer: start it" + remedy};
  }
  for (const auto& survey : surveys) {
    if (!replication::health_of(survey).has_quorum() ||
        (leaves_first && !keeps_quorum(survey, plan.leaves))) {
      return Error{ErrorCode::no_quorum,
                   "too few voters take part for this change: start those that are down" + remedy};
    }
    const auto possible = replication::check_goal(survey, {GoalKind::remove, {}, plan.leaves});
    if (plan.joins.is_zero() && !possible && possible.error().code == ErrorCode::no_quorum) {
      return possible;
    }
  }
  return {};
}

void choose_steps(const ClusterFacts& facts, bool is_stolen, bool leaves_first, ChangePlan& plan) {
  const auto interim = interim_nodes(plan.before, plan.after);
  const bool moves_edges = std::ranges::count(facts.signers_of_members, plan.leaves) > 0;
  const bool removes = !plan.leaving.empty();
  if (removes && !is_stolen && (moves_edges || !same_entries(interim, plan.before))) {
    plan.steps.push_back(Step::sign_interim);
  }
  const bool signs = removes || !same_entries(plan.after, plan.before);
  if (signs && (leaves_first || !removes)) {
    plan.steps.push_back(Step::sign_final);
  }
  plan.steps.push_back(Step::change_voters);
  if (signs && !plan.has(Step::sign_final)) {
    plan.steps.push_back(Step::sign_final);
  }
}

}  // namespace

bool ChangePlan::has(Step step) const {
  return std::ranges::find(steps, step) != steps.end();
}

std::vector<replication::MemberGoal> ChangePlan::goals() const {
  std::vector<replication::MemberGoal> all;
  // A replacement skips the groups that the old directory was never a member of.
  if (!joins.is_zero() && !leaves.is_zero()) {
    all.push_back({GoalKind::replace, joins, leaves});
  }
  if (!joins.is_zero()) {
    all.push_back({GoalKind::add, joins, {}});
  }
  if (!leaves.is_zero()) {
    all.push_back({GoalKind::remove, {}, leaves});
  }
  return all;
}

bool is_running_voter(const Surveys& surveys, const NodeId& directory) {
  return std::ranges::any_of(surveys, [&directory](const auto& survey) {
    const auto group = replication::health_of(survey);
    return std::ranges::any_of(group.each, [&directory](const auto& each) {
      return each.report->node == directory && each.member && each.member->votes &&
             (each.lives || each.report->replica);
    });
  });
}

Result<ChangePlan> plan_change(const NamedChange& change, const ClusterFacts& facts) {
  if (std::ranges::count_if(change.joining, is_directory) > 1) {
    return Error{ErrorCode::value_invalid,
                 "the file has several directories: admit them one at a time"};
  }
  ChangePlan plan;
  plan.before = signed_nodes(facts.newest, false);
  const auto directory = std::ranges::find_if(change.joining, is_directory);
  plan.joins = directory == change.joining.end() ? NodeId{} : directory->id();
  if (!change.leaving.empty()) {
    HEARTH_TRY(find_leaving(change, facts, plan));
  }
  plan.after = without(plan.before, plan.leaving);
  if (facts.has_servers) {
    plan.after = without_former_super_peer(plan.after, change.joining);
  }
  HEARTH_TRY(add_joining(change, facts, plan));
  // The new directory cannot be listed beside an old one that has its address.
  const bool leaves_first =
      change.is_stolen || !without(plan.after, interim_nodes(plan.before, plan.after)).empty();
  // A voter that has moved, or was removed by mistake, may be the one that the quorum lacks.
  const bool is_new = !plan.joins.is_zero() && facts.newest.list.find(plan.joins) == nullptr &&
                      !raft_members(facts.surveys).contains(plan.joins);
  if (!change.is_stolen && (is_new || !plan.leaves.is_zero())) {
    HEARTH_TRY(check_quorum(plan, facts.surveys, leaves_first));
  }
  plan.is_running_voter = is_running_voter(facts.surveys, plan.leaves);
  plan.loses_quorum = leaves_first && std::ranges::any_of(facts.surveys, [&](const auto& survey) {
                        return !keeps_quorum(survey, plan.leaves);
                      });
  const auto members = raft_members(facts.surveys);
  std::ranges::copy_if(plan.after, std::back_inserter(plan.without_vote), [&](const auto& node) {
    return is_directory(node) && node.id() != plan.joins && !members.empty() &&
           !members.contains(node.id());
  });
  choose_steps(facts, change.is_stolen, leaves_first, plan);
  return plan;
}

}  // namespace hearth::cli::trust
