#include "nodes/drills/stress/node_host.hpp"

#include "actors/roles/home_role.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/tcp_link.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/actor_system.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/drills/stress/crowd_multiplexer.hpp"
#include "storage/memory_event_log.hpp"

#include <utility>

namespace hearth::stress {
namespace {

/// Commits to memory never block, so all logs share the thread of the actors.
class ActorThreadCommits final : public storage::CommitEngine {
 public:
  explicit ActorThreadCommits(caf::actor_system& system) : system_(system) {}

  void run(storage::CommitSteps steps, Done done) override {
    system_.middleman().backend().post(
        [write = std::move(steps.write_and_sync), done = std::move(done)] { done(write()); });
  }

 private:
  caf::actor_system& system_;
};

struct NodeLog {
  explicit NodeLog(storage::CommitEngine& commits) : log(commits) {}

  storage::MemoryEventLog log;
  LogDoor door;
};

}  // namespace

struct NodeHost::State {
  State(http::EventLoop& its_loop, FetchedCluster its_cluster)
      : loop(its_loop), cluster(std::move(its_cluster)) {}

  /// Keeps a newer list that a node has heard of, so that later nodes find today's servers.
  void adopt(const std::shared_ptr<const Bytes>& list) {
    if (!list || *list == cluster.nodes.bytes) {
      return;
    }
    auto verified = seal::verify_node_list(*list, cluster.cluster.roots, clock.now());
    if (verified && verified.value().version() > cluster.nodes.list.version()) {
      cluster.nodes = {*list, std::move(verified.value())};
    }
  }

  [[nodiscard]] Membership membership(const Device& device) const {
    return {device.identity, cluster.nodes.list, device.region, {}};
  }

  http::EventLoop& loop;
  FetchedCluster cluster;
  cli::SystemClock clock;
  std::vector<std::shared_ptr<Connector>> connectors;
  cli::SystemConfig config;
  caf::actor_system system{config.load<caf::io::middleman, CrowdMultiplexer>()};
  ActorThreadCommits commits{system};
};

template <class External>
class NodeHost::Node final : public HostedNode<External> {
 public:
  explicit Node(State& host) : host_(host) {}
  ~Node() override {
    input_->close();
    caf::anon_send_exit(root_, caf::exit_reason::user_shutdown);
    host_.adopt(counters_->node_list.load());
  }

  void post(External input) override { input_->post(std::move(input)); }

  /// Wraps `callback` so that actors can call it. It runs on the loop, if this node still exists.
  template <class Output>
  [[nodiscard]] Callback<Output> on_loop(Callback<Output> callback) const {
    return [&loop = host_.loop, alive = std::weak_ptr(alive_),
            shared = std::make_shared<Callback<Output>>(std::move(callback))](Output output) {
      loop.post([alive, shared, held = std::make_shared<Output>(std::move(output))] {
        if (!alive.expired()) {
          (*shared)(std::move(*held));
        }
      });
    };
  }

  template <class Command>
  [[nodiscard]] MachineDoor<Command> door(Callback<Command> on_command) const {
    auto command = on_loop(std::move(on_command));
    std::function<void(caf::actor)> spawned = [input = input_](caf::actor actor) {
      input->spawned()(std::move(actor));
    };
    return {std::move(command), std::move(spawned)};
  }

  void spawn(const Device& device, Role role, NodeActor actor, Callback<Error> on_failure = {}) {
    TcpLinkOptions tcp;
    tcp.link.self = {device.identity, role, {}};
    if (role == Role::home) {
      tcp.link.self.run = seal::random_u64();
      tcp.link.self.started = http::EventLoop::now();
    }
    tcp.link.nodes = host_.cluster.nodes.list;
    tcp.link.signed_list = host_.cluster.nodes.bytes;
    tcp.link.roots = host_.cluster.cluster.roots;
    tcp.link.seed = seal::random_u64();
    tcp.wall = &host_.clock;
    tcp.counters = counters_;
    tcp.connector = host_.connectors[device.number % host_.connectors.size()];
    const auto log = std::make_shared<NodeLog>(host_.commits);
    NodePorts ports;
    ports.link = tcp_link_maker(std::move(tcp));
    ports.log = &log->log;
    ports.door = &log->door;
    // Every actor has a copy of this function, so the log lives until the last of them has ended.
    ports.failed = [log, on_failure = std::move(on_failure)](const Error& error) {
      if (on_failure) {
        on_failure(error);
      }
    };
    root_ = spawn_node(host_.system, std::move(ports), {std::move(actor)});
  }

 private:
  State& host_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::shared_ptr<cli::ActorInput<External>> input_ = std::make_shared<cli::ActorInput<External>>();
  std::shared_ptr<link::LinkCounters> counters_ = std::make_shared<link::LinkCounters>();
  caf::actor root_;
};

NodeHost::NodeHost(http::EventLoop& loop, FetchedCluster cluster,
                   const std::vector<SocketAddress>& sources)
    : state_(std::make_unique<State>(loop, std::move(cluster))) {
  for (const auto& source : sources) {
    state_->connectors.push_back(std::make_shared<Connector>(look_up, source));
  }
}

NodeHost::~NodeHost() {
  state_->system.await_all_actors_done();
}

void NodeHost::await_actors(std::function<void()> done) {
  state_->system.middleman().backend().post(
      [&loop = state_->loop, done = std::move(done)] { loop.post(done); });
}

std::unique_ptr<HostedNode<client::AccountCommand>> NodeHost::start_manager(
    const Device& device, Callback<client::AccountAnswer> on_answer) {
  using client::ManagerMachine;
  auto node = std::make_unique<Node<client::AccountCommand>>(*state_);
  auto door = node->door(std::move(on_answer));
  auto machine = std::make_shared<ManagerMachine>(
      device.identity, choose_nodes(state_->cluster.nodes.list, Role::directory, device.region,
                                    device.identity.id, ManagerMachine::directories_asked));
  node->spawn(device, Role::client,
              node_actor(std::move(machine), std::move(door.command), std::move(door.spawned)));
  return node;
}

std::unique_ptr<HostedNode<client::UiQuestion>> NodeHost::start_client(
    const Device& device, Callback<client::UiAnswer> on_answer) {
  auto node = std::make_unique<Node<client::UiQuestion>>(*state_);
  node->spawn(device, Role::client,
              client_actor(state_->membership(device), node->door(std::move(on_answer))));
  return node;
}

std::unique_ptr<HostedNode<home::HomeExternal>> NodeHost::start_home(
    const Device& device, const std::string& media_folder, Callback<home::HomeCommand> on_command,
    Callback<Attachment> on_attachment) {
  auto node = std::make_unique<Node<home::HomeExternal>>(*state_);
  const auto tell = node->on_loop(std::move(on_attachment));
  auto actor = watched_home_actor(state_->membership(device), {"Stress test", {media_folder}},
                                  state_->clock, node->door(std::move(on_command)),
                                  [tell](const home::Reachability& state) {
                                    tell({state.attachments > 0, state.refusal});
                                  });
  node->spawn(device, Role::home, std::move(actor), [tell](const Error& error) {
    tell({false, error.code});
  });
  return node;
}

}  // namespace hearth::stress
