#include "messages/seal/node_list_codec.hpp"

#include "messages/seal/ticket.hpp"
#include "messages/seal/wire_bytes.hpp"

#include <string_view>

namespace hearth::seal {

namespace {

constexpr std::string_view magic = "HNDL";
constexpr std::uint16_t version = 1;
constexpr std::uint16_t version_with_delegation = 2;
constexpr std::string_view amendment_magic = "HNDA";
constexpr std::uint8_t flag_issues_tickets = 1;

Error malformed(const char* detail) {
  return Error{ErrorCode::message_malformed, detail};
}

std::string as_text(BytesView bytes) {
  return {bytes.begin(), bytes.end()};
}

void write_endpoints(ByteWriter& writer, const std::vector<Endpoint>& endpoints) {
  for (const auto& endpoint : endpoints) {
    writer.u16(endpoint.port);
    writer.u8(static_cast<std::uint8_t>(endpoint.host.size()));
    writer.text(endpoint.host);
  }
}

void write_node(ByteWriter& writer, const ListedNode& node) {
  writer.u8(static_cast<std::uint8_t>(node.role));
  writer.u8(node.issues_tickets ? flag_issues_tickets : 0);
  writer.u8(static_cast<std::uint8_t>(node.control.size()));
  writer.u8(static_cast<std::uint8_t>(node.data.size()));
  writer.bytes(node.keys.signing.view());
  writer.bytes(node.keys.exchange.view());
  writer.u8(static_cast<std::uint8_t>(node.region.size()));
  writer.text(node.region);
  write_endpoints(writer, node.control);
  write_endpoints(writer, node.data);
}

std::vector<Endpoint> read_endpoints(ByteReader& reader, std::size_t count) {
  std::vector<Endpoint> endpoints;
  for (std::size_t i = 0; i < count && reader.good(); ++i) {
    Endpoint endpoint;
    endpoint.port = reader.u16();
    endpoint.host = as_text(reader.take(reader.u8()));
    endpoints.push_back(std::move(endpoint));
  }
  return endpoints;
}

/// Whether `node` could be read.
bool read_node(ByteReader& reader, ListedNode& node) {
  node.role = static_cast<Role>(reader.u8());
  const auto flags = reader.u8();
  const auto control_count = reader.u8();
  const auto data_count = reader.u8();
  if (flags > flag_issues_tickets) {
    return false;
  }
  node.issues_tickets = flags == flag_issues_tickets;
  node.keys.signing = reader.fixed<SigningKey>();
  node.keys.exchange = reader.fixed<ExchangeKey>();
  node.region = as_text(reader.take(reader.u8()));
  node.control = read_endpoints(reader, control_count);
  node.data = read_endpoints(reader, data_count);
  return reader.good();
}

}  // namespace

Bytes encode_node_list(const NodeList& list) {
  ByteWriter writer(limits::ticket_bytes_max);
  writer.text(magic);
  // Version 1 wherever it suffices, so that every release reads the list.
  const bool is_plain = !list.is_delegated() && list.revision == 0 && list.sign_up_key.is_zero();
  writer.u16(is_plain ? version : version_with_delegation);
  writer.u16(static_cast<std::uint16_t>(list.nodes.size()));
  writer.u64(list.serial);
  writer.time(list.not_after);
  if (!is_plain) {
    writer.u64(static_cast<std::uint64_t>(list.lease.count()));
    writer.u64(list.revision);
    writer.bytes(list.sign_up_key.view());
  }
  for (const auto& node : list.nodes) {
    write_node(writer, node);
  }
  return writer.finish();
}

Result<NodeList> decode_node_list(BytesView body) {
  ByteReader reader(body);
  const auto found = reader.expect(magic) ? reader.u16() : 0;
  if (found != version && found != version_with_delegation) {
    return malformed("not a node list, or of another version");
  }
  const auto count = reader.u16();
  NodeList list;
  list.serial = reader.u64();
  list.not_after = reader.time();
  if (found == version_with_delegation) {
    list.lease = reader.time().time_since_epoch();
    list.revision = reader.u64();
    list.sign_up_key = reader.fixed<SigningKey>();
    if (!list.is_delegated() && list.revision == 0 && list.sign_up_key.is_zero()) {
      return malformed("a node list without delegation or sign-up key has version 1");
    }
  }
  for (std::size_t i = 0; i < count; ++i) {
    ListedNode node;
    if (!read_node(reader, node)) {
      return malformed("a node of the list is cut off or out of bounds");
    }
    list.nodes.push_back(std::move(node));
  }
  if (!reader.done()) {
    return malformed("the node list has a wrong length or time");
  }
  return list;
}

Bytes encode_amendment(const Amendment& amendment) {
  ByteWriter writer(amendment_header_bytes + amendment.root_list.size() + amendment.body.size());
  writer.text(amendment_magic);
  writer.u16(version_with_delegation);
  writer.bytes(amendment.signer.view());
  writer.u64(amendment.root_list.size());
  writer.bytes(amendment.root_list);
  writer.bytes(amendment.body);
  return writer.finish();
}

std::optional<Amendment> decode_amendment(BytesView bytes) {
  ByteReader reader(bytes);
  if (!reader.expect(amendment_magic) || reader.u16() != version_with_delegation) {
    return std::nullopt;
  }
  const auto signer = reader.fixed<SigningKey>();
  const auto root_list = reader.take(reader.u64());
  if (!reader.good()) {
    return std::nullopt;
  }
  return Amendment{root_list, signer, bytes.subspan(amendment_header_bytes + root_list.size())};
}

}  // namespace hearth::seal
