#include "nodes/home/local/file_content.hpp"

#include "nodes/common/http/server.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>
#include <utility>
#include <variant>

namespace hearth::home {

namespace {

constexpr std::uint64_t sendfile_bytes_max = 16U << 20U;

Error file_changed() {
  return {ErrorCode::item_changed, "the file is not the one that was scanned"};
}

Error disk_fault() {
  return {ErrorCode::not_readable, "the disk does not give the bytes"};
}

Error error_of(OpenFailure failure, const StreamSource& source) {
  switch (failure) {
    case OpenFailure::unreadable: return {ErrorCode::not_readable, ""};
    case OpenFailure::busy: return {ErrorCode::in_use, "another program holds a lease on the file"};
    case OpenFailure::unavailable: return drive_error(source);
    case OpenFailure::exhausted:
      return {ErrorCode::overloaded,
              "the home has too many open files: try again, or raise its limit if this lasts"};
    case OpenFailure::changed: return file_changed();
    default: return {ErrorCode::item_gone, "there is no regular file in this place any more"};
  }
}

Result<void> wait_until_writable(int socket) {
  const auto timeout_ms = static_cast<int>(http::ServerLimits{}.stall_deadline.count());
  pollfd wanted{socket, POLLOUT, 0};
  if (TEMP_FAILURE_RETRY(::poll(&wanted, 1, timeout_ms)) != 1 || wanted.revents != POLLOUT) {
    return Error{ErrorCode::unreachable, "the client has gone or does not read"};
  }
  return {};
}

void set_socket_option(int socket, int level, int option, int value) {
  static_cast<void>(::setsockopt(socket, level, option, &value, sizeof value));
}

/// In bulk mode a send blocks for up to a second and emits only full segments, which saves CPU.
void set_bulk_mode(int socket, bool on) {
  const timeval timeout{on ? 1 : 0, 0};
  static_cast<void>(::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout));
  static_cast<void>(::fcntl(socket, F_SETFL, on ? 0 : O_NONBLOCK));
  set_socket_option(socket, IPPROTO_TCP, TCP_CORK, on ? 1 : 0);
}

Result<void> wait_until_sent(int socket) {
  set_socket_option(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, 1);
  auto sent = wait_until_writable(socket);
  http::limit_unsent_bytes(socket);
  return sent;
}

/// As sendfile(2), but copies the bytes on a file system that does not support it.
ssize_t send_some(int socket, int file, std::uint64_t offset, std::size_t bytes) {
  auto position = static_cast<off_t>(offset);
  const auto sent = ::sendfile(socket, file, &position, bytes);
  if (sent >= 0 || errno != EINVAL) {
    return sent;
  }
  Bytes copy(std::min<std::size_t>(bytes, 64U << 10U));
  const auto got = ::pread(file, copy.data(), copy.size(), position);
  return got <= 0 ? got : ::send(socket, copy.data(), static_cast<std::size_t>(got), MSG_NOSIGNAL);
}

/// Replaces a motion photo by a copy of its video in memory, which any reader takes for a file.
Result<void> keep_only_motion(const EmbeddedMotion& motion, MediaFile& file) {
  UniqueFd copy(::memfd_create("motion", MFD_CLOEXEC));
  Bytes chunk(std::size_t{256} << 10U);
  for (std::uint64_t copied = 0; copied < motion.size;) {
    const auto got = ::pread(file.fd.get(), chunk.data(),
                             std::min<std::uint64_t>(chunk.size(), motion.size - copied),
                             static_cast<off_t>(motion.offset + copied));
    if (got <= 0 || ::write(copy.get(), chunk.data(), static_cast<std::size_t>(got)) != got) {
      return disk_fault();
    }
    copied += static_cast<std::uint64_t>(got);
  }
  // Caches know a file by its identity, which must be the same for every copy.
  struct stat photo {};
  if (::fstat(file.fd.get(), &photo) != 0) {
    return disk_fault();
  }
  const std::array times{photo.st_atim, photo.st_mtim};
  if (::futimens(copy.get(), times.data()) != 0 || ::lseek(copy.get(), 0, SEEK_SET) != 0) {
    return disk_fault();
  }
  file.fd = std::move(copy);
  file.identity.size = motion.size;
  return {};
}

}  // namespace

Result<std::shared_ptr<FileContent>> FileContent::open(const StreamSource& source,
                                                       const Disk& disk) {
  auto opened = open_source(source);
  if (const auto* failure = std::get_if<OpenFailure>(&opened)) {
    return error_of(*failure, source);
  }
  auto& file = std::get<MediaFile>(opened);
  if (const auto& facts = source.item.details.film;
      facts.role == VideoRole::motion && facts.motion.size != 0) {
    HEARTH_TRY(keep_only_motion(facts.motion, file));
  }
  static_cast<void>(::posix_fadvise(file.fd.get(), 0, 0, POSIX_FADV_SEQUENTIAL));
  auto content = std::make_shared<FileContent>(std::move(file), disk);
  for (const auto& each : source.more) {
    HEARTH_TRY_VALUE(other, open(each, disk));
    content->more_.push_back(other);
  }
  return content;
}

FileContent::FileContent(MediaFile file, Disk disk)
    : file_(std::move(file)), disk_(std::move(disk)) {}

FileContent::~FileContent() {
  // On FUSE and network file systems, close(2) waits for the server.
  disk_.reads.post([descriptor = file_.fd.release()](std::any& /*kept*/) { ::close(descriptor); });
}

void FileContent::read(std::uint64_t offset, std::size_t bytes, OnRead done) {
  disk_.reads.post(
      [weak = weak_from_this(), offset, bytes, reply = std::move(done)](std::any& /*kept*/) {
        if (const auto self = weak.lock()) {
          reply(self->read_now(offset, bytes));
        }
      });
}

std::optional<Bytes> FileContent::read_cached(std::uint64_t offset, std::size_t bytes) {
  if (reads_without_waiting_) {
    Bytes chunk(bytes);
    const iovec into{chunk.data(), bytes};
    const auto got = ::preadv2(fd(), &into, 1, static_cast<off_t>(offset), RWF_NOWAIT);
    // FUSE and network file systems, where fstat(2) may block too, refuse the flag.
    reads_without_waiting_ = got >= 0 || errno == EAGAIN;
    if (got == static_cast<ssize_t>(bytes) && check_unchanged()) {
      return chunk;
    }
  }
  return std::nullopt;
}

Result<Bytes> FileContent::read_now(std::uint64_t offset, std::size_t bytes) const {
  Bytes chunk(bytes);
  for (std::size_t have = 0; have < bytes;) {
    const auto got = TEMP_FAILURE_RETRY(
        ::pread(fd(), chunk.data() + have, bytes - have, static_cast<off_t>(offset + have)));
    if (got <= 0) {
      return got == 0 ? file_changed() : disk_fault();
    }
    have += static_cast<std::size_t>(got);
  }
  // The check comes after the read, so it sees whatever changed these bytes.
  HEARTH_TRY(check_unchanged());
  return chunk;
}

Result<void> FileContent::check_unchanged() const {
  struct stat status {};
  if (::fstat(fd(), &status) != 0) {
    return disk_fault();
  }
  const auto now = identity_of(status);
  if (now.size != identity().size || now.mtime_ns != identity().mtime_ns) {
    return file_changed();
  }
  return {};
}

Result<void> FileContent::send_now(int socket, std::uint64_t offset, std::uint64_t end) const {
  // The send buffer only refers to the page cache, so the kernel may fill it freely.
  set_socket_option(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, 0);
  set_bulk_mode(socket, true);
  auto sent = send_range(socket, offset, end - 1);
  set_bulk_mode(socket, false);
  if (sent) {
    sent = wait_until_sent(socket);  // A write to the file would still alter the queued bytes.
  }
  return sent ? send_range(socket, end - 1, end) : sent;
}

Result<void> FileContent::send_range(int socket, std::uint64_t offset, std::uint64_t end) const {
  while (offset < end) {
    HEARTH_TRY(wait_until_writable(socket));
    HEARTH_TRY(check_unchanged());
    const auto sent = send_some(socket, fd(), offset, std::min(end - offset, sendfile_bytes_max));
    if (sent > 0) {
      offset += static_cast<std::uint64_t>(sent);
    } else if (sent == 0 || (errno != EAGAIN && errno != EINTR)) {
      return disk_fault();
    }
  }
  return {};
}

}  // namespace hearth::home
