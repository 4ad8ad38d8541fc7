#pragma once

#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/smart_rules.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// A smart playlist, or another one that rules name.
struct SmartQuery {
  ItemId id;
  std::string rules;  ///< Empty: it has entries instead.
  /// Whose marks the rules read: the playlist's owner, or for a file whoever opens it.
  AccountId account;
  bool is_file = false;

  /// Whose library and playlists it refers to. The rules in a file are the home owner's.
  [[nodiscard]] AccountId author() const {
    return is_file && !rules.empty() ? AccountId{} : account;
  }
};

/// The query of a smart playlist file that `reader` opens.
[[nodiscard]] SmartQuery smart_file_query(const StoredEntry& file, const AccountId& reader);

/// PlaylistNames finds the playlists that rules name. It is valid until a playlist is created,
/// renamed or deleted, or the library changes.
class PlaylistNames {
 public:
  /// `whole` has the whole library.
  explicit PlaylistNames(const LibraryItems& whole);

  /// Those of the author's playlists and files that fit best. The result does not depend on whose
  /// `view` is.
  [[nodiscard]] std::vector<SmartQuery> find(const LibraryView& view, const SmartQuery& from,
                                             const SmartReference& reference) const;

 private:
  struct Named {
    ItemId id;
    AccountId owner;
    Slot file = no_slot;
  };

  std::multimap<std::string, Named> by_name_;  ///< By each folded name, and by its id.
};

}  // namespace hearth::home
