#pragma once
// What the way from one machine to another is like now: its nature, and the faults that lie on it.

#include "messages/base/types.hpp"
#include "sim/drill/nodes.hpp"
#include "sim/random.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

enum class HostId : std::uint32_t {};

/// One direction.
struct Way {
  std::chrono::nanoseconds latency{500'000};       ///< One way, least.
  std::chrono::nanoseconds jitter{200'000};        ///< On top, evenly drawn.
  double tail = 0.001;                             ///< Chance that a packet is `tail_delay` late.
  std::chrono::nanoseconds tail_delay{7'000'000};  ///< Of the line itself: no fault adds to it.
  double bytes_per_ns = 0.125;                     ///< 1 Gbit/s.
  double loss = 0;                                 ///< Of packets.
  double duplicates = 0;
  double reordered = 0;
  std::chrono::nanoseconds reordering{100'000'000};  ///< How late, at most.
  bool blocked = false;
  double narrowed_by = 1;  ///< The factor by which faults have lowered `bytes_per_ns`.
  Instant narrow_until = Instant::min();
};

/// A fault on all ways from a host that `from` holds for to one that `to` holds for.
struct WayFault {
  std::function<bool(HostId)> from;
  std::function<bool(HostId)> to;
  std::function<void(Way&)> change;
};

using WayFaultId = std::uint64_t;

/// One thread.
class Routes final {
 public:
  void set_distances(drill::Topology topology) { topology_ = std::move(topology); }
  void add_host(HostId host, const std::string& region, bool behind_nat);
  [[nodiscard]] const std::string& region_of(HostId host) const;
  [[nodiscard]] bool is_behind_nat(HostId host) const { return place(host).behind_nat; }

  /// Hosts of one LAN reach each other within a millisecond, and those of different LANs not at
  /// all. `lan` is not 0.
  void join_lan(HostId host, std::uint32_t lan);

  WayFaultId add(WayFault fault);
  void remove(WayFaultId fault);

  [[nodiscard]] Way way(HostId from, HostId to) const;
  /// Grows with every change, so that ways may be kept.
  [[nodiscard]] std::uint64_t version() const { return version_; }

 private:
  struct Place {
    std::string region;
    bool behind_nat = false;
    std::uint32_t lan = 0;
  };
  [[nodiscard]] const Place& place(HostId host) const {
    return places_[static_cast<std::size_t>(host)];
  }

  drill::Topology topology_;
  std::vector<Place> places_;
  std::map<WayFaultId, WayFault> faults_;
  WayFaultId fault_last_ = 0;
  std::uint64_t version_ = 1;
};

/// How long `bytes` are on the way once they have left, lost packets included. `pause`: how
/// long their connection had sent nothing.
[[nodiscard]] std::chrono::nanoseconds travel_time(
    const Way& way, std::size_t bytes, Random& random,
    std::chrono::nanoseconds pause = std::chrono::nanoseconds::max());

}  // namespace hearth::sim
