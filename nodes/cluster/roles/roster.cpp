#include "nodes/cluster/roles/roster.hpp"

#include "actors/replication/quorum_recovery.hpp"
#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/last_export.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/roles/disk_reserve.hpp"
#include "nodes/cluster/roles/repeating.hpp"
#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/rocks_event_log.hpp"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {
namespace {

/// Longer than a failover or a restart takes, with the 15 s for which the checks remember it.
constexpr Millis failing_reported_after{60'000};

std::string reported_host() {
  std::array<char, fleet::server_label_bytes_max + 1> name{};
  const bool fits = ::gethostname(name.data(), name.size()) == 0 && is_utf8(name.data());
  return fits ? name.data() : "";
}

std::string roster_label(const NodeId& id, const seal::NodeList& nodes) {
  const auto* node = nodes.find(id);
  return node == nullptr
             ? fmt::format("the edge ({:.8})", to_text(id))
             : fmt::format("{} {} ({:.8})", name_of(node->role), node->region, to_text(id));
}

/// Runs a roster of its own for up to 3 s, until the directories' answers make `is_enough` true.
fleet::RosterState ask_rosters(const seal::Identity& self, const seal::NodeList& nodes,
                               bool (*is_enough)(const fleet::RosterState&)) {
  constexpr Millis timeout{3000};
  std::mutex mutex;
  std::condition_variable changed;
  fleet::RosterState last;
  const auto take = [&](const fleet::RosterState& state) {
    const std::lock_guard lock(mutex);
    last = state;
    changed.notify_one();
  };
  const auto machine = std::make_shared<fleet::RosterMachine>(self.id, nodes, fleet::KnownEdges{});
  const ShortNode node(self, Role::client, nodes,
                       {node_actor<fleet::RosterMachine>(machine, take)});
  std::unique_lock lock(mutex);
  changed.wait_for(lock, timeout, [&] { return is_enough(last); });
  return last;
}

}  // namespace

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

fleet::ServerLoad Roster::own_load() {
  const auto checks = process_.checks();
  const auto fails = [&checks](std::string_view name) {
    const auto found = std::ranges::find(checks, name, &HealthCheck::name);
    return found != checks.end() && !found->problems.empty();
  };
  if (!fails("requests") && !fails("line")) {
    served_well_at_ = steady_now();
  }
  fails_users_ = steady_now() - served_well_at_ >= failing_reported_after;
  auto load = load_ ? load_() : fleet::ServerLoad{};
  load.is_leaving = fails("member");
  load.fails_users = fails_users_;
  keeps_restarting_ = fails("restarts");
  load.keeps_restarting = keeps_restarting_;
  load.release = version;
  const auto last = view_ ? exports::read_last_export(process_.data()) : std::nullopt;
  load.exports = last && last->has_succeeded && !health::export_finding(last, wall_now());
  load.host = edge_.take_permit ? reported_host() : "";
  return load;
}

void Roster::look() {
  const auto shown = state();
  fleet::RosterFacts facts{process_.clock().now(), {{}, edge_.has_join_token, own_load()}};
  // The processes of a `hearth serve` share a disk, so its directory speaks for all.
  if (const auto problem = disk_problem(process_.data()); problem && (view_ || !is_of_server_)) {
    const bool fits = problem->size() <= fleet::disk_problem_bytes_max && is_utf8(*problem);
    facts.own.disk_problem = fits ? *problem : "its disk is almost full: make room";
  }
  if (view_) {
    keep_edges(shown, facts);
    // Callers look only for the leap of a recovery, which no running directory makes.
    term_ = term_ > 0 ? term_ : replication::highest_term(process_.log(), groups_);
    facts.term = term_;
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
    found.push_back(fmt::format("{}: {}", roster_label(id, nodes), printable(problem)));
  }
  return found;
}

std::vector<std::string> Roster::failing_servers() const {
  return servers_with(&fleet::ServerLoad::fails_users, fails_users_,
                      " has served users badly for over a minute: unless another finding names "
                      "the cause, run `hearth node status` there");
}

std::vector<std::string> Roster::restarting_servers() const {
  return servers_with(&fleet::ServerLoad::keeps_restarting, keeps_restarting_,
                      " keeps restarting: read the last lines of its log before each start");
}

/// Names each running server whose load has `flag`, followed by `problem`.
std::vector<std::string> Roster::servers_with(bool fleet::ServerLoad::*flag, bool is_own_set,
                                              const char* problem) const {
  auto loads = state().loads;
  loads[process_.identity().id].*flag = is_own_set;
  const auto service = view_->state();
  std::vector<std::string> found;
  for (const auto& [id, load] : loads) {
    // The last load of an edge outlasts its session.
    const bool runs = service.nodes.find(id) != nullptr ||
                      std::ranges::count(service.edges, id, &seal::EdgePermit::edge) > 0;
    if (load.*flag && runs) {
      found.push_back(roster_label(id, service.nodes) + problem);
    }
  }
  return found;
}

health::DrainFindings Roster::drains() const {
  const auto nodes = view_->state().nodes;
  std::map<NodeId, bool> is_drained;
  for (const auto& [id, load] : state().loads) {
    // A member drains before it leaves, and nobody should undrain it.
    const auto* node = nodes.find(id);
    if (node != nullptr && node->role == Role::super_peer && !load.is_leaving) {
      is_drained[id] = load.is_draining;
    }
  }
  return health::drain_findings(is_drained, nodes);
}

Bytes fetch_permit(const NodeProcess& process) {
  const auto has_permit = [](const fleet::RosterState& state) { return !state.permit.empty(); };
  return ask_rosters(process.identity(), process.membership().nodes, has_permit).permit;
}

std::uint64_t ask_for_term(const seal::NodeList& nodes) {
  const auto is_told = [](const fleet::RosterState& state) { return state.term > 0; };
  return ask_rosters(seal::Identity::generate(), nodes, is_told).term;
}

}  // namespace hearth::cli
