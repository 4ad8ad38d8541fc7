#pragma once
// The event log on RocksDB: one database for all streams of a node, and beside it the mark of what
// was acknowledged (rocks_acked_mark.hpp). docs/dev/formats/event_log.md has the bytes.

#include "storage/commit_engine.hpp"
#include "storage/event_log.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace rocksdb {
class Env;
}

namespace hearth::storage {

enum class LogAccess : std::uint8_t {
  write,
  /// The log as it is at one moment, even if another writer has it open. Nothing is locked or
  /// written: commits succeed and are discarded, so no change that counts may depend on one.
  read,
  /// Likewise, for a log that may lack acknowledged batches at its end.
  salvage,
};

struct RocksOptions {
  std::string folder;  ///< Of the log alone.
  rocksdb::Env* env =
      nullptr;  ///< Files and clock; null: the operating system's. Outlives the log.

  /// Memory of a log that is in use: three of these buffers at most, and a cache of what is read;
  /// 0: nothing is cached.
  std::size_t write_buffer_bytes = std::size_t{20} << 20U;
  std::size_t cache_bytes = std::size_t{16} << 20U;
  /// So many flushed buffers start a compaction, which rewrites most of the log. Each of them slows
  /// reading down until then.
  int tables_before_compaction = 12;

  /// Flushes and compactions run on threads that end with the log. Otherwise they run on RocksDB's
  /// global pool, which lives as long as the process. Only without `env`.
  bool has_own_threads = false;

  LogAccess access = LogAccess::write;

  /// Whether files take their room in advance: about a write buffer for the write-ahead log.
  bool may_preallocate = true;
};

/// Threads: as EventLog. Engines may hold on to steps: the folder is free for another `open` when
/// both the log and its engine are gone.
class RocksEventLog final : public EventLog {
 public:
  /// Makes a new, empty log. Creates the folder, not the one above it.
  ///
  /// Errors: `already_exists`, `in_use`, `disk_full`, `disk_failed`.
  static Result<void> create(const RocksOptions& options);

  /// Opens the log that `create` made. It is read first without touching a file; where anything
  /// is wrong, all evidence stays as it was found. `engine` outlives the last commit.
  ///
  /// Errors: `not_found` (no log there, or its creation never ended), `in_use`, `log_lost` (what
  /// was acknowledged is missing), `log_corrupt`, `format_newer`, `disk_full`, `disk_failed`.
  static Result<std::unique_ptr<RocksEventLog>> open(const RocksOptions& options,
                                                     CommitEngine& engine);

  ~RocksEventLog() override;

  void commit(Batch batch, Done done) override;
  [[nodiscard]] BatchNumber last_batch() const override;
  [[nodiscard]] Result<Sequence> last_sequence(StreamId stream) const override;
  Result<void> replay(StreamId stream, Sequence after, const Visitor& visit) const override;
  [[nodiscard]] Result<std::optional<Snapshot>> snapshot(StreamId stream) const override;
  [[nodiscard]] Result<std::optional<Bytes>> row(StreamId stream,
                                                 std::string_view key) const override;
  Result<void> rows(StreamId stream, std::string_view prefix,
                    const RowVisitor& visit) const override;
  Result<void> streams(const std::function<void(StreamId)>& visit) const override;
  [[nodiscard]] std::unique_ptr<FrozenRows> freeze(StreamId stream) const override;

  /// Deletes files until none has what was deleted, or written over, before. Blocks, for minutes
  /// where there is much, and commits go on beside it; ends early once `cancelled` is true, from
  /// whatever thread. Needs room for the largest part of the log twice.
  /// Errors: `log_corrupt`, `disk_full`, `disk_failed`, also where it was cancelled.
  Result<void> purge(std::atomic<bool>& cancelled);

  /// Makes `folder`, which is not there, a log of its own with all that is acknowledged now, maybe
  /// a little more. Blocks while tables are linked and the rest is copied, at most three buffers;
  /// commits go on beside it. Until the copy is deleted it keeps the room of what is deleted here.
  /// Errors: `disk_full`, `disk_failed`; what there is of the copy then has to be deleted.
  Result<void> copy_to(const std::string& folder) const;

  /// Visits the keys and values of `stream`, or of all streams, as they are stored, for a
  /// `LogBuilder`. Errors: `log_corrupt`, `format_newer`, `disk_failed`, or what `visit` returned.
  Result<void> visit_stored(std::optional<StreamId> stream, const RowVisitor& visit) const;

 private:
  class Core;
  RocksEventLog(std::shared_ptr<Core> core, CommitEngine& engine);

  std::shared_ptr<Core> core_;  // shared with steps that an engine has not run yet
  CommitEngine& engine_;
};

}  // namespace hearth::storage
