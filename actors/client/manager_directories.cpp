// ManagerMachine: which directory it asks. The nearest, while that can do what is wanted.

#include "actors/client/manager_machine.hpp"
#include "actors/runtime/placement.hpp"

#include <range/v3/algorithm/find.hpp>

namespace hearth::client {

namespace {

/// All may have refused for a moment, as while a leader was elected.
constexpr Millis nearest_again_after{10'000};

}  // namespace

ManagerMachine::Effects ManagerMachine::start(Instant /*now*/) {
  Effects effects;
  for (const auto& id : directories_) {
    effects.link.emplace_back(Dial{id});
  }
  return effects;
}

/// Those that are still listed stay, unless the nearest region has only now been found.
ManagerMachine::Effects ManagerMachine::step(const NodesListed& input, Instant /*now*/) {
  Effects effects;
  const auto before = directories_;
  std::erase_if(directories_, [&](const auto& id) {
    return input.nodes.find(id) == nullptr || !input.region.empty();
  });
  for (const auto& id :
       choose_nodes(input.nodes, Role::directory, input.region, self_.id, directories_asked)) {
    const bool is_new = ranges::find(directories_, id) == directories_.end();
    if (is_new && directories_.size() < directories_asked) {
      directories_.push_back(id);
    }
  }
  move_connections(before, directories_, effects.link);
  return effects;
}

/// The nearest is back: the others are further off for no reason any more.
ManagerMachine::Effects ManagerMachine::step(const PeerUp& input, Instant /*now*/) {
  connected_.insert_or_assign(input.peer.node, input.peer.session);
  if (input.peer.role == Role::directory && (input.peer.features & link::feature_service) != 0) {
    serving_avatars_.insert(input.peer.node);
  } else {
    serving_avatars_.erase(input.peer.node);
  }
  if (!directories_.empty() && input.peer.node == directories_.front()) {
    directory_ = 0;
  }
  return {};
}

/// What would be asked there now would wait for a connection that may never come.
ManagerMachine::Effects ManagerMachine::step(const PeerDown& input, Instant /*now*/) {
  const auto lost = connected_.find(input.node);
  if (lost != connected_.end() && lost->second == input.session) {
    connected_.erase(lost);
    serving_avatars_.erase(input.node);
    if (directory() == input.node) {
      leave(directory_);
    }
  }
  return {};
}

NodeId ManagerMachine::directory() const {
  return directories_.empty() ? NodeId() : directories_[directory_ % directories_.size()];
}

void ManagerMachine::prefer_nearest(Instant now) {
  if (directory_ == 0 || directories_.empty() || !connected_.contains(directories_.front())) {
    nearest_at_ = now;
  } else if (now - nearest_at_ >= nearest_again_after) {
    directory_ = 0;
  }
}

void ManagerMachine::leave(std::size_t directory) {
  if (directory != directory_) {
    return;  // Once for all that wait for it, or they would go round to it again.
  }
  refusals_ = 0;
  const auto count = directories_.size();
  std::size_t steps = 1;
  while (steps <= count && !connected_.contains(directories_[(directory_ + steps) % count])) {
    ++steps;
  }
  directory_ += steps <= count ? steps : 1;
}

}  // namespace hearth::client
