#include "messages/directory/usage_codec.hpp"

#include "messages/envelope/wire_codec.hpp"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

void Codec<UsageBill>::write(Wire::Builder to, const UsageBill& from) {
  to.setAccount(data_of(from.account));
  to.setMonth(from.month);
  to.setNumber(from.number);
  to.setToClients(from.bytes.to_clients);
  to.setToHomes(from.bytes.to_homes);
}

UsageBill Codec<UsageBill>::read(Wire::Reader from, FieldReader& in) {
  return {in.id<AccountId>(from.getAccount(), "account"),
          from.getMonth(),
          from.getNumber(),
          {from.getToClients(), from.getToHomes()}};
}

void Codec<AccountQuota>::write(Wire::Builder to, const AccountQuota& from) {
  to.setName(text_of(from.name));
  to.setOrder(static_cast<wire::QuotaOrder>(from.order));
  to.setBytes(from.bytes);
}

AccountQuota Codec<AccountQuota>::read(Wire::Reader from, FieldReader& in) {
  return {in.text(from.getName(), limits::name_bytes_max, "name"),
          in.enumeration(from.getOrder(), QuotaOrder::unsuspend, "order"), from.getBytes()};
}

void Codec<UsageShown>::write(Wire::Builder to, const UsageShown& from) {
  to.setMonth(from.month);
  to.setToClients(from.used.to_clients);
  to.setToHomes(from.used.to_homes);
  to.setQuota(from.quota);
  to.setMonthBefore(from.month_before);
  to.setToClientsBefore(from.used_before.to_clients);
  to.setToHomesBefore(from.used_before.to_homes);
  to.setSuspended(from.is_suspended);
}

UsageShown Codec<UsageShown>::read(Wire::Reader from, FieldReader& /*in*/) {
  return {from.getMonth(),
          {from.getToClients(), from.getToHomes()},
          from.getQuota(),
          from.getMonthBefore(),
          {from.getToClientsBefore(), from.getToHomesBefore()},
          from.getSuspended()};
}

template <>
struct Codec<ReportUsage> {
  using Wire = wire::ReportUsage;
  static void write(Wire::Builder to, const ReportUsage& from) {
    Codec<UsageBill>::write(to.initBill(), from.bill);
  }
  static ReportUsage read(Wire::Reader from, FieldReader& in) {
    return {Codec<UsageBill>::read(from.getBill(), in)};
  }
};

// ---- rows ----

template <>
struct Codec<CountedBill> {
  using Wire = wire::CountedBill;
  static void write(Wire::Builder to, const CountedBill& from) {
    to.setSuperPeer(data_of(from.super_peer));
    to.setNumber(from.number);
    to.setToClients(from.bytes.to_clients);
    to.setToHomes(from.bytes.to_homes);
  }
  static CountedBill read(Wire::Reader from, FieldReader& in) {
    return {in.id<NodeId>(from.getSuperPeer(), "super_peer"),
            from.getNumber(),
            {from.getToClients(), from.getToHomes()}};
  }
};

template <>
struct Codec<MonthUsage> {
  using Wire = wire::MonthUsage;
  static void write(Wire::Builder to, const MonthUsage& from) {
    to.setMonth(from.month);
    to.setToClients(from.bytes.to_clients);
    to.setToHomes(from.bytes.to_homes);
    write_list(to.initBills(count_of(from.bills)), from.bills);
  }
  static MonthUsage read(Wire::Reader from, FieldReader& in) {
    return {from.getMonth(),
            {from.getToClients(), from.getToHomes()},
            in.list<CountedBill>(from.getBills(), limits::nodes_max, "bills")};
  }
};

template <>
struct Codec<AccountUsage> {
  using Wire = wire::AccountUsage;
  static void write(Wire::Builder to, const AccountUsage& from) {
    to.setAccount(data_of(from.account));
    write_list(to.initMonths(count_of(from.months)), from.months);
    if (from.quota) {
      to.setHasQuota(true);
      to.setQuota(*from.quota);
    }
  }
  static AccountUsage read(Wire::Reader from, FieldReader& in) {
    return {in.id<AccountId>(from.getAccount(), "account"),
            in.list<MonthUsage>(from.getMonths(), limits::usage_months_max, "months"),
            from.getHasQuota() ? std::optional(from.getQuota()) : std::nullopt};
  }
};

HEARTH_MESSAGE_CODEC(ReportUsage);
HEARTH_MESSAGE_CODEC(AccountQuota);
HEARTH_MESSAGE_CODEC(UsageShown);
HEARTH_RECORD_CODEC(AccountUsage);

}  // namespace hearth
