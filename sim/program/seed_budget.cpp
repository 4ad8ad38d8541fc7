#include "sim/program/seed_budget.hpp"

#include "sim/drill/catalogue.hpp"
#include "sim/program/places.hpp"

#include <fmt/format.h>

namespace hearth::sim {

SeedBudget::SeedBudget(const RunSettings& settings, const drill::Drill& drill)
    : applies_(settings.seeds.last == 0 && (drill.sim.seeds == drill::SimSettings{}.seeds ||
                                            drill::find_in_catalogue(settings.drill) != nullptr)) {}

void SeedBudget::tell(std::size_t ran, std::size_t wanted) const {
  if (applies_ && ran < wanted) {
    say(fmt::format("{} of {} seeds began within the default limit of {} s; --seeds {} runs all",
                    ran, wanted, limit.count(), wanted));
  }
}

}  // namespace hearth::sim
