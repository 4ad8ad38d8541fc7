#include "nodes/cli/cluster_check.hpp"
#include "nodes/cli/cluster_text.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cli/support/commands.hpp"
#include "nodes/cli/trust/root_commands.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <optional>
#include <poll.h>
#include <set>
#include <string>
#include <vector>

namespace hearth::cli {
namespace {

struct ClusterFlags {
  std::string data;
  bool json = false;
  bool dry_run = false;
  bool yes = false;
  std::string joins;   ///< As people name it; of `add` and `replace`.
  std::string leaves;  ///< Of `remove` and `replace`.
  std::vector<std::string> kept_edges;
  std::string reason;
};

using Surveys = std::vector<replication::ClusterSurvey>;

/// A region that `hearth serve` made up tells the operator nothing.
void name_by_hosts(Surveys& surveys, const seal::NodeList& list) {
  for (auto& survey : surveys) {
    for (auto& report : survey.directories) {
      const auto* node = list.find(report.node);
      if (node != nullptr && report.region.starts_with("site-")) {
        report.region = host_of(*node, list);
      }
    }
  }
}

/// Of `surveys`, which outlive it.
ClusterHealth health_of(const Surveys& surveys) {
  ClusterHealth health;
  for (const auto& survey : surveys) {
    health.push_back(replication::health_of(survey));
  }
  return health;
}

/// A directory that `list` omits hears nobody, so by its own account all others would be lost.
std::optional<std::string> removal_finding(const Surveys& surveys, const seal::NodeList& list) {
  if (list.nodes.empty() || list.find(surveys.front().self) != nullptr) {
    return std::nullopt;
  }
  const auto listed = std::ranges::find(list.nodes, Role::directory, &seal::ListedNode::role);
  return fmt::format(
      "this directory is no longer in the node list, so it cannot see the cluster: it was retired "
      "or replaced. Stop it, and repeat this command on a listed server{}",
      listed == list.nodes.end() ? "" : ", such as " + host_of(*listed, list));
}

Result<ExitCode> status(const ClusterFlags& flags) {
  const auto client = ClusterClient::find(flags.data);
  auto surveys = client ? client.value().survey_all() : client.error();
  if (!surveys) {
    return surveys.error();
  }
  if (const auto known = newest_list_at(client.value().folders().front().string(), "");
      known && !flags.json) {
    name_by_hosts(surveys.value(), known.value().nodes.list);
    if (const auto removed = removal_finding(surveys.value(), known.value().nodes.list)) {
      write_stderr("warning: " + *removed + "\n");
    }
  }
  const auto cluster = health_of(surveys.value());
  fmt::print("{}", flags.json ? status_json(cluster) + "\n" : status_table(cluster));
  return ExitCode::ok;
}

/// Super-peers that were started together with the directory get a moment to connect to it.
Result<ClusterCheck> lasting_check(const ClusterClient& client) {
  constexpr int looks_max = 10;
  constexpr int look_pause_ms = 200;
  auto found = ClusterCheck::ask_directory(client);
  for (int look = 0; look < looks_max && found && !found.value().problems.empty(); ++look) {
    ::poll(nullptr, 0, look_pause_ms);
    found = ClusterCheck::ask_directory(client);
  }
  return found;
}

/// An `admit` that was interrupted leaves a directory listed that protects nothing.
void warn_of_non_members(const ClusterHealth& cluster, std::vector<std::string>& warnings) {
  for (const auto& each : cluster.front().each) {
    const auto is_member = [&each](const auto& group) {
      return group.members.members.empty() || group.members.find(each.report->node) != nullptr;
    };
    if (std::ranges::none_of(cluster, is_member)) {
      warnings.push_back(fmt::format(
          "directory {} is listed, but holds no accounts: repeat its `hearth cluster admit`, or "
          "retire it",
          replication::label_of(*each.report)));
    }
  }
}

Result<ExitCode> check(const ClusterFlags& flags) {
  const auto client = ClusterClient::find(flags.data);
  const auto asked = client ? lasting_check(client.value()) : client.error();
  const auto surveys = asked ? client.value().survey_all() : asked.error();
  if (!surveys) {
    return surveys.error();
  }
  const auto cluster = health_of(surveys.value());
  auto found = asked.value();
  found.add(ClusterCheck::probe(client.value(), found.problems.empty()));
  if (const auto removed = removal_finding(surveys.value(), found.nodes)) {
    fmt::print("{}\n", flags.json ? json_object({{"healthy", json_bool(false)},
                                                 {"hasQuorum", json_bool(false)},
                                                 {"findings", json_array({json_text(*removed)})},
                                                 {"warnings", json_array({})}})
                                  : "- " + *removed);
    return ExitCode::degraded;
  }
  warn_of_non_members(cluster, found.warnings);
  std::vector<std::string> others;
  for (const auto& problem : found.problems) {
    others.push_back(problem.text);
  }
  const auto text = flags.json ? check_json(cluster, others, found.warnings) + "\n"
                               : check_text(cluster, others, found.warnings);
  fmt::print("{}", with_hosts(text, found.nodes));
  return findings_of(cluster, others).empty() ? ExitCode::ok : ExitCode::degraded;
}

// ---- copied folders ----

/// A voter that does not answer may be the only one that has an acknowledged change.
Result<void> check_all_answer(const replication::GroupHealth& group) {
  for (const auto& each : group.each) {
    if (each.member && each.member->votes && !each.report->replica) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("directory {} does not answer, and may have changes that the "
                               "copies lack: start it. If it is lost for good, give --yes",
                               replication::label_of(*each.report))};
    }
  }
  return {};
}

/// Has the copies of each group elect the voter with the newest log, so no folder loses a change.
Result<ExitCode> confirm_move(const ClusterFlags& flags) {
  constexpr int looks_max = 40;  // 20 s outlast an election on the slowest line.
  constexpr int look_pause_ms = 500;
  HEARTH_TRY_VALUE(client, ClusterClient::find(flags.data));
  for (int look = 0; look < looks_max; ++look, ::poll(nullptr, 0, look_pause_ms)) {
    HEARTH_TRY_VALUE(surveys, client.survey_all());
    bool waits = false;
    for (const auto& group : health_of(surveys)) {
      if (const auto* nominee = replication::nominee_of(group)) {
        HEARTH_TRY(flags.yes ? Result<void>() : check_all_answer(group));
        HEARTH_TRY(client.survey(nominee->replica->group, nominee->node));
        waits = true;
      }
    }
    if (waits) {
      continue;
    }
    if (look > 0) {
      note_change(client.folders().front(), "confirm-move", "lets copied directories vote",
                  flags.reason);
    }
    const auto* said = look > 0 ? "done" : "nothing to do";
    fmt::print("{}\n", flags.json ? json_object({{"confirmed", json_bool(look > 0)}}) : said);
    return ExitCode::ok;
  }
  return Error{ErrorCode::no_quorum, "no leader was elected: see `hearth cluster check`"};
}

// ---- members ----

using replication::GoalKind;
using replication::MemberGoal;

/// Who is a member in some groups alone is found in the first that has it.
Result<NodeId> resolve(const Surveys& surveys, std::string_view name, bool wants_member) {
  for (const auto& survey : surveys) {
    auto found = replication::resolve(survey, name, wants_member);
    if (found &&
        (!wants_member || replication::health_of(survey).members.find(found.value()) != nullptr)) {
      return found;
    }
  }
  return replication::resolve(surveys.front(), name, wants_member);
}

/// A directory that is made anew at the same address takes the old one's place in the node list,
/// so the old one has no region to be named by. It is the one unlisted member of the groups in
/// which `joins` has no vote yet. Returns `joins` if there is none, or more than one.
NodeId unlisted_predecessor(const Surveys& surveys, const NodeId& joins) {
  std::set<NodeId> unlisted;
  for (const auto& group : health_of(surveys)) {
    for (const auto& each : group.each) {
      if (each.member && each.report->region.empty() && !group.members.is_voter(joins)) {
        unlisted.insert(each.report->node);
      }
    }
  }
  return unlisted.size() == 1 ? *unlisted.begin() : joins;
}

Result<MemberGoal> goal_of(GoalKind kind, const ClusterFlags& flags, const Surveys& surveys) {
  MemberGoal goal{kind, {}, {}};
  if (kind != GoalKind::remove) {
    const auto joins = resolve(surveys, flags.joins, false);
    if (!joins) {
      return joins.error();
    }
    goal.joins = joins.value();
  }
  if (kind != GoalKind::add) {
    const auto leaves = resolve(surveys, flags.leaves, true);
    if (!leaves) {
      return leaves.error();
    }
    goal.leaves =
        leaves.value() == goal.joins ? unlisted_predecessor(surveys, goal.joins) : leaves.value();
  }
  return goal;
}

void print_steps(const ClusterFlags& flags, const std::vector<std::string>& steps) {
  if (!flags.json) {
    for (const auto& step : steps) {
      fmt::print("would {}\n", step);
    }
    return;
  }
  std::vector<std::string> texts;
  for (const auto& step : steps) {
    texts.push_back(json_text(step));
  }
  fmt::print("{}\n",
             json_object({{"dryRun", json_bool(flags.dry_run)}, {"steps", json_array(texts)}}));
}

/// What is the same in every group once.
std::vector<std::string> rehearsal(const Surveys& surveys, const std::vector<GroupId>& groups,
                                   const MemberGoal& goal) {
  std::vector<std::string> all;
  for (const auto group : groups) {
    for (auto& step : replication::steps_of(surveys.at(static_cast<std::uint32_t>(group)), goal)) {
      step += groups.size() > 1 ? fmt::format(", in {} groups", groups.size()) : std::string();
      if (std::find(all.begin(), all.end(), step) == all.end()) {
        all.push_back(std::move(step));
      }
    }
  }
  return all;
}

/// The operator strikes `leaves` from the node list next, or has just done so.
Result<void> keep_edges(const ClusterClient& client, const NodeId& leaves,
                        const ClusterFlags& flags) {
  const auto folders = client.folders();
  const auto stays = std::ranges::find_if(folders, [&leaves](const auto& folder) {
    const auto keys = load_identity(folder / "identity");
    return keys && keys.value().id != leaves;
  });
  const auto& directory = stays == folders.end() ? folders.front() : *stays;
  const auto edges = known_edges(directory);
  if (edges.edges.empty() && flags.kept_edges.empty()) {
    return {};
  }
  auto known = newest_list_at(directory.string(), "");
  if (!known) {
    return flags.kept_edges.empty() ? Result<void>() : known.error();
  }
  auto& staying = known.value().nodes.list;
  std::erase_if(staying.nodes.edit(), [&leaves](const auto& node) { return node.id() == leaves; });
  const bool may_ask = !flags.json && !flags.dry_run && stays != folders.end();
  const auto chosen = choose_edges(edges, staying, {flags.kept_edges, may_ask});
  if (!chosen || flags.dry_run) {
    return chosen ? Result<void>() : chosen.error();
  }
  return sign_edges(directory, staying, chosen.value());
}

std::string subject_of(const MemberGoal& goal) {
  const auto adds = fmt::format("adds directory {:.8}", to_text(goal.joins));
  const auto removes = fmt::format("removes directory {:.8}", to_text(goal.leaves));
  return goal.kind == GoalKind::add      ? adds
         : goal.kind == GoalKind::remove ? removes
                                         : adds + ", " + removes;
}

Result<ExitCode> change(GoalKind kind, const ClusterFlags& flags) {
  const auto client = ClusterClient::find(flags.data);
  if (!client) {
    return client.error();
  }
  const auto surveys = client.value().survey_all();
  if (!surveys) {
    return surveys.error();
  }
  const auto goal = goal_of(kind, flags, surveys.value());
  if (!goal) {
    return goal.error();
  }
  const auto groups = groups_to_change(surveys.value(), goal.value());
  if (!groups) {
    return groups.error();
  }
  if (const auto kept = kind == GoalKind::add
                            ? Result<void>()
                            : keep_edges(client.value(), goal.value().leaves, flags);
      !kept) {
    return kept.error();
  }
  if (flags.dry_run) {
    print_steps(flags, rehearsal(surveys.value(), groups.value(), goal.value()));
    return ExitCode::ok;
  }
  std::vector<std::string> steps;
  const auto done = change_members(client.value(), groups.value(), goal.value(),
                                   [&flags, &steps](const std::string& step) {
                                     steps.push_back(step);
                                     if (!flags.json) {
                                       fmt::print("{}\n", step);
                                       static_cast<void>(flush_stdout());
                                     }
                                   });
  if (!done) {
    return done.error();
  }
  note_change(client.value().folders().front(), "member", subject_of(goal.value()), flags.reason);
  if (flags.json) {
    print_steps(flags, steps);
  } else {
    fmt::print("done\n");
  }
  return ExitCode::ok;
}

CLI::App* add_command(CLI::App& group, const char* name, const char* help, ClusterFlags& flags) {
  auto* command = group.add_subcommand(name, help);
  command->add_option("--data", flags.data,
                      "Data folder of a directory or server [one of yours that runs]");
  command->add_flag("--json", flags.json, "Print JSON");
  return command;
}

CLI::App* add_member_command(CLI::App& group, const char* name, const char* help,
                             ClusterFlags& flags) {
  auto* command = add_command(group, name, help, flags);
  command->add_flag("--dry-run", flags.dry_run, "Only say what would be done");
  add_reason_option(*command, flags.reason);
  return command;
}

constexpr const char* names_help = "Region, or the first digits of its id";

void add_member_commands(CLI::App& cluster, const std::shared_ptr<ClusterFlags>& flags,
                         const std::function<void(const Result<ExitCode>&)>& finish) {
  auto* group = cluster.add_subcommand("member", "Change which directories replicate the accounts");
  group->require_subcommand(1);
  auto* add = add_member_command(
      *group, "add", "Let a directory join: as a learner, and when it has caught up, with a vote",
      *flags);
  add->add_option("directory", flags->joins, names_help)->required();
  add->callback([flags, finish] { finish(change(GoalKind::add, *flags)); });
  auto* remove = add_member_command(*group, "remove", "Take a directory out", *flags);
  remove->add_option("directory", flags->leaves, names_help)->required();
  add_keep_edge_option(*remove, flags->kept_edges);
  remove->callback([flags, finish] { finish(change(GoalKind::remove, *flags)); });
  auto* replace = add_member_command(
      *group, "replace", "Let a new directory take the place of one, while all goes on", *flags);
  replace->add_option("old", flags->leaves, names_help)->required();
  replace->add_option("new", flags->joins, names_help)->required();
  add_keep_edge_option(*replace, flags->kept_edges);
  replace->callback([flags, finish] { finish(change(GoalKind::replace, *flags)); });
}

}  // namespace

void add_cluster_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("cluster",
                                   "Found a cluster, sign its nodes, and look after "
                                   "its directories");
  group->require_subcommand(1);
  auto flags = std::make_shared<ClusterFlags>();
  const auto finish = [&invocation](const Result<ExitCode>& ended) {
    invocation.exit_code = ended ? static_cast<int>(ended.value()) : report_failure(ended.error());
  };
  add_command(*group, "status", "Say how each directory is, and how many more may fail", *flags)
      ->callback([flags, finish] { finish(status(*flags)); });
  add_command(*group, "check", "Say what is wrong: exit code 7 if anything is", *flags)
      ->callback([flags, finish] { finish(check(*flags)); });
  auto* confirm = add_command(*group, "confirm-move",
                              "Let directories vote again after most folders were copied", *flags);
  confirm->add_flag("--yes", flags->yes, "Give up what only a directory that is down has");
  add_reason_option(*confirm, flags->reason);
  confirm->callback([flags, finish] { finish(confirm_move(*flags)); });
  add_page_command(*group, invocation);
  add_member_commands(*group, flags, finish);
  add_server_change_commands(*group, invocation);
  add_edge_commands(*group, invocation);
  add_quota_command(*group, invocation);
  add_lookup_command(*group, invocation);
  add_accounts_command(*group, invocation);
  add_history_command(*group, invocation);
  add_leaving_commands(*group, invocation);
  add_recover_command(*group, invocation);
  add_export_commands(*group, invocation);
  add_restore_command(*group, invocation);
  add_trust_commands(*group, invocation);
  add_root_commands(*group, invocation);
}

}  // namespace hearth::cli
