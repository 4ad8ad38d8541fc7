#pragma once
// Bytes of a link over TCP, on a CAF broker. Everything runs in CAF's I/O thread.

#include "actors/link/link_shell.hpp"
#include "actors/link/wire.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/listen_backlog.hpp"
#include "nodes/common/link/socket.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/error.hpp>
#include <caf/io/broker.hpp>
#include <caf/message_handler.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>

namespace hearth {

/// From the wire to itself.
struct ResumeTcp {
  std::uint64_t connection = 0;
};
struct CloseTcp {
  std::uint64_t connection = 0;
  caf::io::connection_handle handle;
};
struct StopTcp {
  caf::error reason;
};
struct DialEnded {
  std::uint64_t connection = 0;
  std::shared_ptr<UniqueFd> socket;  ///< Holds no descriptor if every address failed.
};

/// From the thread that answers a server's hellos.
struct HelloAnswered {
  std::shared_ptr<link::HelloWork> work;
};

/// From the node: a connection that it has accepted, and the bytes that it has read from it.
struct AdoptTcp {
  std::shared_ptr<UniqueFd> socket;
  Bytes first;
};

class TcpWire final : public link::Wire {
 public:
  TcpWire(caf::io::broker* self, std::shared_ptr<Connector> connector);
  ~TcpWire() override;

  /// Before anything else. `shell` must outlive the wire's last message.
  void start(link::LinkShell& shell) { shell_ = &shell; }
  [[nodiscard]] caf::message_handler handlers();
  /// Breaks every connection, so that none outlives the broker, and then ends the broker.
  void stop(caf::error reason);

  void dial(const link::OpenConnection& order) override;
  void send(std::uint64_t connection, BytesView bytes) override;
  void close(std::uint64_t connection) override;
  void refuse(std::uint64_t connection, BytesView bytes) override;
  void pause(std::uint64_t connection) override;
  void resume(std::uint64_t connection) override;

 private:
  using Handle = caf::io::connection_handle;
  struct Connection {
    std::optional<Handle> handle;  ///< None while it connects.
    int accepted = -1;             ///< The descriptor of a caller.
    Bytes early;                   ///< Sent before there was a handle.
    Connector::Job dial = 0;
    std::size_t queued = 0;  ///< Bytes that CAF has been given, and has not written.
    bool paused = false;
    bool out_of_tokens = false;
    bool reads_much = false;
  };

  void adopt(std::uint64_t number, Connection& connection, Handle handle);
  [[nodiscard]] Connection* find(std::uint64_t number);
  [[nodiscard]] std::optional<std::uint64_t> number_of(Handle handle) const;
  void on_accept(Handle handle);
  void accept_waiting(int listener);
  void take_over(UniqueFd socket, BytesView first);
  void on_data(Handle handle, std::vector<char>& bytes);
  [[nodiscard]] std::size_t answer_at_once(std::uint64_t number, const Connection& connection,
                                           BytesView bytes);
  void on_closed(Handle handle);
  void on_out_of_tokens(Handle handle);
  void on_resume(std::uint64_t number);
  void on_close(const CloseTcp& order);
  template <class Message>
  void in_next_turn(Message message);
  void on_dial_ended(const DialEnded& ended);

  caf::io::broker* self_;
  link::LinkShell* shell_ = nullptr;
  std::map<std::uint64_t, Connection> connections_;
  std::uint64_t reading_ = 0;  ///< The connection whose bytes the shell is taking, or 0.
  bool has_answered_ = false;  ///< `answer_at_once` has written to it.
  // Handles are descriptor numbers and come back; our numbers do not.
  std::unordered_map<Handle, std::uint64_t> numbers_;
  std::unordered_map<Handle, std::uint64_t> closing_;  ///< Broken, and CAF not told yet.
  std::map<int, ListenBacklog> backlogs_;              ///< By listener.
  bool stopping_ = false;
  std::shared_ptr<Connector> connector_;
};

}  // namespace hearth

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::ResumeTcp)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::CloseTcp)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::StopTcp)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::DialEnded)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::AdoptTcp)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::HelloAnswered)
