#include "nodes/drills/stress/plan.hpp"

#include "nodes/drills/stress/server_watch.hpp"

#include <gtest/gtest.h>

namespace hearth::stress {
namespace {

/// Only a description: nothing connects to it.
seal::NodeList servers_at(const std::string& host, std::size_t of_each_role) {
  seal::NodeList list;
  for (std::size_t i = 0; i < of_each_role; ++i) {
    for (const auto role : {Role::directory, Role::super_peer}) {
      list.nodes.push_back({{}, role, "r" + std::to_string(i), {{host, 1}}, {}, false});
    }
  }
  return list;
}

Plan plan_with(std::uint32_t homes, std::uint32_t clients) {
  Plan plan;
  plan.homes = homes;
  plan.clients = clients;
  return plan;
}

TEST(StressPlan, NeedsADescriptorForEachServerThatANodeKeeps) {
  const auto plan = plan_with(5000, 100);
  EXPECT_TRUE(check_plan(plan, servers_at("127.0.0.1", 1), 10'700));
  EXPECT_FALSE(check_plan(plan, servers_at("127.0.0.1", 1), 10'699));
  EXPECT_TRUE(check_plan(plan, servers_at("127.0.0.1", 9), 20'900));
  EXPECT_FALSE(check_plan(plan, servers_at("127.0.0.1", 9), 20'899));
}

TEST(StressPlan, TakesAsManyLoopbackAddressesAsItNeeds) {
  const auto nodes = servers_at("127.0.0.1", 1);
  EXPECT_EQ(choose_sources(plan_with(890, 10), nodes).value().size(), 1U);
  EXPECT_EQ(choose_sources(plan_with(890, 11), nodes).value().size(), 2U);
  EXPECT_EQ(choose_sources(plan_with(5000, 100), nodes).value().size(), 6U);
}

TEST(StressPlan, AsksForSourceAddressesForARemoteCluster) {
  const auto nodes = servers_at("server.example", 1);
  EXPECT_TRUE(choose_sources(plan_with(890, 10), nodes));
  const auto refused = choose_sources(plan_with(2000, 10), nodes);
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().detail.find("need 3 local addresses"), std::string::npos);
}

TEST(StressPlan, CompletesTheAddressOfMetrics) {
  EXPECT_EQ(metrics_url("[::1]:24380").value(), "http://[::1]:24380/metrics");
  EXPECT_EQ(metrics_url(" https://eu.example/ ").value(), "https://eu.example/metrics");
  EXPECT_EQ(metrics_url("http://eu.example/a/b").value(), "http://eu.example/a/b");
  for (const char* typed : {"", "http://", "file:///a", "http://ann:secret@eu.example", "a b"}) {
    EXPECT_FALSE(metrics_url(typed)) << typed;
  }
}

}  // namespace
}  // namespace hearth::stress
