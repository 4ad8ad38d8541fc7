#include "nodes/home/transcode/ffmpeg_messages.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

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
