#pragma once
// Samples of the messages about edges, browser access and direct paths: message_samples.hpp.

#include "messages/directory/directory_messages.hpp"
#include "messages/directory/service_messages.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/access_wire.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/ticket.hpp"
#include "tests/support/filler.hpp"

namespace hearth::test {

inline void fill(Filler& f, edge::IntroduceEdge& to) {
  f.bytes(to.permit, limits::ticket_bytes_max);
  to.padding.resize(f.largest() ? edge::padding_bytes_max : 0);
}

inline void fill(Filler& /*f*/, relay::LeaveRelay& /*to*/) {}

inline void fill(Filler& f, edge::LocateHome& to) {
  f.id(to.label);
  to.name.assign(f.largest() ? limits::name_bytes_max : 0, 'x');
}

inline void fill(Filler& f, edge::DescribeEdge& to) {
  to.takes_name = f.largest();
}

inline void fill(Filler& f, edge::HomeLocated& to) {
  f.id(to.home);
  f.list(to.super_peers, limits::super_peers_per_home_max);
}

inline void fill(Filler& f, edge::EdgeDescribed& to) {
  to.service.domain = f.largest() ? std::string(edge::domain_bytes_max, 'x') : "homes.test";
  f.number(to.service.port);
  if (f.largest()) {
    using edge::CertificatePolicy;
    const auto longest = "https://" + std::string(edge::Authority::text_bytes_max - 8, 'x');
    to.certificates = {{CertificatePolicy::authorities_max, {longest, longest, longest}},
                       WallTime(std::chrono::seconds(0xFFFF'FFFFU)),
                       CertificatePolicy::renew_within_max};
  }
}

inline void fill(Filler& f, directory::ServiceSettings& to) {
  for (auto* setting : {&to.store, &to.certificates, &to.quota}) {
    f.bytes(setting->value, directory::setting_value_bytes_max);
    f.text(setting->text, directory::setting_text_bytes_max);
  }
  to.quota.is_default = true;
}

inline void fill(Filler& f, directory::ServiceRecord& to) {
  f.number(to.version);
  to.edges.domain = f.largest() ? std::string(edge::domain_bytes_max, 'x') : "homes.test";
  f.number(to.edges.port);
  f.id(to.sole_edge);
  fill(f, to.settings);
}

inline void fill(Filler& f, directory::CompareService& to) {
  fill(f, to.record);
  fill(f, to.own);
  f.id(to.own_edge);
}

inline void fill(Filler& f, edge::OrderBrowserDial& to) {
  f.number(to.pair);
  to.browser = f.largest() ? std::string(edge::address_bytes_max, 'f') : "192.0.2.7";
  to.is_acme = true;
}

inline void fill(Filler& /*f*/, edge::ListTroubles& /*to*/) {}

inline void fill(Filler& f, edge::TroubledEdge& to) {
  f.id(to.edge);
  f.id(to.issuer);
  to.trouble = edge::Trouble::no_directory;
  to.is_lasting = to.is_outdone = true;
}

inline void fill(Filler& f, edge::TroublesListed& to) {
  f.list(to.edges, edge::troubles_max);
  to.is_late = true;
}

inline void fill(Filler& f, edge::VouchForPair& to) {
  f.number(to.pair);
}

inline void fill(Filler& f, home::DirectAddress& to) {
  to.kind = home::PathKind::mapped;
  to.endpoint.host = f.largest() ? std::string(home::direct_host_bytes_max, 'f') : "192.0.2.7";
  f.number(to.endpoint.port);
}

inline void fill(Filler& f, home::AddressesShown& to) {
  f.list(to.addresses, home::direct_addresses_max);
  to.lan = home::PathObstacle::no_address;
  to.ipv6 = home::PathObstacle::not_allowed;
  to.mapped = home::PathObstacle::double_nat;
}

inline void fill(Filler& f, home::ManageAccess& to) {
  to.action = home::AccessAction::verify;
  to.grant_kind = home::GrantKind::app_password;
  f.id(to.grant);
  f.text(to.name, limits::name_bytes_max);
  f.id(to.item);
  f.number(to.lifetime_s);
  to.secret = "secret";
  to.salt = "salt";
  to.code = "ABC234";
  to.source = "192.0.2.7";
  f.id(to.nonce);
}

inline void fill(Filler& f, home::Grant& to) {
  f.id(to.id);
  to.kind = home::GrantKind::link;
  f.id(to.account);
  f.id(to.device);
  f.text(to.name, limits::name_bytes_max);
  f.id(to.item);
  to.extension = "mp3";
  f.number(to.created_at_ms);
  f.number(to.expires_at_ms);
  f.number(to.used_at_ms);
  to.secret = "secret";
}

inline void fill(Filler& f, home::AccessShown& to) {
  f.list(to.grants, 3);
  to.public_url = "https://home.test";
}

}  // namespace hearth::test
