#pragma once

#include <cstdint>
#include <string>

namespace hearth::seal {

struct Endpoint {
  std::string host;  ///< Name, IPv4 or IPv6 address without brackets; at most 253 bytes.
  std::uint16_t port = 0;
  friend bool operator==(const Endpoint&, const Endpoint&) = default;
};

}  // namespace hearth::seal
