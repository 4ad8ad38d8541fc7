// ManagerMachine: which directory it asks. The nearest, while that can do what is wanted.

#include "actors/client/manager_machine.hpp"
#include "actors/runtime/placement.hpp"

#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <iterator>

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

/// The nearest is back: the others are further off for no reason any more. What was asked while
/// none was connected does not wait for one that stays lost.
ManagerMachine::Effects ManagerMachine::step(const PeerUp& input, Instant now) {
  connected_.insert_or_assign(input.peer.node, input.peer.session);
  if (!directories_.empty() && input.peer.node == directories_.front()) {
    directory_ = 0;
  }
  return step(PeerHealth{input.peer.node, input.peer.session, {}, false}, now);
}

/// What would be asked there now would wait for a connection that may never come.
ManagerMachine::Effects ManagerMachine::step(const PeerDown& input, Instant /*now*/) {
  const auto lost = connected_.find(input.node);
  if (lost != connected_.end() && lost->second == input.session) {
    connected_.erase(lost);
    silent_.insert(input.node);
    if (directory() == input.node) {
      leave(directory_);
    }
  }
  return {};
}

/// What waits for a silent or late directory is sent to another one. That is a retry like any
/// other: events are the same and changes keep their request ids, so neither is applied twice.
ManagerMachine::Effects ManagerMachine::step(const PeerHealth& input, Instant /*now*/) {
  Effects effects;
  if (input.is_late) {
    late_.insert(input.node);
  } else {
    late_.erase(input.node);
  }
  if (!input.is_silent) {
    silent_.erase(input.node);
  } else if (connected_.contains(input.node)) {
    silent_.insert(input.node);
  }
  const auto usable = [this](const NodeId& id) { return is_usable(id); };
  if (std::none_of(directories_.begin(), directories_.end(), usable)) {
    return effects;  // The device's own line may be down, and the answers may still come.
  }
  auto shunned = silent_;
  std::ranges::remove_copy_if(late_, std::inserter(shunned, shunned.end()), usable);
  if (shunned.contains(directory())) {
    leave(directory_);
  }
  for (const auto& node : shunned) {
    for (const auto token : tokens_at(node)) {
      on_answer({token, Error{ErrorCode::timed_out, "the directory is silent"}}, effects);
    }
  }
  return effects;
}

std::vector<std::uint64_t> ManagerMachine::tokens_at(const NodeId& directory) const {
  std::vector<std::uint64_t> tokens;
  if (fetch_token_ != 0 && directory_at(fetch_directory_) == directory) {
    tokens.push_back(fetch_token_);
  }
  for (const auto& waiting : wishes_) {
    if (waiting.token != 0 && directory_at(waiting.directory) == directory) {
      tokens.push_back(waiting.token);
    }
  }
  for (const auto& [token, question] : questions_) {
    if (!question.is_due && directory_at(question.directory) == directory) {
      tokens.push_back(token);
    }
  }
  return tokens;
}

NodeId ManagerMachine::directory_at(std::size_t turn) const {
  return directories_.empty() ? NodeId() : directories_[turn % directories_.size()];
}

std::vector<NodeId> ManagerMachine::directories_in_turn() const {
  auto in_turn = directories_;
  std::rotate(in_turn.begin(), std::find(in_turn.begin(), in_turn.end(), directory()),
              in_turn.end());
  return in_turn;
}

Header ManagerMachine::header() const {
  Header header;
  header.from = {self_.id, name};
  header.to = {directory(), "accounts"};
  return header;
}

bool ManagerMachine::is_usable(const NodeId& directory) const {
  const auto answers = [this](const NodeId& id) {
    return connected_.contains(id) && !silent_.contains(id);
  };
  const auto is_timely = [&](const NodeId& id) { return answers(id) && !late_.contains(id); };
  return std::ranges::any_of(directories_, is_timely) ? is_timely(directory) : answers(directory);
}

void ManagerMachine::prefer_nearest(Instant now) {
  if (directory_ == 0 || directories_.empty() || !is_usable(directories_.front())) {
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
  while (steps <= count && !is_usable(directory_at(directory_ + steps))) {
    ++steps;
  }
  directory_ += steps <= count ? steps : 1;
}

}  // namespace hearth::client
