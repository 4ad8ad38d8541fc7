#include "nodes/transcode/job.hpp"

#include "actors/client/stream_receiver_machine.hpp"
#include "nodes/sandbox/sandbox.hpp"
#include "nodes/support/companion_program.hpp"
#include "nodes/support/logging.hpp"
#include "nodes/transcode/ffmpeg_command.hpp"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <sstream>
#include <string>
#include <unistd.h>
#include <utility>

namespace hearth::transcode {

namespace {

using Failure = boost::system::error_code;

constexpr std::size_t pipe_read_bytes = 65'536;
/// A broken connection loses at most the listener's credit and what the sender has read ahead.
constexpr std::uint64_t tail_bytes_max = client::credit_max + (1U << 20U);
constexpr std::chrono::seconds stall_max{60};

/// Empty if there is no such program. Relative entries of PATH are ignored.
std::string find_program(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    return ::access(name.c_str(), X_OK) == 0 ? name : std::string();
  }
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/local/bin:/usr/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    auto program = fmt::format("{}/{}", folder, name);
    if (folder.starts_with('/') && ::access(program.c_str(), X_OK) == 0) {
      return program;
    }
  }
  return {};
}

/// Stands for the exit status of an FFmpeg that did not finish, if that status is unknown.
constexpr int exit_unfinished = -1;

/// A host program that ignores SIGCHLD or reaps children takes the exit status away. Only the last
/// progress report then tells a finished FFmpeg from one that crashed.
bool has_reported_end(int progress) {
  std::string reports(pipe_read_bytes, '\0');
  return ::read(progress, reports.data(), reports.size()) > 0 &&
         reports.find("progress=end") != std::string::npos;
}

Error error_of_exit(int status) {
  if (status == exit_unfinished) {
    return {ErrorCode::not_convertible, "FFmpeg did not finish the file: use the original"};
  }
  if (status == sandbox::exit_not_confined) {
    return {ErrorCode::converter_missing,
            "the home cannot set up FFmpeg's sandbox: allow it the seccomp and landlock calls"};
  }
  if (status == sandbox::exit_not_executed) {
    return {ErrorCode::converter_missing,
            "FFmpeg does not start in the home's sandbox: use a binary, not a script or a snap"};
  }
  return {
      ErrorCode::not_convertible,
      fmt::format("FFmpeg could not convert the file (exit status {}): use the original", status)};
}

}  // namespace

Job::Job(boost::asio::io_context& io, Request request)
    : request_(std::move(request)),
      pipe_(io),
      exit_(io),
      stall_timer_(io),
      position_(request_.offset) {}

Job::~Job() {
  exit_.release();
}

bool Job::can_resume(const Request& other) const {
  if (other.offset == 0 && status_.value_or(0) != 0) {
    return false;  // A listener who starts again gets a new try, not the old failure.
  }
  return child_ && !failure_ && other.listener == request_.listener &&
         other.item.id == request_.item.id && other.item.version == request_.item.version &&
         other.rendition == request_.rendition && other.offset >= tail_start_ &&
         (other.offset <= produced_ || is_reproducible(other.item, other.rendition));
}

Result<void> Job::spawn(const Options& options) {
  const auto ffmpeg = find_program(options.ffmpeg);
  if (ffmpeg.empty()) {
    return Error{ErrorCode::converter_missing, "the home cannot find FFmpeg: install it there"};
  }
  auto command = ffmpeg_arguments(request_.item, request_.rendition);
  logs::debug("transcode.started", fmt::format("{} {}", ffmpeg, fmt::join(command, " ")));
  const auto launcher =
      options.launcher.empty() ? companion_program("hearth-sandbox") : options.launcher;
  command.insert(command.begin(), {launcher, std::to_string(::getpid()), ffmpeg, "-progress",
                                   "pipe:3", "-stats_period", "86400"});

  const Error exhausted{ErrorCode::overloaded, "the home has run out of file descriptors"};
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) {
    return exhausted;
  }
  progress_ = UniqueFd(ends[0]);
  const UniqueFd report_end(ends[1]);
  if (::pipe2(ends, O_CLOEXEC) != 0) {
    return exhausted;
  }
  const UniqueFd write_end(ends[1]);
  Failure failure;
  pipe_.assign(ends[0], failure);
  if (failure) {
    ::close(ends[0]);
    return exhausted;
  }
  // Each malloc arena reserves 64 MiB of the limited address space.
  auto child = sandbox::ChildProcess::spawn(
      std::move(command), {request_.file.get(), write_end.get(), report_end.get()},
      {"MALLOC_ARENA_MAX=2"});
  request_.file.reset();
  if (!child) {
    return child.error().code == ErrorCode::not_found
               ? Error{ErrorCode::converter_missing, child.error().detail}
               : child.error();
  }
  child_ = std::move(child.value());
  exit_.assign(child_->descriptor(), failure);
  return failure ? exhausted : Result<void>();
}

void Job::start(const Options& options, std::function<void()> on_exit) {
  if (const auto spawned = spawn(options); !spawned) {
    logs::warning("transcode.failed", spawned.error().detail);
    fail(spawned.error());
    return;
  }
  exit_.async_wait(boost::asio::posix::descriptor_base::wait_read,
                   [this, self = shared_from_this(), exited = std::move(on_exit)](const Failure&) {
                     status_ = child_->exit_status().value_or(0);
                     if (*status_ == 0 && !has_reported_end(progress_.get())) {
                       status_ = exit_unfinished;
                     }
                     if (*status_ != 0 && !failure_) {
                       logs::warning("transcode.failed", error_of_exit(*status_).detail);
                     }
                     exited();
                     serve();
                   });
  serve();
}

void Job::read(std::size_t bytes_max, Output::OnRead done) {
  wanted_bytes_ = bytes_max;
  pending_ = std::move(done);
  serve();
}

void Job::interrupt_read(const Error& error) {
  if (pending_) {
    std::exchange(pending_, nullptr)(error);
  }
}

void Job::fail(const Error& error) {
  if (!failure_) {
    failure_ = error;
  }
  if (child_) {
    child_->kill();
  }
  Failure ignored;
  pipe_.close(ignored);
  interrupt_read(*failure_);
}

void Job::serve() {
  if (!pending_ || is_waiting()) {
    return;
  }
  if (failure_) {
    interrupt_read(*failure_);
  } else if (position_ < produced_) {
    std::exchange(pending_, nullptr)(take_from_tail());
  } else if (!is_drained_) {
    read_pipe();
  } else if (status_) {
    std::exchange(pending_, nullptr)(outcome());
  }
}

void Job::read_pipe() {
  if (std::exchange(is_reading_, true)) {
    return;
  }
  stall_timer_.expires_after(stall_max);
  stall_timer_.async_wait([weak = weak_from_this()](const Failure& cancelled) {
    if (const auto job = weak.lock(); job && !cancelled && job->pending_) {
      job->fail({ErrorCode::timed_out, "FFmpeg produced nothing for a minute"});
    }
  });
  buffer_.resize(pipe_read_bytes);
  const auto on_read = [this, self = shared_from_this()](const Failure& ended, std::size_t bytes) {
    is_reading_ = false;
    is_drained_ = ended.failed();
    tail_.emplace_back(buffer_.data(), buffer_.data() + bytes);
    produced_ += bytes;
    const auto kept = request_.listener == NodeId{} ? 0 : tail_bytes_max;
    while (!tail_.empty() && tail_start_ + tail_.front().size() + kept <= position_) {
      tail_start_ += tail_.front().size();
      tail_.pop_front();
    }
    serve();
  };
  pipe_.async_read_some(boost::asio::buffer(buffer_), on_read);
}

Bytes Job::take_from_tail() {
  auto chunk = tail_.rbegin();
  auto chunk_start = produced_ - chunk->size();
  while (chunk_start > position_) {
    chunk_start -= (++chunk)->size();
  }
  const auto rest = BytesView(*chunk).subspan(static_cast<std::size_t>(position_ - chunk_start));
  const auto taken = rest.first(std::min(rest.size(), wanted_bytes_));
  position_ += taken.size();
  return {taken.begin(), taken.end()};
}

Result<Bytes> Job::outcome() const {
  if (*status_ != 0 || produced_ == 0) {
    return error_of_exit(*status_);
  }
  if (position_ > produced_) {
    return Error{ErrorCode::range_invalid, "the offset lies after the end of the stream"};
  }
  return Bytes();
}

}  // namespace hearth::transcode
