// World: what the operator does to the node list and to the machines that it names.

#include "sim/world/sim_edge.hpp"
#include "sim/world/world.hpp"

#include <range/v3/view/concat.hpp>

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

constexpr std::uint64_t list_copied_within_ms = 1000;
/// By then a list has spread, and homes have certificates of directories that it lists.
constexpr Millis list_settles_within{5000};

bool is_directory(const SimNode& node) {
  return node.spec().role == drill::Role::directory;
}

bool is_server(const SimNode& node) {
  return is_directory(node) || node.spec().role == drill::Role::super_peer;
}

/// The operator confirms every edge, and a directory that stays signs it anew.
void keep_edges(World& world, const seal::NodeList& staying) {
  const auto& directories = world.nodes(drill::Role::directory);
  const auto signer = std::ranges::find_if(
      directories, [&staying](const SimNode* each) { return staying.find(each->id()) != nullptr; });
  for (auto* edge : world.nodes(drill::Role::edge)) {
    if (signer != directories.end()) {
      edge->permit_edge(edge_domain, (*signer)->member().self);
    }
  }
}

}  // namespace

Bytes World::sign_list(seal::NodeList list, Millis longer) {
  list.serial = ++list_.serial;
  list_.not_after = end_of_list();
  list.not_after = list_.not_after + longer;
  return seal::sign_node_list(list, root_);
}

/// Households get the list from the servers. A struck server's file is not the operator's any more.
void World::roll_out(const Bytes& signed_list) {
  signed_list_ = signed_list;
  listed_at_ = engine_.now();
  for (const auto& node : nodes_) {
    if (!is_server(*node)) {
      continue;
    }
    engine_.befall(Millis(keys_.below(list_copied_within_ms)), [this, &node] {
      if (!struck_.contains(node.get())) {
        node->take_list(signed_list_);
      }
    });
  }
}

void World::publish_list() {
  roll_out(sign_list(list_));
}

Bytes World::download_list(HostId from, const seal::NodeList& known) {
  const SimNode* newest = nullptr;
  for (const auto* node :
       ranges::views::concat(nodes(drill::Role::directory), nodes(drill::Role::super_peer))) {
    if (!node->up() || !network_.is_way_open(from, node->host())) {
      continue;
    }
    const auto leads_there = [&](const seal::ListedNode& entry) {
      const auto& name = entry.control.front().host;
      return network_.resolves(from, name) && network_.host(name) == node->host();
    };
    const bool is_newer =
        newest == nullptr || node->member().nodes.version() > newest->member().nodes.version();
    if (is_newer && std::any_of(known.nodes.begin(), known.nodes.end(), leads_there)) {
      newest = node;
    }
  }
  return newest == nullptr ? Bytes{} : newest->signed_list();
}

void World::enlist_anew(SimNode& node) {
  const auto identity = draw_identity();
  node.renew(identity);
  struck_.erase(&node);
  by_id_.emplace(identity.id, &node);
  list_.nodes.push_back(listed(node.spec(), identity));
}

void World::replace(SimNode& node) {
  const auto old = node.id();
  enlist_anew(node);
  publish_list();
  node.take_list(signed_list_);
  let_start(node);
  node.boot();
  if (is_directory(node)) {
    operator_.pursue({replication::GoalKind::replace, node.id(), old});
  } else {
    strike(old);
  }
}

void World::replace_directories(const SimNode* survivor, const SimNode* left_behind) {
  has_lost_history_ = true;
  std::erase_if(list_.nodes.edit(), [survivor](const seal::ListedNode& entry) {
    return entry.role == Role::directory && (survivor == nullptr || entry.id() != survivor->id());
  });
  for (const auto& node : nodes_) {
    if (is_directory(*node)) {
      keep_down(*node);
      node->crash();
      if (node.get() != survivor && node.get() != left_behind) {
        enlist_anew(*node);
      }
    }
  }
  keep_edges(*this, list_);
  publish_list();
}

void World::rebuild_directories(const SimNode& voter) {
  for (const auto& node : nodes_) {
    if (is_directory(*node) && list_.find(node->id()) != nullptr) {
      node->take_list(signed_list_);
      let_start(*node);
      node->boot();
      if (node.get() != &voter) {
        operator_.pursue({replication::GoalKind::add, node->id(), {}});
      }
    }
  }
}

void World::readmit(SimNode& directory, bool is_emptied) {
  if (is_emptied) {
    std::erase_if(list_.nodes.edit(),
                  [&](const auto& node) { return node.id() == directory.id(); });
    enlist_anew(directory);
  } else {
    list_.nodes.push_back(listed(directory.spec(), directory.member().self));
  }
  keep_edges(*this, list_);
  publish_list();
  directory.take_list(signed_list_);
  let_start(directory);
  directory.boot();
  operator_.pursue({replication::GoalKind::add, directory.id(), {}});
}

bool World::operator_finishes(Millis patience) {
  const bool finishes = run_until(engine_.now() + patience, [this] { return operator_.is_idle(); });
  run_until(listed_at_ + list_settles_within, [] { return false; });
  return finishes;
}

void World::strike(const SimNode& node) {
  struck_.emplace(&node, engine_.now());
  strike(node.id());
}

void World::strike(const NodeId& id) {
  const auto* struck = list_.find(id);
  const bool may_have_signed = struck != nullptr && struck->role == Role::directory;
  std::erase_if(list_.nodes.edit(), [&id](const auto& node) { return node.id() == id; });
  if (may_have_signed) {
    keep_edges(*this, list_);
  }
  publish_list();
}

/// Gives the order to the next directory that runs.
bool World::order(const replication::OperatorOrder& wanted,
                  const MemberOperator::Answered& answered) {
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    asked_last_ = (asked_last_ + 1) % nodes_.size();
    if (nodes_[asked_last_]->order(wanted, answered)) {
      return true;
    }
  }
  return false;
}

}  // namespace hearth::sim
