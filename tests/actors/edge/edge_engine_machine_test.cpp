// The connections of an edge, with the real preface of a super-peer on the other side.

#include "actors/edge/edge_engine_machine.hpp"

#include "tests/support/client_hellos.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hearth::test {
namespace {

using namespace std::chrono_literals;
using edge::ConnectionId;
using edge::Refusal;

/// A driver that checks the machine's contract, and keeps what it was told.
class EdgeEngine : public ::testing::Test {
 public:
  void apply(const edge::EdgeEffects& effects) {
    for (const auto& effect : effects) {
      if (const auto* send = std::get_if<relay::SendBytes>(&effect)) {
        EXPECT_TRUE(open.contains(send->connection));
        sent[send->connection] = sent[send->connection] + send->bytes;
      } else if (const auto* close = std::get_if<relay::Close>(&effect)) {
        EXPECT_EQ(open.erase(close->connection), 1U) << "closed twice";
        was_aborted[close->connection] = close->abort;
      } else if (const auto* join = std::get_if<relay::Join>(&effect)) {
        upstream_of[join->client] = join->home;
      } else if (const auto* connect = std::get_if<edge::Connect>(&effect)) {
        attempt = connect->attempt;
      } else if (const auto* data = std::get_if<edge::OpenData>(&effect)) {
        attempt = data->attempt;
        asked = std::get<relay::OpenStream>(*data->request.order);
      } else if (const auto* wish = std::get_if<link::ParkingWish>(&effect)) {
        wishes.push_back(*wish);
      } else if (const auto* route = std::get_if<edge::RouteWanted>(&effect)) {
        wanted.push_back(*route);
      } else if (const auto* why = std::get_if<Refusal>(&effect)) {
        refusals.push_back(*why);
      }
    }
  }

  ConnectionId arrive(const std::string& source = "192.0.2.1") {
    open.insert(++last_id);
    apply(machine.accepted(last_id, source, now));
    return last_id;
  }
  ConnectionId greet(const std::string& source = "192.0.2.1") {
    const auto id = arrive(source);
    apply(machine.bytes(id, hello, now));
    return id;
  }
  /// Returns the attempt.
  std::uint64_t dial(ConnectionId browser, const NodeId& super_peer) {
    apply(machine.order(edge::RouteFound{browser, home, super_peer, {{"relay", 1}}, key}, now));
    return attempt;
  }
  /// Plays the pool, and returns the connection to the super-peer if there is one.
  ConnectionId answer(std::uint64_t of_attempt, ErrorCode status) {
    if (status != ErrorCode::none) {
      apply(machine.refused(of_attempt, status, now));
      return 0;
    }
    open.insert(++last_id);
    apply(machine.connected(of_attempt, last_id, now));
    return last_id;
  }
  ConnectionId listen(const std::string& source = "192.0.2.1") {
    const auto id = greet(source);
    if (open.contains(id)) {
      answer(dial(id, first), ErrorCode::none);
    }
    return id;
  }
  ConnectionId greet_through_proxy(const std::string& client) {
    const auto id = arrive(std::string(edge::proxy_source));
    const auto header = "PROXY TCP6 " + client + " ::1 1 443\r\n";
    apply(machine.bytes(id, Bytes(header.begin(), header.begin() + 3), now));
    apply(machine.bytes(id, Bytes(header.begin() + 3, header.end()) + hello, now));
    return id;
  }
  void pass(Millis time) { apply(machine.tick(now += time)); }

  const NodeId home{{1}};
  const NodeId first{{2}};
  const NodeId second{{3}};
  const seal::DataKey key = seal::data_key(hearth::testing::secret_of(1));
  const Bytes hello = hello_with(name_extension(edge::host_name_of(home, "homes.test")));
  edge::EdgeEngineMachine machine{"homes.test",
                                  {.browsers = 12,
                                   .browsers_per_source = 10,
                                   .pending = 6,
                                   .pending_per_source = 4,
                                   .hellos_per_source_burst = 20}};
  Instant now{1h};
  ConnectionId last_id = 0;
  std::uint64_t attempt = 0;
  std::set<ConnectionId> open;
  std::map<ConnectionId, Bytes> sent;
  std::map<ConnectionId, bool> was_aborted;
  std::map<ConnectionId, ConnectionId> upstream_of;
  std::vector<edge::RouteWanted> wanted;
  std::vector<Refusal> refusals;
  std::vector<link::ParkingWish> wishes;
  relay::OpenStream asked;
};

TEST_F(EdgeEngine, PassesTheHelloAndTheSourceOnAndJoins) {
  const auto browser = greet();
  EXPECT_EQ(wanted.at(0).label, edge::label_of(home));
  const auto upstream = answer(dial(browser, first), ErrorCode::none);
  EXPECT_EQ(asked, (relay::OpenStream{home, {}, {}, "192.0.2.1"}));
  EXPECT_EQ(sent[upstream], hello);
  EXPECT_EQ(upstream_of[browser], upstream);
  EXPECT_FALSE(machine.next_tick()) << "a paused player may stay";
}

TEST_F(EdgeEngine, PassesOnTheClientThatAProxyNamesAndNotItsHeader) {
  const auto upstream = answer(dial(greet_through_proxy("2001:db8::7"), first), ErrorCode::none);
  EXPECT_EQ(asked, (relay::OpenStream{home, {}, {}, "2001:db8::"}));
  EXPECT_EQ(sent[upstream], hello);
}

TEST_F(EdgeEngine, LimitsEachClientOfAProxyByItself) {
  for (int i = 0; i < 10; ++i) {
    answer(dial(greet_through_proxy("2001:db8::7"), first), ErrorCode::none);
  }
  EXPECT_FALSE(open.contains(greet_through_proxy("2001:db8::8")));
  EXPECT_TRUE(open.contains(greet_through_proxy("2001:db8:1::7")));
  EXPECT_EQ(refusals, std::vector{Refusal::too_many});
}

TEST_F(EdgeEngine, RefusesAProxyThatSendsNoHeaderOrTakesTooLong) {
  greet(std::string(edge::proxy_source));
  arrive(std::string(edge::proxy_source));
  pass(10s);
  EXPECT_EQ(refusals, (std::vector{Refusal::proxy_header, Refusal::too_slow}));
  EXPECT_TRUE(open.empty());
}

TEST_F(EdgeEngine, ParksAtASuperPeerInUseThatAllowsItUntilItIsLost) {
  apply(machine.order(edge::RouteFound{greet(), home, first, {{"relay", 1}}, key, true}, now));
  EXPECT_TRUE(wishes.back().is_use && wishes.back().peer == first);
  EXPECT_EQ(wishes.back().places.size(), 1U);
  apply(machine.order(edge::SuperPeerLost{first}, now));
  EXPECT_TRUE(wishes.back().places.empty() && wishes.back().peer == first);
  dial(greet(), second);
  EXPECT_TRUE(wishes.back().places.empty() && wishes.back().peer == second);
}

TEST_F(EdgeEngine, RefusesOtherNamesWithAnAlertAndPlainHttpWithAPage) {
  const auto lost = arrive();
  apply(machine.bytes(lost, hello_with(name_extension("homes.test")), now));
  EXPECT_EQ(sent[lost], (Bytes{21, 3, 3, 0, 2, 2, 112}));
  const auto plain = arrive();
  apply(machine.bytes(plain, Bytes{'G', 'E', 'T'}, now));
  EXPECT_TRUE(std::string(sent[plain].begin(), sent[plain].end()).starts_with("HTTP/1.1 400"));
  EXPECT_EQ(refusals, (std::vector{Refusal::name_unknown, Refusal::not_tls}));
  EXPECT_TRUE(open.empty() && wanted.empty());
}

TEST_F(EdgeEngine, PassesPlainHttpAndTheBareDomainToItsSite) {
  machine = edge::EdgeEngineMachine("homes.test", {}, {.plain = 80, .tls = 443});
  for (const auto& first_bytes : {Bytes{'G', 'E', 'T'}, hello_with(name_extension("homes.test"))}) {
    const auto browser = arrive();
    apply(machine.bytes(browser, first_bytes, now));
    open.insert(++last_id);
    apply(machine.connected(attempt, last_id, now));
    EXPECT_EQ(sent[last_id], first_bytes);
    EXPECT_EQ(upstream_of[browser], last_id);
  }
  const auto unlucky = arrive();
  apply(machine.bytes(unlucky, Bytes{'G'}, now));
  apply(machine.connected(attempt, std::nullopt, now));
  EXPECT_FALSE(open.contains(unlucky));
  EXPECT_TRUE(wanted.empty());
}

TEST_F(EdgeEngine, GivesAHelloTenSecondsHoweverItTrickles) {
  const auto browser = arrive();
  pass(9s);
  apply(machine.bytes(browser, BytesView(hello).first(20), now));
  pass(1s);
  EXPECT_EQ(refusals, std::vector{Refusal::too_slow});
}

TEST_F(EdgeEngine, TriesTheNextSuperPeerAfterARefusalOrSilence) {
  const auto browser = greet();
  answer(dial(browser, first), ErrorCode::home_offline);
  EXPECT_EQ(wanted.back().tried, std::vector{first});
  dial(browser, second);
  pass(8s);
  EXPECT_EQ(wanted.back().tried, (std::vector{first, second}));
  EXPECT_EQ(open, std::set{browser});
  apply(machine.order(edge::NoRoute{browser}, now));
  EXPECT_EQ(refusals, std::vector{Refusal::home_unreachable});
}

TEST_F(EdgeEngine, TellsAnAbsentHomeFromOneThatRefuses) {
  const auto browser = greet();
  answer(dial(browser, first), ErrorCode::home_offline);
  answer(dial(browser, first), ErrorCode::not_allowed);
  EXPECT_FALSE(wanted.back().was_turned_away) << "it is back, and still starting";
  answer(dial(browser, second), ErrorCode::not_allowed);
  EXPECT_TRUE(wanted.back().was_turned_away);
  EXPECT_FALSE(wanted.back().was_cut_off);
  answer(dial(greet(), first), ErrorCode::unreachable);
  EXPECT_TRUE(wanted.back().was_cut_off && !wanted.back().was_turned_away);
}

TEST_F(EdgeEngine, HoldsABrowserForTwentySecondsAtMost) {
  answer(dial(greet(), first), ErrorCode::home_offline);
  pass(19s);
  EXPECT_TRUE(refusals.empty());
  pass(1s);
  EXPECT_EQ(refusals, std::vector{Refusal::home_unreachable});
}

TEST_F(EdgeEngine, TriesNoOtherSuperPeerWhenTheQuotaIsUsedUp) {
  answer(dial(greet(), first), ErrorCode::quota_exceeded);
  EXPECT_EQ(refusals, std::vector{Refusal::quota_exceeded});
  EXPECT_TRUE(open.empty());
}

TEST_F(EdgeEngine, ResetsTheBrowsersOfALostSuperPeerOnly) {
  const auto browser = listen();
  apply(machine.order(edge::SuperPeerLost{second}, now));
  EXPECT_EQ(open.size(), 2U);
  apply(machine.order(edge::SuperPeerLost{first}, now));
  EXPECT_TRUE(open.empty() && was_aborted[browser]);
}

TEST_F(EdgeEngine, KeepsAFinishedAnswerWhenItsSuperPeerExits) {
  const auto browser = listen();
  apply(machine.drained(upstream_of[browser], now));
  apply(machine.order(edge::SuperPeerLost{first}, now));
  EXPECT_TRUE(open.contains(browser));
}

TEST_F(EdgeEngine, LetsTheLastBytesOfAFinishedHomeArrive) {
  const auto browser = listen();
  apply(machine.drained(upstream_of[browser], now));
  open.erase(upstream_of[browser]);
  apply(machine.broken(upstream_of[browser], now));
  EXPECT_TRUE(open.empty() && !was_aborted[browser]);
}

TEST_F(EdgeEngine, LetsListenersInAndStayDuringAFloodEvenFromTheirOwnAddress) {
  const auto before = listen();
  for (int i = 0; i < 200; ++i) {
    arrive(i % 2 == 0 ? "192.0.2.1" : "198.51.100." + std::to_string(i));
    ASSERT_LE(machine.counts().unproven, 6U);
  }
  const auto during = listen();
  EXPECT_TRUE(open.contains(before) && open.contains(during) && upstream_of.contains(during));
}

TEST_F(EdgeEngine, TakesRoomFromTheHeaviestSourceWhenItIsFull) {
  const auto listener = listen("192.0.2.9");
  for (int i = 0; i < 11; ++i) {
    EXPECT_EQ(open.contains(listen()), i < 10);
  }
  listen("192.0.2.8");
  EXPECT_TRUE(open.contains(listen("192.0.2.7")) && open.contains(listener));
  EXPECT_EQ(machine.counts().connections, 12U);
}

TEST_F(EdgeEngine, LimitsTheRateOfHellosForEachSource) {
  for (int i = 0; i < 30; ++i) {
    greet();
  }
  EXPECT_EQ(wanted.size(), 20U);
  greet("192.0.2.2");
  pass(10ms);
  greet();
  greet();
  EXPECT_EQ(wanted.size(), 22U);
}

TEST_F(EdgeEngine, ClosesEveryConnectionExactlyOnceWhateverHappens) {
  std::mt19937 random(7);
  for (int step = 0; step < 3000; ++step) {
    const auto source = "192.0.2." + std::to_string(random() % 4);
    const auto id = last_id - std::min<ConnectionId>(last_id, random() % 8);
    switch (random() % 8) {
      case 0: arrive(source); break;
      case 1: greet(source); break;
      case 2: dial(greet(source), second); break;
      case 3: pass(1s), listen(source); break;
      case 4: pass(Millis(random() % 4000)); break;
      case 5: apply(machine.order(edge::SuperPeerLost{second}, now)); break;
      default: apply(open.erase(id) == 1 ? machine.broken(id, now) : edge::EdgeEffects{});
    }
    ASSERT_LE(machine.counts().connections, 12U);
  }
  apply(machine.stop());
  EXPECT_TRUE(open.empty());
  EXPECT_FALSE(machine.next_tick());
}

TEST_F(EdgeEngine, ShedsOnlyWhileItIsBothLateAndSlow) {
  machine = edge::EdgeEngineMachine("homes.test", edge::EdgeLimits{});
  const auto routed_of = [this](std::size_t browsers, Millis waited) {
    wanted.clear();
    for (std::size_t i = 0; i < browsers; ++i) {
      machine.waited(waited);
      greet("192.0.2." + std::to_string(last_id % 200));
    }
    return wanted.size();
  };
  EXPECT_EQ(routed_of(40, 5s), 40U) << "after a pause";
  now += 600ms;
  EXPECT_EQ(routed_of(10, 50ms), 0U);
  EXPECT_EQ(refusals, std::vector(10, Refusal::overloaded));
  now += 1500ms;
  EXPECT_EQ(routed_of(40, 50ms), edge::RoutingLimit::at_once_least);
  static_cast<void>(routed_of(60, 0ms));
  now += 600ms;
  EXPECT_EQ(routed_of(40, 0ms), 40U) << "its homes are slow";
}

TEST(RoutingLimit, RoutesAtOnceTwoThirdsOfThoseThatWereJustJoined) {
  edge::RoutingLimit limit(10ms);
  Instant now{1h};
  ConnectionId begun = 0;
  const auto fill = [&](ConnectionId most) {
    while (begun < most && limit.begin(begun + 1, now)) {
      ++begun;
    }
  };
  limit.on_accepted(1s);
  fill(40);
  now += 600ms;
  for (ConnectionId browser = 1; browser <= 30; ++browser) {
    limit.end(browser, now);
  }
  fill(1000);
  EXPECT_EQ(begun, 50U);
}

/// Of an edge that has just joined 90 browsers, and refused `surplus`.
std::size_t routed_at_once(int surplus, Millis distance) {
  edge::RoutingLimit limit(10ms);
  Instant now{1h};
  ConnectionId id = 0;
  while (id < 100 && limit.begin(++id, now)) {
    limit.end(id, now += distance);
  }
  now += 1s;
  limit.on_accepted(1s);
  while (id < 190) {
    EXPECT_TRUE(limit.begin(++id, now));
  }
  now += 600ms;
  for (int i = 0; i < surplus; ++i) {
    EXPECT_FALSE(limit.begin(++id, now));
  }
  for (ConnectionId browser = 101; browser <= 190; ++browser) {
    limit.end(browser, now);
  }
  std::size_t routed = 0;
  while (routed < 1000 && limit.begin(++id, now)) {
    ++routed;
  }
  return routed;
}

TEST(RoutingLimit, ShortensItsQueueOnlyUnderALargeSurplusAndNotForFarHomes) {
  EXPECT_EQ(routed_at_once(30, 20ms), 60U);
  EXPECT_EQ(routed_at_once(270, 20ms), 22U);
  EXPECT_EQ(routed_at_once(270, 200ms), 60U);
}

TEST_F(EdgeEngine, StillAnswersHealthChecksWhenItIsFull) {
  machine = edge::EdgeEngineMachine("homes.test", {.browsers = 2, .spare = 1}, {.plain = 80});
  const auto kept = {listen("192.0.2.1"), listen("192.0.2.2")};
  EXPECT_FALSE(open.contains(listen("192.0.2.3")));
  const auto gets = [this](const std::string& path) {
    const auto id = arrive("192.0.2.4");
    const auto request = "GET " + path + " HTTP/1.0\r\n\r\n";
    apply(machine.bytes(id, Bytes(request.begin(), request.end()), now));
    return open.contains(id);
  };
  EXPECT_FALSE(gets("/"));
  EXPECT_TRUE(gets("/healthz?region=eu"));
  EXPECT_TRUE(std::ranges::all_of(kept, [this](auto id) { return open.contains(id); }));
}

}  // namespace
}  // namespace hearth::test
