// Which servers count as late, and which edges leave DNS.

#include "actors/edge/edge_fitness.hpp"

#include "actors/runtime/edge_sessions.hpp"
#include "tests/support/relay_fixture.hpp"

#include <functional>
#include <random>

namespace hearth::test {
namespace {

using namespace std::chrono_literals;
using edge::Trouble;

NodeId nth_node(std::size_t number) {
  NodeId id;
  id.bytes.front() = static_cast<std::uint8_t>(number + 1);
  return id;
}

class LatePeers : public ::testing::Test {
 public:
  /// Returns a letter for each peer: L if it is late afterwards.
  std::string after(Millis time, const std::vector<Millis>& answers) {
    for (const auto end = now + time; now < end; now += 1s) {
      for (std::size_t i = 0; i < answers.size(); ++i) {
        lateness.observe(nth_node(i), answers[i], now);
      }
    }
    std::string late;
    for (std::size_t i = 0; i < answers.size(); ++i) {
      late += lateness.is_late(nth_node(i), now) ? 'L' : '-';
    }
    return late;
  }

  Lateness lateness;
  Instant now{1h};
};

TEST_F(LatePeers, DistanceAMomentAndASharedDelayAreNoFault) {
  EXPECT_EQ(after(60s, {1ms, 2ms, 380ms}), "---");
  EXPECT_EQ(after(2s, {900ms, 2ms, 380ms}), "---");
  EXPECT_EQ(after(60s, {900ms, 900ms, 1300ms}), "---");
  EXPECT_TRUE(lateness.are_all_delayed());
}

TEST_F(LatePeers, OneThatComesAndGoesStaysLateAndThenReturns) {
  EXPECT_EQ(after(5s, {1ms, 80ms, 80ms}), "---");
  for (int round = 0; round < 3; ++round) {
    EXPECT_EQ(after(5s, {300ms, 80ms, 80ms}), "L--");
    EXPECT_EQ(after(10s, {1ms, 80ms, 80ms}), "L--");
  }
  EXPECT_EQ(after(10s, {1ms, 80ms, 80ms}), "---");
}

TEST_F(LatePeers, OneThatDelaysEveryThirdAnswerIsFoundUnlessAllDo) {
  for (int round = 1; round <= 6; ++round) {
    after(2s, {1ms, 80ms});
    after(1s, {300ms, 80ms});
    EXPECT_EQ(lateness.is_often_delayed(nth_node(0)), round == 6);
  }
  after(1s, {1ms, 400ms});
  after(1s, {300ms, 80ms});
  EXPECT_FALSE(lateness.is_often_delayed(nth_node(0)));
}

TEST_F(LatePeers, OneThatIsLateAgainWhenWorkReturnsStaysAwayLonger) {
  EXPECT_EQ(after(5s, {700ms, 80ms, 80ms}), "L--");
  EXPECT_EQ(after(25s, {1ms, 80ms, 80ms}), "---");
  EXPECT_EQ(after(5s, {700ms, 80ms, 80ms}), "L--");
  EXPECT_EQ(after(35s, {1ms, 80ms, 80ms}), "L--");
  EXPECT_EQ(after(10s, {1ms, 80ms, 80ms}), "---");
}

TEST_F(LatePeers, OneCanBeLateFromTheStartButNotAlone) {
  EXPECT_EQ(after(60s, {800ms}), "-");
  EXPECT_EQ(after(5s, {800ms, 80ms}), "L-");
}

TEST(EdgeFitness, OnlyFailedTrialsCountAndTheyAreRepeated) {
  edge::EdgeFitness fitness;
  Instant now{1h};
  fitness.super_peers_listed = 3;
  for (std::size_t i = 0; i < 4; ++i) {
    fitness.timed(nth_node(i), i < 3 ? Role::super_peer : Role::directory, 1ms, now);
  }
  const auto trials = [&](bool work) {
    const auto due = fitness.tick(now += edge::EdgeFitness::trial_time);
    for (const auto& server : due) {
      fitness.tried(server, work, now);
    }
    return std::pair(due.size(), fitness.trouble());
  };
  EXPECT_EQ(trials(true), std::pair(0UL, Trouble::none));
  for (int browser = 0; browser < 1000; ++browser) {
    fitness.suspect(nth_node(0));
  }
  EXPECT_EQ(trials(true), std::pair(1UL, Trouble::none));
  fitness.suspect(nth_node(0));
  EXPECT_EQ(trials(false), std::pair(1UL, Trouble::none));
  EXPECT_EQ(trials(false), std::pair(3UL, Trouble::few_super_peers));
  EXPECT_EQ(trials(true), std::pair(3UL, Trouble::none));
  fitness.compare({{{nth_node(9), {}, Trouble::late, true, true}}}, nth_node(9), now);
  EXPECT_FALSE(fitness.is_withdrawn(now)) << "a server's word alone is not enough";
}

/// Three super-peers and a directory, which usually answer in 10 ms.
class JudgedEdge : public ::testing::Test {
 public:
  JudgedEdge() {
    fitness.super_peers_listed = 3;
    ask(1, [](auto...) { return false; });
  }

  /// Asks every server so many times. `is_missed` takes the round and the server.
  void ask(std::size_t rounds, const std::function<bool(std::size_t, std::size_t)>& is_missed) {
    for (std::size_t round = 0; round < rounds; ++round) {
      static_cast<void>(fitness.tick(now += 500ms));
      for (std::size_t i = 0; i < 4; ++i) {
        fitness.timed(nth_node(i), i < 3 ? Role::super_peer : Role::directory,
                      is_missed(round, i) ? 400ms : 10ms, now);
      }
    }
  }
  /// The edge is late until it leaves DNS, and then looks well. Returns when it says so.
  Millis time_out_of_dns() {
    ask(8, [](auto...) { return true; });
    const auto left = now;
    while (is_fault(fitness.trouble())) {
      fitness.compare({{{nth_node(9), {}, Trouble::late, true, true}}}, nth_node(9), now);
      ask(1, [](auto...) { return false; });
    }
    now += edge::EdgeFitness::withdrawn_for;
    return std::chrono::duration_cast<Millis>(now - edge::EdgeFitness::withdrawn_for - left);
  }

  edge::EdgeFitness fitness;
  Instant now{1h};
};

TEST_F(JudgedEdge, DelaysThatComeAndGoAtAllServersAreTheEdgesFault) {
  ask(16, [](auto round, auto server) { return (round + server) % 2 == 0; });
  EXPECT_EQ(fitness.missed_percent(), 50);
  EXPECT_EQ(fitness.trouble(), Trouble::late);
  ask(6, [](auto...) { return false; });
  EXPECT_EQ(fitness.trouble(), Trouble::none);
}

TEST_F(JudgedEdge, DelaysThatComeAndGoAtOneServerAreThatServersFault) {
  ask(16, [](auto round, auto server) { return server == 1 && round % 2 == 0; });
  EXPECT_EQ(fitness.trouble(), Trouble::none);
  EXPECT_TRUE(fitness.is_late(nth_node(1), now));
  EXPECT_FALSE(fitness.is_late(nth_node(0), now));
}

TEST_F(JudgedEdge, OneLateAnswerOnlyCausesDoubt) {
  ask(1, [](auto /*round*/, auto server) { return server == 3; });
  EXPECT_TRUE(fitness.is_in_doubt(nth_node(0)));
  EXPECT_EQ(fitness.trouble(), Trouble::none);
  ask(16, [](auto...) { return false; });
  EXPECT_FALSE(fitness.is_in_doubt(nth_node(3)));
  EXPECT_FALSE(fitness.is_late(nth_node(3), now));
}

TEST_F(JudgedEdge, WithoutDirectoriesItsRoutesCount) {
  fitness.lose(nth_node(3));
  EXPECT_EQ(fitness.missed_percent(), 100);
  fitness.knows_routes = true;
  EXPECT_EQ(fitness.missed_percent(), edge::missed_without_directories);
  EXPECT_EQ(fitness.trouble(), Trouble::no_directory);
}

TEST_F(JudgedEdge, OneThatIsLateOnlyUnderLoadStaysOutLongerEachTime) {
  EXPECT_EQ(time_out_of_dns(), 60s);
  EXPECT_EQ(time_out_of_dns(), 120s);
  now += 1h;
  EXPECT_EQ(time_out_of_dns(), 60s);
}

class ComparedEdges : public RelayTest {
 public:
  struct Report {
    Trouble trouble = Trouble::none;
    std::uint8_t missed_percent = 0;
    std::uint32_t calls_per_s = 0;
  };

  /// Returns how many edges are outdone afterwards. A fault is as bad as it can be.
  std::ptrdiff_t after(Millis time, const std::vector<Trouble>& troubles) {
    std::vector<Report> reports(troubles.size());
    std::ranges::transform(troubles, reports.begin(), [](auto each) {
      const std::uint8_t missed =
          each == Trouble::no_directory ? edge::missed_without_directories : 100;
      return Report{each, is_fault(each) ? missed : std::uint8_t{0}};
    });
    return after_reports(time, reports);
  }
  std::ptrdiff_t after_reports(Millis time, const std::vector<Report>& reports) {
    for (const auto end = now + time; now < end; now += 2s) {
      for (std::size_t i = 0; i < reports.size(); ++i) {
        const edge::IntroduceEdge report{
            .permit = seal::sign_edge_permit(nth_node(i), {"homes.test"}, directory),
            .trouble = reports[i].trouble,
            .missed_percent = reports[i].missed_percent,
            .calls_per_s = reports[i].calls_per_s};
        EXPECT_TRUE(sessions.introduce({{}, nth_node(i), Role::client, 1, envelope(client, report)},
                                       nodes(), now));
      }
    }
    const auto question = header_of(envelope(client, edge::ListTroubles{})).value();
    const auto listed = unpack<edge::TroublesListed>(sessions.answer({}, question, now)).value();
    return std::ranges::count_if(listed.edges, &edge::TroubledEdge::is_outdone);
  }

  EdgeSessions sessions;
  Instant now{1h};
};

TEST_F(ComparedEdges, AFaultThatAllShareTakesNoneAwayThoughTheyNoticeItInTurn) {
  using enum Trouble;
  EXPECT_EQ(after(20s, {none, none}), 0);
  EXPECT_EQ(after(6s, {no_directory, none}), 0);
  EXPECT_EQ(after(60s, {no_directory, no_directory}), 0);
  EXPECT_EQ(after(6s, {no_directory, none}), 0);
  EXPECT_EQ(after(6s, {no_directory, none}), 1);
  EXPECT_EQ(after(10s, {no_directory}), 0) << "the other has fallen silent";
  EXPECT_EQ(after(20s, {no_directory, untold}), 0) << "the other has not reported yet";
}

TEST_F(ComparedEdges, LoadTakesAtMostHalfOfThemAway) {
  using enum Trouble;
  EXPECT_EQ(after(20s, {crowded, none, none}), 0);
  EXPECT_EQ(after(20s, {late, none, none}), 1);
  EXPECT_EQ(after(20s, {late, late, none}), 0);
  EXPECT_EQ(after(20s, {few_super_peers, no_directory, none}), 2);
}

TEST_F(ComparedEdges, OneThatSuffersMoreFromASharedFaultLeaves) {
  using enum Trouble;
  EXPECT_EQ(after_reports(20s, {{late, 43}, {none, 25}}), 0);
  EXPECT_EQ(after_reports(20s, {{no_directory, 100}, {no_directory, 50}}), 1);
  EXPECT_EQ(after_reports(20s, {{no_directory, 100}, {no_directory, 100}}), 0);
}

TEST_F(ComparedEdges, OneThatBeginsASessionLateLeavesAtOnce) {
  using enum Trouble;
  EXPECT_EQ(after(20s, {untold, untold, none}), 0);
  EXPECT_EQ(after(2s, {late, few_super_peers, none}), 0) << "the rest could not take its load";
  EXPECT_EQ(after(2s, {late, none, none}), 1);
}

TEST_F(ComparedEdges, OneThatIsLateUnderMoreLoadStays) {
  using enum Trouble;
  EXPECT_EQ(after_reports(20s, {{late, 100, 3000}, {none, 0, 400}}), 0);
  EXPECT_EQ(after_reports(20s, {{late, 100, 500}, {none, 0, 400}}), 1);
}

TEST_F(ComparedEdges, TheBestIsNeverOutdone) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
  for (int round = 0; round < 50; ++round) {
    std::vector<Report> reports(3);
    for (auto& each : reports) {
      each = {static_cast<Trouble>(1 + random() % 5), static_cast<std::uint8_t>(random() % 101),
              static_cast<std::uint32_t>(random() % 100)};
    }
    EXPECT_LT(after_reports(12s, reports), 3);
  }
}

}  // namespace
}  // namespace hearth::test
