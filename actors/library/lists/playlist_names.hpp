#pragma once

#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/smart_rules.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// Identifies a smart playlist to evaluate, or a plain playlist that smart rules refer to.
struct SmartQuery {
  ItemId id;
  std::string rules;  ///< Empty for a plain playlist.
  /// Whose ratings and plays the rules read: the playlist's owner, or whoever opens a smart file.
  AccountId account;
  bool is_file = false;

  /// Whose library and playlists the rules use. For a smart playlist file, it is the home's owner.
  [[nodiscard]] AccountId author() const {
    return is_file && !rules.empty() ? AccountId{} : account;
  }
};

[[nodiscard]] SmartQuery smart_file_query(const StoredEntry& file, const AccountId& reader);

/// PlaylistNames finds the playlists that smart rules refer to. It is valid until a playlist is
/// created, renamed or deleted, or the library changes.
class PlaylistNames {
 public:
  explicit PlaylistNames(const LibraryItems& whole);

  /// Returns the best matches for `reference` among all that `from`'s author sees: own playlists,
  /// shared ones and playlist files. The result does not depend on the account of `view`.
  [[nodiscard]] std::vector<SmartQuery> find(const LibraryView& view, const SmartQuery& from,
                                             const SmartReference& reference) const;

 private:
  struct Named {
    ItemId id;
    AccountId owner;
    Slot file = no_slot;
  };

  /// All playlists, each under its id and under its name with case and accents removed.
  std::multimap<std::string, Named> by_name_;
};

}  // namespace hearth::home
