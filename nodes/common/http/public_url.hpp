#pragma once

#include "messages/base/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::http {

/// The HTTPS origin under which browsers reach a server.
struct PublicUrl {
  static constexpr std::uint16_t default_port = 443;

  std::string host;  ///< Lower case. An IPv6 address is in brackets.
  std::uint16_t port = default_port;

  /// Reads a URL as people type it: in any case, with or without "https://" and a final slash.
  /// Errors: `value_invalid`, for another scheme, a path, or a host that is none.
  [[nodiscard]] static Result<PublicUrl> parse(std::string_view text);

  /// HOST, or HOST:PORT unless the port is the default.
  [[nodiscard]] std::string authority() const;
  [[nodiscard]] std::string text() const { return "https://" + authority(); }

  friend bool operator==(const PublicUrl&, const PublicUrl&) = default;
};

}  // namespace hearth::http
