#include "actors/visit/visit_policy.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace hearth::visit {
namespace {

using namespace std::chrono_literals;

Moment moment_at(Millis elapsed) {
  return {elapsed, WallTime(1000h + elapsed)};
}

client::HomeView shared_home(Millis expires) {
  client::HomeView view;
  view.shares.push_back({7, {}});
  view.shares.back().granted.expires_ms = moment_at(expires).wall.time_since_epoch().count();
  return view;
}

struct VisitRules : ::testing::Test {
  Network lan{"192.168.1.0/24", "router"};
  Device tv{"192.168.1.20", "tv", "Living Room TV"};
  VisitPolicy policy{moment_at(0s), 12h, lan, {shared_home(24h)}};
};

TEST_F(VisitRules, ADeviceWaitsUntilItIsAllowed) {
  EXPECT_FALSE(policy.admit(tv));
  ASSERT_TRUE(policy.allow(policy.address_of("living  room").value()));
  EXPECT_TRUE(policy.admit(tv));
  EXPECT_FALSE(policy.admit({"192.168.1.21", "other", tv.name}));
  EXPECT_EQ(policy.address_of(tv.name).error().code, ErrorCode::value_invalid);
  EXPECT_EQ(policy.address_of("").error().code, ErrorCode::not_found);
}

TEST_F(VisitRules, AnAllowanceDoesNotPassToTheNextHolderOfTheAddress) {
  ASSERT_TRUE(policy.allow(tv.address));
  EXPECT_TRUE(policy.admit(tv));
  EXPECT_FALSE(policy.admit({tv.address, "", ""}));
  EXPECT_FALSE(policy.admit({tv.address, "phone", "A\x1b[2J"}));
  EXPECT_EQ(policy.devices().at(0).name, "A?[2J");
}

TEST_F(VisitRules, OnlyRecognizableDevicesStayAllowedAfterASuspendOrADropout) {
  const Device unseen{"192.168.1.30", "radio", ""};
  ASSERT_TRUE(policy.allow(tv.address) && policy.admit(tv) && policy.allow(unseen.address));
  auto dropout = policy;
  policy.observe_time(moment_at(1h));
  dropout.observe_network({});
  EXPECT_FALSE(dropout.admit(tv));
  dropout.observe_network({lan.subnet, ""});
  for (auto* each : {&policy, &dropout}) {
    EXPECT_TRUE(each->admit(tv));
    EXPECT_FALSE(each->admit(unseen));
  }
}

TEST_F(VisitRules, AnotherSubnetOrRouterEndsIt) {
  for (const auto& other : {Network{"10.0.0.0/8", "router"}, Network{lan.subnet, "cafe"}}) {
    auto moved = policy;
    moved.observe_network(other);
    moved.observe_network(lan);
    EXPECT_EQ(moved.ended(), EndReason::network_changed);
  }
}

TEST_F(VisitRules, EitherClockEndsIt) {
  ASSERT_TRUE(policy.allow(tv.address) && policy.admit(tv));
  policy.observe_time(moment_at(12h - 1ms));
  EXPECT_TRUE(policy.admit(tv));
  for (const auto& late : {Moment{12h, moment_at(0s).wall}, Moment{11h, moment_at(12h).wall}}) {
    auto over = policy;
    over.observe_time(late);
    EXPECT_EQ(over.ended(), EndReason::expired);
    EXPECT_FALSE(over.admit(tv));
  }
}

TEST_F(VisitRules, ItLastsNoLongerThanALiveShare) {
  const VisitPolicy brief(moment_at(0s), 12h, lan, {shared_home(-1h), shared_home(2h)});
  EXPECT_EQ(brief.ends_at(), moment_at(2h).wall);
}

TEST_F(VisitRules, ARevocationEndsItAndAnOutageDoesNot) {
  using View = Result<client::HomesView>;
  policy.observe_homes(Error{ErrorCode::timed_out, {}});
  policy.observe_homes(client::HomesView{{shared_home(24h)}});
  EXPECT_FALSE(policy.ended());
  for (const auto& view : {View(Error{ErrorCode::not_allowed, {}}), View(client::HomesView{}),
                           View(client::HomesView{{client::HomeView{}}})}) {
    auto revoked = policy;
    revoked.observe_homes(view);
    EXPECT_EQ(revoked.ended(), EndReason::revoked);
  }
}

TEST_F(VisitRules, ACrowdDoesNotPushOutAnAllowedDevice) {
  ASSERT_TRUE(policy.allow(tv.address));
  for (int host = 50; host < 250; ++host) {
    EXPECT_FALSE(policy.admit({"192.168.1." + std::to_string(host), "crowd", ""}));
  }
  EXPECT_EQ(policy.devices().size(), devices_max);
  EXPECT_TRUE(policy.admit(tv));
}

}  // namespace
}  // namespace hearth::visit
