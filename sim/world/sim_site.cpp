#include "sim/world/sim_site.hpp"

#include "actors/edge/client_hello.hpp"
#include "actors/link/data_preface.hpp"
#include "sim/world/sim_socket.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::sim {

struct SimSite::Connection {
  explicit Connection(const edge::DialBrowser& dial)
      : vouch{dial.super_peer, dial.order.pair},
        preface(dial.key, relay::AcceptStream{dial.order.pair}) {}

  edge::Vouch vouch;
  link::DataInitiator preface;
  std::optional<edge::ClientHelloReader> hello = edge::ClientHelloReader();
  bool is_judged = false;
  std::optional<SimSocket> socket;
};

SimSite::SimSite(Network& network, Timers& timers, HostId host)
    : network_(network), timers_(timers), host_(host) {
  actor(edge::EnableBrowsers{true});
}

SimSite::~SimSite() = default;

void SimSite::take(const edge::BrowserDialMachine::Command& command) {
  const auto* dial = std::get_if<edge::DialBrowser>(&command);
  if (dial == nullptr) {
    service_ = std::get<edge::EdgeService>(command);
    return;
  }
  const auto id = ++last_connection_;
  auto& connection = *connections_.emplace(id, std::make_unique<Connection>(*dial)).first->second;
  SocketHandlers handlers;
  handlers.connected = [&connection] {
    connection.socket->send(connection.preface.first_flight());
  };
  handlers.bytes = [this, &connection](const Bytes& bytes) { arrived(connection, bytes); };
  handlers.closed = [this, id] { connections_.erase(id); };
  handlers.finished = handlers.closed;
  connection.socket.emplace(network_, timers_, host_, dial->data.front(), std::move(handlers));
}

void SimSite::arrived(Connection& connection, BytesView bytes) {
  while (!connection.preface.done() && !bytes.empty()) {
    const auto part = bytes.first(std::min(bytes.size(), connection.preface.wants()));
    auto answer = connection.preface.feed(part);
    if (!answer) {
      return connection.socket->close(true);
    }
    connection.socket->send(std::move(answer.value()));
    bytes = bytes.subspan(part.size());
  }
  if (!bytes.empty()) {
    connection.socket->send(Bytes(bytes.begin(), bytes.end()));
  }
  for (; connection.hello && !bytes.empty(); bytes = bytes.subspan(1)) {
    if (const auto read = connection.hello->feed(bytes.first(1)); !read || read.value()) {
      connection.hello.reset();
    }
  }
  if (!bytes.empty() && !std::exchange(connection.is_judged, true) && bytes.front() == password) {
    actor(connection.vouch);
  }
}

}  // namespace hearth::sim
