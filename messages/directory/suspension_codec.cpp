#include "messages/schema/suspension.codec.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

void Codec<ListSuspended>::write(Wire::Builder to, const ListSuspended& from) {
  if (!from.after.is_zero()) {
    to.setAfter(data_of(from.after));
  }
  if (from.padding_bytes > 0) {
    to.initPadding(from.padding_bytes);
  }
}

ListSuspended Codec<ListSuspended>::read(Wire::Reader from, FieldReader& in) {
  return {in.id_or_zero<AccountId>(from.getAfter(), "after"),
          static_cast<std::uint32_t>(from.getPadding().size())};
}

}  // namespace hearth
