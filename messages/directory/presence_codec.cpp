#include "messages/base/little_endian.hpp"
#include "messages/schema/directory.codec.h"

namespace hearth {

namespace directory {

void PresenceDigest::add(const NodeId& home) {
  ++count;
  sum += get_le<std::uint64_t>(home.bytes.data());
}

void PresenceDigest::remove(const NodeId& home) {
  --count;
  sum -= get_le<std::uint64_t>(home.bytes.data());
}

}  // namespace directory

using directory::PresenceDigest;
using directory::ReportPresence;

void Codec<ReportPresence>::write(Wire::Builder to, const ReportPresence& from) {
  to.setEpoch(from.epoch);
  to.setComplete(from.complete);
  write_ids(to.initArrivals(count_of(from.arrivals)), from.arrivals);
  write_ids(to.initDepartures(count_of(from.departures)), from.departures);
  if (from.all) {
    to.setHasAll(true);
    to.setAllCount(from.all->count);
    to.setAllSum(from.all->sum);
  }
}

ReportPresence Codec<ReportPresence>::read(Wire::Reader from, FieldReader& in) {
  return {from.getEpoch(), from.getComplete(),
          in.ids<NodeId>(from.getArrivals(), limits::presence_homes_max, "arrivals"),
          in.ids<NodeId>(from.getDepartures(), limits::presence_homes_max, "departures"),
          from.getHasAll() ? std::optional(PresenceDigest{from.getAllCount(), from.getAllSum()})
                           : std::nullopt};
}

}  // namespace hearth
