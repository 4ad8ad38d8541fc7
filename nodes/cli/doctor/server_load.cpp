#include "nodes/cli/doctor/server_load.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/link/frame.hpp"
#include "nodes/common/process/overload_health.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/process/trouble_text.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <mutex>
#include <set>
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
    const bool knows = (up.peer.features & link::feature_troubles) != 0;
    out.commands.push_back({up.peer, knows ? std::nullopt : std::optional(edge::TroublesListed{})});
    if (knows) {
      Header header;
      header.from = {self_, name};
      header.to = {up.peer.node, up.peer.role == Role::directory ? "accounts" : "relay"};
      asked_.push_back(up.peer);
      out.asks.push_back({.token = asked_.size(),
                          .to = up.peer.node,
                          .envelope = pack(header, edge::ListTroubles{})});
    }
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

std::string label_in_list(const NodeId& id, const seal::NodeList& list) {
  const auto* node = list.find(id);
  return fmt::format("{} ({:.8})", node == nullptr ? "a former server" : node->region, to_text(id));
}

std::vector<std::string> problems_told(const std::map<NodeId, Called>& called,
                                       const seal::NodeList& list) {
  std::vector<std::string> problems;
  std::set<NodeId> edges;
  for (const auto& [id, server] : called) {
    const auto role = name_of(server.peer.role);
    const auto who = fmt::format("{} {}", role, label_in_list(id, list));
    const auto troubles = server.troubles.value_or(edge::TroublesListed{});
    if ((server.peer.features & link::sign_of_overload) != 0) {
      problems.push_back(
          fmt::format("{} is overloaded, and sends callers away: {}", who, overload_remedy(role)));
    } else if (troubles.is_late) {
      problems.push_back(
          who +
          " answers late, so edges avoid it: look at its network, its disk and its processor");
    }
    for (const auto& each : troubles.edges) {
      if (each.is_lasting && !trouble_text(each.trouble).empty() &&
          edges.insert(each.edge).second) {
        problems.push_back(fmt::format("the edge {:.8}, permitted by {}, {}{}", to_text(each.edge),
                                       label_in_list(each.issuer, list),
                                       each.is_outdone ? "fails the check of DNS, because it " : "",
                                       trouble_text(each.trouble)));
      }
    }
  }
  return problems;
}

}  // namespace

std::vector<std::string> troubled_servers(const seal::NodeList& list) {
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
                         {node_actor<RollCall>(std::make_shared<RollCall>(keys.id, list), take,
                                               [](const caf::actor&) {})});
  std::unique_lock lock(mutex);
  changed.wait_for(lock, introduction_patience, [&] {
    const auto has_told = [](const auto& each) { return each.second.troubles.has_value(); };
    return called.size() >= list.nodes.size() && std::ranges::all_of(called, has_told);
  });
  return problems_told(called, list);
}

}  // namespace hearth::cli::doctor
