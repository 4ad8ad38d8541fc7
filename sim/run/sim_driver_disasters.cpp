// The part of the driver that is about names, node lists, sleep and the recovery of lost groups.

#include "sim/run/record.hpp"
#include "sim/run/recovery_operator.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/world/sim_edge.hpp"

#include <algorithm>
#include <array>

namespace hearth::sim {

namespace {

template <class Action>
bool occurs_in(const drill::Drill& drill) {
  const auto is_it = [](const drill::Fault& fault) {
    return std::holds_alternative<Action>(fault.action);
  };
  return std::any_of(drill.method.begin(), drill.method.end(), is_it) ||
         std::any_of(drill.rollback.begin(), drill.rollback.end(), is_it);
}

/// `list` without `nodes`, or with addresses for them that do not exist.
seal::NodeList with_wrong_entries(seal::NodeList list, const std::vector<SimNode*>& nodes,
                                  drill::ListMistake how) {
  const auto is_hit = [&nodes](const seal::ListedNode& entry) {
    return std::any_of(nodes.begin(), nodes.end(),
                       [&entry](const SimNode* node) { return node->id() == entry.id(); });
  };
  if (how == drill::ListMistake::omit) {
    std::erase_if(list.nodes.edit(), is_hit);
  }
  for (auto& entry : list.nodes.edit()) {
    if (is_hit(entry)) {
      entry.control.front().host += ".invalid";
      for (auto& endpoint : entry.data) {
        endpoint.host += ".invalid";
      }
    }
  }
  return list;
}

}  // namespace

void SimDriver::prepare(const drill::Drill& drill) {
  log_room_ = drill.sim.log_room > 0 ? drill.sim.log_room : log_room_;
  const bool exports =
      occurs_in<drill::RestoreExport>(drill) || occurs_in<drill::FailExports>(drill);
  if (exports || occurs_in<drill::RecoverQuorum>(drill)) {
    recovery_ = std::make_unique<RecoveryOperator>(world_, record_);
  }
  if (exports) {
    recovery_->export_every(drill.sim.export_every);
  }
}

/// A sleeping machine answers no packet either.
void SimDriver::on(const drill::SleepHome& fault, Undo& undo) {
  for (auto* node : chosen(fault.nodes)) {
    drill::LinkChoice all;
    all.from.names = {node->name()};
    on_links(
        all, [](Way& way) { way.blocked = true; }, undo);
    node->set_asleep(true);
    undo.emplace_back([node] { node->set_asleep(false); });
  }
}

void SimDriver::on(const drill::MistypeDomain& fault, Undo& undo) {
  // It sorts before the right one.
  constexpr const char* mistyped = "home.test";
  const auto restart = [this](SimNode& edge, const char* domain) {
    edge.permit_edge(domain, world_.nodes().front()->member().self);
    if (edge.up()) {
      edge.crash();
      edge.boot();
    }
  };
  for (auto* node : chosen(fault.nodes)) {
    restart(*node, mistyped);
    undo.emplace_back([restart, node] { restart(*node, edge_domain); });
  }
}

void SimDriver::on(const drill::FailDns& fault, Undo& undo) {
  for (const auto* node : chosen(fault.nodes)) {
    world_.network().fail_dns(node->host(), true);
    undo.emplace_back([this, node] { world_.network().fail_dns(node->host(), false); });
  }
}

void SimDriver::on(const drill::WrongNodeList& fault, Undo& undo) {
  const auto nodes = chosen(fault.nodes);
  undo.emplace_back([this] { world_.publish_list(); });
  if (fault.how == drill::ListMistake::omit || fault.how == drill::ListMistake::address) {
    const auto wrong = with_wrong_entries(world_.list(), nodes, fault.how);
    if (const auto checked = seal::check_node_list(wrong); !checked) {
      return record_.violate("plan", "world", "nobody can sign it: " + checked.error().detail);
    }
    return world_.roll_out(world_.sign_list(wrong));
  }
  const seal::SecretKey other_root(std::array<std::uint8_t, 32>{1});
  const auto wrong = fault.how == drill::ListMistake::expired
                         ? world_.sign_list(world_.list(), -std::chrono::days(366))
                         : seal::sign_node_list(world_.list(), other_root);
  for (auto* node : nodes) {
    node->take_list(wrong);
  }
}

void SimDriver::on(const drill::RenewNodeList& /*fault*/, Undo& /*undo*/) {
  world_.publish_list();
}

void SimDriver::on(const drill::RecoverQuorum& fault, Undo& /*undo*/) {
  recovery_->recover(*world_.find(fault.survivor), fault.readmit);
}

void SimDriver::on(const drill::RestoreExport& fault, Undo& /*undo*/) {
  recovery_->restore(fault.readmit);
}

}  // namespace hearth::sim
