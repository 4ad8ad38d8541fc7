#pragma once
// Which running jobs may work. Only Hearth's own app says whether it plays or downloads, but a song
// whose listener has only a few seconds in hand is needed now in either case.

#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::transcode {

/// A job keeps its turn for so long after its last bytes, while its listener sends them on.
inline constexpr Millis turn_kept_for{100};

struct TurnClaim {
  bool is_film = false;
  bool is_awaited = false;  ///< A listener is waiting for its next bytes.
  std::uint32_t kbps = 0;   ///< Zero: its bytes are no sound to play.
  Instant served_at = {};
  Instant runs_dry_at = {};    ///< When a listener who plays would need more.
  bool is_background = false;  ///< It has said that it is a download.

  /// Records that the listener got so many bytes.
  void served(std::uint64_t bytes, Instant now);
};

/// Returns indexes into `claims`, which are in order of arrival. Films always work, and leave songs
/// the rest of `places`, but at least one. Songs that are about to run dry go first, and then the
/// oldest. A song that is held back therefore still moves at the speed of playing. Background
/// jobs work only while no other job does.
[[nodiscard]] std::vector<std::size_t> choose_turns(const std::vector<TurnClaim>& claims,
                                                    std::size_t places, Instant now);

}  // namespace hearth::transcode
