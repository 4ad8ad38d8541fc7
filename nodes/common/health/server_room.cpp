#include "nodes/common/health/server_room.hpp"

#include "actors/link/link_limits.hpp"
#include "nodes/common/health/connection_tracking.hpp"
#include "nodes/common/support/program/descriptors.hpp"

#include <algorithm>
#include <fstream>
#include <string>
#include <unistd.h>

namespace hearth::cli {
namespace {

/// In the process and in the kernel together. See docs/operating/capacity.md.
constexpr std::uint64_t bytes_per_session = 8000;

/// Room for half a second of handshakes, or newcomers would push each one out before it ends. After
/// a restart, each home calls every 3.75 s, and at most 3,000 are let in each second.
std::size_t strangers_beside(std::size_t homes, std::size_t descriptors_spare) {
  return std::max(std::min<std::size_t>({homes * 2 / 15, 1500, descriptors_spare}),
                  link::LinkLimits().strangers);
}

}  // namespace

ServerRoom room_within(std::size_t descriptors, std::uint64_t memory_bytes, std::size_t tracked) {
  const auto most = std::min<std::uint64_t>(
      {memory_bytes / 3 / bytes_per_session, ServerRoom::sessions_max, tracked / 2});
  const auto half = descriptors / 2;
  const auto homes = std::min(most / 4 * 3, descriptors / 8 * 3);
  const auto strangers = std::min(strangers_beside(homes, half), half / 4);
  return {homes, std::min(most, half - strangers), strangers, half};
}

ServerRoom room_here() {
  return room_within(descriptor_limit(), memory_limit(), conntrack_limit());
}

ServerRoom room_for_homes(std::size_t homes, std::size_t descriptors) {
  const auto least = homes + homes / 128 + 32;
  const auto taken = std::min(least + ServerRoom::other_descriptors_min, descriptors);
  const auto strangers = strangers_beside(homes, descriptors - taken);
  const auto link = std::max(descriptors / 2, least + strangers);
  return {homes, std::min(link - strangers, homes / 3 * 4 + 1024), strangers, link};
}

std::size_t browsers_within(std::size_t descriptors, std::uint64_t memory_bytes,
                            std::size_t tracked) {
  constexpr std::uint64_t bytes_per_browser = 64U << 10U;
  const auto fitting = std::min<std::uint64_t>(memory_bytes / bytes_per_browser, tracked / 8);
  return std::min<std::uint64_t>(std::max<std::uint64_t>(fitting, 8192), descriptors / 3);
}

std::uint64_t memory_limit(const std::filesystem::path& root) {
  auto limit = static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES)) *
               static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  const auto lower_to = [&limit](const std::filesystem::path& file) {
    if (std::uint64_t bytes = 0; std::ifstream(file) >> bytes) {  // "max" is no number.
      limit = std::min(limit, bytes);
    }
  };
  auto folder = root / "sys/fs/cgroup";
  lower_to(folder / "memory/memory.limit_in_bytes");
  lower_to(folder / "memory.max");
  std::ifstream groups(root / "proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    for (const auto& name : std::filesystem::path(line.starts_with("0::/") ? line.substr(4) : "")) {
      folder /= name;
      lower_to(folder / "memory.max");
    }
  }
  return limit;
}

}  // namespace hearth::cli
