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
/// open one, so a pair is unauthenticated (a stranger) until its home vouches that the browser
/// showed a valid credential. Strangers evict only each other, and the home's account pays only for
/// what the home sends them above an allowance.
///
/// Call `add` for a new pair, `charge` for each report of its bytes, and `end` after the last one.
class BrowserPairs {
 public:
  /// The bytes that a home may send to an unauthenticated browser before its account is billed.
  static constexpr std::uint64_t stranger_bytes_free = 2U << 20U;
  /// How long a closed connection is remembered, so that its home can still report a login for it.
  static constexpr Millis vouch_patience{10'000};
  /// Browsers retry a request when a reused connection closes, but not when a new one does. A new
  /// connection therefore stays open this long even if its home moves to another super-peer.
  static constexpr Millis first_request_time{5000};
  /// A connection marked for closing is closed once idle this long, as under a paused player. It is
  /// long because a slow download looks idle while the browser drains downstream buffers.
  static constexpr Millis unused_patience{60'000};
  /// A traffic report with fewer bytes is taken for keep-alives, so the connection counts as idle.
  static constexpr std::uint64_t use_bytes_min = 1024;

  struct Opened {
    NodeId edge;
    NodeId home;
    AccountId account;
    std::string source;
  };
  /// The result of a browser's login: its so far unbilled traffic, which the account now pays for,
  /// and the connections to close because the home has too many logged-in ones.
  struct Vouched {
    AccountId account;
    directory::UsageBytes bytes;
    std::vector<PairId> displaced;
  };

  explicit BrowserPairs(BrowserLimits limits) : limits_(limits) {}

  /// Adds an unauthenticated connection. Returns those that the caller must close to make room.
  [[nodiscard]] std::vector<PairId> add(PairId pair, Opened opened);
  /// Starts the timers of a browser's connection, once the home has agreed to take it.
  void dialled(PairId pair, Instant now);
  /// Records that a browser's connection has logged in at `home`. Ignored if it is another home's.
  [[nodiscard]] Vouched vouch(PairId pair, const NodeId& home);
  /// Returns the bytes to bill now: `metered`, less an unauthenticated browser's free bytes.
  [[nodiscard]] directory::UsageBytes charge(const PairMetered& metered);
  void note_use(const PairMetered& metered, Instant now);
  void end(PairId pair, Instant now);

  [[nodiscard]] bool has(PairId pair) const { return pairs_.contains(pair); }
  [[nodiscard]] bool has_listeners(const NodeId& home) const;
  /// Schedules the open connections of the home or edge `node` to close: at once, or, with
  /// `spares_new`, once those that the home has taken have had time to serve their first request.
  void abandon(const NodeId& node, bool spares_new);
  /// Marks a home's open browser connections to close once they are idle for `unused_patience`.
  void release_home(const NodeId& home);
  /// Marks the browser connections from the proxy `edge` to close once idle. It skips new ones,
  /// which may not have reached their home yet. Returns those that were not marked before.
  [[nodiscard]] std::vector<PairId> release_edge(const NodeId& edge, Instant now);
  /// Returns the browser connections that are now due to be closed. Some may have ended already.
  [[nodiscard]] std::vector<PairId> take_overdue(Instant now);

 private:
  struct Pair {
    Opened opened;
    directory::UsageBytes unpaid = {};
    bool is_vouched = false;
    bool is_over = false;
    Instant new_until{};  ///< When the first request's grace period ends. 0 until the home answers.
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
  std::multimap<Instant, PairId> abandoned_;  ///< Connections to close, keyed by when to do so.
  /// The connections that ended before their browser logged in, with their end times, oldest first.
  std::deque<std::pair<Instant, PairId>> ended_;
};

}  // namespace hearth::relay
