#pragma once
// When a player counts a play and saves a place. The web app's copy is play_rules/progress.ts, and
// tests/data/play_progress.json holds both to the same cases.

#include "nodes/home/media/progress_rule.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>
#include <utility>

namespace hearth::home {
struct PersonalCommand;
}

namespace hearth::media {

/// What a player is doing when it states its position.
enum class PlayMoment : std::uint8_t {
  playing,
  halted,  ///< It has paused or stopped, or is leaving the item.
  ended,   ///< It has played the item to its end.
};

/// PlayProgress follows one playback of one item, and decides what to record at each position. It
/// counts one play at most. Pure.
class PlayProgress {
 public:
  /// While an item plays, its place is saved this often, because each is a write to the disk.
  static constexpr Millis place_step{10'000};

  PlayProgress() = default;
  /// The playback is at `from`, and `item` has the marks that the home keeps now.
  PlayProgress(const home::Item& item, Millis from, bool is_counted);

  /// Returns a `CountPlay`, a `SetPosition` or nothing, and takes it as recorded.
  [[nodiscard]] std::optional<home::PersonalCommand> advance(const home::Item& item,
                                                             Millis position, PlayMoment moment);

 private:
  Millis saved_at_{};
  bool has_place_ = false;
  bool is_counted_ = false;
};

/// ReportedPlays applies `PlayProgress` to apps that play by themselves and send reports. The home
/// has their places, so it remembers only which item each player has counted last. A player is any
/// text that tells one from the others. Pure.
class ReportedPlays {
 public:
  /// Beyond so many, the player whose play is the oldest is forgotten.
  static constexpr std::size_t players_max = 64;

  /// As `PlayProgress::advance`. `item` has the marks that the home keeps now.
  [[nodiscard]] std::optional<home::PersonalCommand> report(std::string_view player,
                                                            const home::Item& item, Millis position,
                                                            PlayMoment moment);
  /// Lets the player's item count again, because it begins anew or its play was not recorded.
  void forget(std::string_view player);

 private:
  std::deque<std::pair<std::uint64_t, ItemId>> counted_;  ///< By a hash of the player.
};

}  // namespace hearth::media
