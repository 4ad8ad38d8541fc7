#include "sim/run/world_options.hpp"

#include "sim/run/scale.hpp"
#include "sim/run/support_trial.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::sim {
namespace {

/// The others of the link follow its backlog as they do in a deployed node.
void set_backlog(std::size_t bytes, link::LinkLimits& link) {
  const link::LinkLimits deployed;
  const auto scaled = [&](std::size_t limit) {
    return std::max<std::size_t>(limit * bytes / deployed.backlog_high, 1);
  };
  link.backlog_high = bytes;
  link.backlog_low = scaled(deployed.backlog_low);
  link.backlog_max = scaled(deployed.backlog_max);
  link.unsent_max = scaled(deployed.unsent_max);
  link.tunnel_window = scaled(deployed.tunnel_window);
}

void set_limits(const drill::SimSettings& sim, NodeLimits& limits) {
  constexpr Millis year = std::chrono::hours(24 * 365);
  const auto is_without = [&sim](std::string_view mechanism) {
    return std::count(sim.without.begin(), sim.without.end(), mechanism) > 0;
  };
  if (is_without(drill::mechanism::spare_connections)) {
    limits.link.spare_round_trip = year;
  }
  if (is_without(drill::mechanism::link_probes)) {
    limits.link.probe_period = year;
    limits.link.client_patience = year;
    limits.link.directory_patience = year;
  }
  if (is_without(drill::mechanism::shedding)) {
    limits.link.hellos_at_once = limits.link.strangers;
    limits.link.hello_wait = year;
    limits.edge_accept_lag = year;
  }
  if (sim.link_credit > 0) {
    limits.link.requests_in_flight = sim.link_credit;
  }
  if (sim.link_queue > 0) {
    limits.link.requests_queued = sim.link_queue;
  }
  if (sim.link_backlog > 0) {
    set_backlog(sim.link_backlog, limits.link);
  }
  if (sim.link_strangers > 0) {
    limits.link.strangers = sim.link_strangers;
    limits.link.strangers_per_source = std::max(sim.link_strangers / 2, 1U);
  }
  if (sim.accounts_held > 0) {
    limits.directory.accounts_held = sim.accounts_held;
  }
  if (sim.snapshot_after > 0) {
    limits.relay.snapshot_after = sim.snapshot_after;
    limits.library.snapshot_after = sim.snapshot_after;
    limits.directory.group.entries_kept = sim.snapshot_after;
  }
  if (sim.bills > 0) {
    limits.relay.bills = sim.bills;
  }
  if (sim.relay_homes > 0) {
    limits.relay.homes = sim.relay_homes;
  }
  if (sim.offline_grace.count() > 0) {
    limits.offline_grace = sim.offline_grace;
  }
  limits.directory.erasure_wait = erasure_wait;
  limits.quota_bytes = sim.quota_bytes;
  limits.shares.per_account = static_cast<std::uint64_t>(sim.account_mbit * 125'000);
}

}  // namespace

WorldOptions options_of(const drill::Drill& drill, std::uint64_t seed,
                        const drill::Profile& profile) {
  WorldOptions options;
  options.seed = seed;
  options.profile = profile;
  options.topology = drill.topology;
  const auto& off = drill.sim.without;
  if (std::find(off.begin(), off.end(), drill::mechanism::node_list_renewal) == off.end()) {
    options.list_lease = drill.sim.node_list_lease;
  }
  options.bytes_per_file = static_cast<std::uint64_t>(std::max(drill.workload.rate_mbit, 0.1) *
                                                      125'000 * Media::seconds_per_file);
  options.folders = drill.sim.folders;
  options.households = drill.sim.households;
  options.dormant_homes = drill.sim.dormant_homes;
  options.lans = drill.sim.lans;
  set_limits(drill.sim, options.limits);
  scale_limits(drill, options.limits);
  if (!drill.sim.without.empty()) {
    options.real_seal = false;  // The checks of libsodium cannot be switched off.
  }
  return options;
}

}  // namespace hearth::sim
