#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/schema/edge.capnp.h"

namespace hearth {

template <>
struct Codec<edge::IntroduceEdge> {
  using Wire = wire::IntroduceEdge;
  static void write(Wire::Builder to, const edge::IntroduceEdge& from) {
    to.setPermit(data_of(from.permit));
  }
  static edge::IntroduceEdge read(Wire::Reader from, FieldReader& in) {
    return {in.bytes(from.getPermit(), limits::ticket_bytes_max, "permit")};
  }
};

template <>
struct Codec<edge::LocateHome> {
  using Wire = wire::LocateHome;
  static void write(Wire::Builder to, const edge::LocateHome& from) {
    to.setLabel(data_of(from.label));
    if (!from.name.empty()) {
      to.setName(text_of(from.name));
    }
  }
  static edge::LocateHome read(Wire::Reader from, FieldReader& in) {
    return {in.id<edge::HomeLabel>(from.getLabel(), "label"),
            in.text(from.getName(), limits::name_bytes_max, "name")};
  }
};

template <>
struct Codec<edge::HomeLocated> {
  using Wire = wire::HomeLocated;
  static void write(Wire::Builder to, const edge::HomeLocated& from) {
    to.setHome(data_of(from.home));
    auto ids = to.initSuperPeers(static_cast<unsigned>(from.super_peers.size()));
    for (unsigned i = 0; i < ids.size(); ++i) {
      ids.set(i, data_of(from.super_peers[i]));
    }
  }
  static edge::HomeLocated read(Wire::Reader from, FieldReader& in) {
    return {in.id<NodeId>(from.getHome(), "home"),
            in.ids<NodeId>(from.getSuperPeers(), limits::super_peers_per_home_max, "super_peers")};
  }
};

template <>
struct Codec<edge::DescribeEdge> {
  using Wire = wire::DescribeEdge;
  static void write(Wire::Builder to, const edge::DescribeEdge& from) {
    to.setTakesName(from.takes_name);
    to.setOrderOutcome(static_cast<std::uint8_t>(from.order.outcome));
    to.setOrderAuthority(from.order.authority);
  }
  static edge::DescribeEdge read(Wire::Reader from, FieldReader& /*in*/) {
    return {from.getTakesName(),
            {edge::CertificateOrder::Outcome{from.getOrderOutcome()}, from.getOrderAuthority()}};
  }
};

template <>
struct Codec<edge::Authority> {
  using Wire = wire::Authority;
  static void write(Wire::Builder to, const edge::Authority& from) {
    to.setDirectory(text_of(from.directory));
    to.setEabKid(text_of(from.eab_kid));
    to.setEabKey(text_of(from.eab_key));
  }
  static edge::Authority read(Wire::Reader from, FieldReader& in) {
    constexpr auto most = edge::Authority::text_bytes_max;
    edge::Authority authority{in.text(from.getDirectory(), most, "directory"),
                              in.text(from.getEabKid(), most, "eab_kid"),
                              in.text(from.getEabKey(), most, "eab_key")};
    if (!authority.is_valid()) {
      in.refuse("authorities", "has no https URL, or half a binding");
    }
    return authority;
  }
};

template <>
struct Codec<edge::EdgeDescribed> {
  using Wire = wire::EdgeDescribed;
  static void write(Wire::Builder to, const edge::EdgeDescribed& from) {
    to.setDomain(text_of(from.service.domain));
    to.setPort(from.service.port);
    const auto& [authorities, before, within] = from.certificates;
    if (!authorities.empty()) {
      auto list = to.initAuthorities(static_cast<unsigned>(authorities.size()));
      for (unsigned i = 0; i < list.size(); ++i) {
        Codec<edge::Authority>::write(list[i], authorities[i]);
      }
    }
    to.setRenewBefore(
        static_cast<std::uint32_t>(before.time_since_epoch() / std::chrono::seconds(1)));
    to.setRenewWithinMinutes(static_cast<std::uint16_t>(within / std::chrono::minutes(1)));
  }
  static edge::EdgeDescribed read(Wire::Reader from, FieldReader& in) {
    auto domain = in.text(from.getDomain(), edge::domain_bytes_max, "domain");
    if (!domain.empty() && (!edge::is_domain(domain) || from.getPort() == 0)) {
      in.refuse("domain", "is no DNS name with a port");
    }
    return {{std::move(domain), from.getPort()},
            {in.list<edge::Authority>(from.getAuthorities(),
                                      edge::CertificatePolicy::authorities_max, "authorities"),
             WallTime(std::chrono::seconds(from.getRenewBefore())),
             std::chrono::minutes(from.getRenewWithinMinutes())}};
  }
};

template <>
struct Codec<edge::OrderBrowserDial> {
  using Wire = wire::OrderBrowserDial;
  static void write(Wire::Builder to, const edge::OrderBrowserDial& from) {
    to.setPair(from.pair);
    to.setBrowser(text_of(from.browser));
    to.setIsAcme(from.is_acme);
  }
  static edge::OrderBrowserDial read(Wire::Reader from, FieldReader& in) {
    auto browser = in.text(from.getBrowser(), edge::address_bytes_max, "browser");
    if (browser.find_first_not_of("0123456789abcdef.:") != std::string::npos) {
      in.refuse("browser", "is no IP address");
    }
    return {from.getPair(), std::move(browser), from.getIsAcme()};
  }
};

template <>
struct Codec<edge::VouchForPair> {
  using Wire = wire::VouchForPair;
  static void write(Wire::Builder to, const edge::VouchForPair& from) { to.setPair(from.pair); }
  static edge::VouchForPair read(Wire::Reader from, FieldReader& /*in*/) {
    return {from.getPair()};
  }
};

HEARTH_MESSAGE_CODEC(edge::IntroduceEdge);
HEARTH_MESSAGE_CODEC(edge::LocateHome);
HEARTH_MESSAGE_CODEC(edge::HomeLocated);
HEARTH_MESSAGE_CODEC(edge::DescribeEdge);
HEARTH_MESSAGE_CODEC(edge::EdgeDescribed);
HEARTH_MESSAGE_CODEC(edge::OrderBrowserDial);
HEARTH_MESSAGE_CODEC(edge::VouchForPair);

}  // namespace hearth
