#include "sim/world/route.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr auto within_region = 500us;
constexpr double access_bytes_per_ns = 0.0125;  // 100 Mbit/s to and from a host behind NAT.
constexpr std::size_t packet_bytes = 1448;
constexpr std::chrono::nanoseconds retransmission_min = 200ms;
constexpr int retransmissions_max = 6;

std::chrono::nanoseconds part_of(std::chrono::nanoseconds whole, Random& random) {
  return std::chrono::nanoseconds(
      random.below(static_cast<std::uint64_t>(std::max<std::int64_t>(whole.count(), 0)) + 1));
}

/// Only packets that are lost are sent again, all of one round at once: the number of rounds is the
/// largest of `packets` geometric draws. On a busy connection the next packet's acknowledgement
/// shows each loss, also that of a retransmission (RACK, RFC 8985). A quiet one waits for a timer
/// that doubles.
std::chrono::nanoseconds retransmissions(const Way& way, std::size_t packets, Random& random,
                                         std::chrono::nanoseconds pause) {
  std::chrono::nanoseconds time{};
  const auto round_trip = 2 * way.latency + way.jitter;
  const bool is_busy = pause < round_trip;
  auto wait = is_busy ? round_trip * 9 / 8 + pause : std::max(retransmission_min, 2 * way.latency);
  double reached = 1;  // The chance that so many rounds are needed.
  for (int round = 1; way.loss > 0 && round <= retransmissions_max; ++round) {
    const auto all_came = std::pow(1 - std::pow(way.loss, round), static_cast<double>(packets));
    if (!random.chance((1 - all_came) / reached)) {
      break;
    }
    reached = 1 - all_came;
    time += wait;
    wait *= is_busy ? 1 : 2;
  }
  return time;
}

}  // namespace

void Routes::add_host(HostId host, const std::string& region, bool behind_nat) {
  places_.resize(std::max(places_.size(), static_cast<std::size_t>(host) + 1));
  places_[static_cast<std::size_t>(host)] = {region, behind_nat};
}

const std::string& Routes::region_of(HostId host) const {
  return place(host).region;
}

void Routes::join_lan(HostId host, std::uint32_t lan) {
  places_[static_cast<std::size_t>(host)].lan = lan;
  ++version_;
}

WayFaultId Routes::add(WayFault fault) {
  ++version_;
  faults_.emplace(++fault_last_, std::move(fault));
  return fault_last_;
}

void Routes::remove(WayFaultId fault) {
  ++version_;
  faults_.erase(fault);
}

Way Routes::way(HostId from, HostId to) const {
  const auto& here = place(from);
  const auto& there = place(to);
  Way way;
  const bool is_local = here.lan != 0 && here.lan == there.lan;
  way.blocked = here.lan != 0 && there.lan != 0 && !is_local;
  way.latency = within_region;
  if (!is_local && here.region != there.region) {
    way.latency = topology_.distance(here.region, there.region);
  }
  for (const auto& end : {here, there}) {
    if (end.behind_nat && !is_local) {
      way.latency += drill::to_households;
      way.jitter = 2ms;
      way.bytes_per_ns = access_bytes_per_ns;
    }
  }
  way.tail_delay = 10 * (way.latency + way.jitter);
  for (const auto& [id, fault] : faults_) {
    if (fault.from(from) && fault.to(to)) {
      fault.change(way);
    }
  }
  return way;
}

std::chrono::nanoseconds travel_time(const Way& way, std::size_t bytes, Random& random,
                                     std::chrono::nanoseconds pause) {
  auto time = way.latency + part_of(way.jitter, random);
  if (random.chance(way.tail)) {
    time += way.tail_delay;
  }
  if (way.reordered > 0 && random.chance(way.reordered)) {
    time += part_of(way.reordering, random);
  }
  return time + retransmissions(way, 1 + bytes / packet_bytes, random, pause);
}

}  // namespace hearth::sim
