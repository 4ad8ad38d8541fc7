#pragma once

#include "storage/rocks_acked_mark.hpp"
#include "storage/rocks_event_log.hpp"

#include <rocksdb/db.h>

#include <memory>

namespace hearth::storage {

/// A log whose database and mark agree.
struct OpenedLog {
  std::shared_ptr<rocksdb::Env> threads;  ///< Below `env`, if the log has threads of its own.
  std::unique_ptr<rocksdb::Env> env;      ///< Of `db`, which it outlives.
  std::unique_ptr<rocksdb::DB> db;
  std::unique_ptr<AckedMark> mark;  ///< Null if the log is only read.
  BatchNumber last_batch = 0;
};

/// See `RocksEventLog::create`.
Result<void> create_log(const RocksOptions& options);

/// See `RocksEventLog::open`.
Result<OpenedLog> open_log(const RocksOptions& options);

/// Likewise, for `LogAccess::read` and `LogAccess::salvage`.
Result<OpenedLog> read_log(const RocksOptions& options);

}  // namespace hearth::storage
