#pragma once
// TCP between the machines of a simulated world: byte streams that are late, slow, stalled, broken
// or silently dead. What happens to packets shows as TCP shows it: a lost one costs a
// retransmission, a doubled one bandwidth, an overtaken one a little delay; within a connection
// bytes are never lost, doubled or reordered.
//
// Source of the timing: RFC 6298 (retransmission), Linux tcp(7) (SYN retries, TCP_USER_TIMEOUT).

#include "actors/link/name_history.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"
#include "sim/random.hpp"
#include "sim/timers.hpp"
#include "sim/world/accept_queue.hpp"
#include "sim/world/processor.hpp"
#include "sim/world/route.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sim {

/// One end of a connection. The other end is `peer_of(socket)`. Never reused.
using SocketId = std::uint64_t;

struct SocketEvent {
  enum class Kind : std::uint8_t {
    accepted,   ///< A new connection, to a listener.
    connected,  ///< A dialled one is up.
    bytes,
    room,      ///< `count` bytes are still on their way; less than before.
    finished,  ///< The peer has shut its side down; all it sent was before this.
    closed,    ///< Refused, reset or timed out.
  };
  Kind kind = Kind::closed;
  SocketId socket = 0;
  Bytes bytes{};
  std::size_t count = 0;  ///< Of `accepted`: its milliseconds in the backlog.
};

/// Has `event` come to its owner `delay` from now, who then calls `Network::admit`.
using SocketSink = std::function<void(std::chrono::nanoseconds delay, SocketEvent event)>;

/// A connection that a listener has accepted, and that carries no stream yet.
struct IdleConnection {
  HostId from{};
  Instant accepted_at{};
};

/// Looks at what one host sends to another: a checker.
using Tap = std::function<void(HostId from, HostId to, BytesView bytes)>;
/// May change what a host's application is given: an evil relay.
using Tamper = std::function<void(HostId from, HostId to, Bytes& bytes)>;

/// One thread. Outlives all that is connected to it.
class Network final {
 public:
  /// `timers` outlive the network.
  Network(Timers& timers, Random random);
  Network(const Network&) = delete;
  Network& operator=(const Network&) = delete;
  ~Network();

  // ---- machines ----

  /// `name` is what others dial; `region` what routes go by.
  HostId add_host(const std::string& name, const std::string& region, bool behind_nat);
  [[nodiscard]] Routes& routes() { return routes_; }
  [[nodiscard]] HostId host(std::string_view name) const;
  /// Gives the host an IP address on its LAN, under which it is dialled without DNS.
  void set_address(HostId host, const std::string& address);
  /// Empty: the host is on no LAN.
  [[nodiscard]] const std::string& address_of(HostId host) const;

  void listen(HostId host, std::uint16_t port, SocketSink sink);
  /// All sockets and listeners of the host are gone at once. Its kernel tells the peers, unless
  /// the whole machine is without power: they then hear nothing.
  void process_died(HostId host);
  void power_lost(HostId host);
  void power_back(HostId host);
  /// The host's NAT forgets its connections: nothing reaches the host over them any more, and what
  /// it sends is answered with a reset.
  void rebind(HostId host);
  /// A break of the connections between the two that both ends hear of.
  void reset(HostId a, HostId b);
  /// As `reset`, but only `b` hears of it; `a` hears silence.
  void half_open(HostId a, HostId b);
  /// While more calls have said `true` than `false`, the host's name lookups get no answer.
  void fail_dns(HostId host, bool fails);
  /// Whether the process on `from` gets an address for `name`, from DNS or from its history.
  [[nodiscard]] bool resolves(HostId from, std::string_view name) const;
  /// Call after every change of `routes()`.
  void routes_changed();
  /// What handling costs the host's processor: what it sends leaves when that is done.
  void set_service(HostId host, const ServiceTimes& times) { processor_of(host).service = times; }
  [[nodiscard]] Processor& processor_of(HostId host) { return backlog_of(host).processor; }
  /// Whether a scaled drill multiplies the work for this connection. That holds if one end is in a
  /// household, and for one between servers once it carries a household's bytes.
  [[nodiscard]] bool is_for_households(SocketId socket) const {
    return pipe_of(socket) != nullptr && pipe_of(socket)->is_for_households;
  }
  void use_for_households(SocketId socket) {
    if (auto* pipe = pipe_of(socket)) {
      pipe->is_for_households = true;
    }
  }
  [[nodiscard]] AcceptQueue& backlog_of(HostId host) {
    return *hosts_[static_cast<std::size_t>(host)].backlog;
  }

  // ---- sockets ----

  [[nodiscard]] static SocketId peer_of(SocketId socket) { return socket ^ 1U; }
  [[nodiscard]] SocketId dial(HostId from, const seal::Endpoint& to, SocketSink sink);
  /// Also while still connecting. Nothing happens on a socket that is over.
  void send(SocketId socket, Bytes bytes);
  void shut_down(SocketId socket);
  /// Both ways at once; `abort`: what is under way is dropped.
  void close(SocketId socket, bool abort);
  /// What arrives waits in the kernel from now on, and fills the sender's window.
  void pause(SocketId socket);
  void resume(SocketId socket);
  /// Bytes sent that the peer's application has not taken.
  [[nodiscard]] std::size_t under_way(SocketId socket) const;
  /// Keeps a number of the owner's with the socket, as epoll does.
  void set_label(SocketId socket, std::uint64_t label) { end_of(socket)->label = label; }
  /// Returns 0 if the socket has no label, or was closed long ago.
  [[nodiscard]] std::uint64_t label_of(SocketId socket) {
    const auto* end = end_of(socket);
    return end == nullptr ? 0 : end->label;
  }

  /// Whether `event`, which has come to its owner now, is to be heard. What is not will come again,
  /// or is void. May change the bytes.
  [[nodiscard]] bool admit(SocketEvent& event);

  // ---- for checkers ----

  Tap tap;
  Tamper tamper;
  [[nodiscard]] HostId host_of(SocketId socket) const;
  /// Whether packets get through, both ways. Says nothing of who is up there.
  [[nodiscard]] bool is_way_open(HostId a, HostId b) const {
    return !routes_.way(a, b).blocked && !routes_.way(b, a).blocked;
  }

 private:
  struct Host {
    std::string name;
    bool powered = true;
    std::map<std::uint16_t, SocketSink> listeners;
    std::set<SocketId> sockets;  ///< Ends of pipes that are kept, in the order of dialling.
    int dns_faults = 0;
    link::NameHistory<HostId> names{};  ///< Of the process that runs.
    std::string address = {};
    std::unique_ptr<AcceptQueue> backlog = std::make_unique<AcceptQueue>();
  };
  struct End {
    HostId host{};
    SocketSink sink;
    std::uint64_t label = 0;
    bool open = true;  ///< The application has it.
    bool connected = false;
    bool paused = false;
    bool is_in_backlog = false;     ///< Or it has found that full, and will call again.
    bool finished = false;          ///< Has shut its side down.
    std::size_t under_way = 0;      ///< Sent by this end.
    std::size_t untold = 0;         ///< Of these, taken and not told.
    Instant line_free{};            ///< When the next byte of this end may leave.
    Instant last_arrival{};         ///< Nothing overtakes.
    std::vector<SocketEvent> held;  ///< For this end: paused, or the way to it is blocked.
    std::uint32_t tries = 0;        ///< Of a SYN.
    std::uint64_t way_number = 0;   ///< `Routes::version` of `way`.
    Way way;                        ///< From here to the peer.
  };
  struct Pipe {
    End ends[2];
    std::uint16_t port = 0;
    bool rebound[2] = {false, false};  ///< The NAT of that end has forgotten it.
    bool silent = false;               ///< Half-open: nothing arrives anywhere.
    bool is_for_households = false;
    std::optional<Instant> stalled_since;
  };

  [[nodiscard]] Pipe* pipe_of(SocketId socket) const {
    return socket / 2 < pipes_.size() ? pipes_[socket / 2].get() : nullptr;
  }
  [[nodiscard]] End* end_of(SocketId socket);
  const Way& way_from(SocketId socket);
  void transmit(SocketId from, SocketEvent event);
  [[nodiscard]] bool is_blocked(Pipe& pipe, SocketId to);
  [[nodiscard]] bool admit_syn(SocketId to, Pipe& pipe);
  void charge_accept(SocketId socket) {
    auto& processor = processor_of(host_of(socket));
    processor.charge_call(processor.cost_for(is_for_households(socket), processor.service.accept),
                          timers_.now());
  }
  void accept_from_backlog(SocketId socket, Millis waited);
  void take(SocketId to, const SocketEvent& event);
  void hold(Pipe& pipe, SocketEvent event);
  void release(SocketId socket, std::chrono::nanoseconds delay);
  void fail(SocketId socket, std::chrono::nanoseconds delay);
  void forget_if_over(SocketId socket);
  void forget(std::uint64_t pipe);
  void abandon(HostId host, bool tell_peers);
  [[nodiscard]] std::vector<SocketId> sockets_of(HostId host) const;

  Timers& timers_;
  Random random_;
  Routes routes_;
  std::vector<Host> hosts_;
  std::map<std::string, HostId, std::less<>> host_by_name_;
  /// By socket / 2, the order of dialling; null once forgotten. The first is nobody's: no socket is
  /// 0.
  std::vector<std::unique_ptr<Pipe>> pipes_ = std::vector<std::unique_ptr<Pipe>>(1);
};

}  // namespace hearth::sim
