#include "messages/base/little_endian.hpp"
#include "messages/schema/directory.codec.h"

namespace hearth {

namespace directory {

void PresenceDigest::add(const NodeId& home, bool takes_name) {
  ++count;
  const auto part = get_le<std::uint64_t>(home.bytes.data());
  sum += part;
  named_sum += takes_name ? part : 0;
}

void PresenceDigest::remove(const NodeId& home, bool takes_name) {
  --count;
  const auto part = get_le<std::uint64_t>(home.bytes.data());
  sum -= part;
  named_sum -= takes_name ? part : 0;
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
    to.setNamedSum(from.all->named_sum);
  }
  if (!from.takes_name.empty()) {
    auto flags = to.initTakesName(static_cast<unsigned>(from.takes_name.size()));
    for (unsigned i = 0; i < flags.size(); ++i) {
      flags.set(i, from.takes_name[i]);
    }
  }
  if (!from.releases.empty()) {
    to.setReleases(kj::arrayPtr(from.releases.data(), from.releases.size()));
  }
}

ReportPresence Codec<ReportPresence>::read(Wire::Reader from, FieldReader& in) {
  ReportPresence report{
      from.getEpoch(), from.getComplete(),
      in.ids<NodeId>(from.getArrivals(), limits::presence_homes_max, "arrivals"),
      in.ids<NodeId>(from.getDepartures(), limits::presence_homes_max, "departures")};
  if (from.getHasAll()) {
    report.all = PresenceDigest{from.getAllCount(), from.getAllSum(), from.getNamedSum()};
  }
  const auto flags = from.getTakesName();
  for (unsigned i = 0; i < flags.size() && i < report.arrivals.size(); ++i) {
    report.takes_name.push_back(flags[i]);
  }
  const auto releases = from.getReleases();
  for (unsigned i = 0; i < releases.size() && i < report.arrivals.size(); ++i) {
    report.releases.push_back(releases[i]);
  }
  return report;
}

}  // namespace hearth
