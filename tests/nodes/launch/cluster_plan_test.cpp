#include "nodes/launch/cluster_plan.hpp"

#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/launch/port_book.hpp"
#include "nodes/launch/role_settings.hpp"
#include "nodes/launch/succession.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace hearth::cli::up {
namespace {

namespace fs = std::filesystem;

constexpr WallTime now{std::chrono::milliseconds(1'700'000'000'000)};

class ClusterPlanTest : public ::testing::Test {
 protected:
  ClusterPlanTest() {
    options_.data = root_.path() / "up";
    options_.media = {root_.path()};
    options_.regions = {"eu", "us"};
    options_.http = {"127.0.0.1", 24371};
  }

  Result<ClusterPlan> prepare() {
    auto folder = DataFolder::open(options_.data, "up");
    return folder ? prepare_cluster(options_, *folder.value(), now) : folder.error();
  }

  [[nodiscard]] seal::NodeList node_list() const {
    const auto cluster = load_cluster(options_.data / "cluster.toml");
    return load_current_node_list(options_.data / "node_list", cluster.value(), now).value().list;
  }

  test::TempFolder root_;
  Options options_;
};

std::string value_of(const ProcessPlan& plan, const std::string& flag) {
  const auto found = std::find(plan.arguments.begin(), plan.arguments.end(), flag);
  return found == plan.arguments.end() ? "" : *(found + 1);
}

TEST_F(ClusterPlanTest, GivesEachProcessAnAddressOfTheEmulatedNetwork) {
  options_.subnet = 7;
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  const auto& service = plan.value().service;
  EXPECT_TRUE(value_of(service[0], "--listen").starts_with("10.213.7.2:"));
  EXPECT_TRUE(value_of(service[3], "--data-listen").starts_with("10.213.7.5:"));
  EXPECT_EQ(node_list().nodes[3].control[0].host, "10.213.7.5");
  EXPECT_EQ(plan.value().http, (seal::Endpoint{"10.213.7.7", 24371}));
}

TEST_F(ClusterPlanTest, PutsTheHouseholdOfADrillIntoTheFirstRegion) {
  options_.drills = true;
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  for (const auto& process : plan.value().household) {
    if (is_node(process)) {
      EXPECT_EQ(value_of(process, "--region"), plan.value().service.front().region);
    }
  }
}

TEST_F(ClusterPlanTest, HasADirectoryAndASuperPeerInEachRegionAndOneHousehold) {
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  std::vector<std::string> names;
  for (const auto& process : plan.value().service) {
    names.push_back(process.name);
  }
  EXPECT_EQ(names, (std::vector<std::string>{"directory-eu", "directory-us", "super-peer-eu",
                                             "super-peer-us"}));
  ASSERT_EQ(plan.value().household.size(), 2U);
  EXPECT_EQ(plan.value().household[0].role, "home");
  EXPECT_EQ(plan.value().household[1].role, "gateway");
  EXPECT_EQ(plan.value().token.size(), 64U);
  const auto list = node_list();
  EXPECT_EQ(list.nodes.size(), 4U);
}

TEST_F(ClusterPlanTest, KeepsKeysPortsAndTokenOverARestart) {
  const auto first = prepare();
  ASSERT_TRUE(first);
  const auto before = node_list();
  const auto second = prepare();
  ASSERT_TRUE(second);
  const auto after = node_list();
  EXPECT_EQ(after.nodes, before.nodes);
  EXPECT_EQ(after.serial, before.serial + 1);
  EXPECT_EQ(second.value().token, first.value().token);
}

TEST_F(ClusterPlanTest, ListsWhereOthersFindANode) {
  fs::create_directories(options_.data);
  std::ofstream(options_.data / "ports.toml")
      << "[super-peer-eu]\nadvertised_control = 7001\nadvertised_data = 7002\n";
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  const auto list = node_list();
  EXPECT_EQ(list.nodes[2].control[0].port, 7001);
  EXPECT_EQ(list.nodes[2].data[0].port, 7002);
  EXPECT_NE(value_of(plan.value().service[2], "--listen"), "127.0.0.1:7001");
}

TEST_F(ClusterPlanTest, KeepsTheRegionsThatReplicateTheAccounts) {
  options_.regions = {"eu", "us", "ap"};
  ASSERT_TRUE(prepare());
  options_.regions = {"ap", "eu"};
  const auto fewer = prepare();
  ASSERT_TRUE(fewer) << fewer.error().detail;
  EXPECT_EQ(fewer.value().service[0].region, "eu") << "in the order of the first start";
  options_.regions = {"ap"};
  const auto refused = prepare();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, ErrorCode::value_invalid);
}

TEST_F(ClusterPlanTest, LetsALaterRegionJoinAndNotFound) {
  ASSERT_TRUE(prepare());
  const auto founders = load_cluster(options_.data / "cluster.toml").value().founders;
  ASSERT_EQ(founders.size(), 2U);
  options_.regions = {"sa", "eu", "us"};
  const auto more = prepare();
  ASSERT_TRUE(more) << more.error().detail;
  EXPECT_EQ(more.value().service[2].region, "sa") << "after those of the first start";
  EXPECT_EQ(load_cluster(options_.data / "cluster.toml").value().founders, founders);
  EXPECT_EQ(node_list().nodes[0].id(), founders[0]);
}

/// Those that came later may be members by then, and their majority is needed.
TEST_F(ClusterPlanTest, StartsAgainWithAllThatHaveJoined) {
  ASSERT_TRUE(prepare());
  options_.regions = {"eu", "us", "sa"};
  options_.directories = 2;
  const auto more = prepare();
  ASSERT_TRUE(more) << more.error().detail;
  ASSERT_EQ(more.value().service.size(), 9U);
  const auto nodes = node_list().nodes;
  options_.regions = {};
  options_.directories = 0;
  const auto again = prepare();
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(node_list().nodes, nodes);
  options_.directories = 1;
  const auto fewer = prepare();
  ASSERT_FALSE(fewer);
  EXPECT_NE(fewer.error().detail.find("--directories must be 2 or more"), std::string::npos)
      << fewer.error().detail;
}

TEST_F(ClusterPlanTest, HasThreeRegionsWhereNoneAreNamed) {
  options_.regions = {};
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_EQ(plan.value().service.size(), 6U);
}

TEST_F(ClusterPlanTest, HasAsManyDirectoriesInEachRegionAsItFounded) {
  options_.directories = 2;
  const auto first = prepare();
  ASSERT_TRUE(first) << first.error().detail;
  std::vector<std::string> names;
  for (const auto& process : first.value().service) {
    names.push_back(process.name);
  }
  EXPECT_EQ(names, (std::vector<std::string>{"directory-eu", "directory-us", "directory2-eu",
                                             "directory2-us", "super-peer-eu", "super-peer-us"}));
  EXPECT_EQ(load_cluster(options_.data / "cluster.toml").value().founders.size(), 4U);
  options_.directories = 0;
  EXPECT_EQ(prepare().value().service.size(), 6U) << "as at the first start";
  options_.directories = 1;
  const auto fewer = prepare();
  ASSERT_FALSE(fewer);
  EXPECT_EQ(fewer.error().code, ErrorCode::value_invalid);
}

TEST_F(ClusterPlanTest, PutsANewNodeInThePlaceOfOneThatIsLost) {
  auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  auto& lost = plan.value().service[1];
  const auto old = lost.id;
  const auto before = node_list();
  const auto task = renew_node(options_.data, lost, now);
  ASSERT_TRUE(task) << task.error().detail;
  EXPECT_EQ(task.value(),
            (std::vector<std::string>{"take-place", "--data", lost.data.string(), "--old",
                                      to_text(old), "--new", to_text(lost.id)}));
  const auto after = node_list();
  EXPECT_EQ(after.serial, before.serial + 1);
  EXPECT_EQ(after.find(old), nullptr);
  ASSERT_NE(after.find(lost.id), nullptr);
  EXPECT_EQ(after.find(lost.id)->control, before.find(old)->control);
  EXPECT_EQ(after.nodes[0], before.nodes[0]);
  EXPECT_TRUE(renew_node(options_.data, plan.value().service[3], now).value().empty())
      << "a super-peer is a member of nothing";
  EXPECT_EQ(prepare().value().service[1].id, lost.id) << "and stays it over a restart";
}

TEST_F(ClusterPlanTest, ReplacesANodeAtTheNextTryWhereTheListCouldNotBeSigned) {
  auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  auto& lost = plan.value().service[0];
  const auto old = lost.id;
  const auto root = options_.data / trust::root_files.front();
  fs::rename(root, root_.path() / "root");
  EXPECT_FALSE(renew_node(options_.data, lost, now));
  fs::rename(root_.path() / "root", root);
  ASSERT_TRUE(renew_node(options_.data, lost, now));
  EXPECT_EQ(node_list().find(old), nullptr);
  EXPECT_NE(node_list().find(lost.id), nullptr);
}

TEST_F(ClusterPlanTest, EnrolsHomeAndGatewayForTheOwner) {
  ASSERT_TRUE(prepare());
  const auto enrolment = plan_enrolment(options_.data, now);
  ASSERT_TRUE(enrolment) << enrolment.error().detail;
  EXPECT_EQ(enrolment.value().household.account, "demo");
  EXPECT_EQ(enrolment.value().household.devices.size(), 2U);
}

TEST_F(ClusterPlanTest, TheOwnerIsADeviceThatCommandsAndThePageCanUse) {
  fs::create_directories(options_.data);
  const auto before = create_identity(options_.data / "owner.key");  // as folders once had it
  ASSERT_TRUE(before);
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  const auto folder = options_.data / "owner";
  EXPECT_EQ(value_of(plan.value().household[1], "--manager"), folder.string());
  const auto owner = DataFolder::open_existing(folder, "client");
  ASSERT_TRUE(owner) << owner.error().detail;
  EXPECT_EQ(owner.value()->identity().value().id, before.value().id);
  EXPECT_EQ(plan_enrolment(options_.data, now).value().household.owner.id, before.value().id);
}

TEST_F(ClusterPlanTest, APageThatIsServedToANetworkDoesNotSignAsTheOwner) {
  options_.http.host = "192.0.2.1";
  const auto plan = prepare();
  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_EQ(value_of(plan.value().household[1], "--http"), "192.0.2.1:24371");
  EXPECT_EQ(value_of(plan.value().household[1], "--manager"), "");
}

TEST_F(ClusterPlanTest, RefusesTheFolderOfAnotherRole) {
  ASSERT_TRUE(DataFolder::open(options_.data / "home", "gateway"));
  const auto plan = prepare();
  ASSERT_FALSE(plan);
  EXPECT_EQ(plan.error().code, ErrorCode::wrong_role);
}

TEST(PortBook, ChoosesAnewWhenASavedPortIsTaken) {
  const test::TempFolder folder;
  auto book = PortBook::load(folder.path() / "ports.toml");
  ASSERT_TRUE(book);
  const auto port = book.value().choose("home", "admin");
  ASSERT_TRUE(port);
  EXPECT_TRUE(is_port_free(port.value()));
  // A port is given once: the second who asks gets another.
  const auto again = book.value().choose("home", "admin");
  ASSERT_TRUE(again);
  EXPECT_NE(again.value(), port.value());
}

TEST(PortBook, RefusesNumbersThatAreNoPorts) {
  const test::TempFolder folder;
  std::ofstream(folder.path() / "ports.toml") << "[home]\nadmin = 70000\n";
  EXPECT_FALSE(PortBook::load(folder.path() / "ports.toml"));
}

TEST(RoleSettings, EveryDefaultIsRight) {
  for (const std::string role : {"directory", "super-peer", "gateway"}) {
    const auto settings = load_settings(schema_of(role), {});
    ASSERT_TRUE(settings);
    EXPECT_TRUE(check_settings(role, settings.value())) << role;
  }
}

TEST(RoleSettings, AHomeNeedsAFolder) {
  ConfigSources sources;
  sources.flags["node.data"] = {"/nonexistent"};  // A home that has run remembers its folders.
  const auto empty = load_settings(schema_of("home"), sources);
  EXPECT_FALSE(check_settings("home", empty.value()));
  sources.flags["home.media"] = {"/nonexistent"};
  const auto missing = home_options(load_settings(schema_of("home"), sources).value());
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().detail, "--media: home.media: no such folder: /nonexistent");
}

TEST(RoleSettings, AHomeServesOfflineForAsLongAsItsOwnerSays) {
  const test::TempFolder folder;
  ConfigSources sources;
  sources.flags["home.media"] = {folder.path().string()};
  const auto options = [&sources](const char* text) {
    sources.flags["home.offline_grace"] = {text};
    return home_options(load_settings(schema_of("home"), sources).value());
  };
  EXPECT_EQ(options("24h").value().offline_grace, std::chrono::hours(24));
  EXPECT_EQ(options("7d").value().offline_grace, std::chrono::hours(7 * 24));
  EXPECT_EQ(options("0").value().offline_grace, std::chrono::minutes(2));
  for (const auto* wrong : {"8d", "-1h", "24", "", "soon"}) {
    EXPECT_FALSE(options(wrong)) << wrong;
  }
}

TEST(RoleSettings, APageThatIsServedToANetworkSignsOnlyWhenItIsTold) {
  const test::TempFolder folder;
  const auto keys = create_identity(folder.path() / "identity");
  ASSERT_TRUE(keys);
  ConfigSources sources;
  const auto signer = [&sources] {
    return gateway_options(load_settings(schema_of("gateway"), sources).value()).value().signer;
  };
  EXPECT_TRUE(signer().ask) << "on loopback";
  sources.flags["gateway.http"] = {"192.0.2.1:24371"};
  EXPECT_FALSE(signer().ask);
  EXPECT_TRUE(signer().id().is_zero());
  sources.flags["gateway.manager"] = {folder.path().string()};
  EXPECT_TRUE(signer().ask);
  EXPECT_EQ(signer().id(), keys.value().id);
}

}  // namespace
}  // namespace hearth::cli::up
