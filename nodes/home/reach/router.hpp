#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hearth::reach {

/// Router is a UPnP Internet Gateway Device that forwards TCP ports to this machine. Each call is
/// a request over the network, and may block for several seconds.
class Router {
 public:
  struct Uplink {
    bool is_connected = false;
    std::string address;  ///< Empty if the router names none.
  };
  enum class Holder : std::uint8_t { nobody, we, another };
  enum class Answer : std::uint8_t { done, refused, only_permanent, none };

  virtual ~Router() = default;

  /// The address from which this machine talks to the router.
  [[nodiscard]] virtual std::string own_address() const = 0;
  /// Returns nothing if the router does not answer.
  [[nodiscard]] virtual std::optional<Uplink> uplink() = 0;

  /// `we` means that `external` leads to the port `internal` of this machine.
  [[nodiscard]] virtual Holder holder_of(std::uint16_t external, std::uint16_t internal) = 0;
  /// Adds or renews a mapping. A lease of zero is permanent.
  [[nodiscard]] virtual Answer map(std::uint16_t external, std::uint16_t internal,
                                   std::chrono::seconds lease) = 0;
  virtual void unmap(std::uint16_t external) = 0;

  /// Opens the IPv6 firewall for one address and port, and returns the pinhole's id.
  [[nodiscard]] virtual std::optional<std::string> open_pinhole(const std::string& address,
                                                                std::uint16_t port,
                                                                std::chrono::seconds lease) = 0;
  [[nodiscard]] virtual bool renew_pinhole(const std::string& id, std::chrono::seconds lease) = 0;
  virtual void close_pinhole(const std::string& id) = 0;
};

/// Returns null if there is no router.
using FindRouter = std::function<std::unique_ptr<Router>()>;

// These search by SSDP with miniupnpc, which takes 1.5 to 9 seconds. Call them and use their result
// only on a `LeaseThread`.
[[nodiscard]] std::unique_ptr<Router> find_ipv4_router();
[[nodiscard]] std::unique_ptr<Router> find_ipv6_router();

}  // namespace hearth::reach
