#pragma once
// The bits in the correlation of an introduction: docs/dev/formats/link.md.

#include <cstdint>

namespace hearth::link {

/// The sender has a signed node list, and takes `list_version` and `node_list`.
inline constexpr std::uint64_t feature_node_lists = 1;

/// What every node of 0.8 and later announces, in every role. Those of 0.7 and earlier lack some.
/// Release 0.10 refuses a peer that lacks one, so none may be dropped or reused. A new feature
/// takes a bit below `size_shift` that is not among them.
inline constexpr std::uint64_t feature_floor = 0xE731'FFFE;

/// Whether a peer that announces `features` is too old to be served, or to be asked.
[[nodiscard]] constexpr bool is_outdated(std::uint64_t features) {
  return (features & feature_floor) != feature_floor;
}

/// In the three bits from here, a server says how large it is. A size of n above 0 stands for at
/// least `LinkLimits::sessions_many` times 2^(n-1) sessions.
inline constexpr unsigned size_shift = 32;
inline constexpr std::uint64_t size_max = 7;
/// From this bit upward, a home names its release: patch, minor and major, in a byte each.
inline constexpr unsigned release_shift = 39;
/// This bit names no frames. The server is sending callers away.
inline constexpr std::uint64_t sign_of_overload = std::uint64_t{1} << 63U;

/// Whether a home that announces `features` is too old for a gateway or a command to ask it. The
/// releases 0.8 to 0.10 announce the same bits, so only the release that a home names tells them
/// apart. A simulated home names none. Servers ask a home nothing, and test only `is_outdated`.
[[nodiscard]] constexpr bool is_outdated_home(std::uint64_t features) {
  constexpr std::uint64_t release_0_10 = 0x00'0A'00;
  const auto release = (features & ~sign_of_overload) >> release_shift;
  return is_outdated(features) || (release != 0 && release < release_0_10);
}

}  // namespace hearth::link
