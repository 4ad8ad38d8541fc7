#pragma once
// Samples of the messages about join tokens and the roster: message_samples.hpp.

#include "messages/fleet/fleet_messages.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/seal/node_list.hpp"
#include "messages/seal/ticket.hpp"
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

inline void fill(Filler& f, fleet::KnownEdges& to) {
  to.edges.resize(f.largest() ? fleet::known_edges_max : 2);
  for (auto& each : to.edges) {
    f.id(each.edge);
    f.id(each.issuer);
    each.service = {f.largest() ? std::string(edge::domain_bytes_max, 'x') : "homes.test", 8443};
    f.number(each.noted_at);
  }
  to.edges.front().renews_itself = true;
  to.edges.back().is_forgotten = true;
}

inline void fill(Filler& f, fleet::ReportServer& to) {
  f.text(to.disk_problem, fleet::disk_problem_bytes_max);
  to.has_join_token = true;
  f.text(to.load.region, limits::region_bytes_max);
  f.number(to.load.homes);
  f.number(to.load.streams);
}

inline void fill(Filler& f, fleet::ServerReported& to) {
  f.bytes(to.permit, limits::ticket_bytes_max);
  fill(f, to.known);
}

}  // namespace hearth::test
