// The limits of a public server, with small numbers and on adopted sockets. TLS and HTTP/2 are
// tested with real clients in tests/system/home/https_test.py.

#include "nodes/common/http/public_server.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <poll.h>
#include <sys/socket.h>

namespace hearth::http {
namespace {

/// "/login" authenticates, "/hang" is never answered, and "/N" has N bytes.
class Strangers : public ::testing::Test {
 public:
  ~Strangers() override {
    loop.stop();
    server.reset();
  }

  void start() {
    options.handler = [this](const ExchangePtr& exchange) {
      const auto& path = exchange->request().path;
      if (path == "/login") {
        exchange->mark_authenticated();
      }
      if (path == "/hang") {
        hanging.push_back(exchange);
      } else {
        exchange->respond({200, {}, std::string(std::strtoul(&path[1], nullptr, 10), 'x')});
      }
    };
    server.emplace(loop, options);
    loop.start();
  }

  UniqueFd connect(const std::string& peer) {
    std::array<int, 2> ends{};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
    std::promise<void> adopted;
    loop.post([&] {
      wind_downs.push_back(server->adopt(ends[0], peer, [this] { ++vouches; }));
      adopted.set_value();
    });
    adopted.get_future().wait();
    return UniqueFd(ends[1]);
  }

  static void send(const UniqueFd& client, const std::string& path) {
    const auto text = "GET " + path + " HTTP/1.1\r\nHost: home.example\r\n\r\n";
    ::send(client.get(), text.data(), text.size(), MSG_NOSIGNAL);
  }

  /// The next bytes; none at the end of the connection.
  static std::string receive(const UniqueFd& client) {
    pollfd readable{client.get(), POLLIN, 0};
    EXPECT_EQ(::poll(&readable, 1, static_cast<int>(Millis(suite::patience()).count())), 1)
        << "neither bytes nor an end";
    std::string bytes(1U << 20U, '\0');
    const auto size = ::recv(client.get(), bytes.data(), bytes.size(), MSG_DONTWAIT);
    bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    return bytes;
  }

  static std::size_t bytes_until_end(const UniqueFd& client) {
    std::size_t total = 0;
    for (auto bytes = receive(client); !bytes.empty(); bytes = receive(client)) {
      total += bytes.size();
    }
    return total;
  }

  static bool is_served(const UniqueFd& client, const std::string& path = "/0") {
    send(client, path);
    return receive(client).starts_with("HTTP/1.1 200");
  }

  EventLoop loop;
  PublicServerOptions options{{{"home.example"}}, {}};
  std::optional<PublicServer> server;
  std::vector<ExchangePtr> hanging;
  std::vector<WindDown> wind_downs;
  std::atomic<int> vouches = 0;
};

TEST_F(Strangers, WindingDownClosesAnIdleConnectionAndLetsANewOneAskOnce) {
  start();
  const auto idle = connect("192.0.2.1");
  ASSERT_TRUE(is_served(idle, "/login"));
  const auto fresh = connect("192.0.2.1");
  loop.post([this] {
    for (const auto& each : wind_downs) {
      (*each.lock())();
    }
  });
  EXPECT_EQ(bytes_until_end(idle), 0U);
  EXPECT_TRUE(is_served(fresh, "/login"));
  EXPECT_EQ(bytes_until_end(fresh), 0U);
}

TEST_F(Strangers, TheOldestOfASourceGivesWayAndNeverAnAuthenticatedOne) {
  options.strangers.per_source_max = 2;
  start();
  const auto member = connect("2001:db8::1");
  ASSERT_TRUE(is_served(member, "/login"));
  ASSERT_TRUE(is_served(member, "/login"));
  const auto elsewhere = connect("2001:db8:0:1::1");
  const auto oldest = connect("2001:db8::2");
  const auto middle = connect("2001:db8::3");
  const auto newest = connect("2001:db8::4");
  EXPECT_FALSE(is_served(oldest));
  for (const auto* client : {&member, &elsewhere, &middle, &newest}) {
    EXPECT_TRUE(is_served(*client));
  }
  EXPECT_EQ(vouches, 1);
}

TEST_F(Strangers, TheHeaviestSourceGivesWayWhenAllPlacesAreTaken) {
  options.strangers.total_max = 3;
  start();
  const auto lone = connect("192.0.2.1");
  const auto heavy_old = connect("192.0.2.2");
  const auto heavy_new = connect("192.0.2.2");
  const auto newcomer = connect("192.0.2.3");
  EXPECT_FALSE(is_served(heavy_old));
  EXPECT_TRUE(is_served(lone) && is_served(heavy_new) && is_served(newcomer));
}

TEST_F(Strangers, TimeEndsIdleAndBusyStrangersButNoMember) {
  options.strangers.lifetime = 1s;
  options.strangers.grace = 200ms;
  start();
  const auto member = connect("192.0.2.1");
  ASSERT_TRUE(is_served(member, "/login"));
  const auto idle = connect("192.0.2.1");
  ASSERT_TRUE(is_served(idle));
  const auto busy = connect("192.0.2.1");
  send(busy, "/hang");
  EXPECT_EQ(bytes_until_end(idle), 0U);
  EXPECT_EQ(bytes_until_end(busy), 0U);
  EXPECT_TRUE(is_served(member));
}

TEST_F(Strangers, TheAnswerThatCrossesTheSoftLimitIsWholeAndTheLast) {
  start();
  const auto client = connect("192.0.2.1");
  for (int request = 0; request < 5; ++request) {
    send(client, "/700000");
  }
  const auto total = bytes_until_end(client);
  EXPECT_GT(total, 1'400'000U);
  EXPECT_LT(total, 1'401'000U);
}

TEST_F(Strangers, NoAnswerCrossesTheHardLimit) {
  start();
  const auto client = connect("192.0.2.1");
  send(client, "/3000000");
  EXPECT_LT(bytes_until_end(client), 2U << 20U);
}

TEST_F(Strangers, TheOldestIsClosedWhenTheyHoldTooMuchMemory) {
  options.strangers.held_bytes_max = 100'000;
  start();
  const std::string upload =
      "POST /0 HTTP/1.1\r\nHost: home.example\r\nContent-Length: 60001\r\n\r\n" +
      std::string(60'000, 'x');
  const auto first = connect("192.0.2.1");
  const auto second = connect("192.0.2.2");
  const auto third = connect("192.0.2.3");
  for (const auto* client : {&first, &second, &third}) {
    ::send(client->get(), upload.data(), upload.size(), MSG_NOSIGNAL);
  }
  EXPECT_EQ(bytes_until_end(first), 0U) << "it is closed, not answered with 408";
  ::send(third.get(), "x", 1, MSG_NOSIGNAL);
  EXPECT_TRUE(receive(third).starts_with("HTTP/1.1 200"));
}

TEST_F(Strangers, AnIdleMemberGivesWayToANewMemberBeforeABusyOne) {
  options.limits.connections_max = 4;
  start();
  const auto busy = connect("192.0.2.1");
  ASSERT_TRUE(is_served(busy, "/login"));
  send(busy, "/hang");
  const auto idle = connect("192.0.2.1");
  ASSERT_TRUE(is_served(idle, "/login"));
  const auto newcomer = connect("192.0.2.1");
  ASSERT_TRUE(is_served(newcomer, "/login"));
  EXPECT_EQ(bytes_until_end(idle), 0U);
  EXPECT_TRUE(is_served(newcomer));
  pollfd ended{busy.get(), POLLIN, 0};
  EXPECT_EQ(::poll(&ended, 1, 0), 0);
}

}  // namespace
}  // namespace hearth::http
