#pragma once
// What chapters mean to a player. The web app and the TV's page learn of skips through the member
// `skip` of a chapter. The app needs Previous and Next offline too, so web/src/play_rules/steps.ts
// repeats them, and tests/data/player_rules.json tests both.

#include "messages/base/types.hpp"
#include "messages/home/item.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::media {

enum class SkipKind : std::uint8_t { none, intro, credits };

struct ChapterSkip {
  SkipKind kind = SkipKind::none;
  std::uint64_t to_ms = 0;  ///< The item's duration if nothing follows.
};

/// One for each chapter of `item`.
[[nodiscard]] std::vector<ChapterSkip> chapter_skips(const home::Item& item);

/// Where the chapter after `position` begins. Unset: none follows.
[[nodiscard]] std::optional<Millis> next_chapter_start(const home::Item& item, Millis position);

/// Previous and Next move by the chapters of a book, but by the episodes of a series.
[[nodiscard]] bool steps_by_chapter(const home::Item& item);
/// Where in `item` Next leads from `position`. Unset: to the next track.
[[nodiscard]] std::optional<Millis> next_place(const home::Item& item, Millis position);
/// Previous leads to the last start of a chapter, or of `item`, that is more than 3 s ago.
/// Unset: to the previous track.
[[nodiscard]] std::optional<Millis> previous_place(const home::Item& item, Millis position);

}  // namespace hearth::media
