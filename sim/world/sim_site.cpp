#include "sim/world/sim_site.hpp"

#include "actors/edge/client_hello.hpp"
#include "sim/world/sim_pool.hpp"

#include <optional>
#include <utility>

namespace hearth::sim {

struct SimSite::Connection {
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() {
    if (socket) {  // The pool may still watch it.
      socket->hand_to({});
      socket->close(false);
    }
  }

  edge::Vouch vouch;
  std::optional<edge::ClientHelloReader> hello = edge::ClientHelloReader();
  bool is_judged = false;
  DataLease dial;
  std::shared_ptr<SimSocket> socket;
};

SimSite::SimSite(Timers& timers, SimPool& pool) : timers_(timers), pool_(pool) {
  actor(edge::EnableBrowsers{true});
}

SimSite::~SimSite() = default;

void SimSite::take(const edge::BrowserDialMachine::Command& command) {
  if (const auto* order = std::get_if<edge::DialBrowser>(&command)) {
    dial(*order);
  } else if (const auto* wish = std::get_if<link::ParkingWish>(&command)) {
    pool_.want(*wish);
  } else if (const auto* service = std::get_if<edge::EdgeService>(&command)) {
    service_ = service->domain.empty() ? service_ : *service;
  } else if (const auto* leave = std::get_if<edge::WindDownBrowsers>(&command)) {
    std::erase_if(connections_, [leave](const auto& each) {
      const auto& route = each.second->vouch;
      return each.second->is_judged && route.super_peer == leave->super_peer &&
             (leave->pair == 0 || route.pair == leave->pair);
    });
  }
}

void SimSite::dial(const edge::DialBrowser& order) {
  const auto id = ++last_connection_;
  connections_.emplace(id, std::make_unique<Connection>()).first->second->vouch = {
      order.super_peer, order.order.pair};
  const auto take_over = [this, id](Result<OpenedData> opened) {
    if (!opened) {
      connections_.erase(id);
      return;
    }
    auto& connection = *connections_.at(id);
    SocketHandlers handlers;
    handlers.bytes = [this, &connection](const Bytes& bytes) { arrived(connection, bytes); };
    handlers.closed = [this, id] { connections_.erase(id); };
    handlers.finished = handlers.closed;
    connection.socket = std::move(opened.value().socket);
    connection.socket->hand_to(std::move(handlers));
    connection.dial.reset();
  };
  auto lease =
      pool_.open({{order.data, order.key}, {}, relay::AcceptStream{order.order.pair}}, take_over);
  if (const auto found = connections_.find(id);
      found != connections_.end() && !found->second->socket) {
    found->second->dial = std::move(lease);
  }
}

void SimSite::arrived(Connection& connection, BytesView bytes) {
  connection.socket->send(Bytes(bytes.begin(), bytes.end()));
  for (; connection.hello && !bytes.empty(); bytes = bytes.subspan(1)) {
    if (const auto read = connection.hello->feed(bytes.first(1)); !read || read.value()) {
      connection.hello.reset();
    }
  }
  if (!bytes.empty() && !std::exchange(connection.is_judged, true) && bytes.front() == password) {
    vouched_at_ = timers_.now();
    actor(connection.vouch);
  }
}

}  // namespace hearth::sim
