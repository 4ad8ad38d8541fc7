#include "nodes/cli/doctor/server_load.hpp"

#include "messages/link/frame.hpp"
#include "nodes/common/process/overload_health.hpp"
#include "nodes/common/process/short_node.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <variant>

namespace hearth::cli::doctor {
namespace {

constexpr Millis introduction_patience{3000};

/// RollCall dials every listed server, and reports each that introduces itself.
class RollCall {
 public:
  using External = std::monostate;
  using Command = PeerInfo;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "roll-call";

  explicit RollCall(seal::NodeList list) : list_(std::move(list)) {}

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant /*now*/) const {
    Effects out;
    for (const auto& node : list_.nodes) {
      out.link.emplace_back(Dial{node.id()});
    }
    return out;
  }
  [[nodiscard]] static Effects step(const PeerUp& up, Instant /*now*/) {
    Effects out;
    out.commands.push_back(up.peer);
    return out;
  }
  using Ignored = std::variant<External, Delivered, Answered, PeerDown, TimerFired, NodesListed>;
  [[nodiscard]] static Effects step(const Ignored& /*input*/, Instant /*now*/) { return {}; }

 private:
  seal::NodeList list_;
};

}  // namespace

std::vector<std::string> overloaded_servers(const seal::NodeList& list) {
  std::mutex mutex;
  std::condition_variable changed;
  std::map<NodeId, std::uint64_t> features;
  const auto take = [&](const PeerInfo& peer) {
    const std::lock_guard lock(mutex);
    features[peer.node] = peer.features;
    changed.notify_one();
  };
  const ShortNode caller(
      seal::Identity::generate(), Role::client, list,
      {node_actor<RollCall>(std::make_shared<RollCall>(list), take, [](const caf::actor&) {})});
  std::unique_lock lock(mutex);
  changed.wait_for(lock, introduction_patience,
                   [&] { return features.size() >= list.nodes.size(); });
  std::vector<std::string> problems;
  for (const auto& node : list.nodes) {
    if ((features[node.id()] & link::sign_of_overload) != 0) {
      problems.push_back(fmt::format("{} {} ({:.8}) is overloaded, and sends callers away: {}",
                                     name_of(node.role), node.region, to_text(node.id()),
                                     overload_remedy(name_of(node.role))));
    }
  }
  return problems;
}

}  // namespace hearth::cli::doctor
