// The glue between `Http2Session` and the C interface of nghttp2.

#include "nodes/common/http/http2_session.hpp"

#include <algorithm>
#include <cstring>
#include <nghttp2/nghttp2.h>

namespace hearth::http {

namespace {

using StreamPhase = Http2Stream::Phase;

constexpr std::size_t frame_header_bytes = 9;
/// With its header, a DATA frame fills one TLS record.
constexpr std::size_t frame_payload_bytes = TlsTransport::record_bytes - frame_header_bytes;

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
    if (frame->hd.type == NGHTTP2_PING && (frame->hd.flags & NGHTTP2_FLAG_ACK) != 0) {
      std::uint64_t number = 0;
      std::memcpy(&number, frame->ping.opaque_data, sizeof number);
      of(session).on_ping_ack(number);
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
          if (self.window_.wants_ping()) {
            self.ping();
          }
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
              if (!stream || (left == 0 && !stream->is_last_chunk) ||
                  (stream->is_large && !of(session).window_.is_open())) {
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
};

nghttp2_session* Http2Session::new_nghttp2_session() {
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_option* option = nullptr;
  nghttp2_session* session = nullptr;
  if (nghttp2_session_callbacks_new(&callbacks) == 0 && nghttp2_option_new(&option) == 0) {
    Callbacks::set_for_input(callbacks);
    Callbacks::set_for_output(callbacks);
    nghttp2_option_set_no_closed_streams(option, 1);
    if (nghttp2_session_server_new2(&session, callbacks, this, option) != 0) {
      session = nullptr;
    }
  }
  nghttp2_option_del(option);
  nghttp2_session_callbacks_del(callbacks);
  return session;
}

bool Http2Session::submit_response(std::int32_t id, const Fields& fields, bool has_body) {
  std::vector<nghttp2_nv> pairs;
  pairs.reserve(fields.all().size());
  for (const auto& field : fields.all()) {
    pairs.push_back({bytes_for_nghttp2(field.name), bytes_for_nghttp2(field.value),
                     field.name.size(), field.value.size(), NGHTTP2_NV_FLAG_NONE});
  }
  const auto body = Callbacks::body_provider();
  return nghttp2_submit_response(nghttp2_.get(), id, pairs.data(), pairs.size(),
                                 has_body ? &body : nullptr) == 0;
}

}  // namespace hearth::http
