#include "sim/drill/server_load.hpp"

#include "sim/drill/outcome.hpp"
#include "sim/drill/words.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

ServerLoad higher_load(ServerLoad one, const ServerLoad& other) {
  for (const auto figure : {&ServerLoad::homes, &ServerLoad::clients, &ServerLoad::streams,
                            &ServerLoad::handshakes_per_s, &ServerLoad::refused_handshakes,
                            &ServerLoad::homes_without_standby}) {
    one.*figure = std::max(one.*figure, other.*figure);
  }
  auto& restored = one.standby_restored_after;
  if (restored && other.standby_restored_after) {
    restored = std::max(*restored, *other.standby_restored_after);
  } else {
    restored.reset();
  }
  return one;
}

std::string standby_text(const ServerLoad& load) {
  if (load.homes_without_standby == 0) {
    return "No home lacked a super-peer.";
  }
  const auto& restored = load.standby_restored_after;
  return fmt::format("Up to {} of the homes had too few super-peers, and {}.",
                     load.homes_without_standby,
                     restored ? "all had theirs again within " + spoken(*restored)
                              : std::string("some still did at the end"));
}

}  // namespace

std::string work_text(const WorkSeries& work) {
  WorkSample all;
  WorkSample most;
  for (const auto& second : work.samples) {
    all.offered += second.offered;
    all.useful += second.useful;
    most.offered = std::max(most.offered, second.offered);
    most.useful = std::max(most.useful, second.useful);
  }
  const auto* const edges_or_super_peers = work.role == Role::edge ? "Edges" : "Super-peers";
  return fmt::format(
      "{}: {} of {} calls were useful. The busiest second brought {}, and the best finished {}.",
      work.role == Role::directory ? "Directories" : edges_or_super_peers, all.useful, all.offered,
      most.offered, most.useful);
}

std::vector<std::string> server_load_text(const std::vector<RunOutcome>& runs) {
  std::optional<ServerLoad> most;
  for (const auto& run : runs) {
    if (run.servers) {
      most = higher_load(most.value_or(ServerLoad{}), *run.servers);
    }
  }
  if (!most) {
    return {};
  }
  return {fmt::format("Most at one super-peer: homes {}, clients {}, streams {}.", most->homes,
                      most->clients, most->streams),
          fmt::format("Handshakes: at most {} a second at one server, and {} refused.",
                      most->handshakes_per_s, most->refused_handshakes),
          standby_text(*most)};
}

}  // namespace hearth::drill
