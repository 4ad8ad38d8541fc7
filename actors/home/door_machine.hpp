#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/link/data_preface.hpp"
#include "actors/runtime/source_table.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::home {

using DoorId = std::uint64_t;  ///< Identifies an incoming direct connection. Ids increase from 1.

/// The I/O that a home's direct listener must perform, in the order of the fields.
struct DoorEffects {
  /// Handshake replies, a few dozen bytes each. If one cannot be sent at once, report `closed`.
  std::vector<std::pair<DoorId, Bytes>> sends;
  std::vector<DoorId> closes;
  std::vector<OpenDirect> opens;  ///< Stream requests to pass to `HomeMachine`.
  /// Connections that begin a session. Each goes to the link layer with the bytes already read.
  std::vector<std::pair<DoorId, Bytes>> sessions = {};
  std::vector<Beacon> beacons = {};  ///< Discovery datagrams to broadcast in the LAN.
};

struct DoorCounts {
  std::size_t waiting = 0;    ///< Open connections, idle ones too, not yet given to a stream.
  std::uint64_t streams = 0;  ///< Connections that were handed over to a stream.
  std::uint64_t refused = 0;  ///< Connections that the machine closed before they proved a key.
};

/// DoorMachine decides which connections a home's direct listener keeps, and runs the handshake of
/// data connections (docs/dev/formats/direct_path.md), in which it answers no peer without a key.
/// It stores nothing, and owns a connection from `accepted` until it is closed or handed over. It
/// relies on `HomeMachine` to authorise each stream, and to say whether LAN sessions are accepted.
class DoorMachine {
 public:
  /// Beyond this many unauthenticated connections, the source with the most loses its oldest.
  static constexpr std::size_t unproven_max = 128;
  /// A client with more parked (authenticated but idle) connections loses its oldest one.
  static constexpr std::size_t parked_per_client_max = 8;
  /// The limit on stream requests that await `HomeMachine`. Further ones get `limit_reached`.
  static constexpr std::size_t asking_max = 256;
  static constexpr Millis proof_patience{3000};
  static constexpr Millis answer_patience{5000};
  static constexpr Millis parked_life = std::chrono::minutes{20};
  static constexpr Millis beacon_period{1000};

  [[nodiscard]] DoorEffects set(SetDoor door);
  [[nodiscard]] DoorEffects accepted(DoorId id, const AddressRange& source, Instant now);
  /// How many bytes may be read from the connection now.
  [[nodiscard]] std::size_t wants(DoorId id) const;
  /// Processes bytes that were read from the connection: at least one, and at most `wants(id)`.
  [[nodiscard]] DoorEffects received(DoorId id, BytesView bytes, Instant now);
  /// Reports that the connection has failed. The driver closes it by itself.
  void closed(DoorId id);
  [[nodiscard]] DoorEffects refuse(const RefuseDirect& order);
  /// Releases the connection to the stream that it requested, and returns the success frame to send
  /// first. Returns nothing if the connection is gone or has no pending request.
  [[nodiscard]] std::optional<Bytes> hand_over(DoorId id);
  [[nodiscard]] DoorEffects tick(Instant now);
  [[nodiscard]] std::optional<Instant> next_tick() const;

  /// The client of each connection that has proven its key.
  [[nodiscard]] std::vector<NodeId> parked_clients() const;
  [[nodiscard]] DoorCounts counts() const;

 private:
  enum class State : std::uint8_t { unproven, parked, asking };
  struct Connection {
    AddressRange source;
    Instant deadline;
    link::DataResponder preface = {};
    State state = State::unproven;
    NodeId client = {};
    Bytes first = {};  ///< The first bytes read, which tell a session from a data connection.
  };

  [[nodiscard]] bool admits_session(const AddressRange& source) const;
  [[nodiscard]] bool is_near(const AddressRange& source) const;
  [[nodiscard]] bool admits(const AddressRange& source) const;
  [[nodiscard]] const DoorKey* find_key(const link::DataKeyName& name) const;
  void park(DoorId id, Instant now, DoorEffects& out);
  void ask(DoorId id, Instant now, DoorEffects& out);
  void close(DoorId id, DoorEffects& out);

  SetDoor door_;
  std::map<DoorId, Connection> connections_;
  SourceTable unproven_;
  DoorCounts counts_;
  Instant beacons_due_{};
};

}  // namespace hearth::home
