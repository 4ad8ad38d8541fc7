#include "actors/relay/ejection.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::relay {

bool Ejection::report(const NodeId& client, const AccountId& account, Instant now) {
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
