// AccountGroup: what its accounts have used of super-peers, and may use.

#include "actors/directory/account_group.hpp"
#include "messages/base/probe.hpp"

#include <utility>

namespace hearth::directory {

namespace {

/// Other super-peers may hold small bills of the account too. The margin has room for 256 of them,
/// so a quota is not used up by bytes that wait.
bool is_near_quota(UsageShown standing) {
  standing.used += {256 * limits::small_bill_bytes, 0};
  return standing.is_used_up();
}

}  // namespace

/// Nothing: the account is gone. It owes nothing and may use nothing, whoever asks.
Result<std::optional<AccountUsage>> AccountGroup::usage_of(const Request& request,
                                                           const AccountId& account) {
  if (bucket_of(account.view()) != request.order.bucket) {
    return Error{ErrorCode::message_malformed, "of another bucket"};
  }
  const auto open = is_open(account);
  if (!open || !open.value()) {
    return open ? Result<std::optional<AccountUsage>>(std::nullopt) : open.error();
  }
  auto usage = usage_.find(account);
  return usage ? Result<std::optional<AccountUsage>>(std::move(usage.value())) : usage.error();
}

Result<Accepted> AccountGroup::take_bill(const Request& request, const ReportUsage& report,
                                         Appends& appends) {
  const auto& bill = report.bill;
  if (request.asker.role != Role::super_peer) {
    return Error{ErrorCode::not_allowed, "only super-peers tell what was used"};
  }
  if (bill.month > month_of(clock_.now()) + 1) {  // it is told again until a clock is mended
    return Error{ErrorCode::value_invalid, "the month of the bill is yet to come"};
  }
  auto found = usage_of(request, bill.account);
  if (!found) {
    return found.error();
  }
  if (!found.value()) {
    HEARTH_PROBE(true, "directory: a bill is of an account that is gone");
    const auto was_deleted = cache_.exists(bill.account);
    if (!was_deleted) {
      return was_deleted.error();
    }
    if (was_deleted.value()) {
      return Error{ErrorCode::account_closed, "the account was deleted"};
    }
    return Accepted{};  // so that its super-peer forgets it
  }
  auto& usage = *found.value();
  const bool has_news = count_bill(request.asker.node, bill, usage);
  const auto standing = standing_of(usage);
  if (!standing) {
    return standing.error();
  }
  const bool waits =
      report.may_wait && !is_near_quota(standing.value()) && !standing.value().is_suspended;
  if (has_news && !waits) {
    usage_.write(usage, appends);
  }
  // On this answer a super-peer refuses new streams, even before it has heard of a suspension.
  if (standing.value().is_used_up() || standing.value().is_suspended) {
    HEARTH_PROBE(true, "directory: an account has used up its quota");
    return Error{ErrorCode::quota_exceeded, "the account has used up its quota"};
  }
  return Accepted{};
}

/// The front has followed the name to its account, or to one that was never made.
Result<UsageShown> AccountGroup::change_quota(const Request& request, const AccountQuota& wanted,
                                              Appends& appends) {
  auto found = usage_of(request, request.order.account);
  if (!found || !found.value()) {
    return found ? Error{ErrorCode::account_unknown, "no account has this name"} : found.error();
  }
  auto& usage = *found.value();
  if (wanted.order == QuotaOrder::suspend || wanted.order == QuotaOrder::unsuspend) {
    suspensions_.write({usage.account, wanted.order == QuotaOrder::suspend}, appends);
  } else if (wanted.order != QuotaOrder::show) {
    usage.quota = wanted.order == QuotaOrder::set ? std::optional(wanted.bytes) : std::nullopt;
    usage_.write(usage, appends);
  }
  return standing_of(usage);
}

Result<UsageShown> AccountGroup::standing_of(const AccountUsage& usage) const {
  const auto suspension = suspensions_.find(usage.account);
  if (!suspension) {
    return suspension.error();
  }
  const auto agreed = config_.service ? config_.service->quota_bytes() : std::nullopt;
  auto standing = shown_at(clock_.now(), agreed.value_or(config_.quota_bytes), usage);
  standing.is_suspended = suspension.value().is_suspended;
  return standing;
}

/// To a device of the account.
Result<UsageShown> AccountGroup::show_usage(const Request& request, const AccountQuota& question) {
  if (question != AccountQuota{}) {
    return Error{ErrorCode::not_allowed, "devices see the quota of their own account, no more"};
  }
  const auto own = account_of(request);
  if (!own) {
    return own.error();
  }
  const auto usage = usage_.find(own.value()->account.state().account);
  return usage ? standing_of(usage.value()) : usage.error();
}

}  // namespace hearth::directory
