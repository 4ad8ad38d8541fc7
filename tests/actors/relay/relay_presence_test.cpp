// What directories come to know of the homes of a super-peer.

#include "actors/directory/presence_table.hpp"
#include "actors/relay/relay_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/edge/edge_messages.hpp"
#include "tests/support/relay_fixture.hpp"

#include <algorithm>

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;
using directory::PresenceTable;
using directory::ReportPresence;
using Answer = PresenceReporter::Answer;

/// The machine between two directories that are not there: their answers are the test's.
class RelayPresence : public test::RelayTest {
 protected:
  std::vector<ReportPresence> reports(const Effects& effects, const seal::Identity& to) {
    std::vector<ReportPresence> said;
    for (const auto& ask : effects.asks) {
      if (auto report = unpack<ReportPresence>(ask.envelope); report && ask.to == to.id) {
        said.push_back(report.value());
        token = ask.token;
      }
    }
    return said;
  }
  Effects confirm() { return bench->step(Answered{token, envelope(directory, Accepted{})}); }
  Effects refuse(ErrorCode code) { return bench->step(Answered{token, Error{code, {}}}); }
  Effects tick(Millis after) {
    pass(after);
    return bench->step(TimerFired{1});
  }

  std::uint64_t token = 0;
};

TEST_F(RelayPresence, TellsEveryDirectoryOfAnArrivalAtOnce) {
  boot();
  reports(up(directory, Role::directory), directory);
  confirm();
  reports(up(far_directory, Role::directory), far_directory);
  confirm();
  pass(2s);
  up(home, Role::home);
  attach();
  for (const auto& each : {directory, far_directory}) {
    const auto said = reports(bench->effects, each);
    ASSERT_EQ(said.size(), 1U);
    EXPECT_FALSE(said[0].complete);
    EXPECT_EQ(said[0].epoch, 1U);
    EXPECT_EQ(said[0].arrivals, std::vector{home.id});
  }
}

TEST_F(RelayPresence, HoldsChangesBackForASecond) {
  gather();
  reports(up(directory, Role::directory), directory);
  confirm();
  pass(500ms);
  bench->step(PeerDown{home.id, 1});
  EXPECT_TRUE(reports(bench->step(TimerFired{1}), directory).empty());
  const auto said = reports(tick(500ms), directory);
  ASSERT_EQ(said.size(), 1U);
  EXPECT_EQ(said[0].departures, std::vector{home.id});
}

TEST_F(RelayPresence, RenewsItsLeaseByADigestAlone) {
  gather();
  reports(up(directory, Role::directory), directory);
  confirm();
  EXPECT_TRUE(reports(tick(4500ms), directory).empty());
  const auto said = reports(tick(500ms), directory);
  ASSERT_EQ(said.size(), 1U);
  EXPECT_TRUE(said[0].arrivals.empty());
  ASSERT_TRUE(said[0].all);
  EXPECT_EQ(said[0].all->count, 1U);
}

TEST_F(RelayPresence, TellsAllToADirectoryThatKnowsOthers) {
  gather();
  const auto asked = reports(up(directory, Role::directory), directory);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_TRUE(asked[0].arrivals.empty()) << "it may know them still";
  const auto told = reports(refuse(ErrorCode::sequence_moved), directory);
  ASSERT_EQ(told.size(), 1U);
  EXPECT_TRUE(told[0].complete);
  EXPECT_EQ(told[0].arrivals, std::vector{home.id});
}

TEST_F(RelayPresence, AsksADirectoryThatFailedASecondLater) {
  gather();
  reports(up(directory, Role::directory), directory);
  EXPECT_TRUE(reports(refuse(ErrorCode::timed_out), directory).empty());
  EXPECT_TRUE(reports(tick(500ms), directory).empty());
  EXPECT_EQ(reports(tick(500ms), directory).size(), 1U);
}

TEST_F(RelayPresence, ReportsAShortAddressThatWasToldBeforeTheHomeAttached) {
  boot();
  up(home, Role::home);
  EXPECT_EQ(ask(home, Role::home, edge::DescribeEdge{true}), ErrorCode::none);
  attach();
  reports(up(directory, Role::directory), directory);
  EXPECT_EQ(reports(refuse(ErrorCode::sequence_moved), directory).at(0).takes_name,
            std::vector{true});
}

/// A directory hears of `count` homes, some of which leave while it is told.
class ManyHomes : public ::testing::Test {
 protected:
  ManyHomes() {
    for (std::size_t i = 0; i < count; ++i) {
      homes.push_back({{4, static_cast<std::uint8_t>(i >> 8U), static_cast<std::uint8_t>(i)}});
      reporter.arrived(homes.back());
    }
    reporter.directory_up(directory);
  }

  static seal::NodeList nodes() {
    seal::NodeList list;
    seal::ListedNode node;
    node.keys = hearth::testing::identity_of(2).keys;
    node.role = Role::directory;
    list.nodes.push_back(node);
    return list;
  }

  /// One report and its answer. False: there is nothing to say.
  bool tell_once() {
    const auto reports = reporter.due(epoch, now);
    if (reports.empty()) {
      return false;
    }
    const auto& said = reports.at(0).message;
    EXPECT_LE(said.arrivals.size() + said.departures.size(), limits::presence_homes_max);
    EXPECT_LE(pack({}, said).bytes().size(), limits::frame_bytes_max);
    const auto outcome = table.report(self, said, now);
    EXPECT_NE(outcome, PresenceTable::Outcome::stale);
    const bool differs = outcome == PresenceTable::Outcome::differs;
    reporter.answered(directory, differs ? Answer::differs : Answer::taken, now);
    return true;
  }
  /// The number of reports until there is nothing more to say.
  int tell() {
    int reports = 0;
    while (tell_once()) {
      ++reports;
    }
    return reports;
  }

  std::size_t known() const {
    return static_cast<std::size_t>(std::count_if(homes.begin(), homes.end(), [&](const auto& id) {
      return !table.super_peers_of(id).empty();
    }));
  }

  const std::size_t count = RelayLimits().homes;
  const NodeId self = hearth::testing::identity_of(1).id;
  const NodeId directory = hearth::testing::identity_of(2).id;
  PresenceReporter reporter{nodes()};
  PresenceTable table;
  std::vector<NodeId> homes;
  std::uint64_t epoch = 1;
  Instant now{1h};
};

TEST_F(ManyHomes, AreToldInPartsAndNotAgain) {
  EXPECT_EQ(tell(), 1 + 17);
  EXPECT_EQ(known(), count);
  now += 5s;
  EXPECT_EQ(tell(), 1);
  EXPECT_EQ(known(), count);
}

TEST_F(ManyHomes, KeepTheirShortAddressesThroughADirectorysRestart) {
  for (std::size_t i = 0; i < count; i += 2) {
    reporter.arrived(homes[i], true);
  }
  tell();
  now += 1min;
  table.expire(now);
  ASSERT_FALSE(table.takes_name(homes[0]));
  reporter.directory_up(directory);
  tell();
  for (std::size_t i = 0; i < count; ++i) {
    ASSERT_EQ(table.takes_name(homes[i]), i % 2 == 0) << i;
  }
}

TEST_F(ManyHomes, LoseAShortAddressAlsoIfThatReportIsLost) {
  reporter.arrived(homes[0], true);
  tell();
  reporter.arrived(homes[0], false);
  now += 1s;
  ASSERT_EQ(reporter.due(epoch, now).size(), 1U);
  reporter.answered(directory, Answer::failed, now);
  now += 1s;
  tell();
  EXPECT_FALSE(table.takes_name(homes[0]));
  EXPECT_EQ(known(), count);
}

TEST_F(ManyHomes, ThatComeAndGoWhileTheyAreToldAreKnownInTheEnd) {
  tell_once();
  tell_once();
  reporter.departed(homes.front());  // has been told
  reporter.departed(homes.back());   // has not
  const NodeId early{{1}};
  const NodeId late{{9}};
  reporter.arrived(early);
  reporter.arrived(late);
  tell();
  EXPECT_EQ(known(), count - 2);
  EXPECT_FALSE(table.super_peers_of(early).empty());
  EXPECT_FALSE(table.super_peers_of(late).empty());
  now += 5s;
  EXPECT_EQ(tell(), 1) << "nothing differs";
}

TEST_F(ManyHomes, AreKnownAgainAfterAFailureWithoutBeingToldAnew) {
  tell();
  reporter.departed(homes.front());
  now += 1s;
  const auto lost = reporter.due(epoch, now);
  ASSERT_EQ(lost.size(), 1U);
  EXPECT_EQ(table.report(self, lost[0].message, now), PresenceTable::Outcome::taken);
  reporter.answered(directory, Answer::failed, now);  // the answer was lost, not the report
  now += 1s;
  EXPECT_EQ(tell(), 1);
  EXPECT_EQ(known(), count - 1);
}

TEST_F(ManyHomes, AreToldAnewWhereAReportWasLost) {
  tell();
  reporter.departed(homes.front());
  now += 1s;
  EXPECT_EQ(reporter.due(epoch, now).size(), 1U);
  reporter.answered(directory, Answer::failed, now);
  now += 1s;
  EXPECT_EQ(tell(), 1 + 17);
  EXPECT_EQ(known(), count - 1);
}

TEST_F(ManyHomes, AreToldAnewWhenTheirLeaseWasOver) {
  tell();
  now += 1min;
  table.expire(now);
  EXPECT_EQ(known(), 0U);
  tell();
  EXPECT_EQ(known(), count);
}

TEST_F(ManyHomes, AreToldAtOnceButInFewReportsAfterARestart) {
  ++epoch;
  reporter = PresenceReporter(nodes());
  reporter.directory_up(directory);
  ASSERT_TRUE(tell_once());
  int reports = 0;
  for (const auto& home : homes) {
    reporter.arrived(home);
    reports += tell_once() ? 1 : 0;
    ASSERT_GT(reports, 0) << "the first home does not wait";
  }
  EXPECT_LT(reports, 100);
}

TEST_F(ManyHomes, OfANewerEpochReplaceThoseBefore) {
  tell();
  const ReportPresence late{epoch, false, {NodeId{{9}}}, {}};
  ++epoch;
  reporter.directory_down(directory);
  for (const auto& home : homes) {
    reporter.departed(home);
  }
  reporter.directory_up(directory);
  tell();
  EXPECT_EQ(known(), 0U);
  EXPECT_EQ(table.report(self, late, now), PresenceTable::Outcome::stale);
}

TEST_F(ManyHomes, AreExpectedBackForAFewSecondsAfterTheyLeave) {
  tell();
  const auto home = homes.back();
  reporter.departed(home);
  now += 1s;
  tell();
  table.expire(now + PresenceTable::expected_back - 1ms);
  EXPECT_TRUE(table.super_peers_of(home).empty());
  EXPECT_EQ(table.home_with(edge::label_of(home)), home);
  table.expire(now + PresenceTable::expected_back);
  EXPECT_EQ(table.home_with(edge::label_of(home)), std::nullopt);
}

TEST_F(ManyHomes, ThatAllLeaveAtOnceGoInParts) {
  tell();
  for (const auto& home : homes) {
    reporter.departed(home);
  }
  for (int second = 0; second < 30 && known() > 0; ++second) {
    now += 1s;
    tell();
  }
  EXPECT_EQ(known(), 0U);
}

}  // namespace
}  // namespace hearth::relay
