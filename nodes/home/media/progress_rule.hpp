#pragma once
// When an item counts as played, and when its place is kept. Every player follows this rule: the
// web app through the members `resumeFromMs` and `playedFromMs` of an item.

#include "messages/base/types.hpp"
#include "messages/home/item.hpp"

#include <optional>

namespace hearth::media {

/// ProgressRule says what a position in one item means.
struct ProgressRule {
  std::optional<Millis> resume_from = {};  ///< Unset: the item keeps no place.
  std::optional<Millis> played_from = {};  ///< Unset: no position before its end counts as a play.

  [[nodiscard]] bool is_played_at(Millis position) const {
    return played_from && position >= *played_from;
  }
  /// Whether playing it to its end counts. That is not so for photos and short clips.
  [[nodiscard]] bool counts_plays() const { return resume_from || played_from; }
  /// The place to continue from after leaving it at `position`. Zero: its beginning.
  [[nodiscard]] Millis place_at(Millis position) const {
    return resume_from && position >= *resume_from && !is_played_at(position) ? position : Millis{};
  }
};

[[nodiscard]] ProgressRule progress_rule(const home::Item& item);

/// Where `item` begins when its turn comes: at the caller's saved place, if it keeps one.
[[nodiscard]] Millis start_of(const home::Item& item);

}  // namespace hearth::media
