#include "nodes/common/process/log_copy.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/replication/operator_messages.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/support/files/commit_thread.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/order_socket.hpp"
#include "storage/rocks_event_log.hpp"

#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>

namespace hearth::cli {

namespace {

namespace fs = std::filesystem;

/// For a disk that is busy.
constexpr Millis patience{60'000};

Result<void> give_order_to_copy(const fs::path& data) {
  const auto order = encode(replication::OperatorOrder{replication::CopyLog{}});
  const auto said =
      give_order(data / OperatorSocket::name,
                 {reinterpret_cast<const char*>(order.data()), order.size()}, patience);
  if (!said) {
    return Error{
        said.error().code == ErrorCode::timed_out ? ErrorCode::timed_out : ErrorCode::unreachable,
        "no directory runs in " + data.string() + ": " + said.error().detail};
  }
  const auto answer = decode<replication::OperatorAnswer>(
      {reinterpret_cast<const std::uint8_t*>(said.value().data()), said.value().size()});
  if (!answer) {
    return answer.error();
  }
  const auto* error = std::get_if<Error>(&answer.value().what);
  return error == nullptr ? Result<void>() : *error;
}

/// Also what the directory had begun: until it is whole, RocksDB gives it another name.
Result<void> delete_copy(const fs::path& path) {
  for (const auto& each : {path, fs::path(path.string() + ".tmp")}) {
    std::error_code error;
    fs::remove_all(each, error);
    if (error) {
      return file_error(error.value(), each, "cannot delete");
    }
  }
  return {};
}

}  // namespace

struct LogCopy::State {
  std::unique_ptr<DataFolder> folder;
  CommitThread commits;  // outlives the log
  std::unique_ptr<storage::RocksEventLog> log;
};

LogCopy::LogCopy(std::unique_ptr<State> state) : state_(std::move(state)) {}

LogCopy::~LogCopy() {
  state_->log.reset();
  static_cast<void>(delete_copy(state_->folder->path() / "log"));  // The next one tries again.
}

void LogCopy::clear_left_over(const fs::path& data) {
  if (const auto path = path_in(data); !is_in_use(path.parent_path())) {
    static_cast<void>(delete_copy(path));
  }
}

fs::path LogCopy::path_in(const fs::path& data) {
  return data / "export" / "log";
}

Result<std::unique_ptr<LogCopy>> LogCopy::order(const fs::path& data) {
  const auto path = path_in(data);
  auto folder = DataFolder::open(path.parent_path(), "export");
  if (!folder) {
    return folder.error();
  }
  auto copy = std::unique_ptr<LogCopy>(new LogCopy(std::make_unique<State>()));
  auto& state = *copy->state_;
  state.folder = std::move(folder.value());
  auto made = delete_copy(path);
  made = made ? give_order_to_copy(data) : made;
  if (!made) {
    return made.error();
  }
  auto log = storage::RocksEventLog::open({path.string()}, state.commits);
  if (!log) {
    return log.error();
  }
  state.log = std::move(log.value());
  return copy;
}

const storage::EventLog& LogCopy::log() const {
  return *state_->log;
}

}  // namespace hearth::cli
