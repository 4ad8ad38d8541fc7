#pragma once
// One stream of the stream server: its socket, its file and its machine.

#include "actors/home/home_ports.hpp"
#include "actors/home/stream_sender_machine.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/support/program/mailbox.hpp"
#include "nodes/home/local/content_opener.hpp"

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::home {

/// Lives as long as something of it is under way. All but `start` and `cut` on its thread.
class ServedStream final : public std::enable_shared_from_this<ServedStream> {
 public:
  struct Ended {
    bool complete = false;
    bool refused = false;  ///< The client was told why not, if it was there to hear it.
    std::uint64_t media_bytes = 0;
  };
  using OnEnd = std::function<void(const Ended&)>;

  /// What all streams of a server share; outlives them.
  struct Shop {
    boost::asio::io_context& io;  ///< Run by one thread.
    ContentOpener& content;
    DataPool& pool;
    Millis dial_timeout;
  };

  ServedStream(const Shop& shop, ServeStream order, OnEnd on_end);

  [[nodiscard]] const NodeId& client() const { return order_.client; }
  [[nodiscard]] const StreamSource& source() const { return order_.source; }

  /// Opens the content and dials at the same time, unless it is given the client's `direct`
  /// connection. From any thread, once.
  void start(UniqueFd direct);
  /// Ends the stream without its final mark. From any thread.
  void cut();

 private:
  using Tcp = boost::asio::ip::tcp;
  using Failure = boost::system::error_code;

  void dial();
  void connected(UniqueFd socket);
  void begin();
  void listen();
  void tick();
  void perform(StreamEffects effects);
  void queue(Bytes bytes);
  void take_content(const Result<OpenedContent>& opened);
  void take_chunk(const Result<Bytes>& read);
  void flush();
  void finish();
  void linger();
  void end(bool complete);
  [[nodiscard]] static Instant now();

  Shop shop_;
  Tcp::socket socket_;
  DataPool::Job dial_ = 0;
  boost::asio::steady_timer timer_;
  ServeStream order_;
  OnEnd on_end_;
  Mailbox mailbox_;
  std::shared_ptr<const void> opening_;
  std::shared_ptr<StreamContent> content_;
  std::optional<StreamSenderMachine> machine_;
  std::array<std::uint8_t, 4096> incoming_{};
  Bytes outgoing_;  ///< Not yet handed to the socket.
  Bytes writing_;   ///< With the socket.
  std::optional<Error> closing_;
  bool over_ = false;
};

}  // namespace hearth::home
