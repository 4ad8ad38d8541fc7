#include "actors/edge/browser_dial_machine.hpp"

#include "actors/edge/unpack_answer.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"

#include <algorithm>
#include <utility>

namespace hearth::edge {

Header BrowserDialMachine::header_to(const NodeId& node, const char* actor) const {
  Header header;
  header.from = {self_, name};
  header.to = {node, actor};
  return header;
}

BrowserDialMachine::Effects BrowserDialMachine::step(const External& input, Instant /*now*/) {
  Effects out;
  if (const auto* vouch = std::get_if<Vouch>(&input)) {
    if (servers_.contains(vouch->super_peer)) {
      out.tells.push_back({vouch->super_peer, link::TrafficClass::command,
                           pack(header_to(vouch->super_peer, "relay"), VouchForPair{vouch->pair})});
      wish_parking(servers_.at(vouch->super_peer), out);
    }
    return out;
  }
  const auto before = description();
  if (const auto* taken = std::get_if<TakeName>(&input)) {
    takes_name_ = taken->is_on;
  } else if (const auto* order = std::get_if<CertificateOrder>(&input)) {
    if (untold_.size() < CertificatePolicy::authorities_max) {
      untold_.push_back(*order);
    }
    ask_directory(out);
  } else {
    is_enabled_ = std::get<EnableBrowsers>(input).is_enabled;
    is_answered_ = false;
    pause_ = pause_first;
    ask_directory(out);
  }
  keep_directories(out);
  for (const auto& [id, server] : servers_) {
    if (description() != before) {
      tell_name(server, out);
    }
  }
  return out;
}

/// Keeps the home connected to directories while it awaits the domain or has ACME results to tell.
void BrowserDialMachine::keep_directories(Effects& out) {
  const bool are_needed = is_enabled_ && (!is_answered_ || !untold_.empty());
  if (std::exchange(keeps_directories_, are_needed) != are_needed) {
    out.link.emplace_back(KeepDirectories{are_needed});
  }
}

void BrowserDialMachine::tell_name(const PeerInfo& server, Effects& out) const {
  if (server.role == Role::directory || server.role == Role::super_peer) {
    const auto* actor = server.role == Role::directory ? "accounts" : "relay";
    out.tells.push_back({server.node, link::TrafficClass::command,
                         pack(header_to(server.node, actor), description())});
  }
}

BrowserDialMachine::Effects BrowserDialMachine::step(const PeerUp& up, Instant /*now*/) {
  Effects out;
  if (up.peer.role == Role::directory || up.peer.role == Role::super_peer) {
    servers_.insert_or_assign(up.peer.node, up.peer);
  }
  if (up.peer.role == Role::directory) {
    pause_ = pause_first;
    ask_directory(out);
  }
  if (description().takes_name) {
    tell_name(up.peer, out);
  }
  return out;
}

BrowserDialMachine::Effects BrowserDialMachine::step(const PeerDown& down, Instant /*now*/) {
  const auto server = servers_.find(down.node);
  Effects out;
  if (server != servers_.end() && server->second.session == down.session) {
    if (server->second.role == Role::super_peer) {
      out.commands.emplace_back(link::ParkingWish{down.node, {}});
      // Browsers' connections through this super-peer may outlive the session, so drain them.
      out.commands.emplace_back(WindDownBrowsers{down.node});
    }
    servers_.erase(server);
  }
  return out;
}

BrowserDialMachine::Effects BrowserDialMachine::step(const NodesListed& listed, Instant /*now*/) {
  nodes_ = listed.nodes;
  return {};
}

BrowserDialMachine::Effects BrowserDialMachine::step(const TimerFired& fired, Instant /*now*/) {
  Effects out;
  if (fired.timer == last_timer_) {
    ask_directory(out);
  }
  return out;
}

/// A super-peer sends `AccountChanging` when an account changes, and also when the domain or CAs
/// do. Several may arrive together, so the home waits a moment and asks a directory only once.
BrowserDialMachine::Effects BrowserDialMachine::step(const AccountChanging& /*news*/,
                                                     Instant /*now*/) {
  Effects out;
  if (is_enabled_) {
    pause_ = pause_first;
    ask_again(false, out);
  }
  return out;
}

/// Whether to ignore `described`: it would change the known domain, port or CA policy, but comes
/// from a directory that is cut off from the majority and may have missed a change.
bool BrowserDialMachine::may_be_outdated(const EdgeDescribed& described) const {
  const bool renames = !described.service.domain.empty() && described.service != service_;
  return described.is_unconfirmed && !service_.domain.empty() &&
         (renames || described.certificates != policy_);
}

/// Asks for the domain. Directories are asked in turn, because one may be cut off from the edges.
void BrowserDialMachine::ask_directory(Effects& out) {
  std::vector<const PeerInfo*> directories;
  for (const auto& [id, server] : servers_) {
    if (server.role == Role::directory) {
      directories.push_back(&server);
    }
  }
  if (!is_enabled_ || is_asking_ || directories.empty()) {
    return;
  }
  const auto& directory = *directories[questions_++ % directories.size()];
  is_asking_ = true;
  tells_order_ = !untold_.empty();
  auto question = description();
  question.order = tells_order_ ? untold_.front() : CertificateOrder{};
  out.asks.push_back({.token = questions_,
                      .to = directory.node,
                      .envelope = pack(header_to(directory.node, "accounts"), question)});
}

BrowserDialMachine::Effects BrowserDialMachine::step(const Answered& answer, Instant /*now*/) {
  Effects out;
  is_asking_ = false;
  const auto described = unpack_answer<EdgeDescribed>(answer.answer);
  if (described && tells_order_) {
    untold_.erase(untold_.begin());
  }
  if (described && may_be_outdated(described.value())) {
    ask_again(false, out);
    return out;
  }
  if (described && is_enabled_) {
    if (!described.value().service.domain.empty()) {
      service_ = described.value().service;
    }
    // Send the CA policy before the domain, as the home orders a certificate once it has a domain.
    if (const auto& policy = described.value().certificates;
        std::exchange(policy_, policy) != policy) {
      out.commands.emplace_back(policy);
    }
    out.commands.emplace_back(described.value().service);
    is_answered_ = true;
    keep_directories(out);
  }
  ask_again(described && !described.value().service.domain.empty() && untold_.empty(), out);
  return out;
}

void BrowserDialMachine::ask_again(bool has_edge, Effects& out) {
  out.timers.push_back({++last_timer_, has_edge ? pause_with_edge : pause_});
  pause_ = has_edge ? pause_first : std::min(2 * pause_, pause_without_edge_max);
}

/// Keeps idle data connections to `super_peer` ready, once a browser there has authenticated.
void BrowserDialMachine::wish_parking(const PeerInfo& super_peer, Effects& out) const {
  const auto* listed = nodes_.find(super_peer.node);
  if (listed != nullptr && super_peer.role == Role::super_peer) {
    out.commands.emplace_back(link::ParkingWish{
        super_peer.node, {{listed->data, seal::data_key(super_peer.exported)}}, true});
  }
}

BrowserDialMachine::Effects BrowserDialMachine::step(const Delivered& message, Instant /*now*/) {
  Effects out;
  auto answer = take_order(message, out);
  if (message.reply_to) {
    out.replies.push_back({*message.reply_to, std::move(answer)});
  }
  return out;
}

Result<Envelope> BrowserDialMachine::take_order(const Delivered& message, Effects& out) const {
  HEARTH_TRY_VALUE(header, header_of(message.envelope));
  if (header.kind == relay::LeaveRelay::kind) {
    HEARTH_TRY_VALUE(leave, unpack<relay::LeaveRelay>(message.envelope));
    out.commands.emplace_back(WindDownBrowsers{message.from, leave.pair});
    return pack(answer_header(header), Accepted{});
  }
  HEARTH_TRY_VALUE(order, unpack<OrderBrowserDial>(message.envelope));
  const auto* listed = nodes_.find(message.from);
  const auto server = servers_.find(message.from);
  if (!is_enabled_ || listed == nullptr || server == servers_.end()) {
    return Error{ErrorCode::not_allowed, "this home takes no browsers from that super-peer"};
  }
  out.commands.emplace_back(DialBrowser{message.from, listed->data,
                                        seal::data_key(server->second.exported), std::move(order)});
  return pack(answer_header(header), Accepted{});
}

}  // namespace hearth::edge
