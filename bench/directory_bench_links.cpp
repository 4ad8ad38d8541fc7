#include "bench/directory_bench_links.hpp"

#include "actors/runtime/wiring.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/tcp_link.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <caf/scoped_actor.hpp>

#include <chrono>
#include <utility>

namespace hearth::bench {

namespace {

struct TimeOfDay final : WallClock {
  [[nodiscard]] WallTime now() const override { return wall_now(); }
};
const TimeOfDay time_of_day;

}  // namespace

BenchLink::BenchLink(caf::actor_system& system, const seal::Identity& device,
                     const NodeId& directory, const seal::NodeList& nodes)
    : system_(system), device_(device.id), directory_(directory) {
  TcpLinkOptions tcp;
  const auto* listed = nodes.find(device.id);
  tcp.link.self = listed == nullptr ? link::LinkSelf{device, Role::client, {}}
                                    : link::LinkSelf{device, listed->role, listed->region};
  tcp.link.nodes = nodes;
  tcp.link.seed = seal::random_u64();
  tcp.wall = &time_of_day;
  NodePorts ports;
  ports.link = tcp_link_maker(std::move(tcp));
  ports.failed = [](const Error&) {};
  root_ = spawn_node(
      system_, std::move(ports),
      {node_actor<LoadMachine>(
          std::make_shared<LoadMachine>(directory),
          [this](Outcome outcome) { outcome_.set_value(std::move(outcome)); }, input_.spawned())});
}

BenchLink::~BenchLink() {
  caf::scoped_actor self{system_};
  caf::anon_send_exit(root_, caf::exit_reason::user_shutdown);
  self->wait_for(root_);
}

std::future<Outcome> BenchLink::begin(Load load) {
  outcome_ = {};
  auto outcome = outcome_.get_future();
  input_.post(std::move(load));
  return outcome;
}

}  // namespace hearth::bench
