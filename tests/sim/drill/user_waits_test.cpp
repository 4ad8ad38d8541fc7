#include "sim/drill/user_waits.hpp"

#include "sim/drill/probe_meter.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;

/// The first fault is at 10 s.
class CountedUsers : public testing::Test {
 public:
  CountedUsers() { meter.users().count_from(at(10s)); }

  static Instant at(Millis time) { return Instant{} + 1h + time; }
  static Wait page(std::uint64_t client, std::uint64_t home = 0) {
    return {Wait::Kind::page, client, home};
  }
  static Wait phone(std::uint64_t number) {
    return {Wait::Kind::edge, UserWaits::first_phone + number, 0};
  }
  void serve(const Wait& wait, Millis since, Millis until) {
    meter.began(wait, at(since));
    meter.ended(wait, at(until), until - since);
  }
  void fail(const Wait& wait, Millis since, Millis until) {
    meter.began(wait, at(since));
    meter.ended(wait, at(until), std::nullopt);
  }
  [[nodiscard]] Users in_detail() const { return meter.users_at(at(60s)).sum(at(60s), zero); }
  [[nodiscard]] Users users() const {
    const auto all = in_detail();
    return {all.affected, all.total, all.unserved, all.longest_wait, all.median_wait};
  }

  Instant zero = at(0s);
  ProbeMeter meter;
};

TEST_F(CountedUsers, CountsEachUserOnceByTheLongestWait) {
  serve(page(1), 10s, 12s);
  serve(page(1), 20s, 24s);
  serve(page(2), 10s, 11s);
  serve(page(3), 30s, 33s);
  serve({Wait::Kind::command, 4, 1}, 30s, 32s);
  meter.users().add(5);
  EXPECT_EQ(users(), (Users{3, 5, 0, 4s, 3s}));
}

TEST_F(CountedUsers, CountsClientsScreensAndPhonesApart) {
  serve(page(1), 10s, 12s);
  serve(page(2), 10s, 10s);
  serve({Wait::Kind::edge, UserWaits::first_screen, 0}, 11s, 11s);
  for (const auto number : {1U, 2U, 3U}) {
    serve(phone(number), 10s, 10s + (number * 1s));
  }
  EXPECT_EQ(in_detail().by_kind, (std::array<UserCount, 3>{{{1, 2}, {0, 1}, {2, 3}}}));
}

TEST_F(CountedUsers, NamesTheFailedRequestThatBeganTheLongestWait) {
  serve(page(1), 10s, 13s);
  fail({Wait::Kind::opening, 4, 9}, 20s, 21s);
  serve(page(4), 24s, 25s);
  EXPECT_EQ(in_detail().longest, (NamedWait{"client 5", Wait::Kind::opening, {}, 20s}));
}

TEST_F(CountedUsers, DatesTheLongestWaitByTheDrillsTimeAfterALeap) {
  serve(phone(0), 12s, 15s);
  meter.users().leapt(30s);
  zero += 30s;
  EXPECT_EQ(in_detail().longest, (NamedWait{"phone 1", Wait::Kind::edge, {}, 12s}));
}

TEST_F(CountedUsers, TakesTheLongestWaitOfAMergedMeter) {
  serve({Wait::Kind::command, 0, 1}, 30s, 34s);
  UserWaits pages;
  pages.count_from(at(10s));
  pages.waited(page(0), {at(10s), at(12s)}, 1s);
  pages.merge(meter.users());
  EXPECT_EQ(pages.sum(at(60s), zero).longest,
            (NamedWait{"client 1", Wait::Kind::command, {}, 30s}));
}

TEST_F(CountedUsers, NamesTheLastToWaitInEachBadMoment) {
  serve(page(1), 10s, 14s);
  serve(page(2), 11s, 13s);
  serve({Wait::Kind::opening, 6, 9}, 15s, 17s);
  meter.users().leapt(30s);
  zero += 30s;
  const std::vector<BadMoment> expected{
      {{11s, 14s}, {"client 2", Wait::Kind::page, {}, 10s}},
      {{16'500ms, 17s}, {"client 7", Wait::Kind::opening, {}, 15s}}};
  EXPECT_EQ(in_detail().bad_moments, expected);
}

TEST_F(CountedUsers, CountsAPlayerThatRunsShortRightAfterItsStart) {
  serve({Wait::Kind::opening, 1, 9}, 10s, 10s);
  meter.stream_starved(9, at(10'250ms));
  EXPECT_EQ(users().affected, 1U);
}

TEST_F(CountedUsers, IgnoresTheTimeBeforeTheFirstFault) {
  fail(page(1), 1s, 6s);
  serve(page(2), 7s, 10'500ms);
  EXPECT_EQ(users(), (Users{0, 1, 0, 500ms}));
}

TEST_F(CountedUsers, IgnoresWhatTheBoundsTolerate) {
  meter.set_bounds({{"browse.p99", Side::at_most, 5000}});
  serve(page(1), 10s, 13s);
  EXPECT_EQ(users().affected, 1U);
}

TEST_F(CountedUsers, WaitsAfterAFailureUntilThatHomeServes) {
  fail(page(1), 10s, 15s);
  fail(page(1), 16s, 16s);
  serve(page(1, 7), 17s, 17s);
  serve(page(2), 18s, 18s);
  serve(page(1), 20s, 21s);
  EXPECT_EQ(users(), (Users{1, 2, 0, 11s, 11s}));
}

TEST_F(CountedUsers, EndsAPhonesWaitWhenAnotherPhoneIsServed) {
  fail(phone(1), 10s, 10s);
  serve({Wait::Kind::edge, UserWaits::first_screen, 0}, 11s, 11s);
  fail(phone(2), 12s, 12s);
  serve(phone(3), 14s, 14s);
  EXPECT_EQ(users(), (Users{2, 4, 0, 4s, 2s}));
}

TEST_F(CountedUsers, CountsThoseWhoStillWaitAtTheEnd) {
  fail(page(1), 20s, 20s);
  meter.began(page(2), at(55s));
  meter.began(page(3), at(59'900ms));
  EXPECT_EQ(users(), (Users{2, 3, 2, 40s, 5s}));
}

TEST_F(CountedUsers, EndsTheWaitOfAClientThatDied) {
  fail(page(1), 10s, 12s);
  meter.drop_client(1);
  EXPECT_EQ(users(), (Users{1, 1, 0, 2s, 2s}));
}

TEST_F(CountedUsers, DoesNotWaitThroughALeapOfTime) {
  fail(page(1), 10s, 12s);
  meter.restart_waits(at(50s));
  serve(page(1), 51s, 51s);
  EXPECT_EQ(users().longest_wait, 2s);
}

TEST_F(CountedUsers, CountsAPlayerThatKeepsRunningShort) {
  serve({Wait::Kind::opening, 1, 9}, 10s, 10s);
  for (const auto time : {20s, 21s, 22s, 40s}) {
    meter.stream_starved(9, at(time));
  }
  EXPECT_EQ(users(), (Users{1, 1, 0, 2s, 2s}));
}

}  // namespace
}  // namespace hearth::drill
