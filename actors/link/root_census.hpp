#pragma once

#include <cstdint>

namespace hearth::link {

/// RootCensus counts the connected nodes by whether they have the newest root keys.
struct RootCensus {
  std::int64_t following = 0;  ///< Homes with the newest root keys. 0 if the keys never changed.
  std::int64_t behind = 0;     ///< Homes that lack a root key change.
  std::int64_t servers = 0;    ///< Directories and super-peers not known to have the newest keys.
  friend bool operator==(const RootCensus&, const RootCensus&) = default;
};

}  // namespace hearth::link
