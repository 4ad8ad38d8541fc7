#include "nodes/cli/doctor/server_load.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/link/features.hpp"
#include "messages/link/frame.hpp"
#include "nodes/common/process/short_node.hpp"

#include <range/v3/algorithm/all_of.hpp>
#include <range/v3/algorithm/any_of.hpp>
#include <range/v3/view/map.hpp>

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <variant>

namespace hearth::cli::doctor {
namespace {

constexpr Millis introduction_patience{4000};

struct Called {
  PeerInfo peer;
  std::optional<edge::TroublesListed> troubles;  ///< Empty while they are asked for.
};

/// RollCall dials every listed server, and asks each for the troubles that it knows of.
class RollCall {
 public:
  using External = std::monostate;
  using Command = Called;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "roll-call";

  RollCall(const NodeId& self, seal::NodeList list) : self_(self), list_(std::move(list)) {}

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant /*now*/) const {
    Effects out;
    for (const auto& node : list_.nodes) {
      out.link.emplace_back(Dial{node.id()});
    }
    return out;
  }
  [[nodiscard]] Effects step(const PeerUp& up, Instant /*now*/) {
    Effects out;
    out.commands.push_back({up.peer, std::nullopt});
    Header header;
    header.from = {self_, name};
    header.to = {up.peer.node, up.peer.role == Role::directory ? "accounts" : "relay"};
    asked_.push_back(up.peer);
    out.asks.push_back({.token = asked_.size(),
                        .to = up.peer.node,
                        .envelope = pack(header, edge::ListTroubles{})});
    return out;
  }
  [[nodiscard]] Effects step(const Answered& answer, Instant /*now*/) const {
    const auto listed =
        answer.answer ? unpack<edge::TroublesListed>(answer.answer.value()) : answer.answer.error();
    Effects out;
    out.commands.push_back(
        {asked_.at(answer.token - 1), listed ? listed.value() : edge::TroublesListed{}});
    return out;
  }
  using Ignored = std::variant<External, Delivered, PeerDown, TimerFired, NodesListed>;
  [[nodiscard]] static Effects step(const Ignored& /*input*/, Instant /*now*/) { return {}; }

 private:
  NodeId self_;
  seal::NodeList list_;
  std::vector<PeerInfo> asked_;
};

struct Roll {
  std::map<NodeId, Called> called;
  std::vector<std::string> outdated;  ///< See `ShortNode::outdated_servers`.
};

/// Returns the servers of `list` that answer in time, or that have answered when one `suffices`.
Roll call_servers(const seal::NodeList& list, bool (*suffices)(const Called&)) {
  std::mutex mutex;
  std::condition_variable changed;
  std::map<NodeId, Called> called;
  const auto take = [&](const Called& server) {
    const std::lock_guard lock(mutex);
    called.insert_or_assign(server.peer.node, server);
    changed.notify_one();
  };
  const auto keys = seal::Identity::generate();
  const ShortNode caller(keys, Role::client, list,
                         {node_actor<RollCall>(std::make_shared<RollCall>(keys.id, list), take)});
  std::unique_lock lock(mutex);
  changed.wait_for(lock, introduction_patience, [&] {
    const auto servers = called | ranges::views::values;
    const auto has_told = [](const Called& each) { return each.troubles.has_value(); };
    return ranges::any_of(servers, suffices) ||
           (called.size() >= list.nodes.size() && ranges::all_of(servers, has_told));
  });
  return {called, caller.outdated_servers()};
}

}  // namespace

bool does_another_take_homes(seal::NodeList list, const NodeId& own) {
  std::erase_if(list.nodes.edit(), [&own](const seal::ListedNode& node) {
    return node.role != Role::super_peer || node.id() == own;
  });
  const auto has_room = [](const Called& server) { return server.peer.load < link::load_full; };
  const auto called = call_servers(list, has_room).called;
  return ranges::any_of(called | ranges::views::values, has_room);
}

std::vector<health::Finding> troubled_servers(const seal::NodeList& list) {
  std::map<NodeId, health::ServerTroubles> told;
  const auto roll = call_servers(list, [](const Called&) { return false; });
  for (const auto& [id, server] : roll.called) {
    told[id] = {server.peer.role, (server.peer.features & link::sign_of_overload) != 0,
                server.troubles.value_or(edge::TroublesListed{})};
  }
  auto found = health::trouble_findings(told, list);
  for (const auto& problem : roll.outdated) {
    found.push_back({health::Check::other, problem});
  }
  return found;
}

}  // namespace hearth::cli::doctor
