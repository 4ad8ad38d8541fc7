#pragma once

#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::home {

/// A record of the stream "personal".
struct PersonalChanged {
  AccountId account = {};  ///< Zero: the home's owner.
  std::int64_t at_ms = 0;
  /// A record with one of the fields below unmarks the id zero, which no item has.
  PersonalChange change = {};
  std::vector<MarkedItem> imported = {};
  std::vector<Relink> relinks = {};
  std::vector<MarkedItem> replaced = {};  ///< These items have these marks now.
  std::optional<Languages> languages = {};
  bool erases = false;     ///< All that the account has stored.
  Playlist followed = {};  ///< Replaces the playlist with its id, or without items removes it.
  std::vector<ChangeStamp> stamps = {};
  /// Replaces that of its former item, or without heirs removes it. It comes with `replaced`.
  Succession succession = {};
  HistoryEntry noted = {};  ///< What it adds to the history, unless its step has no id.
  std::vector<ChangeId> forgotten = {};  ///< The steps that it removes from the history.
  friend bool operator==(const PersonalChanged&, const PersonalChanged&) = default;
};

/// The `change` of a record whose meaning is in its other fields. Every release can read it, and it
/// does nothing, because it unmarks the id zero. `id` is that of the caller's change, if any.
[[nodiscard]] inline PersonalChange neutral_change(const ChangeId& id = {}) {
  return {RemoveFavourite{}, id};
}

[[nodiscard]] Bytes encode_record(const PersonalChanged& event);
/// Error: `message_malformed`.
[[nodiscard]] Result<PersonalChanged> decode_record(BytesView bytes);

}  // namespace hearth::home
