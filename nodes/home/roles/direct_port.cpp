#include "nodes/home/roles/direct_port.hpp"

#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <string>
#include <utility>

namespace hearth::cli {

DirectPort::DirectPort(NodeProcess& process, Post post)
    : post_(std::move(post)), door_(post_, [&process](UniqueFd socket, Bytes first) {
        process.adopt(std::move(socket), std::move(first));
      }) {}

Result<void> DirectPort::open(const DirectOptions& options) {
  auto port = door_.listen(options.port);
  if (!port && options.port != 0) {
    port = door_.listen(0);
    if (port) {
      logs::warning(
          "direct.port_moved", "the port of direct streams is taken, so a free one is used",
          {{"wanted", std::to_string(options.port)}, {"port", std::to_string(port.value())}});
    }
  }
  if (!port) {
    const auto* relayed = "no port can be opened for direct streams, so all of them are relayed";
    logs::warning("direct.closed", relayed, {{"why", port.error().detail}});
    constexpr auto closed = home::PathObstacle::cannot_listen;
    post_(home::SetDirectAddresses{{{}, closed, closed, closed}});
    return Error{port.error().code, relayed};
  }
  const bool allows_internet = options.scope == DirectScope::internet;
  addresses_.emplace(
      reach::ReachOptions{port.value(), allows_internet},
      [this, allows_internet](const reach::Reach& now) {
        post_(home::SetDirectAddresses{now.shown, now.subnets, allows_internet, true});
      });
  return {};
}

void DirectPort::show(Metrics& metrics) const {
  const auto counts = door_.counts();
  metrics.set_gauge("hearth_direct_connections_waiting", {}, static_cast<double>(counts.waiting));
  metrics.set_counter("hearth_direct_streams_total", {}, static_cast<double>(counts.streams));
  metrics.set_counter("hearth_direct_refused_total", {}, static_cast<double>(counts.refused));
}

}  // namespace hearth::cli
