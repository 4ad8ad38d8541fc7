#include "nodes/common/health/connection_tracking.hpp"

#include "nodes/common/health/server_room.hpp"

#include <cstdint>
#include <fmt/format.h>
#include <fstream>

namespace hearth::cli {
namespace {

/// Linux's default above 4 GB of memory. It holds the homes of docs/operating/capacity.md.
constexpr std::size_t conntrack_enough = 262'144;

constexpr const char* conntrack_remedy =
    "raise it with `sudo sysctl net.netfilter.nf_conntrack_max=1048576`, keep that in "
    "/etc/sysctl.d, and restart the server";

/// Zero if the kernel has no such setting.
std::size_t netfilter_number(const std::filesystem::path& root, const char* name) {
  std::size_t number = 0;
  std::ifstream(root / "proc/sys/net/netfilter" / name) >> number;
  return number;
}

}  // namespace

std::size_t conntrack_limit(const std::filesystem::path& root) {
  const auto limit = netfilter_number(root, "nf_conntrack_max");
  return limit == 0 ? SIZE_MAX : limit;  // To the kernel, too, zero means no limit.
}

std::optional<std::string> conntrack_advice(const std::filesystem::path& root) {
  const auto limit = conntrack_limit(root);
  const auto homes = room_within(SIZE_MAX, memory_limit(root), limit).homes;
  const auto possible = room_within(SIZE_MAX, memory_limit(root)).homes;
  if (limit >= conntrack_enough || homes >= possible) {
    return std::nullopt;
  }
  return fmt::format("nf_conntrack_max is {}, so a super-peer here takes at most {} homes: {}",
                     limit, homes, conntrack_remedy);
}

HealthChecks ConnectionTracking::checks() const {
  const auto limit = conntrack_limit(root_);
  HealthCheck check{"conntrack"};
  if (sessions_ > limit / 4 * 3) {
    check.problems.push_back(
        fmt::format("nf_conntrack_max is {}, which is too low for this server's {} sessions: {}",
                    limit, sessions_, conntrack_remedy));
  } else if (netfilter_number(root_, "nf_conntrack_count") > limit / 3) {
    check.problems.push_back(fmt::format(
        "nf_conntrack_max is {}, and over a third of that is in use: {}", limit, conntrack_remedy));
  }
  return {std::move(check)};
}

}  // namespace hearth::cli
