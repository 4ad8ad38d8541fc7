#pragma once
// Which hosts are served. A page of another site that had its name point at us (DNS rebinding)
// sends that name in Host, and its own address in Origin.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::http {

enum class HostVerdict { served, not_served, malformed };

/// Further names under which clients reach a server: by DNS, a tunnel or a mapped port.
struct HostAliases {
  std::vector<std::string> names;  ///< From `parse_host_alias`. Without a port: the server's own.
  std::string setting;             ///< Where an operator adds one, for the answer 421.
};

/// HOST or HOST:PORT as it stands in a Host header. Also takes a pasted "http://HOST:PORT/" and an
/// IPv6 address without brackets. Returns nothing for anything else, wildcards included.
[[nodiscard]] std::optional<std::string> parse_host_alias(std::string_view text);

class HostCheck {
 public:
  HostCheck() = default;
  /// Serves `host:port` and `localhost:port`. `host` is a name or an address without brackets.
  HostCheck(std::string_view host, std::uint16_t port, const HostAliases& aliases = {});

  /// Of a Host header or the authority of an absolute-form target.
  [[nodiscard]] HostVerdict judge(std::string_view authority) const;
  /// Whether `origin`, the value of an Origin header, is one of ours.
  [[nodiscard]] bool own_origin(std::string_view origin) const;
  /// Says which hosts are served, and how to add one.
  [[nodiscard]] std::string refusal() const;

 private:
  std::vector<std::string> authorities_;  ///< Lower case, "host:port".
  std::string setting_;
};

}  // namespace hearth::http
