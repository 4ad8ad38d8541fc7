#pragma once

#include "messages/home/history_step.hpp"
#include "messages/home/item_details.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t playlists_max = 1000;  ///< Of one account.
/// Of one account: the entries of all its playlists, and likewise the items that it has marked.
inline constexpr std::size_t personal_items_max = 250'000;
/// So many of an account's latest changes are recognised when they come again.
inline constexpr std::size_t recent_changes_max = 256;

struct MarkedItem {
  ItemId item = {};
  PersonalMarks marks = {};
  friend bool operator==(const MarkedItem&, const MarkedItem&) = default;
};

/// Why an id takes the place of another. Numbers are stored: append only.
enum class RelinkKind : std::uint8_t {
  unstated = 0,  ///< A release before 0.6 recorded it.
  renamed = 1,   ///< The same item has another id now.
  upgrade = 2,   ///< Another copy has replaced the file in its place.
  guess = 3,     ///< Another file resembles it. No share link follows.
};

/// All that an account has recorded about the item `from` now belongs to the item `to`.
struct Relink {
  ItemId from = {};
  ItemId to = {};
  RelinkKind kind = RelinkKind::renamed;
  friend bool operator==(const Relink&, const Relink&) = default;
};

inline constexpr std::size_t relinks_max = 10'000;  ///< In one record.

/// Heir is a file that holds a former file's content, or a piece of it.
struct Heir {
  ItemId id = {};
  /// Where the former file begins in this one. It is negative for a later piece.
  std::int64_t start_ms = 0;
  std::uint64_t cut_at_ms = 0;  ///< Its length, if the former file went on after its end.
  bool goes_on = false;    ///< It has further episodes or chapters after the former file's end.
  bool is_merged = false;  ///< It also holds other former files.
  PersonalMarks own_marks = {};     ///< Those that it had before it inherited.
  std::int64_t favoured_at_ms = 0;  ///< The time of its stamp for `MarkAspect::favourite` then.
  friend bool operator==(const Heir&, const Heir&) = default;
};

/// Succession is a move of one account's marks from an item to its heirs, with all that is needed
/// to take the move back.
struct Succession {
  ItemId former = {};
  std::uint64_t length_ms = 0;   ///< Of the former file.
  std::vector<Heir> heirs = {};  ///< In their order.
  bool is_book = false;          ///< The heirs are no works of their own, as episodes are.
  bool adds_plays = false;  ///< Copies of a song count their own plays, unlike a film's versions.
  bool is_guess = false;    ///< See `RelinkKind`.
  bool is_on_other_album = false;
  PersonalMarks marks = {};    ///< Those that the former item had.
  std::uint64_t revision = 0;  ///< That of the account after the move.
  friend bool operator==(const Succession&, const Succession&) = default;
};

/// Of one account. Beyond so many, the older half becomes final.
inline constexpr std::size_t successions_max = 50'000;

/// How an entry of a playlist came to its file. The default value: its owner chose that file.
struct EntryOrigin {
  ItemId former = {};            ///< The file that its owner chose, to which it returns.
  std::uint64_t guessed_at = 0;  ///< The account's revision after its last `RelinkKind::guess`.
  friend bool operator==(const EntryOrigin&, const EntryOrigin&) = default;
};

struct Playlist {
  ItemId id = {};
  std::string name = {};
  std::vector<ItemId> items = {};
  std::int64_t created_at_ms = 0;
  std::string comment = {};
  std::string rules = {};  ///< Of a smart playlist, which has no `items`.
  bool is_shared = false;
  std::int64_t changed_at_ms = 0;  ///< Zero: not since its creation, or before version 5.
  /// Of a followed playlist file: a hash of each location, beside the item that it means.
  std::vector<ItemId> locations = {};
  std::vector<EntryOrigin> origins = {};  ///< Beside `items`, but it may end earlier.
  friend bool operator==(const Playlist&, const Playlist&) = default;
};

/// The account that keeps what the entries of playlist files mean. Each of its playlists has the
/// id of a file, and the file's version as its name. All other accounts are hashes or zero.
inline constexpr AccountId playlist_files_account{{'p', 'l', 'a', 'y', 'l', 'i', 's', 't', 's'}};

/// What is changed independently of an item's other marks. Numbers are stored: append only.
enum class MarkAspect : std::uint8_t {
  favourite = 0,
  rating = 1,
  position = 2,  ///< Also of the queue.
  watched = 3,
  play = 4,  ///< The subject is the id of a change that has counted a play.
};

/// When an aspect of `subject` was last changed, and by which change.
struct ChangeStamp {
  MarkAspect aspect = MarkAspect::favourite;
  ItemId subject = {};
  std::int64_t at_ms = 0;
  ChangeId change = {};
  friend bool operator==(const ChangeStamp&, const ChangeStamp&) = default;
};

/// Of one account. A record that marks the largest container as watched has so many too.
inline constexpr std::size_t change_stamps_max = 2 * playlist_items_max;

struct PlayQueue {
  std::vector<ItemId> items = {};
  std::uint32_t index = 0;
  std::uint64_t position_ms = 0;
  std::int64_t changed_at_ms = 0;
  std::string changed_by = {};  ///< The name of an app. Empty: Hearth's own.
  ItemId list = {};             ///< The container from which it was started, or zero.
  friend bool operator==(const PlayQueue&, const PlayQueue&) = default;
};

/// HistoryEntry is a step of an account's history, with what that has overwritten.
struct HistoryEntry {
  HistoryStep step = {};
  std::vector<MarkedItem> marks = {};
  PlayQueue queue = {};  ///< Of `HistoryKind::queue`.
  ItemId tv = {};        ///< The grant of the household's TV on which it was made, if any.
  friend bool operator==(const HistoryEntry&, const HistoryEntry&) = default;
};

struct PersonalChange;
struct PersonalChanged;  // personal_changed.hpp has these, because they hold commands.
struct PersonalEvent;

struct PersonalAccount {
  AccountId account = {};
  std::vector<MarkedItem> marks = {};
  std::vector<Playlist> playlists = {};
  PlayQueue queue = {};
  std::vector<ChangeId> recent_changes = {};
  std::uint64_t revision = 0;
  Languages languages = {};
  std::vector<ChangeStamp> stamps = {};
  std::vector<Succession> successions = {};
  /// False if a release before 0.6 has written a snapshot, which left no trace of its relinks.
  bool has_all_origins = false;
  std::vector<HistoryEntry> history = {};  ///< The oldest first.
  friend bool operator==(const PersonalAccount&, const PersonalAccount&) = default;
};

struct PersonalSnapshot {
  static constexpr std::size_t encoded_bytes_max = std::size_t{256} << 20U;
  std::vector<PersonalAccount> accounts = {};
  friend bool operator==(const PersonalSnapshot&, const PersonalSnapshot&) = default;
};

}  // namespace hearth::home
