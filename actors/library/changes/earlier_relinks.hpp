#pragma once

#include "actors/library/marks/known_items.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <optional>

namespace hearth::home {

/// EarlierRelinks migrates log records from before release 0.6, which moved user data to a
/// replacement file without saying whether that was a better copy (`upgrade`) or only a similar
/// file (`guess`). It decides that from the old files' metadata in the catalogue's log.
class EarlierRelinks {
 public:
  /// Prepares to migrate old records. The metadata of the files that they replaced is copied from
  /// the catalogue's `log` to `known`, so that their ids resolve. The arguments must outlive this.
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
  /// Metadata of deleted files, and of overwritten ones under `overwritten_id`. Loaded on demand.
  std::optional<CatalogueStore> former_;
};

}  // namespace hearth::home
