#pragma once

#include "nodes/common/http/connection.hpp"
#include "nodes/common/http/delivery_window.hpp"
#include "nodes/common/http/http2_stream.hpp"
#include "nodes/common/http/tls_transport.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <vector>

struct nghttp2_session;

namespace hearth::http {

/// Http2Session is one HTTP/2 connection of a public server, on nghttp2.
///
/// A stream holds one chunk of its body at a time, and frames are made only when the socket has
/// taken the last batch. So a paused stream costs one chunk, and a new answer waits for one batch.
/// Handlers are never called from inside nghttp2.
class Http2Session final : public Connection, public std::enable_shared_from_this<Http2Session> {
 public:
  /// The transport has a budget and the context a site. `closed` is called once.
  Http2Session(std::shared_ptr<TlsTransport> transport,
               std::shared_ptr<const SessionContext> context, std::function<void()> closed);

  void start() override;
  void close() override;
  void retire() override;
  void wind_down() override { is_winding_down_ = true; }
  [[nodiscard]] bool waiting() const override { return streams_.empty(); }

  // For exchanges. They do nothing on a stream that is over.
  void send_head(Http2Stream& stream, const Fields& fields, std::uint64_t body_bytes);
  void send_chunk(Http2Stream& stream, Bytes chunk, bool is_last, std::function<void()> taken);
  /// Resets only this stream. But if the reset of a large body is still stuck behind buffered bytes
  /// after two seconds, the connection is reset, so that a revoked listener does not play on.
  void abort(Http2Stream& stream);
  [[nodiscard]] const SessionContext& context() const { return *context_; }
  [[nodiscard]] ConnectionBudget& budget() const { return *transport_->budget(); }

 private:
  struct Callbacks;
  [[nodiscard]] nghttp2_session* new_nghttp2_session();
  [[nodiscard]] bool submit_response(std::int32_t id, const Fields& fields, bool has_body);

  void read_more();
  void receive(std::string_view bytes);
  void open_stream(std::int32_t id);
  void receive_body(Http2Stream& stream, std::string_view bytes);
  void dispatch(const std::shared_ptr<Http2Stream>& stream);

  void wake();
  void pump();
  std::uint64_t ping();
  void on_ping_ack(std::uint64_t number);
  void on_flushed(bool is_ok);
  void send_frame(Http2Stream& stream, std::string_view header, std::size_t bytes);

  void complete(Http2Stream& stream);
  void abandon(Http2Stream& stream);
  void reset(Http2Stream& stream, std::uint32_t code);
  void check_abort(std::uint64_t ping_number);
  void forget_stream(std::int32_t id);
  void run_deferred();
  void sweep();
  void continue_winding_down();
  void linger();

  std::shared_ptr<TlsTransport> transport_;
  std::shared_ptr<const SessionContext> context_;
  std::function<void()> closed_;
  std::unique_ptr<nghttp2_session, void (*)(nghttp2_session*)> nghttp2_;
  std::map<std::int32_t, std::shared_ptr<Http2Stream>> streams_;
  std::vector<std::function<void()>> deferred_;  ///< Run when nghttp2 has returned.
  DeliveryWindow window_;
  std::shared_ptr<void> sweep_timer_;
  std::deque<std::shared_ptr<void>> abort_timers_;
  Instant idle_until_;  ///< Counts while there is no stream.
  std::optional<Instant> flushing_since_;
  std::size_t batch_bytes_;
  bool is_woken_ = false;
  bool is_winding_down_ = false;
  bool has_announced_end_ = false;
  bool is_retired_ = false;
  bool is_ending_ = false;  ///< Nothing more is read or sent.
};

}  // namespace hearth::http
