#include "sim/world/sim_paths.hpp"

#include <optional>
#include <utility>
#include <variant>

namespace hearth::sim {

SimPaths::SimPaths(Timers& timers, SimPool& pool, const NodeId& home,
                   std::vector<AddressRange> subnets, Ask ask)
    : timers_(timers),
      pool_(pool),
      home_(home),
      subnets_(std::move(subnets)),
      ask_(std::move(ask)),
      choice_(!subnets_.empty()),
      alarm_(timers, [this] { advance(); }) {}

void SimPaths::used() {
  const auto now = timers_.now();
  const bool was_idle = !choice_.is_in_use(now);
  choice_.used(now);
  if (was_idle && !subnets_.empty()) {
    choice_.set_subnets(subnets_, now);
    advance();
  }
}

void SimPaths::route(client::StreamPlan& plan) {
  used();
  choice_.route(plan, timers_.now());
  advance();
}

void SimPaths::broke(const client::StreamRoute& route, const client::StreamBroken& broken) {
  choice_.broke(route, broken, timers_.now());
  advance();
}

void SimPaths::was_slow(const client::StreamRoute& route, std::uint64_t bytes_per_s) {
  choice_.was_slow(route, bytes_per_s, timers_.now());
  advance();
}

void SimPaths::advance() {
  auto orders = choice_.advance(timers_.now());
  if (orders.park_at) {
    pool_.want({home_, std::move(*orders.park_at), false, link::ParkingWish::Path::direct});
  }
  for (auto& order : orders.probes) {
    probe(std::move(order));
  }
  if (orders.asks) {
    ask();
  }
  alarm_.set(choice_.wake_at(timers_.now()));
}

void SimPaths::ask() {
  ask_({home_}, [this](const Result<client::Answer>& answer) {
    const auto* listed = answer ? std::get_if<client::HomeAddresses>(&answer.value()) : nullptr;
    choice_.listed(listed != nullptr ? std::optional(*listed) : std::nullopt, timers_.now());
    advance();
  });
}

void SimPaths::probe(client::PathProbe order) {
  auto lease = pool_.open(
      {std::move(order.place), home_, std::nullopt, limits::stream_silence_max},
      [this, id = order.id](const Result<OpenedData>& opened) {
        probes_.erase(id);
        choice_.probed(id, opened ? std::optional(opened.value().round_trip) : std::nullopt,
                       timers_.now());
        advance();
      });
  probes_.emplace(order.id, std::move(lease));
}

}  // namespace hearth::sim
