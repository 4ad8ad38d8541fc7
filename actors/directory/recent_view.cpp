#include "actors/directory/recent_view.hpp"

#include "actors/directory/account_pages.hpp"
#include "actors/directory/account_rows.hpp"
#include "actors/directory/suspension_book.hpp"
#include "messages/base/result.hpp"

#include <algorithm>

namespace hearth::directory {

GroupId RecentView::group_of(BytesView id) const {
  return config_.map->get()->group_of(bucket_of(id));
}

Result<const GroupPort*> RecentView::replica(GroupId group) const {
  const auto port = config_.groups.find(group);
  const auto since = port == config_.groups.end() ? Instant{} : port->second.recent_since();
  if (since == Instant{} || now_ - since > DirectoryMachine::recent) {
    return Error{ErrorCode::no_quorum, "this directory has not heard of a leader for too long"};
  }
  return &port->second;
}

Result<RecentView::Account> RecentView::account(const AccountId& id) {
  HEARTH_TRY_VALUE(port, replica(group_of(id.view())));
  return cache_.account({*port->rows, port->applied()}, id);
}

Result<RecentView::Account> RecentView::account_of(const NodeId& device) {
  const Error unknown{ErrorCode::device_unknown, "the device is enrolled in no account"};
  HEARTH_TRY_VALUE(port, replica(group_of(device.view())));
  HEARTH_TRY_VALUE(claim, cache_.claim(*port->rows, claim_on_device(device)));
  if (!claim) {
    return unknown;
  }
  HEARTH_TRY_VALUE(found, account(claim->account));
  if (!found) {
    return unknown;
  }
  HEARTH_TRY(found->require_open());
  if (found->find(device) == nullptr) {
    return unknown;
  }
  return std::move(found);
}

Result<BlobId> RecentView::avatar_of(const AccountId& id) const {
  HEARTH_TRY_VALUE(port, replica(group_of(id.view())));
  HEARTH_TRY_VALUE(page, AccountPages::read(*port->rows, id));
  return page.profile.avatar;
}

Result<void> RecentView::require_unsuspended(const AccountId& id) const {
  HEARTH_TRY_VALUE(port, replica(group_of(id.view())));
  HEARTH_TRY_VALUE(row, SuspensionBook::read(*port->rows, id));
  if (row.is_suspended) {
    return Error{ErrorCode::account_suspended, "the account is suspended"};
  }
  return {};
}

Result<std::vector<AccountId>> RecentView::suspended_in(GroupId group) const {
  std::vector<AccountId> accounts;
  const auto take = [&accounts](std::string_view /*key*/, BytesView value) -> Result<void> {
    const auto row = decode<AccountSuspension>(value);
    if (!row) {
      return Error{ErrorCode::log_corrupt, "the row of a suspension cannot be read"};
    }
    if (row.value().is_suspended) {
      accounts.push_back(row.value().account);
    }
    return {};
  };
  HEARTH_TRY_VALUE(port, replica(group));
  HEARTH_TRY(port->rows->rows(SuspensionBook::stream, {&suspension_prefix, 1}, take));
  return accounts;
}

Result<SuspendedListed> RecentView::suspended(const AccountId& after) {
  constexpr auto full = suspended_page_ids_max - limits::devices_per_account_max;
  const auto first = after.is_zero() ? GroupId{} : group_of(after.view());
  const auto id_of = [](const auto& member) { return member.id; };
  SuspendedListed page;
  for (auto at = config_.groups.lower_bound(first); at != config_.groups.end(); ++at) {
    HEARTH_TRY_VALUE(ids, suspended_in(at->first));
    std::erase_if(ids, [&](const auto& id) { return at->first == first && id <= after; });
    for (const auto& id : ids) {
      HEARTH_TRY_VALUE(found, account(id));
      page.accounts.push_back(id);
      if (found) {
        const auto& members = found->members();
        std::transform(members.begin(), members.end(), std::back_inserter(page.devices), id_of);
      }
      if (page.accounts.size() + page.devices.size() >= full) {
        page.next = id;
        return page;
      }
    }
  }
  return page;
}

}  // namespace hearth::directory
