// Users never suffer while the operator's tools show green. Every fault of the drill language
// strikes all servers of one role, so that no healthy one takes their work or shows them up.

#include "sim/drill/parser.hpp"
#include "sim/drill/writer.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/sick_cells.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <set>

namespace hearth::sim::sick {
namespace {

struct Disaster {
  drill::Drill drill;
  std::string name;  ///< Such as phones_edge_process_slow_3, for the third strength or form.
};

// NOLINTNEXTLINE(readability-identifier-naming)
void PrintTo(const Disaster& disaster, std::ostream* out) {
  *out << disaster.name;
}

drill::Drill cluster_for(std::string_view users) {
  return drill::parse_drill(
             fmt::format(R"(drill = "unnoticed"
says = "All servers of a role are sick."
tolerance = "beyond"
topology = {{ regions = ["us", "eu", "ap"], homes = 6, clients = 6 }}
objectives.hold = "1s"
verify.converge_within = "1s"
sim.duration = "90s"
[workload]
{})",
                         users == "phones" ? "browsers_per_s = 4\nscreens = 2"
                                           : "browse_per_s = 4\ncommands_per_s = 1\n"
                                             "streams = { count = 3, rate_mbit = 1 }"),
             "unnoticed.toml")
      .drill;
}

/// The quick run plays every 40th, and those that have found something.
std::vector<Disaster> disasters_to_play() {
  const std::set<std::string> found{"gateways_super_peer_link_latency_2",
                                    "gateways_super_peer_link_loss_2",
                                    "gateways_super_peer_link_reorder_3"};
  std::vector<Disaster> all;
  std::size_t number = 0;
  for (const auto& [users, role] : {std::pair{"gateways", drill::Role::directory},
                                    {"gateways", drill::Role::super_peer},
                                    {"phones", drill::Role::super_peer},
                                    {"phones", drill::Role::edge}}) {
    auto drill = cluster_for(users);
    const Victim victim{
        "", drill::candidates({.names = {}, .role = role, .region = {}}, drill.topology)};
    std::map<std::string, int> seen;
    for (const auto& action : faults_of(victim)) {
      auto name = fmt::format("{}_{}_{}", users, name_of(role), drill::name_of(action));
      std::ranges::replace_if(
          name, [](char each) { return each == '.' || each == '-'; }, '_');
      name += fmt::format("_{}", ++seen[name]);
      drill.method = {{.at = std::chrono::seconds(5), .action = action}};
      if (drill::why_unseen(action, drill.topology).empty() &&
          (++number % suite::sweep(40U, 1U) == 0 || found.contains(name))) {
        all.push_back({drill, name});
      }
    }
  }
  return all;
}

class WholeRole : public ::testing::TestWithParam<Disaster> {};

TEST_P(WholeRole, IsNoticedWithinAMinute) {
  const auto unnoticed = run_drill(GetParam().drill, 1).outcome.unnoticed.value_or(Millis::max());
  EXPECT_LE(unnoticed.count(), drill::unnoticed_max.count())
      << drill::one_line(GetParam().drill.method.front().action);
}

INSTANTIATE_TEST_SUITE_P(Sweep, WholeRole, ::testing::ValuesIn(disasters_to_play()),
                         [](const auto& each) { return each.param.name; });

}  // namespace
}  // namespace hearth::sim::sick
