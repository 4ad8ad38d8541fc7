#pragma once
// The device, its three services and their descriptions.

#include "nodes/home/dlna/device_profile.hpp"

#include <array>
#include <string>
#include <string_view>

namespace hearth::dlna {

inline constexpr const char* server_product = "Linux/1.0 UPnP/1.0 DLNADOC/1.50 Hearth/1.0";
inline constexpr std::string_view device_type = "urn:schemas-upnp-org:device:MediaServer:1";

/// A service's URLs are /NAME.xml, /NAME/control and /NAME/events.
struct Service {
  std::string_view name;
  std::string_view type;
  std::string_view id;
};

inline constexpr Service directory_service{"ContentDirectory",
                                           "urn:schemas-upnp-org:service:ContentDirectory:1",
                                           "urn:upnp-org:serviceId:ContentDirectory"};
inline constexpr Service connection_service{"ConnectionManager",
                                            "urn:schemas-upnp-org:service:ConnectionManager:1",
                                            "urn:upnp-org:serviceId:ConnectionManager"};
inline constexpr Service registrar_service{
    "MediaReceiverRegistrar", "urn:microsoft.com:service:X_MS_MediaReceiverRegistrar:1",
    "urn:microsoft.com:serviceId:X_MS_MediaReceiverRegistrar"};
inline constexpr std::array services{&directory_service, &connection_service, &registrar_service};

struct Icon {
  std::string_view file;
  std::string_view mime;
  unsigned pixels;
};

inline constexpr std::array icons{
    Icon{"icon-120.png", "image/png", 120}, Icon{"icon-48.png", "image/png", 48},
    Icon{"icon-120.jpg", "image/jpeg", 120}, Icon{"icon-48.jpg", "image/jpeg", 48}};

[[nodiscard]] std::string device_description(std::string_view name, std::string_view uuid,
                                             const DeviceProfile& profile);

}  // namespace hearth::dlna
