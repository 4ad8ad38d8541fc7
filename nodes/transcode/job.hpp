#pragma once

#include "nodes/sandbox/child_process.hpp"
#include "nodes/transcode/transcoder.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>

namespace hearth::transcode {

/// Job is one run of FFmpeg and the tail of its output. It reads the pipe only for a pending
/// `read`, so a slow listener pauses FFmpeg. It lives on the transcoder's thread, and keeps itself
/// alive until its process is reaped.
class Job : public std::enable_shared_from_this<Job> {
 public:
  Job(boost::asio::io_context& io, Request request);
  ~Job();

  [[nodiscard]] const Request& request() const { return request_; }
  [[nodiscard]] bool is_waiting() const { return !child_ && !failure_; }
  [[nodiscard]] bool is_running() const { return child_ && !status_ && !failure_; }
  /// Whether this job can give `other` its bytes from `other.offset` on.
  [[nodiscard]] bool can_resume(const Request& other) const;

  /// Starts FFmpeg or fails the job. `on_exit` is called once the process is reaped.
  void start(const Options& options, std::function<void()> on_exit);
  void read(std::size_t bytes_max, Output::OnRead done);
  /// Fails the pending read, if there is one, but lets FFmpeg live.
  void interrupt_read(const Error& error);
  /// Precondition: `can_resume` holds for the offset, and no read is pending.
  void resume_at(std::uint64_t offset) { position_ = offset; }
  /// Kills FFmpeg. This and every later read gets the first error.
  void fail(const Error& error);

 private:
  [[nodiscard]] Result<void> spawn(const Options& options);
  void serve();
  void read_pipe();
  [[nodiscard]] Bytes take_from_tail();
  [[nodiscard]] Result<Bytes> outcome() const;

  Request request_;
  std::unique_ptr<sandbox::ChildProcess> child_;
  boost::asio::posix::stream_descriptor pipe_;
  boost::asio::posix::stream_descriptor exit_;  ///< It borrows the child's descriptor.
  boost::asio::steady_timer stall_timer_;
  UniqueFd progress_;  ///< The pipe of FFmpeg's progress reports.
  std::optional<int> status_;
  std::optional<Error> failure_;
  bool is_reading_ = false;
  bool is_drained_ = false;

  Bytes buffer_;
  std::deque<Bytes> tail_;  ///< The output from `tail_start_` up to `produced_`.
  std::uint64_t tail_start_ = 0;
  std::uint64_t produced_ = 0;
  std::uint64_t position_;  ///< The next byte for the listener.
  std::size_t wanted_bytes_ = 0;
  Output::OnRead pending_;
};

}  // namespace hearth::transcode
