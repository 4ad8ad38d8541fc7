#include "actors/edge/edge_machine.hpp"

#include "actors/edge/unpack_answer.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hearth::edge {

namespace {

constexpr Timer edge_tick{1, Millis{250}};
constexpr Millis lookup_budget{1500};
constexpr Millis introduction_pause{2000};
/// The timeout of a status poll to a server that has authorised this proxy. It is long, so that
/// even a slow proxy gets the answer, which may take it out of DNS because others do better.
constexpr Millis verdict_budget{20'000};
constexpr Millis domain_pause{1000};
/// For this long, the super-peer that last failed to reach a home ranks after equally healthy ones.
constexpr Millis failure_memory{30'000};
/// For this long, the edge claims to be draining to a super-peer that has become slow, so that the
/// browsers connected through that super-peer reconnect through another.
constexpr Millis leave_late_for{12'000};

bool has(const std::vector<NodeId>& nodes, const NodeId& node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

}  // namespace

std::string_view EdgeStatus::objection(const std::optional<std::string>& region) const {
  if (is_withdrawn) {
    return "This edge serves worse than the others.";
  }
  const bool is_closed =
      region && (!regions.contains(*region) || regions.at(*region).super_peers_open == 0);
  return is_closed ? "That region has no super-peer that takes homes." : "";
}

EdgeMachine::Effects EdgeMachine::start(Instant /*now*/) {
  Effects out;
  move_connections({}, listed_nodes(), out.link);
  out.timers.push_back(edge_tick);
  return out;
}

EdgeMachine::Effects EdgeMachine::step(const TimerFired& /*fired*/, Instant now) {
  Effects out;
  out.timers.push_back(edge_tick);
  ticked_at_ = now;
  introduce(now, out);
  ask_for_domain(now, out);
  run_trials(now, out);
  serve_waiting(std::nullopt, now, out);
  for (const auto& wanted : held_.take_due(now)) {
    admit(wanted, now, out);
  }
  return out;
}

EdgeMachine::Effects EdgeMachine::step(const External& input, Instant now) {
  if (const auto* wanted = std::get_if<RouteWanted>(&input)) {
    return step(*wanted, now);
  }
  Effects out;
  if (const auto* wanted = std::get_if<NameWanted>(&input)) {
    look_up(*wanted, out);
  } else if (std::holds_alternative<EdgeLeaving>(input)) {
    is_leaving_ = true;
  } else if (const auto* load = std::get_if<EdgeCrowded>(&input)) {
    fitness_.is_crowded = load->is_crowded;
  } else if (const auto* trial = std::get_if<SuperPeerTried>(&input)) {
    fitness_.tried(trial->super_peer, trial->has_worked, now);
  } else if (const auto* calls = std::get_if<CallsCounted>(&input)) {
    fitness_.count_calls(calls->per_s);
  } else {
    config_.permit = std::get<NewPermit>(input).permit;
    // Present the new authorisation at once, before the old one's signer leaves the node list.
    for (auto& [id, server] : servers_) {
      server.introduce_at = server.introduction == 0 ? Instant{} : server.introduce_at;
    }
    introduce(now, out);
  }
  return out;
}

std::vector<NodeId> EdgeMachine::listed_nodes() const {
  std::vector<NodeId> ids;
  for (const auto& node : config_.nodes.nodes) {
    ids.push_back(node.id());
  }
  return ids;
}

EdgeMachine::Effects EdgeMachine::step(const NodesListed& listed, Instant /*now*/) {
  Effects out;
  const auto before = listed_nodes();
  config_.nodes = listed.nodes;
  move_connections(before, listed_nodes(), out.link);
  for (const auto& node : config_.nodes.nodes) {
    if (const auto server = servers_.find(node.id()); server != servers_.end()) {
      server->second.data = node.data;
    }
  }
  show_status(out);
  return out;
}

EdgeMachine::Effects EdgeMachine::step(const PeerUp& up, Instant now) {
  Effects out;
  const auto* listed = config_.nodes.find(up.peer.node);
  if (listed != nullptr) {
    // With no other server of this role connected, all may have restarted, so homes will reconnect.
    const auto has_its_role = [&up](const auto& each) {
      return each.first != up.peer.node && each.second.info.role == up.peer.role;
    };
    if (std::ranges::none_of(servers_, has_its_role)) {
      held_.expect_all(now);
    }
    fitness_.lose(up.peer.node);
    servers_.insert_or_assign(
        up.peer.node, Server{.info = up.peer, .data = listed->data, .region = listed->region});
    introduce(now, out);
    show_status(out);
  }
  return out;
}

EdgeMachine::Effects EdgeMachine::step(const PeerDown& down, Instant /*now*/) {
  Effects out;
  const auto server = servers_.find(down.node);
  if (server == servers_.end() || server->second.info.session != down.session) {
    return out;
  }
  if (server->second.info.role == Role::super_peer) {
    out.commands.emplace_back(EdgeCommand(SuperPeerLost{down.node}));
  }
  servers_.erase(server);
  fitness_.lose(down.node);
  show_status(out);
  return out;
}

Header EdgeMachine::header_to(const PeerInfo& server) const {
  Header header;
  header.from = {config_.self, name};
  header.to = {server.node, server.role == Role::directory ? "accounts" : "relay"};
  return header;
}

/// Sends `IntroduceEdge`, which presents the edge's permit, where due. A server that refused is
/// retried, as its node list may be old. It is also a periodic poll for the faulty edges that a
/// server knows, and a super-peer answers it with `stopping` while it drains.
void EdgeMachine::introduce(Instant now, Effects& out) {
  for (auto& [id, server] : servers_) {
    const bool is_in_doubt = fitness_.is_in_doubt(id);
    const auto pause = is_in_doubt ? EdgeFitness::pause_in_doubt : introduction_pause;
    if (server.introduction != 0) {
      fitness_.awaited(id, std::chrono::floor<Millis>(now - server.introduce_at), now);
    } else if (server.introduce_at == Instant{} || now >= server.introduce_at + pause) {
      server.introduction = ++last_token_;
      server.introduce_at = now;
      const bool is_late = fitness_.is_late(id, now);
      server.timely_at = is_late ? server.timely_at : now;
      // Announce a drain, so that browsers' open connections move elsewhere, if this edge is
      // stopping or has just left DNS, or if this server has recently become slow.
      const bool leaves = is_leaving_ || fitness_.has_just_withdrawn(now) ||
                          (is_late && now - server.timely_at < leave_late_for);
      const bool is_padded = server.info.role == Role::super_peer &&
                             (is_in_doubt || now < routed_at_ + introduction_pause);
      const IntroduceEdge report{config_.permit,
                                 leaves,
                                 server.is_ready ? fitness_.trouble() : Trouble::untold,
                                 is_late,
                                 fitness_.missed_percent(),
                                 fitness_.calls_per_s(),
                                 Bytes(is_padded ? padding_bytes_max : 0)};
      out.asks.push_back({.token = server.introduction,
                          .to = id,
                          .budget = server.is_ready ? verdict_budget : Ask{}.budget,
                          .envelope = pack(header_to(server.info), report)});
    }
  }
}

EdgeMachine::Effects EdgeMachine::step(const Answered& answer, Instant now) {
  Effects out;
  if (const auto lookup = lookups_.extract(answer.token)) {
    take_location(lookup.mapped(), answer, now, out);
  } else if (names_.has(answer.token)) {
    const auto located = unpack_answer<HomeLocated>(answer.answer);
    if (const auto found = names_.answered(
            answer.token, located ? std::optional(located.value().home) : std::nullopt)) {
      out.commands.emplace_back(*found);
    }
  } else if (!take_domain(answer, out)) {
    take_introduction(answer, now, out);
    ask_for_domain(now, out);
  }
  return out;
}

/// Polls directories for the domain that all edges serve, even if this edge's permit names another.
void EdgeMachine::ask_for_domain(Instant now, Effects& out) {
  for (auto& [id, server] : servers_) {
    if (server.is_ready && server.info.role == Role::directory && server.domain_question == 0 &&
        now >= server.ask_domain_at) {
      server.domain_question = ++last_token_;
      server.ask_domain_at = now + domain_pause;
      out.asks.push_back({.token = last_token_,
                          .to = id,
                          .envelope = pack(header_to(server.info), DescribeEdge{})});
    }
  }
}

bool EdgeMachine::take_domain(const Answered& answer, Effects& out) {
  const auto server = std::ranges::find_if(servers_, [&answer](const auto& each) {
    return each.second.domain_question == answer.token;
  });
  if (server == servers_.end()) {
    return false;
  }
  server->second.domain_question = 0;
  const auto told = unpack_answer<EdgeDescribed>(answer.answer);
  if (!told || told.value().service.domain.empty() ||
      (is_confirmed_ && told.value().is_unconfirmed)) {
    return true;
  }
  is_confirmed_ = !told.value().is_unconfirmed;
  if (std::exchange(agreed_, told.value().service) != told.value().service) {
    out.commands.emplace_back(EdgeCommand(ServeDomain{agreed_.domain}));
    show_status(out);
  }
  return true;
}

void EdgeMachine::take_introduction(const Answered& answer, Instant now, Effects& out) {
  for (auto& [id, server] : servers_) {
    if (server.introduction == answer.token) {
      server.introduction = 0;
      const auto took = now - std::exchange(server.introduce_at, now);
      const auto is = [&answer](ErrorCode code) {
        return !answer.answer && answer.answer.error().code == code;
      };
      server.is_refused = is(ErrorCode::certificate_invalid);
      server.is_draining = is(ErrorCode::stopping) || (server.is_draining && !answer.answer);
      server.is_ready = answer.answer.ok() || (server.is_ready && !server.is_refused);
      if (server.is_ready) {
        // A server whose disk lags answers `overloaded` at once. Count that as a slow answer.
        fitness_.timed(id, server.info.role,
                       is(ErrorCode::overloaded) ? patience : std::chrono::ceil<Millis>(took), now);
      } else {
        fitness_.lose(id);
      }
      if (const auto listed = unpack_answer<TroublesListed>(answer.answer)) {
        fitness_.compare(listed.value(), config_.self, now);
      }
    }
  }
  show_status(out);
  serve_waiting(std::nullopt, now, out);
}

/// Probes directories and super-peers by asking them for a nonexistent home: the edge's own id.
void EdgeMachine::run_trials(Instant now, Effects& out) {
  for (const auto& id : fitness_.tick(now)) {
    const auto& server = servers_.at(id);
    if (server.info.role == Role::directory) {
      ask_location(label_of(config_.self), server, out);
    } else {
      out.commands.emplace_back(EdgeCommand(
          TrySuperPeer{{0, config_.self, id, server.data, seal::data_key(server.info.exported)},
                       EdgeFitness::trial_time}));
    }
  }
}

void EdgeMachine::show_status(Effects& out) {
  fitness_.super_peers_listed = static_cast<std::size_t>(
      std::ranges::count(config_.nodes.nodes, Role::super_peer, &seal::ListedNode::role));
  EdgeStatus status{.trouble = fitness_.trouble(),
                    .is_withdrawn = fitness_.is_withdrawn(ticked_at_)};
  status.service = agreed_;
  for (const auto& node : config_.nodes.nodes) {
    ++status.regions[node.region].listed;
  }
  for (const auto& [id, server] : servers_) {
    auto& count = server.info.role == Role::directory ? status.directories : status.super_peers;
    count += server.is_ready ? 1 : 0;
    status.is_refused = status.is_refused || server.is_refused;
    status.servers_late += fitness_.is_late(id, ticked_at_) ? 1U : 0U;
    auto& region = status.regions[server.region];
    region.reached += server.is_ready ? 1 : 0;
    if (server.is_ready && server.info.role == Role::super_peer) {
      ++(server.is_draining ? region.super_peers_draining : region.super_peers_open);
    }
  }
  status.is_refused = status.is_refused && status.directories + status.super_peers == 0;
  if (std::exchange(shown_, status) != status) {
    out.commands.emplace_back(status);
  }
}

EdgeMachine::Effects EdgeMachine::step(const RouteWanted& wanted, Instant now) {
  Effects out;
  if (auto* route = routes_.find(wanted.label); route != nullptr && !wanted.tried.empty()) {
    route->failed = wanted.tried.back();
    route->failed_at = now;
    fitness_.suspect(route->failed);
  }
  admit(wanted, now, out);
  return out;
}

void EdgeMachine::admit(const RouteWanted& wanted, Instant now, Effects& out) {
  if (serve(wanted, now, out)) {
    return;
  }
  if (waiting_.size() < waiting_max) {
    waiting_.push_back({wanted, now + patience});
  } else {
    out.commands.emplace_back(EdgeCommand(NoRoute{wanted.browser}));
  }
}

bool EdgeMachine::serve(const RouteWanted& wanted, Instant now, Effects& out) {
  const auto* route = routes_.find(wanted.label);
  const auto* server = route == nullptr ? nullptr : best_super_peer(*route, wanted, now);
  const bool is_stale =
      route == nullptr || now - route->heard_at >= (server == nullptr ? lookup_pause : route_fresh);
  if (is_stale) {
    look_up(wanted.label, now, out);
  }
  if (server != nullptr) {
    routed_at_ = now;
    out.commands.emplace_back(
        EdgeCommand(RouteFound{wanted.browser, route->home, server->info.node, server->data,
                               seal::data_key(server->info.exported), !server->is_draining}));
    return true;
  }
  if (is_stale) {
    return false;
  }
  if (held_.hold(wanted, *route, now)) {
    return true;
  }
  // Keep waiting while the route has an untried super-peer, whose session may be about to start.
  if (std::any_of(route->super_peers.begin(), route->super_peers.end(),
                  [&wanted](const NodeId& id) { return !has(wanted.tried, id); })) {
    return false;
  }
  out.commands.emplace_back(EdgeCommand(NoRoute{wanted.browser}));
  return true;
}

void EdgeMachine::serve_waiting(const std::optional<HomeLabel>& only, Instant now, Effects& out) {
  std::erase_if(waiting_, [&](const Waiting& each) {
    if (only && each.wanted.label != *only) {
      return false;
    }
    if (now < each.until) {
      return serve(each.wanted, now, out);
    }
    out.commands.emplace_back(EdgeCommand(NoRoute{each.wanted.browser}));
    return true;
  });
}

const EdgeMachine::Server* EdgeMachine::best_super_peer(const Route& route,
                                                        const RouteWanted& wanted,
                                                        Instant now) const {
  const auto rank = [this, &route, now](const Server& server) {
    return std::tuple(fitness_.is_avoided(server.info.node, now),
                      server.info.node == route.failed && now - route.failed_at < failure_memory,
                      server.is_draining, server.info.round_trip);
  };
  const Server* best = nullptr;
  for (const auto& id : route.super_peers) {
    const auto found = servers_.find(id);
    const auto* server = found == servers_.end() ? nullptr : &found->second;
    if (server != nullptr && server->is_ready && server->info.role == Role::super_peer &&
        !has(wanted.tried, id) && (best == nullptr || rank(*server) < rank(*best))) {
      best = server;
    }
  }
  // One late packet can make a home abandon a stream. So after one `unreachable`, retry the same
  // super-peer if it is healthy and the best untried one is slow or has failed a probe.
  const auto first = wanted.was_cut_off && wanted.tried.size() == 1
                         ? servers_.find(wanted.tried.front())
                         : servers_.end();
  const bool repeats = best != nullptr && fitness_.is_avoided(best->info.node, now) &&
                       first != servers_.end() && !fitness_.is_avoided(first->first, now);
  return repeats ? &first->second : best;
}

/// Asks one directory where the home is. It prefers a healthy directory, then the one whose last
/// failure is oldest, then the nearest.
void EdgeMachine::look_up(const HomeLabel& label, Instant now, Effects& out) {
  const auto is_for_label = [&label](const auto& entry) { return entry.second.label == label; };
  if (lookups_.size() >= lookups_max || label == label_of(config_.self) ||
      std::any_of(lookups_.begin(), lookups_.end(), is_for_label)) {
    return;
  }
  const auto rank = [this, now](const Server& server) {
    return std::tuple(fitness_.is_avoided(server.info.node, now), server.failed_at,
                      server.info.round_trip);
  };
  const Server* best = nullptr;
  for (const auto& [id, server] : servers_) {
    if (server.is_ready && server.info.role == Role::directory &&
        (best == nullptr || rank(server) < rank(*best))) {
      best = &server;
    }
  }
  if (best != nullptr) {
    ask_location(label, *best, out);
  }
}

void EdgeMachine::ask_location(const HomeLabel& label, const Server& directory, Effects& out) {
  lookups_.emplace(++last_token_, Lookup{label, directory.info.node});
  out.asks.push_back({.token = last_token_,
                      .to = directory.info.node,
                      .budget = lookup_budget,
                      .envelope = pack(header_to(directory.info), LocateHome{label})});
}

void EdgeMachine::look_up(const NameWanted& wanted, Effects& out) {
  const bool has_room = !names_.is_full();
  for (const auto& [id, server] : servers_) {
    if (has_room && server.is_ready && server.info.role == Role::directory) {
      names_.asked(++last_token_, wanted.visitor);
      out.asks.push_back({.token = last_token_,
                          .to = id,
                          .budget = lookup_budget,
                          .envelope = pack(header_to(server.info), LocateHome{{}, wanted.name})});
    }
  }
  if (out.asks.empty()) {
    out.commands.emplace_back(NameFound{wanted.visitor});
  }
}

void EdgeMachine::take_location(const Lookup& lookup, const Answered& answer, Instant now,
                                Effects& out) {
  const auto located = unpack_answer<HomeLocated>(answer.answer);
  const bool is_unanswered = !located && located.error().code == ErrorCode::timed_out;
  if (lookup.label == label_of(config_.self)) {
    return fitness_.tried(lookup.directory, !is_unanswered, now);
  }
  if (is_unanswered) {
    fitness_.suspect(lookup.directory);
  }
  if (located && label_of(located.value().home) == lookup.label) {
    routes_.heard(lookup.label, located.value(), now);
    fitness_.knows_routes = true;
    return serve_waiting(lookup.label, now, out);
  }
  // The lookup failed. This directory may be cut off from the super-peers, so prefer another next.
  if (const auto directory = servers_.find(lookup.directory); directory != servers_.end()) {
    directory->second.failed_at = now;
  }
  if (!located && located.error().code == ErrorCode::home_offline) {
    routes_.heard(lookup.label, std::nullopt, now);
    serve_waiting(lookup.label, now, out);
  }
}

}  // namespace hearth::edge
