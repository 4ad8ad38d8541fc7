#include "actors/fleet/fleet_machine.hpp"

#include "actors/fleet/list_changes.hpp"
#include "actors/link/link_self.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/edge_permit.hpp"
#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"

#include <algorithm>
#include <utility>

namespace hearth::fleet {
namespace {

constexpr Timer absence_tick{1, Millis{1000}};

/// Returns the signed node list without the attached history of root key changes, which a joining
/// server has already downloaded.
Bytes list_for_member(BytesView signed_list) {
  const auto plain = seal::split_root_changes(signed_list).list;
  return {plain.begin(), plain.end()};
}

}  // namespace

FleetMachine::FleetMachine(Config config) : config_(std::move(config)) {}

FleetMachine::Effects FleetMachine::start(Instant /*now*/) {
  adopt(config_.signed_list());
  if (const auto& owed = config_.owed) {
    const bool is_same_list = owed->serial == list_.serial;
    for (const auto& id :
         is_same_list ? std::vector(owed->members.begin(), owed->members.end()) : members_) {
      unproven_.try_emplace(id);
    }
  }
  Effects out;
  out.timers.push_back(absence_tick);
  return with_owed(std::move(out));
}

FleetMachine::Effects FleetMachine::with_owed(Effects out) {
  OwedProofs owed{list_.serial};
  for (const auto& [id, duty] : unproven_) {
    owed.members.insert(id);
  }
  if (config_.owed != owed) {
    config_.owed = owed;
    out.commands.push_back({Outcome::proofs_changed, {}, {}, std::move(owed)});
  }
  return out;
}

FleetMachine::Effects FleetMachine::step(const AcceptedTokens& tokens, Instant /*now*/) {
  config_.tokens = tokens;
  return {};
}

FleetMachine::Effects FleetMachine::step(const NodesListed& /*listed*/, Instant /*now*/) {
  adopt(config_.signed_list());
  return with_owed({});
}

/// Adopts a signed node list if it is valid and newer: the network layer's copy may lag ours.
void FleetMachine::adopt(Bytes signed_list) {
  auto list = seal::verify_node_list(signed_list, config_.roots, WallTime{});
  if (list && seal::outranks(signed_list, list.value().version(), signed_list_, list_.version())) {
    if (list.value().serial != list_.serial) {
      for (const auto& id : members_) {
        unproven_[id].ticks_unlisted = 0;
      }
    }
    list_ = std::move(list.value());
    signed_list_ = std::move(signed_list);
    root_list_ = seal::root_list_of(signed_list_);
    members_ = members_of(list_, root_list_);
  }
}

FleetMachine::Effects FleetMachine::step(const PeerUp& up, Instant /*now*/) {
  if (link::is_listed(up.peer.role)) {
    servers_[up.peer.node] = {up.peer.role, up.peer.session};
    absent_since_.erase(up.peer.node);
  }
  return {};
}

FleetMachine::Effects FleetMachine::step(const PeerDown& down, Instant /*now*/) {
  const auto server = servers_.find(down.node);
  if (server != servers_.end() && server->second.session == down.session) {
    servers_.erase(server);
  }
  return {};
}

FleetMachine::Effects FleetMachine::step(const Delivered& request, Instant /*now*/) {
  Effects out;
  const auto header = header_of(request.envelope);
  if (!request.reply_to || !header) {
    return out;
  }
  const auto done = decide(request.envelope, request.from, out);
  if (done) {
    out.replies.push_back({*request.reply_to, pack(answer_header(header.value()), done.value())});
  } else {
    out.replies.push_back({*request.reply_to, done.error()});
    out.commands.push_back({Outcome::refused});
  }
  return with_owed(std::move(out));
}

/// Leaving needs only the member's key, because its join token may have been replaced since.
bool FleetMachine::is_proven(const ChangeFleet& change, const NodeId& client) const {
  const auto& keys = config_.tokens.keys;
  const bool has_token = std::any_of(keys.begin(), keys.end(), [&](const auto& key) {
    return seal::verify_token(key, client, change.token_proof);
  });
  return (has_token || change.action == Action::remove_super_peer) &&
         seal::verify_member(change.keys.signing, client, change.key_proof);
}

Result<FleetChanged> FleetMachine::decide(const Envelope& request, const NodeId& client,
                                          Effects& out) {
  HEARTH_TRY_VALUE(change, unpack<ChangeFleet>(request));
  if (!is_proven(change, client)) {
    return Error{ErrorCode::not_allowed, "the join token or the member's key is not proven"};
  }
  const auto id = seal::node_id_of(change.keys.signing);
  if (change.action == Action::permit_edge) {
    if (!edge::is_domain(change.service.domain) || change.service.port == 0) {
      return Error{ErrorCode::value_invalid, "an edge needs a domain and a port"};
    }
    out.commands.push_back({Outcome::permitted, {id}});
    return FleetChanged{list_for_member(signed_list_),
                        seal::sign_edge_permit(id, change.service, config_.self)};
  }
  const seal::ListedNode member{change.keys, Role::super_peer, change.region, change.control,
                                change.data};
  const auto is_connected = [this](const NodeId& node) { return servers_.contains(node); };
  const auto amended =
      change.action == Action::add_super_peer
          ? amend(with_member(list_, root_list_, member, is_connected), {Outcome::added, {id}}, out)
          : amend(without_members(list_, root_list_, {id}), {Outcome::removed, {id}}, out);
  HEARTH_TRY(amended);
  if (change.action == Action::add_super_peer) {  // A leave request needs no join token.
    unproven_.erase(id);
  }
  return FleetChanged{list_for_member(signed_list_), {}};
}

Result<void> FleetMachine::amend(const Result<seal::NodeList>& changed, FleetNews news,
                                 Effects& out) {
  if (!changed || changed.value() == list_) {
    return changed ? Result<void>() : changed.error();
  }
  auto signed_list = seal::amend_node_list(
      signed_list_, next_revision(changed.value(), config_.self.id), config_.self);
  if (!signed_list) {
    const auto& error = signed_list.error();
    return error.code == ErrorCode::not_allowed ? Error{ErrorCode::wrong_role, error.detail}
                                                : error;
  }
  news.signed_list = signed_list.value();
  adopt(std::move(signed_list.value()));
  out.commands.push_back(std::move(news));
  return {};
}

bool FleetMachine::hears_majority() const {
  const auto is_directory = [](const auto& node) { return node.role == Role::directory; };
  const auto heard = std::count_if(servers_.begin(), servers_.end(),
                                   [&](const auto& each) { return is_directory(each.second); });
  return 2 * (heard + 1) > std::count_if(list_.nodes.begin(), list_.nodes.end(), is_directory);
}

void FleetMachine::evict_unproven(Instant now, Effects& out) {
  const bool is_reachable = !unproven_.empty() && hears_majority() && !config_.is_overloaded();
  std::vector<NodeId> late;
  for (auto& [id, duty] : unproven_) {
    if (!duty.since || !is_reachable) {
      duty.since = duty.since.value_or(now);
      duty.deadline = std::min(now + proof_timeout, *duty.since + proof_timeout_max);
    }
    const bool is_listed = std::ranges::find(members_, id) != members_.end();
    duty.ticks_unlisted = !is_listed && is_reachable ? duty.ticks_unlisted + 1 : 0;
    if (is_listed && now >= duty.deadline) {
      late.push_back(id);
    }
  }
  // A removed super-peer must still show a valid join token if another directory's concurrent list
  // restores it within two ticks. Then forget it: a rejoin shows the token to one directory only.
  std::erase_if(unproven_, [](const auto& each) { return each.second.ticks_unlisted >= 2; });
  if (!late.empty()) {
    // The error is ignored: a directory that cannot amend the node list can remove nobody.
    (void)amend(without_members(list_, root_list_, late), {Outcome::struck, late}, out);
  }
}

FleetMachine::Effects FleetMachine::step(const TimerFired& /*fired*/, Instant now) {
  Effects out;
  out.timers.push_back(absence_tick);
  evict_unproven(now, out);
  out = with_owed(std::move(out));
  const auto before = std::exchange(absent_since_, {});
  if (!hears_majority()) {
    return out;
  }
  std::vector<NodeId> vanished;
  for (const auto& id : members_) {
    const auto known = before.find(id);
    const auto since = known == before.end() ? now : known->second;
    if (servers_.contains(id)) {
      continue;
    }
    if (now - since >= config_.strike_after) {
      vanished.push_back(id);
    } else {
      absent_since_.emplace(id, since);
    }
  }
  if (!vanished.empty()) {
    // The error is ignored: a directory that cannot amend the node list can remove nobody.
    (void)amend(without_members(list_, root_list_, vanished), {Outcome::struck, vanished}, out);
  }
  return out;
}

}  // namespace hearth::fleet
