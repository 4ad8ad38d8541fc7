#include "sim/world/node.hpp"

#include "actors/link/link_messages.hpp"
#include "actors/replication/group_rows.hpp"
#include "actors/replication/replica_report.hpp"
#include "actors/replication/replicas.hpp"
#include "actors/roles/relay_role.hpp"
#include "actors/roles/roles.hpp"
#include "actors/runtime/placement.hpp"
#include "sim/world/message_work.hpp"
#include "sim/world/post.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_link.hpp"
#include "sim/world/sim_passwords.hpp"
#include "sim/world/sim_site.hpp"
#include "sim/world/sim_store.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <utility>

namespace hearth::sim {

namespace {

bool is_service_role(drill::Role role) {
  return role == drill::Role::directory || role == drill::Role::super_peer;
}

Role link_role(drill::Role role) {
  switch (role) {
    case drill::Role::directory: return Role::directory;
    case drill::Role::super_peer: return Role::super_peer;
    case drill::Role::home: return Role::home;
    default: return Role::client;
  }
}

}  // namespace

/// A process. Actors may outlive the moment of its death by a few messages: what they then order
/// reaches nobody.
struct SimNode::Life {
  void answer(const replication::OperatorReply& reply) {
    if (const auto order = orders.extract(reply.id)) {
      order.mapped()(reply.answer);
    }
  }

  bool dead = false;
  LogDoor door;
  storage::EventLog* log = nullptr;
  caf::actor root;
  std::vector<caf::actor> actors;
  std::unique_ptr<SimHome> home;
  std::unique_ptr<SimRelayEngine> relay;
  std::unique_ptr<SimClient> client;
  std::unique_ptr<SimEdge> edge;
  std::unique_ptr<SimSite> site;
  std::shared_ptr<SimSpool> spool;
  std::shared_ptr<directory::ServiceView> service;
  Post<replication::OperatorRequest> operators;  ///< Of a directory.
  std::map<std::uint64_t, std::function<void(const replication::OperatorAnswer&)>> orders;
  std::uint64_t order_last = 0;
};

SimNode::SimNode(NodeWorld& world, NodeParts parts)
    : world_(world),
      parts_(std::move(parts)),
      clock_(*world.engine),
      compared_(clock_, counters_->clocks, [&world] { return world.engine->now(); }),
      lists_(std::make_unique<ListKeeper>(
          world.lists, link_role(parts_.spec.role), compared_,
          [this](const seal::NodeList& known) { return world_.download(parts_.host, known); })) {
  lists_->write_file(parts_.signed_list);
}

SimNode::~SimNode() {
  if (up()) {
    crash();
  }
}

SimClient* SimNode::client() {
  return life_ ? life_->client.get() : nullptr;
}
SimRelayEngine* SimNode::relay() {
  return life_ ? life_->relay.get() : nullptr;
}
SimHome* SimNode::home() {
  return life_ ? life_->home.get() : nullptr;
}
SimEdge* SimNode::edge() {
  return life_ ? life_->edge.get() : nullptr;
}
SimSite* SimNode::site() {
  return life_ ? life_->site.get() : nullptr;
}

const std::vector<caf::actor>& SimNode::running() const {
  static const std::vector<caf::actor> none;
  return life_ ? life_->actors : none;
}

const LogDoor* SimNode::log_door() const {
  return life_ ? &life_->door : nullptr;
}

const directory::ServiceView* SimNode::service() const {
  return life_ ? life_->service.get() : nullptr;
}

std::optional<replication::ReplicaDescribed> SimNode::describe(GroupId group) const {
  for (const auto& actor : running()) {
    const auto* shell = dynamic_cast<const caf::stateful_actor<replication::ReplicasState>*>(
        caf::actor_cast<caf::abstract_actor*>(actor));
    if (shell != nullptr && !shell->getf(caf::abstract_actor::is_terminated_flag) &&
        shell->state.groups.contains(group)) {
      const auto& replica = *shell->state.groups.at(group).replica;
      auto described = replication::describe(group, replica, world_.engine->now());
      described.clock_ahead = compared_.ahead();
      described.is_late = shell->state.health.is_found_late();
      return described;
    }
  }
  return std::nullopt;
}

std::uint64_t SimNode::durable_events() const {
  std::uint64_t events = 0;
  if (life_) {
    static_cast<void>(life_->log->streams([&](storage::StreamId stream) {
      const auto last = life_->log->last_sequence(stream);
      events += last ? last.value() : 0;
    }));
    for (std::uint32_t group = 0; group < parts_.member.groups; ++group) {
      const auto applied = replication::read_applied(*life_->log, GroupId{group});
      events += applied && applied.value() ? applied.value()->sequence : 0;
    }
  }
  return events;
}

const storage::EventLog* SimNode::log() const {
  return life_ ? life_->log : nullptr;
}

void SimNode::boot() {
  if (up()) {
    return;
  }
  world_.network->power_back(parts_.host);
  const auto listed = lists_->load(parts_.member.self);
  auto log = listed ? parts_.disk->boot() : listed.error();
  world_.trace->note(world_.engine->now(), name(), "node", log ? "starts" : "cannot start",
                     log ? lives_ : static_cast<std::uint64_t>(log.error().code));
  if (!log) {
    world_.failed(name(), log.error());
    return;
  }
  parts_.member.nodes = lists_->current().list;
  start(log.value());
}

void SimNode::start(storage::EventLog* log) {
  ++lives_;
  auto life = std::make_shared<Life>();
  life->log = log;
  auto built = edge_permit_.empty() ? actors(life) : std::vector{edge_actor(life)};
  if (parts_.serves_browsers) {
    built.push_back(site_actor(life));
  }
  if (world_.store && is_service_role(parts_.spec.role)) {
    const events::Source source{to_text(id()).substr(0, 16), "server", parts_.spec.region};
    life->spool =
        std::make_shared<SimSpool>(*world_.store, SpoolHistory{name(), source, &compared_});
    built.push_back(life->spool->actor());
  }
  for (auto& each : built) {
    each.spawn = [spawn = std::move(each.spawn), weak = std::weak_ptr(life)](
                     caf::event_based_actor* root, const auto&... ports) {
      auto actor = spawn(root, ports...);
      if (const auto same = weak.lock()) {
        same->actors.push_back(actor);
      }
      return actor;
    };
  }
  NodePorts ports;
  ports.link = link_maker();
  ports.log = log;
  ports.door = &life->door;
  ports.failed = [this, weak = std::weak_ptr(life)](const Error& why) { stop_itself(weak, why); };
  life->root = spawn_node(world_.engine->system(), std::move(ports), std::move(built));
  world_.engine->name_tree(life->root, name(), [this](MessageKind kind, const Delivered* request) {
    auto& processor = world_.network->processor_of(parts_.host);
    processor.charge(message_work(*world_.profile, processor, kind, request), world_.engine->now());
  });
  life_ = std::move(life);
  if (steady_rate_ != 1) {
    apply_pace();
  }
  poll_list_every_second(life_);
}

void SimNode::stop_itself(const std::weak_ptr<Life>& life, const Error& why) {
  const auto same = life.lock();
  if (!same || same->dead) {
    return;
  }
  world_.trace->note(world_.engine->now(), name(), "node", "stops itself",
                     static_cast<std::uint64_t>(why.code));
  // A process that cannot go on ends; not from inside one of its own actors.
  world_.engine->befall(std::chrono::nanoseconds(0), [this, life, why] {
    if (const auto alive = life.lock(); alive && !alive->dead) {
      die(false);
      world_.failed(name(), why);
    }
  });
}

void SimNode::poll_list_every_second(const std::weak_ptr<Life>& life) {
  world_.engine->after(std::chrono::seconds(1), [this, life] {
    if (const auto same = life.lock(); same && !same->dead) {
      poll_list();
      poll_list_every_second(life);
    }
  });
}

void SimNode::poll_list() {
  const auto changed =
      is_asleep_ ? Result<bool>(false) : lists_->poll(*counters_, world_.engine->now());
  if (!changed) {
    stop_itself(life_, changed.error());
  } else if (changed.value()) {
    parts_.member.nodes = lists_->current().list;
    world_.trace->note(world_.engine->now(), name(), "node", "takes a node list",
                       parts_.member.nodes.serial);
    caf::anon_send(life_->root, link::OfferNodeList{signed_list()});
  }
}

LinkMaker SimNode::link_maker() {
  SimLinkParts link;
  link.network = world_.network;
  link.timers = world_.engine;
  link.filters = world_.filters;
  link.host = parts_.host;
  if (is_service_role(parts_.spec.role)) {
    link.listen = {control_port};
  }
  const auto role = link_role(parts_.spec.role);
  link.link.self = {parts_.member.self, role,
                    link::is_listed(role) ? parts_.spec.region : std::string{}};
  if (role != Role::client) {
    link.link.self.run = parts_.link_seed + lives_;
    link.link.self.started = world_.engine->now();
  }
  link.link.nodes = parts_.member.nodes;
  link.link.signed_list = lists_->current().bytes;
  link.link.roots = world_.lists.roots;
  link.link.limits = world_.limits.link;
  link.link.seed = parts_.link_seed + lives_;
  link.wall = &clock_;
  link.counters = counters_;
  return sim_link_maker(std::move(link));
}

/// The life holds the actors, not they it.
template <class Life>
static auto while_alive(const std::shared_ptr<Life>& life) {
  return [weak = std::weak_ptr(life)]() -> Life* {
    const auto same = weak.lock();
    return same && !same->dead ? same.get() : nullptr;
  };
}

std::vector<NodeActor> SimNode::actors(const std::shared_ptr<Life>& life) {
  const auto& member = parts_.member;
  auto& network = *world_.network;
  auto& timers = *world_.engine;
  const auto alive = while_alive(life);
  switch (parts_.spec.role) {
    case drill::Role::directory: {
      auto settings = world_.limits.directory;
      settings.service = life->service = std::make_shared<directory::ServiceView>(service_record_);
      settings.is_root = [this](const SigningKey& key) {
        return std::ranges::contains(world_.lists.roots, key);
      };
      return directory_actors(member, compared_,
                              {[alive](const replication::OperatorReply& reply) {
                                 if (auto* same = alive()) {
                                   same->answer(reply);
                                 }
                               },
                               life->operators.spawned(), [this] { return compared_.ahead(); }},
                              password_port(timers, [alive] { return alive() != nullptr; }),
                              settings);
    }
    case drill::Role::super_peer: {
      life->relay = std::make_unique<SimRelayEngine>(network, timers, parts_.host, data_port,
                                                     moved_, world_.limits.shares);
      return {super_peer_actor(member, compared_,
                               {[alive](const relay::RelayCommand& order) {
                                  if (auto* same = alive()) {
                                    same->relay->order(order);
                                  }
                                },
                                life->relay->machine.spawned()},
                               world_.limits.relay)};
    }
    case drill::Role::home: {
      life->home =
          std::make_unique<SimHome>(network, timers, parts_.host, *parts_.media, revocations_);
      return {home_actor(member,
                         {name(),
                          parts_.media->roots(),
                          world_.limits.library,
                          world_.limits.offline_grace,
                          {true, revocations_}},
                         clock_,
                         {[alive](home::HomeCommand order) {
                            if (auto* same = alive()) {
                              same->home->order(std::move(order));
                            }
                          },
                          life->home->machine.spawned()})};
    }
    default: return client_actors(life);
  }
}

std::vector<NodeActor> SimNode::client_actors(const std::shared_ptr<Life>& life) {
  const auto& member = parts_.member;
  const auto alive = while_alive(life);
  life->client = std::make_unique<SimClient>(*world_.network, *world_.engine, parts_.host, id(),
                                             *world_.observer);
  std::vector<NodeActor> all{client_actor(member, {[alive](client::UiAnswer answer) {
                                                     if (auto* same = alive()) {
                                                       same->client->on_answer(std::move(answer));
                                                     }
                                                   },
                                                   life->client->session.spawned()})};
  if (parts_.only_manages) {
    all.clear();
  }
  if (parts_.manages) {
    auto machine = std::make_shared<client::ManagerMachine>(
        member.self, choose_nodes(member.nodes, Role::directory, member.region, id(),
                                  client::ManagerMachine::directories_asked));
    all.push_back(node_actor<client::ManagerMachine>(
        std::move(machine),
        [alive](const client::AccountAnswer& answer) {
          if (auto* same = alive()) {
            same->client->on_answer(answer);
          }
        },
        life->client->manager.spawned()));
  }
  return all;
}

NodeActor SimNode::edge_actor(const std::shared_ptr<Life>& life) {
  edge::EdgeLimits limits;
  limits.accept_lag = world_.limits.edge_accept_lag.value_or(limits.accept_lag);
  limits.browsers /= world_.limits.edge_scale;
  limits.pending /= world_.limits.edge_scale;
  life->edge = std::make_unique<SimEdge>(*world_.network, *world_.engine, parts_.host,
                                         edge::EdgeEngineMachine(edge_domain_, limits));
  return node_actor<edge::EdgeMachine>(
      std::make_shared<edge::EdgeMachine>(
          edge::EdgeMachine::Config{id(), edge_permit_, parts_.member.nodes}),
      [weak = std::weak_ptr(life)](const edge::EdgeMachine::Command& command) {
        if (const auto same = weak.lock(); same && !same->dead) {
          same->edge->take(command);
        }
      },
      life->edge->actor.spawned());
}

NodeActor SimNode::site_actor(const std::shared_ptr<Life>& life) {
  life->site = std::make_unique<SimSite>(*world_.engine, life->home->pool());
  return node_actor<edge::BrowserDialMachine>(
      std::make_shared<edge::BrowserDialMachine>(id(), parts_.member.nodes),
      [weak = std::weak_ptr(life)](const edge::BrowserDialMachine::Command& command) {
        if (const auto same = weak.lock(); same && !same->dead) {
          same->site->take(command);
        }
      },
      life->site->actor.spawned());
}

void SimNode::renew(const seal::Identity& identity) {
  parts_.disk->wipe();
  lists_->wipe();
  service_record_ = {};
  parts_.member.self = identity;
}

void SimNode::permit_edge(const std::string& domain, const seal::Identity& issuer) {
  edge_domain_ = domain;
  edge_permit_ = seal::sign_edge_permit(id(), {domain, edge_port}, issuer);
  if (up()) {
    life_->edge->actor(edge::NewPermit{edge_permit_});
  }
}

void SimNode::take_list(const Bytes& signed_list) {
  lists_->write_file(signed_list);
  if (up()) {
    poll_list();
  }
}

const Bytes& SimNode::signed_list() const {
  return lists_->current().bytes;
}

void SimNode::set_drift(double ppm) {
  clock_.set_drift(ppm);
  steady_rate_ = is_service_role(parts_.spec.role) ? 1 : 1 + ppm / 1e6;
  apply_pace();
}

void SimNode::set_asleep(bool is_asleep) {
  is_asleep_ = is_asleep && up();
  apply_pace();
}

void SimNode::apply_pace() {
  if (up()) {
    world_.engine->set_pace(life_->root, is_asleep_ ? 0 : steady_rate_);
  }
}

Instant SimNode::steady_now() const {
  return up() ? world_.engine->steady_now(life_->root) : world_.engine->now();
}

bool SimNode::order(const replication::OperatorOrder& order,
                    std::function<void(const replication::OperatorAnswer&)> answered) {
  if (!up() || parts_.spec.role != drill::Role::directory) {
    return false;
  }
  life_->orders.emplace(++life_->order_last, std::move(answered));
  life_->operators({life_->order_last, order});
  return true;
}

void SimNode::crash() {
  if (up()) {
    die(false);
  }
}

void SimNode::lose_power() {
  if (up()) {
    die(true);
  } else {
    world_.network->power_lost(parts_.host);
  }
}

void SimNode::die(bool power_lost) {
  world_.trace->note(world_.engine->now(), name(), "node", power_lost ? "loses power" : "dies");
  world_.observer->node_died(id());
  if (is_asleep_) {
    set_asleep(false);
  }
  const auto life = std::move(life_);
  life_ = nullptr;
  life->dead = true;
  if (life->service) {
    service_record_ = life->service->record();
  }
  if (life->spool) {
    life->spool->die();
  }
  power_lost ? parts_.disk->lose_power() : parts_.disk->crash();
  power_lost ? world_.network->power_lost(parts_.host) : world_.network->process_died(parts_.host);
  caf::anon_send_exit(std::exchange(life->root, nullptr), caf::exit_reason::kill);
  world_.engine->settle();
}

}  // namespace hearth::sim
