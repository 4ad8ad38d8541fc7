#pragma once

#include "actors/library/marks/known_items.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <optional>

namespace hearth::home {

/// EarlierRelinks judges the relinks that releases before 0.6 recorded without their kind. It takes
/// the former files from the records that the catalogue's log still has. Where those do not show an
/// upgrade, the relink counts as a guess.
class EarlierRelinks {
 public:
  /// All three must outlive it. `known` gets the former files, so that their ids lead to heirs.
  EarlierRelinks(const storage::LogReader& log, const CatalogueStore& store, KnownItems& known)
      : log_(log), store_(store), known_(known) {}

  /// A `PersonalLog::Migration`. `data` is that of the record's account.
  bool migrate(PersonalChanged& event, const PersonalData& data);

 private:
  [[nodiscard]] std::optional<CatalogueEntry> describe(const ItemId& id);
  [[nodiscard]] RelinkKind judge(const ItemId& from, const ItemId& to);

  const storage::LogReader& log_;
  const CatalogueStore& store_;
  KnownItems& known_;
  /// The deleted files, and the overwritten ones under the ids that they were given then.
  std::optional<CatalogueStore> former_;
};

}  // namespace hearth::home
