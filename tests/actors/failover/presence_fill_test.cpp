// A directory's table of presence, and how fast a super-peer fills it over a long line.

#include "actors/directory/presence_table.hpp"
#include "actors/relay/presence_reporter.hpp"
#include "messages/directory/directory_messages.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <vector>

namespace hearth::presence_fill_test {
namespace {

using namespace std::chrono_literals;
using directory::PresenceTable;
using relay::PresenceReporter;

NodeId drawn_id(std::mt19937_64& chance) {
  NodeId id;
  std::ranges::generate(id.bytes, [&chance] { return static_cast<std::uint8_t>(chance()); });
  return id;
}

/// One super-peer and one directory, with a round trip of 200 ms between them.
class LongLine : public ::testing::Test {
 public:
  LongLine() {
    nodes.nodes.edit().emplace_back().role = Role::directory;
    reporter.replace_nodes(nodes);
    for (int home = 0; home < 120'000; ++home) {
      reporter.arrived(drawn_id(chance));
    }
    reporter.directory_up(nodes.nodes[0].id());
  }

  /// Returns how long the directory took to have exactly the super-peer's homes.
  Millis converge(const std::function<bool()>& is_lost = [] { return false; }) {
    const auto began = now;
    for (bool is_done = false; !is_done && now - began < 2min; now += 200ms) {
      std::vector<PresenceReporter::Report> reports;
      for (auto due = reporter.due(1, now); !due.empty(); due = reporter.due(1, now)) {
        reports.push_back(due.front());
      }
      for (const auto& [to, message] : reports) {
        auto answer = PresenceReporter::Answer::failed;
        if (!is_lost()) {
          const bool is_taken = table.report(self, message, now) == PresenceTable::Outcome::taken;
          answer = is_taken ? PresenceReporter::Answer::taken : PresenceReporter::Answer::differs;
          is_done = is_taken && message.all;
        }
        reporter.answered(to, answer, now);
        least = std::min(least, table.home_count());
      }
    }
    EXPECT_EQ(table.home_count(), reporter.homes().size());
    return std::chrono::duration_cast<Millis>(now - began);
  }

  std::mt19937_64 chance{1};
  seal::NodeList nodes;
  PresenceReporter reporter{nodes};
  PresenceTable table;
  NodeId self{{1}};
  Instant now{1h};
  std::size_t least = 0;  ///< Homes in the table.
};

/// The other 5 s of P8 may pass before the super-peer dials.
TEST_F(LongLine, AFullSuperPeerFillsADirectoryInTime) {
  EXPECT_LT(converge(), 5s);
}

TEST_F(LongLine, AllItsHomesLeaveTheDirectoryInTime) {
  converge();
  for (const auto& home : std::set(reporter.homes())) {
    reporter.departed(home);
  }
  EXPECT_LT(converge(), 5s);
}

/// Every report is full, and leaves some changes behind. A drain sends homes away in the order of
/// their ids, so neither the lowest nor the highest id may wait for that.
TEST_F(LongLine, NoChangeWaitsBehindThoseThatKeepComing) {
  converge();
  for (const int id_byte : {0x00, 0xFF, 0x01, 0xFE}) {
    NodeId home;
    home.bytes.fill(static_cast<std::uint8_t>(id_byte));
    reporter.arrived(home);
    for (const auto end = now + 2s; now < end; now += 500ms) {
      for (int leaving = 0; leaving < 1200; ++leaving) {
        reporter.departed(NodeId(*reporter.homes().upper_bound(NodeId{{2}})));
      }
      for (const auto& [to, message] : reporter.due(1, now)) {
        EXPECT_EQ(table.report(self, message, now), PresenceTable::Outcome::taken);
        reporter.answered(to, PresenceReporter::Answer::taken, now);
      }
    }
    EXPECT_FALSE(table.super_peers_of(home).empty()) << id_byte;
  }
}

TEST_F(LongLine, ALostPartTakesNoHomeAwayThatStays) {
  for (const int lost_part : {1, 50, 99, 100}) {
    converge();
    reporter.departed(*reporter.homes().begin());
    reporter.directory_up(nodes.nodes[0].id());  // The change is forgotten, so all are told anew.
    least = table.home_count();
    converge([part = -1, lost_part]() mutable { return ++part == lost_part; });
    EXPECT_EQ(least, reporter.homes().size());
    now += PresenceReporter::renewal_interval;
  }
}

/// By home: its super-peers in the order of arrival.
using Model = std::map<NodeId, std::vector<NodeId>>;

void expect_same(const PresenceTable& table, Model model, const NodeId& probe) {
  std::erase_if(model, [](const auto& each) { return each.second.empty(); });
  Model shown;
  table.each_attached([&shown](const NodeId& super_peer, const NodeId& home) {
    shown[home].push_back(super_peer);
  });
  ASSERT_EQ(shown, model);
  ASSERT_EQ(table.home_count(), model.size());
  std::vector<NodeId> after;
  for (auto home = model.upper_bound(probe); home != model.end() && after.size() < 70; ++home) {
    after.push_back(home->first);
    ASSERT_EQ(table.home_with(edge::label_of(home->first)), home->first);
    ASSERT_EQ(table.super_peers_of(home->first),
              std::vector(home->second.rbegin(), home->second.rend()));
  }
  ASSERT_EQ(table.homes_after(probe, 70), after);
}

TEST(PresenceTable, AgreesWithAPlainMapOnDrawnReports) {
  std::mt19937_64 chance{7};
  std::vector<NodeId> homes(400);
  std::ranges::generate(homes, [&chance] { return drawn_id(chance); });
  PresenceTable table;
  Model model;
  std::map<NodeId, std::uint64_t> epochs;
  for (int step = 0; step < 300; ++step) {
    const NodeId super_peer{{static_cast<std::uint8_t>(chance() % 4)}};
    const bool restarts = chance() % 20 == 0;
    directory::ReportPresence report{
        epochs[super_peer] += restarts ? 1 : 0, chance() % 8 == 0, {}, {}};
    const auto share = chance() % 100;
    for (const auto& home : homes) {
      const bool arrives = chance() % 100 < share;
      const bool departs = chance() % 100 < 100 - share;
      auto& places = model[home];
      if (departs) {
        report.departures.push_back(home);
      }
      if (departs || restarts || (report.complete && !arrives)) {
        std::erase(places, super_peer);
      }
      if (arrives) {
        report.arrivals.push_back(home);
      }
      if (arrives && std::ranges::count(places, super_peer) == 0) {
        places.push_back(super_peer);
      }
    }
    ASSERT_EQ(table.report(super_peer, report, Instant{}), PresenceTable::Outcome::taken);
    ASSERT_NO_FATAL_FAILURE(expect_same(table, model, homes[chance() % homes.size()])) << step;
  }
}

}  // namespace
}  // namespace hearth::presence_fill_test
