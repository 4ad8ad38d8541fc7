#include "nodes/common/support/network/tunnel_routes.hpp"

#include <gtest/gtest.h>

namespace hearth {
namespace {

TEST(TunnelRoutes, AProxyIsReadAsPeopleWriteIt) {
  for (const auto* text : {"http://proxy:3128", "proxy:3128", "HTTP://proxy:3128/"}) {
    EXPECT_EQ(proxy_for("edge.test", text, ""), (HttpProxy{{"proxy", 3128}})) << text;
  }
  EXPECT_EQ(proxy_for("edge.test", "http://[::1]", ""), (HttpProxy{{"::1", 1080}}));
  EXPECT_EQ(proxy_for("edge.test", "http://ann:p%40s@s/@proxy:80", ""),
            (HttpProxy{{"proxy", 80}, "ann:p@s@s/"}));
  for (const auto* text : {"", "http://", "socks5://proxy:1080", "proxy:port"}) {
    EXPECT_EQ(proxy_for("edge.test", text, ""), std::nullopt) << text;
  }
}

TEST(TunnelRoutes, NoProxyExceptsAHostAndTheDomainsAboveIt) {
  for (const auto* list : {"*", "a.edge.test", "localhost, .EDGE.test", "*.test"}) {
    EXPECT_EQ(proxy_for("a.edge.test", "proxy:80", list), std::nullopt) << list;
  }
  EXPECT_NE(proxy_for("a.edge.test", "proxy:80", "dge.test,localhost,"), std::nullopt);
}

TEST(TunnelRoutes, OnlyAServerOnAnotherMachineIsTunnelledTo) {
  const seal::Endpoint server{"server.invalid", 24372};
  const seal::Endpoint local{"127.0.0.1", 24372};
  know_servers(std::vector{server, local});
  EXPECT_FALSE(tunnel_route_to({local, {"server.invalid", 22}, {"192.168.1.2", 24377}}));
  const auto route = tunnel_route_to({local, server}).value_or(TunnelRoute{});
  EXPECT_EQ(route.server, server);
  remember_way(route, true);
  EXPECT_LT(tunnel_route_to({server}).value_or(route).head_start, route.head_start);
  EXPECT_TRUE(tunnel_in_use());
  remember_way(route, false);
  EXPECT_FALSE(tunnel_in_use());
}

}  // namespace
}  // namespace hearth
