#include "nodes/common/store/transfer.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <cerrno>
#include <condition_variable>
#include <cstdio>
#include <fcntl.h>
#include <fmt/format.h>
#include <mutex>
#include <sys/stat.h>

namespace hearth::store {

Deadline::Deadline(const Call& call)
    : end_(std::chrono::steady_clock::now() +
           std::min<Millis>(call.timeout, std::chrono::days(365))),
      stop_(call.stop) {}

Millis Deadline::left() const {
  return std::chrono::ceil<Millis>(end_ - std::chrono::steady_clock::now());
}

Deadline Deadline::within(Millis time) const {
  return Deadline({std::min(time, left()), stop_});
}

Result<void> Deadline::check() const {
  if (stop_.stop_requested()) {
    return Error{ErrorCode::stopping, "the call to the store was cancelled"};
  }
  if (left() <= Millis{0}) {
    return Error{ErrorCode::timed_out, "the store did not finish in time"};
  }
  return {};
}

Result<void> Deadline::wait(Millis pause) const {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop_, std::min(pause, left()),
                                         [] { return false; });
  return check();
}

Result<Source> Source::open(const std::filesystem::path& file) {
  UniqueFd fd(::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  struct stat status {};
  if (!fd || ::fstat(fd.get(), &status) != 0) {
    return file_error(errno, file, "cannot open");
  }
  if (!S_ISREG(status.st_mode)) {
    return Error{ErrorCode::not_readable, file.string() + " is not a regular file"};
  }
  Source source;
  source.file_ = std::make_shared<const UniqueFd>(std::move(fd));
  source.path_ = file;
  source.size_ = static_cast<std::uint64_t>(status.st_size);
  return source;
}

Source Source::part(std::uint64_t offset, std::uint64_t size) const {
  auto part = *this;
  part.offset_ += offset;
  part.size_ = std::min(size, size_ - offset);
  return part;
}

Result<std::size_t> Source::read(std::uint64_t offset, std::span<std::uint8_t> to) const {
  const auto wanted = std::min<std::uint64_t>(to.size(), size_ - offset);
  if (!file_ || wanted == 0) {
    std::copy_n(memory_.subspan(file_ ? 0 : offset_ + offset).begin(), wanted, to.begin());
    return wanted;
  }
  ssize_t count = 0;
  do {
    count = ::pread(file_->get(), to.data(), wanted, static_cast<off_t>(offset_ + offset));
  } while (count < 0 && errno == EINTR);
  if (count <= 0) {
    return count < 0 ? file_error(errno, path_, "cannot read")
                     : Error{ErrorCode::disk_failed, path_.string() + " shrank while it was read"};
  }
  return static_cast<std::size_t>(count);
}

Result<void> Source::visit(const Deadline& deadline, const Visitor& visitor) const {
  Bytes buffer(std::min<std::uint64_t>(size_, 256U << 10U));
  HEARTH_TRY(deadline.check());
  for (std::uint64_t offset = 0; offset < size_;) {
    HEARTH_TRY_VALUE(count, read(offset, buffer));
    offset += count;
    HEARTH_TRY(visitor(BytesView(buffer).first(count)));
    HEARTH_TRY(deadline.check());
  }
  return {};
}

Result<std::string> Source::hash(const Deadline& deadline) const {
  Sha256 hash;
  const auto hashed = visit(deadline, [&hash](BytesView bytes) {
    hash.add(bytes);
    return Result<void>();
  });
  return hashed ? Result<std::string>(hash.finish()) : hashed.error();
}

bool Source::was_replaced() const {
  struct stat opened {};
  struct stat named {};
  return ::fstat(file_->get(), &opened) != 0 || ::stat(path_.c_str(), &named) != 0 ||
         opened.st_ino != named.st_ino || opened.st_dev != named.st_dev;
}

Result<Sink> Sink::create(const std::filesystem::path& temporary) {
  ::unlink(temporary.c_str());
  Sink sink(0);
  sink.file_ =
      UniqueFd(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0666));
  if (!sink.file_) {
    return file_error(errno, temporary, "cannot create");
  }
  sink.temporary_ = temporary;
  return sink;
}

Sink::~Sink() {
  if (file_) {
    ::unlink(temporary_.c_str());
  }
}

Result<void> Sink::write(BytesView bytes) {
  hash_.add(bytes);
  if (!file_) {
    if (bytes.size() > bytes_max_ - memory_.size()) {
      return Error{ErrorCode::limit_reached,
                   fmt::format("the object is larger than {} bytes", bytes_max_)};
    }
    memory_.insert(memory_.end(), bytes.begin(), bytes.end());
    return {};
  }
  while (!bytes.empty()) {
    const auto count = ::write(file_.get(), bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) {
      return file_error(errno, temporary_, "cannot write");
    }
    bytes = bytes.subspan(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  }
  return {};
}

Result<void> Sink::restart() {
  hash_ = Sha256();
  memory_.clear();
  if (file_ && ::ftruncate(file_.get(), 0) != 0) {
    return file_error(errno, temporary_, "cannot write");
  }
  return {};
}

Result<void> Sink::sync() {
  return ::fsync(file_.get()) == 0 ? Result<void>() : file_error(errno, temporary_, "cannot sync");
}

Result<void> Sink::move_to(const std::filesystem::path& path) {
  if (std::rename(temporary_.c_str(), path.c_str()) != 0) {
    return file_error(errno, path, "cannot write");
  }
  file_.reset();
  return sync_folder(path.has_parent_path() ? path.parent_path() : ".");
}

Result<void> sync_folder(const std::filesystem::path& folder) {
  const UniqueFd fd(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return fd && ::fsync(fd.get()) == 0 ? Result<void>() : file_error(errno, folder, "cannot sync");
}

std::string unique_name() {
  return fmt::format("{:016x}{:016x}", seal::random_u64(), seal::random_u64());
}

}  // namespace hearth::store
