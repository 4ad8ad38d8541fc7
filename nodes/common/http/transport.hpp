#pragma once

#include "messages/base/types.hpp"
#include "nodes/common/http/connection_budget.hpp"

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace hearth::http {

/// Transport carries the bytes of one connection in plain text; `TlsTransport` encrypts them.
/// One read and one write may be pending at a time. Callbacks never run inside the call.
class Transport : public std::enable_shared_from_this<Transport> {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  using Parts = std::array<boost::asio::const_buffer, 3>;
  /// The bytes are valid during the call. None: the connection has ended or failed.
  using Received = std::function<void(std::string_view bytes)>;
  using Done = std::function<void(bool is_ok)>;

  /// `peer` is the client's IP address. Without a `budget`, nothing is limited.
  Transport(Socket socket, std::string peer, std::shared_ptr<ConnectionBudget> budget = nullptr);
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;
  virtual ~Transport() = default;

  virtual void read(Received received);
  /// The parts must stay valid until the socket has taken them.
  virtual void write(const Parts& parts, Done done);
  /// Nothing will be sent for a while, so buffers may be freed.
  virtual void rest() {}
  /// Ends the output and fails a pending read. It then discards input until the client closes or
  /// has sent `bytes_max`, because closing with unread input would reset the connection.
  virtual void linger(std::size_t bytes_max, std::function<void()> ended);
  [[nodiscard]] virtual bool is_plain() const { return true; }
  void close();

  [[nodiscard]] Socket& socket() { return socket_; }
  [[nodiscard]] const std::string& peer() const { return peer_; }
  [[nodiscard]] ConnectionBudget* budget() const { return budget_.get(); }

 protected:
  [[nodiscard]] bool may_send(std::size_t bytes) const;
  [[nodiscard]] bool may_receive(std::size_t bytes) const;
  void complete(Done done, bool is_ok);

 private:
  void drain(std::size_t left, std::function<void()> ended);

  Socket socket_;
  std::string peer_;
  std::shared_ptr<ConnectionBudget> budget_;
  std::string input_;
};

}  // namespace hearth::http
