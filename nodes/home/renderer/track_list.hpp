#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::renderer {

enum class Repeat : std::uint8_t { off, all, one };
inline constexpr std::array repeat_names{"off", "all", "one"};

/// A change of a `TrackList`. What is unset stays as it is.
struct ListEdit {
  std::optional<std::vector<ItemId>> ids = {};
  std::optional<std::size_t> index = {};  ///< In `ids`, before any shuffling.
  std::optional<Repeat> repeat = {};
  std::optional<bool> shuffles = {};
  /// If set, `ids` is shuffled already, and this is the order to go back to.
  std::optional<std::vector<ItemId>> unshuffled = {};
};

/// TrackList is the order of a queue. It holds only ids, so that each caller can be told about the
/// entries what their own scope allows. The type is pure.
struct TrackList {
  std::vector<ItemId> ids = {};  ///< In the order in which they play.
  std::size_t index = 0;         ///< Of the current entry, unless there is none.
  Repeat repeat = Repeat::off;
  std::optional<std::vector<ItemId>> unshuffled = {};  ///< Set while the list is shuffled.

  /// The entry that a person skips to.
  [[nodiscard]] std::optional<std::size_t> next() const;
  /// The entry that plays when the current one has ended.
  [[nodiscard]] std::optional<std::size_t> following() const {
    return repeat == Repeat::one ? index : next();
  }

  /// Without an index, the current entry stays, or else gives way to the first later one that does.
  /// Shuffling puts the current entry first. Error: `value_invalid` for an index past the end.
  [[nodiscard]] Result<TrackList> edited(const ListEdit& edit, std::uint32_t seed) const;

  friend bool operator==(const TrackList&, const TrackList&) = default;
};

}  // namespace hearth::renderer
