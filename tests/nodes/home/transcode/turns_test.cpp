#include "nodes/home/transcode/turns.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <vector>

namespace hearth::transcode {
namespace {

using Turns = std::vector<std::size_t>;
constexpr Instant turn_time{std::chrono::hours(1)};

/// A song at 128 kbit/s whose listener got so many seconds at `turn_time`, and wants more.
TurnClaim song_with(std::uint64_t seconds) {
  TurnClaim claim{.is_awaited = true, .kbps = 128};
  claim.served(seconds * 16'000, turn_time);
  return claim;
}

TEST(Turns, ASongThatBeginsGoesBeforeDownloadsAndThoseGoInOrder) {
  EXPECT_EQ(choose_turns({song_with(20), song_with(90), song_with(11), song_with(0)}, 2, turn_time),
            (Turns{3, 0}));
}

TEST(Turns, ADownloadThatIsHeldBackGetsBytesWithinSeconds) {
  auto first = song_with(90);
  const auto later = turn_time + std::chrono::seconds(5);
  first.served(1'000'000, later);
  EXPECT_EQ(choose_turns({first, song_with(600)}, 1, later), Turns{1});
}

TEST(Turns, AListenerWhoPausesGivesUpTheTurn) {
  auto paused = song_with(20);
  paused.is_awaited = false;
  EXPECT_EQ(choose_turns({paused, song_with(20)}, 1, turn_time), Turns{0});
  EXPECT_EQ(choose_turns({paused, song_with(20)}, 1, turn_time + turn_kept_for), Turns{1});
}

TEST(Turns, BackgroundJobsWorkOnlyWhileNoOtherDoes) {
  const TurnClaim kept_film{.is_film = true, .is_awaited = true, .is_background = true};
  const TurnClaim kept_song{.is_awaited = true, .is_background = true};
  auto played = song_with(20);
  EXPECT_EQ(choose_turns({kept_film, kept_song, played}, 4, turn_time), Turns{2});
  played.is_awaited = false;
  EXPECT_EQ(choose_turns({kept_film, kept_song, played}, 4, turn_time + turn_kept_for),
            (Turns{0, 1}));
}

TEST(Turns, FilmsAlwaysWorkAndLeaveSongsOnePlace) {
  const TurnClaim film{.is_film = true, .is_awaited = true};
  EXPECT_EQ(choose_turns({song_with(20), song_with(20), film, film}, 2, turn_time),
            (Turns{2, 3, 0}));
}

}  // namespace
}  // namespace hearth::transcode
