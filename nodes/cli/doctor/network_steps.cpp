#include "nodes/cli/doctor/network_steps.hpp"

#include "actors/roles/roles.hpp"
#include "nodes/common/account/directory_session.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/link/nearest_region.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/network/resolver.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <future>
#include <map>
#include <memory>
#include <poll.h>
#include <set>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

namespace hearth::cli::doctor {
namespace {

constexpr Millis network_patience{6000};
constexpr Millis tunnel_patience{4000};
/// A router with NAT loopback leads back at once.
constexpr Millis loopback_patience{1500};
constexpr std::string_view directory_port = "directory";
constexpr std::string_view control_port = "super-peer control";
constexpr std::string_view data_port = "super-peer data";

/// Whether so many bytes on a new connection get an acknowledgement or a reset. Empty if there is
/// no connection.
std::optional<bool> carries_bytes(const SocketAddress& address, std::size_t count) {
  constexpr int patience_ms = 1500;
  const auto socket = start_connect(address);
  pollfd ready{socket ? socket.value().get() : -1, POLLOUT, 0};
  if (!socket || ::poll(&ready, 1, patience_ms) != 1 ||
      ::send(ready.fd, Bytes(count).data(), count, MSG_NOSIGNAL) < 0) {
    return std::nullopt;
  }
  ready.events = POLLIN;
  int unacknowledged = 0;
  return ::poll(&ready, 1, patience_ms) != 0 || ::ioctl(ready.fd, TIOCOUTQ, &unacknowledged) != 0 ||
         unacknowledged == 0;
}

bool drops_large_packets(const SocketAddress& address) {
  return !carries_bytes(address, 1500).value_or(true) &&
         carries_bytes(address, 500).value_or(false);
}

}  // namespace

void NetworkSteps::resolve() {
  using Addresses = std::vector<SocketAddress>;
  Resolver resolver;
  std::vector<std::future<Addresses>> answers;
  for (const auto& port : ports_) {
    const auto answer = std::make_shared<std::promise<Addresses>>();
    answers.push_back(answer->get_future());
    if (const auto numeric = numeric_address(port.endpoint)) {
      answer->set_value({*numeric});
    } else {
      resolver.resolve(port.endpoint,
                       [answer](Addresses found) { answer->set_value(std::move(found)); });
    }
  }
  const auto deadline = std::chrono::steady_clock::now() + network_patience;
  for (std::size_t i = 0; i < ports_.size(); ++i) {
    if (answers[i].wait_until(deadline) == std::future_status::ready) {
      ports_[i].addresses = answers[i].get();
    }
  }
}

Verdict NetworkSteps::dns(const seal::NodeList& list) {
  for (const auto& node : list.nodes) {
    for (const auto& endpoint : node.control) {
      ports_.push_back(
          {node.id(), node.role == Role::directory ? directory_port : control_port, endpoint});
    }
    for (const auto& endpoint : node.data) {
      ports_.push_back({node.id(), data_port, endpoint});
    }
  }
  know_servers(list);
  resolve();
  std::set<std::string> known;
  std::set<std::string> unknown;
  for (const auto& port : ports_) {
    (port.addresses.empty() ? unknown : known).insert(port.endpoint.host);
  }
  if (unknown.empty()) {
    return {Status::ok, fmt::format("found {}", fmt::join(known, ", "))};
  }
  if (const auto route = tunnel_route_to({ports_.front().endpoint}); route && route->proxy) {
    return {Status::skipped, "names do not resolve here, but the proxy may know them"};
  }
  return {known.empty() ? Status::broken : Status::warning,
          fmt::format("no address was found for {}", fmt::join(unknown, ", ")),
          "check this machine's network and DNS settings; if other names resolve, the server's "
          "owner must correct its DNS record"};
}

/// A server on this machine is reached without its router, which may not lead back to it.
void NetworkSteps::connect() {
  std::vector<Port*> own;
  std::vector<Port*> others;
  for (auto& port : ports_) {
    const bool is_own = is_claimed(port.endpoint) &&
                        std::ranges::any_of(port.addresses, [](const SocketAddress& address) {
                          return may_be_own_router(numeric_endpoint(address).host);
                        });
    (is_own ? own : others).push_back(&port);
  }
  connect(others, network_patience);
  connect(own, loopback_patience);
  std::erase_if(own, [](const Port* port) { return port->is_open; });
  for (auto* port : own) {
    port->addresses = look_up({"127.0.0.1", port->endpoint.port});
    hidden_.push_back(to_text(port->endpoint));
  }
  connect(own, network_patience);
}

std::optional<Verdict> NetworkSteps::router_note() const {
  if (hidden_.empty()) {
    return std::nullopt;
  }
  return Verdict{
      Status::skipped,
      fmt::format("the server on this machine answers, but not at its public address, {}",
                  fmt::join(hidden_, ", ")),
      "behind a router without NAT loopback that is normal, so run `hearth doctor` in "
      "another network to test the forwarded ports"};
}

/// Tries all addresses at once. A port is open if one of its addresses accepts.
void NetworkSteps::connect(const std::vector<Port*>& ports, Millis patience) {
  constexpr int look_ms = 100;
  std::vector<std::pair<Port*, UniqueFd>> attempts;
  for (auto* port : ports) {
    for (const auto& address : port->addresses) {
      if (auto socket = start_connect(address)) {
        attempts.emplace_back(port, std::move(socket.value()));
      }
    }
  }
  const auto deadline = std::chrono::steady_clock::now() + patience;
  while (!attempts.empty() && std::chrono::steady_clock::now() < deadline) {
    std::vector<pollfd> waiting(attempts.size());
    std::transform(attempts.begin(), attempts.end(), waiting.begin(), [](const auto& each) {
      return pollfd{each.second.get(), POLLOUT, 0};
    });
    ::poll(waiting.data(), waiting.size(), look_ms);
    for (std::size_t i = 0; i < waiting.size(); ++i) {
      auto& [port, socket] = attempts[i];
      if (waiting[i].revents != 0) {
        port->is_open = port->is_open || waiting[i].revents == POLLOUT;
        socket = UniqueFd();
      }
    }
    std::erase_if(attempts, [](const auto& each) { return each.first->is_open || !each.second; });
  }
}

/// Whether a directory and a super-peer's data port can be reached as the programs try it.
bool NetworkSteps::tunnels() const {
  std::map<std::string_view, std::promise<void>> reached;
  const std::array answers{reached[directory_port].get_future(), reached[data_port].get_future()};
  Connector connector;
  for (const auto& port : ports_) {
    connector.connect({port.endpoint}, [&reached, purpose = port.purpose](UniqueFd socket) {
      if (socket && reached.contains(purpose)) {
        reached.extract(purpose).mapped().set_value();
      }
    });
  }
  const auto deadline = std::chrono::steady_clock::now() + tunnel_patience;
  return std::ranges::all_of(answers, [deadline](const std::future<void>& answer) {
    return answer.wait_until(deadline) == std::future_status::ready;
  });
}

/// One open address of a node's port is enough.
std::vector<std::string> NetworkSteps::closed_ports() const {
  std::vector<std::string> closed;
  for (const auto& port : ports_) {
    if (std::ranges::none_of(ports_, [&port](const Port& other) {
          return other.is_open && other.node == port.node && other.purpose == port.purpose;
        })) {
      closed.push_back(fmt::format("{} ({})", to_text(port.endpoint), port.purpose));
    }
  }
  return closed;
}

std::vector<std::string> NetworkSteps::closed_super_peer_ports(seal::NodeList list) {
  std::erase_if(list.nodes.edit(), [](const auto& node) { return node.role != Role::super_peer; });
  static_cast<void>(dns(list));
  connect();
  return closed_ports();
}

Verdict NetworkSteps::ports() {
  connect();
  std::set<std::string_view> listed;
  std::set<std::string_view> served;
  std::set<std::pair<NodeId, std::string_view>> open;
  for (const auto& port : ports_) {
    listed.insert(port.purpose);
    if (port.is_open) {
      served.insert(port.purpose);
      open.emplace(port.node, port.purpose);
    }
  }
  if (!listed.contains(directory_port) || !listed.contains(data_port)) {
    return {Status::broken, "the node list lacks a directory or a super-peer",
            "the operator must sign a list with both"};
  }
  const auto closed = closed_ports();
  const auto data = std::ranges::find_if(
      ports_, [](const Port& port) { return port.is_open && port.purpose == data_port; });
  if (data != ports_.end() && drops_large_packets(data->addresses.front())) {
    return {Status::warning,
            "small packets reach the servers, but a router drops large ones, so nothing plays from "
            "afar",
            "switch on MSS clamping in your router, or set the MTU of this computer's network "
            "connection to 1400"};
  }
  if (closed.empty()) {
    return router_note().value_or(
        Verdict{Status::ok, fmt::format("all {} ports accept connections", open.size())});
  }
  const auto route = served == listed ? std::nullopt : tunnel_route_to({ports_.front().endpoint});
  if (route && tunnels()) {
    return {Status::ok, "the servers' own ports are blocked, so Hearth uses " + to_text(*route)};
  }
  return {served == listed ? Status::warning : Status::broken,
          fmt::format("cannot connect to {}{}", fmt::join(closed, ", "),
                      route ? ", nor by way of " + to_text(*route) : ""),
          "check that the server runs, and that its firewall and this machine's network let these "
          "TCP ports through; a server in this machine's own network needs a router with NAT "
          "loopback, or the line for /etc/hosts that it prints"};
}

Verdict NetworkSteps::clock(const seal::NodeList& list) {
  const auto keys = seal::Identity::generate();
  DirectorySession session(ChainMemory{});
  const ShortNode node(keys, Role::client, list,
                       {session.actor({keys, list, nearest_region(list, keys.id), {}})});
  const auto answer = session.ask<client::DevicesListed>(client::ListDevices{}, network_patience);
  answer_ = answer ? ErrorCode::none : answer.error().code;
  met_directory_ = !node.counters().servers.load()->empty();
  outdated_ = node.outdated_servers();
  const auto told = node.counters().clocks.time(std::chrono::steady_clock::now());
  if (!told) {
    return {Status::skipped, "no directory told the time within a second"};
  }
  const auto ahead = SystemClock().now() - *told;
  if (!is_clock_off(ahead)) {
    return {Status::ok, "within a second of the servers"};
  }
  return {Status::warning, "this machine's clock " + clock_error_text(ahead) + " the servers'",
          "run `timedatectl set-ntp true` on the machine that is wrong; homes and gateways use the "
          "servers' time meanwhile"};
}

Verdict NetworkSteps::directory() const {
  // Only a leader that a majority confirms says that it does not know the throwaway keys.
  if (answer_ == ErrorCode::device_unknown) {
    return {Status::ok, "a directory answers, and has a quorum"};
  }
  if (!outdated_.empty()) {
    return {Status::broken, outdated_.front(), "until then, use Hearth 0.9 on this machine"};
  }
  if (!met_directory_) {
    return {Status::broken, "the port is open, but no directory of this cluster answers on it",
            "check for a captive portal or proxy, and run `hearth doctor` on the server; if the "
            "server was set up anew, join it again"};
  }
  return {Status::broken,
          fmt::format("a directory is connected, but no quorum answers ({})", name_of(answer_)),
          "the operator must start the directories that `hearth cluster check` names"};
}

}  // namespace hearth::cli::doctor
