#include "nodes/common/process/short_node.hpp"

#include "actors/health/server_checks.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/tcp_link.hpp"
#include "nodes/common/process/actor_system.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/files/commit_thread.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "storage/memory_event_log.hpp"

#include <caf/scoped_actor.hpp>

#include <utility>

namespace hearth::cli {

struct ShortNode::State {
  seal::NodeList nodes;
  SystemClock clock;
  std::shared_ptr<link::LinkCounters> counters;
  CommitThread commits;
  storage::MemoryEventLog log{commits};
  LogDoor door;
  SystemConfig config;
  caf::actor_system system{config};
  caf::actor root;
};

ShortNode::ShortNode(const seal::Identity& self, Role role, const seal::NodeList& nodes,
                     std::vector<NodeActor> actors, Signed offered)
    : state_(std::make_unique<State>()) {
  know_servers(nodes);
  state_->nodes = nodes;
  TcpLinkOptions tcp;
  tcp.link.self = {self, role, {}};
  tcp.link.nodes = nodes;
  tcp.link.signed_list = std::move(offered.list);
  tcp.link.roots = std::move(offered.roots);
  tcp.link.seed = seal::random_u64();
  tcp.wall = &state_->clock;
  state_->counters = tcp.counters;
  NodePorts ports;
  ports.link = tcp_link_maker(std::move(tcp));
  ports.log = &state_->log;
  ports.door = &state_->door;
  ports.failed = [](const Error&) {};  // whoever waits for an answer hears that none came
  state_->root = spawn_node(state_->system, std::move(ports), std::move(actors));
}

const link::LinkCounters& ShortNode::counters() const {
  return *state_->counters;
}

std::vector<std::string> ShortNode::outdated_servers() const {
  std::vector<std::string> problems;
  const auto outdated = counters().outdated.load();
  for (const auto& [id, server] : *outdated) {
    problems.push_back(health::outdated_problem(server, state_->nodes));
  }
  return problems;
}

ShortNode::~ShortNode() {
  // The command itself can only tell that no server has answered.
  if (counters().servers.load()->empty()) {
    for (const auto& problem : outdated_servers()) {
      write_stderr("warning: " + problem + "\n");
    }
  }
  caf::scoped_actor self{state_->system};
  caf::anon_send_exit(state_->root, caf::exit_reason::user_shutdown);
  self->wait_for(state_->root);
  state_->root = nullptr;
}

}  // namespace hearth::cli
