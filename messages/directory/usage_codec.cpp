#include "messages/schema/usage.codec.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

void Codec<AccountUsage>::write(Wire::Builder to, const AccountUsage& from) {
  to.setAccount(data_of(from.account));
  write_list(to.initMonths(count_of(from.months)), from.months);
  if (from.quota) {
    to.setHasQuota(true);
    to.setQuota(*from.quota);
  }
}

AccountUsage Codec<AccountUsage>::read(Wire::Reader from, FieldReader& in) {
  return {in.id<AccountId>(from.getAccount(), "account"),
          in.list<MonthUsage>(from.getMonths(), limits::usage_months_max, "months"),
          from.getHasQuota() ? std::optional(from.getQuota()) : std::nullopt};
}

}  // namespace hearth
