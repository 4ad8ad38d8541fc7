#pragma once
// Which super-peers were too slow for the streams of one home. docs/dev/formats/stream.md has the
// rules.

#include "actors/client/client_ports.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::client {

/// RelayChoice picks the super-peer of a stream, and says when leaving it would be worthwhile.
///
/// A slow stream does not show which part of its path is slow, so it tries the other super-peer.
/// If that is no faster, the home's line or the player's is the limit, and the remembered rate
/// keeps all streams of the home from moving again. It remembers one rate for each super-peer.
class RelayChoice {
 public:
  /// How long a slow super-peer is avoided, and its rate remembered.
  static constexpr Millis memory{600'000};
  /// The same for one that fell silent. Often that is only a moment's trouble on a local network.
  static constexpr Millis memory_of_silence{60'000};
  /// How long a stream stays where it went because the preferred super-peer failed it.
  static constexpr Millis stay_after_failure{10'000};

  /// Records `question.slow`, and chooses among `candidates`, which are in order of preference.
  /// Precondition: `candidates` is not empty.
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
