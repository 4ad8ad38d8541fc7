#include "nodes/http/http2_session.hpp"

#include "nodes/http/http2_exchange.hpp"
#include "nodes/http/problem.hpp"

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
constexpr std::size_t frame_header_bytes = 9;
/// With its header, a DATA frame fills one TLS record.
constexpr std::size_t frame_payload_bytes = TlsTransport::record_bytes - frame_header_bytes;
/// Large batches save system calls. On a slow path they would delay the next answer.
constexpr std::size_t batch_bytes_min = 32U << 10U;
constexpr std::size_t batch_bytes_max = 512U << 10U;
constexpr Millis slow_flush{20};
/// A body up to this size, such as JSON or a cover, is sent before larger ones.
constexpr std::uint64_t small_body_bytes = 256U << 10U;

std::string_view view_of(const std::uint8_t* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

/// nghttp2 copies the bytes and does not change them.
std::uint8_t* bytes_for_nghttp2(const std::string& text) {
  return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
}

}  // namespace

/// What nghttp2 calls. Its signatures are longer than ours may be, hence the lambdas.
struct Http2Session::Callbacks {
  static Http2Session& of(void* session) { return *static_cast<Http2Session*>(session); }

  static std::shared_ptr<Http2Stream> stream_in(StreamPhase phase, void* session, std::int32_t id) {
    const auto found = of(session).streams_.find(id);
    const bool is_there = found != of(session).streams_.end() && found->second->phase == phase;
    return is_there ? found->second : nullptr;
  }

  static bool opens_request(const nghttp2_frame& frame) {
    return frame.hd.type == NGHTTP2_HEADERS && frame.headers.cat == NGHTTP2_HCAT_REQUEST;
  }

  static int on_frame(nghttp2_session* /*nghttp2*/, const nghttp2_frame* frame, void* session) {
    if (frame->hd.type == NGHTTP2_RST_STREAM) {
      of(session).budget().count_reset();
    }
    const auto stream = stream_in(StreamPhase::receiving, session, frame->hd.stream_id);
    const bool is_message = frame->hd.type == NGHTTP2_HEADERS || frame->hd.type == NGHTTP2_DATA;
    if (stream && is_message &&
        ((frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0 || stream->request.is_refused())) {
      stream->phase = StreamPhase::answering;
      stream->deadline.reset();
      of(session).deferred_.emplace_back([session, stream] { of(session).dispatch(stream); });
    }
    return 0;
  }

  static void set_for_input(nghttp2_session_callbacks* callbacks) {
    nghttp2_session_callbacks_set_on_begin_headers_callback(
        callbacks, [](auto*, const nghttp2_frame* frame, void* session) {
          if (opens_request(*frame)) {
            of(session).open_stream(frame->hd.stream_id);
          }
          return 0;
        });
    nghttp2_session_callbacks_set_on_header_callback(
        callbacks, [](auto*, const nghttp2_frame* frame, const auto* name, std::size_t name_size,
                      const auto* value, std::size_t value_size, auto, void* session) {
          const auto stream = stream_in(StreamPhase::receiving, session, frame->hd.stream_id);
          if (stream && opens_request(*frame) && !stream->request.is_refused()) {
            stream->request.add_field(view_of(name, name_size), view_of(value, value_size));
            of(session).budget().count_decoded(sizeof(Field) + name_size + value_size);
          }
          return 0;
        });
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(
        callbacks,
        [](auto*, auto, std::int32_t id, const auto* bytes, std::size_t size, void* session) {
          if (const auto stream = stream_in(StreamPhase::receiving, session, id)) {
            of(session).receive_body(*stream, view_of(bytes, size));
          }
          return 0;
        });
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, &on_frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(
        callbacks, [](auto*, std::int32_t id, auto, void* session) {
          of(session).forget_stream(id);
          return 0;
        });
  }

  static void set_for_output(nghttp2_session_callbacks* callbacks) {
    nghttp2_session_callbacks_set_send_data_callback(
        callbacks,
        [](auto*, nghttp2_frame* frame, const std::uint8_t* header, std::size_t size, auto*,
           void* session) -> int {
          auto& self = of(session);
          const auto stream = stream_in(StreamPhase::answering, session, frame->hd.stream_id);
          if (!stream) {
            return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
          }
          self.send_frame(*stream, view_of(header, frame_header_bytes), size);
          return self.transport_->queued() >= self.batch_bytes_ ? NGHTTP2_ERR_PAUSE : 0;
        });
  }

  /// Says how long a stream's next DATA frame is. `send_frame` supplies its bytes.
  static nghttp2_data_provider body_provider() {
    return {{},
            [](auto*, std::int32_t id, auto*, std::size_t room, std::uint32_t* flags, auto*,
               void* session) -> ssize_t {
              const auto stream = stream_in(StreamPhase::answering, session, id);
              const auto left = stream ? stream->chunk.size() - stream->chunk_sent : 0;
              if (!stream || (left == 0 && !stream->is_last_chunk)) {
                return NGHTTP2_ERR_DEFERRED;
              }
              const auto size = std::min({left, room, frame_payload_bytes});
              *flags |= NGHTTP2_DATA_FLAG_NO_COPY;
              if (size == left && stream->is_last_chunk) {
                *flags |= NGHTTP2_DATA_FLAG_EOF;
              }
              return static_cast<ssize_t>(size);
            }};
  }

  static nghttp2_session* new_session(Http2Session& owner) {
    nghttp2_session_callbacks* callbacks = nullptr;
    nghttp2_option* option = nullptr;
    nghttp2_session* session = nullptr;
    if (nghttp2_session_callbacks_new(&callbacks) == 0 && nghttp2_option_new(&option) == 0) {
      set_for_input(callbacks);
      set_for_output(callbacks);
      nghttp2_option_set_no_closed_streams(option, 1);
      if (nghttp2_session_server_new2(&session, callbacks, &owner, option) != 0) {
        session = nullptr;
      }
    }
    nghttp2_option_del(option);
    nghttp2_session_callbacks_del(callbacks);
    return session;
  }
};

Http2Session::Http2Session(std::shared_ptr<TlsTransport> transport,
                           std::shared_ptr<const SessionContext> context,
                           std::function<void()> closed)
    : transport_(std::move(transport)),
      context_(std::move(context)),
      closed_(std::move(closed)),
      nghttp2_(Callbacks::new_session(*this), &nghttp2_session_del),
      idle_until_(EventLoop::now() + context_->limits.head_deadline),
      batch_bytes_(batch_bytes_min) {}

void Http2Session::start() {
  const std::array<nghttp2_settings_entry, 3> settings{
      {{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, streams_max},
       {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE,
        static_cast<std::uint32_t>(context_->limits.head_bytes_max)},
       {NGHTTP2_SETTINGS_NO_RFC7540_PRIORITIES, 1}}};
  if (!nghttp2_ || nghttp2_submit_settings(nghttp2_.get(), NGHTTP2_FLAG_NONE, settings.data(),
                                           settings.size()) != 0) {
    close();
    return;
  }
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
  const auto stream = std::make_shared<Http2Stream>(
      Http2Stream{id, Http2Request(limits.head_bytes_max, limits.body_bytes_max),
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
  std::vector<nghttp2_nv> pairs;
  pairs.reserve(fields.all().size());
  for (const auto& field : fields.all()) {
    pairs.push_back({bytes_for_nghttp2(field.name), bytes_for_nghttp2(field.value),
                     field.name.size(), field.value.size(), NGHTTP2_NV_FLAG_NONE});
  }
  // Large bodies take turns, so that a download does not hold up a track.
  const bool is_large = body_bytes > small_body_bytes;
  const nghttp2_extpri priority{is_large ? 3U : 2U, is_large ? 1 : 0};
  nghttp2_session_change_extpri_stream_priority(nghttp2_.get(), stream.id, &priority, 1);
  const auto body = Callbacks::body_provider();
  if (nghttp2_submit_response(nghttp2_.get(), stream.id, pairs.data(), pairs.size(),
                              body_bytes == 0 ? nullptr : &body) != 0) {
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
  reset(stream, NGHTTP2_INTERNAL_ERROR);
  wake();
  if (gone) {
    gone();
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
