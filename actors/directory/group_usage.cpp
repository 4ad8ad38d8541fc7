// AccountGroup: what its accounts have used of super-peers, and what operators do about them.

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

/// Notes where `super_peer` is, in those of its bills that do not say so yet.
void note_region(const NodeId& super_peer, const ServiceView& service, AccountUsage& usage) {
  for (auto& month : usage.months) {
    for (auto& bill : month.bills) {
      if (bill.super_peer == super_peer && bill.region.empty()) {
        bill.region = service.listed(super_peer).value_or(seal::ListedNode{}).region;
      }
    }
  }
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
    if (config_.service) {
      note_region(request.asker.node, *config_.service, usage);
    }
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
  // An order that changes nothing is not recorded, so a retry leaves one entry.
  OperatorChange change{.at_ms = now_ms(), .account = usage.account, .author = wanted.author};
  if (wanted.order == QuotaOrder::suspend || wanted.order == QuotaOrder::unsuspend) {
    HEARTH_TRY_VALUE(before, suspensions_.find(usage.account));
    AccountSuspension after{usage.account, wanted.order == QuotaOrder::suspend};
    if (after.is_suspended) {
      // The wait for an erasure begins here, so a clock that is known to be wrong dates nothing.
      after.since_ms = before.since_ms == 0 && clock_.trusted() ? now_ms() : before.since_ms;
    }
    if (after != before) {
      suspensions_.write(after, appends);
      change.action = after.is_suspended ? "suspend" : "unsuspend";
    }
  } else if (wanted.order != QuotaOrder::show) {
    const auto quota = wanted.order == QuotaOrder::set ? std::optional(wanted.bytes) : std::nullopt;
    if (std::exchange(usage.quota, quota) != quota) {
      usage_.write(usage, appends);
      change.action = "quota";
      change.subject = quota ? quota_setting(*quota).text : "default";
    }
  }
  if (!change.action.empty()) {
    HEARTH_TRY(record_change(request, std::move(change), appends));
  }
  return standing_of(usage);
}

/// The signed record takes the place of the chain's last event. The chain keeps its length and its
/// head, so that no device learns of an end, and no home refuses its own household.
Result<Accepted> AccountGroup::erase_account(const Request& request, const EraseAccount& order,
                                             Appends& appends) {
  HEARTH_TRY_VALUE(erasure, verify_erasure(order.record));
  if (erasure.account != request.order.account || !config_.is_root ||
      !config_.is_root(erasure.root)) {
    return Error{ErrorCode::not_allowed, "no root key in force has signed this erasure"};
  }
  HEARTH_TRY_VALUE(held, account_named(request));
  if (held->account.state().is_closed()) {
    return Accepted{};
  }
  HEARTH_TRY(clock_.trusted());
  HEARTH_TRY_VALUE(suspension, suspensions_.find(erasure.account));
  if (suspension.since_ms == 0 || suspension.since_ms != erasure.suspended_ms ||
      Millis(now_ms() - suspension.since_ms) < config_.erasure_wait) {
    return Error{ErrorCode::not_allowed, "the account has not been suspended for long enough"};
  }
  const auto reason = without_name(order.author.reason, held->account.state().name);
  const RecordedEvent record{order.record, now_ms()};
  storage::Append append{stream, 0, {encode(record)}, {}, {}, 0};
  const auto ended = cache_.erase(*held, ++sequence_, append.rows);
  cache_.record(*held, record, append);
  erasures_.begin(erasure.account, sequence_, append.rows);
  appends.push_back(std::move(append));
  auto told = held->account.state();
  ++told.length;  // A friend's group takes only news of a longer chain.
  write_news({told, {}}, ended, appends);
  HEARTH_TRY(history_.write({.at_ms = now_ms(),
                             .action = "erase",
                             .account = erasure.account,
                             .author = {order.author.user, reason},
                             .server = address_of(request.asker.node),
                             .root = erasure.root},
                            false, appends));
  return Accepted{};
}

/// A change without a user is one that the directory has only noticed, so it names no server.
Result<Accepted> AccountGroup::record_change(const Request& request, OperatorChange change,
                                             Appends& appends) {
  bool is_account_open = false;
  if (!change.account.is_zero()) {
    HEARTH_TRY_VALUE(held, account_named(request));
    is_account_open = !held->account.state().is_closed();
    change.author.reason = is_account_open ? change.author.reason : "";
  }
  if (!change.account.is_zero() || !change.author.user.empty()) {
    change.server = address_of(request.asker.node);
  }
  HEARTH_TRY(history_.write(std::move(change), is_account_open, appends));
  return Accepted{};
}

std::string AccountGroup::address_of(const NodeId& server) const {
  const auto node = config_.service ? config_.service->listed(server) : std::nullopt;
  return node ? node->control.front().host + ":" + std::to_string(node->control.front().port) : "";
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
