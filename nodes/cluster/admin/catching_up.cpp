#include "nodes/cluster/admin/catching_up.hpp"

#include "actors/replication/group_health.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <poll.h>

namespace hearth::cli::exports {

namespace {

using replication::ClusterSurvey;
using replication::Index;

constexpr Millis patience{10'000};
constexpr Millis pause{100};

/// That the directory which was asked has applied, on its disk.
Index applied_in(const ClusterSurvey& survey) {
  const auto own = std::find_if(survey.directories.begin(), survey.directories.end(),
                                [&](const auto& each) { return each.node == survey.self; });
  return own == survey.directories.end() || !own->replica ? 0 : own->replica->applied;
}

/// What the leader has, committed or not: all that was acknowledged is in it.
Result<Index> last_in(const ClusterSurvey& survey, std::size_t group) {
  const auto health = replication::health_of(survey);
  return health.has_quorum()
             ? Result<Index>(health.leader->replica->last_index)
             : Error{ErrorCode::no_quorum,
                     fmt::format("group {} has no leader and majority that this directory sees: "
                                 "what it has may be old",
                                 group)};
}

}  // namespace

Result<void> catch_up(const ClusterClient& client) {
  auto surveys = client.survey_all();
  if (!surveys) {
    return surveys.error();
  }
  auto left = patience;
  const auto election_over = steady_now() + patience / 2;
  for (std::size_t group = 0; group < surveys.value().size(); ++group) {
    auto& survey = surveys.value()[group];
    // A group is without a leader during an election, and while the lead is handed back.
    auto last = last_in(survey, group);
    for (; !last || applied_in(survey) < last.value(); left -= pause) {
      if (!last && steady_now() >= election_over) {
        return last.error();
      }
      if (left <= Millis(0)) {
        return Error{ErrorCode::learner_behind,
                     fmt::format("this directory has not caught up in group {}", group)};
      }
      ::poll(nullptr, 0, static_cast<int>(pause.count()));
      auto again = client.survey(GroupId{static_cast<std::uint32_t>(group)});
      if (!again) {
        return again.error();
      }
      survey = std::move(again.value());
      if (!last) {
        last = last_in(survey, group);
      }
    }
  }
  return {};
}

}  // namespace hearth::cli::exports
