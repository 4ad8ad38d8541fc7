// SimDriver: the faults of what others run, the object store and the CAs.

#include "sim/run/record.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/world/sim_store.hpp"

namespace hearth::sim {

void SimDriver::on(const drill::FailStore& fault, Undo& undo) {
  if (const auto store = world_.store()) {
    store->begin_outage(fault.how);
    undo.emplace_back([store, how = fault.how] { store->end_outage(how); });
  }
}

void SimDriver::lose_spools(const SimNode& node) {
  if (const auto store = world_.store()) {
    for (auto& spool : store->spools()) {
      spool.has_lost_its_disk = spool.has_lost_its_disk || spool.name == node.name();
    }
  }
}

void SimDriver::on(const drill::FailExports& /*fault*/, Undo& undo) {
  ++record_.scene().export_outages;
  undo.emplace_back([this] { --record_.scene().export_outages; });
}

void SimDriver::on(const drill::DamageStore& fault, Undo& /*undo*/) {
  if (!world_.store() || !world_.store()->damage(fault)) {
    record_.violate("plan", "world", "the store has too few objects to damage so many");
  }
}

void SimDriver::on(const drill::FailAuthorities& fault, Undo& undo) {
  auto& outages = world_.ca_outages();
  undo.emplace_back([&outages, outage = outages.insert(fault.count)] { outages.erase(outage); });
}

}  // namespace hearth::sim
