// Which servers count as late, and which edges leave DNS.

#include "actors/edge/edge_fitness.hpp"

#include "actors/runtime/edge_sessions.hpp"
#include "tests/support/relay_fixture.hpp"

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
    const auto due = fitness.take_trials(now += edge::EdgeFitness::trial_time);
    for (const auto& server : due) {
      fitness.tried(server, work);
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

class ComparedEdges : public RelayTest {
 public:
  /// Returns how many edges are outdone afterwards.
  std::ptrdiff_t after(Millis time, const std::vector<Trouble>& troubles) {
    for (const auto end = now + time; now < end; now += 2s) {
      for (std::size_t i = 0; i < troubles.size(); ++i) {
        const edge::IntroduceEdge report{
            seal::sign_edge_permit(nth_node(i), {"homes.test"}, directory), false, troubles[i]};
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
  EXPECT_EQ(after(20s, {no_directory, untold}), 0) << "the other is of an earlier release";
}

TEST_F(ComparedEdges, LoadTakesAtMostHalfOfThemAway) {
  using enum Trouble;
  EXPECT_EQ(after(20s, {crowded, none, none}), 0);
  EXPECT_EQ(after(20s, {late, none, none}), 1);
  EXPECT_EQ(after(20s, {late, late, none}), 0);
  EXPECT_EQ(after(20s, {few_super_peers, no_directory, none}), 2);
}

}  // namespace
}  // namespace hearth::test
