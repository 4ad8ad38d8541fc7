// Connecting and listening where addresses are silent, refuse or do not exist.

#include "nodes/common/link/connector.hpp"

#include "nodes/common/link/socket.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <future>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <memory>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <thread>
#include <vector>

namespace hearth {
namespace {

using Endpoints = std::vector<seal::Endpoint>;

/// The process remembers addresses, so each test listens on loopback addresses of its own.
struct Listener {
  explicit Listener(const char* host)
      : socket(std::move(listen_on(host, 0).value())), at(local_endpoint(socket.get()).value()) {}

  /// Fills the accept queue, so that the kernel drops every further SYN.
  void fall_silent() {
    ::listen(socket.get(), 0);
    for (auto& filler : fillers) {
      filler = std::move(start_connect(*numeric_address(at)).value());
    }
  }

  UniqueFd socket;
  seal::Endpoint at;
  std::array<UniqueFd, 3> fillers;
};

/// The endpoint that was connected to; an empty one if all failed.
seal::Endpoint winner(Connector& connector, const Endpoints& endpoints,
                      std::optional<std::uint32_t> rotation = {}) {
  const auto done = std::make_shared<std::promise<UniqueFd>>();
  auto socket = done->get_future();
  connector.connect(
      endpoints, [done](UniqueFd won) { done->set_value(std::move(won)); }, rotation);
  if (socket.wait_for(suite::patience()) != std::future_status::ready) {
    return {"no answer in time", 0};
  }
  SocketAddress peer{{}, sizeof(sockaddr_storage)};
  ::getpeername(socket.get().get(), reinterpret_cast<sockaddr*>(&peer.bytes), &peer.size);
  return numeric_endpoint(peer);
}

Resolver::LookUp resolving_to(const Endpoints& endpoints) {
  std::vector<SocketAddress> addresses;
  addresses.reserve(endpoints.size());
  for (const auto& endpoint : endpoints) {
    addresses.push_back(*numeric_address(endpoint));
  }
  return [addresses](const seal::Endpoint& /*name*/) { return addresses; };
}

TEST(Connector, PassesSilentEndpointsAndSilentAddressesOfAName) {
  Listener silent("127.1.0.1");
  silent.fall_silent();
  const Listener good("127.1.0.2");
  Connector connector(resolving_to({silent.at, good.at}));
  EXPECT_EQ(winner(connector, {silent.at, {"relay.test", 1}}), good.at);
}

TEST(Connector, AlternatesAddressFamilies) {
  if (!listen_on("::1", 0)) {
    GTEST_SKIP() << "no IPv6";
  }
  Listener silent("::1");
  silent.fall_silent();
  const Listener same_family("::1");
  const Listener other_family("127.2.0.1");
  Connector connector;
  EXPECT_EQ(winner(connector, {silent.at, same_family.at, other_family.at}, 0), other_family.at);
}

TEST(Connector, StartsAtTheAddressThatAnotherConnectorReachedOnAnotherPort) {
  const Listener untried("127.3.0.1");
  const Listener control("127.3.0.2");
  Listener data("127.3.0.2");
  Connector link;
  ASSERT_EQ(winner(link, {control.at}), control.at);
  Connector streams;
  EXPECT_EQ(winner(streams, {untried.at, data.at}), data.at);
  data.fall_silent();
  EXPECT_EQ(winner(streams, {untried.at, data.at}), untried.at);
}

TEST(Connector, ARetryLeavesTheAddressThatAccepted) {
  const Listener first("127.4.0.1");
  const Listener second("127.4.0.2");
  Connector connector(resolving_to({first.at, second.at}));
  EXPECT_EQ(winner(connector, {{"relay.test", 1}}), first.at);
  EXPECT_EQ(winner(connector, {{"relay.test", 1}}, 1), second.at);
}

TEST(Connector, DoesNotWaitForANameThatHangs) {
  std::promise<void> end_of_test;
  Connector connector([ended = end_of_test.get_future().share()](const seal::Endpoint& /*name*/) {
    ended.wait();
    return std::vector<SocketAddress>{};
  });
  const Listener good("127.5.0.1");
  EXPECT_EQ(winner(connector, {{"relay.test", 1}, good.at}), good.at);
}

TEST(Connector, UsesTheLastAddressesOfANameWhileItsLookupFailsOrHangs) {
  const Listener control("127.8.0.1");
  const Listener data("127.8.0.1");
  Connector before(resolving_to({control.at}));
  ASSERT_EQ(winner(before, {{"known.test", control.at.port}}), control.at);

  Connector refused(resolving_to({}));
  EXPECT_EQ(winner(refused, {{"known.test", data.at.port}}), data.at);
  EXPECT_EQ(winner(refused, {{"unknown.test", data.at.port}}), seal::Endpoint{});

  std::promise<void> end_of_test;
  Connector silent([ended = end_of_test.get_future().share()](const seal::Endpoint& /*name*/) {
    ended.wait();
    return std::vector<SocketAddress>{};
  });
  EXPECT_EQ(winner(silent, {{"known.test", data.at.port}}), data.at);
}

TEST(Connector, PrefersANewAnswerToTheLastAddressesOfAName) {
  const Listener old_place("127.9.0.1");
  const Listener new_place("127.9.0.2");
  Connector before(resolving_to({old_place.at}));
  ASSERT_EQ(winner(before, {{"moved.test", old_place.at.port}}), old_place.at);
  Connector after(resolving_to({new_place.at}));
  EXPECT_EQ(winner(after, {{"moved.test", old_place.at.port}}), new_place.at);
}

TEST(Connector, FailsWithoutDelayWhenEveryAddressRefuses) {
  Connector connector(resolving_to({}));
  const auto closed = Listener("127.6.0.1").at;
  EXPECT_EQ(winner(connector, Endpoints(40, closed)), seal::Endpoint{});
  EXPECT_EQ(winner(connector, {{"relay.test", 1}}), seal::Endpoint{});
  EXPECT_EQ(winner(connector, {}), seal::Endpoint{});
}

TEST(Connector, ReleasesAForgottenJobAtOnce) {
  Listener silent("127.7.0.1");
  silent.fall_silent();
  const auto calls = std::make_shared<int>(0);
  Connector connector;
  connector.forget(connector.connect({silent.at}, [calls](UniqueFd /*socket*/) { ++*calls; }));
  EXPECT_EQ(calls.use_count(), 1);
  EXPECT_EQ(*calls, 0);
}

/// Makes socket(2) fail on the calling thread as it does in a kernel without IPv6.
bool deny_ipv6_sockets() {
  std::array<sock_filter, 6> rules{{
      {BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
      {BPF_JMP | BPF_JEQ, 0, 3, SYS_socket},
      {BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, args)},
      {BPF_JMP | BPF_JEQ, 0, 1, AF_INET6},
      {BPF_RET, 0, 0, SECCOMP_RET_ERRNO | EAFNOSUPPORT},
      {BPF_RET, 0, 0, SECCOMP_RET_ALLOW},
  }};
  const sock_fprog program{static_cast<unsigned short>(rules.size()), rules.data()};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

TEST(ListenOn, FallsBackToIpv4OnlyForTheWildcard) {
  std::thread([] {
    if (!deny_ipv6_sockets()) {
      GTEST_SKIP() << "no seccomp";
    }
    EXPECT_EQ(Listener("::").at.host, "0.0.0.0");
    EXPECT_EQ(listen_on("::1", 0).error().detail,
              "cannot listen on [::1]:0: Address family not supported by protocol");
  }).join();
}

}  // namespace
}  // namespace hearth
