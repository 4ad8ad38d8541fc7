#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/entries/catalogue_store.hpp"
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
///
/// After each append, the stored rows describe the catalogue as it is after the append's last
/// event. At startup, call either `catch_up` or `recover`. If `catch_up` fails, it may have applied
/// some events, so empty the catalogue before calling `recover`. Then call `record` for all new
/// events, and store its appends in order, because the log counts their sequence numbers itself.
class CatalogueLog {
 public:
  static constexpr storage::StreamId stream{1};

  /// A position in the log. The checksum detects a log that was restored from backup and diverged.
  struct Position {
    storage::Sequence sequence = 0;  ///< The number of a log record, or zero if unknown.
    std::uint32_t record_checksum = 0;
    friend bool operator==(const Position&, const Position&) = default;
  };

  /// Old events are trimmed from the log once `trim_after` more have been recorded.
  explicit CatalogueLog(std::uint64_t trim_after) : trim_after_(trim_after) {}

  /// Loads the log into an empty `catalogue`. Fails if it is unreadable or from a newer release.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, CatalogueMachine& catalogue);
  /// A faster `recover` for a `catalogue` that was loaded from a cache made at `position`: applies
  /// the later events, which stay pending for `take_changes`. Returns false if the log is damaged,
  /// lacks `position`, or has rows for other items (checked only up to 20,000 entries).
  [[nodiscard]] bool catch_up(const storage::LogReader& log, const Position& position,
                              CatalogueMachine& catalogue);
  [[nodiscard]] Position position() const { return position_; }
  /// Builds the append for `events` (at least one), which have already made `changes` in `store`.
  [[nodiscard]] storage::Append record(const std::vector<CatalogueEvent>& events,
                                       const CatalogueStore& store, const StoreChanges& changes);

 private:
  Result<void> recover_without_rows(const storage::LogReader& log,
                                    const storage::Snapshot& snapshot, CatalogueMachine& catalogue);
  void write_all_rows(const CatalogueStore& store, storage::Append& append);

  std::uint64_t trim_after_;
  storage::Sequence sequence_ = 0;
  Position position_;
  /// The log position of the last marker that says the stored rows hold the whole catalogue, or 0.
  storage::Sequence marker_at_ = 0;
  /// The keys of stale rows, left by an interrupted conversion of an older log to rows.
  std::set<std::string> leftovers_;
};

}  // namespace hearth::home
