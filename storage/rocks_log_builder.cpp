#include "storage/rocks_log_builder.hpp"

#include "messages/base/result.hpp"
#include "storage/key_codec.hpp"
#include "storage/rocks_start.hpp"
#include "storage/rocks_status.hpp"
#include "storage/rocks_store.hpp"
#include "storage/value_codec.hpp"

#include <string>
#include <utility>

namespace hearth::storage {

struct LogBuilder::State {
  OpenedLog log;

  [[nodiscard]] Result<void> write(std::string_view key, std::string_view value) const {
    rocksdb::WriteOptions how;
    how.disableWAL = true;
    return to_result(log.db->Put(how, slice(key), slice(value)), "cannot write a new log");
  }
};

LogBuilder::LogBuilder(std::unique_ptr<State> state) : state_(std::move(state)) {}

LogBuilder::~LogBuilder() = default;

Result<std::unique_ptr<LogBuilder>> LogBuilder::create(const RocksOptions& options) {
  HEARTH_TRY(create_log(options));
  HEARTH_TRY_VALUE(opened, open_log(options));
  return std::unique_ptr<LogBuilder>(
      new LogBuilder(std::make_unique<State>(State{std::move(opened)})));
}

Result<void> LogBuilder::put(std::string_view key, BytesView value) {
  if (!stream_of(key) || key.size() > key_prefix_bytes + row_key_bytes_max) {
    return Error{ErrorCode::log_corrupt, "a key belongs to no stream"};
  }
  const auto stored = view_of(slice(value));
  HEARTH_TRY(open_value(key, stored));
  return state_->write(key, stored);
}

Result<void> LogBuilder::finish(BatchNumber last) {
  const auto key = last_batch_key();
  const auto payload = encode_batch_number(last);
  const auto header = value_header(view(key), payload);
  std::string value(header.data(), header.size());
  value.append(view_of(slice(BytesView(payload))));
  HEARTH_TRY(state_->write(view(key), value));
  HEARTH_TRY(to_result(state_->log.db->Flush({}), "cannot write a new log"));
  return state_->log.mark->set(last);
}

}  // namespace hearth::storage
