#include "nodes/drills/live/inventory.hpp"

#include "nodes/drills/live/deployed_cluster.hpp"
#include "nodes/drills/live/deployed_plan.hpp"
#include "sim/random.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <fstream>
#include <unistd.h>

namespace hearth::drill {
namespace {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class InventoryTest : public ::testing::Test {
 protected:
  void TearDown() override { fs::remove(file_); }

  [[nodiscard]] Result<Inventory> read(const std::string& text) const {
    std::ofstream(file_, std::ios::binary) << text;
    return read_inventory(file_);
  }
  [[nodiscard]] std::string problem(const std::string& text) const {
    const auto inventory = read(text);
    return inventory ? "accepted" : inventory.error().detail;
  }
  static Inventory shipped() {
    return read_inventory(fs::path(HEARTH_SOURCE_DIR) / "deploy/drills/ssh-systemd.toml").value();
  }
  static Drill drill_with(FaultAction action) {
    Drill drill;
    drill.topology.regions = {"us", "eu", "ap"};
    drill.topology.homes = 3;
    drill.steady_state = {{"browse.success_ratio", Side::at_least, 0.9}};
    drill.method.emplace_back().action = std::move(action);
    return drill;
  }
  static std::string refusal(const Drill& drill, const Inventory& inventory = shipped()) {
    const auto plan = plan_deployed(drill, inventory, false);
    return plan ? "accepted" : plan.error().detail;
  }
  static NodeChoice of_role(Role role) {
    NodeChoice choice;
    choice.role = role;
    return choice;
  }

  const fs::path file_ =
      fs::temp_directory_path() / ("inventory-" + std::to_string(::getpid()) + ".toml");
  const std::string head_ = "cluster = \"prod\"\n[probe]\ngateway = \"http://127.0.0.1:1\"\n";
};

TEST_F(InventoryTest, RefusesACaFileWithoutACertificate) {
  EXPECT_THAT(problem(head_ + "ca_file = \"" + file_.string() + "\"\n"),
              HasSubstr("has no PEM certificate: name the CA's PEM file"));
}

TEST_F(InventoryTest, TheShippedOneKillsAUnitOverSshForWholeSeconds) {
  const auto inventory = shipped();
  ASSERT_EQ(inventory.servers.size(), 3U);
  EXPECT_THAT(inventory.servers[1].roles, ElementsAre("directory", "super-peer"));
  EXPECT_THAT(command_for(inventory, "kill", inventory.servers[1], Millis(4001)),
              ElementsAre("ssh", "-oBatchMode=yes", "eu.example.net", "sudo", "-n", "hearth-fault",
                          "kill", "hearth-server", "5"));
}

TEST_F(InventoryTest, ReadsFilesAsEditorsSaveThem) {
  const std::string text =
      "cluster = \" prod \"\r\n[probe]\r\ngateway = 'http://h:1'\r\ndata='a b'";
  std::string utf16 = "\xff\xfe";
  for (const char letter : text) {
    utf16 += {letter, '\0'};
  }
  for (const auto& saved : {text, "\xef\xbb\xbf" + text, utf16}) {
    const auto inventory = read(saved);
    ASSERT_TRUE(inventory) << inventory.error().detail;
    EXPECT_EQ(inventory.value().cluster, "prod");
    EXPECT_EQ(inventory.value().data, file_.parent_path() / "a b");
  }
}

TEST_F(InventoryTest, AMistakeIsNamedWithItsLineAndRemedy) {
  const std::string server = "[[server]]\nhost = 'a'\nregion = 'eu'\n";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"", "`cluster` is missing"},
      {"cluster = 'prod'", "[probe] is missing"},
      {"cluster = 'prod'\n[probe]\ngateway = 'h:1'", ":3: `gateway` must be a URL"},
      {"cluster = 'prod'\n[probe]\ndata = 'a'", "`gateway` is missing"},
      {head_ + "[commands", ".toml:4: "},
      {head_ + "[[servers]]", "did you mean 'server'?"},
      {head_ + "[commands]\nstatus = 'ssh a true'", ":5: `status` must be a list of arguments"},
      {head_ + "[commands]\nstatus = []", "must be a list of arguments"},
      {head_ + "[commands]\nstatus = ['ssh', '{hots}']", "{hots} is no placeholder"},
      {head_ + "[commands]\nkill = ['stop']\nend = ['start']", "`kill` must use {seconds}"},
      {head_ + "[commands]\npause = ['stop', '{seconds}']", "needs an `end` command"},
      {head_ + "[[server]]\nhost = 'a'", "`region` is missing"},
      {head_ + server + server, "two servers are called a"},
      {head_ + server + "unit = 'other'", "the roles of the unit other are not known"},
      {head_ + server + "roles = ['relay']", ":7: `roles` must be a list of"},
      {head_ + server + "directory_id = 'abc'", "at least 8 digits"}};
  for (const auto& [text, expected] : cases) {
    EXPECT_THAT(problem(text), AllOf(HasSubstr(file_.string()), HasSubstr(expected))) << text;
  }
}

TEST_F(InventoryTest, RefusesValuesThatAShellOrSshWouldInterpret) {
  for (const std::string host :
       {"a b", "a;b", "$(b)", "`b`", "-v", "a|b", "a*", "{unit}", "a\"b"}) {
    EXPECT_THAT(problem(head_ + "[[server]]\nregion = 'eu'\nhost = '" + host + "'"),
                HasSubstr(":6: `host` goes into commands"));
  }
  EXPECT_EQ(problem(head_ + "[[server]]\nregion = 'eu'\nhost = 'me@2001:db8::1'"), "accepted");
}

TEST_F(InventoryTest, OnlyPlaceholdersChangeInAnArgument) {
  const std::vector<std::string> plain = {"{} ", "${host}", "{1}", "{A}", "{ ", "}", "{host "};
  auto inventory = shipped();
  sim::Random random(23);
  for (int round = 0; round < 500; ++round) {
    std::string written;
    std::string expected;
    for (auto left = random.below(8); left > 0; --left) {
      const auto pick = random.below(plain.size() + 1);
      written += pick < plain.size() ? plain[pick] : "{region}";
      expected += pick < plain.size() ? plain[pick] : "us";
    }
    inventory.commands["end"] = {written};
    ASSERT_THAT(command_for(inventory, "end", inventory.servers[0], {}), ElementsAre(expected));
  }
}

TEST_F(InventoryTest, BothRolesOfAServerAreOneTarget) {
  const auto plan = plan_deployed(drill_with(KillRegion{"eu"}), shipped(), false);
  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_EQ(plan.value().process_by_node.at("eu/directory/1"), "eu.example.net");
  EXPECT_EQ(plan.value().process_by_node.at("eu/super-peer/1"), "eu.example.net");
  EXPECT_THAT(plan.value().not_measured, Contains("error.lines"));
}

TEST_F(InventoryTest, ARegionIsLostSilentlyWhereTheInventoryCan) {
  const auto drill = drill_with(KillRegion{"eu"});
  auto inventory = shipped();
  EXPECT_EQ(plan_deployed(drill, inventory, false).value().region_order, "lose");
  inventory.commands.erase("lose");
  EXPECT_EQ(plan_deployed(drill, inventory, false).value().region_order, "kill");
}

TEST_F(InventoryTest, AFaultThatCannotBeInjectedIsRefusedButCanBeObserved) {
  for (const auto& action : std::vector<FaultAction>{KillRegion{"eu", Disks::wipe},
                                                     PartitionLinks{}, DrainRegion{"eu"}}) {
    auto drill = drill_with(KillRegion{"us"});
    drill.method.emplace_back().action = action;
    EXPECT_THAT(refusal(drill), HasSubstr("cannot inject"));
    EXPECT_EQ(plan_deployed(drill, shipped(), true).value().drill.method, drill.method);
  }
  EXPECT_THAT(refusal(drill_with(KillProcess{of_role(Role::home)})), HasSubstr("no server for"));
  auto inventory = shipped();
  inventory.commands.erase("pause");
  EXPECT_THAT(refusal(drill_with(PauseProcess{of_role(Role::directory)}), inventory),
              HasSubstr("needs the command `pause`"));
}

TEST_F(InventoryTest, ADrillIsRefusedIfItWouldMeasureOrStrikeLessThanItSays) {
  auto drill = drill_with(KillRegion{"us"});
  auto inventory = shipped();
  inventory.servers.push_back({"second", "b", "us", "u", {"directory"}, ""});
  EXPECT_THAT(refusal(drill, inventory), HasSubstr("second has no counterpart"));
  inventory.data.clear();
  drill.workload.commands_per_s = 1;
  EXPECT_THAT(refusal(drill, inventory), HasSubstr("set `data`"));
  drill.live.abort_if = {{"error.lines", Side::at_most, 0}};
  EXPECT_THAT(refusal(drill), HasSubstr("nobody would abort"));
}

TEST_F(InventoryTest, TheLeaderIsFoundByRegionOrId) {
  const std::string survey = R"({"groups": [{"leader": "aaaaaaaa11"}, {"leader": null},
    {"leader": "bbbbbbbb22"}], "directories": [{"id": "aaaaaaaa11", "region": "eu"},
    {"id": "bbbbbbbb22", "region": "its-own"}]})";
  auto inventory = shipped();
  EXPECT_THAT(leader_in(survey, 0, inventory).error().detail, HasSubstr("`directory_id`"));
  inventory.servers[2].directory_id = "bbbbbbbb";
  EXPECT_EQ(leader_in(survey, 0, inventory).value(), "eu.example.net");
  EXPECT_EQ(leader_in(survey, 2, inventory).value(), "ap.example.net");
  EXPECT_EQ(leader_in(survey, 1, inventory).error().code, ErrorCode::no_quorum);
  EXPECT_EQ(leader_in(survey, 9, inventory).error().code, ErrorCode::no_quorum);
  EXPECT_EQ(leader_in("Welcome!", 0, inventory).error().code, ErrorCode::value_invalid);
}

}  // namespace
}  // namespace hearth::drill
