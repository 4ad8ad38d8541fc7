#include "messages/seal/node_list.hpp"

#include "messages/base/check.hpp"
#include "messages/seal/node_list_codec.hpp"
#include "messages/seal/root_changes.hpp"
#include "messages/seal/signed_body.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace hearth::seal {

namespace {

constexpr std::string_view domain = "hearth node list 1";
constexpr std::string_view amendment_domain = "hearth node list amendment 1";
constexpr std::chrono::days lease_max{365};

Error out_of_bounds(std::string detail) {
  return Error{ErrorCode::value_invalid, std::move(detail)};
}

/// Which characters may stand in an address: whether it leads anywhere shows when it is dialled.
bool is_host(std::string_view host) {
  return !host.empty() && host.size() <= limits::host_bytes_max &&
         std::all_of(host.begin(), host.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                  c == '.' || c == ':' || c == '-' || c == '_';
         });
}

bool are_endpoints(const std::vector<Endpoint>& endpoints) {
  return endpoints.size() <= limits::endpoints_per_node_max &&
         std::all_of(endpoints.begin(), endpoints.end(), [](const Endpoint& endpoint) {
           return endpoint.port != 0 && is_host(endpoint.host);
         });
}

/// What is out of bounds in `node`, or null.
const char* fault_of(const ListedNode& node) {
  if (node.role != Role::directory && node.role != Role::super_peer) {
    return "its role is neither directory nor super-peer";
  }
  if (!is_region(node.region)) {
    return "its region is not 1 to 16 of a-z, 0-9 and '-'";
  }
  if (node.control.empty() || !are_endpoints(node.control)) {
    return "it needs 1 to 4 good control endpoints";
  }
  if (!are_endpoints(node.data) || node.data.empty() == (node.role == Role::super_peer)) {
    return "a super-peer needs 1 to 4 good data endpoints, others have none";
  }
  if (node.issues_tickets && node.role != Role::directory) {
    return "only directories issue tickets";
  }
  return nullptr;
}

bool signed_by_a_root(const SignedBody& parts, const std::vector<SigningKey>& roots) {
  return std::any_of(roots.begin(), roots.end(), [&parts](const SigningKey& root) {
    return verify_in_domain(domain, parts.body, root, parts.signature);
  });
}

Result<NodeList> checked_list(BytesView body) {
  auto list = decode_node_list(body);
  const auto checked = list ? check_node_list(list.value()) : list.error();
  return checked ? std::move(list) : checked.error();
}

Result<NodeList> verify_root_list(BytesView signed_list, const std::vector<SigningKey>& roots) {
  const auto parts = split_signature(signed_list);
  if (!parts || signed_list.size() > limits::node_list_bytes_max) {
    return Error{ErrorCode::message_malformed, "the node list is too short or too long"};
  }
  if (!signed_by_a_root(*parts, roots)) {
    return Error{ErrorCode::identity_unknown, "the node list is not signed by a root key"};
  }
  return checked_list(parts->body);
}

std::vector<ListedNode> directories_in(const NodeList& list) {
  auto nodes = list.nodes.get();
  std::erase_if(nodes, [](const ListedNode& node) { return node.role != Role::directory; });
  std::sort(nodes.begin(), nodes.end(), [](const ListedNode& one, const ListedNode& other) {
    return one.keys.signing < other.keys.signing;
  });
  return nodes;
}

bool is_delegate(const NodeList& root_list, const SigningKey& key) {
  const auto* node = root_list.find(node_id_of(key));
  return root_list.is_delegated() && node != nullptr && node->role == Role::directory;
}

Result<void> check_amendment(const NodeList& root_list, const NodeList& amended) {
  if (amended.serial != root_list.serial || amended.lease != root_list.lease ||
      directories_in(amended) != directories_in(root_list)) {
    return Error{ErrorCode::not_allowed,
                 "only a root key can change the directories, the serial or the delegation"};
  }
  return {};
}

Result<NodeList> verify_amendment(const Amendment& amendment, const SignedBody& parts,
                                  const std::vector<SigningKey>& roots) {
  const auto root_list = verify_root_list(amendment.root_list, roots);
  if (!root_list) {
    return root_list.error();
  }
  if (!is_delegate(root_list.value(), amendment.signer) ||
      !verify_in_domain(amendment_domain, parts.body, amendment.signer, parts.signature)) {
    return Error{ErrorCode::identity_unknown, "the node list was amended without a delegation"};
  }
  auto list = checked_list(amendment.body);
  const auto covered = list ? check_amendment(root_list.value(), list.value()) : list.error();
  return covered ? std::move(list) : covered.error();
}

}  // namespace

bool is_region(std::string_view region) {
  return !region.empty() && region.size() <= limits::region_bytes_max &&
         std::all_of(region.begin(), region.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

NodeId ListedNode::id() const {
  return node_id_of(keys.signing);
}

const ListedNode* NodeList::find(const NodeId& id) const {
  const auto found = std::find_if(nodes.begin(), nodes.end(),
                                  [&id](const ListedNode& node) { return node.id() == id; });
  return found == nodes.end() ? nullptr : &*found;
}

Result<void> check_node_list(const NodeList& list) {
  if (list.nodes.empty() || list.nodes.size() > limits::nodes_max) {
    return out_of_bounds("a node list has 1 to 2048 nodes");
  }
  if (list.lease < Millis{0} || list.lease > lease_max) {
    return out_of_bounds("a node list is renewed for at most 365 days at a time");
  }
  std::set<SigningKey> signing;
  std::set<ExchangeKey> exchange;
  for (const auto& node : list.nodes) {
    if (const auto* const fault = fault_of(node)) {
      return out_of_bounds("node " + to_text(node.id()) + ": " + fault);
    }
    if (!signing.insert(node.keys.signing).second || !exchange.insert(node.keys.exchange).second) {
      return out_of_bounds("node " + to_text(node.id()) + ": one of its keys is listed twice");
    }
  }
  // An amendment holds two lists, and has to fit into 1 MiB.
  const auto reserve = signature_bytes + (list.is_delegated() ? amendment_header_bytes : 0);
  if (encode_node_list(list).size() + reserve > limits::node_list_bytes_max) {
    return out_of_bounds("the node list is longer than 512 KiB");
  }
  return {};
}

Bytes sign_node_list(const NodeList& list, const SecretKey& root_seed) {
  HEARTH_CHECK(check_node_list(list).ok());
  return with_signature(domain, encode_node_list(list), root_seed);
}

Result<Bytes> amend_node_list(BytesView signed_list, const NodeList& amended,
                              const Identity& directory) {
  const auto plain = split_root_changes(signed_list).list;
  const auto earlier = decode_amendment(split_signature(plain).value().body);
  const auto root_bytes = earlier ? earlier->root_list : plain;
  const auto root_list = decode_node_list(split_signature(root_bytes).value().body);
  if (!root_list || !is_delegate(root_list.value(), directory.keys.signing)) {
    return Error{ErrorCode::not_allowed, "the root has not delegated the node list to this node"};
  }
  auto checked = check_node_list(amended);
  checked = checked ? check_amendment(root_list.value(), amended) : checked;
  if (!checked) {
    return checked.error();
  }
  const auto body = encode_node_list(amended);
  const auto amendment = encode_amendment({root_bytes, directory.keys.signing, body});
  return with_root_changes(with_signature(amendment_domain, amendment, directory.signing_seed),
                           signed_list);
}

Result<NodeList> verify_node_list(BytesView signed_list, const std::vector<SigningKey>& roots,
                                  WallTime now) {
  const auto in_force = verify_root_changes(signed_list, roots);
  if (!in_force) {
    return in_force.error();
  }
  const auto plain = split_root_changes(signed_list).list;
  const auto parts = split_signature(plain);
  const auto amendment = parts ? decode_amendment(parts->body) : std::nullopt;
  auto list = amendment ? verify_amendment(*amendment, *parts, in_force.value())
                        : verify_root_list(plain, in_force.value());
  if (!list) {
    return list;
  }
  if (list.value().serial < first_serial_of(generation_of(signed_list))) {
    return out_of_bounds("the node list was signed before the root keys were changed");
  }
  if (now > list.value().not_after) {
    return out_of_bounds("the node list is over");
  }
  return list;
}

}  // namespace hearth::seal
