#include "actors/fleet/list_changes.hpp"

#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"

#include <algorithm>
#include <utility>

namespace hearth::fleet {
namespace {

bool has_key_of(const seal::NodeList& list, const seal::ListedNode& node) {
  return std::any_of(list.nodes.begin(), list.nodes.end(),
                     [&node](const auto& each) { return each.keys.signing == node.keys.signing; });
}

std::vector<seal::Endpoint> addresses_of(const seal::ListedNode& node) {
  auto all = node.control;
  all.insert(all.end(), node.data.begin(), node.data.end());
  return all;
}

bool share_an_address(const seal::ListedNode& one, const seal::ListedNode& other) {
  const auto ones = addresses_of(one);
  const auto others = addresses_of(other);
  return std::find_first_of(ones.begin(), ones.end(), others.begin(), others.end()) != ones.end();
}

Error listed_by_root() {
  return {ErrorCode::wrong_role, "only a root key changes a node that a root key has listed"};
}

}  // namespace

std::vector<NodeId> members_of(const seal::NodeList& list, const seal::NodeList& root_list) {
  std::vector<NodeId> members;
  for (const auto& node : list.nodes) {
    if (!has_key_of(root_list, node)) {
      members.push_back(node.id());
    }
  }
  return members;
}

Result<seal::NodeList> with_member(seal::NodeList list, const seal::NodeList& root_list,
                                   const seal::ListedNode& member,
                                   const std::function<bool(const NodeId&)>& is_connected) {
  if (member.role != Role::super_peer || has_key_of(root_list, member)) {
    return listed_by_root();
  }
  if (std::find(list.nodes.begin(), list.nodes.end(), member) != list.nodes.end()) {
    return list;
  }
  std::erase_if(list.nodes.edit(), [&](const auto& node) {
    return node.keys.signing == member.keys.signing ||
           (share_an_address(node, member) && !has_key_of(root_list, node) &&
            !is_connected(node.id()));
  });
  if (std::any_of(list.nodes.begin(), list.nodes.end(),
                  [&member](const auto& node) { return share_an_address(node, member); })) {
    return Error{ErrorCode::already_exists, "another node has this address"};
  }
  if (list.nodes.size() >= limits::nodes_max) {
    return Error{ErrorCode::limit_reached, "the node list is full"};
  }
  list.nodes.push_back(member);
  HEARTH_TRY(seal::check_node_list(list));
  return list;
}

Result<seal::NodeList> without_members(seal::NodeList list, const seal::NodeList& root_list,
                                       const std::vector<NodeId>& members) {
  const auto is_named = [&members](const seal::ListedNode& node) {
    return std::find(members.begin(), members.end(), node.id()) != members.end();
  };
  if (std::any_of(root_list.nodes.begin(), root_list.nodes.end(), is_named)) {
    return listed_by_root();
  }
  std::erase_if(list.nodes.edit(), is_named);
  return list;
}

Bytes keep_members(BytesView signed_before, const seal::NodeList& before, const Bytes& signed_next,
                   const seal::NodeList& next, const seal::Identity& directory) {
  if (next.revision > 0 || next.serial <= before.serial ||
      seal::generation_of(signed_next) != seal::generation_of(signed_before)) {
    return signed_next;
  }
  const auto root_list = seal::root_list_of(signed_before);
  auto kept = next;
  for (const auto& node : before.nodes) {
    const auto is_in_the_way = [&node](const auto& each) { return share_an_address(each, node); };
    if (!has_key_of(root_list, node) && !has_key_of(next, node) &&
        std::ranges::none_of(next.nodes.get(), is_in_the_way)) {
      kept.nodes.push_back(node);
    }
  }
  if (kept == next) {
    return signed_next;
  }
  auto amended = seal::amend_node_list(signed_next, next_revision(kept, directory.id), directory);
  return amended ? amended.value() : signed_next;
}

/// `not_after` breaks ties between concurrent amendments. It moves to a later millisecond whose
/// remainder, modulo the number of directories, is the signer's rank among them.
seal::NodeList next_revision(seal::NodeList changed, const NodeId& directory) {
  Millis::rep directories = 0;
  Millis::rep rank = 0;
  for (const auto& node : changed.nodes) {
    if (node.role == Role::directory) {
      ++directories;
      rank += node.id() < directory ? 1 : 0;
    }
  }
  const auto round = std::max<Millis::rep>(directories, 1);
  const auto end = changed.not_after.time_since_epoch().count();
  changed.not_after = WallTime(Millis((end / round + 1) * round + rank));
  ++changed.revision;
  return changed;
}

}  // namespace hearth::fleet
