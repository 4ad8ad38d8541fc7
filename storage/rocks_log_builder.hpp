#pragma once

#include "storage/rocks_event_log.hpp"

#include <memory>
#include <string_view>

namespace hearth::storage {

/// LogBuilder makes a new log from whole streams that `RocksEventLog::visit_stored` has shown. What
/// it leaves behind without a successful `finish` must be deleted. Threads: one at a time.
class LogBuilder final {
 public:
  /// Errors: those of `RocksEventLog::create`.
  [[nodiscard]] static Result<std::unique_ptr<LogBuilder>> create(const RocksOptions& options);
  LogBuilder(const LogBuilder&) = delete;
  LogBuilder& operator=(const LogBuilder&) = delete;
  ~LogBuilder();

  /// Errors: `log_corrupt` (the pair is of no stream, or its checksum is wrong), `format_newer`,
  /// `disk_full`, `disk_failed`.
  [[nodiscard]] Result<void> put(std::string_view key, BytesView value);

  /// Makes the log durable, with `last` as its last batch. Errors: `disk_full`, `disk_failed`.
  [[nodiscard]] Result<void> finish(BatchNumber last);

 private:
  struct State;
  explicit LogBuilder(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace hearth::storage
