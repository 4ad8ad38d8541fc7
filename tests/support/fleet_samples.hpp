#pragma once
// Samples of the messages about join tokens: message_samples.hpp.

#include "messages/fleet/fleet_messages.hpp"
#include "tests/support/filler.hpp"

namespace hearth::test {

inline void fill(Filler& f, fleet::ChangeFleet& to) {
  to.action = fleet::Action::permit_edge;
  f.id(to.keys.signing);
  f.id(to.keys.exchange);
  f.id(to.key_proof);
  f.id(to.token_proof);
  to.region = f.largest() ? std::string(limits::region_bytes_max, 'x') : "eu";
  const auto host = f.largest() ? std::string(limits::host_bytes_max, 'x') : "192.0.2.7";
  const auto count = f.largest() ? limits::endpoints_per_node_max : 1;
  to.control.assign(count, {host, 24372});
  to.data.assign(count, {host, 24373});
  to.service = {f.largest() ? std::string(edge::domain_bytes_max, 'x') : "homes.test", 8443};
}

inline void fill(Filler& f, fleet::FleetChanged& to) {
  f.bytes(to.signed_list, limits::node_list_bytes_max);
  f.bytes(to.permit, limits::ticket_bytes_max);
}

}  // namespace hearth::test
