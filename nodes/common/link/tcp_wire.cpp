#include "nodes/common/link/tcp_wire.hpp"

#include <caf/actor_cast.hpp>
#include <caf/io/middleman.hpp>
#include <caf/send.hpp>

#include <array>
#include <sys/socket.h>
#include <utility>

namespace hearth {

namespace {

using caf::io::receive_policy;

/// Reads are paused with tokens, never with halt(), which can lose bytes that CAF has read.
constexpr std::size_t read_tokens = 32;
/// CAF keeps a buffer of this size for every connection; it grows while one sends much.
constexpr std::size_t read_bytes_small = link::idle_buffer_bytes;
constexpr std::size_t read_bytes_large = 16U << 10U;
constexpr int accepts_per_turn_max = 64;
constexpr int link_backlog_short = 128;

}  // namespace

TcpWire::TcpWire(caf::io::broker* self, std::shared_ptr<Connector> connector)
    : self_(self), connector_(std::move(connector)) {}

/// The connector may outlive the wire.
TcpWire::~TcpWire() {
  for (const auto& [number, connection] : connections_) {
    connector_->forget(connection.dial);
  }
}

caf::message_handler TcpWire::handlers() {
  return {
      [this](const caf::io::new_connection_msg& m) {
        on_accept(m.handle);
        accept_waiting(static_cast<int>(m.source.id()));
      },
      [this](caf::io::new_data_msg& m) { on_data(m.handle, m.buf); },
      [this](const caf::io::connection_closed_msg& m) { on_closed(m.handle); },
      [this](const caf::io::connection_passivated_msg& m) { on_out_of_tokens(m.handle); },
      [this](const caf::io::data_transferred_msg& m) {
        if (const auto number = number_of(m.handle)) {
          connections_.at(*number).queued -= m.written;
          shell_->written(*number, m.remaining);
        }
      },
      [this](const HelloAnswered& m) { shell_->hello_answered(*m.work); },
      [this](const ResumeTcp& m) { on_resume(m.connection); },
      [this](const CloseTcp& m) { on_close(m); },
      [this](const StopTcp& m) { self_->quit(m.reason); },
      [this](const DialEnded& m) { on_dial_ended(m); },
      [this](const AdoptTcp& m) { take_over(std::move(*m.socket), m.first); },
  };
}

void TcpWire::dial(const link::OpenConnection& order) {
  auto endpoints = order.alternatives;
  endpoints.insert(endpoints.begin(), order.endpoint);
  connections_[order.connection].dial = connector_->connect(
      endpoints,
      [this, number = order.connection](UniqueFd socket) {
        in_next_turn(DialEnded{number, std::make_shared<UniqueFd>(std::move(socket))});
      },
      order.is_retry ? std::optional(order.attempt) : std::nullopt);
}

void TcpWire::on_dial_ended(const DialEnded& ended) {
  const auto number = ended.connection;
  auto* connection = find(number);
  if (connection == nullptr || stopping_) {
    return;  // given up meanwhile
  }
  if (!*ended.socket) {
    connections_.erase(number);
    shell_->closed(number);
    return;
  }
  adopt(number, *connection, self_->add_scribe(ended.socket->release()));
  const auto early = std::exchange(connection->early, {});
  send(number, early);
}

void TcpWire::adopt(std::uint64_t number, Connection& connection, Handle handle) {
  connection.handle = handle;
  numbers_[handle] = number;
  self_->ack_writes(handle, true);
  self_->configure_read(handle, receive_policy::at_most(read_bytes_small));
  self_->trigger(handle, read_tokens);
}

void TcpWire::on_accept(Handle handle) {
  if (stopping_) {
    self_->close(handle);
    return;
  }
  const auto fd = static_cast<int>(handle.id());
  tune_connection(fd);
  const auto number = shell_->accepted(source_of(fd), time_in_backlog(fd));
  connections_[number].accepted = fd;
  adopt(number, connections_[number], handle);
}

/// CAF accepts one call in each turn. The others would wait in the kernel's queue, where the link
/// can neither choose among them nor send them away.
void TcpWire::accept_waiting(int listener) {
  for (int i = 0; i < accepts_per_turn_max; ++i) {
    UniqueFd socket(::accept4(listener, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (!socket) {
      return;
    }
    if (i == 0) {
      auto& backlog = backlogs_.try_emplace(listener, listener, link_backlog_short).first->second;
      backlog.on_accepted(time_in_backlog(socket.get()), std::chrono::steady_clock::now());
    }
    std::array<std::uint8_t, read_bytes_small> first{};
    const auto count = ::recv(socket.get(), first.data(), first.size(), 0);
    take_over(std::move(socket),
              BytesView(first).first(count > 0 ? static_cast<std::size_t>(count) : 0));
  }
}

/// CAF gets only the sockets that the link keeps, which makes a refusal cheap.
void TcpWire::take_over(UniqueFd socket, BytesView first) {
  if (stopping_) {
    return;
  }
  const auto number = shell_->accepted(source_of(socket.get()), time_in_backlog(socket.get()));
  connections_[number].accepted = socket.get();
  shell_->received(number, first);
  if (auto* kept = find(number)) {
    tune_connection(socket.get());
    adopt(number, *kept, self_->add_scribe(socket.release()));
    send(number, std::exchange(kept->early, {}));
  }
}

void TcpWire::on_data(Handle handle, std::vector<char>& bytes) {
  const auto number = number_of(handle);
  if (!number) {
    return;
  }
  auto& connection = connections_.at(*number);
  const bool grows = !connection.reads_much && bytes.size() == read_bytes_small;
  const bool shrinks = connection.reads_much && bytes.size() <= link::keep_alive_bytes_max;
  if (grows || shrinks) {
    connection.reads_much = grows;
    self_->configure_read(handle,
                          receive_policy::at_most(grows ? read_bytes_large : read_bytes_small));
  }
  if (shrinks) {
    bytes = std::vector<char>(bytes);  // CAF takes this vector back as its read buffer.
  }
  reading_ = *number;
  shell_->received(*number,
                   BytesView(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()));
  reading_ = 0;
  if (const auto* open = find(*number); std::exchange(has_answered_, false) && open != nullptr) {
    shell_->written(*number, open->queued);
  }
}

/// The answer to a keep-alive is most of what an idle server does. Through CAF it would take two
/// changes of the epoll set and another turn of the loop. Returns how many bytes the kernel took.
std::size_t TcpWire::answer_at_once(std::uint64_t number, const Connection& connection,
                                    BytesView bytes) {
  if (number != reading_ || connection.queued > 0 || bytes.size() > link::keep_alive_bytes_max) {
    return 0;
  }
  const auto taken = ::send(static_cast<int>(connection.handle->id()), bytes.data(), bytes.size(),
                            MSG_DONTWAIT | MSG_NOSIGNAL);
  has_answered_ = has_answered_ || taken > 0;
  return taken > 0 ? static_cast<std::size_t>(taken) : 0;
}

void TcpWire::on_closed(Handle handle) {
  if (closing_.erase(handle) != 0) {
    return;
  }
  if (const auto number = number_of(handle)) {
    numbers_.erase(handle);
    connections_.erase(*number);
    shell_->closed(*number);
  }
}

/// CAF stops reading after so many reads and asks here.
void TcpWire::on_out_of_tokens(Handle handle) {
  const auto number = number_of(handle);
  if (!number) {
    return;
  }
  auto& connection = connections_.at(*number);
  if (connection.paused) {
    connection.out_of_tokens = true;
  } else {
    self_->trigger(handle, read_tokens);
  }
}

void TcpWire::send(std::uint64_t number, BytesView bytes) {
  auto* connection = find(number);
  if (connection == nullptr || bytes.empty()) {
    return;
  }
  if (!connection->handle) {
    connection->early.insert(connection->early.end(), bytes.begin(), bytes.end());
    return;
  }
  bytes = bytes.subspan(answer_at_once(number, *connection, bytes));
  if (bytes.empty()) {
    return;
  }
  connection->queued += bytes.size();
  auto& out = self_->wr_buf(*connection->handle);
  if (out.empty() && bytes.size() <= link::keep_alive_bytes_max &&
      out.capacity() > link::idle_buffer_bytes) {
    out = std::vector<char>();
  }
  const auto* data = reinterpret_cast<const char*>(bytes.data());
  out.insert(out.end(), data, data + bytes.size());
  self_->flush(*connection->handle);
}

void TcpWire::close(std::uint64_t number) {
  const auto found = connections_.find(number);
  if (found == connections_.end()) {
    return;
  }
  const auto handle = found->second.handle;
  connector_->forget(found->second.dial);
  connections_.erase(found);
  if (handle) {
    numbers_.erase(*handle);
    // Without this a socket whose peer does not read would stay in
    // the multiplexer until the kernel gives up: close() only asks for a graceful end.
    break_connection(static_cast<int>(handle->id()));
    closing_[*handle] = number;
    in_next_turn(CloseTcp{number, *handle});
  }
}

/// The bytes leave in one packet with the connection's end.
void TcpWire::refuse(std::uint64_t number, BytesView bytes) {
  if (const auto* connection = find(number)) {
    ::send(connection->accepted, bytes.data(), bytes.size(),
           MSG_DONTWAIT | MSG_NOSIGNAL | MSG_MORE);
  }
  close(number);
}

/// CAF folds all that one turn of its loop asks for a socket into one change. A close() in the turn
/// that gave it the socket would fold into nothing: never removed, so never released.
template <class Message>
void TcpWire::in_next_turn(Message message) {
  self_->system().middleman().backend().post(
      [link = caf::actor_cast<caf::actor_addr>(self_), message = std::move(message)] {
        if (const auto alive = caf::actor_cast<caf::actor>(link)) {
          caf::anon_send(alive, message);
        }
      });
}

void TcpWire::on_close(const CloseTcp& order) {
  const auto found = closing_.find(order.handle);
  if (found != closing_.end() && found->second == order.connection) {
    closing_.erase(found);
    self_->close(order.handle);
  }
}

void TcpWire::stop(caf::error reason) {
  stopping_ = true;
  while (!connections_.empty()) {
    close(connections_.begin()->first);
  }
  in_next_turn(StopTcp{std::move(reason)});
}

void TcpWire::pause(std::uint64_t number) {
  if (auto* connection = find(number)) {
    connection->paused = true;
  }
}

void TcpWire::resume(std::uint64_t number) {
  auto* connection = find(number);
  if (connection == nullptr) {
    return;
  }
  connection->paused = false;
  if (std::exchange(connection->out_of_tokens, false)) {
    // Not trigger() here: CAF may still owe the removal of this socket from its loop, and that
    // would undo it for ever. A message to ourselves comes after the removal.
    self_->send(self_, ResumeTcp{number});
  }
}

void TcpWire::on_resume(std::uint64_t number) {
  const auto* connection = find(number);
  if (connection != nullptr && connection->handle) {
    self_->trigger(*connection->handle, read_tokens);
  }
}

TcpWire::Connection* TcpWire::find(std::uint64_t number) {
  const auto found = connections_.find(number);
  return found == connections_.end() ? nullptr : &found->second;
}

std::optional<std::uint64_t> TcpWire::number_of(Handle handle) const {
  const auto found = numbers_.find(handle);
  return found == numbers_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace hearth
