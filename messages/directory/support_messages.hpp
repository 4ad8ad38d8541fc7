#pragma once
// What an operator asks a directory about accounts: docs/dev/formats/support.md. A question costs
// the directory a few milliseconds, so long lists and searches come in pages.

#include "messages/directory/account_page_messages.hpp"
#include "messages/directory/group_map.hpp"
#include "messages/directory/history_messages.hpp"
#include "messages/directory/usage_messages.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/node_list.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace hearth::directory {

inline constexpr std::size_t support_page_max = 128;  ///< Accounts or changes in one answer.
inline constexpr std::size_t homes_shown_max = 32;
inline constexpr std::size_t changes_shown_max = 5;
inline constexpr std::size_t region_usages_max = limits::usage_months_max * (limits::nodes_max + 1);

/// Numbers travel: append only.
enum class SubscriberState : std::uint8_t { active, suspended, deleted, erased };

struct RegionUsage {
  UsageMonth month = 0;
  std::string region;  ///< Of the super-peers. Empty: it is not known.
  UsageBytes bytes;
  friend bool operator==(const RegionUsage&, const RegionUsage&) = default;
};

/// Subscriber is an account as an operator sees it.
struct Subscriber {
  AccountId account = {};
  std::string name = {};  ///< Empty if it was deleted or erased.
  SubscriberState state = SubscriberState::active;
  std::int64_t suspended_ms = 0;  ///< See `AccountSuspension::since_ms`.
  std::uint64_t quota = 0;        ///< Bytes a month; 0: no limit.
  bool is_used_up = false;
  std::vector<RegionUsage> usage = {};
  friend bool operator==(const Subscriber&, const Subscriber&) = default;
};

struct SubscriberHome {
  NodeId id;
  std::string name;
  std::vector<NodeId> super_peers;  ///< Empty: it is offline.
  std::uint32_t release = 0;        ///< See `link::release_shift`. 0: not known.
  bool takes_name = false;          ///< Its short address is on.
  friend bool operator==(const SubscriberHome&, const SubscriberHome&) = default;
};

/// By the first of `name`, `account` and `label` that is set. Refused: `account_unknown`.
struct FindSubscriber {
  std::string name = {};
  AccountId account = {};
  edge::HomeLabel label = {};
  Bucket bucket = 0;  ///< Where the search for `label` goes on.
  friend bool operator==(const FindSubscriber&, const FindSubscriber&) = default;
};

struct SubscriberShown {
  std::optional<Subscriber> subscriber = {};  ///< Nothing: ask again with `bucket`.
  Bucket bucket = 0;
  NodeId labelled = {};                    ///< The device with the label, which may be revoked.
  std::vector<SubscriberHome> homes = {};  ///< The labelled one comes first.
  std::uint32_t devices = 0;               ///< With all its homes.
  std::uint32_t shares = 0;
  std::vector<OperatorChange> changes = {};  ///< The newest ones to this account, oldest first.
  bool is_presence_partial = false;          ///< Some super-peer has not reported yet.
  friend bool operator==(const SubscriberShown&, const SubscriberShown&) = default;
};

/// The open accounts that follow `after` in `bucket`, and those of later buckets.
struct ListSubscribers {
  Bucket bucket = 0;
  AccountId after = {};
  friend bool operator==(const ListSubscribers&, const ListSubscribers&) = default;
};

struct SubscribersListed {
  std::vector<Subscriber> subscribers = {};
  std::optional<ListSubscribers> next = {};  ///< Nothing: this is the last page.
  friend bool operator==(const SubscribersListed&, const SubscribersListed&) = default;
};

/// Part 0 of the history has the changes to the service, and part n those to the accounts of group
/// n - 1.
struct ListChanges {
  std::uint32_t part = 0;
  std::uint64_t after = 0;  ///< The number of an entry of that part.
  friend bool operator==(const ListChanges&, const ListChanges&) = default;
};

struct ListedChange {
  OperatorChange change;
  std::string name;  ///< Of its account, while that exists.
  friend bool operator==(const ListedChange&, const ListedChange&) = default;
};

struct ChangesListed {
  std::vector<ListedChange> changes = {};
  std::optional<ListChanges> next = {};  ///< Nothing: this is the last page.
  friend bool operator==(const ChangesListed&, const ChangesListed&) = default;
};

/// What an account's own export has, apart from its chain and its usage.
struct ExportAccount {
  AccountId account;
  friend bool operator==(const ExportAccount&, const ExportAccount&) = default;
};

struct AccountExported {
  AccountShown page;
  HomesListed homes;
  friend bool operator==(const AccountExported&, const AccountExported&) = default;
};

/// Each question has the answer at the same index.
using SupportQuestion =
    std::variant<FindSubscriber, ListSubscribers, ListChanges, ExportAccount, FetchChain>;
using SupportAnswer =
    std::variant<SubscriberShown, SubscribersListed, ChangesListed, AccountExported, ChainPage>;

/// By a directory to itself, for its operator. It is answered from the local rows, even without a
/// quorum.
struct AskSupport {
  static constexpr MessageKind kind{158};
  SupportQuestion question;
  friend bool operator==(const AskSupport&, const AskSupport&) = default;
};

struct SupportAnswered {
  static constexpr MessageKind kind{159};
  SupportAnswer answer;
  bool is_stale = false;  ///< The directory has not heard from some group's leader for 10 s.
  friend bool operator==(const SupportAnswered&, const SupportAnswered&) = default;
};

}  // namespace hearth::directory
