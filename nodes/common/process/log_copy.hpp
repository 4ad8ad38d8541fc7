#pragma once
// The log of a directory that runs, as it was at one moment, for commands that read much of it: the
// directory links its files, and has nothing to do with what becomes of them.

#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <filesystem>
#include <memory>

namespace hearth::cli {

/// In the folder `export` of the data folder, for as long as this lives. Threads: one at a time;
/// blocks.
class LogCopy final {
 public:
  /// Has the directory in `data` make one; what a killed command left is deleted first.
  /// Errors: `unreachable` (it does not run), `in_use` (another command has one), `timed_out`, and
  /// those of `RocksEventLog::copy_to` and `open`.
  [[nodiscard]] static Result<std::unique_ptr<LogCopy>> order(const std::filesystem::path& data);
  LogCopy(const LogCopy&) = delete;
  LogCopy& operator=(const LogCopy&) = delete;
  ~LogCopy();

  [[nodiscard]] const storage::EventLog& log() const;

  /// Deletes what a killed command left: it keeps rows that have been deleted since.
  static void clear_left_over(const std::filesystem::path& data);

  /// Where the directory in `data` has to make it.
  [[nodiscard]] static std::filesystem::path path_in(const std::filesystem::path& data);

 private:
  struct State;
  explicit LogCopy(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
