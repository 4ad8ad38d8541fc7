#include "nodes/common/http/http2_session.hpp"

#include "nodes/common/http/http2_exchange.hpp"
#include "nodes/common/http/problem.hpp"

#include <algorithm>
#include <cstring>
#include <nghttp2/nghttp2.h>
#include <utility>

namespace hearth::http {

namespace {

using StreamPhase = Http2Stream::Phase;

constexpr std::uint32_t streams_max = 128;
constexpr std::size_t bodies_bytes_max = 2U << 20U;  ///< Of the requests that are still arriving.
constexpr std::size_t unsent_frames_max = 1024;      ///< For a client that asks and does not read.
/// Large batches save system calls. On a slow path they would delay the next answer.
constexpr std::size_t batch_bytes_min = 32U << 10U;
constexpr std::size_t batch_bytes_max = 512U << 10U;
constexpr Millis slow_flush{20};
constexpr Millis abort_patience{2000};
/// A body up to this size, such as JSON or a cover, is sent before larger ones.
constexpr std::uint64_t small_body_bytes = 256U << 10U;

}  // namespace

Http2Session::Http2Session(std::shared_ptr<TlsTransport> transport,
                           std::shared_ptr<const SessionContext> context,
                           std::function<void()> closed)
    : transport_(std::move(transport)),
      context_(std::move(context)),
      closed_(std::move(closed)),
      nghttp2_(new_nghttp2_session(), &nghttp2_session_del),
      idle_until_(EventLoop::now() + context_->limits.head_deadline),
      batch_bytes_(batch_bytes_min) {}

void Http2Session::start() {
  const auto& limits = context_->limits;
  const auto fields_bytes_max =
      limits.head_bytes_max + (limits.long_query_path.empty() ? 0 : limits.body_bytes_max);
  const std::array<nghttp2_settings_entry, 3> settings{
      {{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, streams_max},
       {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, static_cast<std::uint32_t>(fields_bytes_max)},
       {NGHTTP2_SETTINGS_NO_RFC7540_PRIORITIES, 1}}};
  if (!nghttp2_ || nghttp2_submit_settings(nghttp2_.get(), NGHTTP2_FLAG_NONE, settings.data(),
                                           settings.size()) != 0) {
    close();
    return;
  }
  ping();
  sweep();
  read_more();
}

// ---- requests ----

void Http2Session::read_more() {
  transport_->read([self = shared_from_this()](std::string_view bytes) {
    if (self->is_ending_) {
      return;
    }
    if (bytes.empty()) {
      self->close();
    } else {
      self->receive(bytes);
    }
  });
}

void Http2Session::receive(std::string_view bytes) {
  if (nghttp2_session_mem_recv(nghttp2_.get(), reinterpret_cast<const std::uint8_t*>(bytes.data()),
                               bytes.size()) < 0 ||
      nghttp2_session_get_outbound_queue_size(nghttp2_.get()) > unsent_frames_max) {
    context_->count_refusal("http2_abuse");
    close();
    return;
  }
  run_deferred();
  if (budget().is_spent()) {
    retire();
  }
  read_more();
  pump();
}

void Http2Session::open_stream(std::int32_t id) {
  const auto& limits = context_->limits;
  const auto stream = std::make_shared<Http2Stream>(Http2Stream{
      id, Http2Request(limits.head_bytes_max, limits.body_bytes_max, limits.long_query_path),
      EventLoop::now() + limits.head_deadline + limits.body_deadline});
  streams_.emplace(id, stream);
  if (budget().is_spent()) {
    reset(*stream, NGHTTP2_REFUSED_STREAM);
  }
}

void Http2Session::receive_body(Http2Stream& stream, std::string_view bytes) {
  auto held = bytes.size();
  for (const auto& [id, other] : streams_) {
    held += other->request.body_bytes();
  }
  if (held > bodies_bytes_max) {
    context_->count_refusal("bodies_too_large");
    reset(stream, NGHTTP2_REFUSED_STREAM);
  } else {
    stream.request.add_body(bytes);
  }
}

void Http2Session::dispatch(const std::shared_ptr<Http2Stream>& stream) {
  if (budget().is_spent()) {
    reset(*stream, NGHTTP2_REFUSED_STREAM);  // The client repeats it on a new connection.
  }
  if (stream->phase != StreamPhase::answering) {
    return;
  }
  budget().count_request();
  auto outcome = stream->request.take();
  Request request;
  std::optional<Refusal> refusal;
  if (auto* complete = std::get_if<Request>(&outcome)) {
    request = std::move(*complete);
    request.peer = transport_->peer();
    refusal = context_->site->admit(request);
  } else {
    refusal = std::get<Refusal>(outcome);
  }
  auto exchange = std::make_shared<Http2Exchange>(shared_from_this(), stream, std::move(request));
  if (refusal) {
    context_->count_refusal(refusal->code);
    exchange->respond(problem(refusal->status, refusal->code, refusal->detail));
  } else {
    context_->handler(std::move(exchange));
  }
}

// ---- responses ----

void Http2Session::send_head(Http2Stream& stream, const Fields& fields, std::uint64_t body_bytes) {
  if (stream.phase != StreamPhase::answering) {
    return;
  }
  budget().count_response(body_bytes == length_unknown ? 0 : body_bytes);
  // Large bodies take turns, so that a download does not hold up a track.
  stream.is_large = body_bytes > small_body_bytes;
  const nghttp2_extpri priority{stream.is_large ? 3U : 2U, stream.is_large ? 1 : 0};
  nghttp2_session_change_extpri_stream_priority(nghttp2_.get(), stream.id, &priority, 1);
  if (!submit_response(stream.id, fields, body_bytes != 0)) {
    reset(stream, NGHTTP2_INTERNAL_ERROR);
  } else if (body_bytes == 0) {
    complete(stream);
  }
  wake();
}

void Http2Session::send_chunk(Http2Stream& stream, Bytes chunk, bool is_last,
                              std::function<void()> taken) {
  if (stream.phase != StreamPhase::answering) {
    return;
  }
  if (chunk.empty() && !is_last) {
    deferred_.push_back(std::move(taken));
  } else {
    stream.chunk = std::move(chunk);
    stream.is_last_chunk = is_last;
    stream.taken = std::move(taken);
    stream.deadline = EventLoop::now() + context_->limits.stall_deadline;
    nghttp2_session_resume_data(nghttp2_.get(), stream.id);
  }
  wake();
}

void Http2Session::send_frame(Http2Stream& stream, std::string_view header, std::size_t bytes) {
  auto* payload = stream.chunk.data() + stream.chunk_sent;
  if (stream.chunk_sent >= header.size()) {
    // The header overwrites bytes that have been sent, which spares a copy of the payload.
    std::memcpy(payload - header.size(), header.data(), header.size());
    transport_->encrypt(view_of(payload - header.size(), header.size() + bytes));
  } else {
    transport_->encrypt(header);
    transport_->encrypt(view_of(payload, bytes));
  }
  window_.on_sent(bytes);
  stream.chunk_sent += bytes;
  if (stream.chunk_sent != stream.chunk.size()) {
    return;
  }
  stream.chunk = Bytes();
  stream.chunk_sent = 0;
  stream.deadline.reset();
  deferred_.push_back(std::exchange(stream.taken, nullptr));
  if (stream.is_last_chunk) {
    complete(stream);
  }
}

std::uint64_t Http2Session::ping() {
  const auto number = window_.on_ping(EventLoop::now());
  nghttp2_submit_ping(nghttp2_.get(), NGHTTP2_FLAG_NONE,
                      reinterpret_cast<const std::uint8_t*>(&number));
  return number;
}

void Http2Session::on_ping_ack(std::uint64_t number) {
  window_.on_ack(number, EventLoop::now());
  // A window that has closed needs a PING behind its last byte to open again.
  if (window_.wants_ping()) {
    ping();
  }
  for (const auto& [id, stream] : streams_) {
    nghttp2_session_resume_data(nghttp2_.get(), id);
  }
}

void Http2Session::wake() {
  if (!std::exchange(is_woken_, true)) {
    context_->loop.post([self = shared_from_this()] {
      self->is_woken_ = false;
      self->pump();
    });
  }
}

void Http2Session::pump() {
  ssize_t size = is_ending_ || flushing_since_ ? 0 : 1;
  while (size > 0 && transport_->queued() < batch_bytes_) {
    const std::uint8_t* frame = nullptr;
    size = nghttp2_session_mem_send(nghttp2_.get(), &frame);
    transport_->encrypt(view_of(frame, static_cast<std::size_t>(std::max<ssize_t>(size, 0))));
  }
  if (size < 0) {
    close();
  } else if (is_ending_ || flushing_since_) {
    // `on_flushed` goes on.
  } else if (transport_->queued() != 0) {
    flushing_since_ = EventLoop::now();
    transport_->flush([self = shared_from_this()](bool is_ok) { self->on_flushed(is_ok); });
  } else if (nghttp2_session_want_read(nghttp2_.get()) == 0) {
    linger();
  }
  run_deferred();
}

void Http2Session::on_flushed(bool is_ok) {
  const bool was_slow = EventLoop::now() - *std::exchange(flushing_since_, {}) > slow_flush;
  batch_bytes_ =
      was_slow ? batch_bytes_min : std::min(batch_bytes_ + batch_bytes_min, batch_bytes_max);
  if (is_ok) {
    pump();
  } else {
    close();
  }
}

// ---- ends ----

/// The whole response is on its way. The stream stays open if the client is still sending.
void Http2Session::complete(Http2Stream& stream) {
  stream.phase = StreamPhase::over;
  if (nghttp2_session_get_stream_remote_close(nghttp2_.get(), stream.id) == 0) {
    stream.deadline = EventLoop::now() + context_->limits.body_deadline;
  }
  deferred_.emplace_back([released = std::exchange(stream.gone, nullptr)] {});
}

/// The response will not be completed.
void Http2Session::abandon(Http2Stream& stream) {
  stream.phase = StreamPhase::over;
  stream.deadline.reset();
  stream.chunk = Bytes();
  deferred_.push_back(std::exchange(stream.gone, nullptr));
  deferred_.emplace_back([released = std::exchange(stream.taken, nullptr)] {});
}

void Http2Session::reset(Http2Stream& stream, std::uint32_t code) {
  if (stream.phase != StreamPhase::over) {
    nghttp2_submit_rst_stream(nghttp2_.get(), NGHTTP2_FLAG_NONE, stream.id, code);
    abandon(stream);
  }
}

void Http2Session::abort(Http2Stream& stream) {
  const auto gone = std::exchange(stream.gone, nullptr);
  if (stream.phase == StreamPhase::answering && stream.is_large) {
    const auto check = [weak = weak_from_this(), number = ping()] {
      if (const auto self = weak.lock()) {
        self->check_abort(number);
      }
    };
    abort_timers_.push_back(context_->loop.after(abort_patience, check));
  }
  reset(stream, NGHTTP2_INTERNAL_ERROR);
  wake();
  if (gone) {
    gone();
  }
}

void Http2Session::check_abort(std::uint64_t ping_number) {
  abort_timers_.pop_front();
  if (!window_.is_acknowledged(ping_number)) {
    boost::system::error_code ignored;
    transport_->socket().set_option(Transport::Socket::linger(true, 0), ignored);
    close();
  }
}

void Http2Session::forget_stream(std::int32_t id) {
  if (const auto node = streams_.extract(id)) {
    abandon(*node.mapped());
    idle_until_ = EventLoop::now() + context_->limits.idle_deadline;
  }
}

void Http2Session::run_deferred() {
  while (!deferred_.empty()) {
    for (const auto& task : std::exchange(deferred_, {})) {
      if (task) {
        task();
      }
    }
  }
}

void Http2Session::sweep() {
  const auto now = EventLoop::now();
  const auto& limits = context_->limits;
  const bool is_idle = (streams_.empty() || is_ending_) && now >= idle_until_;
  if ((is_idle && (is_retired_ || is_ending_)) ||
      now - flushing_since_.value_or(now) > limits.stall_deadline) {
    close();
    return;
  }
  if (is_idle) {
    retire();
  } else if (streams_.empty()) {
    transport_->rest();
  }
  continue_winding_down();
  for (const auto& [id, stream] : streams_) {
    if (stream->deadline && now >= *stream->deadline) {
      if (stream->phase == StreamPhase::receiving) {
        context_->count_refusal("request_too_slow");
      }
      const auto code = stream->phase == StreamPhase::over ? NGHTTP2_NO_ERROR : NGHTTP2_CANCEL;
      nghttp2_submit_rst_stream(nghttp2_.get(), NGHTTP2_FLAG_NONE, id, code);
      abandon(*stream);
    }
  }
  sweep_timer_ = context_->loop.after(limits.head_deadline / 5, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) {
      self->sweep();
    }
  });
  pump();
}

/// The graceful shutdown of RFC 9113, 6.8. The first GOAWAY sends new requests elsewhere. The
/// second waits until the client has read its answers, since a PING's acknowledgement that met a
/// closed socket would reset the connection, and lose what relays still hold.
void Http2Session::continue_winding_down() {
  if (!is_winding_down_ || nghttp2_session_get_last_proc_stream_id(nghttp2_.get()) == 0) {
    return;
  }
  if (!std::exchange(has_announced_end_, true)) {
    nghttp2_submit_shutdown_notice(nghttp2_.get());
  } else if (streams_.empty() && !window_.awaits_ack()) {
    retire();
  }
}

void Http2Session::retire() {
  if (!std::exchange(is_retired_, true)) {
    nghttp2_submit_goaway(nghttp2_.get(), NGHTTP2_FLAG_NONE,
                          nghttp2_session_get_last_proc_stream_id(nghttp2_.get()), NGHTTP2_NO_ERROR,
                          nullptr, 0);
    wake();
  }
}

void Http2Session::linger() {
  is_ending_ = true;
  idle_until_ = EventLoop::now() + context_->limits.head_deadline;
  for (const auto& [id, stream] : streams_) {
    abandon(*stream);
  }
  transport_->linger(small_body_bytes, [self = shared_from_this()] { self->close(); });
}

void Http2Session::close() {
  const auto self = shared_from_this();
  is_ending_ = true;
  sweep_timer_.reset();
  transport_->close();
  for (const auto& [id, stream] : std::exchange(streams_, {})) {
    abandon(*stream);
  }
  run_deferred();
  if (const auto closed = std::exchange(closed_, nullptr)) {
    closed();
  }
}

}  // namespace hearth::http
