#include "nodes/home/backup/home_log.hpp"

#include <future>
#include <utility>

namespace hearth::backup {

storage::RocksOptions home_log_options(const std::filesystem::path& data,
                                       storage::LogAccess access) {
  return {.folder = (data / "log").string(),
          .write_buffer_bytes = std::size_t{4} << 20U,
          .cache_bytes = std::size_t{1} << 20U,
          .has_own_threads = true,
          .access = access};
}

Result<std::unique_ptr<HomeLog>> HomeLog::open(const std::filesystem::path& data,
                                               storage::LogAccess access) {
  auto opened = std::make_unique<HomeLog>();
  HEARTH_TRY_VALUE(log,
                   storage::RocksEventLog::open(home_log_options(data, access), opened->commits_));
  opened->log_ = std::move(log);
  return opened;
}

Result<void> HomeLog::check_records(storage::StreamId stream) const {
  HEARTH_TRY_VALUE(snapshot, log_->snapshot(stream));
  return log_->replay(stream, snapshot ? snapshot->sequence : 0,
                      [](storage::Sequence, BytesView) { return Result<void>(); });
}

Result<void> HomeLog::append(storage::Append append) {
  HEARTH_TRY_VALUE(last, log_->last_sequence(append.stream));
  append.expected = last;
  const auto done = std::make_shared<std::promise<Result<void>>>();
  log_->commit({log_->last_batch() + 1, {std::move(append)}},
               [done](Result<void> outcome) { done->set_value(std::move(outcome)); });
  return done->get_future().get();
}

}  // namespace hearth::backup
