#pragma once
// The bounds that all messages share. Every other one stands beside its message, in this namespace.

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace hearth::limits {

using namespace std::chrono_literals;

inline constexpr std::size_t envelope_bytes_max = std::size_t{1} << 20U;
/// Of the list in an answer: leaves room for the rest of its envelope.
inline constexpr std::size_t list_bytes_max = envelope_bytes_max - (16U << 10U);
inline constexpr std::size_t frame_bytes_max = 60U << 10U;  ///< Plaintext of one frame.
inline constexpr int nesting_max = 16;                      ///< Of a Cap'n Proto message.

inline constexpr std::size_t actor_name_bytes_max = 64;
inline constexpr std::size_t name_bytes_max = 256;  ///< Account, device and home names.
inline constexpr std::size_t path_bytes_max = 4096;
inline constexpr std::size_t record_bytes_max = std::size_t{1} << 20U;  ///< One log record.

inline constexpr auto clock_tolerance = 2500ms;  ///< Between clocks of nodes that issue and admit.
inline constexpr auto request_budget_max = 60s;

inline constexpr std::uint16_t protocol_version = 1;

}  // namespace hearth::limits
