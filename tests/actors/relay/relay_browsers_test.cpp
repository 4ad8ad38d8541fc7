// What a super-peer does for the browsers that an edge passes on.

#include "messages/edge/edge_messages.hpp"
#include "messages/relay/relay_events.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::test {
namespace {

using directory::UsageBytes;
using relay::PairId;
using relay::RelayExternal;

/// `client` is the edge.
class RelayBrowsers : public RelayTest {
 public:
  void SetUp() override {
    relay::RelayLimits limits;
    limits.browsers = {.strangers = 8, .strangers_per_home = 3, .vouched_per_home = 2};
    boot(limits);
    up(home, Role::home);
    ASSERT_EQ(attach(), ErrorCode::none);
    up(client, Role::client);
    introduce(false);
  }

  void introduce(bool is_leaving) {
    const edge::IntroduceEdge introduction{
        seal::sign_edge_permit(client.id, {"homes.test"}, far_directory), is_leaving};
    ASSERT_EQ(ask(client, Role::client, introduction), ErrorCode::none);
  }
  PairId connect() {
    const auto out = open_from(client, "192.0.2.1");
    bench->step(Answered{out.asks.at(0).token, pack({}, Accepted{})});
    return only<relay::ExpectLeg>(out.commands).at(0).pair;
  }
  void tick_after(Millis time) {
    bench->now += time;
    note_cuts(bench->step(TimerFired{1}));
  }

  Effects open_from(const seal::Identity& sender, const std::string& source) {
    return bench->step(RelayExternal(relay::OpenWanted{1, sender.id, {home.id, {}, {}, source}}));
  }
  PairId browse(const std::string& source = "192.0.2.1") {
    const auto out = open_from(client, source);
    note_cuts(out);
    return only<relay::ExpectLeg>(out.commands).at(0).pair;
  }
  void note_cuts(const Effects& out) {
    for (const auto& each : only<relay::CutPairs>(out.commands)) {
      cut.insert(cut.end(), each.pairs.begin(), each.pairs.end());
    }
  }
  void vouch(PairId pair) {
    ASSERT_EQ(ask(home, Role::home, edge::VouchForPair{pair}), ErrorCode::none);
    note_cuts(bench->effects);
  }
  void meter(PairId pair, std::uint64_t to_client, std::uint64_t to_home) {
    note_cuts(bench->step(RelayExternal(relay::PairsMetered{{{pair, to_client, to_home}}})));
  }
  UsageBytes charged() {
    bench->step(TimerFired{1});
    UsageBytes sum;
    EXPECT_TRUE(disk.log.rows(Machine::stream, "u", [&sum](std::string_view, BytesView row) {
      sum += std::get<directory::UsageBill>(decode<relay::RelayEvent>(row).value()).bytes;
      return Result<void>();
    }));
    return sum;
  }

  std::vector<PairId> cut;
};

TEST_F(RelayBrowsers, OrdersTheHomeToDialWithTheBrowsersAddress) {
  const auto out = open_from(client, "192.0.2.1");
  EXPECT_EQ(out.asks.at(0).to, home.id);
  EXPECT_EQ(unpack<edge::OrderBrowserDial>(out.asks.at(0).envelope).value().browser, "192.0.2.1");
}

TEST_F(RelayBrowsers, TakesBrowsersOnlyFromAnEdge) {
  up(stranger, Role::client);
  const auto out = open_from(stranger, "192.0.2.1");
  EXPECT_EQ(only<relay::DenyOpen>(out.commands).at(0).reason, ErrorCode::not_allowed);
}

TEST_F(RelayBrowsers, ChargesEveryByteOnceTheHomeHasVouchedAndNoneBefore) {
  const auto pair = browse();
  meter(pair, 1000, 70);
  up(stranger, Role::home);
  ASSERT_EQ(ask(stranger, Role::home, edge::VouchForPair{pair}), ErrorCode::none);
  EXPECT_EQ(charged(), UsageBytes{});
  vouch(pair);
  vouch(pair);
  meter(pair, 500, 7);
  EXPECT_EQ(charged(), (UsageBytes{1500, 77}));
}

TEST_F(RelayBrowsers, ChargesAConnectionThatEndedBeforeItsVouchCame) {
  const auto pair = browse();
  bench->step(RelayExternal(relay::PairEnded{{pair, 1000, 70}}));
  vouch(pair);
  EXPECT_EQ(charged(), (UsageBytes{1000, 70}));
  EXPECT_EQ(bench->machine().counts().streams, 0U);
}

TEST_F(RelayBrowsers, ChargesAHomeThatSendsMuchWithoutVouching) {
  const auto pair = browse();
  meter(pair, relay::BrowserPairs::stranger_bytes_free - 1, 900'000'000);
  meter(pair, 11, 0);
  EXPECT_EQ(charged(), (UsageBytes{10, 0}));
}

TEST_F(RelayBrowsers, LetsStrangersDisplaceOnlyTheHeaviestSourcesStrangers) {
  vouch(browse());
  browse("192.0.2.2");
  const std::vector oldest{browse(), browse()};
  browse();
  browse();
  EXPECT_EQ(cut, oldest);
}

TEST_F(RelayBrowsers, BoundsVouchedConnectionsToo) {
  vouch(browse("192.0.2.2"));
  const auto oldest = browse();
  vouch(oldest);
  vouch(browse());
  EXPECT_EQ(cut, std::vector{oldest});
}

TEST_F(RelayBrowsers, CutsBrowsersWhenTheirHomeGoes) {
  const auto pair = browse();
  note_cuts(bench->step(PeerDown{home.id, 1}));
  EXPECT_EQ(cut, std::vector{pair});
}

TEST_F(RelayBrowsers, LetsANewConnectionFinishItsFirstRequestWhenTheHomeGoes) {
  const auto older = connect();
  bench->now += relay::BrowserPairs::first_request_time;
  const auto newer = connect();
  note_cuts(bench->step(PeerDown{home.id, 1}));
  note_cuts(bench->step(TimerFired{1}));
  EXPECT_EQ(cut, std::vector{older});
  bench->now += relay::BrowserPairs::first_request_time;
  note_cuts(bench->step(TimerFired{1}));
  EXPECT_EQ(cut, (std::vector{older, newer}));
}

TEST_F(RelayBrowsers, KeepsOnlyConnectionsInUseWhenAHomeLeavesItsDrain) {
  const auto download = connect();
  const auto idle = connect();
  bench->step(RelayExternal(relay::DrainAsked{1, true}));
  note_cuts(bench->step(PeerDown{home.id, 1}));
  for (int i = 0; i < 4; ++i) {
    tick_after(relay::BrowserPairs::unused_patience / 2);
    meter(download, 100'000, 0);
    meter(idle, 39, 39);
  }
  EXPECT_EQ(cut, std::vector{idle});
}

TEST_F(RelayBrowsers, KeepsADownloadWhenItsHomeCallsAgainDuringTheDrain) {
  connect();
  bench->step(RelayExternal(relay::DrainAsked{1, true}));
  note_cuts(bench->step(PeerDown{home.id, 1}));
  up(home, Role::home);
  ASSERT_EQ(attach(), ErrorCode::stopping);
  note_cuts(bench->step(PeerDown{home.id, 1}));
  tick_after(relay::BrowserPairs::first_request_time);
  EXPECT_TRUE(cut.empty());
}

TEST_F(RelayBrowsers, CutsAndCountsADownloadThatOutlastsTheDrain) {
  const auto download = connect();
  bench->step(RelayExternal(relay::DrainAsked{1, true, Millis{10'000}}));
  note_cuts(bench->step(PeerDown{home.id, 1}));
  tick_after(Millis{9000});
  EXPECT_TRUE(cut.empty());
  EXPECT_EQ(bench->machine().counts().streams, 1U);
  tick_after(Millis{1000});
  EXPECT_EQ(cut, std::vector{download});
  bench->step(RelayExternal(relay::PairEnded{{download}, ErrorCode::stopping}));
  tick_after(Millis{500});
  EXPECT_EQ(bench->machine().counts().streams_cut, 1U);
  bench->step(RelayExternal(relay::DrainAsked{2, false}));
  EXPECT_EQ(bench->machine().counts().streams_cut, 0U);
}

TEST_F(RelayBrowsers, TellsTheHomeOnceOfEachConnectionOfALeavingEdgeWhenItIsNoLongerNew) {
  const auto pair = connect();
  introduce(true);
  EXPECT_TRUE(bench->effects.tells.empty());
  bench->now += relay::BrowserPairs::first_request_time;
  introduce(false);
  EXPECT_TRUE(bench->effects.tells.empty());
  introduce(true);
  EXPECT_EQ(unpack<relay::LeaveRelay>(bench->effects.tells.at(0).envelope).value().pair, pair);
  introduce(true);
  EXPECT_TRUE(bench->effects.tells.empty());
}

TEST_F(RelayBrowsers, EndsAnIdleConnectionItselfWhenTheEdgeLeaves) {
  const auto idle = connect();
  tick_after(relay::BrowserPairs::unused_patience);
  EXPECT_TRUE(cut.empty());
  introduce(true);
  tick_after(Millis{500});
  EXPECT_EQ(cut, std::vector{idle});
}

TEST_F(RelayBrowsers, CutsAnOpenConnectionWhenTheQuotaIsUsedUp) {
  up(directory, Role::directory);
  const auto pair = browse();
  vouch(pair);
  meter(pair, 1000, 0);
  pass(relay::UsageOutbox::told_every);
  for (const auto& asked : bench->step(TimerFired{1}).asks) {
    if (unpack<directory::ReportUsage>(asked.envelope)) {
      bench->step(Answered{asked.token, Error{ErrorCode::quota_exceeded, ""}});
    }
  }
  meter(pair, 1000, 0);
  EXPECT_EQ(cut, std::vector{pair});
  EXPECT_EQ(only<relay::DenyOpen>(open_from(client, "192.0.2.1").commands).at(0).reason,
            ErrorCode::quota_exceeded);
}

TEST_F(RelayBrowsers, DropsAnEdgeWhoseIssuerIsStruck) {
  auto list = nodes();
  std::erase_if(list.nodes.edit(),
                [this](const auto& node) { return node.id() == far_directory.id; });
  EXPECT_EQ(only<DropPeer>(bench->step(NodesListed{list}).link).at(0).node, client.id);
  EXPECT_EQ(only<relay::DenyOpen>(open_from(client, "192.0.2.1").commands).size(), 1U);
}

}  // namespace
}  // namespace hearth::test
