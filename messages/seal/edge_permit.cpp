#include "messages/seal/edge_permit.hpp"

#include "messages/base/check.hpp"
#include "messages/seal/signed_body.hpp"
#include "messages/seal/ticket.hpp"
#include "messages/seal/wire_bytes.hpp"

#include <optional>
#include <string_view>

namespace hearth::seal {

namespace {

constexpr std::string_view permit_domain = "hearth edge permit 1";
constexpr std::string_view permit_magic = "HEDG";
constexpr std::uint16_t permit_version = 1;

std::optional<EdgePermit> read_permit(BytesView body) {
  ByteReader reader(body);
  if (!reader.expect(permit_magic) || reader.u16() != permit_version) {
    return std::nullopt;
  }
  EdgePermit permit;
  permit.service.port = reader.u16();
  permit.issuer = reader.fixed<NodeId>();
  permit.edge = reader.fixed<NodeId>();
  const auto name = reader.take(reader.u8());
  permit.service.domain.assign(name.begin(), name.end());
  const bool is_good =
      reader.done() && permit.service.port != 0 && edge::is_domain(permit.service.domain);
  return is_good ? std::optional(permit) : std::nullopt;
}

}  // namespace

Bytes sign_edge_permit(const NodeId& edge, const edge::EdgeService& service,
                       const Identity& issuer) {
  HEARTH_CHECK(edge::is_domain(service.domain) && service.port != 0);
  ByteWriter writer(limits::ticket_bytes_max);
  writer.text(permit_magic);
  writer.u16(permit_version);
  writer.u16(service.port);
  writer.bytes(issuer.id.view());
  writer.bytes(edge.view());
  writer.u8(static_cast<std::uint8_t>(service.domain.size()));
  writer.text(service.domain);
  return with_signature(permit_domain, writer.finish(), issuer.signing_seed);
}

Result<EdgePermit> verify_edge_permit(BytesView signed_permit, const NodeId& edge,
                                      const NodeList& nodes) {
  const auto parts = split_signature(signed_permit);
  const auto permit = parts ? read_permit(parts->body) : std::nullopt;
  if (!permit) {
    return Error{ErrorCode::certificate_invalid, "it is no edge permit, or of a later version"};
  }
  const auto* issuer = nodes.find(permit->issuer);
  if (issuer == nullptr ||
      !verify_in_domain(permit_domain, parts->body, issuer->keys.signing, parts->signature)) {
    return Error{ErrorCode::certificate_invalid, "no node of the node list has signed the permit"};
  }
  if (permit->edge != edge) {
    return Error{ErrorCode::certificate_invalid, "the permit is for another edge"};
  }
  return *permit;
}

}  // namespace hearth::seal
