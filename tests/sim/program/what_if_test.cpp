#include "tests/sim/program/shell.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace hearth::sim {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* lone_relay = R"(drill = "lone"
says = "A super-peer dies."
tolerance = "beyond"
topology = { regions = ["eu"], homes = 2, clients = 2 }
workload.browse_per_s = 4
method = [{ at = "2s", fault = "process.kill", nodes = ["eu/super-peer/1"], for = "8s" }]
objectives = { served_badly = "3s", hold = "1s" }
verify.converge_within = "8s"
)";

TEST(WhatIf, NamesTheValuesThatHoldAndItsReportsCompareAndReplay) {
  const Shell shell;
  shell.write("lone.toml", lone_relay);
  const auto ran = shell.run(
      "hearth drill run lone.toml --vary topology.super_peers_per_region=1..2 --report out");
  EXPECT_EQ(ran.exit_code, 0) << ran.err;
  EXPECT_THAT(ran.out, AllOf(HasSubstr("over seeds 1 to 5"),
                             HasSubstr("\n  1      failed   5 of 5"), HasSubstr("\n  1     |####"),
                             HasSubstr("holds with topology.super_peers_per_region = 2.\n")));
  EXPECT_THAT(shell.read("out/what-if.html"), AllOf(HasSubstr("<svg"), HasSubstr("2/report.html")));

  const auto worse = shell.run("hearth drill compare out/2 out/1/report.json");
  EXPECT_EQ(worse.exit_code, 1) << worse.err;
  EXPECT_THAT(worse.out, HasSubstr("worse, by more than seeds differ"));
  EXPECT_EQ(shell
                .run("hearth drill run lone.toml --vary topology.super_peers_per_region=2,1 "
                     "--seeds 1 --report few")
                .exit_code,
            0);
  EXPECT_EQ(shell.run("hearth drill compare few/1 few/2").exit_code, 1);
  const auto same = shell.run("hearth drill compare out/1 out/1 --json");
  EXPECT_EQ(same.exit_code, 0) << same.err;
  EXPECT_EQ(nlohmann::json::parse(same.out).at("measures").at(0).at("change"), "same");
  EXPECT_EQ(shell.run("hearth drill compare out/1 lone.toml").exit_code, 2);

  const auto worst = nlohmann::json::parse(shell.read("out/1/report.json")).at("worst");
  const auto replayed = shell.run(worst.at("replay").get<std::string>() + " --short");
  EXPECT_EQ(replayed.exit_code, 1) << replayed.err;
  EXPECT_THAT(replayed.out, AllOf(HasSubstr("fault: process.kill"),
                                  HasSubstr("eu/super-peer/1: no answer"), HasSubstr("has 2 homes"),
                                  HasSubstr("the longest wait"), Not(HasSubstr("hearth."))));

  const auto page = shell.read("out/1/report.html");
  EXPECT_THAT(page,
              AllOf(HasSubstr("href=\"#HearthServerDown\""), HasSubstr("id=\"HearthServerDown\""),
                    HasSubstr("type=\"range\""), HasSubstr("drawCluster"), Not(HasSubstr("src="))));
  EXPECT_EQ(shell.run("hearth drill report out/1/report.json -o again").exit_code, 0);
  EXPECT_EQ(shell.read("again/report.html"), page);
}

TEST(WhatIf, RefusesAWrongValueBeforeItRunsAny) {
  const Shell shell;
  shell.write("lone.toml", lone_relay);
  const auto ran = shell.run("hearth drill run lone.toml --vary method.1.for=8s,soon");
  EXPECT_EQ(ran.exit_code, 2);
  EXPECT_THAT(ran.err, HasSubstr("with method.1.for = soon: "));
  EXPECT_EQ(ran.out, "");
  EXPECT_EQ(shell.run("hearth drill run lone.toml --seeds 1 --vary method.1.for=9s").exit_code, 1);
}

}  // namespace
}  // namespace hearth::sim
