#include "nodes/home/reach/router.hpp"

#include <array>
#include <miniupnpc/miniupnpc.h>
#include <miniupnpc/upnpcommands.h>

namespace hearth::reach {
namespace {

/// Larger than any text that miniupnpc writes: its longest, a description, has 80 bytes.
using UpnpText = std::array<char, 128>;

class UpnpRouter final : public Router {
 public:
  UpnpRouter() = default;
  UpnpRouter(const UpnpRouter&) = delete;
  UpnpRouter& operator=(const UpnpRouter&) = delete;
  ~UpnpRouter() override { ::FreeUPNPUrls(&urls_); }

  /// Chooses among the devices that answered a search. Returns false if none is a router.
  bool choose(UPNPDev* devices) {
    const auto room = static_cast<int>(own_.size() - 1);
#if MINIUPNPC_API_VERSION >= 18
    const int found =
        ::UPNP_GetValidIGD(devices, &urls_, &description_, own_.data(), room, nullptr, 0);
#else
    const int found = ::UPNP_GetValidIGD(devices, &urls_, &description_, own_.data(), room);
#endif
    // A router behind another NAT gives more than 1, by a code that depends on the version.
    return found > 0 && *service() != '\0';
  }

  std::string own_address() const override { return own_.data(); }

  std::optional<Uplink> uplink() override {
    UpnpText address{};
    if (::UPNP_GetExternalIPAddress(urls_.controlURL, service(), address.data()) ==
        UPNPCOMMAND_HTTP_ERROR) {
      return std::nullopt;
    }
    return Uplink{::UPNPIGD_IsConnected(&urls_, &description_) != 0, address.data()};
  }

  Holder holder_of(std::uint16_t external, std::uint16_t internal) override {
    UpnpText client{};
    UpnpText port{};
    if (::UPNP_GetSpecificPortMappingEntry(
            urls_.controlURL, service(), std::to_string(external).c_str(), "TCP", nullptr,
            client.data(), port.data(), nullptr, nullptr, nullptr) != UPNPCOMMAND_SUCCESS) {
      return Holder::nobody;
    }
    const bool is_ours = client.data() == own_address() && port.data() == std::to_string(internal);
    return is_ours ? Holder::we : Holder::another;
  }

  Answer map(std::uint16_t external, std::uint16_t internal, std::chrono::seconds lease) override {
    constexpr int only_permanent_leases_supported = 725;
    const int code =
        ::UPNP_AddPortMapping(urls_.controlURL, service(), std::to_string(external).c_str(),
                              std::to_string(internal).c_str(), own_.data(), "Hearth", "TCP",
                              nullptr, std::to_string(lease.count()).c_str());
    if (code == UPNPCOMMAND_SUCCESS) {
      return Answer::done;
    }
    if (code == only_permanent_leases_supported) {
      return Answer::only_permanent;
    }
    return code == UPNPCOMMAND_HTTP_ERROR ? Answer::none : Answer::refused;
  }

  void unmap(std::uint16_t external) override {
    ::UPNP_DeletePortMapping(urls_.controlURL, service(), std::to_string(external).c_str(), "TCP",
                             nullptr);
  }

  std::optional<std::string> open_pinhole(const std::string& address, std::uint16_t port,
                                          std::chrono::seconds lease) override {
    constexpr const char* any_host = "";
    constexpr const char* any_port = "0";
    constexpr const char* tcp = "6";
    UpnpText id{};
    const bool is_open =
        *firewall() != '\0' &&
        ::UPNP_AddPinhole(urls_.controlURL_6FC, firewall(), any_host, any_port, address.c_str(),
                          std::to_string(port).c_str(), tcp, std::to_string(lease.count()).c_str(),
                          id.data()) == UPNPCOMMAND_SUCCESS;
    return is_open && id.front() != '\0' ? std::optional<std::string>(id.data()) : std::nullopt;
  }

  bool renew_pinhole(const std::string& id, std::chrono::seconds lease) override {
    return ::UPNP_UpdatePinhole(urls_.controlURL_6FC, firewall(), id.c_str(),
                                std::to_string(lease.count()).c_str()) == UPNPCOMMAND_SUCCESS;
  }

  void close_pinhole(const std::string& id) override {
    ::UPNP_DeletePinhole(urls_.controlURL_6FC, firewall(), id.c_str());
  }

 private:
  [[nodiscard]] const char* service() const { return description_.first.servicetype; }
  [[nodiscard]] const char* firewall() const { return description_.IPv6FC.servicetype; }

  UPNPUrls urls_{};
  IGDdatas description_{};
  UpnpText own_{};
};

std::unique_ptr<Router> find_router(bool over_ipv6) {
  constexpr int wait_for_each_type_ms = 1500;
  constexpr unsigned char hops = 2;
  constexpr const char* without_minissdpd = "";
  // Devices of version 2 answer these too. `upnpDiscover` would go on to query every TV.
  const std::array<const char*, 4> types{"urn:schemas-upnp-org:device:InternetGatewayDevice:1",
                                         "urn:schemas-upnp-org:service:WANIPConnection:1",
                                         "urn:schemas-upnp-org:service:WANPPPConnection:1",
                                         nullptr};
  const std::unique_ptr<UPNPDev, void (*)(UPNPDev*)> devices(
      ::upnpDiscoverDevices(types.data(), wait_for_each_type_ms, nullptr, without_minissdpd,
                            UPNP_LOCAL_PORT_ANY, over_ipv6 ? 1 : 0, hops, nullptr, 0),
      ::freeUPNPDevlist);
  auto router = std::make_unique<UpnpRouter>();
  return router->choose(devices.get()) ? std::move(router) : nullptr;
}

}  // namespace

std::unique_ptr<Router> find_ipv4_router() {
  return find_router(false);
}

std::unique_ptr<Router> find_ipv6_router() {
  return find_router(true);
}

}  // namespace hearth::reach
