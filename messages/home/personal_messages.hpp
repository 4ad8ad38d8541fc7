#pragma once

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Numbers travel and are stored: append only. Records have only the actions up to `set_queue`.
enum class PersonalAction : std::uint8_t {
  favourite = 0,
  unfavourite = 1,
  count_play = 2,
  set_position = 3,
  create_playlist = 4,
  rename_playlist = 5,
  replace_playlist = 6,
  extend_playlist = 7,
  delete_playlist = 8,
  set_queue = 9,
  import_marks = 10,
  import_playlist = 11,
  import_queue = 12,
  set_rating = 13,
  set_watched = 14,
  set_unwatched = 15,
  set_languages = 16,
  import_watched = 17,
  hide_series = 18,
  unhide_series = 19,
  undo = 20,
};

/// What the stated time of a play is. Without one, it is counted now.
enum class PlayTime : std::uint8_t { began = 0, counted = 1 };

enum class PlaylistOrigin : std::uint8_t {
  own = 0,        ///< It was made in Hearth.
  elsewhere = 1,  ///< It comes from another program.
  read_only = 2,  ///< That program filled it from a file or by rules.
};

inline constexpr std::size_t imported_items_max = 200;  ///< In one change.

/// Changes whose ids agree in so many first bytes come from one device, in the order it made them.
inline constexpr std::size_t change_device_bytes = 8;

/// What has no value stays as it is.
struct PlaylistEdit {
  std::optional<std::string> comment = {};
  std::optional<std::string> rules = {};  ///< A playlist is smart from its creation, or never.
  bool sets_sharing = false;
  bool is_shared = false;
  friend bool operator==(const PlaylistEdit&, const PlaylistEdit&) = default;
};

/// ChangePersonal is the form in which a `PersonalChange` travels and is stored. What a field means
/// depends on the action, so only personal_wire.cpp reads and writes them.
struct ChangePersonal {
  static constexpr MessageKind kind = MessageKind::change_personal;
  PersonalAction action = PersonalAction::favourite;
  ItemId item = {};
  std::string name = {};
  std::vector<ItemId> items = {};
  std::uint32_t index = 0;
  std::uint64_t position_ms = 0;
  ChangeId id = {};
  bool keeps_position = false;
  bool with_missing = false;
  std::vector<Item> imported = {};
  std::uint32_t offset = 0;
  std::int64_t at_ms = 0;
  Languages languages = {};
  PlaylistEdit edit = {};
  std::string person = {};
  bool is_preview = false;
  std::uint32_t revision = 0;
  ItemId list = {};
  ChangeId undone = {};
  friend bool operator==(const ChangePersonal&, const ChangePersonal&) = default;
};

/// How often an edit of a playlist is made anew while other devices keep changing that.
inline constexpr int playlist_edit_attempts_max = 20;

/// A number other than zero that changes with every edit of a playlist, and with its entries.
[[nodiscard]] inline std::uint32_t revision_of(const PlaylistFacts& playlist) {
  const auto sum =
      playlist.digest + playlist.missing_count + static_cast<std::uint64_t>(playlist.changed_at_ms);
  return static_cast<std::uint32_t>(sum % UINT32_MAX) + 1;
}

}  // namespace hearth::home
