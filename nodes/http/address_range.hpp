#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::http {

/// An IP address or a CIDR range. IPv4 and IPv4-mapped IPv6 addresses are the same.
class AddressRange {
 public:
  /// Reads "192.0.2.7", "10.0.0.0/8", "[::1]" or "fd00::/8".
  [[nodiscard]] static std::optional<AddressRange> parse(std::string_view text);

  [[nodiscard]] bool contains(const AddressRange& other) const;
  /// What limits count as one source: an IPv4 address, or the /64 of an IPv6 address.
  [[nodiscard]] AddressRange source() const;
  /// The first address, in its usual form.
  [[nodiscard]] std::string address() const;

 private:
  [[nodiscard]] bool is_v4() const;
  [[nodiscard]] AddressRange with_prefix(std::size_t bits) const;

  std::array<std::uint8_t, 16> bytes_{};
  std::size_t prefix_bits_ = 128;
};

}  // namespace hearth::http
