// What a stream does about breaks and slow super-peers.

#include "actors/client/resume_policy.hpp"

#include "actors/client/relay_choice.hpp"
#include "messages/home/sealed_request.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <utility>

namespace hearth::client {
namespace {

using namespace std::chrono_literals;
using Step = Resume::Step;

constexpr Instant noon{};
constexpr std::uint64_t film_rate = 500'000;

StreamBroken lost() {
  return {{ErrorCode::unreachable, ""}, true};
}

Resume retry_after(Millis delay) {
  return {Step::retry, delay};
}

TEST(ResumePolicy, TheFirstTryIsAtOnceAndOnTheOtherPath) {
  ResumePolicy policy{noon};
  EXPECT_EQ(policy.question({}, {}).attempt, 0U);
  policy.received(1, noon);
  EXPECT_EQ(policy.after_break(lost(), noon), retry_after(0ms));
  EXPECT_EQ(policy.question({}, {}).attempt, 1U);
}

TEST(ResumePolicy, TriesInVainComeLessAndLessOften) {
  ResumePolicy policy{noon};
  for (const auto delay : {0ms, 100ms, 200ms, 400ms, 800ms, 800ms}) {
    EXPECT_EQ(policy.after_break(lost(), noon), retry_after(delay));
  }
  policy.received(1, noon);
  EXPECT_EQ(policy.after_break(lost(), noon), retry_after(0ms));
}

TEST(ResumePolicy, GivesUpTenSecondsAfterTheLastProgress) {
  ResumePolicy policy{noon};
  policy.received(1, noon + 1s);
  EXPECT_EQ(policy.after_break(lost(), noon + 10'999ms).step, Step::retry);
  EXPECT_EQ(policy.after_break(lost(), noon + 11s).step, Step::give_up);
}

TEST(ResumePolicy, AStreamThatNeverBeganIsGivenUpSooner) {
  ResumePolicy policy{noon};
  EXPECT_EQ(policy.after_break(lost(), noon + 7999ms).step, Step::retry);
  EXPECT_EQ(policy.after_break(lost(), noon + 8s).step, Step::give_up);
}

TEST(ResumePolicy, ARefusalIsFinalEvenForAPausedConsumer) {
  ResumePolicy policy{noon};
  policy.received(credit_min, noon);
  EXPECT_EQ(policy.after_break({{ErrorCode::item_gone, ""}, false}, noon + 5s).step, Step::give_up);
}

TEST(ResumePolicy, RestsWhileTheConsumerIsPausedAndResumesWhenItTakes) {
  ResumePolicy policy{noon};
  policy.received(credit_min, noon);
  EXPECT_EQ(policy.after_break(lost(), noon + 5s).step, Step::rest);
  const auto taken = policy.taken(1000, noon + 1h);
  EXPECT_TRUE(taken.resumes);
  EXPECT_EQ(taken.of_connection, 0U);
  EXPECT_FALSE(policy.taken(1000, noon + 1h).resumes);
  EXPECT_EQ(policy.after_break(lost(), noon + 1h).step, Step::retry);
}

TEST(ResumePolicy, ResumesAtOnceBehindTheReadAheadOfAConsumerThatPlays) {
  ResumePolicy policy{noon};
  policy.received(credit_max, noon);
  EXPECT_EQ(policy.taken(1000, noon + 1h).of_connection, 1000U);
  EXPECT_EQ(policy.after_break(lost(), noon + 1h), retry_after(0ms));
}

TEST(ResumePolicy, ATranscodeResumesAlthoughItsConsumerIsPaused) {
  ResumePolicy policy{noon, true};
  policy.received(credit_min, noon);
  EXPECT_EQ(policy.after_break(lost(), noon + 1min), retry_after(0ms));
}

TEST(ResumePolicy, BreaksDoNotLetUntakenBytesGrowWithoutBound) {
  for (const bool is_transcode : {false, true}) {
    ResumePolicy policy{noon, is_transcode};
    for (int i = 0; i < 100; ++i) {
      policy.received(credit_min, noon);
      if (policy.after_break(lost(), noon).step == Step::rest) {
        break;
      }
    }
    EXPECT_EQ(policy.untaken(), ResumePolicy::untaken_max);
    EXPECT_TRUE(policy.taken(1, noon).resumes);
  }
}

NodeId relay(std::uint8_t number) {
  NodeId id;
  id.bytes.fill(number);
  return id;
}

/// Film is a stream of `film_rate` through the super-peers 1 and 2.
class Film {
 public:
  Film(RelayChoice& choice, Instant now) : choice_(choice), now_(now), policy_(now) {
    policy_.set_needed_rate(film_rate);
    plan();
  }

  /// Plays while the super-peers carry so many bytes a second, and returns how often it moved.
  int play(Millis time, std::uint64_t rate_of_1, std::uint64_t rate_of_2) {
    int moves = 0;
    for (const auto end = now_ + time; now_ < end;) {
      now_ += pace_window;
      policy_.received(1, now_);
      policy_.paced(via_ == relay(1) ? rate_of_1 : rate_of_2);
      if (const auto slow = policy_.too_slow(now_)) {
        break_by(*slow);
        ++moves;
      }
    }
    return moves;
  }

  void break_by(const StreamBroken& broken) {
    EXPECT_EQ(policy_.after_break(broken, now_).step, Step::retry);
    plan();
  }

  [[nodiscard]] const NodeId& via() const { return via_; }

 private:
  void plan() {
    const auto route = choice_.choose({relay(1), relay(2)}, policy_.question({}, {}), now_);
    policy_.planned(route, now_);
    via_ = route.super_peer;
  }

  RelayChoice& choice_;
  Instant now_;
  ResumePolicy policy_;
  NodeId via_;
};

TEST(SlowRelay, IsLeftAfterOneWindowAndAvoidedByLaterStreams) {
  RelayChoice choice;
  Film film{choice, noon};
  EXPECT_EQ(film.play(1min, film_rate, film_rate), 0);
  EXPECT_EQ(film.play(pace_window, film_rate / 4, film_rate), 1);
  EXPECT_EQ(film.play(2h, film_rate / 4, film_rate), 0);
  EXPECT_EQ(film.via(), relay(2));
  EXPECT_EQ(Film(choice, noon + 10min).via(), relay(2));
  EXPECT_EQ(Film(choice, noon + 12min).via(), relay(1));
}

TEST(SlowRelay, ASlowLineCostsOneMoveForAllStreamsOfTheHome) {
  RelayChoice choice;
  const auto line = film_rate / 2;
  EXPECT_EQ(Film(choice, noon).play(4min, line, line - 10'000), 1);
  EXPECT_EQ(Film(choice, noon + 4min).play(5min, line, line - 10'000), 0);
}

TEST(SlowRelay, AStreamReturnsOnceFromAStandbyThatIsMuchWorse) {
  RelayChoice choice;
  Film film{choice, noon};
  EXPECT_EQ(film.play(9min, film_rate / 2, film_rate / 10), 2);
  EXPECT_EQ(film.via(), relay(1));
}

TEST(SlowRelay, NoPairOfSteadyRatesMakesAStreamFlap) {
  for (std::uint64_t first = 0; first <= 2 * film_rate; first += film_rate / 7) {
    for (std::uint64_t second = 0; second <= 2 * film_rate; second += film_rate / 7) {
      RelayChoice choice;
      EXPECT_LE(Film(choice, noon).play(9min, first, second), 2) << first << ", " << second;
    }
  }
}

TEST(SlowRelay, AFileBeyondAnyLineStaysOnAFastPath) {
  const auto moves = [](std::uint64_t needed_mbit, std::uint64_t pace_mbit) {
    ResumePolicy policy{noon};
    policy.planned({relay(1)}, noon);
    policy.set_needed_rate(needed_mbit * 125'000);
    policy.paced(pace_mbit * 125'000);
    return policy.too_slow(noon + pace_window).has_value();
  };
  EXPECT_TRUE(moves(128, 80));
  EXPECT_FALSE(moves(400, 80));
  EXPECT_TRUE(moves(400, 19));
}

TEST(SlowRelay, OneThatFellSilentIsAvoidedForAMinute) {
  RelayChoice choice;
  Film film{choice, noon};
  film.break_by({{ErrorCode::timed_out, ""}, true});
  EXPECT_EQ(film.via(), relay(2));
  EXPECT_EQ(Film(choice, noon + 59s).via(), relay(2));
  EXPECT_EQ(Film(choice, noon + 60s).via(), relay(1));
}

TEST(SlowRelay, IsUsedAgainWhenTheOtherFails) {
  RelayChoice choice;
  Film film{choice, noon};
  EXPECT_EQ(film.play(1min, film_rate / 4, film_rate), 1);
  film.break_by(lost());
  film.break_by(lost());
  EXPECT_EQ(film.via(), relay(1));
}

TEST(SlowRelay, MediaOfUnknownRateNeverMove) {
  ResumePolicy policy{noon};
  policy.planned({relay(1)}, noon);
  policy.paced(1);
  EXPECT_FALSE(policy.too_slow(noon + 1min));
}

Result<Answer> plan_through(const NodeId& super_peer) {
  const seal::StreamContext context{{}, {}, 1};
  auto sealed = home::seal_request(context, {});
  return Answer{
      StreamPlan{{}, {}, {}, {}, {}, context, std::move(sealed.grants), {}, {super_peer}}};
}

TEST(SilentRelay, IsLeftByAStreamThatIsStillOpening) {
  ResumePolicy policy{noon};
  policy.planned({relay(1)}, noon);
  const auto question = policy.watch({}).value_or(PlanStream{});
  EXPECT_EQ(question.once_lost, relay(1));
  EXPECT_FALSE(policy.watched(question, Error{ErrorCode::timed_out, {}}));
  EXPECT_FALSE(policy.watched(question, plan_through(relay(1)))) << "there is no other";
  const auto broken = policy.watched(question, plan_through(relay(2))).value_or(StreamBroken{});
  EXPECT_EQ(policy.after_break(broken, noon + 1s), retry_after(0ms));
  EXPECT_EQ(policy.question({}, {}).slow.value_or(SlowRelay{}).super_peer, relay(1));
  policy.planned({relay(3)}, noon + 1s);
  EXPECT_FALSE(policy.watched(question, plan_through(relay(2)))) << "it has moved already";
}

TEST(SilentRelay, IsNotWatchedOnceMediaHasCome) {
  ResumePolicy policy{noon};
  policy.planned({relay(1)}, noon);
  const auto question = policy.watch({}).value_or(PlanStream{});
  policy.received(1, noon);
  EXPECT_FALSE(policy.watch({}));
  EXPECT_FALSE(policy.watched(question, plan_through(relay(2))));
}

}  // namespace
}  // namespace hearth::client
