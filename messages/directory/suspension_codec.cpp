#include "messages/directory/suspension_messages.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/schema/suspension.capnp.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

template <>
struct Codec<ListSuspended> {
  using Wire = wire::ListSuspended;
  static void write(Wire::Builder to, const ListSuspended& from) {
    if (!from.after.is_zero()) {
      to.setAfter(data_of(from.after));
    }
    if (from.padding_bytes > 0) {
      to.initPadding(from.padding_bytes);
    }
  }
  static ListSuspended read(Wire::Reader from, FieldReader& in) {
    return {in.id_or_zero<AccountId>(from.getAfter(), "after"),
            static_cast<std::uint32_t>(from.getPadding().size())};
  }
};

template <>
struct Codec<SuspendedListed> {
  using Wire = wire::SuspendedListed;
  static void write(Wire::Builder to, const SuspendedListed& from) {
    write_ids(to.initAccounts(count_of(from.accounts)), from.accounts);
    write_ids(to.initDevices(count_of(from.devices)), from.devices);
    if (!from.next.is_zero()) {
      to.setNext(data_of(from.next));
    }
  }
  static SuspendedListed read(Wire::Reader from, FieldReader& in) {
    return {in.ids<AccountId>(from.getAccounts(), suspended_page_ids_max, "accounts"),
            in.ids<NodeId>(from.getDevices(), suspended_page_ids_max, "devices"),
            in.id_or_zero<AccountId>(from.getNext(), "next")};
  }
};

template <>
struct Codec<AccountSuspension> {
  using Wire = wire::AccountSuspension;
  static void write(Wire::Builder to, const AccountSuspension& from) {
    to.setAccount(data_of(from.account));
    to.setSuspended(from.is_suspended);
  }
  static AccountSuspension read(Wire::Reader from, FieldReader& in) {
    return {in.id<AccountId>(from.getAccount(), "account"), from.getSuspended()};
  }
};

HEARTH_MESSAGE_CODEC(ListSuspended);
HEARTH_MESSAGE_CODEC(SuspendedListed);
HEARTH_RECORD_CODEC(AccountSuspension);

}  // namespace hearth
