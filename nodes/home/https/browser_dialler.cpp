#include "nodes/home/https/browser_dialler.hpp"

#include "actors/edge/browser_dial_machine.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/link/socket_setup.hpp"
#include "nodes/common/process/actor_input.hpp"

#include <map>
#include <utility>
#include <vector>

namespace hearth::edge {

namespace {

constexpr Millis dial_deadline{10'000};
/// Above what the super-peers of a home order at once. Beyond it, the oldest dial is given up.
constexpr std::size_t dials_max = 320;

}  // namespace

/// All but `input` is used on the loop's thread only.
struct BrowserDialler::State : std::enable_shared_from_this<State> {
  State(http::EventLoop& event_loop, DataPool& data_pool, Ports given)
      : loop(event_loop), pool(data_pool), ports(std::move(given)) {}
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  ~State() {
    for (const auto& [id, job] : dials) {
      pool.forget(job);
    }
  }

  /// Wraps `action` so that it does nothing once the dialler is gone.
  template <class Action>
  auto guarded(const Action& action) {
    return [weak = weak_from_this(), action](const auto&... arguments) {
      if (const auto self = weak.lock()) {
        action(arguments...);
      }
    };
  }

  void carry_out(const EdgeService& service) const { ports.service(service); }

  void carry_out(const CertificatePolicy& policy) const { ports.policy(policy); }

  void carry_out(const link::ParkingWish& wish) const { pool.want(wish); }

  void carry_out(const WindDownBrowsers& order) const {
    for (const auto& [route, weak] : connections) {
      const bool is_meant =
          route.super_peer == order.super_peer && (order.pair == 0 || route.pair == order.pair);
      if (const auto wind_down = is_meant ? weak.lock() : nullptr) {
        (*wind_down)();
      }
    }
  }

  void carry_out(const DialBrowser& order) {
    if (dials.size() >= dials_max) {
      finish(dials.begin()->first);
    }
    const auto id = ++last_dial;
    // No peer is named, because a connection is not use until it is vouched for.
    link::DataRequest request{
        {order.data, order.key}, {}, relay::AcceptStream{order.order.pair}, dial_deadline};
    const auto take = guarded([this, id, order](const std::shared_ptr<UniqueFd>& socket) {
      if (finish(id) && *socket) {
        hand_over(order, std::move(*socket));
      }
    });
    dials[id] = pool.open(std::move(request), [&target = loop, take](Result<OpenedData> opened) {
      auto socket =
          std::make_shared<UniqueFd>(opened ? std::move(opened.value().socket) : UniqueFd{});
      target.post([take, socket] { take(socket); });
    });
  }

  void hand_over(const DialBrowser& order, UniqueFd socket) {
    allow_stalls(socket.get());
    const auto& [pair, address, is_acme] = order.order;
    const Vouch vouch{order.super_peer, pair};
    auto wind_down = ports.accepted(
        {std::move(socket), address, is_acme, guarded([this, vouch] { input.post(vouch); })});
    std::erase_if(connections, [](const auto& each) { return each.second.expired(); });
    connections.emplace_back(vouch, std::move(wind_down));
  }

  /// Returns whether the dial was still under way.
  bool finish(std::uint64_t id) {
    const auto entry = dials.extract(id);
    if (entry) {
      pool.forget(entry.mapped());
    }
    return !entry.empty();
  }

  http::EventLoop& loop;
  DataPool& pool;
  Ports ports;
  cli::ActorInput<BrowserDialMachine::External> input;
  std::map<std::uint64_t, DataPool::Job> dials;
  std::vector<std::pair<Vouch, http::WindDown>> connections;
  std::uint64_t last_dial = 0;
};

BrowserDialler::BrowserDialler(http::EventLoop& loop, DataPool& pool, Ports ports)
    : state_(std::make_shared<State>(loop, pool, std::move(ports))) {}

BrowserDialler::~BrowserDialler() = default;

NodeActor BrowserDialler::actor(const Membership& member) {
  const auto command = [&state = *state_](const BrowserDialMachine::Command& order) {
    state.loop.post(state.guarded([&state, order] {
      std::visit([&state](const auto& each) { state.carry_out(each); }, order);
    }));
  };
  return node_actor<BrowserDialMachine>(
      std::make_shared<BrowserDialMachine>(member.self.id, member.nodes), command,
      state_->input.spawned());
}

void BrowserDialler::set_enabled(bool is_enabled) {
  state_->input.post(EnableBrowsers{is_enabled});
}

void BrowserDialler::take_name(bool is_on) {
  state_->input.post(TakeName{is_on});
}

void BrowserDialler::report(const CertificateOrder& order) {
  state_->input.post(order);
}

void BrowserDialler::stop() {
  state_->input.close();
}

}  // namespace hearth::edge
