#include "nodes/home/backup/backup_file.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "storage/crc32c.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <optional>
#include <sys/stat.h>
#include <system_error>
#include <utility>
#include <zlib.h>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::uint8_t, 8> backup_magic{'H', 'E', 'A', 'R', 'T', 'H', 'B', 'K'};
constexpr std::uint32_t backup_version = 1;
constexpr std::size_t entry_head_bytes = 9;
constexpr std::size_t header_fields_bytes = NodeId::size + 24;
constexpr std::size_t frame_bytes_full = std::size_t{256} << 10U;
constexpr std::size_t entry_key_bytes_max = limits::path_bytes_max;
/// A snapshot of 256 MiB is one value.
constexpr std::size_t stored_value_bytes_max = std::size_t{257} << 20U;
constexpr std::size_t header_frame_bytes_max = 2 * entry_key_bytes_max;
constexpr std::size_t frame_bytes_max = std::size_t{258} << 20U;

Error malformed_backup(std::string why) {
  return {ErrorCode::message_malformed, std::move(why)};
}

Error backup_cancelled() {
  return {ErrorCode::stopping, "the home is stopping"};
}

template <class Int>
void append_le(Bytes& to, Int value) {
  to.resize(to.size() + sizeof(Int));
  put_le(&to[to.size() - sizeof(Int)], value);
}

Bytes encode_header(const BackupHeader& header) {
  Bytes bytes(header.home.bytes.begin(), header.home.bytes.end());
  append_le<std::int64_t>(bytes, header.made_at.time_since_epoch().count());
  append_le<std::uint64_t>(bytes, header.last_batch);
  append_le<std::int64_t>(bytes, header.folder_since.time_since_epoch().count());
  return bytes;
}

/// Precondition: `visit_entries` has given the entry.
BackupHeader decode_header(const BackupEntry& entry) {
  const auto time_at = [&entry](std::size_t at) {
    constexpr std::int64_t year_2200 = 7'258'118'400'000;
    const auto millis = get_le<std::int64_t>(&entry.value[NodeId::size + at]);
    return WallTime(Millis(std::clamp<std::int64_t>(millis, 0, year_2200)));
  };
  BackupHeader header{{},
                      time_at(0),
                      get_le<std::uint64_t>(&entry.value[NodeId::size + 8]),
                      time_at(16),
                      std::string(entry.key)};
  std::copy_n(entry.value.begin(), NodeId::size, header.home.bytes.begin());
  return header;
}

bool may_have_value(EntryKind kind, std::uint64_t bytes) {
  switch (kind) {
    case EntryKind::header: return bytes == header_fields_bytes;
    case EntryKind::file: return bytes <= home_file_bytes_max;
    case EntryKind::stored: return bytes <= stored_value_bytes_max;
  }
  return false;
}

/// FrameInflater decompresses a frame in pieces, because a frame may be 1,032 times its size.
class FrameInflater {
 public:
  explicit FrameInflater(BytesView packed) {
    stream_.next_in = const_cast<std::uint8_t*>(packed.data());  // zlib does not write to it.
    stream_.avail_in = static_cast<uInt>(packed.size());
    status_ = inflateInit(&stream_);
  }
  FrameInflater(const FrameInflater&) = delete;
  FrameInflater& operator=(const FrameInflater&) = delete;
  ~FrameInflater() { ::inflateEnd(&stream_); }

  /// Appends `size` bytes to `to`, which grows only as they arrive. Without `keeps`, it drops them.
  bool read(std::uint64_t size, Bytes& to, bool keeps = true) {
    const auto start = to.size();
    while (size > 0) {
      const auto piece = static_cast<uInt>(std::min<std::uint64_t>(size, frame_bytes_full));
      to.resize(to.size() + piece);
      if (!inflate_into(&to[to.size() - piece], piece)) {
        return false;
      }
      to.resize(keeps ? to.size() : start);
      size -= piece;
    }
    return true;
  }

  bool is_at_end() {
    std::uint8_t surplus = 0;
    return !inflate_into(&surplus, 1) && status_ == Z_STREAM_END;
  }

 private:
  bool inflate_into(std::uint8_t* to, uInt size) {
    stream_.next_out = to;
    stream_.avail_out = size;
    while (status_ == Z_OK && stream_.avail_out != 0) {
      status_ = ::inflate(&stream_, Z_NO_FLUSH);
    }
    return stream_.avail_out == 0;
  }

  z_stream stream_{};
  int status_ = Z_OK;
};

/// FrameWriter gathers entries into frames. Each checksum covers the whole file up to it.
class FrameWriter {
 public:
  FrameWriter(int fd, fs::path path) : fd_(fd), path_(std::move(path)) {}

  Result<void> begin() {
    Bytes start(backup_magic.begin(), backup_magic.end());
    append_le(start, backup_version);
    return write_checked(start);
  }

  Result<void> add(const BackupEntry& entry) {
    plain_.push_back(static_cast<std::uint8_t>(entry.kind));
    append_le(plain_, static_cast<std::uint32_t>(entry.key.size()));
    append_le(plain_, static_cast<std::uint32_t>(entry.value.size()));
    plain_.insert(plain_.end(), entry.key.begin(), entry.key.end());
    plain_.insert(plain_.end(), entry.value.begin(), entry.value.end());
    const bool ends_frame = entry.kind == EntryKind::header || plain_.size() >= frame_bytes_full;
    return ends_frame ? write_frame() : Result<void>();
  }

  /// The last frame is an empty one.
  Result<void> finish() {
    const auto rest = plain_.empty() ? Result<void>() : write_frame();
    return rest ? write_frame() : rest;
  }

 private:
  Result<void> write_frame() {
    auto size = ::compressBound(plain_.size());
    Bytes packed(size);
    if (::compress2(packed.data(), &size, plain_.data(), plain_.size(), Z_BEST_SPEED) != Z_OK) {
      return file_error(ENOMEM, path_, "cannot compress");
    }
    packed.resize(size);
    Bytes sizes;
    append_le(sizes, static_cast<std::uint32_t>(packed.size()));
    append_le(sizes, static_cast<std::uint32_t>(plain_.size()));
    plain_.clear();
    const auto written = write_checked(sizes);
    return written ? write_checked(packed) : written;
  }

  Result<void> write_checked(Bytes& bytes) {
    checksum_ = storage::crc32c(bytes, checksum_);
    append_le(bytes, checksum_);
    return write_all_bytes(fd_, bytes) ? Result<void>() : file_error(errno, path_, "cannot write");
  }

  int fd_;
  fs::path path_;
  Bytes plain_;
  std::uint32_t checksum_ = 0;
};

/// FrameReader reads what `FrameWriter` wrote. It trusts no size before its checksum has held.
class FrameReader {
 public:
  explicit FrameReader(fs::path path) : path_(std::move(path)) {}

  Result<void> open() {
    fd_ = UniqueFd(::open(path_.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
    struct stat status {};
    if (!fd_ || ::fstat(fd_.get(), &status) != 0) {
      return file_error(errno, path_, "cannot read");
    }
    left_ = S_ISREG(status.st_mode) ? static_cast<std::uint64_t>(status.st_size) : 0;
    const auto start = read_checked(backup_magic.size() + 4);
    if (!start && start.error().code != ErrorCode::message_malformed) {
      return start.error();
    }
    if (!start || !std::equal(backup_magic.begin(), backup_magic.end(), start.value().begin())) {
      return malformed_backup(path_.string() + " is not a backup of a home, or is damaged");
    }
    if (get_le<std::uint32_t>(&start.value()[backup_magic.size()]) != backup_version) {
      return Error{ErrorCode::format_newer,
                   path_.string() + " was written by a newer version of Hearth: upgrade"};
    }
    return {};
  }

  /// Visits the entries of the next frame. Returns false for the empty one that ends the backup.
  Result<bool> next(std::size_t bytes_max, bool with_stored, const EntryVisitor& visit) {
    HEARTH_TRY_VALUE(sizes, read_checked(8));
    const auto packed_bytes = get_le<std::uint32_t>(sizes.data());
    const auto plain_bytes = get_le<std::uint32_t>(&sizes[4]);
    if (std::max(packed_bytes, plain_bytes) > bytes_max) {
      return damaged("a frame is too large");
    }
    HEARTH_TRY_VALUE(packed, read_checked(packed_bytes));
    if (plain_bytes == 0) {
      return left_ == 0 ? Result<bool>(false) : damaged("it goes on after its end");
    }
    const auto visited = visit_entries(packed, plain_bytes, with_stored, visit);
    if (visited) {
      return true;
    }
    const auto& error = visited.error();
    return error.code == ErrorCode::message_malformed ? damaged(error.detail) : error;
  }

  Result<BackupHeader> header() {
    std::optional<BackupHeader> found;
    const auto take = [&found](const BackupEntry& entry) -> Result<void> {
      if (found || entry.kind != EntryKind::header) {
        return malformed_backup("it has no header");
      }
      found = decode_header(entry);
      return {};
    };
    HEARTH_TRY(open());
    HEARTH_TRY(next(header_frame_bytes_max, false, take));
    if (!found) {
      return damaged("it has no header");
    }
    return std::move(*found);
  }

  [[nodiscard]] std::uint64_t bytes_left() const { return left_; }

  [[nodiscard]] Error damaged(std::string_view why) const {
    return malformed_backup(fmt::format("the backup {} is damaged: {}", path_.string(), why));
  }

 private:
  Result<Bytes> read_checked(std::uint64_t size) {
    if (size + 4 > left_) {
      return damaged("it is cut short");
    }
    Bytes bytes(size + 4);
    for (std::size_t at = 0; at < bytes.size();) {
      const auto count = ::read(fd_.get(), &bytes[at], bytes.size() - at);
      if (count == 0 || (count < 0 && errno != EINTR)) {
        return count == 0 ? damaged("it is cut short") : file_error(errno, path_, "cannot read");
      }
      at += count < 0 ? 0 : static_cast<std::size_t>(count);
    }
    left_ -= bytes.size();
    const auto stored = get_le<std::uint32_t>(&bytes[size]);
    bytes.resize(size);
    checksum_ = storage::crc32c(bytes, checksum_);
    if (checksum_ != stored) {
      return damaged("a checksum does not match");
    }
    return bytes;
  }

  fs::path path_;
  UniqueFd fd_;
  std::uint64_t left_ = 0;
  std::uint32_t checksum_ = 0;
};

bool has_own_keys(const Backup& backup) {
  const auto file = backup.files.find("identity");
  const auto keys = seal::decode_identity(file == backup.files.end() ? BytesView() : file->second);
  return keys && keys.value().id == backup.header.home;
}

Result<void> write_frames(const Backup& backup, int fd,
                          const std::function<Result<void>(const StoredVisitor&)>& streams,
                          const std::stop_token& stop) {
  FrameWriter frames(fd, backup.path);
  HEARTH_TRY(frames.begin());
  const auto header = encode_header(backup.header);
  HEARTH_TRY(frames.add({EntryKind::header, backup.header.data, header}));
  for (const auto& [name, bytes] : backup.files) {
    HEARTH_TRY(frames.add({EntryKind::file, name, bytes}));
  }
  const auto add = [&](std::string_view key, BytesView value) {
    return stop.stop_requested() ? backup_cancelled() : frames.add({EntryKind::stored, key, value});
  };
  HEARTH_TRY(streams(add));
  return frames.finish();
}

/// Writes the backup to `fd`, which is open on `file`, and verifies it by reading it back.
Result<void> write_verified(const Backup& backup, int fd, const fs::path& file,
                            const std::function<Result<void>(const StoredVisitor&)>& streams,
                            const std::stop_token& stop) {
  const auto written = write_frames(backup, fd, streams, stop);
  if (written && ::fsync(fd) != 0) {
    return file_error(errno, backup.path, "cannot write");
  }
  ::posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);  // It is to be read back from the disk.
  HEARTH_TRY(written);
  HEARTH_TRY(read_backup(file, {}, stop));
  return {};
}

bool may_be_replaced(const fs::path& path) {
  std::error_code ignored;
  return !is_there(path) || FrameReader(path).open().ok() ||
         (fs::is_regular_file(path, ignored) &&
          (fs::is_empty(path, ignored) || path.native().ends_with(backup_suffix)));
}

}  // namespace

Result<void> visit_entries(BytesView packed, std::uint64_t plain_bytes, bool with_stored,
                           const EntryVisitor& visit) {
  const auto not_inflated = [] { return malformed_backup("a frame cannot be decompressed"); };
  FrameInflater frame(packed);
  Bytes bytes;
  for (auto left = plain_bytes; left > 0;) {
    bytes.clear();
    if (left < entry_head_bytes || !frame.read(entry_head_bytes, bytes)) {
      return left < entry_head_bytes ? malformed_backup("an entry is cut short") : not_inflated();
    }
    const EntryKind kind{bytes[0]};
    const std::uint64_t key_size = get_le<std::uint32_t>(&bytes[1]);
    const std::uint64_t value_size = get_le<std::uint32_t>(&bytes[5]);
    if (entry_head_bytes + key_size + value_size > left) {
      return malformed_backup("an entry is cut short");
    }
    left -= entry_head_bytes + key_size + value_size;
    if (key_size > entry_key_bytes_max || (key_size == 0 && kind != EntryKind::header) ||
        !may_have_value(kind, value_size)) {
      return malformed_backup("an entry is not allowed");
    }
    bytes.clear();
    if (!frame.read(key_size, bytes) ||
        !frame.read(value_size, bytes, with_stored || kind != EntryKind::stored)) {
      return not_inflated();
    }
    const BackupEntry entry{kind,
                            {reinterpret_cast<const char*>(bytes.data()), key_size},
                            BytesView(bytes).subspan(key_size)};
    if (kind == EntryKind::file && !is_home_file(entry.key)) {
      return malformed_backup("an entry is not allowed");
    }
    HEARTH_TRY(visit(entry));
  }
  return frame.is_at_end() ? Result<void>() : not_inflated();
}

Result<void> write_backup(const Backup& backup,
                          const std::function<Result<void>(const StoredVisitor&)>& streams,
                          const std::stop_token& stop) {
  const auto& path = backup.path;
  if (!may_be_replaced(path)) {
    return Error{ErrorCode::already_exists,
                 path.string() + " is there already and is not a backup: name another file"};
  }
  const fs::path temporary = path.string() + ".new";
  ::unlink(temporary.c_str());
  const UniqueFd fd(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!fd) {
    return file_error(errno, path, "cannot write");
  }
  auto done = write_verified(backup, fd.get(), temporary, streams, stop);
  // Some network file systems cannot sync a folder.
  if (done && (::rename(temporary.c_str(), path.c_str()) != 0 ||
               (!sync_folder_names(path.parent_path()) && errno != EINVAL))) {
    done = file_error(errno, path, "cannot write");
  }
  if (!done) {
    ::unlink(temporary.c_str());
  }
  return done;
}

Result<Backup> read_backup(const fs::path& path, const StoredVisitor& visit,
                           const std::stop_token& stop) {
  FrameReader frames(path);
  HEARTH_TRY_VALUE(header, frames.header());
  Backup backup{path, std::move(header)};
  // The files stay in memory, so they may not inflate as far as zeros do.
  auto room = (std::uint64_t{64} << 20U) + 32 * frames.bytes_left();
  const auto take = [&](const BackupEntry& entry) -> Result<void> {
    const auto& [kind, key, value] = entry;
    if (stop.stop_requested()) {
      return backup_cancelled();
    }
    if (kind == EntryKind::stored) {
      return visit ? visit(key, value) : Result<void>();
    }
    if (kind != EntryKind::file || backup.files.size() == home_files_max || value.size() > room ||
        !backup.files.try_emplace(std::string(key), value.begin(), value.end()).second) {
      return malformed_backup("it has an entry too many");
    }
    room -= value.size();
    return {};
  };
  Result<bool> goes_on = true;
  while (goes_on && goes_on.value()) {
    goes_on = frames.next(frame_bytes_max, static_cast<bool>(visit), take);
  }
  if (!goes_on || !has_own_keys(backup)) {
    return goes_on ? frames.damaged("it lacks the keys of its home") : goes_on.error();
  }
  return backup;
}

Result<BackupHeader> read_backup_header(const fs::path& path) {
  return FrameReader(path).header();
}

}  // namespace hearth::backup
