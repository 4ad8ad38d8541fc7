#pragma once

#include "actors/relay/relay_ports.hpp"
#include "actors/relay/send_budget.hpp"
#include "actors/relay/share_limits.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>

namespace hearth::relay {

/// FairShares decides which connection's bytes are forwarded next, and how many. The result is
/// max-min fair: accounts share the capacity equally (start-time fair queueing), the streams of an
/// account share its part equally (round robin), and what one does not use goes to the others at
/// once. While new and old streams both wait, each group gets half of their account's part.
///
/// Each direction of a stream is one connection here. Call `open`, then `want` whenever it could
/// move bytes, and at last `close`. Each turn from `next` is answered by `used` before any other
/// call. It is pure.
class FairShares {
 public:
  /// A stream is new until it has sent this much. New and old ones split their account's share.
  static constexpr std::uint64_t new_stream_bytes = 256U << 10U;
  static constexpr std::uint64_t turn_bytes_min = 256;
  static constexpr std::uint64_t turn_bytes_max = 2U << 20U;
  /// The burst sizes of the overall and the per-account token bucket, as time at the bucket's rate.
  static constexpr Millis capacity_burst{50};
  static constexpr Millis account_burst{250};
  /// `used` reports an account after this long at its own rate limit. That is before its client can
  /// measure the low rate (1.5 s) and blame the super-peer.
  static constexpr Millis throttle_notice{500};

  struct Turn {
    ConnectionId connection = 0;
    std::uint64_t bytes = 0;  ///< The most that the connection may send in this turn.
  };
  /// Total time spent sending at the overall rate limit, and at the accounts' own limits (summed).
  struct Throttled {
    std::chrono::nanoseconds by_capacity{0};
    std::chrono::nanoseconds by_account{0};
  };

  explicit FairShares(ShareLimits limits) : limits_(limits) {}
  FairShares(const FairShares&) = delete;
  FairShares& operator=(const FairShares&) = delete;
  ~FairShares() = default;

  /// Registers a connection. Until it closes, a nonzero `payer.ticket_rate` caps its whole account.
  void open(ConnectionId id, const Payer& payer);
  /// Removes a connection and its pending request to send. An unknown `id` is ignored.
  void close(ConnectionId id, Instant now);
  /// Queues a connection for one turn to send. Does nothing if it is queued already, or not open.
  void want(ConnectionId id);

  [[nodiscard]] std::optional<Turn> next(Instant now);
  /// Records the `bytes` sent in `turn`. Returns the account each time that it has spent another
  /// `throttle_notice` at its own rate limit, so that its complaints of slowness can be ignored.
  std::optional<AccountId> used(const Turn& turn, std::uint64_t bytes, Instant now);
  /// When to call `next` again, which may be in the past. Nullopt implies that no stream waits.
  [[nodiscard]] std::optional<Instant> next_at() const;

  [[nodiscard]] const Throttled& throttled() const { return throttled_; }
  /// Counts the accounts that have open streams, or had one a moment ago.
  [[nodiscard]] std::size_t accounts() const { return accounts_.size(); }

 private:
  using Line = std::deque<ConnectionId>;
  struct Account {
    std::size_t connections = 0;
    std::multiset<std::uint64_t> ticket_rates;
    SendBudget budget{account_burst};
    /// Fair queueing clock, which counts bytes sent. The waiting account with the lowest is next.
    std::uint64_t virtual_time = 0;
    Line new_streams;
    Line old_streams;
    /// Bytes sent by just-started streams minus by established ones. If > 0, the latter go next.
    std::int64_t lead_of_new = 0;
    /// How long the account has been at its own rate limit since `used` last returned it.
    std::chrono::nanoseconds throttled{0};
    bool is_queued = false;    ///< The account is in `ready_` or `throttled_until_`.
    bool is_expiring = false;  ///< The account is queued to be forgotten if it stays idle.
    Instant closed_at{};       ///< When one of the account's connections last closed.
  };
  struct Stream {
    Account* account = nullptr;
    Payer payer;
    std::uint64_t moved = 0;
    bool is_waiting = false;

    [[nodiscard]] bool is_new() const { return moved < new_stream_bytes; }
    [[nodiscard]] Line& line() const {
      return is_new() ? account->new_streams : account->old_streams;
    }
  };

  void make_ready(Account& account);
  [[nodiscard]] Turn take_turn(Account& account);
  [[nodiscard]] std::uint64_t turn_bytes(const Account& account, std::size_t streams) const;
  [[nodiscard]] std::uint64_t rate_of(const Account& account) const;
  void forget_idle_accounts(Instant now);
  [[nodiscard]] bool do_queues_match_accounts() const;

  ShareLimits limits_;
  SendBudget budget_{capacity_burst};
  Throttled throttled_;
  /// The fair queueing clock of the account served last. An account that was idle resumes from it.
  std::uint64_t virtual_time_ = 0;
  std::map<AccountId, Account> accounts_;
  std::unordered_map<ConnectionId, Stream> streams_;
  std::multimap<std::uint64_t, Account*> ready_;  ///< Accounts that wait to send, by virtual time.
  std::multimap<Instant, Account*> throttled_until_;
  /// When each account that lost its last connection may be forgotten, earliest first.
  std::deque<std::pair<Instant, AccountId>> expiring_;
};

}  // namespace hearth::relay
