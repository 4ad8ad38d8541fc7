#pragma once

#include "actors/library/marks/known_items.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <optional>

namespace hearth::home {

/// EarlierRelinks fills in the `RelinkKind` that releases before 0.6 did not record when they moved
/// an account's data from a replaced file to its successor. It reads the replaced files from the
/// catalogue's log. The kind is `upgrade` if they prove one, and otherwise `guess`.
class EarlierRelinks {
 public:
  /// The arguments must outlive this. `known` gets the replaced files, so their ids still resolve.
  EarlierRelinks(const storage::LogReader& log, const CatalogueStore& store, KnownItems& known)
      : log_(log), store_(store), known_(known) {}

  /// Rewrites an old record, and returns whether it did. `data` belongs to the record's account.
  bool migrate(PersonalChanged& event, const PersonalData& data);

 private:
  [[nodiscard]] std::optional<CatalogueEntry> describe(const ItemId& id);
  [[nodiscard]] RelinkKind judge(const ItemId& from, const ItemId& to);

  const storage::LogReader& log_;
  const CatalogueStore& store_;
  KnownItems& known_;
  /// The deleted files, and the old contents of overwritten files under their `overwritten_id`.
  std::optional<CatalogueStore> former_;
};

}  // namespace hearth::home
