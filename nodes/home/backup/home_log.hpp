#pragma once

#include "nodes/common/support/files/commit_thread.hpp"
#include "storage/rocks_event_log.hpp"

#include <filesystem>
#include <memory>

namespace hearth::backup {

/// The streams of a home's log.
inline constexpr storage::StreamId catalogue_stream{1};
inline constexpr storage::StreamId trust_stream{2};
inline constexpr storage::StreamId personal_stream{3};
inline constexpr storage::StreamId access_stream{4};

[[nodiscard]] storage::RocksOptions home_log_options(const std::filesystem::path& data,
                                                     storage::LogAccess access);

/// HomeLog is the log in a home's data folder, opened apart from the home. Its calls block.
class HomeLog final {
 public:
  /// Errors: those of `RocksEventLog::open`.
  [[nodiscard]] static Result<std::unique_ptr<HomeLog>> open(const std::filesystem::path& data,
                                                             storage::LogAccess access);

  [[nodiscard]] const storage::RocksEventLog& log() const { return *log_; }

  /// Whether the snapshot of `stream` and the records after it are all there and undamaged.
  [[nodiscard]] Result<void> check_records(storage::StreamId stream) const;

  /// Makes `append` durable. It need not know where its stream stands.
  [[nodiscard]] Result<void> append(storage::Append append);

 private:
  CommitThread commits_;  ///< Outlives the log.
  std::unique_ptr<storage::RocksEventLog> log_;
};

}  // namespace hearth::backup
