#include "nodes/home/dlna/lan_listeners.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/dlna/approved_networks.hpp"
#include "nodes/home/dlna/soap.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace hearth::dlna {

void LanListeners::tick() {
  auto wanted = lan_interfaces(options_.interface);
  std::size_t refused = 0;
  if (auto* networks = options_.networks) {
    networks->follow(wanted);
    refused =
        std::erase_if(wanted, [networks](auto& each) { return !networks->allows(each.address); });
  }
  listeners_.remove_if(
      [&wanted](const auto& each) { return std::erase(wanted, each.served->interface) == 0; });
  for (const auto& each : listeners_) {
    if (each.announcer) {
      each.announcer->tick();
    }
  }
  for (const auto& interface : wanted) {
    open(interface);
  }
  const bool is_empty = listeners_.empty() && refused == 0;
  if (!std::exchange(was_empty_, is_empty) && is_empty && options_.announces) {
    logs::warning("dlna.waiting",
                  "the DLNA server waits for an interface with a LAN address (IPv4)",
                  {{"interface", options_.interface}});
  }
}

void LanListeners::open(const LanInterface& interface) {
  const auto served = std::make_shared<ServedInterface>(ServedInterface{interface});
  http::ServerOptions server;
  server.host = interface.address;
  server.port = port_;
  server.host_optional = true;
  server.capitalises_fields = true;
  server.limits.connections_max = 128;
  // A paused TV keeps its connection. TCP's window probes end it if the TV has gone.
  server.limits.stall_deadline = std::chrono::days(365);
  server.limits.body_bytes_max = soap_bytes_max;
  server.body_too_large = soap_fault(UpnpError::invalid_arguments, soap_too_large().detail);
  // A request that was already read can still arrive after its listener has closed.
  server.handler = [this, weak = std::weak_ptr(served)](const http::ExchangePtr& exchange) {
    if (const auto at = weak.lock()) {
      handler_(exchange, *at);
    }
  };
  auto listening = http::Server::listen(loop_, server);
  if (!listening && std::exchange(server.port, 0) != 0) {
    listening = http::Server::listen(loop_, server);
  }
  if (!listening) {
    logs::debug("dlna.not_listening", listening.error().detail);
    return;
  }
  Listener listener{served, std::move(listening.value()), nullptr};
  port_ = listener.server->port();
  served->url = fmt::format("http://{}:{}", interface.address, port_);
  listener.server->serve();
  if (options_.announces) {
    listener.announcer =
        std::make_unique<SsdpAnnouncer>(glib_, interface, uuid_, served->url + "/description.xml");
    logs::info("dlna.serving", "the DLNA server is listening",
               {{"interface", interface.name}, {"port", std::to_string(port_)}});
  }
  listeners_.push_back(std::move(listener));
}

void LanListeners::announce_again() {
  for (const auto& each : listeners_) {
    if (each.announcer) {
      each.announcer->announce_again();
    }
  }
}

std::vector<ServedInterface> LanListeners::interfaces() const {
  std::vector<ServedInterface> all;
  all.reserve(listeners_.size());
  for (const auto& each : listeners_) {
    all.push_back(*each.served);
  }
  std::ranges::stable_sort(all, {}, [](const auto& each) { return remoteness_of(each.interface); });
  return all;
}

const ServedInterface* LanListeners::facing(const std::string& peer) const {
  for (const auto& each : listeners_) {
    if (each.served->interface.contains(peer)) {
      return each.served.get();
    }
  }
  return nullptr;
}

}  // namespace hearth::dlna
