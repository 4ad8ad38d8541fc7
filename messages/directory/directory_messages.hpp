#pragma once
// What is said to the directory, and what it remembers. Accounts own devices; a home is a device.

#include "messages/base/ids.hpp"
#include "messages/directory/chain_event.hpp"
#include "messages/directory/group_map.hpp"
#include "messages/envelope/message_kind.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t chain_page = 100;  ///< Events that are told at once.
inline constexpr std::size_t homes_per_account_max = devices_per_account_max;
inline constexpr std::size_t super_peers_per_home_max = 16;
inline constexpr std::size_t forwarded_bytes_max = 64U << 10U;  ///< A command that a directory
                                                                ///< passes on to another.
/// After the closing of an account, on every directory that runs meanwhile.
inline constexpr auto erasure_max = std::chrono::hours(24 * 7);

}  // namespace hearth::limits

namespace hearth::directory {

// ---- the chain of an account; sent to the actor "accounts" of a directory ----

/// Takes `event` if it may come next, whoever hands it in: what counts is who signed it. The first
/// event of an account is taken from its first device alone. The same event again is answered as
/// the first time. Answer: `EventAppended`.
///
/// Refused: `chain_moved` (it follows another event than the last: fetch, decide and sign anew),
/// `not_allowed`, `device_exists`, `device_unknown`, `limit_reached`, `value_invalid`,
/// `name_taken`, `account_closed`, `version_unsupported` (an event of a later version); with a
/// code also as `ShowPairing`.
struct AppendEvent {
  static constexpr MessageKind kind{123};
  SignedEvent event;
  std::string code;  ///< Of the device that it enrols, which uses the code; empty: no code.
  /// In place of `code`, for the event that opens an account: see `seal::prove_sign_up`.
  Signature sign_up_proof = {};
  friend bool operator==(const AppendEvent&, const AppendEvent&) = default;
};

struct EventAppended {
  static constexpr MessageKind kind{124};
  AccountId account;
  std::uint64_t number = 0;  ///< Of the event.
  friend bool operator==(const EventAppended&, const EventAppended&) = default;
};

/// By a device of an account, or with `proof` by who holds its recovery key. Of another account,
/// a home may fetch the chain if it is shared with that account, and others if that account shares
/// with theirs. Answer: `ChainPage`. Refused: `device_unknown`, `not_allowed` (of the proof),
/// `account_unknown`.
struct FetchChain {
  static constexpr MessageKind kind{125};
  std::uint64_t after = 0;  ///< The events with higher numbers; 0: all.
  SigningKey recovery;      ///< Zero: of the sender's account.
  Signature proof;          ///< `sign_recovery_request`, for the sender.
  AccountId account = {};   ///< Zero: the sender's; else without `recovery`.
  friend bool operator==(const FetchChain&, const FetchChain&) = default;
};

/// One record of the accounts' stream, and a row of what is kept of each account.
struct RecordedEvent {
  SignedEvent event;
  std::int64_t at_ms = 0;  ///< Unix time, as the directory that led has said: nobody signed it.
  friend bool operator==(const RecordedEvent&, const RecordedEvent&) = default;
};

/// Of a closed account only the last event is told, whatever was asked for: the others are erased.
struct ChainPage {
  static constexpr MessageKind kind{126};
  AccountId account;
  std::uint64_t length = 0;           ///< Of the whole chain.
  ChainHash head;                     ///< Of its last event.
  std::vector<RecordedEvent> events;  ///< In order, at most `limits::chain_page`.
  friend bool operator==(const ChainPage&, const ChainPage&) = default;
};

/// What a home or a client has verified and keeps: events that follow those it has.
struct ChainExtended {
  std::vector<RecordedEvent> events;  ///< At most `limits::chain_page`.
  friend bool operator==(const ChainExtended&, const ChainExtended&) = default;
};

/// Likewise, of an account that shares with its own, or is shared with.
struct AccountFollowed {
  AccountId account;
  std::vector<RecordedEvent> events;  ///< At most `limits::chain_page`.
  friend bool operator==(const AccountFollowed&, const AccountFollowed&) = default;
};

/// Nothing is shared any more.
struct AccountForgotten {
  AccountId account;
  friend bool operator==(const AccountForgotten&, const AccountForgotten&) = default;
};

// ---- homes ----

/// By an enrolled home. Answer: `HomeRegistered` with a fresh certificate.
struct RegisterHome {
  static constexpr MessageKind kind{104};
  friend bool operator==(const RegisterHome&, const RegisterHome&) = default;
};

struct HomeRegistered {
  static constexpr MessageKind kind{105};
  AccountId account;
  Bytes certificate;  ///< `seal::HomeCertificate`, signed by the directory.
  friend bool operator==(const HomeRegistered&, const HomeRegistered&) = default;
};

/// By any device, about the homes of its account and those shared with it. Answer: `HomesListed`.
struct ListHomes {
  static constexpr MessageKind kind{108};
  friend bool operator==(const ListHomes&, const ListHomes&) = default;
};

/// Where a home is. Its name is not here: only those it lets in know it.
struct HomeRecord {
  PublicKeys keys;
  std::vector<NodeId> super_peers;  ///< That it is attached to now, newest first; empty = offline.
  AccountId owner = {};             ///< Zero: the asker's account.
  friend bool operator==(const HomeRecord&, const HomeRecord&) = default;
};

/// An account that shares with another: its chain says what.
struct Granter {
  AccountId account;
  std::string name;
  std::uint64_t length = 0;  ///< Of its chain, when its shares with that account last changed.
  friend bool operator==(const Granter&, const Granter&) = default;
};

struct HomesListed {
  static constexpr MessageKind kind{109};
  std::vector<HomeRecord> homes;  ///< Own ones first; at most `limits::homes_per_account_max`.
  std::uint64_t length = 0;  ///< Of the account's chain, which says whether they are its homes.
  std::vector<Granter> granters = {};
  friend bool operator==(const HomesListed&, const HomesListed&) = default;
};

/// By a device, for first contact with a home of its account, or one that is shared with it.
/// Answer: `TicketIssued`.
/// Refused: `not_allowed`, `home_unknown`.
struct RequestTicket {
  static constexpr MessageKind kind{110};
  NodeId home;
  friend bool operator==(const RequestTicket&, const RequestTicket&) = default;
};

struct TicketIssued {
  static constexpr MessageKind kind{111};
  Bytes ticket;  ///< `seal::Ticket`, signed.
  friend bool operator==(const TicketIssued&, const TicketIssued&) = default;
};

/// What a group is to do with a command that other groups have a part in. Numbers travel: append
/// only.
enum class ForwardStep : std::uint8_t {
  whole = 0,   ///< All there is to do.
  check = 1,   ///< Say whether it may be done. Answer: `MayGoOn`, or that to what is done already.
  commit = 2,  ///< Do it: the other groups have done their parts.
  close = 3,   ///< It is done: clear up.
  offer = 4,   ///< Say whether its code is of the device that it enrols. Answer: `MayGoOn`.
};

/// From one directory to another, for the leader of a group: `envelope` as the first received it
/// from `origin`, whose keys its link has checked. The answer is the answer to `envelope`, or
/// `WrongGroup`.
struct Forwarded {
  static constexpr MessageKind kind{113};
  NodeId origin;
  Role role = Role::none;
  Bytes envelope;
  std::string source;  ///< Address that `origin` came from.
  GroupId group{};
  Bucket bucket = 0;
  std::uint64_t map = 0;  ///< Version of the map that says that the bucket is this group's.
  ForwardStep step = ForwardStep::whole;
  AccountId account;                 ///< That it is about, where it is known.
  std::uint64_t name_claim = 0;      ///< Numbers of the claims that `commit` is done for.
  std::uint64_t device_claim = 0;    ///< Likewise.
  std::uint64_t recovery_claim = 0;  ///< Likewise.
  friend bool operator==(const Forwarded&, const Forwarded&) = default;
};

/// The account as a projection's row: what its events up to `length` add up to. Its devices have
/// rows of their own, or else every change would write all of them again.
struct AccountState {
  AccountId account;
  std::string name;          ///< Empty: it was closed.
  std::uint64_t length = 0;  ///< Number of its events.
  ChainHash head;            ///< Of the last one.
  SigningKey recovery;
  std::uint32_t enrolled = 0;  ///< Number of devices that it ever had, the revoked ones too.
  /// Managers with lower numbers were there before the recovery key last made one: they sign
  /// nothing any more.
  std::uint32_t managers_from = 0;

  [[nodiscard]] bool is_closed() const { return name.empty(); }
  /// Whether an operator has closed it, and not one of its own keys. Every other account has had a
  /// device.
  [[nodiscard]] bool is_erased() const { return is_closed() && enrolled == 0; }
  friend bool operator==(const AccountState&, const AccountState&) = default;
};

}  // namespace hearth::directory
