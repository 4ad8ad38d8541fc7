#pragma once

#include "actors/relay/relay_ports.hpp"
#include "actors/runtime/source_table.hpp"
#include "messages/directory/usage_messages.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::relay {

/// BrowserPairs tracks the relayed connections (pairs) that edges opened for browsers. Anybody can
/// open one, so a pair is a stranger's until its home vouches for it. Strangers displace only each
/// other, and the home's account pays only for what the home sends them above an allowance.
///
/// Call `add` for a new pair, `charge` for each report of its bytes, and `end` after the last one.
class BrowserPairs {
 public:
  /// The bytes that a home may send to one browser before its account pays, unless it vouches.
  static constexpr std::uint64_t stranger_bytes_free = 2U << 20U;
  /// An ended browser connection is remembered this long, as its home may still vouch and so pay.
  static constexpr Millis vouch_patience{10'000};
  /// Browsers retry a request when a reused connection closes, but not when a new one does. A new
  /// pair therefore lasts this long even if its home moves to another super-peer.
  static constexpr Millis first_request_time{5000};
  /// A connection marked for closing stays until unused this long, as under a paused player. A slow
  /// download can look unused for many seconds, while it empties the buffers behind us.
  static constexpr Millis unused_patience{60'000};
  /// Fewer bytes in one report are pings or keep-alives, and not use.
  static constexpr std::uint64_t use_bytes_min = 1024;

  struct Opened {
    NodeId edge;
    NodeId home;
    AccountId account;
    std::string source;
  };
  /// The result of `vouch`: the bytes that `account` must now pay, and the pairs to evict.
  struct Vouched {
    AccountId account;
    directory::UsageBytes bytes;
    std::vector<PairId> displaced;
  };

  explicit BrowserPairs(BrowserLimits limits) : limits_(limits) {}

  /// Returns the pairs to evict so that the new one fits.
  [[nodiscard]] std::vector<PairId> add(PairId pair, Opened opened);
  /// Records that the home has agreed to connect for `pair`, which starts the pair's timers.
  void dialled(PairId pair, Instant now);
  /// Records that `home` accepts the pair's browser. It is ignored unless the pair is that home's.
  [[nodiscard]] Vouched vouch(PairId pair, const NodeId& home);
  /// Returns the part of `metered` that the account pays now: all of it for a non-browser pair.
  [[nodiscard]] directory::UsageBytes charge(const PairMetered& metered);
  void note_use(const PairMetered& metered, Instant now);
  void end(PairId pair, Instant now);

  [[nodiscard]] bool has(PairId pair) const { return pairs_.contains(pair); }
  [[nodiscard]] bool has_listeners(const NodeId& home) const;
  /// Schedules the open pairs of the home or edge `node` for closing: at once, or with `spares_new`
  /// not before a pair has had its `first_request_time`.
  void abandon(const NodeId& node, bool spares_new);
  /// Marks a home's open pairs as released: each is to close once unused for `unused_patience`.
  void release_home(const NodeId& home);
  /// Marks an edge's open pairs to close once unused for `unused_patience`. It skips new pairs,
  /// which may not have reached their home yet. Returns the pairs that were not marked before.
  [[nodiscard]] std::vector<PairId> release_edge(const NodeId& edge, Instant now);
  /// Returns the pairs whose scheduled closing is now due. Some may have ended already.
  [[nodiscard]] std::vector<PairId> take_overdue(Instant now);

 private:
  struct Pair {
    Opened opened;
    directory::UsageBytes unpaid = {};
    bool is_vouched = false;
    bool is_over = false;
    Instant new_until{};  ///< End of `first_request_time`. Zero until `dialled` is called.
    Instant used_until{};
  };
  struct Home {
    SourceTable strangers;
    SourceTable vouched;
  };

  /// Stops counting `pair` against the limits on browser connections, and returns `pair`.
  PairId unlist(PairId pair);

  BrowserLimits limits_;
  std::map<PairId, Pair> pairs_;
  std::map<NodeId, Home> homes_;
  SourceTable strangers_;
  std::set<PairId> released_;
  std::multimap<Instant, PairId> abandoned_;  ///< By the time at which they are overdue.
  /// The pairs that ended before their home vouched for them, with their end times, oldest first.
  std::deque<std::pair<Instant, PairId>> ended_;
};

}  // namespace hearth::relay
