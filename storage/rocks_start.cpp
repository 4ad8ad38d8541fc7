#include "storage/rocks_start.hpp"

#include "messages/base/probe.hpp"
#include "storage/key_codec.hpp"
#include "storage/rocks_continuity.hpp"
#include "storage/rocks_staged.hpp"
#include "storage/rocks_status.hpp"
#include "storage/rocks_store.hpp"
#include "storage/rocks_threads.hpp"
#include "storage/value_codec.hpp"

#include <rocksdb/env.h>
#include <rocksdb/write_batch.h>

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace hearth::storage {

namespace {

using rocksdb::DB;
using rocksdb::FileSystem;

const rocksdb::IOOptions io;

FileSystem& files_of(const rocksdb::Options& rocks) {
  return *rocks.env->GetFileSystem();
}

bool exists(FileSystem& files, const std::string& path) {
  return files.FileExists(path, io, nullptr).ok();
}

Error lost(const std::string& folder, const std::string& what) {
  return {ErrorCode::log_lost,
          what + ". The data in " + folder +
              " is incomplete; nothing in it was changed. Keep a copy of the folder, then restore "
              "it from a backup"};
}

/// The lock of the folder, so that the check never reads a log while another process writes it.
/// A folder without lock file is left without.
class FolderLock final {
 public:
  FolderLock(FileSystem& files, const std::string& folder) : files_(files) {
    const auto path = folder + "/LOCK";
    free_ = !exists(files, path) || files.LockFile(path, io, &lock_, nullptr).ok();
  }
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;
  ~FolderLock() {
    if (lock_ != nullptr) {
      files_.UnlockFile(lock_, io, nullptr).PermitUncheckedError();
    }
  }

  [[nodiscard]] bool free() const { return free_; }

 private:
  FileSystem& files_;
  rocksdb::FileLock* lock_ = nullptr;
  bool free_ = false;
};

Error in_use(const std::string& folder) {
  return {ErrorCode::in_use, "another process has the log in " + folder + " open"};
}

Result<void> check_stored_format(DB& db) {
  const auto format = read_payload(db, view(format_key()));
  if (!format) {
    return format.error();
  }
  if (!format.value()) {
    return Error{ErrorCode::log_corrupt, "the log does not say which format it has"};
  }
  return check_format(*format.value());
}

/// Calls `open` with SIGTERM and SIGINT blocked. The first open starts RocksDB's thread pools,
/// which inherit the signal mask and never end. A signal delivered to them would kill a process
/// that later waits for it in order to stop cleanly.
template <class Open>
rocksdb::Status with_stop_signals_blocked(const Open& open) {
  sigset_t blocked;
  sigset_t before;
  ::sigemptyset(&blocked);
  ::sigaddset(&blocked, SIGTERM);
  ::sigaddset(&blocked, SIGINT);
  ::pthread_sigmask(SIG_BLOCK, &blocked, &before);
  auto status = open();
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return status;
}

/// The log as recovery would find it. Writes nothing.
Result<std::unique_ptr<DB>> peek(const rocksdb::Options& rocks, const std::string& folder) {
  DB* opened = nullptr;
  const auto status =
      with_stop_signals_blocked([&] { return DB::OpenForReadOnly(rocks, folder, &opened); });
  HEARTH_PROBE(status.IsPathNotFound(), "log: a file is missing");
  if (status.IsPathNotFound()) {
    return lost(folder, "a file of the log is missing (" + status.ToString() + ")");
  }
  if (!status.ok()) {
    return to_error(status, "cannot read the log in " + folder);
  }
  return std::unique_ptr<DB>(opened);
}

Error not_created(const std::string& folder) {
  return {ErrorCode::not_found,
          "there is no event log in " + folder + "; `hearth node init` makes one"};
}

Error unmarked(const std::string& folder) {
  return {ErrorCode::log_corrupt, "the file `acked` is missing in " + folder +
                                      ": nobody can tell whether the log is complete"};
}

/// `earlier` is the mark from before `db` was opened, where a writer may have raised it since.
/// Errors: as `RocksEventLog::open`.
Result<void> check_against_mark(FileSystem& files, DB& db, const std::string& folder,
                                const std::optional<Result<BatchNumber>>& earlier = {}) {
  const auto found = read_last_batch(db);
  if (!found) {
    return found.error();
  }
  if (!exists(files, folder + "/" + AckedMark::file_name)) {
    return found.value() == 0 ? not_created(folder) : unmarked(folder);
  }
  if (auto known = check_stored_format(db); !known) {
    return known;
  }
  const auto acked = earlier ? *earlier : AckedMark::read(files, folder);
  if (!acked) {
    return acked.error();
  }
  HEARTH_PROBE(found.value() < acked.value(), "log: acknowledged batches are missing");
  if (found.value() < acked.value()) {
    return lost(folder, "batch " + std::to_string(acked.value()) +
                            " was acknowledged, but the log ends with batch " +
                            std::to_string(found.value()));
  }
  return {};
}

Result<void> check_database_exists(FileSystem& files, const std::string& folder) {
  if (!exists(files, folder + "/CURRENT")) {
    const bool was_there = exists(files, folder + "/" + AckedMark::file_name);
    return was_there ? lost(folder, "the database of the log is missing") : not_created(folder);
  }
  return {};
}

Result<void> check_no_gap(DB& db, const std::string& folder) {
  return has_gap(db) ? lost(folder, "batches in the middle of the log are missing")
                     : Result<void>();
}

/// What keeps the log from being opened. Errors: as `RocksEventLog::open`.
Result<void> check_before_open(const rocksdb::Options& rocks, const std::string& folder) {
  auto& files = files_of(rocks);
  if (auto there = check_database_exists(files, folder); !there) {
    return there;
  }
  const FolderLock lock(files, folder);
  if (!lock.free()) {
    return in_use(folder);
  }
  const auto db = peek(rocks, folder);
  const auto marked = db ? check_against_mark(files, *db.value(), folder) : db.error();
  return marked ? check_no_gap(*db.value(), folder) : marked;
}

/// Changes before a writer deletes any file of the database.
std::string manifest_state(FileSystem& files, const std::string& folder) {
  std::string current;
  std::uint64_t bytes = 0;
  rocksdb::ReadFileToString(&files, folder + "/CURRENT", &current).PermitUncheckedError();
  files.GetFileSize(folder + "/" + current.substr(0, current.find('\n')), io, &bytes, nullptr)
      .PermitUncheckedError();
  return current + std::to_string(bytes);
}

/// The outcome means nothing if a writer has changed the manifest meanwhile.
Result<OpenedLog> read_once(const rocksdb::Options& rocks, const RocksOptions& options) {
  auto& files = files_of(rocks);
  const auto& folder = options.folder;
  const auto acked = AckedMark::read(files, folder);
  const auto there = check_database_exists(files, folder);
  auto db = there ? peek(rocks, folder) : there.error();
  if (!db) {
    return db.error();
  }
  auto fit = options.access == LogAccess::read
                 ? check_against_mark(files, *db.value(), folder, acked)
                 : check_stored_format(*db.value());
  fit = fit ? check_no_gap(*db.value(), folder) : fit;
  const auto last = fit ? read_last_batch(*db.value()) : fit.error();
  if (!last) {
    return last.error();
  }
  return OpenedLog{nullptr, nullptr, std::move(db.value()), nullptr, last.value()};
}

Result<std::unique_ptr<DB>> open_database(const rocksdb::Options& rocks,
                                          const std::string& folder) {
  DB* opened = nullptr;
  const auto status = with_stop_signals_blocked([&] { return DB::Open(rocks, folder, &opened); });
  if (!status.ok()) {
    return to_error(status, "cannot open the log in " + folder);
  }
  return std::unique_ptr<DB>(opened);
}

Result<void> write_format(DB& db) {
  const auto key = format_key();
  const auto payload = encode_format(log_format);
  const auto header = value_header(view(key), payload);
  rocksdb::WriteOptions how;
  how.sync = true;
  const std::string value(std::string(header.begin(), header.end()) +
                          slice(BytesView(payload)).ToString());
  return to_result(db.Put(how, slice(view(key)), value), "cannot write a new log");
}

/// Whether a log may be made in `folder`; a creation that never ended is in nobody's way.
Result<void> check_before_create(const rocksdb::Options& rocks, const std::string& folder) {
  const auto opens = check_before_open(rocks, folder);
  if (!opens && opens.error().code == ErrorCode::not_found) {
    return {};
  }
  if (!opens && opens.error().code == ErrorCode::in_use) {
    return opens;
  }
  return Error{ErrorCode::already_exists, "there is an event log in " + folder + " already"};
}

}  // namespace

Result<void> create_log(const RocksOptions& options) {
  const auto threads = options.has_own_threads ? env_with_own_threads() : nullptr;
  auto rocks = rocks_options(options);
  rocks.env = threads ? threads.get() : rocks.env;
  if (auto allowed = check_before_create(rocks, options.folder); !allowed) {
    return allowed;
  }
  rocks.create_if_missing = true;
  const auto db = open_database(rocks, options.folder);
  if (!db) {
    return db.error();
  }
  if (auto written = write_format(*db.value()); !written) {
    return written;
  }
  // Last: with the mark there, the log is whole.
  return AckedMark::create(files_of(rocks), options.folder);
}

Result<OpenedLog> open_log(const RocksOptions& options) {
  const auto threads = options.has_own_threads ? env_with_own_threads() : nullptr;
  auto rocks = rocks_options(options);
  rocks.env = threads ? threads.get() : rocks.env;
  if (auto fit = check_before_open(rocks, options.folder); !fit) {
    return fit.error();
  }
  auto env = std::make_unique<StagingEnv>(rocks.env);
  rocks.env = env.get();
  auto db = open_database(rocks, options.folder);
  if (!db) {
    return db.error();
  }
  if (auto done = to_result(forget_staged(*env, options.folder), "cannot open the log"); !done) {
    return done.error();
  }
  auto mark = AckedMark::open(files_of(rocks), options.folder);
  if (!mark) {
    return mark.error();
  }
  const auto last = read_last_batch(*db.value());
  if (!last) {
    return last.error();
  }
  if (last.value() > mark.value()->number()) {
    HEARTH_PROBE(true, "log: recovery keeps more than was acknowledged");
    // Recovery kept more than was acknowledged. Actors begin from it, so from now on it counts.
    if (auto raised = mark.value()->set(last.value()); !raised) {
      return raised.error();
    }
  }
  return OpenedLog{threads, std::move(env), std::move(db.value()), std::move(mark.value()),
                   last.value()};
}

Result<OpenedLog> read_log(const RocksOptions& options) {
  constexpr int attempts_max = 50;
  const auto threads = options.has_own_threads ? env_with_own_threads() : nullptr;
  auto rocks = rocks_options(options);
  rocks.env = threads ? threads.get() : rocks.env;
  rocks.max_open_files = -1;  // All tables are opened at once, so a writer may delete them later.
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    const auto before = manifest_state(files_of(rocks), options.folder);
    auto opened = read_once(rocks, options);
    if (manifest_state(files_of(rocks), options.folder) == before) {
      if (opened) {
        opened.value().threads = threads;
      }
      return opened;
    }
  }
  return Error{ErrorCode::overloaded,
               "the log in " + options.folder + " changes too fast to be read: try again later"};
}

}  // namespace hearth::storage
