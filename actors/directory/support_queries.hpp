#pragma once

#include "actors/directory/directory_machine.hpp"
#include "messages/directory/support_messages.hpp"

#include <cstdint>
#include <functional>
#include <optional>

namespace hearth::directory {

/// SupportQueries answers an operator's questions from the rows of this directory, however old they
/// are. It bypasses the front's caches, so that a list of all accounts evicts nothing. Make one for
/// each question.
///
/// Errors: `account_unknown`, `not_found` (a group has no replica here), `log_corrupt`,
/// `disk_failed`.
struct SupportQueries {
  /// A question runs on the thread of all actors. This many buckets take it a few milliseconds.
  static constexpr std::size_t buckets_at_once = 64;
  /// A page ends once it is about this large, so that it fits a packet of the operator's socket.
  static constexpr std::size_t page_bytes = std::size_t{32} << 10U;

  const DirectoryMachine::Config& config;
  const PresenceTable& presence;
  std::uint64_t quota_bytes;  ///< Of accounts that have no quota of their own.
  WallTime time;
  std::function<Result<HomesListed>(const chain::AccountChain&)> list_homes;

  [[nodiscard]] Result<SupportAnswer> answer(const SupportQuestion& question) const;

 private:
  [[nodiscard]] Result<SubscriberShown> on(const FindSubscriber& wanted) const;
  [[nodiscard]] Result<SubscribersListed> on(const ListSubscribers& from) const;
  [[nodiscard]] Result<ChangesListed> on(const ListChanges& from) const;
  [[nodiscard]] Result<AccountExported> on(const ExportAccount& wanted) const;
  [[nodiscard]] Result<ChainPage> on(const FetchChain& wanted) const;

  [[nodiscard]] Result<const storage::LogReader*> rows_of(GroupId group) const;
  [[nodiscard]] Result<const storage::LogReader*> rows_of(Bucket bucket) const;
  [[nodiscard]] Result<std::optional<Claim>> claim_at(Bucket bucket, const std::string& key) const;
  [[nodiscard]] Result<std::optional<Claim>> claim_of(const FindSubscriber& wanted) const;
  [[nodiscard]] Result<chain::AccountChain> account(const AccountId& id) const;
  [[nodiscard]] Result<Subscriber> subscriber(const AccountState& state) const;
  [[nodiscard]] Result<SubscriberShown> show(const AccountId& id, const NodeId& labelled) const;
};

}  // namespace hearth::directory
