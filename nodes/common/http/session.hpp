#pragma once

#include "nodes/common/http/connection.hpp"
#include "nodes/common/http/request_reader.hpp"
#include "nodes/common/http/transport.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hearth::http {

/// One connection: reads a request, waits for its answer, sends it, and again.
class Session final : public Connection, public std::enable_shared_from_this<Session> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  /// `closed` is called once.
  Session(std::shared_ptr<Transport> transport, std::shared_ptr<const SessionContext> context,
          std::function<void()> closed);

  void start() override;
  void close() override;
  void retire() override;
  void wind_down() override;
  [[nodiscard]] bool waiting() const override { return phase_ != Phase::answering; }
  [[nodiscard]] Instant waiting_since() const { return since_; }

  // For the exchange in progress.
  void send_head(std::string head, bool keep_alive);
  void send_last(std::string body);
  /// The next `send_chunk`, of so many bytes, is sent in the chunked transfer coding.
  void frame_chunk(std::size_t bytes);
  void lend_socket(std::function<void(int socket)> ready);
  /// While it is on, closing resets the connection, even if the process is killed. That is how a
  /// client can tell a cut close-delimited body from a complete one.
  void reset_on_close(bool on);
  [[nodiscard]] const SessionContext& context() const { return *context_; }
  void send_chunk(Bytes chunk, bool last, std::function<void()> taken);
  void watch(std::function<void()> gone);
  void count(unsigned status) const;
  [[nodiscard]] bool is_open() const { return socket_.is_open(); }
  [[nodiscard]] bool is_winding_down() const { return is_winding_down_; }
  /// Null unless the server is public.
  [[nodiscard]] ConnectionBudget* budget() const { return transport_->budget(); }

 private:
  enum class Phase { fresh, idle, head, body, answering, closing };
  /// How much of the answer's head exists.
  enum class Head { none, first_byte_sent, whole };

  void next_request();
  void send_interim();
  void read_more();
  void enter(Phase phase);
  void expired();
  void refuse(const Refusal& refusal);
  void dispatch(Request request);
  [[nodiscard]] std::optional<Refusal> admit_locally(Request& request) const;
  void answer_now(Request request, Response response);
  void write(std::function<void()> done);
  void exchange_over();
  void linger();
  void watch_for_reset();
  void watch_for_hang_up();

  std::shared_ptr<Transport> transport_;
  Socket& socket_;  ///< The transport's.
  std::shared_ptr<const SessionContext> context_;
  std::function<void()> closed_;
  RequestReader reader_;
  std::string head_;  ///< Not yet sent.
  Bytes chunk_;       ///< Being sent after `head_`.
  std::string tail_;  ///< Being sent after `chunk_`.
  Socket::endpoint_type local_;
  std::function<void()> gone_;
  std::shared_ptr<void> deadline_;
  Phase phase_ = Phase::fresh;
  Head head_made_ = Head::none;
  Instant since_;
  bool keep_alive_ = true;
  bool sending_interim_ = false;  ///< Nothing else may be sent meanwhile.
  bool is_winding_down_ = false;
  bool watching_ = false;
  bool is_lent_ = false;
  bool discards_body_ = false;
  bool resets_on_close_ = false;
};

}  // namespace hearth::http
