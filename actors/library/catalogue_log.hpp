#pragma once

#include "actors/library/catalogue_machine.hpp"
#include "actors/library/catalogue_store.hpp"
#include "storage/event_log.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {

/// CatalogueLog persists the stream "catalogue". Each append carries its events and the projection
/// rows that they changed, so a restart reads only rows and old events can be trimmed. A log that
/// has a whole-catalogue snapshot or no rows is converted by its next append. The stored form is
/// in docs/dev/formats/catalogue_rows.md.
class CatalogueLog {
 public:
  static constexpr storage::StreamId stream{1};

  /// The log is trimmed after every `trim_after` events.
  explicit CatalogueLog(std::uint64_t trim_after) : trim_after_(trim_after) {}

  /// Fills an empty `catalogue`. Errors: those of the log and of the codecs, `format_newer`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, CatalogueMachine& catalogue);
  /// Precondition: `events` is not empty, and applying it to `store` made `changes`.
  [[nodiscard]] storage::Append record(const std::vector<CatalogueEvent>& events,
                                       const CatalogueStore& store, const StoreChanges& changes);

 private:
  Result<void> recover_without_rows(const storage::LogReader& log,
                                    const storage::Snapshot& snapshot, CatalogueMachine& catalogue);
  void write_all_rows(const CatalogueStore& store, storage::Append& append);

  std::uint64_t trim_after_;
  storage::Sequence sequence_ = 0;
  storage::Sequence marker_at_ = 0;  ///< Zero: the log has no valid rows yet.
  std::set<std::string> leftovers_;  ///< The row keys that an interrupted conversion wrote.
};

}  // namespace hearth::home
