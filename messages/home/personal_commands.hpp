#pragma once
// What a caller can do to their marks, playlists and queue. personal_wire.cpp translates each
// command to the form in which it travels and is stored.

#include "messages/base/overloaded.hpp"
#include "messages/base/special_members.hpp"
#include "messages/home/history_step.hpp"
#include "messages/home/item.hpp"
#include "messages/home/personal_messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace hearth::home {

// ---- marks ----

struct AddFavourite {
  ItemId item = {};
  std::optional<std::int64_t> since_ms = {};  ///< An undo gives the favourite its old date.
  friend bool operator==(const AddFavourite&, const AddFavourite&) = default;
};

struct RemoveFavourite {
  ItemId item = {};
  friend bool operator==(const RemoveFavourite&, const RemoveFavourite&) = default;
};

struct CountPlay {
  ItemId item = {};
  bool keeps_position = false;
  PlayTime time = PlayTime::began;  ///< Which moment `PersonalChange::made_at_ms` states.
  friend bool operator==(const CountPlay&, const CountPlay&) = default;
};

struct SetPosition {
  ItemId item = {};
  std::uint64_t position_ms = 0;  ///< Zero removes the place.
  bool is_bookmark = false;       ///< The other files of an audiobook keep their places.
  friend bool operator==(const SetPosition&, const SetPosition&) = default;
};

struct SetRating {
  ItemId item = {};
  std::uint32_t stars = 0;  ///< From 1 to 5, or zero for none.
  friend bool operator==(const SetRating&, const SetRating&) = default;
};

/// `item` is a file, or a container that stands for all its files. Their places are removed.
struct SetWatched {
  ItemId item = {};
  friend bool operator==(const SetWatched&, const SetWatched&) = default;
};

/// The opposite of `SetWatched`. It removes the places too.
struct SetUnwatched {
  ItemId item = {};
  friend bool operator==(const SetUnwatched&, const SetUnwatched&) = default;
};

struct FileProgress {
  ItemId file = {};
  std::uint32_t play_count = 0;
  std::int64_t played_at_ms = 0;
  std::uint64_t position_ms = 0;
  friend bool operator==(const FileProgress&, const FileProgress&) = default;
};

/// Gives some files of `item` the progress that they had, and leaves its other files alone.
struct RestoreProgress {
  ItemId item = {};
  std::vector<FileProgress> files = {};  ///< At most `imported_items_max`.
  friend bool operator==(const RestoreProgress&, const RestoreProgress&) = default;
};

/// "Next up" leaves out the series `item` until one of its episodes is watched. Likewise, the start
/// screen leaves out an album, a playlist or a book's next file until more of it is played.
struct HideSeries {
  ItemId item = {};
  friend bool operator==(const HideSeries&, const HideSeries&) = default;
};

struct UnhideSeries {
  ItemId item = {};
  friend bool operator==(const UnhideSeries&, const UnhideSeries&) = default;
};

/// Puts back the marks or the queue that a step of the caller's history has overwritten.
/// Error: `not_found`.
struct UndoChange {
  ItemId item = {};  ///< For the answer.
  ChangeId change = {};
  friend bool operator==(const UndoChange&, const UndoChange&) = default;
};

/// Removes steps from the caller's history, and changes no mark. Its answer is an empty page.
struct ForgetHistory {
  std::vector<ChangeId> changes = {};  ///< Those that the history lacks are ignored.
  bool is_all = false;
  friend bool operator==(const ForgetHistory&, const ForgetHistory&) = default;
};

// ---- playlists, the queue and languages. Among `items`, a container stands for its files. ----

struct CreatePlaylist {
  std::string name = {};
  std::vector<ItemId> items = {};
  PlaylistEdit edit = {};
  friend bool operator==(const CreatePlaylist&, const CreatePlaylist&) = default;
};

struct EditPlaylist {
  ItemId playlist = {};
  std::string name = {};  ///< It may be empty if there is an `edit`. The name then stays.
  PlaylistEdit edit = {};
  friend bool operator==(const EditPlaylist&, const EditPlaylist&) = default;
};

struct ReplaceEntries {
  ItemId playlist = {};
  std::vector<ItemId> items = {};
  PlaylistEdit edit = {};
  /// The caller was shown the missing entries, so those that it leaves out are removed.
  bool with_missing = false;
  /// The `revision_of` the playlist from which `items` were made. Zero: any. It is not stored.
  std::uint32_t revision = 0;
  friend bool operator==(const ReplaceEntries&, const ReplaceEntries&) = default;
};

struct AppendEntries {
  ItemId playlist = {};
  std::vector<ItemId> items = {};
  PlaylistEdit edit = {};
  /// With another origin than `own`, an import is filling its copy, which counts as no edit.
  PlaylistOrigin origin = PlaylistOrigin::own;
  friend bool operator==(const AppendEntries&, const AppendEntries&) = default;
};

/// Its answer is an empty page.
struct DeletePlaylist {
  ItemId playlist = {};
  friend bool operator==(const DeletePlaylist&, const DeletePlaylist&) = default;
};

struct SaveQueue {
  std::vector<ItemId> items = {};
  std::uint32_t index = 0;  ///< Of the current entry.
  std::uint64_t position_ms = 0;
  std::string app = {};  ///< The name of the app that saves it. Empty: Hearth's own.
  /// The container from which it was started. Zero: a queue that is only edited keeps its list.
  ItemId list = {};
  friend bool operator==(const SaveQueue&, const SaveQueue&) = default;
};

/// With an entry in `chosen`, it changes only what that entry has keys for. Without one, it
/// replaces both languages, and forgets the chosen tracks. Its answer has the view `films`.
struct SetLanguages {
  Languages languages = {};
  friend bool operator==(const SetLanguages&, const SetLanguages&) = default;
};

// ---- imports ----
// Each adds only what the account lacks, and a preview changes nothing. `described` has at most
// `imported_items_max` items, as `ListOptions::for_export` gives them, perhaps at another home. The
// answer lists those that are missing, and those that several files fit, whose number is their
// `child_count`.

struct ImportMarks {
  /// Each has its marks. An album may have one of its songs in `versions`.
  std::vector<Item> described = {};
  bool is_preview = false;
  friend bool operator==(const ImportMarks&, const ImportMarks&) = default;
};

/// If a playlist file stands in its place, the answer has only that file. Its `child_count` is the
/// number of `described`, and for one of the parts it has its title.
struct ImportPlaylist {
  std::string name = {};
  std::vector<Item> described = {};
  std::uint32_t offset = 0;        ///< Of the first of `described` in the playlist.
  std::int64_t created_at_ms = 0;  ///< Zero: unknown.
  PlaylistEdit edit = {};
  PlaylistOrigin origin = PlaylistOrigin::own;
  bool is_preview = false;
  friend bool operator==(const ImportPlaylist&, const ImportPlaylist&) = default;
};

struct ImportQueue {
  std::vector<Item> described = {};
  std::uint32_t offset = 0;  ///< Of the first of `described` in the queue.
  std::uint32_t index = 0;   ///< Of the current entry.
  std::uint64_t position_ms = 0;
  std::int64_t changed_at_ms = 0;  ///< The newer queue stays.
  bool is_preview = false;
  friend bool operator==(const ImportQueue&, const ImportQueue&) = default;
};

/// Imports the marks that NFO files state. The answer's `total` counts the videos that have any.
struct ImportNfoMarks {
  bool is_preview = false;
  friend bool operator==(const ImportNfoMarks&, const ImportNfoMarks&) = default;
};

struct PersonalCommand
    : std::variant<AddFavourite, RemoveFavourite, CountPlay, SetPosition, SetRating, SetWatched,
                   SetUnwatched, RestoreProgress, HideSeries, UnhideSeries, UndoChange,
                   ForgetHistory, CreatePlaylist, EditPlaylist, ReplaceEntries, AppendEntries,
                   DeletePlaylist, SaveQueue, SetLanguages, ImportMarks, ImportPlaylist,
                   ImportQueue, ImportNfoMarks> {
  using variant::variant;
  HEARTH_DECLARE_SPECIAL_MEMBERS(PersonalCommand);
};

/// It changes the marks of its `item`.
template <class Command>
concept MarkCommand =
    OneOf<Command, AddFavourite, RemoveFavourite, CountPlay, SetPosition, SetRating, SetWatched,
          SetUnwatched, RestoreProgress, HideSeries, UnhideSeries, UndoChange>;

/// It changes a `playlist` that exists.
template <class Command>
concept PlaylistCommand =
    OneOf<Command, EditPlaylist, ReplaceEntries, AppendEntries, DeletePlaylist>;

template <class Command>
concept ImportCommand = OneOf<Command, ImportMarks, ImportPlaylist, ImportQueue, ImportNfoMarks>;

/// PersonalChange changes what the home keeps for the caller's account. The answer is an
/// `ItemsPage` with the item, playlist or queue as it is afterwards. Errors: `item_unknown`,
/// `item_gone`, `value_invalid`, `not_allowed`, and `item_changed` for a stale revision.
struct PersonalChange {
  PersonalCommand command = {};
  ChangeId id = {};  ///< Random. A retry with the same id takes effect once.
  /// When a mark or the queue was changed, if that was earlier. It then gives way to later changes.
  std::int64_t made_at_ms = 0;
  std::string person = {};  ///< For whom the home's owner imports. Empty: the caller.
  /// It is refused if it concerns a playlist that feeds a live link. `AppendEntries` without items
  /// then only asks whether that is so. This does not travel: only the home's own process sets it.
  bool spares_links = false;

  /// Null if it is another command.
  template <class Command>
  [[nodiscard]] const Command* as() const {
    return std::get_if<Command>(&command);
  }
  template <class... Commands>
  [[nodiscard]] bool is() const {
    return (std::holds_alternative<Commands>(command) || ...);
  }

  [[nodiscard]] bool is_mark() const;
  [[nodiscard]] bool is_import() const;
  /// The item that it marks, or the existing playlist that it changes. Otherwise zero.
  [[nodiscard]] ItemId target() const;
  /// Does nothing to a command that has no `target`.
  void set_target(const ItemId& target);
  /// The `items` that it puts into a playlist or the queue. Other commands have none.
  [[nodiscard]] const std::vector<ItemId>& entries() const;
  /// Does nothing to a command that has no `entries`.
  void set_entries(std::vector<ItemId> entries);
  /// What an import describes. Other commands describe nothing.
  [[nodiscard]] const std::vector<Item>& described() const;
  /// Does nothing to a command that describes nothing.
  void set_described(std::vector<Item> described);
  /// Whether it is an import that is only answered.
  [[nodiscard]] bool is_preview() const;
  /// Null for a command that has no edit of a playlist.
  [[nodiscard]] const PlaylistEdit* edit() const;
  [[nodiscard]] PlaylistEdit* edit();

  friend bool operator==(const PersonalChange&, const PersonalChange&) = default;
};

}  // namespace hearth::home
