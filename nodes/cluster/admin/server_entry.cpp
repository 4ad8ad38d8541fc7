#include "nodes/cluster/admin/server_entry.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>
#include <sstream>

namespace hearth::cli {
namespace {

std::string without_spaces(std::string_view text) {
  std::string kept(text);
  std::erase_if(kept, [](unsigned char each) { return std::isspace(each) != 0; });
  return kept;
}

}  // namespace

std::uint16_t ServerEntry::port(Port which) const {
  return static_cast<std::uint16_t>(address.port + static_cast<std::uint16_t>(which));
}

std::vector<seal::ListedNode> ServerEntry::nodes() const {
  const auto at = [this](Port which) {
    return std::vector{seal::Endpoint{address.host, port(which)}};
  };
  return {{directory, Role::directory, region, at(Port::directory), {}, true},
          {super_peer, Role::super_peer, region, at(Port::control), at(Port::data), false}};
}

std::vector<ServerEntry> servers_of(const seal::NodeList& list) {
  std::vector<ServerEntry> servers;
  for (const auto& node : list.nodes) {
    if (node.role != Role::directory) {
      continue;
    }
    ServerEntry server{node.control.front(), node.region, node.keys, {}};
    server.address.port -= static_cast<std::uint16_t>(ServerEntry::Port::directory);
    for (const auto& other : list.nodes) {
      if (other.role == Role::super_peer && other.control.front() == server.address) {
        server.super_peer = other.keys;
      }
    }
    servers.push_back(std::move(server));
  }
  return servers;
}

std::vector<seal::ListedNode> without_server(const seal::NodeList& list, const NodeId& id) {
  auto nodes = list.nodes.get();
  for (const auto& server : servers_of(list)) {
    if (server.id() == id) {
      std::erase_if(nodes, [&server](const seal::ListedNode& node) {
        return node.keys == server.directory || node.keys == server.super_peer;
      });
    }
  }
  return nodes;
}

std::vector<seal::ListedNode> with_server(const seal::NodeList& list, const ServerEntry& server) {
  auto nodes = without_server(list, server.id());
  const auto own = server.nodes();
  nodes.insert(nodes.end(), own.begin(), own.end());
  return nodes;
}

Result<seal::Endpoint> parse_server_address(std::string_view text) {
  auto whole = without_spaces(text);
  if (!whole.starts_with('[') && std::count(whole.begin(), whole.end(), ':') > 1) {
    whole = "[" + whole + "]";
  }
  if (whole.ends_with(']') || whole.find(':') == std::string::npos) {
    whole += fmt::format(":{}", ServerEntry::usual_port);
  }
  auto address = parse_endpoint(whole);
  const auto can_be_listed = [](const seal::Endpoint& each) {
    return seal::check_node_list({1, {}, {{{}, Role::directory, "any", {each}, {}, true}}}).ok();
  };
  if (!address || is_wildcard(address.value().host) ||
      address.value().port > ServerEntry::port_max || !can_be_listed(address.value())) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("'{}' is not the address of a server: give the DNS name or IP address "
                             "at which households reach it, as HOST or HOST:PORT (1 to {})",
                             text, ServerEntry::port_max)};
  }
  return address;
}

std::string admission_request(const ServerEntry& server) {
  const auto text =
      fmt::format("{}/{}/{}/{}/{}/{}", to_text(server.address), server.region,
                  to_text(server.directory.signing), to_text(server.directory.exchange),
                  to_text(server.super_peer.signing), to_text(server.super_peer.exchange));
  const auto checksum = seal::digest_as<NodeId>(Bytes(text.begin(), text.end()));
  return text + "/" + to_text(checksum).substr(0, 8);
}

Result<ServerEntry> parse_admission_request(std::string_view text) {
  const auto word = without_spaces(text);
  std::istringstream stream(word);
  const auto next = [&stream] {
    std::string part;
    std::getline(stream, part, '/');
    return part;
  };
  const auto address = parse_server_address(next());
  ServerEntry server{address ? address.value() : seal::Endpoint{}, next(), {}, {}};
  for (auto* keys : {&server.directory, &server.super_peer}) {
    keys->signing = SigningKey::parse(next()).value_or(SigningKey{});
    keys->exchange = ExchangeKey::parse(next()).value_or(ExchangeKey{});
  }
  if (!address || admission_request(server) != word) {
    return Error{ErrorCode::value_invalid,
                 "the request is cut off or mistyped: copy the whole command that `hearth serve "
                 "--join` prints on the new server"};
  }
  return server;
}

}  // namespace hearth::cli
