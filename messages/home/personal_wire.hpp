#pragma once
// Between the commands of personal data and the one struct in which they travel and are stored.

#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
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
  forget_history = 21,
  clear_history = 22,
};

/// ChangePersonal is the form in which a `PersonalChange` travels and is stored. What a field means
/// depends on the action, so only personal_wire.cpp reads and writes them.
struct ChangePersonal {
  static constexpr MessageKind kind = personal_change_kind;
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
  std::vector<ChangeId> forgotten = {};  ///< In a record too, whatever its action is.
  friend bool operator==(const ChangePersonal&, const ChangePersonal&) = default;
};

/// PersonalRecord is the form in which a `PersonalChanged` is stored. See personal_changed.cpp.
struct PersonalRecord {
  AccountId account = {};
  std::int64_t at_ms = 0;
  ChangePersonal change = {};
  std::vector<MarkedItem> imported = {};
  std::vector<Relink> relinks = {};
  std::vector<MarkedItem> replaced = {};
  bool sets_languages = false;  ///< To those of `change`, whatever its action is.
  bool erases = false;
  Playlist followed = {};
  std::vector<ChangeStamp> stamps = {};
  Succession succession = {};
  HistoryEntry noted = {};
  friend bool operator==(const PersonalRecord&, const PersonalRecord&) = default;
};

[[nodiscard]] ChangePersonal to_wire(const PersonalChange& change);
/// It ignores the fields that the action does not use.
[[nodiscard]] PersonalChange from_wire(const ChangePersonal& wire);

}  // namespace hearth::home
