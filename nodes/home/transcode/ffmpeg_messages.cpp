#include "nodes/home/transcode/ffmpeg_messages.hpp"

#include "nodes/common/sandbox/sandbox.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <fmt/format.h>

namespace hearth::transcode {

namespace {

constexpr std::size_t message_bytes_max = 256;

/// How a read fails on a bad or unplugged disk, a damaged file system, or a lost network mount.
constexpr std::array disk_errors{EIO,        ENXIO,     ENODEV,    ENOMEDIUM,   EUCLEAN,
                                 EBADMSG,    ESTALE,    EACCES,    ENOTCONN,    ECONNABORTED,
                                 ECONNRESET, ETIMEDOUT, EHOSTDOWN, EHOSTUNREACH};

bool is_read_error(std::string_view line) {
  // FFmpeg 5 names the input, and later versions name the step.
  const auto subject = line.substr(0, line.rfind(": "));
  return (subject.ends_with("/proc/self/fd/0") || subject.ends_with("during demuxing")) &&
         std::ranges::any_of(
             disk_errors, [line](int number) { return line.ends_with(::strerrordesc_np(number)); });
}

}  // namespace

Error error_of_exit(int status) {
  if (status == exit_unreadable) {
    return {ErrorCode::not_readable,
            "FFmpeg could not read the file to its end: check the home's disk"};
  }
  if (status == exit_unfinished) {
    return {ErrorCode::not_convertible, "FFmpeg did not finish the file: use the original"};
  }
  if (status == sandbox::exit_not_confined) {
    return {ErrorCode::converter_missing,
            "the home cannot set up FFmpeg's sandbox: allow it the seccomp and landlock calls"};
  }
  if (status == sandbox::exit_not_executed) {
    return {ErrorCode::converter_missing,
            "FFmpeg does not start in the home's sandbox: use a binary, not a script or a snap. "
            "Without Landlock, it must be linked dynamically"};
  }
  if (status == 0) {
    return {ErrorCode::not_convertible,
            "the file has nothing to play at this time: it may be cut short, so copy it again"};
  }
  return {
      ErrorCode::not_convertible,
      fmt::format("FFmpeg could not convert the file (exit status {}): use the original", status)};
}

void FfmpegMessages::feed(std::string_view text) {
  for (const char c : text) {
    if (c == '\n') {
      has_finished_ = has_finished_ || line_ == "progress=end";
      has_read_error_ = has_read_error_ || is_read_error(line_);
      line_.clear();
    } else if (line_.size() < message_bytes_max) {
      line_ += c;
    }
  }
}

}  // namespace hearth::transcode
