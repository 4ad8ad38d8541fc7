#include "nodes/cluster/admin/server_change.hpp"

#include "nodes/cluster/admin/change_signer.hpp"
#include "nodes/cluster/admin/last_export.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {
namespace {

using trust::ChangePlan;
using trust::ClusterFacts;
using trust::Step;

/// An election, or the start of the directory here, ends within this time.
constexpr Millis election_timeout{10'000};
/// For a new directory to start and find itself in the list.
constexpr Millis start_timeout{60'000};
/// An edge renews its permit within seconds. One that has vanished never does.
constexpr Millis renewal_timeout{20'000};

/// `not_found`: the new node list has not reached the directory's replicas yet.
bool is_worth_a_retry(ErrorCode code) {
  return kind_of(code) == ErrorKind::transient || code == ErrorCode::not_found;
}

Result<void> change_voters(const LocalDirectory& directory, const ChangePlan& plan) {
  const auto joins = std::ranges::find(plan.after, plan.joins, &seal::ListedNode::id);
  if (joins != plan.after.end()) {
    write_stderr(fmt::format(
        "Waiting until the {} runs with these keys and has copied the accounts. You can interrupt "
        "this, and repeat the command later.\n",
        trust::node_text(*joins)));
  }
  for (const auto& goal : plan.goals()) {
    const auto deadline = steady_now() + (plan.joins.is_zero() ? election_timeout : start_timeout);
    const auto& port = *directory.port;
    auto reached = port.reach(directory.data, goal);
    while (!reached && is_worth_a_retry(reached.error().code) && port.wait_to_retry(deadline)) {
      reached = port.reach(directory.data, goal);
    }
    if (!reached && reached.error().code == ErrorCode::wrong_role) {
      return reached;  // Its log is from before a recovery, which no repetition changes.
    }
    if (!reached) {
      return Error{reached.error().code,
                   fmt::format("{}; check that the directories run and reach each other's ports, "
                               "then repeat this command",
                               reached.error().detail)};
    }
  }
  return {};
}

/// Edges with a join token ask another directory for a permit when the interim list reaches them.
void await_renewed_permits(const LocalDirectory& directory, const NodeId& leaves) {
  const auto depends = [&leaves](const fleet::KnownEdge& each) {
    return each.renews_itself && !each.is_forgotten && each.issuer == leaves;
  };
  const auto deadline = steady_now() + renewal_timeout;
  while (directory.can_keep_members() &&
         std::ranges::any_of(known_edges(directory.data).edges, depends) &&
         directory.port->wait_to_retry(deadline)) {
  }
}

/// Who is cut off, apart from the edges that `choose_edges` names.
std::string consequences_text(const ChangePlan& plan, const ClusterFacts& facts, bool is_stolen,
                              bool keeps_members) {
  std::string text;
  if (plan.is_running_voter) {
    text += "The directory that leaves is a running voter.\n";
  }
  for (const auto& node : plan.without_vote) {
    text += fmt::format("The {} has no vote: repeat its `admit`, or retire it.\n",
                        trust::node_text(node));
  }
  if (plan.loses_quorum) {
    text +=
        "The other voters are no majority, so accounts cannot change until enough of them run "
        "again, or you use `hearth cluster recover`.\n";
  }
  for (const auto& node : plan.leaving) {
    const auto succeeds = [&node](const auto& each) { return trust::share_an_address(each, node); };
    if (trust::is_directory(node) && std::ranges::none_of(plan.after, succeeds)) {
      text += fmt::format(
          "{1}A household that knows no other server than {0} must start once with --join and a "
          "current invitation.\n",
          node.control.front().host,
          facts.has_servers ? "Phones can no longer connect through that server, so take it out of "
                              "the domain's DNS records.\n"
                            : "");
    }
  }
  const auto with_new_keys = trust::signed_nodes(facts.newest, facts.has_servers);
  for (const auto& node : trust::without(facts.newest.list.nodes, plan.before)) {
    const bool is_of_server = trust::has_entry(with_new_keys, node);
    if (!trust::has_keys(plan.leaving, node) && (is_stolen || (!is_of_server && !keeps_members))) {
      text += fmt::format(
          "No root key has signed {}, so it returns only {}.\n", trust::node_text(node),
          is_of_server ? "if it is your server's, and you restart that" : "with a join token");
    }
  }
  return text;
}

/// A stolen node leaves whether or not its edges have fetched their new permits.
Result<void> keep_edges(const LocalDirectory& directory, const ChangePlan& plan,
                        const std::vector<fleet::KnownEdge>& edges, bool is_stolen) {
  auto kept = sign_edges(directory.data, {0, {}, plan.after}, edges);
  if (!kept && is_stolen) {
    write_stderr("warning: " + kept.error().detail + "\n");
    return {};
  }
  return kept;
}

/// Execution takes the steps of a plan that the operator has seen.
struct Execution {
  const LocalDirectory& directory;
  const ServerChange& change;
  const ClusterFacts& facts;
  const ChangePlan& plan;
  const ChangeSigner& signer;
  trust::Nodes expected = plan.before;  ///< What the newest list must have at the next step.

  /// The key must not sign what somebody else has added since the plan was shown.
  [[nodiscard]] Result<SignedList> unchanged_list() const {
    auto newest = directory.newest_list();
    if (!trust::same_entries(trust::signed_nodes(newest, false), expected)) {
      return Error{ErrorCode::change_under_way,
                   "somebody else has changed the node list meanwhile: repeat this command"};
    }
    return newest;
  }

  [[nodiscard]] Result<void> put_in_force(const trust::Nodes& nodes) {
    HEARTH_TRY_VALUE(newest, unchanged_list());
    auto list = signer.sign(newest, nodes);
    if (!list) {
      // A repeated command has used up the request's interim list.
      const bool is_in_force =
          !change.offline.empty() && nodes != plan.after && trust::same_entries(nodes, expected);
      return is_in_force ? Result<void>() : list.error();
    }
    newest.list.nodes = trust::without(newest.list.nodes, plan.leaving);
    expected = nodes;
    return directory.publish(std::move(list.value()),
                             change.named.is_stolen ? std::nullopt : std::optional(newest));
  }

  [[nodiscard]] Result<void> take(Step step) {
    if (step == Step::change_voters) {
      return change_voters(directory, plan);
    }
    const bool is_interim = step == Step::sign_interim;
    auto done =
        put_in_force(is_interim ? trust::interim_nodes(plan.before, plan.after) : plan.after);
    if (done && is_interim) {
      await_renewed_permits(directory, plan.leaves);
    } else if (done && !plan.leaving.empty()) {
      write_stderr(fmt::format(
          "The {} {}. Stop it if it still runs.\n", trust::node_text(plan.leaving.front()),
          plan.leaves.is_zero() ? "is no longer listed" : "no longer replicates the accounts"));
    }
    return done;
  }

  [[nodiscard]] Result<void> run() {
    HEARTH_TRY(trust::record_retired(directory.folder, plan.leaving));
    for (const auto step : plan.steps) {
      HEARTH_TRY(take(step));
      HEARTH_TRY(
          trust::record_nodes(directory.folder, expected, facts.vouched, change.named.joining));
    }
    HEARTH_TRY(unchanged_list());
    return {};
  }
};

}  // namespace

Result<trust::Nodes> change_servers(const LocalDirectory& directory, const ServerChange& change) {
  const auto deadline = steady_now() + election_timeout;
  ClusterFacts facts;
  const auto plan_with_fresh_facts = [&]() -> Result<ChangePlan> {
    HEARTH_TRY_VALUE(fresh, directory.facts());
    facts = std::move(fresh);
    return trust::plan_change(change.named, facts);
  };
  auto planned = plan_with_fresh_facts();
  while (!planned && kind_of(planned.error().code) == ErrorKind::transient &&
         directory.port->wait_to_retry(deadline)) {
    planned = plan_with_fresh_facts();
  }
  HEARTH_TRY(planned);
  const auto& plan = planned.value();
  const auto& newest = facts.newest;
  const bool signs = plan.has(Step::sign_final);
  if (signs) {
    write_stderr(fmt::format(
        "The node list of {} changes:\n{}{}", directory.cluster.name,
        trust::change_text(plan.before, plan.after, facts.vouched),
        consequences_text(plan, facts, change.named.is_stolen, directory.can_keep_members())));
  }
  if (!signs) {
    write_stderr("The node list needs no change.\n");
    if (!plan.leaves.is_zero()) {
      write_stderr(fmt::format("The voter {:.8}, which is no longer listed, leaves the groups.\n",
                               to_text(plan.leaves)));
    }
  } else if (!plan.leaves.is_zero() && !exports::read_last_export(directory.data)) {
    write_stderr("If the directory that leaves exports the accounts, move that timer.\n");
  }
  Result<ChangeSigner> signer = ChangeSigner();
  // A rehearsal needs no key, but one that is given must be one that the real command would take.
  if (signs && (!change.is_dry_run || !change.root.empty())) {
    signer = change.offline.empty()
                 ? ChangeSigner::with_key(directory, change.root, newest)
                 : ChangeSigner::with_request(directory, change.offline, newest, plan);
  }
  HEARTH_TRY(signer);
  HEARTH_TRY_VALUE(
      edges, change.named.leaving.empty()
                 ? std::vector<fleet::KnownEdge>()
                 : choose_edges(known_edges(directory.data), {0, {}, plan.after}, change.edges));
  if (change.is_dry_run) {
    return plan.after;
  }
  const bool is_plain = plan.leaving.empty() && trust::without(plan.before, facts.vouched).empty();
  if (signs && !is_plain && !change.confirm()) {
    return Error{ErrorCode::value_invalid, "nothing was changed: --yes confirms this plan"};
  }
  HEARTH_TRY(keep_edges(directory, plan, edges, change.named.is_stolen));
  HEARTH_TRY(Execution{directory, change, facts, plan, signer.value()}.run());
  return plan.after;
}

}  // namespace hearth::cli
