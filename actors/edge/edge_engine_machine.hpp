#pragma once

#include "actors/edge/client_hello.hpp"
#include "actors/edge/edge_ports.hpp"
#include "actors/edge/rate_limit.hpp"
#include "actors/edge/routing_limit.hpp"
#include "actors/link/data_pool_ports.hpp"
#include "actors/relay/relay_engine_machine.hpp"
#include "actors/runtime/durations.hpp"
#include "actors/runtime/source_table.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::edge {

/// Connection limits and timeouts of an edge, the public proxy between browsers and homes. A source
/// is an IPv4 address or an IPv6 /64. A browser's connection is pending until the edge starts
/// forwarding it to a home or to the edge's own web site.
struct EdgeLimits {
  std::size_t browsers = 8192;
  std::size_t browsers_per_source = 640;
  std::size_t pending = 2048;
  std::size_t pending_per_source = 128;
  std::uint32_t hellos_per_source_burst = 1000;
  Millis hello_interval{10};  ///< After a burst, a source may send one ClientHello per interval.
  Millis hello_deadline{10'000};
  Millis accept_lag{10};                ///< A longer mean wait for `accept` suggests overload.
  Millis first_attempt_deadline{3000};  ///< Timeout for reaching a home via the first super-peer.
  Millis later_attempt_deadline{8000};  ///< Timeout of each retry. A home's uplink may be slow.
  Millis route_deadline{20'000};        ///< Retries stop this long after the ClientHello.
  Millis linger_deadline{30'000};       ///< How long a browser may stay open after the home's EOF.
  std::size_t spare = 0;  ///< Pending connections allowed beyond `browsers`, for health checks.
};

/// The loopback ports to which the edge proxy forwards requests for its own web site. 0: unused.
struct SitePorts {
  std::uint16_t plain = 0;    ///< The port for unencrypted HTTP.
  std::uint16_t tls = 0;      ///< The port for TLS connections to DOMAIN and www.DOMAIN.
  std::uint16_t tunnels = 0;  ///< The port for TLS tunnels to servers, and for check.DOMAIN.
  std::uint16_t acme = 0;     ///< The port for a CA's acme-tls/1 challenge for DOMAIN itself.
};

enum class Refusal : std::uint8_t {
  not_tls,
  name_unknown,
  too_slow,
  too_many,
  home_unreachable,
  quota_exceeded,
  proxy_header,
  overloaded,
};
inline constexpr std::array<std::string_view, 8> refusal_names{
    "not_tls",          "name_unknown",   "too_slow",     "too_many",
    "home_unreachable", "quota_exceeded", "proxy_header", "overloaded"};

/// The placeholder source of a trusted proxy's connection, until its PROXY header names the client.
inline constexpr std::string_view proxy_source = "proxy";

/// Tells the driver to connect to one of `endpoints`, and to report the outcome to `connected`.
struct Connect {
  std::uint64_t attempt = 0;
  std::vector<seal::Endpoint> endpoints;
  std::optional<std::string> checker = {};  ///< The client's address, if it sent GET /healthz.
};
/// Tells the driver to get a data connection to a super-peer, then call `connected` or `refused`.
struct OpenData {
  std::uint64_t attempt = 0;
  link::DataRequest request;
};
/// Tells the driver to cancel a `Connect` or an `OpenData`.
struct Abandon {
  std::uint64_t attempt = 0;
};
using EdgeEffect = std::variant<relay::ReadUpTo, relay::SendBytes, relay::Join, relay::ShutDown,
                                relay::Close, Connect, OpenData, Abandon, RouteWanted, Refusal,
                                link::ParkingWish, SuperPeerTried, CallsCounted>;
using EdgeEffects = std::vector<EdgeEffect>;

/// EdgeEngineMachine decides what happens to an edge's connections. It reads a browser's
/// ClientHello, asks for a route, opens a data connection to that super-peer, and has the two
/// spliced. If the super-peer cannot connect the home, it tries the next one.
///
/// It stores nothing, and relies on a single-threaded driver for all I/O. As with
/// `relay::RelayEngineMachine`, each connection gets exactly one `Close`, unless reported `broken`.
class EdgeEngineMachine {
 public:
  EdgeEngineMachine(std::string domain, const EdgeLimits& limits, SitePorts site = {});

  /// Reports a new browser connection. Ids must increase, and be distinct from upstream ones.
  [[nodiscard]] EdgeEffects accepted(ConnectionId id, const std::string& source, Instant now);
  void waited(Millis time) { routing_.on_accepted(time); }
  /// Reports the outcome of a `Connect` or `OpenData`: the new connection, or nothing on failure.
  [[nodiscard]] EdgeEffects connected(std::uint64_t attempt, std::optional<ConnectionId> upstream,
                                      Instant now);
  [[nodiscard]] EdgeEffects refused(std::uint64_t attempt, ErrorCode why, Instant now);
  [[nodiscard]] EdgeEffects bytes(ConnectionId id, BytesView bytes, Instant now);
  [[nodiscard]] EdgeEffects drained(ConnectionId id, Instant now);
  [[nodiscard]] EdgeEffects broken(ConnectionId id, Instant now);
  [[nodiscard]] EdgeEffects order(const EdgeCommand& command, Instant now);
  [[nodiscard]] EdgeEffects tick(Instant now);
  [[nodiscard]] std::optional<Instant> next_tick() const;
  [[nodiscard]] EdgeEffects stop();

  /// In the result, `connections` counts all browsers, and `unproven` those not yet spliced.
  [[nodiscard]] relay::EngineCounts counts() const;
  /// The times from a ClientHello until the splice to the home. Any thread may read them.
  [[nodiscard]] const Durations& routed() const { return *routed_; }

 private:
  /// The state that a browser's connection needs only until it is spliced.
  struct Pending {
    ClientHelloReader reader;
    std::optional<RouteWanted> route;  ///< Set once the ClientHello has named a home.
    bool is_acme = false;
    Instant gives_up_at{};
    std::uint64_t attempt = 0;  ///< The id of the pending `Connect` or `OpenData`, or 0.
    bool is_for_site = false;
    Bytes proxy_header = {};  ///< The part of the PROXY header received so far.
  };
  struct Browser {
    std::string source;
    std::unique_ptr<Pending> pending;
    NodeId super_peer = {};     ///< Used by the current attempt or the spliced connection.
    ConnectionId upstream = 0;  ///< The connection to `super_peer` or to the edge's own site.
    ConnectionId drained = 0;   ///< Of browser and upstream, the one that has sent EOF, or 0.
    std::optional<Instant> deadline = {};
    bool is_admitted = false;  ///< The browser counts against `EdgeLimits::browsers`.
  };

  [[nodiscard]] bool make_room(const std::string& source, std::size_t spare, EdgeEffects& out);
  [[nodiscard]] bool leave_spare_room(ConnectionId id, EdgeEffects& out);
  void read_proxy_header(ConnectionId id, BytesView bytes, Instant now, EdgeEffects& out);
  void read_hello(ConnectionId id, BytesView bytes, Instant now, EdgeEffects& out);
  void pass_to_site(ConnectionId id, std::uint16_t port, Instant now, EdgeEffects& out);
  [[nodiscard]] std::uint64_t begin_attempt(ConnectionId id);
  void join(ConnectionId id, EdgeEffects& out);
  void on(const RouteFound& route, Instant now, EdgeEffects& out);
  void on(const NoRoute& none, Instant now, EdgeEffects& out);
  void on(const SuperPeerLost& lost, Instant now, EdgeEffects& out);
  void on(const ServeDomain& agreed, Instant now, EdgeEffects& out);
  void on(const TrySuperPeer& trial, Instant now, EdgeEffects& out);
  void try_next(ConnectionId id, Instant now, EdgeEffects& out);
  void expire(ConnectionId id, Instant now, EdgeEffects& out);
  void refuse(ConnectionId id, Refusal why, EdgeEffects& out);
  void close_upstream(Browser& browser, bool abort, EdgeEffects& out);
  void close(ConnectionId id, bool abort, EdgeEffects& out);
  void forget(ConnectionId id);
  void set_deadline(ConnectionId id, std::optional<Instant> deadline);
  /// Maps the id of a browser's or an upstream connection to the browser's id, or to 0 if unknown.
  [[nodiscard]] ConnectionId browser_of(ConnectionId id) const;

  std::string domain_;
  std::string agreed_domain_ = domain_;
  EdgeLimits limits_;
  SitePorts site_;
  RateLimit hellos_;
  RoutingLimit routing_{limits_.accept_lag};
  std::uint64_t last_attempt_ = 0;
  std::uint64_t refused_ = 0;
  std::size_t admitted_ = 0;
  std::uint32_t calls_ = 0;
  Instant calls_since_{};
  std::map<ConnectionId, Browser> browsers_;
  std::map<ConnectionId, ConnectionId> browser_by_upstream_;
  std::map<std::uint64_t, ConnectionId> browser_by_attempt_;
  std::map<std::uint64_t, NodeId> trials_;  ///< The target of each health probe, by attempt id.
  std::unique_ptr<Durations> routed_ = std::make_unique<Durations>();
  SourceTable all_;
  SourceTable pending_;
  std::set<std::pair<Instant, ConnectionId>> deadlines_;
};

}  // namespace hearth::edge
