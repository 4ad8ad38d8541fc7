#include "sim/promises/presence_watch.hpp"

#include "actors/directory/directory_machine.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/relay/relay_machine.hpp"

#include <range/v3/algorithm/set_algorithm.hpp>
#include <range/v3/algorithm/sort.hpp>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace hearth::sim {

PresenceWatch::PresenceWatch(World& world) : world_(world), homes_(world.nodes(drill::Role::home)) {
  ranges::sort(homes_, {}, &SimNode::id);
}

void PresenceWatch::begin() {
  wrong_since_.clear();
  longest_.reset();
}

void PresenceWatch::look() {
  const auto truth = true_now();
  known_ = 0;
  for (const auto* node : world_.nodes(drill::Role::directory)) {
    if (const auto* directory = node->machine<directory::DirectoryMachine>()) {
      Attachments shown;
      directory->presence().each_attached([&shown](const NodeId& super_peer, const NodeId& home) {
        // The homes come in order, but the super-peers of one home do not.
        const Attachment next{home, super_peer};
        const auto is_before = [&next](const Attachment& each) { return each < next; };
        shown.insert(std::find_if(shown.rbegin(), shown.rend(), is_before).base(), next);
      });
      look_at(*node, shown, truth);
    }
  }
  wrong_since_ = std::exchange(still_wrong_, {});
}

/// Both ends have to hold it: a super-peer may not have noticed yet that a home is gone.
PresenceWatch::Attachments PresenceWatch::true_now() {
  std::map<NodeId, const relay::RelayMachine*> running;
  for (const auto* node : world_.nodes(drill::Role::super_peer)) {
    if (const auto* super_peer = node->machine<relay::RelayMachine>()) {
      running.emplace(node->id(), super_peer);
    }
  }
  Attachments held;
  for (const auto* node : homes_) {
    const auto* home = node->machine<home::HomeMachine>();
    if (home == nullptr) {
      continue;
    }
    for (const auto& [id, session] : home->attachments()) {
      const auto super_peer = running.find(id);
      if (super_peer != running.end() && super_peer->second->homes().contains(node->id())) {
        held.push_back({node->id(), id});
      }
    }
  }
  return held;
}

void PresenceWatch::look_at(const SimNode& directory, const Attachments& shown,
                            const Attachments& truth) {
  Attachments wrong;
  ranges::set_symmetric_difference(shown, truth, std::back_inserter(wrong));
  known_ += (shown.size() + truth.size() + wrong.size()) / 2;
  longest_ = longest_.value_or(Millis{0});
  const auto now = world_.engine().now();
  for (const auto& about : wrong) {
    if (can_be_told(directory, about)) {
      const Mistake mistake{directory.id(), about.super_peer, about.home};
      const auto known = wrong_since_.find(mistake);
      const auto since = known == wrong_since_.end() ? now : known->second;
      still_wrong_.emplace(mistake, since);
      longest_ = std::max(*longest_, std::chrono::duration_cast<Millis>(now - since));
    }
  }
}

bool PresenceWatch::can_be_told(const SimNode& directory, const Attachment& about) {
  const auto& network = world_.network();
  const auto super_peer = world_.find(about.super_peer)->host();
  return network.is_way_open(world_.find(about.home)->host(), super_peer) &&
         network.is_way_open(super_peer, directory.host());
}

std::optional<double> PresenceWatch::age_p99() const {
  if (known_ == 0) {
    return std::nullopt;
  }
  std::vector<Instant> since;
  for (const auto& [mistake, at] : wrong_since_) {
    since.push_back(at);
  }
  ranges::sort(since);
  const auto older = known_ / 100;  // so many may be older
  if (older >= since.size()) {
    return 0;
  }
  const auto age = std::chrono::duration_cast<Millis>(world_.engine().now() - since[older]);
  return static_cast<double>(age.count());
}

}  // namespace hearth::sim
