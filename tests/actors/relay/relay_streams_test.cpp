// Streams as the relay machine sees them: admission and ends.

#include "actors/relay/relay_machine.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;

class RelayStreams : public test::RelayTest {
 protected:
  RelayExternal wanted(ConnectionId connection = 1) const {
    return OpenWanted{connection, client.id, {home.id, ticket(), Bytes{1, 2, 3}}};
  }

  /// The pair that the engine was told to expect, 0 if it was refused.
  PairId admit(ConnectionId connection = 1) {
    last = bench->step(wanted(connection));
    const auto expected = only<ExpectLeg>(last.commands);
    return expected.empty() ? 0 : expected[0].pair;
  }

  ErrorCode denied() const {
    const auto denials = only<DenyOpen>(last.commands);
    return denials.empty() ? ErrorCode::none : denials[0].reason;
  }

  Effects last;
};

TEST_F(RelayStreams, TellsTheEngineWhoPaysAndTheRateOfTheTicket) {
  gather();
  auto limited = leave(directory);
  limited.rate_bytes_s = 500'000;
  const auto signed_ticket = seal::sign_ticket(limited, directory.signing_seed);
  last = bench->step(RelayExternal(OpenWanted{1, client.id, {home.id, signed_ticket, Bytes{1}}}));
  const auto payer = only<ExpectLeg>(last.commands).at(0).payer;
  EXPECT_EQ(payer.account, household);
  EXPECT_EQ(payer.ticket_rate, 500'000U);
}

TEST_F(RelayStreams, OrdersTheHomeToDialForAnAdmittedStream) {
  gather();
  const auto pair = admit(5);
  ASSERT_NE(pair, 0U);
  EXPECT_EQ(only<ExpectLeg>(last.commands)[0].connection, 5U);
  EXPECT_EQ(only<ExpectLeg>(last.commands)[0].home, home.id);
  ASSERT_EQ(last.asks.size(), 1U);
  EXPECT_EQ(last.asks[0].to, home.id);
  const auto order = unpack<OrderDial>(last.asks[0].envelope);
  ASSERT_TRUE(order);
  EXPECT_EQ(order.value().pair, pair);
  EXPECT_EQ(order.value().client, client.id);
  EXPECT_EQ(order.value().sealed_request, (Bytes{1, 2, 3}));
}

TEST_F(RelayStreams, NamesPairsThatNoEarlierProcessHasNamed) {
  gather();
  const auto first = admit();
  gather();
  EXPECT_NE(admit(), first);
}

TEST_F(RelayStreams, DeniesAStreamWithoutAGoodTicket) {
  gather();
  last = bench->step(RelayExternal(OpenWanted{1, client.id, {home.id, Bytes(40), {}}}));
  EXPECT_EQ(denied(), ErrorCode::ticket_invalid);
  EXPECT_TRUE(last.asks.empty());
}

TEST_F(RelayStreams, DeniesAStreamOfAnotherClientsTicket) {
  gather();
  up(stranger, Role::client);
  last = bench->step(RelayExternal(OpenWanted{1, stranger.id, {home.id, ticket(), {}}}));
  EXPECT_EQ(denied(), ErrorCode::ticket_invalid);
}

TEST_F(RelayStreams, DeniesAStreamToAHomeThatIsAway) {
  gather();
  bench->step(PeerDown{home.id, 1});
  EXPECT_EQ(admit(), 0U);
  EXPECT_EQ(denied(), ErrorCode::home_offline);
}

TEST_F(RelayStreams, DeniesAStreamThatTheHomeDoesNotTake) {
  gather();
  admit(5);
  last = bench->step(Answered{last.asks.at(0).token, Error{ErrorCode::not_allowed, ""}});
  ASSERT_EQ(only<DenyOpen>(last.commands).size(), 1U);
  EXPECT_EQ(only<DenyOpen>(last.commands)[0].connection, 5U);
  EXPECT_EQ(denied(), ErrorCode::not_allowed);
}

TEST_F(RelayStreams, TellsTheClientThatItsSessionWithTheHomeIsOver) {
  gather();
  admit(5);
  last = bench->step(Answered{last.asks.at(0).token, Error{ErrorCode::session_ended, ""}});
  EXPECT_EQ(denied(), ErrorCode::session_ended);
}

TEST_F(RelayStreams, BoundsStreamsAndFreesTheirPlaces) {
  boot({.streams_per_client = 2});
  up(home, Role::home);
  attach();
  up(client, Role::client);
  const auto first = admit(1);
  admit(2);
  EXPECT_EQ(admit(3), 0U);
  EXPECT_EQ(denied(), ErrorCode::limit_reached);
  bench->step(RelayExternal(PairEnded{{.pair = first}, ErrorCode::none}));
  EXPECT_NE(admit(4), 0U);
}

TEST_F(RelayStreams, CutsStreamsWhoseTicketHasEnded) {
  gather();
  const auto pair = admit();
  pass(45s);
  const auto cut = only<CutPairs>(bench->step(TimerFired{1}).commands);
  ASSERT_EQ(cut.size(), 1U);
  EXPECT_EQ(cut[0].pairs, std::vector<PairId>{pair});
}

TEST_F(RelayStreams, KeepsStreamsOverABreakOfTheControlSession) {
  gather();
  admit();
  bench->step(PeerDown{client.id, 1});
  pass(10s);
  EXPECT_TRUE(only<CutPairs>(bench->step(TimerFired{1}).commands).empty());
  EXPECT_EQ(bench->machine().counts().streams, 1U);
}

}  // namespace
}  // namespace hearth::relay
