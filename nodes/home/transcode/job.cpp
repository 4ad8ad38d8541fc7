#include "nodes/home/transcode/job.hpp"

#include "actors/client/stream_receiver_machine.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"
#include "nodes/home/transcode/segment_order.hpp"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <string>
#include <utility>

namespace hearth::transcode {

namespace {

using Failure = boost::system::error_code;

constexpr std::size_t pipe_read_bytes = 65'536;
/// A broken connection loses at most the listener's credit and what the sender has read ahead.
constexpr std::uint64_t tail_bytes_max = client::transcode_credit_max + (1U << 20U);
constexpr std::chrono::seconds stall_max{60};
/// The speed is taken over at least so much of a film, so that one hard scene does not count.
constexpr std::uint64_t speed_window_ms = 8000;
/// FFmpeg works so far ahead of the segment that is being read.
constexpr int segment_pipe_bytes = 1 << 20;
constexpr std::size_t segment_read_bytes = segment_pipe_bytes / 2;
/// FFmpeg writes 32 KiB at a time, and waking for each write costs more than cutting it. So an
/// emptied pipe gets this long to fill, in which the quickest copy does not fill it to the brim.
constexpr Millis refill_time{4};
/// A player on the home's own computer needs the processors for its first picture.
constexpr Millis start_time{1000};

bool adopt(boost::asio::posix::stream_descriptor& pipe, UniqueFd read_end) {
  Failure failure;
  pipe.assign(read_end.get(), failure);
  return !failure && read_end.release() >= 0;
}

}  // namespace

Job::Job(boost::asio::io_context& io, Request request)
    : request_(std::move(request)),
      pipe_(io),
      exit_(io),
      stall_timer_(io),
      refilled_(io),
      message_pipe_(io) {
  const auto encoding = media::encoding_of(request_.item, request_.rendition);
  claim_.is_film = !media::is_music(request_.rendition.format);
  claim_.kbps = request_.span.is_counted ? 0 : encoding.audio_kbps;
  if (media::is_hls(request_.rendition.format)) {
    cutter_.emplace(request_.item, request_.rendition);
  }
}

Job::~Job() {
  exit_.release();
}

bool Job::can_resume(const Request& other) const {
  if (other.offset == 0 && status_.value_or(0) != 0) {
    return false;  // A listener who starts again gets a new try, not the old failure.
  }
  if (!child_ || failure_ || !is_same_playing(request_, other) || other.span != request_.span) {
    return false;
  }
  const auto segment = segment_of(other.rendition);
  const auto position = position_of({segment.value_or(0), other.offset});
  return segment && position >= tail_start_ &&
         (position <= produced_ || is_reproducible(other.item, other.rendition));
}

bool Job::has_failed_at(const Request& segment) const {
  const auto at = cutter_ && (failure_ || status_) ? segment_of(segment.rendition) : std::nullopt;
  return at && is_same_playing(request_, segment) && !end_of({*at});
}

bool Job::is_followed_by(const Request& next) const {
  return cutter_ && is_next_segment(request_, cutter_->segments().back().rendition, next);
}

bool Job::can_continue(const Request& next) const {
  if (!child_ || failure_ || status_.value_or(0) != 0 || !is_followed_by(next) ||
      !can_cut(request_, next.rendition)) {
    return false;
  }
  if (slow_films_ && !is_economical_ &&
      slow_films_->needs_economy(request_.item.id, steady_now())) {
    return false;
  }
  // Some players ask for the next segment before they read this one, which must then be kept.
  const auto& last = cutter_->segments().back();
  return last.end_byte || (has_readers() && is_small_segment(request_.item, last.rendition));
}

bool Job::is_between_segments() const {
  return cutter_ && cutter_->segments().back().end_byte &&
         std::ranges::all_of(readers_, [this](const auto& reader) {
           return position_of(reader.second) >= end_of(reader.second);
         });
}

Millis Job::next_segment_wait() const {
  return cutter_ && !failure_ && cutter_->segments().back().end_byte
             ? wait_after_segment(request_.item, cutter_->segments().back().rendition)
             : Millis{0};
}

std::optional<std::size_t> Job::segment_of(const home::Rendition& rendition) const {
  if (!cutter_) {
    return rendition == request_.rendition ? std::optional<std::size_t>(0) : std::nullopt;
  }
  const auto& all = cutter_->segments();
  const auto found = std::ranges::find(all, rendition, &SegmentCutter::Segment::rendition);
  return found == all.end() ? std::nullopt : std::optional<std::size_t>(found - all.begin());
}

std::uint64_t Job::position_of(const Reader& reader) const {
  return (cutter_ ? cutter_->first_byte(reader.segment) : 0) + reader.offset;
}

std::optional<std::uint64_t> Job::end_of(const Reader& reader) const {
  return cutter_ ? cutter_->segments().at(reader.segment).end_byte : std::nullopt;
}

void Job::add_reader(std::uint64_t id, const Request& asked) {
  if (!segment_of(asked.rendition)) {
    cutter_->add(asked.rendition);
    tail_.push_back(cutter_->take());
    produced_ += tail_.back().size();
  }
  readers_[id] = {segment_of(asked.rendition).value_or(0), asked.offset};
}

bool Job::has_reached(std::uint64_t offset) const {
  return offset <= std::max(produced_, furthest_position());
}

bool Job::wants_turn() const {
  return !failure_ && !is_reading_ && !is_drained_ &&
         std::ranges::any_of(readers_, [this](const auto& reader) {
           return reader.second.pending && position_of(reader.second) >= produced_;
         });
}

TurnClaim Job::claim() const {
  auto claim = claim_;
  claim.is_background = request_.rendition.is_background;
  claim.is_awaited = wants_turn() || (is_reading_ && has_readers());
  return claim;
}

std::uint64_t Job::furthest_position() const {
  std::uint64_t furthest = 0;
  for (const auto& [id, reader] : readers_) {
    furthest = std::max(furthest, position_of(reader));
  }
  return furthest;
}

void Job::prepare_seek(const Options& options, const Request& next) {
  if (!standby_ && !request_.rendition.is_background && steady_now() - started_at_ >= start_time) {
    standby_ = std::make_unique<Standby>(options, next);
  }
}

void Job::take_standby(Job& earlier) {
  if (!standby_ && earlier.standby_ && is_same_playing(earlier.request_, request_)) {
    standby_ = std::move(earlier.standby_);
  }
}

Result<void> Job::spawn(const Options& options) {
  // Only a converted picture in HLS has cuts, and only there can another process take over.
  if (!request_.cuts_ms.empty() && !request_.rendition.is_background) {
    slow_films_ = options.slow_films;
    is_economical_ = slow_films_->needs_economy(request_.item.id, steady_now());
  }
  auto command = claim_.is_film ? ffmpeg_arguments(request_.item, request_.rendition,
                                                   request_.cuts_ms, is_economical_)
                                : music_arguments(request_.item, request_.rendition, request_.span);
  logs::debug("transcode.started", fmt::format("{} {}", options.ffmpeg, fmt::join(command, " ")));
  auto waiting = standby_ ? std::exchange(standby_, nullptr)->run(command) : std::nullopt;
  auto process = waiting ? Result<FfmpegProcess>(std::move(*waiting))
                         : start_ffmpeg(options, request_, std::move(command));
  request_.file.reset();
  request_.more_files.clear();
  HEARTH_TRY(process);
  auto& [output, messages, child] = process.value();
  if (cutter_) {
    static_cast<void>(::fcntl(output.get(), F_SETPIPE_SZ, segment_pipe_bytes));
  }
  child_ = std::move(child);
  Failure failure;
  exit_.assign(child_->descriptor(), failure);
  if (failure || !adopt(pipe_, std::move(output)) || !adopt(message_pipe_, std::move(messages))) {
    return Error{ErrorCode::overloaded, "the home has run out of file descriptors"};
  }
  return {};
}

void Job::start(const Options& options, std::function<void()> on_want,
                std::function<void()> on_exit) {
  if (const auto spawned = spawn(options); !spawned) {
    logs::warning("transcode.failed", spawned.error().detail);
    fail(spawned.error());
    return;
  }
  started_at_ = steady_now();
  silent_work_max_ = options.silent_work_max;
  on_want_ = std::move(on_want);
  on_exit_ = std::move(on_exit);
  read_messages();
  serve();
}

void Job::read_messages() {
  const auto on_read = [this, self = shared_from_this()](const Failure& ended, std::size_t bytes) {
    messages_.feed({message_buffer_.data(), bytes});
    if (messages_.has_read_error() && (request_.span.padded_count != 0 || cutter_) && !failure_) {
      // FFmpeg would go on with silence, and the song or segment would be complete before FFmpeg
      // ends.
      logs::warning("transcode.failed", error_of_exit(exit_unreadable).detail);
      fail(error_of_exit(exit_unreadable));
    }
    ended ? await_exit() : read_messages();
  };
  message_pipe_.async_read_some(boost::asio::buffer(message_buffer_), on_read);
}

void Job::await_exit() {
  const auto on_ended = [this, self = shared_from_this()](const Failure&) {
    status_ = child_->exit_status().value_or(0);
    if (messages_.has_read_error()) {
      status_ = exit_unreadable;
    } else if (*status_ == 0 && !messages_.has_finished()) {
      status_ = exit_unfinished;
    }
    if (*status_ != 0 && !failure_) {
      logs::warning("transcode.failed", error_of_exit(*status_).detail);
    }
    take_output({});
    on_exit_();
    serve();
  };
  exit_.async_wait(boost::asio::posix::descriptor_base::wait_read, on_ended);
}

void Job::read(std::uint64_t id, std::size_t bytes_max, Output::OnRead done) {
  auto& reader = readers_.at(id);
  reader.wanted_bytes = bytes_max;
  reader.pending = std::move(done);
  serve(reader);
}

void Job::release_header(std::uint64_t id) {
  if (auto& reader = readers_.at(id); reader.pending && reader.wanted_bytes == 0) {
    std::exchange(reader.pending, nullptr)(Bytes());
  }
}

void Job::remove_reader(std::uint64_t id) {
  if (const auto reader = readers_.extract(id); reader && reader.mapped().pending) {
    reader.mapped().pending(Error{ErrorCode::stopping, "the listener left"});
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
  message_pipe_.close(ignored);
  serve();
}

void Job::serve() {
  for (auto& [id, reader] : readers_) {
    serve(reader);
  }
}

void Job::serve(Reader& reader) {
  if (!reader.pending || is_waiting()) {
    return;
  }
  const auto reply = [&reader](Result<Bytes> result) {
    std::exchange(reader.pending, nullptr)(std::move(result));
  };
  const auto position = position_of(reader);
  const auto end = end_of(reader);
  const bool has_ended = end && position >= *end;
  if (failure_ && !has_ended) {
    reply(*failure_);
  } else if (has_ended || (is_drained_ && status_ && position >= produced_)) {
    reply(outcome(reader));
  } else if (position < tail_start_) {
    // The error is transient, so a listener who is still there resumes with a job of its own.
    reply(Error{ErrorCode::timed_out, "the stream fell behind another one of the same job"});
  } else if (position < produced_) {
    reply(take_from_tail(reader));
  } else if (!is_drained_) {
    on_want_();
  }
}

void Job::watch_for_stall() {
  stall_timer_.expires_after(silent_work_max_ / 4);
  stall_timer_.async_wait([weak = weak_from_this()](const Failure& cancelled) {
    const auto job = weak.lock();
    if (!job || cancelled || !job->is_reading_) {
      return;
    }
    const auto waits = [](const auto& reader) { return reader.second.pending != nullptr; };
    if ((job->silence_.has_worked(job->silent_work_max_) || job->silence_.has_stalled(stall_max)) &&
        std::ranges::any_of(job->readers_, waits)) {
      job->fail({ErrorCode::timed_out, "FFmpeg produced nothing for a minute"});
    } else {
      job->watch_for_stall();
    }
  });
}

void Job::read_pipe() {
  if (std::exchange(is_reading_, true)) {
    return;
  }
  silence_ = sandbox::WorkTimer(child_->pid());
  watch_for_stall();
  buffer_.resize(cutter_ ? segment_read_bytes : pipe_read_bytes);
  const auto on_read = [this, self = shared_from_this(), since = steady_now()](const Failure& ended,
                                                                               std::size_t bytes) {
    is_reading_ = false;
    is_drained_ = ended.failed();
    refilled_.expires_after(cutter_ && bytes < buffer_.size() ? refill_time : Millis{0});
    take_output({buffer_.data(), bytes});
    measure_speed(since);
    claim_.served(produced_ > furthest_position() ? bytes : 0, std::chrono::steady_clock::now());
    trim_tail();
    serve();
  };
  refilled_.async_wait([this, on_read](const Failure&) {
    pipe_.async_read_some(boost::asio::buffer(buffer_), on_read);
  });
}

void Job::take_output(BytesView output) {
  if (!cutter_) {
    tail_.emplace_back(output.begin(), output.end());
  } else if (output.empty() && (!is_drained_ || status_ != 0)) {
    return;  // Only an FFmpeg that has finished well completes the segment that it was making.
  } else if (const auto fed = cutter_->feed(output); fed) {
    tail_.push_back(cutter_->take());
  } else {
    logs::warning("transcode.failed", fed.error().detail);
    fail(fed.error());
    return;
  }
  produced_ += tail_.back().size();
  if (tail_.back().empty()) {
    tail_.pop_back();
  }
}

/// Only the time in which a reader waits for FFmpeg counts, so a pause or a slow line does not. Nor
/// does the wait for the first bytes, which includes FFmpeg's start and its seek.
void Job::measure_speed(Instant waiting_since) {
  if (!slow_films_) {
    return;
  }
  const auto& segments = cutter_->segments();
  const auto& [segment, end_byte] = *std::find_if(segments.begin(), segments.end() - 1,
                                                  [](const auto& each) { return !each.end_byte; });
  if (!measured_from_ms_) {
    if (segment.format != home::RenditionFormat::hls_header) {
      measured_from_ms_ = segment.start_ms;
    }
    return;
  }
  const auto now = steady_now();
  waited_ += now - waiting_since;
  const auto begun_ms = segment.start_ms + segment.length_ms - *measured_from_ms_;
  const auto made_ms = begun_ms - (end_byte ? 0 : segment.length_ms);
  const bool is_whole = made_ms >= speed_window_ms;
  // A window is lost, long before its end, once it has taken longer than it plays.
  if (!is_whole && waited_ <= Millis(std::max(begun_ms, speed_window_ms))) {
    return;
  }
  const auto speed = static_cast<std::uint32_t>(Millis(is_whole ? made_ms : begun_ms) * 100 /
                                                (waited_ + Millis{1}));
  if (speed < 100 && !std::exchange(was_slow_, true)) {
    logs::info(
        "transcode.slow",
        is_economical_
            ? "a film is converted too slowly even with cheaper settings: see `hearth doctor`"
            : "a film is converted too slowly, so it gets cheaper settings",
        {{"speed_percent", std::to_string(speed)}});
  }
  slow_films_->record(request_.item.id, is_economical_, speed, now);
  if (is_whole) {
    *measured_from_ms_ += made_ms;
    waited_ = {};
  }
}

void Job::trim_tail() {
  const bool may_resume = request_.listener != NodeId{} || !claim_.is_film || cutter_;
  const auto furthest = furthest_position();
  auto kept = may_resume && !request_.span.is_counted ? tail_bytes_max : 0;
  for (const auto& [id, reader] : readers_) {
    if (const auto behind = furthest - position_of(reader); cutter_ && behind <= held_bytes_max) {
      kept = std::max(kept, behind);
    }
  }
  while (!tail_.empty() && tail_start_ + tail_.front().size() + kept <= furthest) {
    tail_start_ += tail_.front().size();
    tail_.pop_front();
  }
}

Bytes Job::take_from_tail(Reader& reader) {
  const auto position = position_of(reader);
  auto chunk = tail_.rbegin();
  auto chunk_start = produced_ - chunk->size();
  while (chunk_start > position) {
    chunk_start -= (++chunk)->size();
  }
  const auto rest = BytesView(*chunk).subspan(static_cast<std::size_t>(position - chunk_start));
  const auto left = static_cast<std::size_t>(end_of(reader).value_or(produced_) - position);
  const auto taken = rest.first(std::min({rest.size(), reader.wanted_bytes, left}));
  reader.offset += taken.size();
  return {taken.begin(), taken.end()};
}

Result<Bytes> Job::outcome(const Reader& reader) const {
  const auto end = end_of(reader);
  const auto status = end ? 0 : status_.value_or(0);
  if (status != 0 || end.value_or(produced_) == position_of({reader.segment})) {
    return error_of_exit(status);
  }
  if (position_of(reader) > end.value_or(produced_)) {
    return Error{ErrorCode::range_invalid, "the offset lies after the end of the stream"};
  }
  return Bytes();
}

}  // namespace hearth::transcode
