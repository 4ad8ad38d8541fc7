// The types to which LinkMachine hands its decisions, each without the machine.

#include "actors/link/detour_policy.hpp"
#include "actors/link/failure_detector.hpp"
#include "actors/link/frame_sender.hpp"
#include "actors/link/idle_policy.hpp"
#include "actors/link/keep_alive.hpp"
#include "actors/link/session_table.hpp"
#include "actors/link/twin_arbiter.hpp"
#include "tests/support/link_cluster.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::link::link_parts_test {
namespace {

using std::chrono::seconds;
using testing::directory_a;
using testing::directory_b;
using testing::home_pc;
using testing::phone;
using testing::super_peer;
using Numbers = std::vector<std::uint64_t>;

constexpr Instant start{std::chrono::hours(1)};

PeerInfo info_of(const LinkSelf& peer) {
  PeerInfo info;
  info.node = peer.identity.id;
  info.role = peer.role;
  info.round_trip = Millis{10};
  return info;
}

/// A table of sessions that begin at `start`, and whose channels have not shaken hands.
struct LinkParts : ::testing::Test {
  LinkSession& accept(const std::string& source = "10.0.0.1") {
    auto& session = sessions.add({directory_a, Purpose::control, nodes, std::nullopt}, start);
    sessions.mark_stranger(session, source);
    return session;
  }
  LinkSession& dial(const LinkSelf& peer) {
    auto& session = sessions.add({home_pc, Purpose::control, testing::contact_of(peer)}, start);
    session.dialled = true;
    sessions.mark_expected(session, peer.identity.id);
    return session;
  }
  LinkSession& prove(LinkSession& session, const LinkSelf& peer) {
    sessions.prove(session, info_of(peer));
    session.up_since = start;
    return session;
  }
  LinkSession& connect(const LinkSelf& peer) { return prove(dial(peer), peer); }

  seal::NodeList nodes = testing::cluster_list();
  LinkLimits limits;
  SessionTable sessions{limits};
  RequestTable requests{limits};
  TunnelTable tunnels{limits};
};

using LinkSessionTable = LinkParts;

TEST_F(LinkSessionTable, ADialledPeerIsExpectedUntilItIsProven) {
  auto& session = dial(directory_a);
  EXPECT_TRUE(sessions.expects(directory_a.identity.id));
  EXPECT_EQ(sessions.of_peer(directory_a.identity.id), nullptr);
  prove(session, directory_a);
  EXPECT_FALSE(sessions.expects(directory_a.identity.id));
  EXPECT_EQ(sessions.of_peer(directory_a.identity.id), &session);
}

TEST_F(LinkSessionTable, TheEndOfAnOlderSessionLeavesThePeerItsNewerOne) {
  const auto older = sessions.remove(connect(directory_a).number);
  const auto& newer = connect(directory_a);
  EXPECT_FALSE(older && sessions.release_peer(*older));
  EXPECT_EQ(sessions.of_peer(directory_a.identity.id), &newer);
}

TEST_F(LinkSessionTable, AFullSourceLosesItsOwnOldestStranger) {
  limits.strangers_per_source = 2;
  accept("quiet");
  const auto oldest = accept("busy").number;
  accept("busy");
  EXPECT_EQ(sessions.stranger_to_evict("busy"), oldest);
  EXPECT_EQ(sessions.stranger_to_evict("quiet"), std::nullopt);
}

TEST_F(LinkSessionTable, ACrowdOfStrangersLosesItsOldest) {
  limits.strangers = 2;
  const auto oldest = accept("one").number;
  accept("two");
  EXPECT_EQ(sessions.stranger_to_evict("three"), oldest);
}

TEST_F(LinkSessionTable, AFullSourceHasRoomAgainWhenASessionEnds) {
  limits.sessions_per_source = 1;
  const auto first = prove(accept(), home_pc).number;
  const auto& second = accept();
  EXPECT_TRUE(sessions.is_crowded(second, phone.identity.id));
  sessions.remove(first);
  EXPECT_FALSE(sessions.is_crowded(second, phone.identity.id));
}

TEST_F(LinkSessionTable, APeerThatComesBackIsLetIntoAFullTable) {
  limits.sessions = 1;
  prove(accept(), home_pc);
  EXPECT_TRUE(sessions.is_crowded(accept(), phone.identity.id));
  EXPECT_FALSE(sessions.is_crowded(accept(), home_pc.identity.id));
}

struct LinkFrameSender : LinkParts {
  /// A session whose handshake is complete, so that it can seal frames.
  LinkSession& open() {
    const LinkTime at{start, testing::some_day};
    auto& session = dial(directory_a);
    ChannelMachine far(directory_a, Purpose::control, nodes, std::nullopt);
    Bytes there;
    Bytes back;
    session.channel.open(there);
    for (int flight = 0; flight < 2; ++flight) {
      far.feed(std::exchange(there, {}));
      if (far.next(at, back)) {
        far.welcome(at, back);
      }
      session.channel.feed(std::exchange(back, {}));
      static_cast<void>(session.channel.next(at, there));
    }
    EXPECT_TRUE(session.channel.proven());
    return prove(session, directory_a);
  }
  void send(LinkSession& session, std::size_t bytes) {
    sender.send(session, {{.kind = FrameKind::tell}, {}, Bytes(bytes)});
  }
  template <class Output>
  [[nodiscard]] bool has() const {
    return std::ranges::any_of(outputs,
                               [](auto& each) { return std::holds_alternative<Output>(each); });
  }

  std::vector<LinkOutput> outputs;
  SpareTable spares{limits, outputs};
  FrameSender sender{limits, sessions, tunnels, spares, outputs};
};

TEST_F(LinkFrameSender, FramesWaitUntilTheWireHasTakenEarlierOnes) {
  limits.unsent_max = 100;
  auto& session = open();
  send(session, 100);
  outputs.clear();
  send(session, 100);
  EXPECT_FALSE(has<SendBytes>());
  sender.on_written(session, 0, start);
  EXPECT_TRUE(has<SendBytes>());
}

TEST_F(LinkFrameSender, ReadingPausesFromTheHighMarkToTheLowMark) {
  limits.backlog_high = 1000;
  limits.backlog_low = 100;
  auto& session = open();
  send(session, 1000);
  EXPECT_TRUE(has<PauseReading>());
  sender.on_written(session, 100, start);
  EXPECT_FALSE(has<ResumeReading>());
  sender.on_written(session, 99, start);
  EXPECT_TRUE(has<ResumeReading>());
}

TEST_F(LinkFrameSender, OnASlowLineFramesWaitForTheirBatch) {
  auto& session = open();
  sender.pace(session, true, start);
  send(session, 10);
  sender.pace(session, true, start + limits.batch_period - Millis{1});
  EXPECT_FALSE(has<SendBytes>());
  sender.pace(session, true, start + limits.batch_period);
  EXPECT_TRUE(has<SendBytes>());
}

TEST_F(LinkFrameSender, AFullTunnelSendsThroughItsCarrierAgainAfterAPong) {
  limits.tunnel_window = 100;
  const auto& carrier = open();
  auto& inner = open();
  inner.via = TunnelEnd{carrier.number, 1};
  send(inner, 100);
  const auto carried = carrier.sent;
  send(inner, 100);
  EXPECT_EQ(carrier.sent, carried);
  sender.on_pong(inner, inner.marked);
  EXPECT_GT(carrier.sent, carried);
}

struct LinkKeepAlive : LinkParts {
  KeepAlive keep_alive{Role::client, limits, sessions, requests};
};

TEST_F(LinkKeepAlive, OnlyAQuietSessionIsPinged) {
  const auto now = start + limits.ping_after;
  const auto quiet = connect(directory_a).number;
  connect(super_peer).heard = now;
  EXPECT_EQ(keep_alive.sweep(now).pings, Numbers{quiet});
}

TEST_F(LinkKeepAlive, ASilentSessionIsClosed) {
  const auto silent = connect(directory_a).number;
  const auto due = keep_alive.sweep(start + limits.silence_max + Millis{1});
  EXPECT_EQ(due.closes, (std::vector{std::pair(silent, Rejection::silent)}));
}

TEST_F(LinkKeepAlive, ANodeAtRestSleepsUntilItsNextPing) {
  connect(directory_a);
  keep_alive.set_at_rest(true, start);
  EXPECT_TRUE(keep_alive.sweep(start + limits.silence_max).pings.empty());
  EXPECT_EQ(keep_alive.wake_at(), start + limits.ping_at_rest);
}

TEST_F(LinkKeepAlive, SessionsLostAtRestShortenThePeriodDownToItsMinimum) {
  auto& session = connect(directory_a);
  keep_alive.set_at_rest(true, start);
  session.awaits_keep_alive = true;
  for (int lost = 0; lost < 5; ++lost) {
    keep_alive.on_closed(session);
  }
  EXPECT_TRUE(keep_alive.sweep(start).pings.empty());
  EXPECT_EQ(keep_alive.wake_at(), start + limits.ping_at_rest_min);
}

TEST_F(LinkKeepAlive, AfterARestAQuietSessionIsPingedAndNotClosed) {
  const auto quiet = connect(directory_a).number;
  keep_alive.set_at_rest(true, start);
  keep_alive.set_at_rest(false, start + seconds{100});
  EXPECT_EQ(keep_alive.sweep(start + seconds{100}).pings, Numbers{quiet});
}

struct LinkFailureDetector : LinkParts {
  FailureDetector of_directory{Role::directory, limits, sessions, requests};
  FailureDetector of_client{Role::client, limits, sessions, requests};
};

TEST_F(LinkFailureDetector, ADirectoryProbesOnlyDirectories) {
  of_directory.add(connect(super_peer));
  EXPECT_EQ(of_directory.wake_at(false), Instant::max());
  of_directory.add(connect(directory_b));
  EXPECT_EQ(of_directory.wake_at(false), start + limits.probe_period);
}

TEST_F(LinkFailureDetector, AClientProbesAServerOnlyOnceItUsesIt) {
  auto& session = connect(directory_a);
  of_client.add(session);
  EXPECT_FALSE(of_client.check(session, false, start + limits.probe_period).needs_ping);
  session.used_at = start;
  EXPECT_TRUE(of_client.check(session, false, start + limits.probe_period).needs_ping);
}

TEST_F(LinkFailureDetector, APeerIsSilentFromAnOverduePongUntilItComes) {
  auto& session = connect(directory_b);
  of_directory.add(session);
  of_directory.on_ping(session, start);
  const auto overdue = of_directory.check(session, false, start + seconds{1}).health;
  EXPECT_TRUE(overdue && overdue->is_silent);
  const auto answered =
      of_directory.on_pong(session, {.correlation = session.sent}, start + seconds{2});
  EXPECT_TRUE(answered && !answered->is_silent);
}

TEST_F(LinkFailureDetector, ABlamedDirectoryStaysPoorlyConnectedWhileAllItsLinesAreDelayed) {
  auto& session = connect(directory_b);
  of_directory.add(session);
  auto now = start;
  const auto is_poor_after_a_minute = [&](Millis round_trip, FrameHeader pong) {
    for (const auto end = now + seconds{60}; now < end; now += seconds{1}) {
      pong.correlation = ++session.sent;
      of_directory.on_ping(session, now);
      std::ignore = of_directory.on_pong(session, pong, now + round_trip);
      std::ignore = of_directory.check(session, false, now + round_trip);
    }
    return of_directory.is_poorly_connected(now);
  };
  EXPECT_FALSE(is_poor_after_a_minute(Millis{500}, {}));
  EXPECT_TRUE(is_poor_after_a_minute(Millis{500}, {.error = ErrorCode::timed_out}));
  EXPECT_TRUE(is_poor_after_a_minute(Millis{500}, {}));
  EXPECT_FALSE(is_poor_after_a_minute(Millis{10}, {}));
}

TEST_F(LinkFailureDetector, ADistantDirectoryGetsBatchesAndSpares) {
  auto& session = dial(directory_b);
  auto distant = info_of(directory_b);
  distant.round_trip = limits.slow_round_trip;
  sessions.prove(session, distant);
  of_directory.add(session);
  const auto finding = of_directory.check(session, false, start);
  EXPECT_TRUE(finding.needs_batches && finding.needs_spares);
}

/// The home's first process, of run 1 and a minute old, has the session `old`.
struct LinkTwinArbiter : LinkParts {
  LinkTwinArbiter() {
    self.run = 5;
    old.run = 1;
    old.started = start - seconds{60};
    fresh.spoke = start;
  }
  LinkSession* hold(std::uint64_t run, seconds age) {
    PeerProven proven;
    proven.node = home_pc.identity.id;
    proven.run = run;
    proven.age = age;
    return arbiter.hold(fresh, proven, start);
  }
  template <class Output>
  [[nodiscard]] bool is_told(const LinkSelf& judge, std::uint64_t elder, Instant now) {
    const auto outcome = arbiter.on_duplicate(info_of(judge), {{.correlation = elder}, {}}, now);
    return outcome && std::holds_alternative<Output>(*outcome);
  }

  LinkSelf self = home_pc;
  TwinArbiter arbiter{self, nodes, limits, sessions};
  LinkSession& old = prove(accept(), home_pc);
  LinkSession& fresh = accept();
};

TEST_F(LinkTwinArbiter, TheSameProcessIsNoTwin) {
  EXPECT_EQ(hold(1, seconds{60}), nullptr);
}

TEST_F(LinkTwinArbiter, AYoungerNewcomerIsRefused) {
  ASSERT_EQ(hold(2, seconds{0}), &old);
  EXPECT_EQ(arbiter.judge(old), TwinArbiter::Verdict::refuse_fresh);
}

TEST_F(LinkTwinArbiter, AnElderNewcomerWins) {
  ASSERT_EQ(hold(2, seconds{120}), &old);
  EXPECT_EQ(arbiter.judge(old), TwinArbiter::Verdict::refuse_old);
}

TEST_F(LinkTwinArbiter, AProcessThatDoesNotAnswerIsOverdue) {
  hold(2, seconds{0});
  EXPECT_EQ(arbiter.overdue(start + limits.twin_patience), Numbers{});
  EXPECT_EQ(arbiter.overdue(start + limits.twin_patience + Millis{1}), Numbers{old.number});
}

TEST_F(LinkTwinArbiter, TheAddressOfAHomeIsNotTold) {
  EXPECT_TRUE(arbiter.refusal(old).raw.empty());
}

TEST_F(LinkTwinArbiter, AClientMayNotEndAHome) {
  EXPECT_TRUE(is_told<Rejected>(phone, 1, start));
}

TEST_F(LinkTwinArbiter, TheSmallerRunStopsOnlyWhenItIsToldAgainLater) {
  EXPECT_FALSE(is_told<IdentityTaken>(directory_a, 6, start));
  EXPECT_TRUE(is_told<IdentityTaken>(directory_a, 6, start + seconds{5}));
}

struct LinkIdlePolicy : LinkParts {
  static constexpr Idle dormant{.is_unused = true, .is_dormant = true};
  IdlePolicy idle{nodes, limits};
};

TEST_F(LinkIdlePolicy, AnUnusedHomeBeatsAtOnceAndThenEachPeriod) {
  ASSERT_TRUE(idle.set({.is_unused = true}, start));
  EXPECT_TRUE(idle.take_beat(start));
  EXPECT_FALSE(idle.take_beat(start + limits.beat_period - Millis{1}));
  EXPECT_TRUE(idle.take_beat(start + limits.beat_period));
}

TEST_F(LinkIdlePolicy, BeatsEndWhenTheHomeIsUsed) {
  ASSERT_TRUE(idle.set(dormant, start));
  ASSERT_TRUE(idle.set({}, start));
  EXPECT_EQ(idle.wake_at(), Instant::max());
}

TEST_F(LinkIdlePolicy, ADormantHomeParksOnlyDirectories) {
  ASSERT_TRUE(idle.set(dormant, start));
  EXPECT_TRUE(idle.is_parked(directory_a.identity.id));
  EXPECT_FALSE(idle.is_parked(super_peer.identity.id));
}

TEST_F(LinkIdlePolicy, DirectoriesThatAreKeptAreNotParked) {
  ASSERT_TRUE(idle.set(dormant, start));
  idle.keep_directories(true);
  EXPECT_FALSE(idle.is_parked(directory_a.identity.id));
}

TEST_F(LinkIdlePolicy, AParkedDirectoryIsHandedBackOnce) {
  idle.on_parked(directory_a.identity.id);
  EXPECT_EQ(idle.take_deferred(), std::set{directory_a.identity.id});
  EXPECT_TRUE(idle.take_deferred().empty());
}

struct LinkDetourPolicy : LinkParts {
  LinkSession& call(std::uint32_t attempt) {
    auto& session = dial(directory_a);
    detours.on_dial(session.number, Role::directory, attempt);
    return session;
  }
  LinkSession& detour_after(const LinkSession& failed) {
    const auto end = detours.next_tunnel(failed);
    auto& session = dial(directory_a);
    session.via = end;
    detours.on_detour(session.number);
    return session;
  }

  DetourPolicy detours{Role::home, limits, sessions};
};

TEST_F(LinkDetourPolicy, EveryFourthTryMayTakeADetour) {
  connect(super_peer);
  for (std::uint32_t attempt = 0; attempt < 8; ++attempt) {
    EXPECT_EQ(detours.next_tunnel(call(attempt)).has_value(), attempt % 4 == 0) << attempt;
  }
}

TEST_F(LinkDetourPolicy, EachSuperPeerIsTriedOnce) {
  const Numbers carriers{connect(super_peer).number, connect(super_peer).number};
  Numbers tried;
  for (const auto* next = &detour_after(call(0)); next->via && tried.size() <= carriers.size();
       next = &detour_after(*next)) {
    tried.push_back(next->via->session);
  }
  EXPECT_EQ(tried, carriers);
}

TEST_F(LinkDetourPolicy, AnUnansweredTryEndsEarlyIfThereIsASuperPeer) {
  const auto& session = call(0);
  EXPECT_EQ(detours.handshake_deadline(session), start + limits.dial_deadline);
  connect(super_peer);
  EXPECT_EQ(detours.handshake_deadline(session), start + limits.detour_after);
}

TEST_F(LinkDetourPolicy, ADetourExpiresAndADirectCallDoesNot) {
  connect(super_peer);
  const auto detour = detour_after(call(0)).number;
  EXPECT_EQ(detours.expired(start + limits.detour_life), std::nullopt);
  EXPECT_EQ(detours.expired(start + limits.detour_life + Millis{1}), detour);
}

TEST_F(LinkDetourPolicy, ASuperPeerAdmitsFourDetoursOfAHome) {
  connect(super_peer);
  for (int open = 0; open <= 4; ++open) {
    const auto end = detours.next_tunnel(call(0)).value_or(TunnelEnd{});
    EXPECT_EQ(DetourPolicy::admits(end, tunnels), open < 4) << open;
    ASSERT_TRUE(tunnels.attach(end, 1));
  }
}

}  // namespace
}  // namespace hearth::link::link_parts_test
