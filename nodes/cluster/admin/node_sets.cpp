#include "nodes/cluster/admin/node_sets.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/join_token.hpp"
#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli::trust {

Nodes signed_nodes(const SignedList& list, bool has_servers) {
  auto nodes = seal::root_list_of(list.bytes).nodes.get();
  const auto signed_before = nodes;
  for (const auto& amended : without(list.list.nodes.get(), signed_before)) {
    const auto old = std::ranges::find(nodes, amended.control, &seal::ListedNode::control);
    if (has_servers && old != nodes.end() && !has_keys(list.list.nodes.get(), *old)) {
      *old = amended;
    }
  }
  return nodes;
}

bool has_keys(const Nodes& nodes, const seal::ListedNode& node) {
  return std::ranges::any_of(
      nodes, [&node](const auto& each) { return each.keys.signing == node.keys.signing; });
}

bool has_entry(const Nodes& nodes, const seal::ListedNode& node) {
  return std::ranges::find(nodes, node) != nodes.end();
}

bool same_entries(const Nodes& one, const Nodes& other) {
  return std::is_permutation(one.begin(), one.end(), other.begin(), other.end());
}

Nodes without(const Nodes& those, const Nodes& others) {
  auto left = those;
  std::erase_if(left, [&others](const auto& node) { return has_keys(others, node); });
  return left;
}

bool share_an_address(const seal::ListedNode& one, const seal::ListedNode& other) {
  return std::ranges::find_first_of(one.control, other.control) != one.control.end();
}

bool is_directory(const seal::ListedNode& node) {
  return node.role == Role::directory;
}

Nodes interim_nodes(const Nodes& before, const Nodes& after) {
  const auto leaving = without(before, after);
  auto nodes = after;
  std::erase_if(nodes, [&leaving](const auto& node) {
    return std::ranges::any_of(leaving,
                               [&node](const auto& old) { return share_an_address(old, node); });
  });
  nodes.insert(nodes.end(), leaving.begin(), leaving.end());
  return nodes;
}

bool is_id_of(const NodeId& id, std::string_view name) {
  return name.size() >= 8 && to_text(id).starts_with(ascii_lower(name));
}

bool is_called(const seal::ListedNode& node, std::string_view name) {
  const auto address = parse_server_address(name);
  const bool has_port = parse_endpoint(name).ok() && address &&
                        name.ends_with(fmt::format(":{}", address.value().port));
  const auto is_meant = [&](const seal::Endpoint& each) {
    return address && ascii_lower(each.host) == ascii_lower(address.value().host) &&
           (!has_port || each.port == address.value().port);
  };
  return is_id_of(node.id(), name) || std::ranges::any_of(node.control, is_meant);
}

std::string node_text(const seal::ListedNode& node) {
  return fmt::format("{} {} ({:.8}) at {}", name_of(node.role), node.region, to_text(node.id()),
                     to_text(node.control.front()));
}

std::string change_text(const Nodes& before, const Nodes& after, const Nodes& vouched) {
  std::string text;
  for (const auto& node : after) {
    if (!has_entry(before, node)) {
      text +=
          fmt::format("  {} {}\n", has_keys(before, node) ? "change" : "add   ", node_text(node));
    } else if (!has_entry(vouched, node)) {
      text += fmt::format("  keep   {}, which was signed elsewhere\n", node_text(node));
    }
  }
  for (const auto& node : without(before, after)) {
    text += fmt::format("  remove {}\n", node_text(node));
  }
  return text;
}

}  // namespace hearth::cli::trust
