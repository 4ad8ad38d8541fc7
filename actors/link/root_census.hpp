#pragma once

#include <cstdint>

namespace hearth::link {

/// RootCensus counts who is connected now, by whether they have the newest root keys.
struct RootCensus {
  std::int64_t following = 0;  ///< Homes that have every change. Not counted before the first.
  std::int64_t behind = 0;     ///< Homes that lack a change.
  std::int64_t too_old = 0;    ///< Homes of a release that cannot follow one.
  std::int64_t servers = 0;    ///< Directories and super-peers that are behind or too old.
  friend bool operator==(const RootCensus&, const RootCensus&) = default;
};

}  // namespace hearth::link
