// How an edge finds homes, and how a home takes browsers.

#include "actors/edge/edge_machine.hpp"

#include "actors/edge/browser_dial_machine.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::test {
namespace {

using namespace std::chrono_literals;

/// `self` is the super-peer, and `client` the edge.
class EdgeRoutes : public RelayTest {
 public:
  using Output = edge::EdgeMachine::Effects;

  static PeerUp server(const seal::Identity& who, Role role, Millis round_trip = 1ms) {
    auto info = peer(who, role);
    info.round_trip = round_trip;
    return {info};
  }
  void connect(const seal::Identity& who, Role role, Millis round_trip = 1ms) {
    const auto token = machine.step(server(who, role, round_trip), now).asks.at(0).token;
    last = machine.step(Answered{token, envelope(who, Accepted{})}, now);
  }
  void want(std::vector<NodeId> tried = {}) {
    last = machine.step(edge::RouteWanted{1, edge::label_of(home.id), std::move(tried)}, now);
  }
  void locate() { locate({self.id}); }
  void locate(std::vector<NodeId> super_peers) {
    const edge::HomeLocated located{home.id, std::move(super_peers)};
    last = machine.step(Answered{last.asks.at(0).token, envelope(directory, located)}, now);
  }
  void connect_two_super_peers() {
    auto list = nodes();
    auto far = *list.find(far_directory.id);
    far.role = Role::super_peer;
    std::ranges::replace(list.nodes.edit(), *list.find(far_directory.id), far);
    static_cast<void>(machine.step(NodesListed{list}, now));
    connect(directory, Role::directory);
    connect(far_directory, Role::super_peer, 80ms);
    connect(self, Role::super_peer);
  }
  [[nodiscard]] NodeId chosen() const {
    return only<edge::RouteFound>(only<edge::EdgeCommand>(last.commands)).at(0).super_peer;
  }
  template <class What>
  [[nodiscard]] std::size_t ordered() const {
    return only<What>(only<edge::EdgeCommand>(last.commands)).size();
  }

  Instant now{1h};
  edge::EdgeMachine machine{{client.id, {1, 2, 3}, nodes()}};
  Output last;
};

TEST_F(EdgeRoutes, AsksOnceForManyBrowsers) {
  connect(directory, Role::directory);
  connect(self, Role::super_peer);
  want();
  const auto asked = last;
  want();
  EXPECT_TRUE(last.asks.empty());
  last = asked;
  locate();
  EXPECT_EQ(ordered<edge::RouteFound>(), 2U);
  want();
  EXPECT_TRUE(ordered<edge::RouteFound>() == 1 && last.asks.empty());
}

TEST_F(EdgeRoutes, TakesADrainingSuperPeerLast) {
  connect_two_super_peers();
  for (const auto& asked : machine.step(TimerFired{1}, now += 2s).asks) {
    if (asked.to == self.id) {
      last = machine.step(Answered{asked.token, Error{ErrorCode::stopping, ""}}, now);
    }
  }
  want();
  locate({self.id, far_directory.id});
  EXPECT_EQ(chosen(), far_directory.id);
  want({far_directory.id});
  EXPECT_EQ(chosen(), self.id);
}

TEST_F(EdgeRoutes, AsksASoundSuperPeerOnceMoreBeforeAPoorOne) {
  connect_two_super_peers();
  want();
  locate({self.id, far_directory.id});
  const auto after = [this](std::vector<NodeId> tried, bool was_cut_off) {
    last = machine.step(
        edge::RouteWanted{1, edge::label_of(home.id), std::move(tried), false, was_cut_off}, now);
    return chosen();
  };
  EXPECT_EQ(after({far_directory.id}, true), self.id) << "a sound other one comes first";
  last = machine.step(TimerFired{1}, now);
  last = machine.step(edge::SuperPeerTried{far_directory.id, false}, now);
  EXPECT_EQ(after({self.id}, true), self.id);
  EXPECT_EQ(after({self.id, self.id}, true), far_directory.id);
  EXPECT_EQ(after({self.id}, false), far_directory.id) << "silence is not waited for twice";
}

TEST_F(EdgeRoutes, AnswersANameOnceWhateverTheDirectoriesSay) {
  const auto outcome = [this] { return only<edge::NameFound>(last.commands); };
  last = machine.step(edge::NameWanted{7, "ann"}, now);
  EXPECT_EQ(outcome().at(0).home, std::nullopt) << "no directory is there";
  connect(directory, Role::directory);
  last = machine.step(edge::NameWanted{8, "ann"}, now);
  EXPECT_TRUE(outcome().empty());
  locate();
  EXPECT_EQ(outcome().at(0).home, home.id);

  edge::NameLookups names;
  for (const std::uint64_t token : {1U, 2U, 3U}) {
    names.asked(token, 9);
  }
  EXPECT_FALSE(names.answered(1, std::nullopt));
  EXPECT_TRUE(names.answered(2, home.id));
  EXPECT_FALSE(names.answered(3, home.id));
}

TEST_F(EdgeRoutes, UsesAnOldRouteWhileNoDirectoryIsThere) {
  connect(directory, Role::directory);
  connect(self, Role::super_peer);
  want();
  locate();
  last = machine.step(PeerDown{directory.id, 1}, now += 20h);
  want();
  EXPECT_EQ(ordered<edge::RouteFound>(), 1U);
}

TEST_F(EdgeRoutes, RefusesAnUnknownHomeAtOnceAndThenAsksAnotherDirectory) {
  connect(directory, Role::directory);
  now += edge::HeldBrowsers::all_expected_for;
  connect(far_directory, Role::directory, 80ms);
  want();
  EXPECT_EQ(last.asks.at(0).to, directory.id);
  last = machine.step(Answered{last.asks.at(0).token, Error{ErrorCode::home_offline, ""}}, now);
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U);
  want();
  EXPECT_TRUE(ordered<edge::NoRoute>() == 1 && last.asks.empty());
  now += 1s;
  want();
  EXPECT_EQ(last.asks.at(0).to, far_directory.id);
}

TEST_F(EdgeRoutes, LooksAgainWhenEverySuperPeerHasFailed) {
  connect(directory, Role::directory);
  connect(self, Role::super_peer);
  want();
  locate();
  now += 2s;
  last = machine.step(edge::RouteWanted{1, edge::label_of(home.id), {self.id}, true}, now);
  locate();
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U) << "it was turned away, so it is not held";
}

/// The edge knows a route, but the super-peer does not bring the home.
class EdgeHolds : public EdgeRoutes {
 public:
  void SetUp() override {
    connect(directory, Role::directory);
    connect(self, Role::super_peer);
    now += edge::HeldBrowsers::all_expected_for;
    want();
    locate();
  }
  void tell(Result<Envelope> answer) {
    last = machine.step(Answered{last.asks.at(0).token, std::move(answer)}, now);
  }
  void pause() { last = machine.step(TimerFired{1}, now += edge::HeldBrowsers::pause); }
};

TEST_F(EdgeHolds, ABrowserAndTriesTheSameSuperPeerAfterAPause) {
  want({self.id});
  EXPECT_TRUE(last.commands.empty());
  pause();
  EXPECT_EQ(ordered<edge::RouteFound>(), 1U);
}

TEST_F(EdgeHolds, ABrowserWhoseHomeHasOnlyJustLeft) {
  now += 1h;
  want({self.id});
  tell(envelope(directory, edge::HomeLocated{home.id, {}}));
  EXPECT_TRUE(last.commands.empty());
  pause();
  EXPECT_EQ(ordered<edge::RouteFound>(), 1U) << "the last known place is kept";
}

TEST_F(EdgeHolds, NoBrowserWhoseHomeHasBeenGoneForLong) {
  now += edge::HeldBrowsers::expected_for;
  want({self.id});
  tell(Error{ErrorCode::home_offline, ""});
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U);
}

TEST_F(EdgeHolds, ABrowserOfAnUnknownHomeOnlyJustAfterTheServersRestart) {
  last = machine.step(PeerDown{self.id, 1}, now);
  connect(self, Role::super_peer);
  const edge::RouteWanted unknown{2, edge::label_of(directory.id)};
  last = machine.step(unknown, now);
  tell(Error{ErrorCode::home_offline, ""});
  EXPECT_TRUE(last.commands.empty());
  now += edge::HeldBrowsers::all_expected_for;
  pause();
  const auto lookup = last.asks.back().token;
  last = machine.step(Answered{lookup, Error{ErrorCode::home_offline, ""}}, now);
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U);
}

TEST_F(EdgeHolds, OnlySoManyBrowsersOfOneHome) {
  for (std::size_t i = 0; i < edge::HeldBrowsers::held_per_home_max; ++i) {
    want({self.id});
    ASSERT_TRUE(last.commands.empty());
  }
  want({self.id});
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U);
}

TEST_F(EdgeHolds, OnlySoManyBrowsersInAll) {
  edge::HeldBrowsers held;
  const edge::Route route{.home = home.id, .seen_at = now};
  for (std::size_t i = 0; i <= edge::HeldBrowsers::held_max; ++i) {
    const edge::HomeLabel label{{static_cast<std::uint8_t>(i)}};
    ASSERT_EQ(held.hold({i, label}, route, now), i < edge::HeldBrowsers::held_max);
  }
}

TEST_F(EdgeRoutes, WaitsForASuperPeerButNotForEver) {
  connect(directory, Role::directory);
  want();
  locate();
  last = machine.step(TimerFired{1}, now += edge::EdgeMachine::patience);
  EXPECT_EQ(ordered<edge::NoRoute>(), 1U);
  want();
  connect(self, Role::super_peer);
  EXPECT_EQ(ordered<edge::RouteFound>(), 1U);
}

TEST_F(EdgeRoutes, ShowsARefusedPermit) {
  const auto token = machine.step(server(self, Role::super_peer), now).asks.at(0).token;
  last = machine.step(Answered{token, Error{ErrorCode::certificate_invalid, ""}}, now);
  EXPECT_TRUE(only<edge::EdgeStatus>(last.commands).at(0).is_refused);
}

TEST_F(EdgeRoutes, NoticesADrainAndStillRoutesThroughThatSuperPeer) {
  connect(directory, Role::directory);
  connect(self, Role::super_peer);
  const auto region = [this] {
    return only<edge::EdgeStatus>(last.commands).at(0).regions.at(nodes().find(self.id)->region);
  };
  const auto ask_again = [this] {
    const auto asks = machine.step(TimerFired{1}, now += 2s).asks;
    const auto token_of = [&](const auto& who) {
      return std::ranges::find(asks, who.id, &Ask::to)->token;
    };
    last = machine.step(Answered{token_of(directory), envelope(directory, Accepted{})}, now);
    return token_of(self);
  };
  EXPECT_EQ(region().super_peers_open, 1U);

  last = machine.step(Answered{ask_again(), Error{ErrorCode::stopping, ""}}, now);
  EXPECT_TRUE(region().super_peers_open == 0 && region().super_peers_draining == 1);
  want();
  locate();
  EXPECT_EQ(ordered<edge::RouteFound>(), 1U);

  last = machine.step(Answered{ask_again(), Error{ErrorCode::timed_out, ""}}, now);
  EXPECT_TRUE(only<edge::EdgeStatus>(last.commands).empty()) << "a lost answer changes nothing";
  last = machine.step(Answered{ask_again(), envelope(self, Accepted{})}, now);
  EXPECT_EQ(region().super_peers_open, 1U);
}

TEST_F(EdgeRoutes, KeepsKnownRoutesWhenStrangersMakeUpNames) {
  edge::RouteCache cache;
  cache.heard(edge::label_of(home.id), edge::HomeLocated{home.id, {self.id}}, now);
  const auto made_up = [](std::size_t number) {
    return edge::HomeLabel{
        {static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8U)}};
  };
  for (std::size_t number = 0; number <= edge::RouteCache::unknown_max; ++number) {
    cache.heard(made_up(number), std::nullopt, now += 1ms);
  }
  EXPECT_EQ(cache.find(made_up(0)), nullptr);
  EXPECT_NE(cache.find(edge::label_of(home.id)), nullptr);
}

TEST_F(EdgeRoutes, AShortAddressIsToldToSuperPeersAndKeepsNoDirectory) {
  edge::BrowserDialMachine dialler(home.id, nodes());
  bool are_kept = false;
  const auto step = [&](const auto& input) {
    auto out = dialler.step(input, now);
    for (const auto& order : only<KeepDirectories>(out.link)) {
      are_kept = order.are_kept;
    }
    return out;
  };
  step(edge::TakeName{true});
  step(edge::EnableBrowsers{true});
  const auto token = step(server(directory, Role::directory)).asks.at(0).token;
  step(Answered{token, envelope(directory, edge::EdgeDescribed{{"homes.test"}})});
  const auto told = step(server(self, Role::super_peer)).tells.at(0).envelope;
  EXPECT_TRUE(unpack<edge::DescribeEdge>(told).value().takes_name);
  EXPECT_FALSE(are_kept);
}

TEST_F(EdgeRoutes, ReachAHomeOnlyWhileItsOwnerWants) {
  edge::BrowserDialMachine dialler(home.id, nodes());
  EXPECT_TRUE(dialler.step(server(directory, Role::directory), now).asks.empty());
  static_cast<void>(dialler.step(server(self, Role::super_peer), now));
  const Delivered order{ReplyTo{self.id, 1, 1}, self.id, Role::super_peer, 1,
                        envelope(self, edge::OrderBrowserDial{5, "192.0.2.1"})};
  for (const bool is_enabled : {false, true, false}) {
    EXPECT_EQ(dialler.step(edge::EnableBrowsers{is_enabled}, now).asks.size(),
              is_enabled ? 1U : 0U);
    const auto out = dialler.step(order, now);
    EXPECT_EQ(out.replies.at(0).answer.ok(), is_enabled);
    EXPECT_EQ(out.commands.size(), is_enabled ? 1U : 0U);
  }
}

}  // namespace
}  // namespace hearth::test
