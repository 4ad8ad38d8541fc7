#pragma once

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// Each action names the fields of `ChangePersonal` that it uses. Numbers are stored: append only.
enum class PersonalAction : std::uint8_t {
  favourite = 0,         ///< `item`
  unfavourite = 1,       ///< `item`
  count_play = 2,        ///< `item`. Its position is reset.
  set_position = 3,      ///< `item`, `position_ms`
  create_playlist = 4,   ///< `name`, `items`
  rename_playlist = 5,   ///< `item`, `name`
  replace_playlist = 6,  ///< `item`, `items`
  extend_playlist = 7,   ///< `item`, `items`
  delete_playlist = 8,   ///< `item`
  set_queue = 9,         ///< `items`, `index`, `position_ms`
};

using ChangeId = FixedBytes<struct ChangeIdTag, 16>;

/// Changes what the home keeps for the caller's account. The answer is an `ItemsPage` with the
/// item, playlist or queue as it is afterwards, or an empty one for a deleted playlist. Errors:
/// `item_unknown`, `item_gone`, `value_invalid`.
struct ChangePersonal {
  static constexpr MessageKind kind = MessageKind::change_personal;
  PersonalAction action = PersonalAction::favourite;
  ItemId item = {};
  std::string name = {};
  std::vector<ItemId> items = {};
  std::uint32_t index = 0;
  std::uint64_t position_ms = 0;
  /// Random. A retry with the same id takes effect once.
  ChangeId id = {};
  friend bool operator==(const ChangePersonal&, const ChangePersonal&) = default;
};

}  // namespace hearth::home
