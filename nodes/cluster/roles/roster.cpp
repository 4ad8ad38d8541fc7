#include "nodes/cluster/roles/roster.hpp"

#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/roles/disk_reserve.hpp"
#include "nodes/cluster/roles/repeating.hpp"
#include "nodes/common/process/disk_health.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

Roster::Roster(NodeProcess& process, std::shared_ptr<directory::ServiceView> view, Edge edge,
               std::function<fleet::ServerLoad()> load)
    : process_(process),
      view_(std::move(view)),
      edge_(std::move(edge)),
      load_(std::move(load)),
      is_of_server_(exports::server_above(process.data()).has_value()),
      saved_(known_edges(process.data())) {
  if (!is_of_server_) {
    refill_disk_reserve(process.data(), view_ ? Reserve::whole : Reserve::quarter);
  }
  for (const auto& each : saved_.edges) {
    state_.edges.emplace(each.edge, each);
  }
}

NodeActor Roster::actor() {
  auto machine = std::make_shared<fleet::RosterMachine>(process_.identity().id,
                                                        process_.membership().nodes, saved_);
  const auto show = [this](fleet::RosterState state) {
    const std::lock_guard lock(mutex_);
    state_ = std::move(state);
  };
  thread_ = repeating_twice_a_second([this] { look(); });
  return node_actor<fleet::RosterMachine>(std::move(machine), show, [this](caf::actor actor) {
    actor->attach_functor([this] { input_.close(); });
    input_.spawned()(std::move(actor));
  });
}

fleet::RosterState Roster::state() const {
  const std::lock_guard lock(mutex_);
  return state_;
}

void Roster::look() {
  const auto shown = state();
  fleet::RosterFacts facts{process_.clock().now(), {{}, edge_.has_join_token}};
  if (load_) {
    facts.own.load = load_();
  }
  // The processes of a `hearth serve` share a disk, so its directory speaks for all.
  if (const auto problem = disk_problem(process_.data()); problem && (view_ || !is_of_server_)) {
    const bool fits = problem->size() <= fleet::disk_problem_bytes_max && is_utf8(*problem);
    facts.own.disk_problem = fits ? *problem : "its disk is almost full: make room";
  }
  if (view_) {
    keep_edges(shown, facts);
  } else if (edge_.take_permit && shown.permit != last_permit_) {
    keep_permit(shown);
  }
  input_.post(std::move(facts));
}

/// A write that fails, as on a full disk, is repeated at the next look.
void Roster::keep_edges(const fleet::RosterState& shown, fleet::RosterFacts& facts) {
  const auto& data = process_.data();
  auto known = fleet::edges_of(shown);
  if (known != saved_ && write_file(data / known_edges_file, encode(known), 0600)) {
    saved_ = std::move(known);
  }
  auto service = view_->state();
  facts.accepted = std::move(service.edges);
  for (const auto& [id, voice] : service.directories) {
    facts.of_servers.insert(voice.own_edge);
  }
  facts.signed_anew = collect_permits(data, process_.identity().id, saved_);
}

/// A permit that is not stored is not used, or the operator would think the edge safe.
void Roster::keep_permit(const fleet::RosterState& shown) {
  if (shown.service == edge_.service && write_file(edge_.permit_file, shown.permit, 0644)) {
    last_permit_ = shown.permit;
    edge_.take_permit(shown.permit);
    logs::info("edge.permit_renewed", "the operator has signed this edge a new permit");
  }
}

std::vector<std::string> Roster::findings() const {
  const auto shown = state();
  const auto nodes = view_->state().nodes;
  std::vector<std::string> found;
  for (const auto& [id, known] : shown.edges) {
    if (!nodes.nodes.empty() && needs_new_permit(known, nodes)) {
      found.push_back(fmt::format(
          "the edge {0:.8} is refused, so phones cannot connect through it: the signer of its "
          "permit has left the node list. If that edge is yours, type `hearth cluster edges "
          "--keep-edge {0}`, and otherwise give its id to --forget",
          to_text(id)));
    }
  }
  for (const auto& [id, problem] : shown.disk_problems) {
    const auto* node = nodes.find(id);
    const auto who = node == nullptr ? std::string("the edge")
                                     : fmt::format("{} {}", name_of(node->role), node->region);
    found.push_back(fmt::format("{} ({:.8}): {}", who, to_text(id), printable(problem)));
  }
  return found;
}

Bytes fetch_permit(const NodeProcess& process) {
  constexpr Millis patience{3000};
  std::mutex mutex;
  std::condition_variable handed;
  Bytes permit;
  const auto take = [&](const fleet::RosterState& state) {
    const std::lock_guard lock(mutex);
    permit = state.permit;
    handed.notify_one();
  };
  const auto nodes = process.membership().nodes;
  const auto machine =
      std::make_shared<fleet::RosterMachine>(process.identity().id, nodes, fleet::KnownEdges{});
  const ShortNode node(process.identity(), Role::client, nodes,
                       {node_actor<fleet::RosterMachine>(machine, take)});
  std::unique_lock lock(mutex);
  handed.wait_for(lock, patience, [&permit] { return !permit.empty(); });
  return permit;
}

}  // namespace hearth::cli
