// `./dev journey paths` runs the same code against miniupnpd. The router here is a fake, for the
// hours that a lease takes and for the ways in which other routers differ.

#include "nodes/home/reach/address_list.hpp"
#include "nodes/home/reach/lease_thread.hpp"
#include "nodes/home/reach/leases.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fcntl.h>
#include <future>
#include <map>
#include <random>
#include <unistd.h>

namespace hearth::reach {
namespace {

using namespace std::chrono_literals;
using home::PathKind;
using home::PathObstacle;

constexpr std::uint16_t port = 24377;

struct RouterState {
  struct Entry {
    bool is_ours = true;
    Lease::Time until = Lease::Time::max();
  };

  Lease::Time now{};
  int boots = 1;  ///< A connection to an earlier boot gets no answer.
  bool is_on = true;
  bool is_only_permanent = false;
  bool refuses = false;
  Router::Uplink uplink{true, "203.0.113.7"};
  std::string own_address = "2001:db8::2";
  std::map<std::uint16_t, Entry> mappings;
  std::map<std::string, std::string> pinholes;
  int searches = 0;
  int requests_to_map = 0;
};

/// Like some real ones, it lets anybody replace or remove any mapping.
class FakeRouter final : public Router {
 public:
  explicit FakeRouter(RouterState& state) : state_(state), boot_(state.boots) {}

  std::string own_address() const override { return state_.own_address; }
  std::optional<Uplink> uplink() override {
    return boot_ == state_.boots ? std::optional(state_.uplink) : std::nullopt;
  }
  Holder holder_of(std::uint16_t external, std::uint16_t /*internal*/) override {
    const auto entry = state_.mappings.find(external);
    if (entry == state_.mappings.end() || entry->second.until <= state_.now) {
      return Holder::nobody;
    }
    return entry->second.is_ours ? Holder::we : Holder::another;
  }
  Answer map(std::uint16_t external, std::uint16_t /*internal*/,
             std::chrono::seconds lease) override {
    ++state_.requests_to_map;
    if (state_.refuses || (state_.is_only_permanent && lease != 0s)) {
      return state_.refuses ? Answer::refused : Answer::only_permanent;
    }
    state_.mappings[external] = {true, lease == 0s ? Lease::Time::max() : state_.now + lease};
    return Answer::done;
  }
  void unmap(std::uint16_t external) override { state_.mappings.erase(external); }
  std::optional<std::string> open_pinhole(const std::string& address, std::uint16_t /*port*/,
                                          std::chrono::seconds /*lease*/) override {
    state_.pinholes["1"] = address;
    return "1";
  }
  bool renew_pinhole(const std::string& id, std::chrono::seconds /*lease*/) override {
    return state_.pinholes.contains(id);
  }
  void close_pinhole(const std::string& id) override { state_.pinholes.erase(id); }

 private:
  RouterState& state_;
  int boot_;
};

class Leases : public ::testing::Test {
 public:
  LeaseState refresh(Lease& lease) { return lease.refresh(router.now += 30s, false); }

  RouterState router;
  FindRouter find = [this]() -> std::unique_ptr<Router> {
    ++router.searches;
    return router.is_on ? std::make_unique<FakeRouter>(router) : nullptr;
  };
  PortMapping mapping{port, find};
  Pinhole pinhole{{"2001:db8::9", port}, find};
};

TEST_F(Leases, AMappingIsRenewedTwiceAnHourAndNeverLapses) {
  for (int check = 0; check < 24 * 120; ++check) {
    ASSERT_EQ(refresh(mapping), (LeaseState{PathObstacle::none, {"203.0.113.7", port}}));
    const auto left = router.mappings.at(port).until - router.now;
    ASSERT_TRUE(left > 29min && left <= 1h);
  }
  EXPECT_EQ(router.requests_to_map, 48);
  EXPECT_EQ(router.searches, 1);
  mapping.release();
  EXPECT_TRUE(router.mappings.empty());
}

TEST_F(Leases, AMappingReturnsAtTheFirstCheckAfterTheRouterRestarts) {
  ASSERT_TRUE(refresh(mapping).is_held());
  ++router.boots;
  router.mappings.clear();
  router.uplink.address = "203.0.113.8";
  EXPECT_EQ(refresh(mapping), (LeaseState{PathObstacle::none, {"203.0.113.8", port}}));
  EXPECT_TRUE(router.mappings.contains(port));
}

TEST_F(Leases, AnothersMappingIsNeitherReplacedNorRemoved) {
  router.mappings[port] = {false};
  const auto held = refresh(mapping);
  ASSERT_TRUE(held.is_held());
  EXPECT_NE(held.endpoint.port, port);
  EXPECT_FALSE(router.mappings.at(port).is_ours);
  EXPECT_EQ(refresh(mapping), held);
  router.mappings.at(held.endpoint.port).is_ours = false;
  mapping.release();
  EXPECT_EQ(router.mappings.size(), 2U);
}

TEST_F(Leases, TheHighestPortIsFollowedByOneThatClientsDial) {
  router.mappings[65535] = {false};
  PortMapping highest(65535, find);
  EXPECT_GE(refresh(highest).endpoint.port, home::direct_port_min);
}

TEST_F(Leases, ARouterWithoutLeasesGetsAPermanentMapping) {
  router.is_only_permanent = true;
  EXPECT_TRUE(refresh(mapping).is_held());
  mapping.release();
  EXPECT_TRUE(router.mappings.empty());
}

TEST_F(Leases, ARouterThatRefusesOrIsAbsentIsReported) {
  router.refuses = true;
  EXPECT_EQ(refresh(mapping).obstacle, PathObstacle::router_refused);
  EXPECT_EQ(router.requests_to_map, 8);
  router.is_on = false;
  EXPECT_EQ(refresh(mapping).obstacle, PathObstacle::no_router);
  mapping.release();
}

TEST_F(Leases, NothingIsMappedWithoutAPublicAddress) {
  for (const auto* address : {"192.168.0.2", "10.1.2.3", "172.31.0.1", "100.64.0.2", ""}) {
    router.uplink = {true, address};
    EXPECT_EQ(refresh(mapping).obstacle, PathObstacle::double_nat) << address;
  }
  for (const auto* address : {"0.0.0.0", "127.0.0.1", "router.example", ""}) {
    router.uplink = {false, address};
    EXPECT_EQ(refresh(mapping).obstacle, PathObstacle::no_address) << address;
  }
  EXPECT_EQ(router.requests_to_map, 0);
}

TEST_F(Leases, APinholeIsOpenedForTheAskingAddressAndAgainAfterItIsLost) {
  EXPECT_EQ(refresh(pinhole).endpoint.host, "2001:db8::2");
  EXPECT_TRUE(refresh(pinhole).is_held());
  EXPECT_EQ(router.searches, 1);
  router.pinholes.clear();
  router.own_address = "fe80::2%eth0";
  EXPECT_EQ(refresh(pinhole).endpoint.host, "2001:db8::9");
  EXPECT_EQ(router.pinholes.at("1"), "2001:db8::9");
  pinhole.release();
  EXPECT_TRUE(router.pinholes.empty());
}

OwnAddresses own_addresses(const std::vector<std::string>& texts) {
  std::vector<AddressRange> parsed(texts.size());
  std::transform(texts.begin(), texts.end(), parsed.begin(),
                 [](const auto& text) { return *AddressRange::parse(text); });
  return classify_addresses(parsed);
}

TEST(AddressList, WithoutConsentItHoldsOnlyPrivateAddresses) {
  const auto own = own_addresses({"127.0.0.1", "::1", "fe80::1", "169.254.1.1", "fd00::2",
                                  "192.168.1.2", "198.51.100.1", "2001:db8::2"});
  const home::AddressesShown expected{
      {{PathKind::lan, {"192.168.1.2", port}}, {PathKind::lan, {"fd00::2", port}}},
      PathObstacle::none,
      PathObstacle::not_allowed,
      PathObstacle::not_allowed};
  EXPECT_EQ(list_addresses({port, false}, own, {}, {}), expected);
}

TEST(AddressList, APublicAddressOfTheMachineNeedsNoRouter) {
  const home::AddressesShown expected{{{PathKind::mapped, {"198.51.100.1", port}}},
                                      PathObstacle::no_address,
                                      PathObstacle::no_address,
                                      PathObstacle::none};
  EXPECT_EQ(
      list_addresses({port, true}, own_addresses({"198.51.100.1"}), {PathObstacle::no_router}, {}),
      expected);
}

TEST(AddressList, NoKindCrowdsOutAnother) {
  std::mt19937 random(25);
  for (int round = 0; round < 300; ++round) {
    std::vector<std::string> texts;
    for (const auto* prefix : {"10.0.0.", "fd00::", "198.51.100.", "2001:db8::"}) {
      for (auto number = 1 + random() % 12; number > 0; --number) {
        texts.push_back(prefix + std::to_string(number));
      }
    }
    std::shuffle(texts.begin(), texts.end(), random);
    const LeaseState mapping{PathObstacle::none, {"203.0.113.7", 2000}};
    const LeaseState pinhole{PathObstacle::none, {"2001:db8::1", port}};
    const auto own = own_addresses(texts);
    const auto list = list_addresses({port, true}, own, mapping, pinhole).addresses;
    ASSERT_LE(list.size(), home::direct_addresses_max);
    for (const home::DirectAddress& wanted :
         {home::DirectAddress{PathKind::lan, {own.private_ipv4.front(), port}},
          home::DirectAddress{PathKind::ipv6, pinhole.endpoint},
          home::DirectAddress{PathKind::mapped, mapping.endpoint}}) {
      ASSERT_EQ(std::count(list.begin(), list.end(), wanted), 1) << wanted.endpoint.host;
    }
  }
}

/// Its first refresh reports whether it sees `descriptor`, and then blocks until `go_on`.
class BlockingLease final : public Lease {
 public:
  LeaseState refresh(Time /*now*/, bool /*has_moved*/) override {
    sees_descriptor.set_value(::fcntl(descriptor, F_GETFD) >= 0);
    go_on.wait();
    return {PathObstacle::none};
  }
  void release() override { released.set_value(); }

  int descriptor = -1;
  std::promise<bool> sees_descriptor;
  std::future<void> go_on;
  std::promise<void> released;
};

TEST(LeaseThread, AStopDoesNotWaitForASearchWhoseResultIsReleasedLater) {
  std::promise<void> go_on;
  auto lease = std::make_unique<BlockingLease>();
  const int descriptor = ::dup(STDERR_FILENO);
  lease->descriptor = descriptor;
  lease->go_on = go_on.get_future();
  auto sees_descriptor = lease->sees_descriptor.get_future();
  const auto released = lease->released.get_future();
  {
    const LeaseThread thread(std::move(lease));
    EXPECT_FALSE(sees_descriptor.get());
    EXPECT_EQ(thread.state().obstacle, PathObstacle::searching);
  }
  EXPECT_EQ(::close(descriptor), 0);
  go_on.set_value();
  EXPECT_EQ(released.wait_for(suite::patience()), std::future_status::ready);
}

}  // namespace
}  // namespace hearth::reach
