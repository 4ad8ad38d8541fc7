#include "nodes/drills/live/drafts.hpp"

#include "nodes/drills/live/deployed_plan.hpp"
#include "sim/drill/parser.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/random.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <unistd.h>
#include <vector>

namespace hearth::drill::drafts_test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class Drafts : public ::testing::Test {
 protected:
  void add(const std::string& role, const std::string& region, const std::string& host,
           int leads = 0) {
    ++counts_[role];
    servers_ += std::string(servers_.empty() ? "" : ",") + R"({"id":")" +
                std::to_string(++id_last_) + R"(","role":")" + role + R"(","region":")" + region +
                R"(","host":")" + host + R"(","leads":)" + std::to_string(leads) + "}";
  }
  [[nodiscard]] ClusterOutline outline(const std::string& more = R"("served":true)") const {
    return outline_of(R"({"name":"a \"b\"","servers":[)" + servers_ + "]," + more + "}").value();
  }
  static Inventory inventory_of(const ClusterOutline& cluster) {
    const auto file = ::testing::TempDir() + "drafted-" + std::to_string(::getpid()) + ".toml";
    std::ofstream(file) << draft_inventory(cluster).text;
    const auto read = read_inventory(file);
    std::filesystem::remove(file);
    EXPECT_TRUE(read) << read.error().detail;
    return read ? read.value() : Inventory{};
  }

  std::string servers_;
  std::map<std::string, std::uint32_t> counts_;
  int id_last_ = 10'000'000;
};

TEST_F(Drafts, AreValidAndHaveEveryServerOfAnyCluster) {
  const std::array names{"eu",
                         "EU",
                         "home",
                         "region-2",
                         "",
                         "[::1]:24372",
                         "münchen",
                         "a-very-long-name.one.example",
                         "a-very-long-name.two.example"};
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    SCOPED_TRACE(seed);
    sim::Random random(seed);
    servers_.clear();
    counts_.clear();
    for (const auto* role : {"edge", "super-peer", "directory"}) {
      const auto most = seed % 10 == 0 ? 40U : 5U;
      for (auto left = random.below(most) + (counts_.empty() && seed % 2 == 0 ? 0 : 1); left > 0;
           --left) {
        add(role, names.at(random.below(names.size())),
            "10.0.0." + std::to_string(random.below(4)));
      }
      counts_.try_emplace(role);
    }
    const auto cluster = outline();
    auto inventory = inventory_of(cluster);
    EXPECT_EQ(inventory.cluster, "a \"b\"");
    inventory.link = "https://home.example/song";
    for (const auto& [file, text] : draft_drills(cluster)) {
      const auto [drill, problems] = parse_drill(text, file);
      ASSERT_THAT(problems, IsEmpty()) << text;
      EXPECT_THAT(warnings_of(drill), IsEmpty()) << text;
      EXPECT_TRUE(plan_deployed(drill, inventory, true));
      for (const auto role : {Role::directory, Role::super_peer, Role::edge}) {
        EXPECT_EQ(drill.topology.servers(role), counts_.at(std::string(name_of(role))));
      }
    }
  }
}

TEST_F(Drafts, StrikeTheRegionThatLeads) {
  for (const auto* region : {"eu", "us", "ap"}) {
    add("directory", region, region, region == std::string("us") ? 4 : 0);
    add("super-peer", region, region);
  }
  const auto drill = parse_drill(draft_drills(outline()).front().text, "").drill;
  EXPECT_EQ(std::get<KillRegion>(drill.method.at(0).action).region, "us");
  EXPECT_EQ(drill.objectives.rto, Millis{3000});
  EXPECT_TRUE(plan_deployed(drill, inventory_of(outline()), false));
}

TEST_F(Drafts, ExpectNoFailoverOfASingleServer) {
  add("directory", "eu", "one");
  add("super-peer", "eu", "one");
  const auto drafts = draft_drills(outline());
  ASSERT_EQ(drafts.size(), 1U);
  EXPECT_EQ(parse_drill(drafts.front().text, "").drill.tolerance, Tolerance::beyond);
}

TEST_F(Drafts, GiveEachRoleOfAClusterFoundedByHandItsOwnUnit) {
  add("super-peer", "eu", "[::1]:21000");
  add("directory", "eu", "[::1]:21002");
  const auto units = [](const ClusterOutline& cluster) {
    std::vector<std::string> found;
    for (const auto& server : inventory_of(cluster).servers) {
      found.push_back(server.unit + " on " + server.host);
    }
    return found;
  };
  EXPECT_THAT(units(outline()), ElementsAre("hearth-server on ::1"));
  EXPECT_THAT(units(outline(R"("served":false)")),
              ElementsAre("hearth-directory on ::1", "hearth-super-peer on ::1"));
}

TEST_F(Drafts, TakeDnsForPlainUnlessTheZoneSaysOtherwise) {
  add("directory", "eu", "one");
  add("edge", "eu", "one");
  EXPECT_EQ(outline().topology.dns, Dns::plain);
  EXPECT_EQ(outline(R"("geographicDns":true)").topology.dns, Dns::geographic);
}

}  // namespace
}  // namespace hearth::drill::drafts_test
