#pragma once

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Each action names the fields of `ChangePersonal` that it uses. Numbers are stored: append only.
enum class PersonalAction : std::uint8_t {
  favourite = 0,         ///< `item`
  unfavourite = 1,       ///< `item`
  count_play = 2,        ///< `item`, `keeps_position`, and in `index` a `PlayTime`
  set_position = 3,      ///< `item`, `position_ms`, and `keeps_position` for a mere bookmark
  create_playlist = 4,   ///< `name`, `items`, `edit`
  rename_playlist = 5,   ///< `item`, `edit`, and `name` unless that stays
  replace_playlist = 6,  ///< `item`, `items`, `with_missing`, `revision`
  extend_playlist = 7,   ///< `item`, `items`. With an `index`, an import fills a copy: no edit.
  delete_playlist = 8,   ///< `item`
  set_queue = 9,         ///< `items`, `index`, `position_ms`, and the app's `name`
  // These are stored as the actions above. Their answer lists the imported items that are missing,
  // and those that several files fit, whose number is their `child_count`.
  /// `imported`, each with its marks. An album may have one of its songs in `versions`.
  import_marks = 10,
  /// `imported`, `offset`, `name`, `edit`, `at_ms` of its creation, and in `index` a
  /// `PlaylistOrigin`. If a playlist file stands in its place, the answer has only that file, with
  /// the number of `imported` as its `child_count`, and for one of the parts with its title.
  import_playlist = 11,
  import_queue = 12,  ///< `imported`, `offset`, `index`, `position_ms`, `at_ms`
  // These are stored in fields of `PersonalChanged`.
  set_rating = 13,     ///< `item`, and in `index` 1 to 5 stars or zero for none
  set_watched = 14,    ///< `item`: a file, or a container for all its files
  set_unwatched = 15,  ///< Likewise. Both clear the positions.
  set_languages = 16,  ///< `languages`. The answer has the view `films`.
  /// Imports the marks that NFO files state. The answer's `total` counts the videos that have any.
  import_watched = 17,
  // These are stored as the marks of the series.
  hide_series = 18,  ///< `item`: a series, which "Next up" leaves out until an episode is watched.
  unhide_series = 19,  ///< `item`
};

/// What the `at_ms` of a play is. Without one, it is counted now.
enum class PlayTime : std::uint8_t { began = 0, counted = 1 };

enum class PlaylistOrigin : std::uint8_t {
  own = 0,        ///< It was made in Hearth.
  elsewhere = 1,  ///< It comes from another program.
  read_only = 2,  ///< That program filled it from a file or by rules.
};

inline constexpr std::size_t imported_items_max = 200;  ///< In one change.

using ChangeId = FixedBytes<struct ChangeIdTag, 16>;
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

/// Changes what the home keeps for the caller's account. The answer is an `ItemsPage` with the
/// item, playlist or queue as it is afterwards, or an empty one for a deleted playlist. Errors:
/// `item_unknown`, `item_gone`, `value_invalid`, and `item_changed` for a stale `revision`.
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
  bool keeps_position = false;
  /// The caller was shown the missing entries, so those that it leaves out are removed.
  bool with_missing = false;
  /// As `ListOptions::for_export` described them, perhaps at another home.
  std::vector<Item> imported = {};
  std::uint32_t offset = 0;  ///< Of the first of `imported` in its list.
  /// When a mark or the queue was changed, if that was earlier. It then gives way to later changes.
  std::int64_t at_ms = 0;
  Languages languages = {};
  PlaylistEdit edit = {};
  std::string person = {};  ///< For whom the home's owner imports. Empty: the caller.
  bool is_preview = false;  ///< An import is answered, and nothing is changed.
  /// The `revision_of` the playlist from which `items` were made. Zero: any. It is not stored.
  std::uint32_t revision = 0;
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
