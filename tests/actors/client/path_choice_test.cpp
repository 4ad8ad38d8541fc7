// Which path the streams of a home take, and which addresses a client is willing to dial.

#include "actors/client/path_choice.hpp"

#include "actors/client/resume_policy.hpp"
#include "messages/home/sealed_request.hpp"
#include "tests/support/client_bench.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <string>

namespace hearth::client::testing {
namespace {

using home::DirectAddress;
using home::PathKind;
using home::PathObstacle;

const DirectAddress lan{PathKind::lan, {"192.168.1.7", 24377}};
const DirectAddress ipv6{PathKind::ipv6, {"2001:db8::7", 24377}};
const DirectAddress mapped{PathKind::mapped, {"203.0.113.7", 24377}};
const StreamBroken silence{{ErrorCode::timed_out, ""}, true};

std::vector<AddressRange> subnet(std::string_view text) {
  return {AddressRange::parse(text).value_or(AddressRange())};
}

StreamPlan relayed_plan(std::uint8_t session) {
  const seal::StreamContext context{secret_of(session), {}, 1};
  auto sealed = home::seal_request(context, {});
  return {{{"relay.test", 1}},      {}, {},          {1}, {}, context,
          std::move(sealed.grants), {}, {relay_a.id}};
}

/// A choice, and the gateway and network around it.
class PathChoiceTest : public ::testing::Test {
 public:
  PathChoiceTest() { choice.set_subnets(subnet("192.168.1.20/24"), now); }

  [[nodiscard]] HomeAddresses listing() const {
    return {shown, seal::data_key(secret_of(session)), 80ms};
  }

  /// Carries out all orders at once.
  void settle() {
    for (bool is_busy = true; is_busy;) {
      const auto orders = choice.advance(now);
      parked_at = orders.park_at.value_or(parked_at);
      for (const auto& probe : orders.probes) {
        const auto& host = probe.place.endpoints.at(0).host;
        ++probes[host];
        choice.probed(probe.id, silent.contains(host) ? std::nullopt : std::optional(2ms), now);
      }
      if (orders.asks) {
        ++asks;
        choice.listed(listing(), now);
      }
      is_busy = orders.asks || !orders.probes.empty();
    }
  }

  void use_for(Millis time) {
    for (const auto end = now + time; now < end; now += 100ms) {
      choice.used(now);
      settle();
    }
  }

  StreamPlan plan() {
    auto made = relayed_plan(session);
    choice.route(made, now);
    return made;
  }

  [[nodiscard]] PathReason reason() const { return choice.view(now).value_or(PathView{}).reason; }

  Instant now{1h};
  PathChoice choice;
  home::AddressesShown shown{
      {mapped, ipv6, lan}, PathObstacle::none, PathObstacle::none, PathObstacle::none};
  std::uint8_t session = 1;
  std::set<std::string> silent;
  std::map<std::string, int> probes;
  std::vector<link::DataPlace> parked_at;
  int asks = 0;
};

TEST(MayDial, TakesALanAddressOnlyInsideAnOwnSubnet) {
  const auto own = subnet("192.168.1.20/24");
  EXPECT_TRUE(may_dial(lan, own));
  EXPECT_FALSE(may_dial(lan, subnet("192.168.2.20/24")));
  EXPECT_FALSE(may_dial({PathKind::lan, {"192.168.1.7", 22}}, own));
  for (const auto* host : {"127.0.0.1", "169.254.0.9", "224.0.0.1", "0.0.0.0", "::1", "fe80::1"}) {
    EXPECT_FALSE(may_dial({PathKind::lan, {host, 24377}}, subnet("::/0"))) << host;
  }
}

TEST(MayDial, TakesOtherKindsOnlyAtPublicAddressesInTheirUsualSpelling) {
  EXPECT_TRUE(may_dial(ipv6, {}));
  EXPECT_TRUE(may_dial(mapped, {}));
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): a later release may send it.
  EXPECT_FALSE(may_dial({static_cast<PathKind>(9), mapped.endpoint}, {}));
  for (const auto* host : {"192.168.1.7",
                           "10.1.1.1",
                           "172.31.0.1",
                           "100.64.0.1",
                           "127.0.0.1",
                           "169.254.0.9",
                           "0.0.0.0",
                           "239.1.1.1",
                           "255.255.255.255",
                           "::",
                           "::1",
                           "fd00::1",
                           "fe80::1",
                           "ff02::1",
                           "::ffff:10.0.0.1",
                           "64:ff9b::a00:1",
                           "2002:a00:1::1",
                           "0177.0.0.1",
                           "2130706433",
                           "cafe.de",
                           "203.0.113.0/24",
                           ""}) {
    for (const auto kind : {PathKind::ipv6, PathKind::mapped}) {
      EXPECT_FALSE(may_dial({kind, {host, 24377}}, subnet("192.168.1.20/24"))) << host;
    }
  }
}

TEST_F(PathChoiceTest, AStreamDoesNotWaitForTheRaceAndMovesWhenItIsWon) {
  const auto first = plan();
  EXPECT_FALSE(first.route.direct);
  EXPECT_FALSE(choice.is_better_than(first.route, now));
  settle();
  EXPECT_TRUE(choice.is_better_than(first.route, now));
  const auto second = plan();
  EXPECT_EQ(second.route.direct, lan);
  EXPECT_EQ(second.data, std::vector{lan.endpoint});
  EXPECT_EQ(second.data_key.name, listing().key.name);
  EXPECT_FALSE(choice.is_better_than(second.route, now));
  ASSERT_EQ(parked_at.size(), 1U);
  EXPECT_EQ(parked_at[0].endpoints, second.data);
}

TEST_F(PathChoiceTest, PrefersTheLanThenTheInternetThenTheRelay) {
  for (const auto& best : {lan, mapped, ipv6}) {
    use_for(11s);
    EXPECT_EQ(choice.path(now), best.kind);
    silent.insert(best.endpoint.host);
  }
  use_for(11s);
  EXPECT_EQ(choice.path(now), PathKind::relay);
  EXPECT_EQ(reason(), PathReason::unreachable);
  EXPECT_TRUE(parked_at.empty());
}

TEST_F(PathChoiceTest, AfterABreakTheRelayIsUsedUntilANewProbeSucceeds) {
  use_for(1s);
  const auto route = plan().route;
  choice.refresh(now);
  static_cast<void>(choice.advance(now));
  choice.listed(listing(), now);
  const auto early = choice.advance(now).probes;
  ASSERT_EQ(early.size(), 3U);
  choice.broke(route, silence, now);
  for (const auto& probe : early) {
    choice.probed(probe.id, 1ms, now);
  }
  EXPECT_FALSE(plan().route.direct) << "a probe from before the break proves nothing";
  EXPECT_EQ(reason(), PathReason::broke);
  use_for(1900ms);
  EXPECT_EQ(choice.path(now), PathKind::mapped);
  use_for(200ms);
  EXPECT_EQ(choice.path(now), PathKind::lan);
}

TEST_F(PathChoiceTest, APathThatAnswersProbesAndBreaksStreamsIsTriedEverMoreRarely) {
  shown.addresses = {lan};
  int breaks = 0;
  for (const auto end = now + 10min; now < end; use_for(100ms)) {
    if (const auto route = plan().route; route.direct) {
      choice.broke(route, silence, now);
      ++breaks;
    }
  }
  EXPECT_GE(breaks, 10);
  EXPECT_LE(breaks, 15);
}

TEST_F(PathChoiceTest, ARefusalByTheHomeIsNoFaultOfThePath) {
  use_for(1s);
  choice.broke(plan().route, {{ErrorCode::item_unknown, ""}, false}, now);
  choice.broke(plan().route, {{ErrorCode::limit_reached, ""}, true}, now);
  EXPECT_EQ(choice.path(now), PathKind::lan);
}

TEST_F(PathChoiceTest, ASlowPathIsLeftUnlessTheRelayIsNoFaster) {
  shown.addresses = {lan};
  use_for(1s);
  choice.was_slow(plan().route, 100'000, now);
  use_for(1min);
  EXPECT_EQ(reason(), PathReason::too_slow);
  choice.was_slow(plan().route, 400'000, now);
  use_for(1s);
  EXPECT_EQ(choice.path(now), PathKind::relay);
  choice.was_slow(plan().route, 100'000, now);
  use_for(1s);
  const auto route = plan().route;
  EXPECT_EQ(route.direct, lan);
  EXPECT_GT(route.stay_for, 8min);
}

TEST_F(PathChoiceTest, FollowsANewSessionAndANewNetwork) {
  use_for(1s);
  ++session;
  EXPECT_FALSE(plan().route.direct);
  settle();
  EXPECT_EQ(plan().data_key.name, listing().key.name);
  choice.set_subnets(subnet("10.0.0.5/8"), now);
  EXPECT_FALSE(plan().route.direct);
  probes.clear();
  use_for(30s);
  EXPECT_EQ(choice.path(now), PathKind::mapped);
  EXPECT_FALSE(probes.contains(lan.endpoint.host));
}

TEST_F(PathChoiceTest, AnIdleClientStopsAskingAndParking) {
  use_for(100ms);
  for (int wakes = 0; const auto wake = choice.wake_at(now); ++wakes) {
    ASSERT_LT(wakes, 10);
    now = *wake;
    settle();
  }
  EXPECT_EQ(asks, 3);
  EXPECT_TRUE(parked_at.empty());
  EXPECT_EQ(choice.path(now), PathKind::lan) << "the next song starts on the path of the last";
  EXPECT_EQ(choice.path(now + 10min), PathKind::relay);
}

TEST_F(PathChoiceTest, IsSettledWhenNoProbeCanChangeTheAnswer) {
  choice.refresh(now);
  EXPECT_TRUE(choice.advance(now).asks);
  EXPECT_FALSE(choice.is_settled());
  choice.listed(listing(), now);
  const auto race = choice.advance(now).probes;
  choice.probed(race.at(1).id, 30ms, now);
  EXPECT_FALSE(choice.is_settled());
  choice.probed(race.at(2).id, 1ms, now);
  EXPECT_TRUE(choice.is_settled());
  EXPECT_EQ(choice.view(now).value_or(PathView{}).round_trip, 1ms);
}

TEST_F(PathChoiceTest, SaysWhyItRelays) {
  silent = {lan.endpoint.host};
  const auto reason_with = [this](home::AddressesShown told) {
    shown = std::move(told);
    choice.refresh(now);
    settle();
    return reason();
  };
  using enum PathObstacle;
  const DirectAddress elsewhere{PathKind::lan, {"10.0.0.7", 24377}};
  EXPECT_EQ(reason_with({}), PathReason::turned_off);
  EXPECT_EQ(reason_with({{elsewhere}, none, not_allowed, not_allowed}), PathReason::not_allowed);
  EXPECT_EQ(reason_with({{lan}, none, not_allowed, not_allowed}), PathReason::unreachable);
  EXPECT_EQ(reason_with({{lan}, none, no_address, double_nat}), PathReason::double_nat);
  EXPECT_EQ(choice.view(now).value_or(PathView{}).round_trip, 80ms);
  choice = PathChoice(false);
  probes.clear();
  EXPECT_EQ(reason_with({{mapped}, none, none, none}), PathReason::turned_off_here);
  EXPECT_TRUE(probes.empty());
}

/// Gives a choice random inputs, with probes that end late and in any order.
class RandomPaths : public PathChoiceTest {
 public:
  void act(std::mt19937& random) {
    switch (random() % 12) {
      case 0: session = static_cast<std::uint8_t>(session + (random() % 4 == 0 ? 1 : 0)); break;
      case 1: now += Millis{random() % 5000}; break;
      case 2:
      case 3:
        if (std::exchange(is_asked, false)) {
          std::shuffle(shown.addresses.begin(), shown.addresses.end(), random);
          choice.listed(random() % 5 == 0 ? std::nullopt : std::optional(listing()), now);
        }
        break;
      case 4:
      case 5: stream(random() % 4 == 0); break;
      default: end_a_probe(random);
    }
    const auto orders = choice.advance(now);
    EXPECT_FALSE(is_asked && orders.asks);
    is_asked = is_asked || orders.asks;
    for (const auto& probe : orders.probes) {
      EXPECT_NE(probe.place.endpoints.at(0).host, "10.9.9.9");
      pending.push_back({probe, breaks});
    }
    EXPECT_GT(choice.wake_at(now).value_or(Instant::max()), now);
  }

  void end_a_probe(std::mt19937& random) {
    if (pending.empty()) {
      return;
    }
    std::swap(pending[random() % pending.size()], pending.back());
    const auto [probe, breaks_before] = pending.back();
    pending.pop_back();
    const bool works = random() % 4 != 0;
    if (works && breaks_before == breaks) {
      proven.push_back(probe.place);
    }
    choice.probed(probe.id, works ? std::optional(Millis{1 + random() % 50}) : std::nullopt, now);
  }

  void stream(bool fails) {
    const auto made = plan();
    EXPECT_FALSE(choice.is_better_than(made.route, now)) << "a stream would move for ever";
    if (!made.route.direct) {
      return;
    }
    ++direct_streams;
    EXPECT_EQ(made.data_key.name, listing().key.name);
    EXPECT_NE(std::find(proven.begin(), proven.end(), link::DataPlace{made.data, made.data_key}),
              proven.end());
    if (fails) {
      choice.broke(made.route, silence, now);
      proven.clear();
      ++breaks;
    }
  }

  struct Pending {
    PathProbe probe;
    int breaks = 0;
  };
  std::vector<Pending> pending;
  std::vector<link::DataPlace> proven;  ///< By a probe that began after the last break.
  bool is_asked = false;
  int breaks = 0;
  int direct_streams = 0;
};

TEST_F(RandomPaths, GoesDirectOnlyWhereAProbeHasSucceededAndRecoversFromAnyHistory) {
  shown.addresses.push_back({PathKind::lan, {"10.9.9.9", 24377}});
  shown.addresses.push_back({PathKind::mapped, {"10.9.9.9", 24377}});
  for (unsigned seed = 1; seed <= 100 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    for (int step = 0; step < 400; ++step) {
      act(random);
    }
    while (!pending.empty()) {
      end_a_probe(random);
    }
    if (std::exchange(is_asked, false)) {
      choice.listed(listing(), now);
    }
    use_for(PathChoice::hold_most + PathChoice::ask_period);
    EXPECT_EQ(plan().route.direct, lan);
    ++session;  // The probes of `use_for` are not in `proven`.
  }
  EXPECT_GT(direct_streams, 500);
  EXPECT_GT(breaks, 100);
}

TEST(ResumePolicyOnPaths, NeitherADirectBreakNorAMoveCountsAgainstTheSuperPeer) {
  Instant now{1h};
  ResumePolicy policy(now);
  policy.planned({{}, {}, 0, lan}, now);
  EXPECT_EQ(policy.after_break(silence, now), (Resume{Resume::Step::retry, 0ms}));
  policy.planned({relay_a.id}, now);
  policy.received(100, now);
  EXPECT_FALSE(policy.move(now + 400ms));
  now += 500ms;
  EXPECT_EQ(policy.after_break(policy.move(now).value_or(StreamBroken{}), now),
            (Resume{Resume::Step::retry, 0ms}));
  const auto question = policy.question(attic.id, {});
  EXPECT_EQ(question.attempt, 0U);
  EXPECT_FALSE(question.slow);
}

class AskingForAddresses : public ClientBench {
 public:
  [[nodiscard]] HomeAddresses told() {
    const auto* given = answer_to(7);
    return given != nullptr && given->ok() ? std::get<HomeAddresses>(given->value())
                                           : HomeAddresses{};
  }
};

TEST_F(AskingForAddresses, GivesTheKeyOfTheSessionAndTheRoundTrip) {
  open_session();
  peer_up(attic, Role::home, 5, true);
  ask_ui(7, AskAddresses{attic.id});
  bench.now += 80ms;
  answer(home::ShowAddresses::kind, home::AddressesShown{{lan}});
  EXPECT_EQ(told().shown.addresses, std::vector{lan});
  EXPECT_EQ(told().key.name, seal::data_key(secret_of(5)).name);
  EXPECT_EQ(told().round_trip, 80ms);
}

}  // namespace
}  // namespace hearth::client::testing
