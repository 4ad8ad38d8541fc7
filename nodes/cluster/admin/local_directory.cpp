#include "nodes/cluster/admin/local_directory.hpp"

#include "actors/fleet/list_changes.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/process/node_list_keeper.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <poll.h>
#include <variant>

namespace hearth::cli {
namespace {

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

SignedList LocalDirectory::newest_list() const {
  // A directory stores its list up to a second after it has taken it, so the servers are asked too.
  const auto served = is_of_server() ? load_node_list(folder / "node_list", cluster) : filed;
  return refresh_node_list(newest_node_list(served ? served.value() : filed, data, cluster),
                           cluster, folder, Refresh::thorough);
}

Result<trust::ClusterFacts> LocalDirectory::facts() const {
  const auto self = load_identity(data / "identity");
  if (!self) {
    return self.error();
  }
  trust::ClusterFacts found{newest_list(), trust::vouched_nodes(folder, filed), self.value().id,
                            is_of_server()};
  const auto client = ClusterClient::find(data);
  if (auto surveys = client ? client.value().survey_all() : client.error()) {
    found.surveys = std::move(surveys.value());
  }
  for (const auto& each : known_edges(data).edges) {
    if (each.renews_itself && !each.is_forgotten && can_keep_members()) {
      found.signers_of_members.push_back(each.issuer);
    }
  }
  return found;
}

bool LocalDirectory::can_keep_members() const {
  return is_in_use(data) && is_there(data / takes_tokens_file);
}

Result<void> LocalDirectory::publish(SignedList list, const std::optional<SignedList>& kept) const {
  if (const auto self = load_identity(data / "identity"); self && kept) {
    list.bytes = fleet::keep_members(kept->bytes, kept->list, list.bytes, list.list, self.value());
  }
  if (is_of_server()) {
    if (auto written = write_file(folder / "node_list", list.bytes, 0644); !written) {
      return written;
    }
  }
  const auto dialer = std::make_shared<DirectoryDialer>(DirectoryDialer{list.list});
  const ShortNode node(seal::Identity::generate(), Role::client, list.list,
                       {node_actor<DirectoryDialer>(dialer, [](std::monostate /*none*/) {})},
                       {list.bytes, cluster.roots});
  // A `hearth serve` that does not run yet takes the list from its file.
  const bool is_filed = is_of_server() && !is_in_use(data);
  const auto deadline = steady_now() + (is_filed ? Millis{2000} : publish_timeout);
  while (steady_now() < deadline) {
    auto taken = newest_node_list(filed, data, cluster);
    taken = is_in_use(data) ? taken : refresh_node_list(taken, cluster, folder);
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

}  // namespace hearth::cli
