#pragma once

#include "actors/client/client_ports.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::client {

/// RelayChoice picks the super-peer of a stream, and says when leaving it would be worthwhile.
///
/// A slow stream does not show which part of its path is slow, so it tries the other super-peer. If
/// that is no faster, the bottleneck is at the home or the player, and the remembered rates keep
/// the home's streams from moving again for a while. See docs/dev/formats/stream.md.
class RelayChoice {
 public:
  /// How long a slow super-peer is avoided, and its rate remembered.
  static constexpr Millis memory{600'000};
  /// How long a silent super-peer is avoided. The cause is often only a brief fault of the LAN.
  static constexpr Millis memory_of_silence{60'000};
  /// How long even a slow stream stays at the fallback super-peer after the preferred one failed.
  static constexpr Millis stay_after_failure{10'000};

  /// Notes the slow super-peer in `question.slow`, if any, and picks one of `candidates`, which are
  /// in order of preference. Precondition: `candidates` is not empty.
  [[nodiscard]] StreamRoute choose(std::vector<NodeId> candidates, const PlanStream& question,
                                   Instant now);

 private:
  struct Mark {
    std::uint64_t bytes_per_s = 0;
    Instant at;
    Instant until;
  };

  std::map<NodeId, Mark> marks_;
};

}  // namespace hearth::client
