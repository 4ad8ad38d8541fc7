#pragma once
// The events of the stream "personal". Only `encode_record` and `decode_record` know how they are
// stored.

#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <variant>
#include <vector>

namespace hearth::home {

/// A caller's change had no effect. Its id is still remembered, and the revision rises.
struct NothingChanged {
  friend bool operator==(const NothingChanged&, const NothingChanged&) = default;
};

/// These items, at least one, have these marks now.
struct MarksReplaced {
  std::vector<MarkedItem> marks = {};
  /// Replaces that of its former item, or without heirs removes it.
  Succession succession = {};
  friend bool operator==(const MarksReplaced&, const MarksReplaced&) = default;
};

/// These marks, at least one, are merged into the account's. The higher play count stays.
struct MarksImported {
  std::vector<MarkedItem> marks = {};
  friend bool operator==(const MarksImported&, const MarksImported&) = default;
};

/// What the account has recorded about some items, at least one, now belongs to others.
struct ItemsRelinked {
  std::vector<Relink> relinks = {};
  friend bool operator==(const ItemsRelinked&, const ItemsRelinked&) = default;
};

struct LanguagesSet {
  Languages languages = {};
  friend bool operator==(const LanguagesSet&, const LanguagesSet&) = default;
};

/// The home has rewritten a playlist because files changed. One without items is removed.
struct PlaylistFollowed {
  Playlist playlist = {};
  friend bool operator==(const PlaylistFollowed&, const PlaylistFollowed&) = default;
};

/// The steps in `PersonalChanged::forgotten`, at least one, leave the history.
struct HistoryForgotten {
  friend bool operator==(const HistoryForgotten&, const HistoryForgotten&) = default;
};

/// All that the account has stored is gone.
struct AccountErased {
  friend bool operator==(const AccountErased&, const AccountErased&) = default;
};

/// A command that is logged as it is, and changes the marks of its `item`.
template <class Event>
concept LoggedMark = OneOf<Event, AddFavourite, RemoveFavourite, CountPlay, SetPosition>;

/// A command that is logged as it is. Any other is logged as its effect, such as `MarksReplaced`.
template <class Event>
concept LoggedCommand =
    LoggedMark<Event> || PlaylistCommand<Event> || OneOf<Event, CreatePlaylist, SaveQueue>;

struct PersonalEvent
    : std::variant<NothingChanged, AddFavourite, RemoveFavourite, CountPlay, SetPosition,
                   CreatePlaylist, EditPlaylist, ReplaceEntries, AppendEntries, DeletePlaylist,
                   SaveQueue, MarksReplaced, MarksImported, ItemsRelinked, LanguagesSet,
                   PlaylistFollowed, HistoryForgotten, AccountErased> {
  using variant::variant;
  HEARTH_DECLARE_SPECIAL_MEMBERS(PersonalEvent);
};

/// PersonalChanged is a record of the stream "personal": one event, and what every event may have.
struct PersonalChanged {
  AccountId account = {};  ///< Zero: the home's owner.
  std::int64_t at_ms = 0;
  PersonalEvent what = {};
  ChangeId id = {};             ///< Of the caller's change. The home's own events may have none.
  std::int64_t made_at_ms = 0;  ///< That of the caller's change. Only a `LoggedCommand` keeps it.
  std::vector<ChangeStamp> stamps = {};
  HistoryEntry noted = {};  ///< What it adds to the history, unless its step has no id.
  std::vector<ChangeId> forgotten = {};  ///< The steps that it removes from the history.
  /// The stored form can combine several events, which then count as one change. No release writes
  /// such a record, but reading one loses nothing: these are the events after the first.
  std::vector<PersonalEvent> further = {};

  /// Null if it is another event.
  template <class Event>
  [[nodiscard]] const Event* as() const {
    return std::get_if<Event>(&what);
  }
  template <class... Events>
  [[nodiscard]] bool is() const {
    return (std::holds_alternative<Events>(what) || ...);
  }

  friend bool operator==(const PersonalChanged&, const PersonalChanged&) = default;
};

/// Returns `MarksReplaced`, or without any marks `NothingChanged`.
[[nodiscard]] PersonalEvent event_for_marks(std::vector<MarkedItem> marks);

[[nodiscard]] Bytes encode_record(const PersonalChanged& event);
/// Error: `message_malformed`.
[[nodiscard]] Result<PersonalChanged> decode_record(BytesView bytes);

}  // namespace hearth::home
