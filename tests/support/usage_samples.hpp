#pragma once
// Values of what super-peers, groups and operators say of usage: message_samples.hpp.

#include "messages/directory/suspension_messages.hpp"
#include "messages/directory/usage_messages.hpp"
#include "messages/seal/node_list.hpp"
#include "tests/support/filler.hpp"

namespace hearth::test {

inline void fill(Filler& f, directory::UsageBytes& to) {
  f.number(to.to_clients);
  f.number(to.to_homes);
}

inline void fill(Filler& f, directory::UsageBill& to) {
  f.id(to.account);
  f.number(to.month);
  f.number(to.number);
  fill(f, to.bytes);
}

inline void fill(Filler& f, directory::ReportUsage& to) {
  fill(f, to.bill);
  to.may_wait = f.largest();
}

inline void fill(Filler& f, directory::ChangeAuthor& to) {
  f.text(to.user, directory::user_bytes_max);
  f.text(to.reason, directory::reason_bytes_max);
}

inline void fill(Filler& f, directory::AccountQuota& to) {
  f.text(to.name, limits::name_bytes_max);
  to.order = f.largest() ? directory::QuotaOrder::unsuspend : directory::QuotaOrder::set;
  f.number(to.bytes);
  if (f.largest()) {
    fill(f, to.author);
  }
}

inline void fill(Filler& f, directory::UsageShown& to) {
  f.number(to.month);
  fill(f, to.used);
  f.number(to.quota);
  f.number(to.month_before);
  fill(f, to.used_before);
  to.is_suspended = f.largest();
}

inline void fill(Filler& f, directory::CountedBill& to) {
  f.id(to.super_peer);
  f.number(to.number);
  fill(f, to.bytes);
  if (f.largest()) {
    fill(f, to.earlier);
    f.text(to.region, limits::region_bytes_max);
  }
}

inline void fill(Filler& f, directory::MonthUsage& to) {
  f.number(to.month);
  fill(f, to.bytes);
  f.list(to.bills, limits::nodes_max);
}

inline void fill(Filler& f, directory::AccountUsage& to) {
  f.id(to.account);
  f.list(to.months, limits::usage_months_max);
  f.number(to.quota.emplace());
}

inline void fill(Filler& f, directory::ListSuspended& to) {
  f.id(to.after);
}

inline void fill(Filler& f, directory::SuspendedListed& to) {
  f.list(to.accounts, directory::suspended_page_ids_max);
  f.list(to.devices, directory::suspended_page_ids_max);
  f.id(to.next);
}

inline void fill(Filler& f, directory::AccountSuspension& to) {
  f.id(to.account);
  to.is_suspended = true;
  to.since_ms = f.largest() ? -1 : 0;
}

}  // namespace hearth::test
