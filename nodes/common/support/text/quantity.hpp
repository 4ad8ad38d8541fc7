#pragma once
// A number and a unit as people type them. Results are rounded down. A comma is refused, because
// it may be a decimal or a thousands separator.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace hearth {

using UnitFactors = std::map<std::string, std::uint64_t>;

/// Reads a decimal number and multiplies it by the factor of its unit, whose case is ignored.
[[nodiscard]] std::optional<std::uint64_t> parse_quantity(std::string_view typed,
                                                          const UnitFactors& factors);

/// Reads "1500", "500 gb", "1.5TB" or "2GiB". kB to PB are powers of 1000, KiB to PiB of 1024.
[[nodiscard]] std::optional<std::uint64_t> parse_bytes(std::string_view text);

/// Reads "100Mbit", "1 Gbit/s", "50 Mbps", "12MB/s" or "8 MiB" as bytes a second. "Mb" is bits and
/// "MB" is bytes. "100", "100M" and "100mb/s" are refused, because they may mean either.
[[nodiscard]] std::optional<std::uint64_t> parse_rate(std::string_view text);

}  // namespace hearth
