#include "nodes/common/process/node_process.hpp"

#include "actors/link/link_messages.hpp"
#include "actors/runtime/compared_clock.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/health/connection_tracking.hpp"
#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/health/link_health.hpp"
#include "nodes/common/health/outcome_metrics.hpp"
#include "nodes/common/health/restart_health.hpp"
#include "nodes/common/health/server_room.hpp"
#include "nodes/common/link/nearest_region.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/link/tcp_link.hpp"
#include "nodes/common/process/actor_system.hpp"
#include "nodes/common/process/edge_finder_actor.hpp"
#include "nodes/common/process/log_options.hpp"
#include "nodes/common/process/node_list_keeper.hpp"
#include "nodes/common/process/runtime_door.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/store/object_store.hpp"
#include "nodes/common/support/files/burst_watch.hpp"
#include "nodes/common/support/files/commit_thread.hpp"
#include "nodes/common/support/files/daily_purge.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/folder_anchor.hpp"
#include "nodes/common/support/monitoring/admin_server.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/program/descriptors.hpp"
#include "nodes/common/support/program/ready_pipe.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "storage/rocks_event_log.hpp"

#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>

namespace hearth::cli {

namespace {

/// How often the node list is looked at.
constexpr Millis list_period{1000};

}  // namespace

struct NodeProcess::State {
  State(const NodeOptions& node_options, StopSource& stop_signals)
      : options(node_options), stop(stop_signals) {}

  NodeOptions options;
  StopSource& stop;
  Role role = Role::none;
  std::string role_name;
  std::string region;
  std::optional<ServerRoom> room;
  SystemClock own_clock;
  Metrics metrics;
  std::unique_ptr<DataFolder> folder;
  std::shared_ptr<const FolderAnchor> anchor;  ///< Of a home.
  seal::Identity identity;
  std::optional<NodeListKeeper> lists;  ///< Empty in a standalone node.
  bool was_connected = false;           ///< To any server, at the last look.
  std::vector<UniqueFd> listeners;
  std::vector<seal::Endpoint> bound;
  std::shared_ptr<link::LinkCounters> counters = std::make_shared<link::LinkCounters>();
  ComparedClock clock{own_clock, counters->clocks, std::chrono::steady_clock::now};
  std::shared_ptr<LinkHealth> link_health;
  std::shared_ptr<RestartHealth> restarts;  ///< Of a server.
  HealthMonitor health;

  // The engine outlives the log, the log outlives the actors.
  std::optional<CommitThread> commits;
  std::unique_ptr<storage::RocksEventLog> log;
  std::optional<DailyPurge> purge;
  BurstWatch batches;
  LogDoor door;
  SystemConfig config;
  std::optional<caf::actor_system> system;
  Bytes first_list;       ///< The one that the link starts with.
  std::mutex root_mutex;  ///< For changes of `root` and `link`, and for other threads.
  caf::actor root;
  caf::actor link;
  std::atomic<bool> serving{false};
  std::unique_ptr<AdminServer> admin;

  [[nodiscard]] bool is_server() const { return link::is_listed(role) || role_name == "edge"; }
  Result<void> load();
  Result<void> bind(const std::vector<seal::Endpoint>& listen);
  Result<void> open_log();
  void purge_log(std::atomic<bool>& cancelled);
  [[nodiscard]] LinkMaker link_maker();
  void take_nodes();
  void find_region();
};

Result<void> NodeProcess::State::load() {
  auto own = folder->identity();
  if (!own) {
    return own.error().code == ErrorCode::not_found
               ? Error{ErrorCode::not_found, options.data.string() +
                                                 " has no keys: make it with `hearth node init " +
                                                 role_name + "`"}
               : own.error();
  }
  identity = own.value();
  logs::name_node(to_text(identity.id));
  if (options.is_standalone) {
    return {};
  }
  if (is_server()) {
    forbid_tunnels();
  }
  lists.emplace(options, identity, role, clock);
  if (auto loaded = lists->load(); !loaded) {
    return loaded;
  }
  first_list = lists->current().bytes;
  const auto& nodes = lists->current().list;
  region = link::is_listed(role) ? nodes.find(identity.id)->region
           : !options.region.empty()
               ? options.region
               : nearest_region(nodes, identity.id, list_period, stop.token());
  know_servers(nodes);
  return {};
}

Result<void> NodeProcess::State::bind(const std::vector<seal::Endpoint>& listen) {
  for (const auto& endpoint : listen) {
    auto listener = listen_on(endpoint.host, endpoint.port);
    if (!listener) {
      return listener.error();
    }
    auto address = local_endpoint(listener.value().get());
    if (!address) {
      return address.error();
    }
    listeners.push_back(std::move(listener.value()));
    bound.push_back(std::move(address.value()));
  }
  return {};
}

Result<void> NodeProcess::State::open_log() {
  commits.emplace(CommitThread::usual_mark_delay,
                  [this] { return anchor ? anchor->check() : Result<void>(); });
  auto how = log_options(options.data, role_name);
  how.access = options.is_log_read_only ? storage::LogAccess::read : storage::LogAccess::write;
  // On an almost full disk, the first log of a server would take the room that the others need.
  constexpr std::uintmax_t ample_bytes = 128U << 20U;
  std::error_code unknown;
  how.may_preallocate =
      !is_server() || std::filesystem::space(options.data, unknown).available >= ample_bytes;
  HEARTH_TRY_VALUE(opened, storage::RocksEventLog::open(how, *commits));
  log = std::move(opened);
  if (role == Role::home) {
    anchor = FolderAnchor::drop(options.data, options.data / "log/acked");
  }
  if (!options.is_log_read_only) {
    purge.emplace([this](std::atomic<bool>& cancelled) { purge_log(cancelled); });
  }
  return {};
}

/// What has failed is tried again the next day; a disk that fails stops the node by its commits.
void NodeProcess::State::purge_log(std::atomic<bool>& cancelled) {
  const auto purged = log->purge(cancelled);
  if (purged) {
    logs::info("log.purged", "what was deleted is off the disk");
  } else if (role == Role::home && purged.error().code == ErrorCode::log_corrupt) {
    stop.fail(purged.error());  // It repairs its log now, instead of failing the next change.
  } else if (!cancelled) {
    logs::warning("log.not_purged", "what was deleted is still on the disk",
                  {{"why", purged.error().detail}});
  }
}

LinkMaker NodeProcess::State::link_maker() {
  TcpLinkOptions tcp;
  tcp.link.self = {identity, role, link::is_listed(role) ? region : std::string{}};
  for (const auto& part : split_at_any(role == Role::home ? cli::version : "", ".")) {
    tcp.link.self.release =
        tcp.link.self.release << 8U | static_cast<std::uint8_t>(std::stoi(part));
  }
  if (role != Role::client) {  // whose keys commands may use as well
    tcp.link.self.run = seal::random_u64();
    tcp.link.self.started = std::chrono::steady_clock::now();
  }
  if (lists) {
    tcp.link.nodes = lists->current().list;
    tcp.link.signed_list = first_list;
    tcp.link.roots = lists->cluster().roots;
  }
  if (link::is_listed(role)) {
    const auto fitted = room ? *room : room_here();
    tcp.link.limits.sessions = fitted.sessions;
    tcp.link.limits.strangers = fitted.strangers;
    tcp.descriptors = fitted.link_descriptors;
  }
  tcp.link.seed = seal::random_u64();
  tcp.listeners = std::move(listeners);
  tcp.wall = &clock;
  tcp.counters = counters;
  return [this, make = tcp_link_maker(std::move(tcp))](caf::event_based_actor* parent,
                                                       std::function<void(const Error&)> failed) {
    auto made = make(parent, std::move(failed));
    const std::lock_guard lock(root_mutex);
    link = made;
    return made;
  };
}

void NodeProcess::State::take_nodes() {
  const auto changed = lists->poll(*counters, std::chrono::steady_clock::now());
  link_health->set_struck(lists->is_struck());
  if (!changed) {
    stop.fail(changed.error());
  } else if (changed.value()) {
    link_health->follow(lists->current().list);
    know_servers(lists->current().list);
    caf::anon_send(root, link::OfferNodeList{lists->current().bytes});
  }
}

/// A home or gateway that started without a network looks for its region at the first contact.
void NodeProcess::State::find_region() {
  const bool is_connected = !counters->servers.load()->empty();
  if (std::exchange(was_connected, is_connected) || !is_connected || !region.empty()) {
    return;
  }
  region = nearest_region(lists->current().list, identity.id, list_period, stop.token());
  if (!region.empty()) {
    logs::info("region.found", "the nearest region is preferred from now on",
               {{"nearest", region}});
    caf::anon_send(root, link::PreferRegion{region});
  }
}

NodeProcess::NodeProcess(std::unique_ptr<State> state) : state_(std::move(state)) {}

NodeProcess::~NodeProcess() {
  stop();
  state_->metrics.stop_observing();
}

Result<std::unique_ptr<NodeProcess>> NodeProcess::open(const NodeOptions& options, Role role,
                                                       std::string_view role_name,
                                                       const std::vector<seal::Endpoint>& listen,
                                                       StopSource& stop) {
  if (!options.is_embedded) {
    raise_descriptor_limit();
  }
  auto state = std::make_unique<State>(options, stop);
  state->role = role;
  state->role_name = role_name;
  HEARTH_TRY_VALUE(folder, DataFolder::open_existing(options.data, role_name));
  state->folder = std::move(folder);
  HEARTH_TRY(state->load());
  HEARTH_TRY(state->bind(listen));
  HEARTH_TRY(state->open_log());
  if (state->lists) {
    state->link_health = std::make_shared<LinkHealth>(role, *state->counters, state->clock,
                                                      state->lists->current().list);
    state->health.add(state->link_health);
  }
  state->metrics.observe([&health = state->health, &door = state->door](Metrics& metrics) {
    health.publish(metrics);
    publish_durations(metrics, "hearth_log_commit_duration_seconds",
                      "Writes to the event log, with their sync.", door.commits);
  });
  if (options.store) {
    observe_store(state->metrics, options.store);
  }
  return std::unique_ptr<NodeProcess>(new NodeProcess(std::move(state)));
}

const seal::Identity& NodeProcess::identity() const {
  return state_->identity;
}
Membership NodeProcess::membership() const {
  if (!state_->lists) {
    return {state_->identity, {}, {}, {}};
  }
  const auto& cluster = state_->lists->cluster();
  return {state_->identity, state_->lists->current().list,
          state_->region,   cluster.founders,
          cluster.groups,   cluster.quota_bytes};
}
const WallClock& NodeProcess::clock() const {
  return state_->clock;
}
Millis NodeProcess::clock_ahead() const {
  return state_->clock.ahead();
}
const SigningKey& NodeProcess::root_key() const {
  return state_->lists->cluster().roots.front();
}
const std::vector<SigningKey>& NodeProcess::roots() const {
  return state_->lists->cluster().roots;
}
Bytes NodeProcess::signed_list() const {
  const auto adopted = state_->counters->node_list.load();
  return adopted ? *adopted : state_->first_list;
}
void NodeProcess::offer_list(Bytes signed_list) {
  const std::lock_guard lock(state_->root_mutex);
  if (state_->root) {
    caf::anon_send(state_->root, link::OfferNodeList{std::move(signed_list)});
  }
}
void NodeProcess::adopt(UniqueFd socket, Bytes first) {
  const std::lock_guard lock(state_->root_mutex);
  if (state_->link) {
    adopt_connection(state_->link, std::move(socket), std::move(first));
  }
}
void NodeProcess::set_room(const ServerRoom& room) {
  state_->room = room;
}
bool NodeProcess::is_connected_to(Role role) const {
  const auto servers = state_->counters->servers.load();
  return std::any_of(servers->begin(), servers->end(),
                     [role](const auto& each) { return each.second == role; });
}
bool NodeProcess::is_ready() const {
  if (!state_->serving) {
    return false;
  }
  const auto checks = state_->health.checks();
  return std::none_of(checks.begin(), checks.end(), [](const HealthCheck& check) {
    return check.gates_readiness && !check.problems.empty();
  });
}
Metrics& NodeProcess::metrics() {
  return state_->metrics;
}
void NodeProcess::watch(std::shared_ptr<HealthSource> source) {
  state_->health.add(std::move(source));
}
HealthChecks NodeProcess::link_checks() const {
  return state_->link_health ? state_->link_health->checks() : HealthChecks();
}
HealthChecks NodeProcess::checks() const {
  return state_->serving ? state_->health.checks() : HealthChecks();
}
const std::filesystem::path& NodeProcess::data() const {
  return state_->options.data;
}
std::uint16_t NodeProcess::admin_port() const {
  return state_->admin->bound().port;
}
const storage::RocksEventLog& NodeProcess::log() const {
  return *state_->log;
}

Result<void> NodeProcess::start(std::vector<NodeActor> actors,
                                std::function<std::size_t()> homes_online) {
  auto& state = *state_;
  if (link::is_listed(state.role)) {
    const auto sessions = state.room.value_or(room_here()).sessions;
    watch(std::make_shared<LoadHealth>(
        state.role, [&state, sessions, homes = std::move(homes_online)] {
          const auto& link = *state.counters;
          const bool hangs = health::has_hanging_sync(state.door, std::chrono::steady_clock::now());
          return health::LoadChecks::Facts{link.served,           link.failed, state.door.commits,
                                           link.overloaded_until, link.peers,  sessions,
                                           homes ? homes() : 0,   hangs};
        }));
  }
  if (state.is_server()) {
    watch(std::make_shared<ConnectionTracking>(state.room ? state.room->sessions : 0));
    const auto& store = state.options.store;
    watch(std::make_shared<DiskHealth>(data(), store ? store->location() : ""));
    state.restarts = std::make_shared<RestartHealth>(data());
    watch(state.restarts);
  }
  AdminOptions admin;
  admin.listen = state.options.admin;
  admin.hosts = state.options.admin_hosts;
  admin.role = state.role_name;
  admin.region = state.region;
  admin.version = cli::version;
  admin.data = state.options.data;
  admin.checks = [&state] {
    HealthCheck node{"node", {}, true};
    if (!state.serving) {
      node.problems.emplace_back("the process is starting or stopping");
    }
    auto checks = state.health.checks();
    checks.insert(checks.begin(), std::move(node));
    return checks;
  };
  auto started = AdminServer::start(admin, state.metrics);
  if (!started && state.options.admin_may_move) {
    admin.listen.port = 0;
    started = AdminServer::start(std::move(admin), state.metrics);
  }
  if (!started) {
    return started.error();
  }
  state.admin = std::move(started.value());

  if (state.lists && !state.is_server()) {
    actors.push_back(edge_finder_actor(state.identity.id, state.options.cluster));
  }
  state.system.emplace(state.config);
  NodePorts ports;
  ports.link = state.link_maker();
  ports.log = state.log.get();
  ports.door = &state.door;
  ports.failed = [&stop = state.stop](const Error& error) { stop.fail(error); };
  {
    const std::lock_guard lock(state.root_mutex);
    state.root = spawn_node(*state.system, std::move(ports), std::move(actors));
  }
  // A node whose actors are gone is no node, whatever ended them.
  state.root->attach_functor([&stop = state.stop] {
    stop.fail({ErrorCode::stopping, "the node's actors have ended"});
  });
  return {};
}

Result<void> NodeProcess::serve(const std::vector<seal::Endpoint>& more, const ServeHooks& hooks) {
  auto& state = *state_;
  Ready ready{state.bound, state.admin->bound()};
  ready.listen.insert(ready.listen.end(), more.begin(), more.end());
  const auto url =
      state.role_name == "gateway" && !more.empty() ? "http://" + to_text(more.front()) : hooks.url;
  const RuntimeDoor door(state.role_name, state.identity.id,
                         state.lists
                             ? RunningNode{to_text(root_key()), data(), state.options.cluster,
                                           state.options.node_list, url}
                             : RunningNode{{}, data(), {}, {}, url},
                         hooks.token);
  state.serving = true;
  if (hooks.announced) {
    hooks.announced();
  }
  logs::info("node.ready", "serving", {{"id", to_text(state.identity.id)}});
  announce_ready(state.options.ready_fd, ready);
  auto ended = state.stop.wait(list_period);
  for (; !ended; ended = state.stop.wait(list_period)) {
    if (const auto in_place = state.anchor ? state.anchor->check_if_touched() : Result<void>();
        !in_place) {
      state.stop.fail(in_place.error());
    } else if (state.lists) {
      state.take_nodes();
      state.find_region();
    }
    // After a burst, a super-peer's log is mostly deleted rows that hold memory and descriptors.
    if (state.role == Role::super_peer &&
        state.batches.has_ended(state.log->last_batch(), std::chrono::steady_clock::now())) {
      state.purge->hasten();
    }
    for (const auto& changed : state.health.poll(std::chrono::steady_clock::now())) {
      log_health(changed);
    }
  }
  state.serving = false;
  logs::info("node.stopping", "stopping");
  if (state.restarts && ended->ok()) {
    state.restarts->note_clean_stop();
  }
  return *ended;
}

void NodeProcess::stop() {
  auto& state = *state_;
  if (!state.system) {
    return;
  }
  {
    caf::scoped_actor self{*state.system};
    caf::anon_send_exit(state.root, caf::exit_reason::user_shutdown);
    self->wait_for(state.root);
  }
  {
    const std::lock_guard lock(state.root_mutex);
    state.root = nullptr;
    state.link = nullptr;
  }
  state.system->await_all_actors_done();
  state.system.reset();
}

}  // namespace hearth::cli
