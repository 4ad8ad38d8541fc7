#include "nodes/edge/browser_dialler.hpp"

#include "actors/edge/browser_dial_machine.hpp"
#include "actors/link/data_preface.hpp"
#include "nodes/link/connector.hpp"
#include "nodes/process/actor_input.hpp"
#include "nodes/relay/socket_setup.hpp"

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read.hpp>
#include <map>
#include <sys/socket.h>
#include <utility>

namespace hearth::edge {

namespace {

constexpr Millis dial_deadline{10'000};
/// Above what the super-peers of a home order at once. Beyond it, the oldest dial is given up.
constexpr std::size_t dials_max = 320;

/// The messages of the preface are small, and the socket's buffer is empty.
bool send_whole(int socket, const Bytes& bytes) {
  return ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT) ==
         static_cast<ssize_t>(bytes.size());
}

}  // namespace

/// All but `input` is used on the loop's thread only.
struct BrowserDialler::State : std::enable_shared_from_this<State> {
  struct Dial {
    Dial(http::EventLoop& loop, DialBrowser wanted)
        : order(std::move(wanted)),
          preface(order.key, relay::AcceptStream{order.order.pair}),
          socket(loop.context()) {}

    DialBrowser order;
    link::DataInitiator preface;
    boost::asio::posix::stream_descriptor socket;
    std::array<std::uint8_t, link::data_handshake_bytes> answer{};
    Connector::Job job = 0;
    std::shared_ptr<void> deadline;
  };

  State(http::EventLoop& event_loop, Ports given) : loop(event_loop), ports(std::move(given)) {}

  /// Wraps `action` so that it does nothing once the dialler is gone.
  template <class Action>
  auto guarded(Action action) {
    return [weak = weak_from_this(), action](const auto&... arguments) {
      if (const auto self = weak.lock()) {
        action(arguments...);
      }
    };
  }

  void carry_out(const EdgeService& service) const { ports.service(service); }

  void carry_out(const DialBrowser& order) {
    if (dials.size() >= dials_max) {
      give_up(dials.begin()->first);
    }
    const auto id = ++last_dial;
    auto& dial = *dials.emplace(id, std::make_shared<Dial>(loop, order)).first->second;
    dial.deadline = loop.after(dial_deadline, guarded([this, id] { give_up(id); }));
    dial.job = connector.connect(order.data, [this, id](UniqueFd socket) {
      loop.post(guarded([this, id, won = std::make_shared<UniqueFd>(std::move(socket))] {
        shake_hands(id, std::move(*won));
      }));
    });
  }

  void shake_hands(std::uint64_t id, UniqueFd socket) {
    const auto found = dials.find(id);
    if (found == dials.end()) {
      return;
    }
    auto& dial = *found->second;
    boost::system::error_code failure;
    const bool is_sent = socket && send_whole(socket.get(), dial.preface.first_flight());
    if (is_sent) {
      dial.socket.assign(socket.get(), failure);
    }
    if (!is_sent || failure) {
      return give_up(id);
    }
    tune_data_socket(socket.get());
    allow_stalls(socket.release());
    boost::asio::async_read(
        dial.socket, boost::asio::buffer(dial.answer),
        guarded([this, id, kept = found->second](const auto& broken, std::size_t /*bytes*/) {
          broken ? give_up(id) : hand_over(id);
        }));
  }

  void hand_over(std::uint64_t id) {
    const auto entry = dials.extract(id);
    if (entry.empty()) {
      return;
    }
    auto& dial = *entry.mapped();
    UniqueFd socket(dial.socket.release());
    const auto frame = dial.preface.feed(dial.answer);
    if (frame && send_whole(socket.get(), frame.value())) {
      const auto& [pair, address, is_acme] = dial.order.order;
      const Vouch vouch{dial.order.super_peer, pair};
      ports.accepted(
          {std::move(socket), address, is_acme, guarded([this, vouch] { input.post(vouch); })});
    }
  }

  void give_up(std::uint64_t id) {
    if (const auto entry = dials.extract(id)) {
      connector.forget(entry.mapped()->job);
      boost::system::error_code ignored;
      entry.mapped()->socket.close(ignored);
    }
  }

  http::EventLoop& loop;
  Ports ports;
  cli::ActorInput<BrowserDialMachine> input;
  std::map<std::uint64_t, std::shared_ptr<Dial>> dials;
  std::uint64_t last_dial = 0;
  Connector connector;  ///< Last, so that its thread ends first.
};

BrowserDialler::BrowserDialler(http::EventLoop& loop, Ports ports)
    : state_(std::make_shared<State>(loop, std::move(ports))) {}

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

void BrowserDialler::stop() {
  state_->input.close();
}

}  // namespace hearth::edge
