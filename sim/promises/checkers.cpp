#include "sim/promises/checkers.hpp"

namespace hearth::sim {

std::vector<std::unique_ptr<Checker>> make_checkers(Scene& scene) {
  std::vector<std::unique_ptr<Checker>> all;
  for (const auto make :
       {durability_checker,    linearizability_checker, ownership_checker,     admission_checker,
        standing_checker,      closing_checker,         blindness_checker,     content_checker,
        recovery_checker,      convergence_checker,     metering_checker,      agreement_checker,
        stored_object_checker, stored_event_checker,    sharing_checker,       error_line_checker,
        profile_checker,       succession_checker,      standby_checker,       fork_checker,
        ticket_checker,        home_door_checker,       offline_grace_checker, quota_checker,
        list_renewal_checker,  parking_checker,         overload_checker,      dormancy_checker}) {
    all.push_back(make(scene));
  }
  return all;
}

}  // namespace hearth::sim
