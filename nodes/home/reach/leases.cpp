#include "nodes/home/reach/leases.hpp"

#include "messages/base/address_range.hpp"

namespace hearth::reach {
namespace {

using home::PathObstacle;

PathObstacle obstacle_of(const Router::Uplink& uplink) {
  const auto address = AddressRange::parse(uplink.address);
  if (address && address->is_dialable()) {
    return address->is_public() ? PathObstacle::none : PathObstacle::double_nat;
  }
  // miniupnpd names no address when its own is private.
  return uplink.is_connected && uplink.address.empty() ? PathObstacle::double_nat
                                                       : PathObstacle::no_address;
}

/// The step is large, because routers reserve or forbid whole ranges.
std::uint16_t next_port(std::uint16_t port) {
  constexpr int step = 4099;
  constexpr int count = 65'536 - home::direct_port_min;
  return static_cast<std::uint16_t>(home::direct_port_min +
                                    (port - home::direct_port_min + step) % count);
}

}  // namespace

LeaseState PortMapping::refresh(Time now, bool has_moved) {
  if (state_.is_held() && !has_moved) {
    state_ = ask_router(now);
    if (state_.is_held()) {
      return state_;
    }
  }
  router_ = find_();  // A router that has restarted usually listens on another port.
  state_ = router_ ? ask_router(now) : LeaseState{PathObstacle::no_router};
  return state_;
}

LeaseState PortMapping::ask_router(Time now) {
  const auto uplink = router_->uplink();
  auto obstacle = uplink ? obstacle_of(*uplink) : PathObstacle::no_router;
  if (obstacle == PathObstacle::none &&
      (now >= renew_at_ || router_->holder_of(external_, port_) != Router::Holder::we)) {
    obstacle = map_free_port(now);
  }
  if (obstacle != PathObstacle::none) {
    return {obstacle};
  }
  return {obstacle, {AddressRange::parse(uplink->address)->address(), external_}};
}

PathObstacle PortMapping::map_free_port(Time now) {
  constexpr int ports_tried_max = 8;
  auto external = external_;
  for (int tried = 0; tried < ports_tried_max; ++tried, external = next_port(external)) {
    if (router_->holder_of(external, port_) == Router::Holder::another) {
      continue;  // Some routers would replace that mapping.
    }
    auto answer = router_->map(external, port_, lease_time);
    if (answer == Router::Answer::only_permanent) {
      answer = router_->map(external, port_, std::chrono::seconds{0});
    }
    if (answer == Router::Answer::none) {
      return PathObstacle::no_router;
    }
    if (answer == Router::Answer::done) {
      external_ = external;
      renew_at_ = now + lease_time / 2;
      return PathObstacle::none;
    }
  }
  return PathObstacle::router_refused;
}

void PortMapping::release() {
  if (state_.is_held() && router_->holder_of(external_, port_) != Router::Holder::another) {
    router_->unmap(external_);
  }
  state_ = {};
}

LeaseState Pinhole::refresh(Time /*now*/, bool has_moved) {
  if (id_ && !has_moved && router_->renew_pinhole(*id_, lease_time)) {
    return {PathObstacle::none, opened_};
  }
  release();
  router_ = find_();
  if (!router_) {
    return {PathObstacle::no_router};
  }
  const auto own = AddressRange::parse(router_->own_address());
  opened_ = {own && own->is_public() ? own->address() : fallback_.host, fallback_.port};
  id_ = router_->open_pinhole(opened_.host, opened_.port, lease_time);
  return id_ ? LeaseState{PathObstacle::none, opened_} : LeaseState{PathObstacle::router_refused};
}

void Pinhole::release() {
  if (const auto id = std::exchange(id_, std::nullopt)) {
    router_->close_pinhole(*id);
  }
}

}  // namespace hearth::reach
