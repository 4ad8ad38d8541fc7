#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::lan {

/// LanChoice is what the owner has said about serving phones in the home's own network.
struct LanChoice {
  static constexpr const char* off = "off";

  std::string interface = off;  ///< A list as `read_interfaces` returns it, or `off`.
  std::string host;             ///< HOST[:PORT] that leads here from outside a container, if any.
  std::string fixed_by;         ///< The file or variable that sets `interface`, if one does.
  bool is_given = false;        ///< `interface` is that of a setting, not a remembered one.
  /// Holds the last `interface` that a flag or the app has chosen.
  std::filesystem::path file;
  bool admits_any_caller = false;  ///< Behind `host`, also one with a public address.

  [[nodiscard]] bool is_on() const { return interface != off; }
  /// Takes `interface` from `file`, if there is one and the choice is not fixed.
  void recall();
};

/// Splits a list like "auto,tailscale0" at commas and spaces, and drops repeated names.
[[nodiscard]] std::vector<std::string> interface_names(const std::string& list);

/// Returns the list that the owner has typed in its usual form, or "off". Each entry is "auto", an
/// interface or an address. One that is missing now is accepted beside one that exists, or if it
/// has a VPN's name, because a VPN may start after the home. So is one of the list `served`, as a
/// network may be late at boot. Error: `value_invalid`.
[[nodiscard]] Result<std::string> read_interfaces(const std::string& typed,
                                                  const std::string& served = {});

/// The interfaces on which the home whose choice is in `file` has last served phones.
[[nodiscard]] std::string served_interfaces(const std::filesystem::path& file);

inline constexpr std::string_view avahi_socket = "/run/avahi-daemon/socket";
/// The name under which Avahi announces this computer, unless that has met a conflict.
[[nodiscard]] std::string local_name();

}  // namespace hearth::lan
