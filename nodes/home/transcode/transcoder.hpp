#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/media/slow_films.hpp"
#include "nodes/home/transcode/music_command.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::transcode {

struct Options {
  std::string launcher = {};       ///< The path of `hearth-sandbox`. Empty: the installed one.
  std::string ffmpeg = "ffmpeg";   ///< A path, or a name to look up in PATH.
  std::size_t jobs_max = 4;        ///< Jobs that work at once. Zero turns transcoding off.
  Millis film_wait_max{10'000};    ///< For a place. The film that holds one may last for hours.
  Millis silent_work_max{60'000};  ///< CPU time in which FFmpeg must produce something.
  /// Apple's player hangs up after 3.5 s without a header. Until then, a failure has a status.
  Millis header_wait_max{1500};
  std::shared_ptr<media::SlowFilms> slow_films = std::make_shared<media::SlowFilms>();
};

struct Request {
  UniqueFd file;
  home::Item item = {};
  home::Rendition rendition = {};
  NodeId listener = {};      ///< Zero for the home's own protocols, which never resume.
  std::uint64_t offset = 0;  ///< Above zero, it resumes an output of the same listener.
  SampleSpan span = {};      ///< Of music.
  /// Of an HLS segment whose picture is converted: where it and the following ones may end.
  std::vector<std::uint64_t> cuts_ms = {};
  /// A film's sound files and then its later parts. They become FFmpeg's descriptors from 3 on, and
  /// must have higher numbers than the last of those.
  std::vector<UniqueFd> more_files = {};
};

class JobTable;

/// Output is a listener's handle on a job. Dropping it kills FFmpeg, unless that may make the next
/// HLS segment. It may be used from any thread, no call blocks, and it may outlive its
/// `Transcoder`.
class Output {
 public:
  /// Empty bytes mark the end. It is called on the transcoder's thread and must only post.
  using OnRead = std::function<void(Result<Bytes>)>;

  Output(std::weak_ptr<JobTable> table, std::uint64_t id);
  Output(const Output&) = delete;
  Output& operator=(const Output&) = delete;
  ~Output();

  /// Delivers the next 1 to `bytes_max` bytes. A read of none returns when the header may be sent:
  /// once there are bytes, or a segment has been worked on for `Options::header_wait_max`.
  /// One read at a time. `done` may still be called just after this handle is dropped, but never
  /// after the transcoder's destructor has returned.
  /// Errors: those of `media::check_transcode`, `overloaded` (it waited for a place in vain),
  /// `converter_missing`, `not_convertible`, `range_invalid` (the offset cannot be resumed),
  /// `in_use` (a seek of the listener replaced this request), `not_readable` (the disk failed),
  /// `timed_out` (FFmpeg stalled, or this output fell behind another one of its job).
  void read(std::size_t bytes_max, OnRead done);

  /// Call it before dropping the handle if the listener may not have received everything. The job
  /// then waits a few seconds for a request that resumes it, unless another job needs its place.
  void keep_for_resume() { keeps_ = true; }

 private:
  std::weak_ptr<JobTable> table_;
  std::uint64_t id_;
  bool keeps_ = false;
};

/// Transcoder runs a limited number of sandboxed FFmpeg processes from one thread of its own.
class Transcoder {
 public:
  explicit Transcoder(Options options);
  Transcoder(const Transcoder&) = delete;
  Transcoder& operator=(const Transcoder&) = delete;
  ~Transcoder();  ///< Kills every job and fails pending reads with `stopping`.

  /// From any thread. The first `read` reports a refusal, so send no header before it returns.
  [[nodiscard]] std::unique_ptr<Output> open(Request request);

 private:
  std::shared_ptr<JobTable> table_;
};

}  // namespace hearth::transcode
