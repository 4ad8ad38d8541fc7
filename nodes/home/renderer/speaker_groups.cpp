#include "nodes/home/renderer/speaker_groups.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string_view>
#include <utility>

namespace hearth::renderer {

namespace {

/// A speaker calls itself "Kitchen - Sonos One Media Renderer - RINCON_...".
std::string room_of(const Renderer& speaker) {
  return speaker.name.substr(0, speaker.name.find(" - Sonos"));
}

Renderer group_led_by(Renderer leader, const std::vector<Renderer>& all) {
  std::set<std::string> rooms;
  for (const auto& each : all) {
    if (each.id == leader.id || each.coordinator == leader.id) {
      rooms.insert(room_of(each));
      leader.aliases.insert(leader.aliases.end(),
                            {each.id, each.address, each.name, room_of(each)});
    }
  }
  leader.name = fmt::format("{}", fmt::join(rooms, " + "));
  return leader;
}

}  // namespace

bool may_be_grouped(const Renderer& speaker) {
  return speaker.id.starts_with("RINCON_");
}

std::string coordinator_in(const std::string& track_uri) {
  constexpr std::string_view scheme = "x-rincon:";
  return track_uri.starts_with(scheme) ? track_uri.substr(scheme.size(), 64) + "_MR" : "";
}

std::vector<Renderer> fold_groups(const std::vector<Renderer>& all) {
  std::vector<Renderer> folded;
  for (const auto& each : all) {
    const auto leader = std::ranges::find(all, each.coordinator, &Renderer::id);
    if (leader == all.end() || !leader->coordinator.empty() || each.coordinator.empty()) {
      folded.push_back(may_be_grouped(each) ? group_led_by(each, all) : each);
    }
  }
  return folded;
}

}  // namespace hearth::renderer
