#include "sim/swarm/swarm.hpp"

#include "sim/drill/atlas.hpp"
#include "sim/drill/findings.hpp"
#include "sim/random.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view name_prefix = "swarm-";

/// Small worlds: a bug that needs many nodes is rare, and many small runs try more than a large
/// one.
drill::Topology draw_topology(Random& random) {
  constexpr std::string_view regions[] = {"eu", "us", "ap"};
  drill::Topology topology;
  const auto count = random.between(1, std::size(regions));
  topology.regions.assign(std::begin(regions),
                          std::begin(regions) + static_cast<std::ptrdiff_t>(count));
  topology.directories_per_region = static_cast<std::uint32_t>(random.between(1, 2));
  topology.super_peers_per_region = static_cast<std::uint32_t>(random.between(1, 2));
  const bool has_neighbours = random.chance(0.85);
  topology.homes = static_cast<std::uint32_t>(random.between(has_neighbours ? 2 : 1, 4));
  topology.clients = static_cast<std::uint32_t>(random.between(has_neighbours ? 3 : 1, 6));
  topology.rocks_homes = static_cast<std::uint32_t>(random.below(2));
  return topology;
}

/// Each kind of work is sometimes absent: what it hides then shows.
drill::Workload draw_workload(Random& random) {
  const auto rate = [&random](std::uint64_t most) {
    return random.chance(0.2) ? 0.0 : static_cast<double>(random.between(1, most * 4)) / 4;
  };
  drill::Workload workload;
  workload.streams = static_cast<std::uint32_t>(random.below(6));
  workload.rate_mbit = static_cast<double>(random.between(1, 8)) / 4;
  workload.browse_per_s = rate(5);
  workload.commands_per_s = rate(5);
  workload.rescans_per_s = rate(1);
  workload.profile_changes_per_s = rate(3);
  const auto mostly = [&random](std::uint64_t least, std::uint64_t most) {
    return static_cast<std::uint32_t>(random.chance(0.1) ? 0 : random.between(least, most));
  };
  workload.share_changes_per_s = mostly(4, 10);
  workload.grant_changes_per_s = mostly(6, 16);
  workload.films = mostly(4, 8);
  workload.visits = mostly(1, 2);
  workload.browsers_per_s = random.chance(0.3) ? rate(2) : 0;
  return workload;
}

/// One command a round trip over an ocean: with more, nothing but the queue would be seen.
void fit_to_narrow_links(drill::Workload& workload) {
  workload.commands_per_s = std::min(workload.commands_per_s, 2.0);
  workload.profile_changes_per_s = std::min(workload.profile_changes_per_s, 0.5);
  workload.share_changes_per_s = std::min(workload.share_changes_per_s, 4.0);
  workload.visits = std::min(workload.visits, 1U);
}

/// The world's seed then decides on the names of the folders, and on who lives with whom.
void draw_world(Random random, drill::Drill& drill) {
  const auto most = std::min(drill.topology.homes, drill.topology.clients);
  drill.sim.households = static_cast<std::uint32_t>(random.between(std::min(most, 2U), most));
  drill.sim.folders = static_cast<std::uint32_t>(random.chance(0.1) ? 0 : random.between(3, 9));
  if (random.chance(0.4)) {
    drill.sim.node_list_lease = std::chrono::seconds(random.between(20, 60));
  }
}

void draw_limits(Random& random, drill::SimSettings& sim) {
  if (random.chance(0.5)) {
    sim.link_credit = static_cast<std::uint32_t>(random.between(1, 3));
  }
  if (random.chance(0.3)) {
    sim.link_queue = static_cast<std::uint32_t>(random.between(4, 32));
  }
  if (random.chance(0.3)) {
    // A page of everything must fit.
    sim.link_backlog = static_cast<std::uint32_t>(random.between(32, 128)) << 10U;
  }
  if (random.chance(0.3)) {
    sim.link_strangers = static_cast<std::uint32_t>(random.between(2, 6));
  }
  if (random.chance(0.5)) {
    sim.accounts_held = static_cast<std::uint32_t>(random.between(1, 2));
  }
  if (random.chance(0.5)) {
    sim.snapshot_after = static_cast<std::uint32_t>(random.between(2, 40));
  }
}

/// Homes and clients send each other nothing but direct streams, so a partition between them cuts
/// just those.
void draw_direct_paths(Random random, Millis horizon, drill::Drill& drill) {
  if (random.chance(0.5)) {
    return;
  }
  drill.sim.lans = static_cast<std::uint32_t>(random.between(1, 3));
  drill::LinkChoice links;
  links.from.role = drill::Role::client;
  links.to.role = drill::Role::home;
  const auto end = static_cast<std::uint64_t>(horizon.count());
  for (auto cuts = random.below(3); cuts > 0; --cuts) {
    const auto begin = random.between(1000, end - 1000);
    drill::Fault cut;
    cut.at = Millis(begin);
    cut.lasts = Millis(random.between(500, end - begin));
    cut.action = drill::PartitionLinks{links};
    drill.method.insert(std::ranges::upper_bound(drill.method, cut.at, {}, &drill::Fault::at), cut);
  }
}

/// Few nodes are a herd too, for a server that takes a tenth of a second or more for each.
void draw_overload(Random random, Millis horizon, drill::Drill& drill) {
  if (random.chance(0.75)) {
    return;
  }
  constexpr std::array servers{drill::Role::directory, drill::Role::super_peer, drill::Role::edge};
  const auto end = static_cast<std::uint64_t>(horizon.count());
  drill::NodeChoice slowed;
  slowed.role = servers.at(random.below(drill.topology.edges_per_region > 0 ? 3 : 2));
  drill::Fault slow;
  slow.at = Millis(random.below(end / 2));
  slow.lasts = Millis(random.between(end / 4, end / 2));
  slow.action = drill::SlowProcess{slowed, static_cast<double>(random.between(150, 600))};
  const auto insert = [&method = drill.method](const drill::Fault& fault) {
    method.insert(std::ranges::upper_bound(method, fault.at, {}, &drill::Fault::at), fault);
  };
  insert(slow);
  for (const auto role : {drill::Role::home, drill::Role::client}) {
    drill::NodeChoice callers;
    callers.role = role;
    drill::Fault herd;
    herd.at = slow.at;
    herd.action = drill::ReconnectHerd{callers};
    insert(herd);
  }
}

/// A server is late, or an edge cannot find homes, for long enough that the others act on it.
void draw_grey_failure(Random random, Millis horizon, drill::Drill& drill) {
  if (random.chance(0.75)) {
    return;
  }
  constexpr std::array servers{"/directory/1", "/super-peer/1", "/edge/1"};
  const auto kind = random.below(drill.topology.edges_per_region > 0 ? 3 : 2);
  drill::LinkChoice links;
  links.from.names = {drill.topology.regions.front() + servers.at(kind)};
  drill::Fault fault;
  fault.at = Millis(random.below(1000));
  fault.lasts = horizon - fault.at;
  if (kind == 2) {
    links.to.role = drill::Role::directory;
    fault.action = drill::PartitionLinks{links};
  } else {
    fault.action = drill::DelayLinks{links, Millis(random.between(150, 500))};
  }
  drill.method.insert(std::ranges::upper_bound(drill.method, fault.at, {}, &drill::Fault::at),
                      fault);
}

/// What a run is about, besides its short faults.
enum class Theme : std::uint8_t {
  revocation,
  closing,
  no_directories,
  isolated_homes,
  lonely_directory,
  quota,
  leap
};

Theme draw_theme(Random random) {
  constexpr std::array themes{Theme::revocation,     Theme::revocation,     Theme::closing,
                              Theme::closing,        Theme::no_directories, Theme::no_directories,
                              Theme::isolated_homes, Theme::isolated_homes, Theme::lonely_directory,
                              Theme::quota,          Theme::leap,           Theme::leap};
  return themes.at(random.below(themes.size()));
}

/// The partition outlasts the deadlines of P3. The short faults stay if they end by themselves, and
/// are within the promises together with it.
void add_long_partition(drill::NodeChoice from, Millis begins, drill::Drill& drill) {
  constexpr Millis lasts{85'000};
  drill::Fault partition;
  partition.at = begins;
  partition.lasts = lasts;
  drill::LinkChoice links;
  links.from = std::move(from);
  links.to.role = drill::Role::directory;
  partition.action = drill::PartitionLinks{links};
  auto heal = drill.method.back();
  heal.at = begins + lasts;
  std::erase_if(drill.method, [](const auto& fault) { return fault.lasts == Millis{0}; });
  drill.method.insert(drill.method.end(), {partition, heal});
  std::ranges::stable_sort(drill.method, {}, &drill::Fault::at);
  if (!drill::excesses(drill.topology, drill.method, {}).empty()) {
    drill.method = {partition, heal};
  }
}

/// Past the life of an invitation, or of an idle login. Only a delegated list lasts for that long.
void add_leap(Random& random, drill::Drill& drill) {
  const bool is_long = random.chance(0.5);
  auto heal = drill.method.back();
  drill::Fault leap;
  leap.at = heal.at + 15s;
  leap.action = drill::LeapInTime{is_long ? Millis(std::chrono::days(181)) : Millis(12min)};
  heal.at = leap.at + 1s;
  drill.method.insert(drill.method.end(), {leap, heal});
  drill.sim.duration = heal.at + 50s;
  if (is_long) {
    drill.sim.node_list_lease = std::chrono::days(30);
  }
}

/// Most runs go on for longer than a revocation, a ticket or a small limit may last.
void draw_ending(Random random, Theme theme, Millis horizon, drill::Drill& drill) {
  constexpr Millis revocation_bound{60'000};
  const auto past_the_bound = horizon + revocation_bound + drill.verify.converge_within;
  drill::NodeChoice cut_off;
  switch (theme) {
    case Theme::revocation:
      drill.workload.revocations = static_cast<std::uint32_t>(random.between(1, 2));
      drill.workload.visits = random.chance(0.5) ? 0 : drill.workload.visits;
      drill.sim.duration = past_the_bound + 15s;
      break;
    case Theme::closing:
      drill.workload.closings = 1;
      drill.sim.duration = past_the_bound;
      break;
    case Theme::no_directories:
      drill.verify.without_directories = 60s;
      drill.sim.duration = horizon + 30s;
      break;
    case Theme::isolated_homes:
      drill.workload.revocations = static_cast<std::uint32_t>(random.below(2));
      drill.sim.offline_grace = std::chrono::seconds(random.between(40, 55));
      cut_off.role = drill::Role::home;
      add_long_partition(cut_off, Millis(random.between(10'000, 25'000)), drill);
      break;
    case Theme::lonely_directory:
      drill.workload.revocations = 1;
      drill.workload.visits = 0;  // A visiting device would tell the home of the revocation.
      cut_off.names = {drill.topology.regions.front() + "/directory/1"};
      add_long_partition(cut_off, Millis(random.below(3000)), drill);
      break;
    case Theme::quota:
      drill.sim.quota_bytes = static_cast<std::uint32_t>(random.between(1, 8)) << 20U;
      drill.workload.streams = std::max(drill.workload.streams, 3U);
      drill.sim.duration = past_the_bound + 15s;
      break;
    case Theme::leap: add_leap(random, drill); break;
  }
}

}  // namespace

drill::Drill draw_swarm(std::uint64_t seed) {
  const Random all(seed);
  auto shape = all.fork("swarm shape");
  auto work = all.fork("swarm work");
  auto faults = all.fork("swarm faults");
  drill::Drill drill;
  drill.name = swarm_name(seed);
  drill.says = fmt::format("What seed {} of the swarm draws.", seed);
  drill.topology = draw_topology(shape);
  const auto theme = draw_theme(all.fork("swarm theme"));
  if (theme == Theme::lonely_directory) {
    drill.topology.regions = {"eu", "us", "ap"};
    drill.topology.directories_per_region = 1;
  }
  draw_world(all.fork("swarm world"), drill);
  draw_limits(shape, drill.sim);
  drill.workload = draw_workload(work);
  drill.topology.edges_per_region = drill.workload.browsers_per_s > 0 ? 1 : 0;
  if (drill.sim.link_credit > 0) {
    fit_to_narrow_links(drill.workload);
  }
  drill::DrawOptions options;
  options.horizon = Millis(static_cast<std::int64_t>(faults.between(5, 20)) * 1000);
  options.intensity = static_cast<double>(faults.below(9)) / 8;
  drill.method = drill::draw_faults([&faults](std::uint64_t end) { return faults.below(end); },
                                    drill.topology, options);
  draw_direct_paths(all.fork("swarm paths"), options.horizon, drill);
  draw_overload(all.fork("swarm overload"), options.horizon, drill);
  draw_grey_failure(all.fork("swarm grey failure"), options.horizon, drill);
  drill.objectives.rpo_events = 0;
  drill.objectives.unnoticed = drill::unnoticed_max;
  drill.objectives.hold = 1s;
  drill.verify.converge_within = 5s;
  drill.sim.seeds = 1;
  drill.sim.log_room = 1;
  drill.sim.mishap = true;
  draw_ending(all.fork("swarm ending"), theme, options.horizon, drill);
  return drill;
}

std::string swarm_name(std::uint64_t seed) {
  return fmt::format("{}{}", name_prefix, seed);
}

std::optional<std::uint64_t> swarm_seed(std::string_view name) {
  if (!name.starts_with(name_prefix)) {
    return std::nullopt;
  }
  name.remove_prefix(name_prefix.size());
  std::uint64_t seed = 0;
  const auto [end, failure] = std::from_chars(name.data(), name.data() + name.size(), seed);
  const bool whole = failure == std::errc{} && end == name.data() + name.size();
  return whole && seed > 0 ? std::optional(seed) : std::nullopt;
}

}  // namespace hearth::sim
