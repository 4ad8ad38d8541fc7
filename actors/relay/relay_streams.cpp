// The part of the relay machine that is about streams: admission and ends; and presence.

#include "actors/relay/relay_machine.hpp"
#include "messages/base/invariant.hpp"
#include "messages/base/probe.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_events.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::relay {
namespace {

constexpr Millis certificates_period{10'000};

}  // namespace

RelayMachine::Effects RelayMachine::step(const External& event, Instant now) {
  Effects out;
  std::visit([&](const auto& what) { on(what, now, out); }, event);
  return out;
}

RelayMachine::Effects RelayMachine::step(const Answered& answer, Instant now) {
  Effects out;
  const auto entry = pending_.extract(answer.token);
  if (!entry.empty()) {
    std::visit([&](const auto& what) { on(what, answer, now, out); }, entry.mapped());
  }
  return out;
}

// ---- streams ----

void RelayMachine::on(const OpenWanted& wanted, Instant now, Effects& out) {
  const auto admitted =
      wanted.open.browser.empty() ? admit(wanted, now, out) : admit_browser(wanted, out);
  if (!admitted) {
    out.commands.emplace_back(DenyOpen{wanted.connection, admitted.error().code});
  }
}

Result<void> RelayMachine::admit(const OpenWanted& wanted, Instant now, Effects& out) {
  const auto client = peers_.find(wanted.client);
  if (client == peers_.end()) {
    HEARTH_PROBE(true, "relay: an OPEN comes after its control session");
    return Error{ErrorCode::unreachable, "the control session is over"};
  }
  const ClientAndHome parties{wanted.client, wanted.open.home};
  const auto standing = extend_standing(client->second.info, parties.home, wanted.open.ticket, now);
  if (!standing) {
    return standing.error();
  }
  const auto home = payer_for(parties.home);
  if (!home) {
    return home.error();
  }
  if (streams_of(parties.client) >= limits_.streams_per_client ||
      streams_of(parties.home) >= limits_.streams_per_home) {
    return Error{ErrorCode::limit_reached, "streams"};
  }
  const auto pair = next_pair();
  pairs_.emplace(pair, Stream{parties, home.value()->account});
  standing.value()->pairs.push_back(pair);
  ++streams_by_node_[parties.client];
  ++streams_by_node_[parties.home];
  const Payer payer{home.value()->account,
                    seal::peek_ticket(wanted.open.ticket).value().rate_bytes_s};  // Verified above.
  out.commands.emplace_back(ExpectLeg{wanted.connection, pair, parties.home, payer});
  const OrderDial order{pair, parties.client, wanted.open.sealed_request};
  ask(DialOrder{wanted.connection, parties},
      {.to = parties.home, .envelope = pack(header_to(parties.home, "home"), order)}, out);
  return {};
}

/// An edge brings no ticket: the home's HTTPS server decides what a browser gets.
Result<void> RelayMachine::admit_browser(const OpenWanted& wanted, Effects& out) {
  const auto client = peers_.find(wanted.client);
  if (client == peers_.end() || !edges_.has(wanted.client, client->second.info.session)) {
    return Error{ErrorCode::not_allowed, "only an edge passes browsers on"};
  }
  const auto& open = wanted.open;
  if (auto allowed = check_suspension(client->second.info, open.home); !allowed) {
    return allowed;
  }
  const auto home = payer_for(open.home);
  if (!home) {
    return home.error();
  }
  const auto pair = next_pair();
  const auto& account = home.value()->account;
  pairs_.emplace(pair, Stream{{wanted.client, open.home}, account});
  cut(browsers_.add(pair, {wanted.client, open.home, account, open.browser}),
      ErrorCode::limit_reached, out);
  out.commands.emplace_back(ExpectLeg{wanted.connection, pair, open.home, {account}});
  const edge::OrderBrowserDial order{pair, open.browser, open.is_acme};
  ask(DialOrder{wanted.connection, {}, pair},
      {.to = open.home, .envelope = pack(header_to(open.home, "browsers"), order)}, out);
  return {};
}

Result<const RelayMachine::Peer*> RelayMachine::payer_for(const NodeId& home) const {
  const auto* here = attached(home);
  if (here == nullptr) {
    HEARTH_PROBE(true, "relay: an OPEN finds no home");
    return Error{ErrorCode::home_offline, "the home is not here"};
  }
  const auto allowed = check_quota(*here);
  if (const auto room = allowed ? check_outbox(*here) : allowed; !room) {
    return room.error();
  }
  if (pairs_.size() >= limits_.streams) {
    return Error{ErrorCode::limit_reached, "streams"};
  }
  return here;
}

void RelayMachine::cut(std::vector<PairId> pairs, ErrorCode reason, Effects& out) {
  if (!pairs.empty()) {
    out.commands.emplace_back(CutPairs{std::move(pairs), reason});
  }
}

void RelayMachine::on(const DialOrder& order, const Answered& answer, Instant now, Effects& out) {
  note_verdict(order.parties, answer, now, out);
  if (!answer.answer) {
    HEARTH_PROBE(true, "relay: a home does not take a dial order");
    out.commands.emplace_back(DenyOpen{order.connection, answer.answer.error().code});
  } else {
    browsers_.dialled(order.browser, now);
  }
}

void RelayMachine::on(const PairsMetered& metered, Instant now, Effects& out) {
  std::vector<PairId> over_quota;  // A browser keeps one connection for all that it plays.
  for (const auto& pair : metered.pairs) {
    charge(pair);
    browsers_.note_use(pair, now);
    const auto open = pairs_.find(pair.pair);
    if (open != pairs_.end() && browsers_.has(pair.pair) &&
        usage_.has_used_up(open->second.account, this_month())) {
      over_quota.push_back(pair.pair);
    }
  }
  cut(std::move(over_quota), ErrorCode::quota_exceeded, out);
  write_bills(out);
}

void RelayMachine::on(const PairEnded& ended, Instant now, Effects& out) {
  charge(ended.rest);
  if (ended.reason == ErrorCode::stopping) {  // There may be no later.
    write_bills(out);
  }
  const auto pair = pairs_.find(ended.rest.pair);
  if (pair == pairs_.end()) {
    return;
  }
  if (browsers_.has(pair->first)) {
    browsers_.end(pair->first, now);
    pairs_.erase(pair);
    return;
  }
  const auto& parties = pair->second.parties;
  for (const auto& node : {parties.client, parties.home}) {
    const auto count = streams_by_node_.find(node);
    if (count != streams_by_node_.end() && --count->second == 0) {
      streams_by_node_.erase(count);
    }
  }
  if (const auto standing = standings_.find(parties); standing != standings_.end()) {
    std::erase(standing->second.pairs, pair->first);
  }
  pairs_.erase(pair);
}

bool RelayMachine::do_counts_match_pairs() const {
  decltype(streams_by_node_) counts;
  for (const auto& [pair, each] : pairs_) {
    if (!browsers_.has(pair)) {
      ++counts[each.parties.client];
      ++counts[each.parties.home];
    }
  }
  return counts == streams_by_node_;
}

/// Looks at all of them, so not before the first may be overdue.
void RelayMachine::end_overdue(Instant now, Effects& out) {
  if (now < overdue_at_) {
    return;
  }
  overdue_at_ = now + certificates_period;
  HEARTH_SLOW_INVARIANT(do_counts_match_pairs());
  HEARTH_SLOW_INVARIANT(std::ranges::all_of(
      presence_.homes(), [this](const NodeId& home) { return attached(home) != nullptr; }));
  CutPairs cut;
  for (auto at = standings_.begin(); at != standings_.end();) {
    auto& [parties, standing] = *at;
    if (standing.ends > now) {
      overdue_at_ = std::min(overdue_at_, standing.ends);
      ++at;
      continue;
    }
    cut.pairs.insert(cut.pairs.end(), standing.pairs.begin(), standing.pairs.end());
    standing.pairs.clear();
    // A tunnel is the home's to end: a client at rest stays in it, and brings no tickets.
    at = standing.tunnels.empty() ? standings_.erase(at) : std::next(at);
  }
  HEARTH_PROBE(!cut.pairs.empty(), "relay: streams are cut when their ticket ends");
  if (!cut.pairs.empty()) {
    out.commands.emplace_back(std::move(cut));
  }
  const auto wall = clock_.now();
  std::erase_if(closed_, [wall](const auto& each) { return each.second.until <= wall; });
  for (auto& [id, peer] : peers_) {
    if (peer.certified_until && *peer.certified_until <= wall) {
      HEARTH_PROBE(true, "relay: a certificate ends");
      detach(id, peer, out);
    }
    review_parking(id, now, out);
  }
}

// ---- parking ----

/// Only a peer that could open or accept a stream now may hold a place.
bool RelayMachine::may_park(const NodeId& id, const Peer& peer, Instant now) const {
  if (draining_ || suspended_.has(id)) {
    return false;
  }
  if (peer.info.role == Role::home) {
    return peer.certified_until && !suspended_.has(peer.account);
  }
  for (auto at = standings_.lower_bound({id, NodeId{}});
       at != standings_.end() && at->first.client == id; ++at) {
    if (at->second.ends > now && !at->second.is_refused) {
      return true;
    }
  }
  return edges_.has(id, peer.info.session);
}

void RelayMachine::review_parking(const NodeId& id, Instant now, Effects& out) {
  const auto peer = peers_.find(id);
  if (peer == peers_.end()) {
    return;
  }
  const bool is_allowed = may_park(id, peer->second, now);
  if (std::exchange(peer->second.may_park, is_allowed) != is_allowed) {
    out.commands.emplace_back(AllowParking{id, is_allowed});
  }
}

/// A home's refusal is how a super-peer hears of a revocation before the ticket ends.
void RelayMachine::note_verdict(const ClientAndHome& parties, const Answered& answer, Instant now,
                                Effects& out) {
  const auto standing = standings_.find(parties);
  if (standing != standings_.end() &&
      (answer.answer || answer.answer.error().code == ErrorCode::not_allowed)) {
    standing->second.is_refused = !answer.answer;
    review_parking(parties.client, now, out);
  }
}

void RelayMachine::detach(const NodeId& home, Peer& peer, Effects& out) {
  note_departure(home, peer);
  peer.certified_until.reset();
  browsers_.abandon(home, false);  // Even a drain does not keep them.
  out.link.emplace_back(DropPeer{home, peer.info.session});
}

// ---- the log ----

void RelayMachine::snapshot_into(storage::Append& append) {
  append.snapshot = encode(RelayEvent(EpochBegun{epoch_, draining_}));
  // The records above the snapshot before stay: two snapshots must fail to lose anything.
  append.trim_below = snapshot_at_ + 1;
  snapshot_at_ = sequence_;
}

// ---- presence ----

/// It may come before or after the home attaches.
Result<void> RelayMachine::take_name(const Delivered& message) {
  const auto told = unpack<edge::DescribeEdge>(message.envelope);
  if (!told) {
    return told.error();
  }
  auto& peer = peers_.at(message.from);
  peer.takes_name = told.value().takes_name;
  if (peer.certified_until) {
    presence_.arrived(message.from, peer.takes_name);
  }
  return {};
}

void RelayMachine::report_presence(Instant now, Effects& out) {
  for (auto due = presence_.due(epoch_, now); !due.empty(); due = presence_.due(epoch_, now)) {
    for (auto& report : due) {
      auto& releases = report.message.releases;
      for (const auto& id : report.message.arrivals) {
        const auto* home = attached(id);
        releases.push_back(home == nullptr ? 0
                                           : static_cast<std::uint32_t>(home->info.features >>
                                                                        link::release_shift));
      }
      if (std::ranges::count(releases, 0U) == std::ssize(releases)) {
        releases.clear();
      }
      ask(PresenceReport{report.to, now},
          {.to = report.to,
           .budget = Millis{4000},
           .traffic = link::TrafficClass::bulk,
           .envelope = pack(header_to(report.to, "accounts"), report.message)},
          out);
    }
  }
}

void RelayMachine::on(const PresenceReport& report, const Answered& answer, Instant now,
                      Effects& out) {
  using Answer = PresenceReporter::Answer;
  const auto code = answer.answer ? ErrorCode::none : answer.answer.error().code;
  if (peers_.contains(report.to)) {
    line_.observe(report.to, std::chrono::ceil<Millis>(now - report.since));
  }
  presence_.answered(report.to,
                     code == ErrorCode::none             ? Answer::taken
                     : code == ErrorCode::sequence_moved ? Answer::differs
                                                         : Answer::failed,
                     now);
  report_presence(now, out);
}

}  // namespace hearth::relay
