#include "actors/replication/group_health.hpp"

#include "actors/raft/quorum.hpp"
#include "actors/replication/founding_members.hpp"
#include "actors/runtime/peer_clocks.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hearth::replication {

namespace {

/// A follower that the leader has not heard for so long takes no part.
constexpr std::uint32_t silent_ms_max = 2000;

/// More than a busy group has on its way.
constexpr std::uint64_t lag_max = 5000;

constexpr std::size_t label_digits = 8;

Configuration newest_members(const ClusterSurvey& survey) {
  const ReplicaDescribed* newest = nullptr;
  for (const auto& report : survey.directories) {
    if (report.replica &&
        (newest == nullptr || report.replica->members_index > newest->members_index ||
         newest->members.members.empty())) {
      newest = &*report.replica;
    }
  }
  return newest == nullptr ? Configuration{} : newest->members;
}

const FollowerState* follower(const ReplicaDescribed& leader, const NodeId& node) {
  const auto found = std::find_if(leader.followers.begin(), leader.followers.end(),
                                  [&node](const FollowerState& each) { return each.node == node; });
  return found == leader.followers.end() ? nullptr : &*found;
}

MemberHealth member_health(const DirectoryReport& report, const GroupHealth& group) {
  MemberHealth health;
  health.report = &report;
  if (const auto* member = group.members.find(report.node)) {
    health.member = *member;
  }
  const bool is_copy = report.replica && report.replica->is_copy;
  if (group.leader == nullptr) {
    health.lives = report.replica.has_value() && report.replica->recalled && !is_copy;
    return health;
  }
  const auto& leader = *group.leader->replica;
  if (&report == group.leader) {
    health.lives = true;
    health.lag = 0;
  } else if (const auto* state = follower(leader, report.node)) {
    const bool is_copying = report.replica && report.replica->snapshot_chunks > 0 &&
                            state->match + 1 < leader.first_index;
    health.lives = state->silent_ms <= silent_ms_max && !is_copying && !is_copy;
    health.lag = leader.last_index - std::min(leader.last_index, state->match);
  }
  return health;
}

/// A listed, running directory without a vote. Each lost member gets another one, and of its own
/// region if there is one.
const DirectoryReport* spare_for(const DirectoryReport& lost, const GroupHealth& group) {
  std::vector<const DirectoryReport*> spares;
  std::vector<const DirectoryReport*> losses;
  for (const auto& each : group.each) {
    const bool is_usable = each.report->replica && !each.report->region.empty();
    if (is_usable && !group.members.is_voter(each.report->node)) {
      spares.push_back(each.report);
    } else if (!is_usable && each.member) {
      losses.push_back(each.report);
    }
  }
  // A voter needs the spare more than a learner does.
  std::stable_partition(losses.begin(), losses.end(),
                        [&group](const auto* each) { return group.members.is_voter(each->node); });
  for (const bool takes_any_region : {false, true}) {
    for (auto& loss : losses) {
      const auto spare = std::ranges::find_if(spares, [&](const auto* each) {
        return loss != nullptr && (takes_any_region || each->region == loss->region);
      });
      if (spare == spares.end()) {
        continue;
      }
      if (std::exchange(loss, nullptr) == &lost) {
        return *spare;
      }
      spares.erase(spare);
    }
  }
  return nullptr;
}

/// The command that puts a spare directory in the place of `lost`.
std::optional<std::string> replace_command(const DirectoryReport& lost, const GroupHealth& group) {
  const auto* spare = spare_for(lost, group);
  if (spare == nullptr) {
    return std::nullopt;
  }
  return "`hearth cluster member replace " + to_text(lost.node).substr(0, label_digits) + " " +
         to_text(spare->node).substr(0, label_digits) + "`";
}

/// No voter can be replaced without a quorum.
std::string remedy_for_loss(const DirectoryReport& lost, const GroupHealth& group) {
  if (group.voters_living < group.quorum) {
    return "a majority is lost for good, see `hearth cluster recover`";
  }
  return "its disk is lost, " +
         replace_command(lost, group)
             .value_or("admit a new one with `hearth cluster admit NEW --replace " +
                       to_text(lost.node).substr(0, label_digits) + "`");
}

void add_findings(const MemberHealth& health, GroupHealth& group) {
  const auto label = label_of(*health.report);
  auto& findings = group.findings;
  if (auto clock = clock_finding(*health.report)) {
    group.wrong_clocks.push_back(std::move(*clock));
  }
  if (auto outdated = recovery_finding(*health.report, group)) {
    findings.push_back(std::move(*outdated));
    return;
  }
  if (!health.member) {
    return;
  }
  const auto replace = replace_command(*health.report, group);
  if (health.report->region.empty()) {
    findings.push_back("member " + label + " is not in the node list, so nobody connects to it: " +
                       (replace ? "let the directory that waits take its place with " + *replace
                                : "remove it with `hearth cluster retire " +
                                      to_text(health.report->node).substr(0, label_digits) +
                                      "`, or admit it again"));
    return;
  }
  if (!health.report->replica) {
    findings.push_back("directory " + label + " does not answer: start it, or if " +
                       remedy_for_loss(*health.report, group));
    return;
  }
  if (health.report->replica->is_copy && group.leader == nullptr) {
    findings.push_back("directory " + label +
                       " runs on a copy of its folder, which may lack changes, so it does not "
                       "vote until a leader has brought it up to date: start the other "
                       "directories. If most were moved, run `hearth cluster confirm-move`");
  } else if (!health.report->replica->recalled) {
    findings.push_back("directory " + label +
                       " has not heard yet whether its disk is what it was, or its log contradicts "
                       "the leader's: it does not vote. If that lasts, keep its folder, which may "
                       "have changes that the others lack, and see docs/operating/quorum_loss.md");
  } else if (health.report->replica->is_copy) {
    findings.push_back("directory " + label +
                       " runs on a copy of its folder, and votes once the leader has brought it "
                       "up to date: if that lasts, restart the others one at a time");
  } else if (!health.lives && group.leader != nullptr &&
             health.report->replica->snapshot_chunks == 0) {
    findings.push_back("directory " + label +
                       " answers us, but the leader does not hear it, or waits for it to store "
                       "entries: look at the network between the two, and at its disk");
  }
  if (health.report->replica->is_late) {
    findings.push_back("directory " + label +
                       " answers late, so the others lead: look at its network and its processor");
  }
  if (health.lag.value_or(0) > lag_max) {
    findings.push_back("directory " + label + " is " + std::to_string(*health.lag) +
                       " entries behind the leader: look at its disk and its network");
  }
  if (!health.member->votes && group.voters < founding_voters_max) {
    findings.push_back("directory " + label +
                       " is a learner and counts for nothing: finish with `hearth cluster member "
                       "add`, or remove it");
  }
}

void add_findings(GroupHealth& group) {
  const auto counted = std::to_string(group.voters_living) + " of " + std::to_string(group.voters) +
                       " voters take part, " + std::to_string(group.quorum) + " are needed";
  if (group.members.members.empty()) {
    group.findings.push_back(
        "no directory that answers has members of the group: those that "
        "`founders` of cluster.toml names have to be started");
  } else if (group.leader == nullptr) {
    group.findings.push_back("no directory leads, so nothing can be changed: " + counted);
  } else if (group.voters_living < group.quorum) {
    group.findings.push_back("nothing can be changed: " + counted);
  } else if (group.voters_living < group.voters) {
    group.findings.push_back(counted + ": " + std::to_string(group.may_fail()) + " more may fail");
  }
  for (const auto& each : group.each) {
    add_findings(each, group);
  }
}

}  // namespace

const DirectoryReport* leader_of(const ClusterSurvey& survey) {
  const DirectoryReport* leader = nullptr;
  for (const auto& report : survey.directories) {
    const bool leads = report.replica && report.replica->role == RaftRole::leader;
    if (leads && (leader == nullptr || report.replica->term > leader->replica->term)) {
      leader = &report;
    }
  }
  return leader;
}

GroupHealth health_of(const ClusterSurvey& survey) {
  GroupHealth group;
  group.leader = leader_of(survey);
  group.members = group.leader != nullptr ? group.leader->replica->members : newest_members(survey);
  group.voters = group.members.voters();
  group.quorum = majority(group.voters);
  for (const auto& report : survey.directories) {
    group.each.push_back(member_health(report, group));
    const auto& health = group.each.back();
    group.answered += report.replica ? 1U : 0U;
    group.voters_living += health.member && health.member->votes && health.lives ? 1U : 0U;
  }
  add_findings(group);
  return group;
}

const DirectoryReport* nominee_of(const GroupHealth& group) {
  // Logs compare as in an election. Of equal ones, only the highest priority is refused by nobody.
  const auto rank = [](const MemberHealth& each) {
    const auto& replica = *each.report->replica;
    const bool omits_term = replica.last_term == 0 && replica.last_index > 0;
    return std::tuple(omits_term ? replica.term : replica.last_term, replica.last_index,
                      each.member->priority, each.member->node);
  };
  const MemberHealth* best = nullptr;
  bool has_copy = false;
  for (const auto& each : group.each) {
    if (each.member && each.member->votes && each.report->replica) {
      has_copy = has_copy || each.report->replica->is_copy;
      best = best == nullptr || rank(each) > rank(*best) ? &each : best;
    }
  }
  return has_copy && group.leader == nullptr ? best->report : nullptr;
}

std::optional<std::string> recovery_finding(const DirectoryReport& report,
                                            const GroupHealth& group) {
  if (group.leader == nullptr || !report.replica || report.replica->last_index == 0 ||
      !predates_recovery(report.replica->term, group.leader->replica->term)) {
    return std::nullopt;
  }
  return "directory " + label_of(report) +
         " has a log from before the cluster was recovered or restored, so it cannot take part: "
         "remove it with `hearth cluster retire " +
         to_text(report.node).substr(0, label_digits) +
         "`, and start it in a new folder. Keep the old one, which may have changes that the "
         "others lack";
}

std::optional<std::string> clock_finding(const DirectoryReport& report) {
  const auto ahead = report.replica ? report.replica->clock_ahead : Millis{0};
  return is_clock_off(ahead)
             ? std::optional("the clock of directory " + label_of(report) + " " +
                             clock_error_text(ahead) + " those of the other nodes: set it right")
             : std::nullopt;
}

std::string label_of(const DirectoryReport& report) {
  const auto id = to_text(report.node).substr(0, label_digits);
  return report.region.empty() ? id : report.region + " (" + id + ")";
}

}  // namespace hearth::replication
