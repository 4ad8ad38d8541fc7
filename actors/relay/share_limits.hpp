#pragma once

#include <cstdint>

namespace hearth::relay {

/// ShareLimits are the rates at which a super-peer sends, in bytes a second. 0 means no limit.
struct ShareLimits {
  /// The lowest nonzero limit, in bytes a second. Less could not keep an account's streams alive.
  static constexpr std::uint64_t rate_min = 125'000;
  static constexpr std::uint64_t rate_max = 125'000'000'000;

  std::uint64_t capacity = 0;     ///< Bytes a second for all accounts together; 0 is no limit.
  std::uint64_t per_account = 0;  ///< Bytes a second for each account's streams; 0 is no limit.
};

}  // namespace hearth::relay
