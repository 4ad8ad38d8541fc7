#pragma once

#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::transcode {

/// A sandboxed FFmpeg with the files of one request, and the read ends of its pipes.
struct FfmpegProcess {
  UniqueFd output;
  UniqueFd messages;
  std::unique_ptr<sandbox::ChildProcess> child;
};

/// Errors: `converter_missing`, `overloaded`.
[[nodiscard]] Result<FfmpegProcess> start_ffmpeg(const Options& options, const Request& request,
                                                 std::vector<std::string> arguments);

/// Standby is an FFmpeg that has loaded its libraries, which is most of its start, and waits for
/// its arguments. It has read nothing yet.
class Standby {
 public:
  Standby(const Options& options, const Request& request);

  /// Returns nothing if it is not ready yet, or never will be, as a static FFmpeg. Call it once.
  [[nodiscard]] std::optional<FfmpegProcess> run(const std::vector<std::string>& arguments);

 private:
  UniqueFd channel_;
  FfmpegProcess process_;
};

}  // namespace hearth::transcode
