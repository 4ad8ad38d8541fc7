#pragma once
// What a home holds at its router. A lease blocks, and takes its time as an argument.

#include "messages/home/path_messages.hpp"
#include "nodes/home/reach/router.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::reach {

/// A mapping or pinhole outlives a crashed home by at most this time.
inline constexpr std::chrono::seconds lease_time{3600};

struct LeaseState {
  home::PathObstacle obstacle = home::PathObstacle::searching;
  seal::Endpoint endpoint = {};  ///< Where the internet reaches the home, if there is no obstacle.

  [[nodiscard]] bool is_held() const { return obstacle == home::PathObstacle::none; }
  friend bool operator==(const LeaseState&, const LeaseState&) = default;
};

class Lease {
 public:
  using Time = std::chrono::steady_clock::time_point;

  virtual ~Lease() = default;
  /// Obtains, checks or renews the lease. Call it much more often than `lease_time`.
  /// `has_moved` says that this machine's addresses have changed since the last call.
  [[nodiscard]] virtual LeaseState refresh(Time now, bool has_moved) = 0;
  virtual void release() = 0;
};

/// PortMapping forwards a port of the router's public IPv4 address to `port`. It prefers the same
/// number, and never replaces or removes somebody else's mapping.
class PortMapping final : public Lease {
 public:
  PortMapping(std::uint16_t port, FindRouter find)
      : port_(port), external_(port), find_(std::move(find)) {}

  LeaseState refresh(Time now, bool has_moved) override;
  void release() override;

 private:
  [[nodiscard]] LeaseState ask_router(Time now);
  [[nodiscard]] home::PathObstacle map_free_port(Time now);

  std::uint16_t port_;
  std::uint16_t external_;
  FindRouter find_;
  std::unique_ptr<Router> router_;
  LeaseState state_;
  Time renew_at_;
};

/// Pinhole opens the router's IPv6 firewall for `port`. Routers do that only for the address that
/// asks, so it is the one from which this machine talks to the router, if that is global.
class Pinhole final : public Lease {
 public:
  /// `fallback` is a global address of this machine and the port.
  Pinhole(seal::Endpoint fallback, FindRouter find)
      : fallback_(std::move(fallback)), find_(std::move(find)) {}

  LeaseState refresh(Time now, bool has_moved) override;
  void release() override;

 private:
  seal::Endpoint fallback_;
  FindRouter find_;
  std::unique_ptr<Router> router_;
  std::optional<std::string> id_;
  seal::Endpoint opened_;
};

}  // namespace hearth::reach
