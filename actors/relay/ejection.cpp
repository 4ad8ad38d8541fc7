#include "actors/relay/ejection.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::relay {

void Ejection::throttled(const AccountId& account, Instant now) {
  if (now >= sweep_due_) {
    sweep_due_ = now + throttle_memory;
    std::erase_if(throttled_until_, [now](const auto& each) { return each.second <= now; });
  }
  throttled_until_[account] = now + throttle_memory;
}

bool Ejection::report(const NodeId& client, const AccountId& account, Instant now) {
  if (const auto limited = throttled_until_.find(account);
      limited != throttled_until_.end() && now < limited->second) {
    return false;
  }
  std::erase_if(reports_, [now](const auto& each) { return now - each.second.at >= report_life; });
  return !holds(now) && reports_.try_emplace(client, Report{account, now}).second;
}

bool Ejection::judge(std::set<AccountId> streaming, Instant now) {
  std::set<AccountId> reporting;
  for (const auto& [client, report] : reports_) {
    reporting.insert(report.account);
    streaming.insert(report.account);
  }
  if (reporting.size() < accounts_least || reporting.size() * one_in < streaming.size()) {
    return false;
  }
  HEARTH_PROBE(true, "relay: a slow super-peer is ejected");
  period_ = holds(now - period_most) ? std::min(2 * period_, period_most) : period_first;
  ends_ = now + period_;
  reports_.clear();
  return true;
}

}  // namespace hearth::relay
