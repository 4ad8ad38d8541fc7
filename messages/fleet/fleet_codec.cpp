#include "messages/envelope/wire_codec.hpp"
#include "messages/fleet/fleet_messages.hpp"
#include "messages/schema/fleet.capnp.h"

namespace hearth {

template <>
struct Codec<seal::Endpoint> {
  using Wire = wire::FleetEndpoint;
  static void write(Wire::Builder to, const seal::Endpoint& from) {
    to.setHost(text_of(from.host));
    to.setPort(from.port);
  }
  static seal::Endpoint read(Wire::Reader from, FieldReader& in) {
    return {in.text(from.getHost(), limits::host_bytes_max, "host"), from.getPort()};
  }
};

template <>
struct Codec<fleet::ChangeFleet> {
  using Wire = wire::ChangeFleet;
  static void write(Wire::Builder to, const fleet::ChangeFleet& from) {
    to.setAction(static_cast<wire::FleetAction>(from.action));
    to.setSigning(data_of(from.keys.signing));
    to.setExchange(data_of(from.keys.exchange));
    to.setKeyProof(data_of(from.key_proof));
    to.setTokenProof(data_of(from.token_proof));
    to.setRegion(text_of(from.region));
    write_list(to.initControl(count_of(from.control)), from.control);
    write_list(to.initData(count_of(from.data)), from.data);
    to.setDomain(text_of(from.service.domain));
    to.setPort(from.service.port);
  }
  static fleet::ChangeFleet read(Wire::Reader from, FieldReader& in) {
    return {in.enumeration(from.getAction(), fleet::Action::permit_edge, "action"),
            {in.id<SigningKey>(from.getSigning(), "signing"),
             in.id<ExchangeKey>(from.getExchange(), "exchange")},
            in.id<Signature>(from.getKeyProof(), "key_proof"),
            in.id<seal::Mac>(from.getTokenProof(), "token_proof"),
            in.text(from.getRegion(), limits::region_bytes_max, "region"),
            in.list<seal::Endpoint>(from.getControl(), limits::endpoints_per_node_max, "control"),
            in.list<seal::Endpoint>(from.getData(), limits::endpoints_per_node_max, "data"),
            {in.text(from.getDomain(), edge::domain_bytes_max, "domain"), from.getPort()}};
  }
};

template <>
struct Codec<fleet::FleetChanged> {
  using Wire = wire::FleetChanged;
  static void write(Wire::Builder to, const fleet::FleetChanged& from) {
    to.setSignedList(data_of(from.signed_list));
    to.setPermit(data_of(from.permit));
  }
  static fleet::FleetChanged read(Wire::Reader from, FieldReader& in) {
    return {in.bytes(from.getSignedList(), limits::envelope_bytes_max, "signed_list"),
            in.bytes(from.getPermit(), limits::ticket_bytes_max, "permit")};
  }
};

HEARTH_MESSAGE_CODEC(fleet::ChangeFleet);
HEARTH_MESSAGE_CODEC(fleet::FleetChanged);

}  // namespace hearth
