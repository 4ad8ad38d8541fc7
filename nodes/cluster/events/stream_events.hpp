#pragma once

#include "actors/relay/relay_ports.hpp"
#include "actors/runtime/telemetry_event.hpp"

#include <functional>
#include <mutex>
#include <optional>
#include <unordered_map>

namespace hearth::events {

/// StreamEvents makes a super-peer's events of what its relay machine and its splice engine say to
/// each other. It must see each message before its receiver does. Any thread.
class StreamEvents final {
 public:
  using Sink = std::function<void(TelemetryEvent)>;

  /// `emit` takes the events of connections that were joined, and `tally` the refusals.
  StreamEvents(Sink emit, Sink tally);

  void see(const relay::RelayExternal& report, Instant now);
  void see(const relay::RelayCommand& order);
  void joined(relay::ConnectionId client, Instant now);

 private:
  struct Connection {
    relay::StreamPurpose purpose = relay::StreamPurpose::play;
    bool is_browser = false;
    bool has_pair = false;
    std::optional<Instant> joined_at = {};
    std::uint64_t to_client = 0;
    std::uint64_t to_home = 0;
  };

  Connection* add_bytes(const relay::PairMetered& metered);
  void end(const relay::PairEnded& ended, Instant now);
  void refuse(const Connection& connection, ErrorCode reason) const;
  [[nodiscard]] static const char* kind_of(const Connection& connection);

  Sink emit_;
  Sink tally_;
  std::mutex mutex_;
  /// From `OpenWanted` until `PairEnded`, or until `DenyOpen` if it has no pair.
  std::unordered_map<relay::ConnectionId, Connection> connections_;
  std::unordered_map<relay::PairId, relay::ConnectionId> pairs_;
};

}  // namespace hearth::events
