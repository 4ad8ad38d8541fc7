#pragma once

#include "messages/base/ids.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::home {

using ChangeId = FixedBytes<struct ChangeIdTag, 16>;

inline constexpr std::size_t history_steps_max = 200;  ///< Of one account.

/// Numbers are stored: append only. A reader passes over a step whose kind it does not know.
enum class HistoryKind : std::uint8_t {
  start = 0,  ///< A first place was saved, or one after a rest.
  jump = 1,   ///< A place was removed, or moved further than playing on explains.
  queue = 2,  ///< The queue was replaced.
  watched = 3,
  unwatched = 4,
  favourite = 5,
  unfavourite = 6,
  rating = 7,
  hide = 8,
  unhide = 9,
};

/// HistoryStep is what a person is told of one of their changes.
struct HistoryStep {
  ChangeId id = {};  ///< Of the change.
  std::int64_t at_ms = 0;
  HistoryKind kind = HistoryKind::start;
  bool is_undo = false;  ///< It has undone a step of that kind.
  /// What was marked or played: a book stands for its files, and a song for its queue.
  ItemId item = {};
  std::uint32_t others = 0;  ///< So many more favourites were removed with it.
  ItemId list = {};          ///< What it was played from, or zero.
  /// With `position_ms`, the place to which an undo leads. Zero: there was none.
  ItemId file = {};
  std::uint64_t position_ms = 0;
  friend bool operator==(const HistoryStep&, const HistoryStep&) = default;
};

}  // namespace hearth::home
