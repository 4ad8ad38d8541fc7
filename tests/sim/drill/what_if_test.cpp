// Variations of a drill, comparisons of reports, and the keys that describe a real service.

#include "sim/drill/comparison.hpp"
#include "sim/drill/writer.hpp"
#include "tests/sim/drill/drill_texts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::vector<std::string> values_listed_in(std::string_view text) {
  std::vector<std::string> values;
  const auto variations = variations_from(text);
  for (const auto& each : variations ? variations.value() : std::vector<Variation>{}) {
    values.push_back(each.value);
  }
  return values;
}

TEST(Variations, AreReadAsPeopleTypeThem) {
  EXPECT_THAT(values_listed_in("a.b = 1..3, 10 ,0.5"), ElementsAre("1", "2", "3", "10", "0.5"));
  EXPECT_THAT(values_listed_in(R"(a.b=["x","y"],"p,q",{ c = 1, d = 2 })"),
              ElementsAre(R"(["x","y"])", R"("p,q")", "{ c = 1, d = 2 }"));
  for (const auto* wrong : {"", "a.b", "a.b=", "a.b=1,,2", "homes=1", "a.b=4..1", "a.b=1..65",
                            "a.b=0..18446744073709551615"}) {
    EXPECT_THAT(values_listed_in(wrong), IsEmpty()) << wrong;
  }
}

ParsedDrill varied(const std::string& key, const std::string& value) {
  return parse_drill(small_drill("[[method]]\nat = \"5s\"\nfault = \"region.kill\"\n"
                                 "region = \"us\"\nfor = \"9s\"\n"),
                     "f", {key, value});
}

TEST(Variations, ChangeAnyKeyAndNothingElse) {
  auto expected = varied("", "").drill;
  expected.method.at(0).lasts = 2min;
  EXPECT_EQ(varied("method.1.for", "2m").drill, expected);
  EXPECT_EQ(varied("method.1.for", "\"2m\"").drill, expected);
  EXPECT_EQ(varied("workload.streams.count", "7").drill.workload.streams, 7U);
  EXPECT_EQ(varied("topology.region.eu.super_peers", "5").drill.topology.servers(Role::super_peer),
            7U);
  EXPECT_THAT(varied("method.2.for", "1s").problems, ElementsAre(HasSubstr("from 1 to 1")));
  EXPECT_THAT(varied("topology.homes.x", "1").problems, ElementsAre(HasSubstr("no part \"x\"")));
  EXPECT_THAT(varied("topology.home", "1").problems, ElementsAre(HasSubstr("\"homes\"")));
  EXPECT_THAT(varied("topology.homes", "many").problems, testing::Not(IsEmpty()));
}

Distribution drawn_waits(std::mt19937& chance, std::size_t seeds, double shift) {
  std::vector<std::optional<double>> values;
  while (values.size() < seeds) {
    values.emplace_back(static_cast<double>(chance() % 10) + shift);
  }
  return Distribution(values);
}

TEST(Comparison, SeldomTakesChanceForAChangeAndFindsARealOne) {
  int false_alarms = 0;
  for (unsigned seed = 1; seed <= 1000; ++seed) {
    std::mt19937 chance(seed);
    const auto seeds = 5 + (chance() % 30);
    const auto before = drawn_waits(chance, seeds, 0);
    false_alarms +=
        change_between(before, drawn_waits(chance, seeds, 0), Side::at_most) != Change::none;
    const auto longer = drawn_waits(chance, seeds, 10);
    ASSERT_EQ(change_between(before, longer, Side::at_most), Change::worse) << seed;
    ASSERT_EQ(change_between(before, longer, Side::at_least), Change::better) << seed;
  }
  EXPECT_LE(false_alarms, 20);
}

TEST(Comparison, NeedsFiveSeedsAndRanksNeverWorst) {
  const auto all = [](std::size_t seeds, std::optional<double> value) {
    return Distribution(std::vector(seeds, value));
  };
  EXPECT_EQ(change_between(all(4, 1), all(4, 9), Side::at_most), Change::unknown);
  EXPECT_EQ(change_between(all(5, 1), all(5, 1), Side::at_most), Change::none);
  EXPECT_EQ(change_between(all(5, 1), all(5, {}), Side::at_least), Change::worse);
}

ParsedDrill unequal_regions(const std::string& rest) {
  return parse_drill(R"(drill = "real"
says = "Regions differ."
tolerance = "beyond"
[topology]
regions = ["eu", "us", "ap"]
homes = 10
clients = 10
[topology.region.eu]
super_peers = 3
households = 3
distance = { us = "45ms" }
)" + rest,
                     "f");
}

TEST(UnequalRegions, HaveTheirOwnServersHouseholdsAndDistances) {
  const auto parsed = unequal_regions("[topology.region.ap]\ndirectories = 0\n");
  ASSERT_THAT(parsed.problems, IsEmpty());
  const auto& topology = parsed.drill.topology;
  EXPECT_EQ(topology.servers(Role::super_peer), 5U);
  EXPECT_EQ(topology.servers(Role::directory), 2U);
  EXPECT_EQ(candidates({.names = {}, .role = Role::home, .region = "eu"}, topology).size(), 6U);
  EXPECT_EQ(topology.distance("us", "eu"), 45ms);
  EXPECT_EQ(topology.distance("eu", "ap"), between_regions);
  EXPECT_EQ(topology.distance("eu", "eu"), 0ms);
  EXPECT_EQ(parse_drill(to_toml(parsed.drill), "f").drill, parsed.drill);
}

TEST(UnequalRegions, AreRefusedWhereTheyMakeNoSense) {
  EXPECT_THAT(unequal_regions("[topology.region.uk]\nedges = 1\n").problems,
              ElementsAre(HasSubstr("\"uk\"")));
  EXPECT_THAT(unequal_regions("[topology.region.us]\ndistance = { eu = \"9ms\" }\n").problems,
              ElementsAre(HasSubstr("two distances")));
}

TEST(Backbone, IsEachLinkBetweenServersOfDifferentRegionsOnce) {
  const auto links_cut_by = [](const std::string& keys) {
    const auto parsed = unequal_regions(
        "[[method]]\nat = \"1s\"\nfault = \"link.partition\"\nbackbone = true\n" + keys);
    EXPECT_THAT(parsed.problems, IsEmpty());
    EXPECT_EQ(parse_drill(to_toml(parsed.drill), "f").drill, parsed.drill);
    std::multiset<std::string> links;
    for (const auto& part : parts_of(parsed.drill.method.at(0).action, parsed.drill.topology)) {
      for (const auto& to : links_of(part)->to.names) {
        links.insert(links_of(part)->from.names.at(0) + ">" + to);
      }
    }
    return links;
  };
  const auto all = links_cut_by("");
  EXPECT_EQ(all.size(), 2U * ((4 * 2) + (4 * 2) + (2 * 2)));
  EXPECT_EQ(all.count("us/directory/1>eu/super-peer/3"), 1U);
  EXPECT_EQ(links_cut_by("from = \"us\"").size(), 2U * 2 * 6);
  EXPECT_EQ(links_cut_by("from = \"us\"\nto = \"ap\"\none_way = true").size(), 4U);
}

}  // namespace
}  // namespace hearth::drill
