#include "nodes/cluster/admin/cluster_port.hpp"

#include "nodes/cluster/admin/local_directory.hpp"
#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <poll.h>
#include <variant>

namespace hearth::cli {
namespace {

constexpr int change_poll_ms = 500;
constexpr Millis publish_timeout{20'000};
constexpr int publish_poll_ms = 100;

/// DirectoryDialer connects to every directory. The link then hands over its newer list by itself,
/// which needs neither a quorum nor write access to any server's files.
struct DirectoryDialer {
  using External = std::monostate;
  using Command = std::monostate;
  using Effects = hearth::Effects<Command>;
  using Ignored =
      std::variant<External, Delivered, Answered, PeerUp, PeerDown, TimerFired, NodesListed>;
  static constexpr const char* name = "dialer";

  seal::NodeList list;

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant /*now*/) const {
    Effects out;
    for (const auto& node : list.nodes) {
      if (trust::is_directory(node)) {
        out.link.emplace_back(Dial{node.id()});
      }
    }
    return out;
  }
  [[nodiscard]] static Effects step(const Ignored& /*input*/, Instant /*now*/) { return {}; }
};

}  // namespace

SignedList ClusterPort::refresh(SignedList known, const Cluster& cluster,
                                const std::filesystem::path& folder) const {
  return refresh_node_list(std::move(known), cluster, folder, Refresh::thorough);
}

bool ClusterPort::answers(const seal::ListedNode& node) const {
  return is_list_served_at(node.control);
}

std::vector<replication::ClusterSurvey> ClusterPort::survey(
    const std::filesystem::path& data) const {
  const auto client = ClusterClient::find(data);
  if (!client) {
    return {};
  }
  auto surveys = client.value().survey_all();
  return surveys ? std::move(surveys.value()) : std::vector<replication::ClusterSurvey>();
}

Result<void> ClusterPort::reach(const std::filesystem::path& data,
                                const replication::MemberGoal& goal) const {
  HEARTH_TRY_VALUE(client, ClusterClient::find(data));
  HEARTH_TRY_VALUE(surveys, client.survey_all());
  const auto groups = groups_to_change(surveys, goal);
  if (groups) {
    return change_members(client, groups.value(), goal, [](const std::string&) {});
  }
  const auto reached =
      goal.kind == replication::GoalKind::add ? ErrorCode::already_exists : ErrorCode::not_found;
  return groups.error().code == reached ? Result<void>() : groups.error();
}

Result<void> ClusterPort::spread(const LocalDirectory& directory, const SignedList& list) const {
  const auto& data = directory.data;
  const auto& cluster = directory.cluster;
  const auto dialer = std::make_shared<DirectoryDialer>(DirectoryDialer{list.list});
  const ShortNode node(seal::Identity::generate(), Role::client, list.list,
                       {node_actor<DirectoryDialer>(dialer, [](std::monostate /*none*/) {})},
                       {list.bytes, cluster.roots});
  // A `hearth serve` that does not run yet takes the list from its file.
  const bool is_filed = directory.is_of_server() && !is_in_use(data);
  const auto deadline = steady_now() + (is_filed ? Millis{2000} : publish_timeout);
  while (steady_now() < deadline) {
    auto taken = newest_node_list(directory.filed, data, cluster);
    taken = is_in_use(data) ? taken : refresh_node_list(taken, cluster, directory.folder);
    if (taken.list.serial >= list.list.serial) {
      return {};
    }
    ::poll(nullptr, 0, publish_poll_ms);
  }
  return is_filed ? Result<void>()
                  : Error{ErrorCode::outcome_unknown,
                          "no server has taken the new node list: check that this machine reaches "
                          "the directories at their listed addresses, then repeat this command"};
}

bool ClusterPort::wait_to_retry(Instant deadline) const {
  if (steady_now() >= deadline) {
    return false;
  }
  ::poll(nullptr, 0, change_poll_ms);
  return true;
}

const ClusterPort& real_cluster() {
  static const ClusterPort port;
  return port;
}

}  // namespace hearth::cli
