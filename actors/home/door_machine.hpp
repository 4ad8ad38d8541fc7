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

using DoorId = std::uint64_t;  ///< A connection at the door. Ids grow with time, and none is 0.

/// DoorEffects are to be done in the order of the members.
struct DoorEffects {
  /// A few dozen bytes each. A driver that cannot send them at once reports `closed`.
  std::vector<std::pair<DoorId, Bytes>> sends;
  std::vector<DoorId> closes;
  std::vector<OpenDirect> opens;  ///< For the home machine.
  /// Connections that are the link's from now on, each with the bytes that were read from it.
  std::vector<std::pair<DoorId, Bytes>> sessions = {};
  std::vector<Beacon> beacons = {};  ///< To be broadcast.
};

struct DoorCounts {
  std::size_t waiting = 0;    ///< Connections whose preface is not over.
  std::uint64_t streams = 0;  ///< Connections that were handed over.
  std::uint64_t refused = 0;  ///< Connections that were closed before they had proven a key.
};

/// DoorMachine is the responder of the data preface at a home's direct port. It owns a connection
/// from `accepted` until it is closed or handed over, and sends nothing to a peer without a key.
/// The home machine decides on each stream, and on whether sessions are passed on to the link. See
/// docs/dev/formats/direct_path.md. It is pure.
class DoorMachine {
 public:
  /// Beyond this, the source with the most unproven connections loses its oldest.
  static constexpr std::size_t unproven_max = 128;
  /// Beyond this, a client loses its oldest parked connection.
  static constexpr std::size_t parked_per_client_max = 8;
  /// Orders that wait for the home machine. Further ones are refused with `limit_reached`.
  static constexpr std::size_t asking_max = 256;
  static constexpr Millis proof_patience{3000};
  static constexpr Millis answer_patience{5000};
  static constexpr Millis parked_life = std::chrono::minutes{20};
  static constexpr Millis beacon_period{1000};

  [[nodiscard]] DoorEffects set(SetDoor door);
  [[nodiscard]] DoorEffects accepted(DoorId id, const AddressRange& source, Instant now);
  /// How many bytes may be read from the connection now.
  [[nodiscard]] std::size_t wants(DoorId id) const;
  /// Takes 1 to `wants(id)` bytes.
  [[nodiscard]] DoorEffects received(DoorId id, BytesView bytes, Instant now);
  /// The connection has failed, and the driver closes it.
  void closed(DoorId id);
  [[nodiscard]] DoorEffects refuse(const RefuseDirect& order);
  /// Gives the connection to a stream, and returns the frame to send ahead of it. Returns nothing
  /// if the connection is gone.
  [[nodiscard]] std::optional<Bytes> hand_over(DoorId id);
  [[nodiscard]] DoorEffects tick(Instant now);
  /// When `tick` must come, at the latest.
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
    Bytes first = {};  ///< What was read of the prelude.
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
