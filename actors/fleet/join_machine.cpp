#include "actors/fleet/join_machine.hpp"

#include "actors/fleet/fleet_machine.hpp"
#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/edge_permit.hpp"

#include <algorithm>
#include <utility>

namespace hearth::fleet {
namespace {

constexpr Millis answer_budget{3000};

/// Ranks errors by how informative they are. Those that follow an accepted token rank highest.
int weight_of(ErrorCode code) {
  switch (code) {
    case ErrorCode::wrong_role:
    case ErrorCode::already_exists:
    case ErrorCode::limit_reached:
    case ErrorCode::value_invalid:
    case ErrorCode::sequence_moved: return 3;
    case ErrorCode::not_allowed: return 2;
    case ErrorCode::actor_unknown: return 1;
    default: return 0;
  }
}

}  // namespace

JoinMachine::JoinMachine(Config config) : config_(std::move(config)) {
  for (const auto& node : config_.nodes.nodes) {
    if (node.role == Role::directory) {
      untried_.push_back({node.id()});
    }
  }
  std::sort(untried_.begin(), untried_.end(),
            [](const auto& one, const auto& other) { return one.id < other.id; });
}

JoinMachine::Effects JoinMachine::start(Instant now) {
  began_ = now;
  Effects out;
  for (const auto& directory : untried_) {
    out.link.emplace_back(Dial{directory.id});
  }
  out.timers = {{1, turn}, {2, patience}};
  return out;
}

JoinMachine::Effects JoinMachine::step(const PeerUp& up, Instant now) {
  const auto directory = std::find_if(untried_.begin(), untried_.end(),
                                      [&up](const auto& each) { return each.id == up.peer.node; });
  if (directory == untried_.end()) {
    return {};
  }
  directory->is_up = true;
  return advance(now);
}

JoinMachine::Effects JoinMachine::step(const TimerFired& /*fired*/, Instant now) {
  return advance(now);
}

JoinMachine::Effects JoinMachine::step(const Answered& answer, Instant now) {
  is_asking_ = false;
  auto joined = verified(answer.answer);
  if (!joined) {
    note(joined.error());
    return advance(now);
  }
  is_done_ = true;
  Effects out;
  out.commands.push_back(std::move(joined));
  return out;
}

JoinMachine::Effects JoinMachine::advance(Instant now) {
  Effects out;
  if (is_asking_ || is_done_) {
    return out;
  }
  const auto next =
      std::find_if(untried_.begin(), untried_.end(), [](const auto& each) { return each.is_up; });
  if (next != untried_.end() && (next == untried_.begin() || now - began_ >= turn)) {
    Header header;
    header.from = {config_.self, name};
    header.to = {next->id, FleetMachine::name};
    out.asks.push_back({.token = 1,
                        .to = next->id,
                        .budget = answer_budget,
                        .envelope = pack(header, config_.request)});
    untried_.erase(next);
    is_asking_ = true;
  } else if (untried_.empty() || now - began_ >= patience) {
    is_done_ = true;
    out.commands.emplace_back(failure_);
  }
  return out;
}

Result<Joined> JoinMachine::verified(const Result<Envelope>& answer) const {
  HEARTH_TRY_VALUE(envelope, answer);
  HEARTH_TRY_VALUE(changed, unpack<FleetChanged>(envelope));
  HEARTH_TRY_VALUE(list, seal::verify_node_list(changed.signed_list, config_.roots, WallTime{}));
  if (list.version() < config_.nodes.version()) {
    return Error{ErrorCode::sequence_moved, "the directory has an older node list"};
  }
  const auto& request = config_.request;
  const auto member = seal::node_id_of(request.keys.signing);
  const bool is_listed = list.find(member) != nullptr;
  const bool is_granted = request.action == Action::permit_edge
                              ? seal::verify_edge_permit(changed.permit, member, list).ok()
                              : is_listed == (request.action == Action::add_super_peer);
  if (!is_granted) {
    return Error{ErrorCode::message_malformed, "the directory's answer lacks the change"};
  }
  return Joined{std::move(changed.signed_list), std::move(list), std::move(changed.permit)};
}

void JoinMachine::note(const Error& error) {
  if (weight_of(error.code) > weight_of(failure_.code)) {
    failure_ = error;
  }
}

}  // namespace hearth::fleet
