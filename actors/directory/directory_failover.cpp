// DirectoryMachine: what happens to requests when the leader of their group is lost.

#include "actors/directory/directory_machine.hpp"

#include <algorithm>
#include <utility>

namespace hearth::directory {

namespace {

constexpr Millis watch_period{100};
/// When a directory stops answering, requests wait this long for new Raft leaders. Then those for
/// groups that it still leads are refused, so that clients try the other side of a partition.
constexpr Millis election_wait{1200};
constexpr unsigned handover_looks = 5;

}  // namespace

/// Fails the requests pending at a disconnected directory and marks it as gone. Requests sent later
/// would otherwise wait in the link for a leader that may never come back.
Effects<ToGroup> DirectoryMachine::step(const PeerDown& input, Instant /*now*/) {
  edges_.forget(input.node, input.session);
  agreement_.directory_down(input.node, input.session);
  const auto found = sources_.find(input.node);
  if (found != sources_.end() && found->second.session == input.session) {
    sources_.erase(found);
  }
  Effects<Command> effects;
  const auto session = sessions_.find(input.node);
  if (session == sessions_.end() || session->second != input.session) {
    return effects;
  }
  session->second = 0;
  end_errands([&input](const UnderWay& errand) { return errand.asked == input.node; }, effects);
  return effects;
}

/// Fails the requests pending at a silent directory. They are never resent here, because only the
/// client knows whether that is safe. The client's retry then waits for the new leader.
Effects<ToGroup> DirectoryMachine::step(const PeerHealth& input, Instant /*now*/) {
  Effects<Command> effects;
  agreement_.set_silent(input.node, input.is_silent);
  if (!input.is_silent) {
    silent_.erase(input.node);
  } else if (silent_.insert(input.node).second) {
    ++elections_awaited_;
    effects.timers.push_back({election_timer, election_wait});
    end_errands([&input](const UnderWay& errand) { return errand.asked == input.node; }, effects);
  }
  return effects;
}

/// Fails each request sent to a directory that was not its Raft group's leader at two checks in a
/// row (one check could hit a mere handover). Retries the requests that wait for a leader.
Effects<ToGroup> DirectoryMachine::watch_leaders(std::uint32_t timer) {
  Effects<Command> effects;
  if (timer == election_timer) {
    --elections_awaited_;
  } else {
    is_watching_ = false;
    end_errands(
        [this](UnderWay& errand) {
          const bool is_led = errand.asked == leader_of(errand.last.order.group);
          return std::exchange(errand.is_leaderless, !is_led) && !is_led;
        },
        effects);
  }
  for (auto& errand : std::exchange(parked_, {})) {
    resume(std::move(errand), effects);
  }
  serve_lines(effects);
  watch(effects);
  return effects;
}

void DirectoryMachine::watch(Effects<Command>& effects) {
  const bool has_work = !errands_.empty() || !parked_.empty();
  if (has_work && !std::exchange(is_watching_, true)) {
    effects.timers.push_back({watch_timer, watch_period});
  }
}

template <class IsLost>
void DirectoryMachine::end_errands(const IsLost& is_lost, Effects<Command>& effects) {
  std::vector<std::uint64_t> lost;
  for (auto& [token, errand] : errands_) {
    if (is_lost(errand)) {
      lost.push_back(token);
    }
  }
  for (const auto token : lost) {
    const Error unknown{ErrorCode::outcome_unknown, "the directory that led is gone: ask again"};
    on_answer({token, unknown}, effects);
  }
}

/// Whether a request whose Raft group has no leader may wait for the next check, which it can do
/// `handover_looks` times. If a majority and the last leader answer, leadership is just being
/// transferred, which is quick. A refusal would send the client to a distant directory for 10 s.
bool DirectoryMachine::may_wait_for_handover(UnderWay& errand) const {
  const auto is_missed = [this](const auto& session) {
    return is_gone(session.first) && config_.nodes.find(session.first) != nullptr;
  };
  const auto missed = std::ranges::count_if(sessions_, is_missed);
  const auto last = last_leaders_.find(errand.last.order.group);
  const bool is_with_leader =
      2 * missed <= std::ssize(sessions_) && last != last_leaders_.end() && !is_gone(last->second);
  return !sessions_.empty() && (missed == 0 || is_with_leader) &&
         !is_gone(leader_of(errand.last.order.group)) && ++errand.looks_parked <= handover_looks;
}

bool DirectoryMachine::is_gone(const NodeId& directory) const {
  const auto session = sessions_.find(directory);
  return (session != sessions_.end() && session->second == 0) || silent_.contains(directory);
}

}  // namespace hearth::directory
