// The part of the relay machine that empties it for its operator. Homes are asked to attach
// elsewhere and leave; their clients follow them, and streams move when their last ticket that
// names this super-peer ends. A browser's connection cannot move, so it outlasts its home's session
// until its answers have ended. Whoever is still here is served: a home that finds no other place
// stays reachable until the operator's patience ends. An ejected super-peer asks the same, but
// refuses and cuts nobody.

#include "actors/relay/relay_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_events.hpp"

#include <range/v3/algorithm/count.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::relay {
namespace {

/// Those who leave arrive elsewhere: a full super-peer is emptied over half a minute.
constexpr std::size_t ticks_to_tell_all = 64;
constexpr Millis told_again_after{60'000};
/// With fewer others, a home that left an ejected super-peer would have no standby.
constexpr std::ptrdiff_t others_for_homes = 2;
/// A line fails its test below 4 Mbit/s. TCP gets some round trips more to open its window.
constexpr std::uint32_t line_test_bytes = 128U << 10U;
constexpr Millis line_test_within{250};
constexpr int line_test_round_trips = 5;
constexpr Millis line_test_period{5000};

}  // namespace

void RelayMachine::on(const DrainAsked& asked, Instant now, Effects& out) {
  const bool wanted = asked.draining.value_or(draining_);
  if (asked.draining) {
    drain_ends_ = now + asked.within;
    streams_cut_ = 0;
  }
  if (wanted != draining_) {
    draining_ = wanted;
    tell_load(out);  // Now, because `hearth node drain` at another super-peer reads this load.
    for (auto& [id, peer] : peers_) {
      peer.leave_due = {};
      review_parking(id, now, out);
    }
    storage::Append append;
    append.stream = stream;
    append.records.push_back(encode(RelayEvent(EpochBegun{epoch_, draining_})));
    ++sequence_;
    out.appends.push_back(std::move(append));
  }
  out.commands.emplace_back(DrainShown{asked.id, draining_, counts()});
}

void RelayMachine::on(const AccountThrottled& notice, Instant now, Effects& /*out*/) {
  ejection_.throttled(notice.account, now);
}

void RelayMachine::on_slow(const NodeId& client, const AccountId& account, Instant now,
                           Effects& out) {
  if (!ejection_.report(client, account, now)) {
    return;
  }
  std::set<AccountId> streaming;
  for (const auto& [pair, each] : pairs_) {
    streaming.insert(each.account);
  }
  if (!ejection_.judge(std::move(streaming), now)) {
    const auto directories = connected_directories();
    if (!directories.empty() && now >= line_test_due_) {
      line_test_due_ = now + line_test_period;
      const auto distance = [this](const NodeId& id) { return peers_.at(id).info.round_trip; };
      test_line({std::ranges::min(directories, {}, distance), now}, line_test_within, out);
    }
    return;
  }
  is_ejected_ = true;
  for (const auto& [parties, standing] : standings_) {
    const auto peer = peers_.find(parties.client);
    if (peer != peers_.end() && peer->second.leave_due <= now) {
      tell_to_leave(peer->first, peer->second, now, out);
    }
  }
}

void RelayMachine::test_line(const LineTest& test, Millis budget, Effects& out) {
  const directory::ListSuspended request{{}, test.is_padded ? line_test_bytes : 0};
  ask(test,
      {.to = test.to, .budget = budget, .envelope = pack(header_to(test.to, "accounts"), request)},
      out);
}

/// The short request shows that the directory is not what is slow.
void RelayMachine::on(const LineTest& test, const Answered& answer, Instant now, Effects& out) {
  if (!test.is_padded && answer.answer) {
    const auto round_trip = std::chrono::ceil<Millis>(now - test.since);
    test_line({test.to, now, true}, line_test_within + line_test_round_trips * round_trip, out);
  } else if (test.is_padded && !answer.answer &&
             answer.answer.error().code == ErrorCode::timed_out) {
    on_slow(self_, AccountId{}, now, out);  // It reports itself, under an id that no account has.
  }
}

void RelayMachine::send_away(Instant now, Effects& out) {
  if (!draining_ && !is_ejected_) {
    peers_to_tell_ = 0;
    return;
  }
  if (draining_ && now >= drain_ends_) {
    return cut_what_stayed(out);
  }
  const bool tells_homes = draining_ || ranges::count(admission_.nodes().nodes, Role::super_peer,
                                                      &seal::ListedNode::role) > others_for_homes;
  peers_to_tell_ = std::max(peers_to_tell_, peers_.size());
  auto room = std::max(limits_.told_at_least, peers_to_tell_ / ticks_to_tell_all);
  // Clients come first, so that they move their tunnels while their homes are still here.
  for (const bool tells_clients : {true, false}) {
    for (auto& [id, peer] : peers_) {
      const bool is_client = peer.info.role == Role::client && !edges_.has(id, peer.info.session);
      const bool has_turn = tells_clients ? is_client : tells_homes && peer.certified_until;
      if (room > 0 && has_turn && peer.leave_due <= now) {
        --room;
        tell_to_leave(id, peer, now, out);
      }
    }
  }
}

void RelayMachine::tell_to_leave(const NodeId& id, Peer& peer, Instant now, Effects& out) {
  const auto* actor = peer.info.role == Role::client ? "client" : "home";
  peer.leave_due = now + told_again_after;
  out.tells.push_back({.to = id,
                       .traffic = link::TrafficClass::command,
                       .envelope = pack(header_to(id, actor), LeaveRelay{})});
}

/// Only a home can tell when a connection is between two answers.
void RelayMachine::release_edge(const NodeId& edge, Instant now, Effects& out) {
  for (const auto pair : browsers_.release_edge(edge, now)) {
    const auto& home = pairs_.at(pair).parties.home;
    if (attached(home) != nullptr) {
      out.tells.push_back({.to = home,
                           .traffic = link::TrafficClass::command,
                           .envelope = pack(header_to(home, "browsers"), LeaveRelay{pair})});
    }
  }
}

void RelayMachine::cut_what_stayed(Effects& out) {
  // It runs at every tick, and a pair is listed until the engine has ended it.
  streams_cut_ = std::max(streams_cut_, pairs_.size());
  HEARTH_PROBE(!pairs_.empty(), "relay: streams are cut when a drain's time is over");
  if (!pairs_.empty()) {
    CutPairs cut{{}, ErrorCode::stopping};
    for (const auto& [pair, each] : pairs_) {
      cut.pairs.push_back(pair);
    }
    out.commands.emplace_back(std::move(cut));
  }
  for (auto& [id, peer] : peers_) {
    if (peer.certified_until) {
      detach(id, peer, out);
    }
  }
}

}  // namespace hearth::relay
