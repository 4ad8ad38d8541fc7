#include "nodes/cluster/admin/member_change.hpp"

#include "actors/replication/group_health.hpp"

#include <chrono>
#include <fmt/format.h>
#include <iterator>
#include <list>
#include <poll.h>

namespace hearth::cli {

namespace {

using replication::ClusterSurvey;
using replication::GoalReached;
using replication::MemberGoal;
using replication::ProposeMembers;
using replication::WaitFor;
using Clock = std::chrono::steady_clock;

constexpr Millis pause{100};
constexpr auto progress_timeout = std::chrono::minutes(1);

/// While one gets its rows the next one is being read, or waits for a vote. More would only share
/// the same disks.
constexpr std::size_t groups_at_once = 2;

/// What a leader says while it cannot yet, or no longer.
bool may_come_right(ErrorCode code) {
  switch (code) {
    case ErrorCode::not_leader:
    case ErrorCode::sequence_moved:
    case ErrorCode::change_under_way:
    case ErrorCode::learner_behind:
    case ErrorCode::no_quorum:
    case ErrorCode::timed_out:
    case ErrorCode::unreachable:
    case ErrorCode::outcome_unknown:
    case ErrorCode::overloaded: return true;
    default: return false;
  }
}

/// How far a change has come, for telling whether anything moves.
std::string progress_of(const ClusterSurvey& survey) {
  const auto* leader = replication::leader_of(survey);
  if (leader == nullptr) {
    return {};
  }
  auto text = fmt::format("{}", leader->replica->members_index);
  for (const auto& follower : leader->replica->followers) {
    text += fmt::format(" {}", follower.match);
  }
  for (const auto& directory : survey.directories) {
    text += fmt::format(" {}", directory.replica ? directory.replica->snapshot_staged : 0);
  }
  return text;
}

std::string why(const Error& error) {
  return error.detail.empty() ? std::string(explanation_of(error.code)) : error.detail;
}

class Change {
 public:
  Change(const ClusterClient& client, GroupId group, const MemberGoal& goal,
         const std::function<void(const std::string&)>& told)
      : client_(client), group_(group), goal_(goal), told_(told) {}

  /// Looks, and does what is next. Whether the goal is reached.
  Result<bool> step() {
    if (Clock::now() - moved_at_ >= progress_timeout) {
      return Error{ErrorCode::outcome_unknown,
                   "nothing has moved for a minute, waiting for " + waits_for_ +
                       ": see `hearth cluster check`, then give the same command again"};
    }
    const auto survey = client_.survey(group_);
    if (!survey) {
      return come_right(survey.error());
    }
    if (auto progress = progress_of(survey.value()); progress != progress_) {
      progress_ = std::move(progress);
      moved_at_ = Clock::now();
    }
    const auto next = replication::next_step(survey.value(), goal_);
    if (!next) {
      return is_begun_ ? come_right(next.error()) : Result<bool>(next.error());
    }
    if (const auto* wait = std::get_if<WaitFor>(&next.value())) {
      wait_for(wait->text);
    } else if (const auto* proposal = std::get_if<ProposeMembers>(&next.value())) {
      return propose(*proposal);
    }
    return std::holds_alternative<GoalReached>(next.value());
  }

 private:
  void tell(const std::string& what) {
    told_(fmt::format("group {}: {}", static_cast<std::uint32_t>(group_), what));
  }

  Result<bool> propose(const ProposeMembers& proposal) {
    if (proposal.text != told_last_) {
      tell(proposal.text);
      told_last_ = proposal.text;
    }
    const auto proposed = client_.change(proposal.change);
    is_begun_ = true;
    return proposed ? Result<bool>(false) : come_right(proposed.error());
  }

  void wait_for(const std::string& what) {
    if (what != waits_for_) {
      tell("wait for " + what);
      waits_for_ = what;
    }
  }

  Result<bool> come_right(const Error& error) {
    if (!may_come_right(error.code)) {
      return Error{error.code, why(error)};
    }
    waits_for_ = "this to come right: " + why(error);
    return false;
  }

  const ClusterClient& client_;
  GroupId group_;
  const MemberGoal& goal_;
  const std::function<void(const std::string&)>& told_;
  Clock::time_point moved_at_ = Clock::now();
  std::string progress_;
  std::string told_last_;
  std::string waits_for_;
  bool is_begun_ = false;
};

}  // namespace

Result<std::vector<GroupId>> groups_to_change(
    const std::vector<replication::ClusterSurvey>& surveys, const MemberGoal& goal) {
  std::vector<GroupId> open;
  std::optional<Error> done;
  for (std::uint32_t group = 0; group < surveys.size(); ++group) {
    const auto good = replication::check_goal(surveys[group], goal);
    // `not_found` also means that the node list lacks the one that joins, which is not done.
    const bool has_left =
        goal.kind != replication::GoalKind::add &&
        replication::health_of(surveys[group]).members.find(goal.leaves) == nullptr;
    const bool is_done = !good && (good.error().code == ErrorCode::already_exists ||
                                   (good.error().code == ErrorCode::not_found && has_left));
    if (is_done) {
      done = good.error();
    } else if (!good) {
      return good.error();
    } else {
      open.push_back(GroupId{group});
    }
  }
  return open.empty() && done ? Result<std::vector<GroupId>>(*done) : open;
}

Result<void> change_members(const ClusterClient& client, const std::vector<GroupId>& groups,
                            const MemberGoal& goal,
                            const std::function<void(const std::string&)>& told) {
  std::list<Change> changes;
  auto next = groups.begin();
  while (next != groups.end() || !changes.empty()) {
    while (next != groups.end() && changes.size() < groups_at_once) {
      changes.emplace_back(client, *next++, goal, told);
    }
    for (auto change = changes.begin(); change != changes.end();) {
      const auto reached = change->step();
      if (!reached) {
        return reached.error();
      }
      change = reached.value() ? changes.erase(change) : std::next(change);
    }
    if (!changes.empty()) {
      ::poll(nullptr, 0, static_cast<int>(pause.count()));
    }
  }
  return {};
}

}  // namespace hearth::cli
