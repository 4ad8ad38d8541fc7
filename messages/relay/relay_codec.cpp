#include "messages/directory/usage_codec.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/schema/relay.capnp.h"

namespace hearth {

using namespace relay;  // NOLINT(google-build-using-namespace): specialisations live here.

template <>
struct Codec<AttachHome> {
  using Wire = wire::AttachHome;
  static void write(Wire::Builder to, const AttachHome& from) {
    to.setCertificate(data_of(from.certificate));
  }
  static AttachHome read(Wire::Reader from, FieldReader& in) {
    return {in.bytes(from.getCertificate(), limits::ticket_bytes_max, "certificate")};
  }
};

template <>
struct Codec<OpenTunnel> {
  using Wire = wire::OpenTunnel;
  static void write(Wire::Builder to, const OpenTunnel& from) {
    to.setHome(data_of(from.home));
    to.setTunnel(from.tunnel);
    to.setTicket(data_of(from.ticket));
  }
  static OpenTunnel read(Wire::Reader from, FieldReader& in) {
    return {in.id<NodeId>(from.getHome(), "home"), from.getTunnel(),
            in.bytes(from.getTicket(), limits::ticket_bytes_max, "ticket")};
  }
};

template <>
struct Codec<OfferTunnel> {
  using Wire = wire::OfferTunnel;
  static void write(Wire::Builder to, const OfferTunnel& from) {
    to.setTunnel(from.tunnel);
    to.setClient(data_of(from.client));
  }
  static OfferTunnel read(Wire::Reader from, FieldReader& in) {
    return {from.getTunnel(), in.id<NodeId>(from.getClient(), "client")};
  }
};

template <>
struct Codec<OrderDial> {
  using Wire = wire::OrderDial;
  static void write(Wire::Builder to, const OrderDial& from) {
    to.setPair(from.pair);
    to.setClient(data_of(from.client));
    to.setSealedRequest(data_of(from.sealed_request));
  }
  static OrderDial read(Wire::Reader from, FieldReader& in) {
    return {from.getPair(), in.id<NodeId>(from.getClient(), "client"),
            in.bytes(from.getSealedRequest(), limits::sealed_request_bytes_max, "sealed_request")};
  }
};

template <>
struct Codec<PresentTicket> {
  using Wire = wire::PresentTicket;
  static void write(Wire::Builder to, const PresentTicket& from) {
    to.setHome(data_of(from.home));
    to.setTicket(data_of(from.ticket));
    to.setWasSlow(from.was_slow);
  }
  static PresentTicket read(Wire::Reader from, FieldReader& in) {
    return {in.id<NodeId>(from.getHome(), "home"),
            in.bytes(from.getTicket(), limits::ticket_bytes_max, "ticket"), from.getWasSlow()};
  }
};

template <>
struct Codec<LeaveRelay> {
  using Wire = wire::LeaveRelay;
  static void write(Wire::Builder, const LeaveRelay&) {}
  static LeaveRelay read(Wire::Reader, FieldReader&) { return {}; }
};

template <>
struct Codec<OpenStream> {
  using Wire = wire::OpenStream;
  static void write(Wire::Builder to, const OpenStream& from) {
    to.setHome(data_of(from.home));
    to.setTicket(data_of(from.ticket));
    to.setSealedRequest(data_of(from.sealed_request));
    if (!from.browser.empty()) {
      to.setBrowser(text_of(from.browser));
    }
    to.setIsAcme(from.is_acme);
    to.setPurpose(static_cast<std::uint8_t>(from.purpose));
  }
  static OpenStream read(Wire::Reader from, FieldReader& in) {
    return {in.id<NodeId>(from.getHome(), "home"),
            in.bytes(from.getTicket(), limits::ticket_bytes_max, "ticket"),
            in.bytes(from.getSealedRequest(), limits::sealed_request_bytes_max, "sealed_request"),
            in.text(from.getBrowser(), edge::address_bytes_max, "browser"),
            from.getIsAcme(),
            static_cast<StreamPurpose>(from.getPurpose())};
  }
};

template <>
struct Codec<AcceptStream> {
  using Wire = wire::AcceptStream;
  static void write(Wire::Builder to, const AcceptStream& from) { to.setPair(from.pair); }
  static AcceptStream read(Wire::Reader from, FieldReader&) { return {from.getPair()}; }
};

HEARTH_MESSAGE_CODEC(AttachHome);
HEARTH_MESSAGE_CODEC(OpenTunnel);
HEARTH_MESSAGE_CODEC(OfferTunnel);
HEARTH_MESSAGE_CODEC(OrderDial);
HEARTH_MESSAGE_CODEC(PresentTicket);
HEARTH_MESSAGE_CODEC(LeaveRelay);
HEARTH_MESSAGE_CODEC(OpenStream);
HEARTH_MESSAGE_CODEC(AcceptStream);

// ---- events ----

template <>
struct Codec<EpochBegun> {
  using Wire = wire::EpochBegun;
  static void write(Wire::Builder to, const EpochBegun& from) {
    to.setEpoch(from.epoch);
    to.setDraining(from.draining);
  }
  static EpochBegun read(Wire::Reader from, FieldReader&) {
    return {from.getEpoch(), from.getDraining()};
  }
};

template <>
struct Codec<RelayEvent> {
  using Wire = wire::RelayEvent;
  static void write(Wire::Builder to, const RelayEvent& from) {
    if (const auto* bill = std::get_if<directory::UsageBill>(&from)) {
      Codec<directory::UsageBill>::write(to.initUsageBill(), *bill);
    } else {
      Codec<EpochBegun>::write(to.initEpochBegun(), std::get<EpochBegun>(from));
    }
  }
  static RelayEvent read(Wire::Reader from, FieldReader& in) {
    switch (from.which()) {
      case Wire::USAGE_BILL: return Codec<directory::UsageBill>::read(from.getUsageBill(), in);
      case Wire::EPOCH_BEGUN: return Codec<EpochBegun>::read(from.getEpochBegun(), in);
    }
    in.refuse("relay event", "is of a later version");
    return {};
  }
};

HEARTH_RECORD_CODEC(RelayEvent);

}  // namespace hearth
