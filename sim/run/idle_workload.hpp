#pragma once

#include "sim/drill/plan.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hearth::sim {

using Counters = std::map<std::string, std::uint64_t>;

/// The keys of the drill's workload of which nothing succeeded between two readings of the record's
/// counters. A rate so low that chance explains it is not listed.
[[nodiscard]] std::vector<std::string> idle_workload(const drill::Drill& drill,
                                                     const Counters& before, const Counters& after);

}  // namespace hearth::sim
