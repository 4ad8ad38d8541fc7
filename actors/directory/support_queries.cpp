#include "actors/directory/support_queries.hpp"

#include "actors/directory/account_cache.hpp"
#include "actors/directory/account_pages.hpp"
#include "actors/directory/account_rows.hpp"
#include "actors/directory/chain_rows.hpp"
#include "actors/directory/claim_book.hpp"
#include "actors/directory/history_book.hpp"
#include "actors/directory/name_claims.hpp"
#include "actors/directory/suspension_book.hpp"
#include "actors/directory/usage_book.hpp"

#include <algorithm>
#include <utility>

namespace hearth::directory {
namespace {

/// What an element of a page takes at most, apart from its texts and lists.
constexpr std::size_t element_bytes = 160;

Error no_subscriber() {
  return {ErrorCode::account_unknown, "no account has this name or address"};
}

/// At most `count` accounts of `from.bucket` that follow `from.after`, open or not.
Result<std::vector<AccountState>> states_after(const storage::LogReader& rows,
                                               const ListSubscribers& from, std::size_t count) {
  const auto prefix = accounts_prefix(from.bucket);
  const auto last = prefix + std::string(from.after.bytes.begin(), from.after.bytes.end());
  std::vector<AccountState> states;
  const auto take = [&](std::string_view key, BytesView value) -> Result<void> {
    if (key.size() != last.size() || key <= last) {
      return {};  // A longer key is that of a device or share.
    }
    auto state = decode<AccountState>(value);
    if (!state) {
      return Error{ErrorCode::log_corrupt, "the row of an account cannot be read"};
    }
    states.push_back(std::move(state.value()));
    return states.size() < count ? Result<void>() : Error{};
  };
  const auto visited = rows.rows(AccountGroup::stream, prefix, take);
  if (!visited && visited.error().code != ErrorCode::none) {
    return visited.error();
  }
  return states;
}

}  // namespace

Result<SupportAnswer> SupportQueries::answer(const SupportQuestion& question) const {
  const auto ask = [this](const auto& each) -> Result<SupportAnswer> {
    HEARTH_TRY_VALUE(answered, on(each));
    return SupportAnswer(std::move(answered));
  };
  return std::visit(ask, question);
}

Result<const storage::LogReader*> SupportQueries::rows_of(GroupId group) const {
  const auto port = config.groups.find(group);
  if (port == config.groups.end()) {
    return Error{ErrorCode::not_found, "this directory lacks a group of accounts: ask another"};
  }
  return port->second.rows;
}

Result<const storage::LogReader*> SupportQueries::rows_of(Bucket bucket) const {
  if (bucket >= buckets) {
    return Error{ErrorCode::value_invalid, "there is no such bucket"};
  }
  return rows_of(config.map->get()->group_of(bucket));
}

/// The claim that holds, and whose row's key begins with `key`.
Result<std::optional<Claim>> SupportQueries::claim_at(Bucket bucket, const std::string& key) const {
  std::optional<Claim> found;
  const auto take = [&found](std::string_view /*key*/, BytesView value) -> Result<void> {
    const auto claim = decode<Claim>(value);
    if (!claim) {
      return Error{ErrorCode::log_corrupt, "the row of a claim cannot be read"};
    }
    found = claim.value();
    return {};
  };
  HEARTH_TRY_VALUE(rows, rows_of(bucket));
  HEARTH_TRY(rows->rows(ClaimBook::stream, key, take));
  return found;
}

/// A label is half of a home's id, and the bucket follows from the whole id. So the buckets are
/// searched one by one, unless the home is online.
Result<std::optional<Claim>> SupportQueries::claim_of(const FindSubscriber& wanted) const {
  std::vector<std::pair<Bucket, std::string>> places;
  const auto add = [&places](const ClaimKey& key) {
    places.emplace_back(bucket_of(key.id.view()), held_claim_key(key));
  };
  if (!wanted.name.empty()) {
    std::ranges::for_each(claims_on_typed_name(wanted.name), add);
  } else {
    if (const auto home = presence.home_with(wanted.label)) {
      add(claim_on_device(*home));
    }
    const auto end = std::min(wanted.bucket + buckets_at_once, buckets);
    for (std::size_t number = wanted.bucket; number < end; ++number) {
      const auto bucket = static_cast<Bucket>(number);
      places.emplace_back(bucket, held_devices_prefix(bucket, wanted.label.view()));
    }
  }
  for (const auto& [bucket, key] : places) {
    if (auto claim = claim_at(bucket, key); !claim || claim.value()) {
      return claim;
    }
  }
  return std::optional<Claim>();
}

Result<chain::AccountChain> SupportQueries::account(const AccountId& id) const {
  HEARTH_TRY_VALUE(rows, rows_of(bucket_of(id.view())));
  HEARTH_TRY_VALUE(row, rows->row(AccountGroup::stream, account_key(id)));
  return row ? read_account(*rows, AccountGroup::stream, id) : no_subscriber();
}

Result<Subscriber> SupportQueries::subscriber(const AccountState& state) const {
  if (state.is_closed()) {
    return Subscriber{
        state.account, {}, state.is_erased() ? SubscriberState::erased : SubscriberState::deleted};
  }
  HEARTH_TRY_VALUE(rows, rows_of(bucket_of(state.account.view())));
  HEARTH_TRY_VALUE(suspension, SuspensionBook::read(*rows, state.account));
  HEARTH_TRY_VALUE(usage, UsageBook::read(*rows, state.account));
  const auto standing = shown_at(time, quota_bytes, usage);
  return Subscriber{state.account,
                    state.name,
                    suspension.is_suspended ? SubscriberState::suspended : SubscriberState::active,
                    suspension.since_ms,
                    standing.quota,
                    standing.is_used_up(),
                    usage_by_region(usage)};
}

Result<SubscriberShown> SupportQueries::show(const AccountId& id, const NodeId& labelled) const {
  HEARTH_TRY_VALUE(found, account(id));
  HEARTH_TRY_VALUE(standing, subscriber(found.state()));
  HEARTH_TRY_VALUE(rows, rows_of(bucket_of(id.view())));
  HEARTH_TRY_VALUE(changes, HistoryBook::read_newest(*rows, id, changes_shown_max));
  std::vector<SubscriberHome> homes;
  for (const auto& [home, number, device] : found.members()) {
    if (device.kind == DeviceKind::home) {
      homes.insert(home == labelled ? homes.begin() : homes.end(),
                   {home, device.name, presence.super_peers_of(home), presence.release_of(home),
                    presence.takes_name(home)});
    }
  }
  homes.resize(std::min(homes.size(), homes_shown_max));
  return SubscriberShown{
      .subscriber = std::move(standing),
      .labelled = labelled,
      .homes = std::move(homes),
      .devices = static_cast<std::uint32_t>(found.members().size()),
      .shares = static_cast<std::uint32_t>(found.shares().size()),
      .changes = found.state().is_closed() ? std::vector<OperatorChange>() : std::move(changes),
      .is_presence_partial = presence.is_filling()};
}

Result<SubscriberShown> SupportQueries::on(const FindSubscriber& wanted) const {
  if (wanted.name.empty() && !wanted.account.is_zero()) {
    return show(wanted.account, {});
  }
  HEARTH_TRY_VALUE(claim, claim_of(wanted));
  if (claim) {
    return show(claim->account, wanted.name.empty() ? NodeId{claim->key.id.bytes} : NodeId{});
  }
  if (!wanted.name.empty() || wanted.bucket + buckets_at_once >= buckets) {
    return no_subscriber();
  }
  return SubscriberShown{.bucket = static_cast<Bucket>(wanted.bucket + buckets_at_once)};
}

Result<SubscribersListed> SupportQueries::on(const ListSubscribers& from) const {
  SubscribersListed page;
  std::size_t bytes = 0;
  std::size_t left = support_page_max;
  const auto end = std::min(from.bucket + buckets_at_once, buckets);
  for (auto at = from; at.bucket < end; at = {static_cast<Bucket>(at.bucket + 1)}) {
    HEARTH_TRY_VALUE(rows, rows_of(at.bucket));
    HEARTH_TRY_VALUE(states, states_after(*rows, at, left));
    for (const auto& state : states) {
      HEARTH_TRY_VALUE(each, subscriber(state));
      if (!state.is_closed()) {
        bytes += each.name.size() + element_bytes * (1 + each.usage.size() / 2);
        page.subscribers.push_back(std::move(each));
      }
      if (--left == 0 || bytes >= page_bytes) {
        page.next = {at.bucket, state.account};
        return page;
      }
    }
  }
  if (end < buckets) {
    page.next = {static_cast<Bucket>(end)};
  }
  return page;
}

Result<ChangesListed> SupportQueries::on(const ListChanges& from) const {
  const auto stream = from.part == 0 ? HistoryBook::of_service : HistoryBook::of_accounts;
  HEARTH_TRY_VALUE(rows, rows_of(from.part == 0 ? map_group : GroupId{from.part - 1}));
  HEARTH_TRY_VALUE(last, rows->last_sequence(stream));
  ChangesListed page;
  std::size_t bytes = 0;
  auto number = std::max(from.after, last - std::min(last, HistoryBook::kept));
  while (number < last && bytes < page_bytes && page.changes.size() < support_page_max) {
    HEARTH_TRY_VALUE(change, HistoryBook::read(*rows, stream, ++number));
    if (!change) {
      continue;  // It was dropped a moment ago.
    }
    std::string name;
    if (!change->account.is_zero()) {
      HEARTH_TRY_VALUE(state, read_state(*rows, AccountGroup::stream, change->account));
      name = std::move(state.name);
    }
    bytes += element_bytes + encode(*change).size() + name.size();
    page.changes.push_back({std::move(*change), std::move(name)});
  }
  if (number < last) {
    page.next = {from.part, number};
  } else if (from.part < config.groups.size()) {
    page.next = {from.part + 1};
  }
  return page;
}

Result<AccountExported> SupportQueries::on(const ExportAccount& wanted) const {
  HEARTH_TRY_VALUE(found, account(wanted.account));
  HEARTH_TRY(found.require_open());
  HEARTH_TRY_VALUE(rows, rows_of(bucket_of(wanted.account.view())));
  HEARTH_TRY_VALUE(page, AccountPages::read(*rows, wanted.account));
  HEARTH_TRY_VALUE(homes, list_homes(found));
  const auto& state = found.state();
  return AccountExported{{state.account, state.name, state.length, page.profile,
                          page.password.has_value(), page.sessions},
                         std::move(homes)};
}

Result<ChainPage> SupportQueries::on(const FetchChain& wanted) const {
  HEARTH_TRY_VALUE(found, account(wanted.account));
  HEARTH_TRY(found.require_open());
  HEARTH_TRY_VALUE(rows, rows_of(bucket_of(wanted.account.view())));
  HEARTH_TRY_VALUE(page, read_chain(*rows, AccountGroup::stream, found.state(), wanted.after));
  page.events.resize(std::min(page.events.size(), page_bytes / limits::chain_event_bytes_max));
  return std::move(page);
}

}  // namespace hearth::directory
