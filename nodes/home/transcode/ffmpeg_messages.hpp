#pragma once

#include "messages/base/error.hpp"

#include <string>
#include <string_view>

namespace hearth::transcode {

/// Stands for the exit status of an FFmpeg that did not finish, if that status is unknown.
inline constexpr int exit_unfinished = -1;
/// Stands for the exit status of an FFmpeg that could not read its input.
inline constexpr int exit_unreadable = -2;

/// Why a job has no more output, after its FFmpeg has ended with `status`.
[[nodiscard]] Error error_of_exit(int status);

/// FfmpegMessages finds in FFmpeg's standard error what its exit status does not tell.
class FfmpegMessages {
 public:
  /// The text may come in any pieces.
  void feed(std::string_view text);

  /// A host program that ignores SIGCHLD or reaps children takes the exit status away. Only the
  /// last progress report then tells a finished FFmpeg from one that crashed.
  [[nodiscard]] bool has_finished() const { return has_finished_; }
  /// FFmpeg takes a failed read for the end of its input, and exits with status 0. Its option
  /// -xerror is no remedy, because it also gives up at the first damaged frame.
  [[nodiscard]] bool has_read_error() const { return has_read_error_; }

 private:
  std::string line_;
  bool has_finished_ = false;
  bool has_read_error_ = false;
};

}  // namespace hearth::transcode
