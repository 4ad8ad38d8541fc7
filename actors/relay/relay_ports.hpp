#pragma once
// What the relay machine and its splice engine say to each other. The machine decides who may meet
// whom; the engine owns the data connections. Events come from the engine's thread, orders go to
// it through a queue: neither waits for the other.

#include "messages/base/error.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/stream_keys.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::relay {

/// A data connection, numbered by the engine in the order of arrival; never reused.
using ConnectionId = std::uint64_t;

/// A stream of a client and a home, numbered by the relay machine; never reused, not even by the
/// next process.
using PairId = std::uint64_t;

struct BrowserLimits {
  std::size_t strangers = 2048;  ///< Pairs that no home has vouched for.
  std::size_t strangers_per_home = 128;
  std::size_t vouched_per_home = 128;
};

/// What one super-peer puts up with. Counts at one moment.
struct RelayLimits {
  std::size_t homes = 20'000;
  std::size_t streams = 8192;
  std::size_t standing_per_client = 64;  ///< Homes that one client holds a ticket for.
  std::size_t tunnels_per_standing = 4;  ///< Of one client to one home: the oldest gives way.
  std::size_t streams_per_client = 64;
  std::size_t streams_per_home = 256;
  std::size_t bills = 100'000;  ///< Of accounts whose groups have not counted them.
  /// So many records after the last snapshot there is a new one, and the log is trimmed.
  std::uint64_t snapshot_after = 10'000;
  BrowserLimits browsers = {};
  std::size_t told_at_least = 16;                 ///< In each tick, a drain tells so many to leave.
  std::optional<std::size_t> presence_part = {};  ///< In place of that of `PresenceReporter`.
};

// ---- engine to machine (external inputs) ----

/// A client asks for a stream. Answered with `ExpectLeg` or `DenyOpen`.
struct OpenWanted {
  ConnectionId connection = 0;
  NodeId client;  ///< Proven by the key of its data connections.
  OpenStream open;
};

/// Bytes that the kernel took for the receivers since the last report of this pair.
struct PairMetered {
  PairId pair = 0;
  std::uint64_t to_client = 0;
  std::uint64_t to_home = 0;
};

/// Every `EngineLimits::metering_interval` while there are pairs; pairs without traffic are left
/// out.
struct PairsMetered {
  std::vector<PairMetered> pairs;
};

/// Comes exactly once for every `ExpectLeg`, after it nothing more of this pair.
struct PairEnded {
  PairMetered rest;
  ErrorCode reason = ErrorCode::none;  ///< `none`: both sides finished.
};

/// The account has waited at its own limit of bandwidth for another `FairShares::throttle_notice`.
struct AccountThrottled {
  AccountId account;
};

// ---- operator to machine (external inputs), and back ----

/// For metrics, and for who waits until a super-peer is empty.
struct RelayCounts {
  std::size_t homes = 0;
  std::size_t clients = 0;
  std::size_t tunnels = 0;
  std::size_t streams = 0;         ///< Open, or waiting for the home.
  std::size_t bills = 0;           ///< That accounts' groups have not counted.
  std::size_t outdated_homes = 0;  ///< See `OutdatedHomes`.
  bool is_ejected = false;         ///< See `Ejection`.
  std::size_t suspended_accounts = 0;
  std::size_t streams_cut = 0;  ///< By the last drain, when its time was over.
  std::map<std::uint64_t, std::size_t> homes_by_release = {};  ///< See `link::release_shift`.
  bool hears_late = false;                                     ///< See `LineWatch`.
};

/// Answered with `DrainShown`.
struct DrainAsked {
  /// From the order on; what has not moved elsewhere by then is cut.
  static constexpr Millis patience{300'000};

  std::uint64_t id = 0;
  /// Whether homes and clients are to go elsewhere, restarts included. Empty: as it is.
  std::optional<bool> draining;
  Millis within = patience;
};

/// As a command: how it stands when everything that led there is durable.
struct DrainShown {
  std::uint64_t id = 0;  ///< Of the question.
  bool draining = false;
  RelayCounts counts;
};

using RelayExternal =
    std::variant<OpenWanted, PairsMetered, PairEnded, DrainAsked, AccountThrottled>;

// ---- machine to engine (commands) ----

/// Data connections that prove `key` are `peer`'s. A second key of one peer replaces no other.
struct InstallKey {
  seal::DataKey key;
  NodeId peer;
  Role role = Role::none;  ///< `client` or `home`.
  bool is_edge = false;    ///< It stands for many browsers, so the limit for one peer is lifted.
};

/// The control session is over: its key opens no more connections, and those that are not paired
/// are closed. Pairs live on until their ticket ends, so that a short break costs no stream.
struct RemoveKey {
  decltype(seal::DataKey::name) name;
};

/// The account whose share of the bandwidth a stream uses: that of the home.
struct Payer {
  AccountId account;
  std::uint64_t ticket_rate = 0;  ///< Bytes a second that the stream's ticket allows; 0: any.
};

/// The client may: wait for the home's connection that names `pair`.
struct ExpectLeg {
  ConnectionId connection = 0;
  PairId pair = 0;
  NodeId home;
  Payer payer = {};
};

/// The client may not, or the home cannot: tell it why and close.
struct DenyOpen {
  ConnectionId connection = 0;
  ErrorCode reason = ErrorCode::not_allowed;
};

/// Abort these pairs, and those of them that still wait.
struct CutPairs {
  std::vector<PairId> pairs;
  ErrorCode reason = ErrorCode::ticket_invalid;
};

/// Whether connections of `peer` may wait for their order. None may until this says so, and none
/// after `RemoveKey`. Forbidding closes those that wait.
struct AllowParking {
  NodeId peer;
  bool is_allowed = false;
};

using RelayCommand =
    std::variant<InstallKey, RemoveKey, ExpectLeg, DenyOpen, CutPairs, DrainShown, AllowParking>;

}  // namespace hearth::relay
