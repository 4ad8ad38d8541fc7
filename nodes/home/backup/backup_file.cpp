#include "nodes/home/backup/backup_file.hpp"

#include "messages/base/little_endian.hpp"
#include "messages/seal/identity.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/unique_fd.hpp"
#include "storage/crc32c.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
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
/// The catalogue of an earlier release may be one value.
constexpr std::size_t frame_bytes_max = std::size_t{1} << 30U;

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

/// Precondition: `decode_entries` has returned the entry.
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

bool is_valid(const BackupEntry& entry) {
  switch (entry.kind) {
    case EntryKind::header: return entry.value.size() == header_fields_bytes;
    case EntryKind::file:
      return is_home_file(entry.key) && entry.value.size() <= home_file_bytes_max;
    case EntryKind::stored: return true;
  }
  return false;
}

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

  /// The entries of the next frame, until the next call. Empty at the end of the backup.
  Result<std::vector<BackupEntry>> next() {
    constexpr std::uint64_t deflate_ratio_max = 1032;
    const auto sizes = read_checked(8);
    const auto packed = sizes ? read_checked(get_le<std::uint32_t>(sizes.value().data())) : sizes;
    if (!packed) {
      return packed.error();
    }
    uLongf size = get_le<std::uint32_t>(&sizes.value()[4]);
    if (size == 0) {
      return left_ == 0 ? decode_entries({}) : damaged("it goes on after its end");
    }
    if (size >
        std::min<std::uint64_t>(frame_bytes_max, deflate_ratio_max * packed.value().size())) {
      return damaged("a frame is too large");
    }
    plain_.resize(size);
    if (::uncompress(plain_.data(), &size, packed.value().data(), packed.value().size()) != Z_OK ||
        size != plain_.size()) {
      return damaged("a frame cannot be decompressed");
    }
    auto entries = decode_entries(plain_);
    return entries ? std::move(entries) : damaged(entries.error().detail);
  }

  Result<BackupHeader> header() {
    const auto opened = open();
    const auto entries = opened ? next() : opened.error();
    if (!entries) {
      return entries.error();
    }
    if (entries.value().size() != 1 || entries.value().front().kind != EntryKind::header) {
      return damaged("it has no header");
    }
    return decode_header(entries.value().front());
  }

  [[nodiscard]] Error damaged(std::string_view why) const {
    return malformed_backup(fmt::format("the backup {} is damaged: {}", path_.string(), why));
  }

 private:
  Result<Bytes> read_checked(std::uint64_t size) {
    if (size + 4 > left_ || size > frame_bytes_max) {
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
  Bytes plain_;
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
  auto done = frames.begin();
  const auto header = encode_header(backup.header);
  done = done ? frames.add({EntryKind::header, backup.header.data, header}) : done;
  for (const auto& [name, bytes] : backup.files) {
    done = done ? frames.add({EntryKind::file, name, bytes}) : done;
  }
  const auto add = [&](std::string_view key, BytesView value) {
    return stop.stop_requested() ? backup_cancelled() : frames.add({EntryKind::stored, key, value});
  };
  done = done ? streams(add) : done;
  done = done ? frames.finish() : done;
  if (done && ::fsync(fd) != 0) {
    return file_error(errno, backup.path, "cannot write");
  }
  ::posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);  // It is to be read back from the disk.
  return done;
}

bool may_be_replaced(const fs::path& path) {
  std::error_code ignored;
  return !is_there(path) || FrameReader(path).open().ok() ||
         (fs::is_regular_file(path, ignored) &&
          (fs::is_empty(path, ignored) || path.native().ends_with(backup_suffix)));
}

}  // namespace

Result<std::vector<BackupEntry>> decode_entries(BytesView frame) {
  std::vector<BackupEntry> entries;
  while (!frame.empty()) {
    if (frame.size() < entry_head_bytes) {
      return malformed_backup("an entry is cut short");
    }
    const std::uint64_t key_size = get_le<std::uint32_t>(&frame[1]);
    const std::uint64_t value_size = get_le<std::uint32_t>(&frame[5]);
    const auto body = frame.subspan(entry_head_bytes);
    if (key_size + value_size > body.size()) {
      return malformed_backup("an entry is cut short");
    }
    entries.push_back({EntryKind{frame[0]},
                       {reinterpret_cast<const char*>(body.data()), key_size},
                       body.subspan(key_size, value_size)});
    if (!is_valid(entries.back())) {
      return malformed_backup("an entry is not allowed");
    }
    frame = body.subspan(key_size + value_size);
  }
  return entries;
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
  const auto written = write_frames(backup, fd.get(), streams, stop);
  const auto verified = written ? read_backup(temporary, {}, stop) : written.error();
  // Some network file systems cannot sync a folder.
  if (!verified || ::rename(temporary.c_str(), path.c_str()) != 0 ||
      (!sync_folder_names(path.parent_path()) && errno != EINVAL)) {
    auto error = verified ? file_error(errno, path, "cannot write") : verified.error();
    ::unlink(temporary.c_str());
    return error;
  }
  return {};
}

Result<Backup> read_backup(const fs::path& path, const StoredVisitor& visit,
                           const std::stop_token& stop) {
  FrameReader frames(path);
  auto header = frames.header();
  if (!header) {
    return header.error();
  }
  Backup backup{path, std::move(header.value())};
  auto entries = frames.next();
  for (; entries && !entries.value().empty(); entries = frames.next()) {
    for (const auto& [kind, key, value] : entries.value()) {
      Result<void> taken;
      if (kind == EntryKind::stored) {
        taken = visit ? visit(key, value) : taken;
      } else if (kind != EntryKind::file || backup.files.size() == home_files_max ||
                 !backup.files.try_emplace(std::string(key), value.begin(), value.end()).second) {
        taken = frames.damaged("it has an entry too many");
      }
      if (!taken || stop.stop_requested()) {
        return taken ? backup_cancelled() : taken.error();
      }
    }
  }
  if (!entries || !has_own_keys(backup)) {
    return entries ? frames.damaged("it lacks the keys of its home") : entries.error();
  }
  return backup;
}

Result<BackupHeader> read_backup_header(const fs::path& path) {
  return FrameReader(path).header();
}

}  // namespace hearth::backup
