#pragma once

#include "actors/client/client_ports.hpp"
#include "actors/client/stream_receiver_machine.hpp"
#include "actors/link/parking_wish.hpp"
#include "messages/base/address_range.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::client {

/// Whether a client may dial `address`. It must be public, or a LAN address within `subnets`.
[[nodiscard]] bool may_dial(const home::DirectAddress& address,
                            const std::vector<AddressRange>& subnets);

/// PathProbe asks the caller to test one direct address of a home with a connection and handshake.
/// The result must reach `PathChoice::probed` within `limits::stream_silence_max`.
struct PathProbe {
  std::uint64_t id = 0;
  link::DataPlace place;
};

struct PathOrders {
  bool asks = false;  ///< If true, request the home's addresses, for `PathChoice::listed`.
  std::vector<PathProbe> probes = {};
  /// If set, the address at which to keep idle direct connections ready. An empty list closes them.
  std::optional<std::vector<link::DataPlace>> park_at = {};
};

/// PathChoice decides whether the streams from one home go direct, and to which address. A stream
/// goes direct only to an address whose last probe succeeded, so it never waits for a probe. Call
/// `advance` after every other call that is not const, and at `wake_at`. It is pure.
/// docs/dev/formats/direct_path.md has the rules.
class PathChoice {
 public:
  /// The home's addresses are fetched and probed this often, until it is unused for `use_lasts`.
  static constexpr Millis ask_period{10'000};
  static constexpr Millis use_lasts{30'000};
  /// The period of address requests to a home that has direct paths off.
  static constexpr Millis ask_period_off{60'000};
  static constexpr Millis ask_again_after{2000};
  /// How long the client remembers a probe's result, a measured rate, and a slow or broken path.
  static constexpr Millis memory{600'000};
  /// The backoff before a broken path is probed doubles with each break, up to `hold_most`.
  static constexpr Millis hold_first{2000};
  static constexpr Millis hold_most{64'000};
  /// After a direct path breaks or is too slow, probes wait this long, so streams resume by relay.
  static constexpr Millis doubt_lasts{500};

  /// If `is_allowed` is false, no stream goes direct, and only `refresh` fetches the addresses.
  explicit PathChoice(bool is_allowed = true) : is_allowed_(is_allowed) {}

  /// Records activity with this home, which keeps its addresses being fetched and probed.
  void used(Instant now) { used_at_ = now; }
  [[nodiscard]] bool is_in_use(Instant now) const;
  /// Sets this device's subnets. Call it before `listed`, and when an idle home is used again.
  void set_subnets(std::vector<AddressRange> subnets, Instant now);
  /// Measures the path again for display. `view` is current once `is_settled` returns true.
  void refresh(Instant now);

  [[nodiscard]] PathOrders advance(Instant now);
  [[nodiscard]] std::optional<Instant> wake_at(Instant now) const;
  /// Takes the home's answer to `AskAddresses`, or nothing if that request failed.
  void listed(const std::optional<HomeAddresses>& answer, Instant now);
  /// Takes the round trip of a probe, or nothing if it failed.
  void probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip, Instant now);

  /// Turns the plan of a relayed stream into a direct one, if a direct path works.
  void route(StreamPlan& plan, Instant now);
  /// Whether a new stream would take a better kind of path than `route`: LAN, other direct, relay.
  [[nodiscard]] bool is_better_than(const StreamRoute& route, Instant now) const;
  /// Reports a broken stream. If a direct path is to blame, it is avoided for a growing backoff.
  void broke(const StreamRoute& route, const StreamBroken& broken, Instant now);
  /// Call it when a stream leaves `route`, direct or not, as too slow for its media.
  void was_slow(const StreamRoute& route, std::uint64_t bytes_per_s, Instant now);

  /// How a new stream would reach the home now: by LAN, IPv6, a forwarded port or a relay.
  [[nodiscard]] home::PathKind path(Instant now) const;
  [[nodiscard]] bool is_settled() const;
  /// Returns the path for display, without `bytes_per_s`, or nothing until the home has answered.
  [[nodiscard]] std::optional<PathView> view(Instant now) const;

 private:
  struct Candidate {
    home::DirectAddress address;
    std::optional<Instant> works_since = {};  ///< When its last probe succeeded.
    std::chrono::microseconds round_trip{0};
    std::uint64_t probe = 0;  ///< The id of the pending probe whose result counts, or 0.
    std::optional<Instant> probe_at = {};
    Instant held_until{};
    PathReason trouble = PathReason::unreachable;
    unsigned breaks = 0;
    Instant broke_at{};
    std::uint64_t slow_rate = 0;
    /// Until then a slow stream stays direct unless its rate halves, as the relay was no real help.
    Instant stay_until{};
  };

  void take_addresses(Instant now);
  void doubt_all(Instant probe_at);
  void choose();
  [[nodiscard]] Candidate* find(const home::DirectAddress& address);
  [[nodiscard]] const Candidate* chosen() const;
  [[nodiscard]] const Candidate* usable(Instant now) const;
  [[nodiscard]] link::DataPlace place_of(const Candidate& candidate) const;
  [[nodiscard]] PathReason why_relayed() const;

  bool is_allowed_;
  std::vector<AddressRange> subnets_;
  HomeAddresses home_;
  bool has_answered_ = false;
  std::vector<Candidate> candidates_;  ///< Dialable addresses, up to `direct_addresses_max`.
  std::optional<home::DirectAddress> chosen_;
  std::vector<link::DataPlace> parked_at_;
  std::optional<Instant> used_at_;
  Instant ask_at_{};
  bool is_asking_ = false;
  bool wants_refresh_ = false;
  std::uint64_t last_probe_ = 0;
};

}  // namespace hearth::client
