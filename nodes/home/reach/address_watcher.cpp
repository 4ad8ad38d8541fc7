#include "nodes/home/reach/address_watcher.hpp"

#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <condition_variable>
#include <mutex>
#include <utility>

namespace hearth::reach {
namespace {

void log_mapping(home::PathObstacle obstacle) {
  const auto warn = [](const char* why) { logs::warning("direct.unmapped", why); };
  if (obstacle == home::PathObstacle::none) {
    logs::info("direct.mapped", "devices can reach this home from the internet without a relay");
  } else if (obstacle == home::PathObstacle::no_router) {
    warn("no router answers, so no port is mapped: turn on UPnP in the router");
  } else if (obstacle == home::PathObstacle::router_refused) {
    warn("the router refuses to map a port: allow that for this computer in its UPnP settings");
  } else if (obstacle == home::PathObstacle::double_nat) {
    warn(
        "the router is itself behind NAT, so no port is mapped: put the outer router in bridge "
        "mode, or ask the provider for a public IPv4 address");
  }
}

}  // namespace

AddressWatcher::AddressWatcher(ReachOptions options, Changed changed)
    : options_(options), changed_(std::move(changed)) {
  look();
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

void AddressWatcher::run(const std::stop_token& stop) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  for (;;) {
    const bool is_searching = reported_.shown.mapped == home::PathObstacle::searching;
    const std::chrono::milliseconds pause{is_searching ? 100 : 2000};
    if (stopped.wait_for(lock, stop, pause, [&stop] { return stop.stop_requested(); })) {
      break;
    }
    look();
  }
  for (auto* lease : {&mapping_, &pinhole_}) {  // So that both are released at the same time.
    if (*lease) {
      (*lease)->stop();
    }
  }
}

void AddressWatcher::look() {
  auto own = classify_addresses(local_addresses());
  if (options_.allows_internet) {
    follow(own);
  }
  own_ = std::move(own);
  const auto state_of = [](const std::optional<LeaseThread>& lease) {
    return lease ? lease->state() : LeaseState{home::PathObstacle::no_address};
  };
  Reach reach{list_addresses(options_, own_, state_of(mapping_), state_of(pinhole_)),
              local_subnets()};
  if (reach.shown.mapped != reported_.shown.mapped) {
    log_mapping(reach.shown.mapped);
  }
  if (reach != reported_) {
    reported_ = std::move(reach);
    changed_(reported_);
  }
}

void AddressWatcher::follow(const OwnAddresses& own) {
  if (own.private_ipv4 != own_.private_ipv4) {
    if (mapping_) {
      mapping_->on_moved();
    } else {
      mapping_.emplace(std::make_unique<PortMapping>(options_.port, find_ipv4_router));
    }
  }
  if (own.public_ipv6 != own_.public_ipv6) {
    pinhole_.reset();
    if (!own.public_ipv6.empty()) {
      pinhole_.emplace(std::make_unique<Pinhole>(
          seal::Endpoint{own.public_ipv6.front(), options_.port}, find_ipv6_router));
    }
  }
}

}  // namespace hearth::reach
