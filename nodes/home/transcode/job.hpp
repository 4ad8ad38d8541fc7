#pragma once

#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/sandbox/work_timer.hpp"
#include "nodes/home/transcode/ffmpeg_messages.hpp"
#include "nodes/home/transcode/ffmpeg_process.hpp"
#include "nodes/home/transcode/segment_cutter.hpp"
#include "nodes/home/transcode/transcoder.hpp"
#include "nodes/home/transcode/turns.hpp"

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace hearth::transcode {

/// Job is one run of FFmpeg and the tail of its output. It reads the pipe only for a pending
/// `read` and in its turn, so a slow listener or a more urgent job pauses FFmpeg. It lives on the
/// transcoder's thread, and keeps itself alive until its process is reaped.
///
/// It may have several readers, each known by the id of its output. The fastest sets the pace.
/// For HLS the output is a row of segments, and each reader gets one of them.
class Job : public std::enable_shared_from_this<Job> {
 public:
  Job(boost::asio::io_context& io, Request request);
  ~Job();

  [[nodiscard]] const Request& request() const { return request_; }
  [[nodiscard]] bool is_waiting() const { return !child_ && !failure_; }
  [[nodiscard]] bool is_running() const { return child_ && !status_ && !failure_; }
  /// Whether this job can give `other` its bytes from `other.offset` on.
  [[nodiscard]] bool can_resume(const Request& other) const;
  /// Whether this job was asked for that HLS segment, and could not complete it.
  [[nodiscard]] bool has_failed_at(const Request& segment) const;
  /// Whether `next` is the HLS segment after this job's last one, even if the job has failed.
  [[nodiscard]] bool is_followed_by(const Request& next) const;
  /// Whether this job can go on to make that segment.
  [[nodiscard]] bool can_continue(const Request& next) const;
  /// Whether all segments that were asked for have been read.
  [[nodiscard]] bool is_between_segments() const;
  /// How long a request for the next segment may take to come. Zero: none is expected.
  [[nodiscard]] Millis next_segment_wait() const;
  /// Whether FFmpeg or a reader has got as far as `offset`.
  [[nodiscard]] bool has_reached(std::uint64_t offset) const;
  [[nodiscard]] bool has_readers() const { return !readers_.empty(); }

  /// Whether a reader waits for bytes that only `take_turn` can bring.
  [[nodiscard]] bool wants_turn() const;
  [[nodiscard]] TurnClaim claim() const;

  /// Loads another FFmpeg with the files of `next` for a seek, unless this job has only just begun.
  /// It ends with this object, or goes to a later job of the same listener and film.
  void prepare_seek(const Options& options, const Request& next);
  void take_standby(Job& earlier);

  /// Starts FFmpeg or fails the job. `on_want` is called when `wants_turn` may have become true,
  /// and `on_exit` once the process is reaped.
  void start(const Options& options, std::function<void()> on_want, std::function<void()> on_exit);
  void take_turn() { read_pipe(); }
  /// `asked` is this job's own request, or one that it can resume or continue.
  void add_reader(std::uint64_t id, const Request& asked);
  void read(std::uint64_t id, std::size_t bytes_max, Output::OnRead done);
  /// Answers the reader's pending read of no bytes, if there is one.
  void release_header(std::uint64_t id);
  /// Fails the reader's pending read, if there is one, but lets FFmpeg live.
  void remove_reader(std::uint64_t id);
  /// Kills FFmpeg. This and every later read gets the first error.
  void fail(const Error& error);

 private:
  struct Reader {
    std::size_t segment = 0;
    std::uint64_t offset = 0;  ///< Of its next byte, from the start of its segment.
    std::size_t wanted_bytes = 0;
    Output::OnRead pending = {};
  };

  [[nodiscard]] Result<void> spawn(const Options& options);
  void read_messages();
  void await_exit();
  void serve();
  void serve(Reader& reader);
  void read_pipe();
  void watch_for_stall();
  void take_output(BytesView output);
  void measure_speed(Instant waiting_since);
  void trim_tail();
  [[nodiscard]] std::optional<std::size_t> segment_of(const home::Rendition& rendition) const;
  [[nodiscard]] std::uint64_t position_of(const Reader& reader) const;
  [[nodiscard]] std::optional<std::uint64_t> end_of(const Reader& reader) const;
  [[nodiscard]] std::uint64_t furthest_position() const;
  [[nodiscard]] Bytes take_from_tail(Reader& reader);
  [[nodiscard]] Result<Bytes> outcome(const Reader& reader) const;

  Request request_;
  std::unique_ptr<sandbox::ChildProcess> child_;
  std::unique_ptr<Standby> standby_;
  Instant started_at_;
  boost::asio::posix::stream_descriptor pipe_;
  boost::asio::posix::stream_descriptor exit_;  ///< It borrows the child's descriptor.
  boost::asio::steady_timer stall_timer_;
  boost::asio::steady_timer refilled_;  ///< When the pipe may be read again.
  sandbox::WorkTimer silence_;          ///< Since the pending read of the pipe began.
  Millis silent_work_max_{0};
  boost::asio::posix::stream_descriptor message_pipe_;
  std::array<char, 4096> message_buffer_{};
  FfmpegMessages messages_;
  std::function<void()> on_want_;
  std::function<void()> on_exit_;
  TurnClaim claim_;
  std::shared_ptr<media::SlowFilms> slow_films_;  ///< Null unless its speed is measured.
  bool is_economical_ = false;
  bool was_slow_ = false;
  /// Since when in the film the speed is measured, and how long readers have waited since then.
  std::optional<std::uint64_t> measured_from_ms_;
  Instant::duration waited_{};
  std::optional<SegmentCutter> cutter_;
  std::optional<int> status_;
  std::optional<Error> failure_;
  bool is_reading_ = false;
  bool is_drained_ = false;

  Bytes buffer_;
  std::deque<Bytes> tail_;  ///< The output from `tail_start_` up to `produced_`.
  std::uint64_t tail_start_ = 0;
  std::uint64_t produced_ = 0;
  std::map<std::uint64_t, Reader> readers_;
};

}  // namespace hearth::transcode
