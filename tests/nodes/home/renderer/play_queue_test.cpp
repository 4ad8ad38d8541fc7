#include "nodes/home/renderer/play_queue.hpp"

#include "nodes/home/renderer/clock_text.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <random>
#include <string>

namespace hearth::renderer {
namespace {

using namespace std::chrono_literals;

constexpr auto track_url = "http://10.0.0.1:80/m/1.mp3";

struct Queue : ::testing::Test {
  void load(Millis length, Millis start = {}, bool is_transcoded = false) {
    track.duration_ms = static_cast<std::uint64_t>(length.count());
    queue.reset({.ids = {track.id, track.id}});
    queue.select(0, track, start);
    queue.loaded(track_url, is_transcoded, Instant(0s));
  }
  Verdict poll(Millis at, Transport transport, Millis position = {}, const char* uri = track_url) {
    return queue.observe({transport, uri, position}, Instant(at));
  }

  home::Item track;
  PlayQueue queue{0};
};

TEST_F(Queue, EveryTrackEndsAndNoneIsCutShort) {
  std::mt19937 random(21);
  for (int round = 0; round < 2000; ++round) {
    const Millis length(1 + random() % (round % 2 == 0 ? 400U : 60'000U));
    const Millis buffering(random() % 2000);
    const bool tells_position = random() % 2 == 0;
    const auto before = random() % 2 == 0 ? Transport::stopped : Transport::transitioning;
    load(length);
    Millis at{};
    auto verdict = Verdict::continues;
    while (verdict == Verdict::continues) {
      at += queue.poll_delay();
      const auto played = at - buffering;
      const auto shown = tells_position ? std::chrono::floor<std::chrono::seconds>(played) : 0s;
      verdict = played < 0s       ? poll(at, before)
                : played < length ? poll(at, Transport::playing, shown)
                                  : poll(at, Transport::stopped, 0s, "");
    }
    ASSERT_EQ(verdict, Verdict::ended) << round;
    ASSERT_GE(at, buffering + length) << round;
    ASSERT_LE(at, buffering + length + (length > 150ms ? 150ms : 2650ms)) << round;
  }
}

TEST_F(Queue, AStopInTheMiddleOrFromPauseIsSomebodysStop) {
  load(60s);
  EXPECT_EQ(poll(20s, Transport::playing, 20s), Verdict::continues);
  EXPECT_EQ(poll(21s, Transport::stopped), Verdict::stopped);
  EXPECT_EQ(queue.position(), 21s);
  load(60s);
  EXPECT_EQ(poll(59s, Transport::paused, 59s), Verdict::continues);
  EXPECT_EQ(poll(1h, Transport::paused, 59s), Verdict::continues);
  EXPECT_EQ(poll(2h, Transport::stopped), Verdict::stopped);
}

TEST_F(Queue, AForeignUriIsATakeoverUnlessItIsLeftOver) {
  load(60s);
  EXPECT_EQ(poll(100ms, Transport::playing, 59s, "http://phone/a"), Verdict::continues);
  EXPECT_EQ(poll(1s, Transport::playing, 1s), Verdict::continues);
  EXPECT_EQ(poll(2s, Transport::playing, 40s, "http://phone/a"), Verdict::taken_over);
  EXPECT_EQ(queue.position(), 1s);
}

TEST_F(Queue, ARewrittenUriStandsForTheTrackUntilItChanges) {
  for (const auto* uri : {"http%3A%2F%2F10.0.0.1%2Fm%2F1.mp3", "http://proxy/7", "http://10.0."}) {
    load(60s);
    EXPECT_EQ(poll(100ms, Transport::playing, 3s, "http://phone/a"), Verdict::continues);
    for (auto at = 1s; at < 60s; ++at) {
      ASSERT_EQ(poll(at, Transport::playing, at, uri), Verdict::continues) << uri;
      ASSERT_EQ(queue.position(), at);
    }
    EXPECT_EQ(poll(60s, Transport::stopped, 0s, uri), Verdict::ended);
    queue.select(1, track, {});
    queue.loaded(track_url, false, Instant(60s));
    EXPECT_EQ(poll(61s, Transport::playing, 1s, uri), Verdict::continues);
    EXPECT_EQ(poll(70s, Transport::playing, 1s, "http://phone/a"), Verdict::taken_over);
  }
}

TEST_F(Queue, AStreamThatWasAlreadyPlayingIsNotTakenForTheTrack) {
  load(60s);
  EXPECT_EQ(poll(2s, Transport::playing, 42s, "http://phone/a"), Verdict::continues);
  EXPECT_EQ(poll(8s, Transport::playing, 48s, "http://phone/a"), Verdict::taken_over);
}

TEST_F(Queue, ATrackThatNeverStartsIsUnplayable) {
  load(60s);
  EXPECT_EQ(poll(2s, Transport::stopped, 60s), Verdict::continues);
  EXPECT_EQ(poll(3s, Transport::stopped, 60s), Verdict::play_due);
  EXPECT_EQ(poll(10s, Transport::paused), Verdict::continues);
  EXPECT_EQ(poll(11s, Transport::stopped, 60s), Verdict::unplayable);
}

TEST_F(Queue, AMomentOfPlayingIsNoProof) {
  load(60s);
  EXPECT_EQ(poll(100ms, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(600ms, Transport::stopped), Verdict::continues);
  EXPECT_FALSE(queue.has_begun());
  EXPECT_EQ(poll(3s, Transport::stopped), Verdict::play_due);
  EXPECT_EQ(poll(11s, Transport::stopped), Verdict::unplayable);
}

TEST_F(Queue, ARendererThatFetchesNothingDoesNotPlay) {
  load(60s);
  const Observation seen{Transport::playing, track_url, 5s, 60s, false, true};
  EXPECT_EQ(queue.observe(seen, Instant(10s)), Verdict::continues);
  EXPECT_FALSE(queue.has_begun());
  EXPECT_EQ(queue.observe(seen, Instant(11s)), Verdict::unplayable);
}

TEST_F(Queue, TheNextSongIsAnnouncedOnceAndFollowedByUriOrByPosition) {
  constexpr auto next_url = "http://10.0.0.1:80/m/2.mp3";
  track.kind = home::ItemKind::audio;
  track.duration_ms = 60'000;
  auto next = track;
  next.id.bytes.back() = 1;
  // Kodi and gmediarender report the new URI with the old position.
  for (const Observation& change : {Observation{Transport::playing, next_url, 59s},
                                    Observation{Transport::playing, track_url, 1s}}) {
    queue.reset({.ids = {track.id, next.id}});
    queue.select(0, track, {});
    queue.loaded(track_url, false, Instant(0s));
    EXPECT_EQ(poll(39s, Transport::playing, 39s), Verdict::continues);
    EXPECT_EQ(poll(40s, Transport::playing, 40s), Verdict::next_due);
    queue.next_loaded(next, next_url, false);
    EXPECT_EQ(poll(58s, Transport::playing, 58s), Verdict::continues);
    ASSERT_EQ(queue.observe(change, Instant(59s)), Verdict::moved_on);
    queue.move_on(1, change, Instant(59s));
    EXPECT_EQ(queue.observe(change, Instant(60s)), Verdict::continues);
    EXPECT_EQ(queue.list().index, 1U);
    EXPECT_EQ(queue.position(), 1s);
  }
}

TEST_F(Queue, OnlyAPauseOfMinutesIsLong) {
  load(600s, {}, true);
  EXPECT_EQ(poll(5s, Transport::playing, 5s), Verdict::continues);
  EXPECT_EQ(poll(10h, Transport::paused, 5s), Verdict::continues);
  EXPECT_FALSE(queue.has_paused_long(Instant(100s)));
  EXPECT_TRUE(queue.has_paused_long(Instant(10h)));
}

TEST_F(Queue, APhotoIsShownAlthoughTheRendererReportsAStop) {
  track.kind = home::ItemKind::image;
  load(0s);
  EXPECT_EQ(poll(100ms, Transport::playing, 0s, ""), Verdict::continues);
  EXPECT_EQ(poll(1s, Transport::stopped, 0s, "http://phone/a"), Verdict::continues);
  EXPECT_EQ(poll(9s, Transport::stopped, 0s, "http://phone/a"), Verdict::ended);
  load(0s);
  EXPECT_EQ(poll(3s, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(4s, Transport::stopped), Verdict::stopped);
}

TEST_F(Queue, AStandstillIsAStallOrAtTheEndAnEnd) {
  load(600s);
  EXPECT_EQ(poll(5s, Transport::playing, 5s), Verdict::continues);
  EXPECT_EQ(poll(40s, Transport::playing, 5s), Verdict::continues);
  EXPECT_EQ(poll(51s, Transport::playing, 5s), Verdict::stalled);
  load(60s);
  EXPECT_EQ(poll(60s, Transport::playing, 60s), Verdict::continues);
  EXPECT_EQ(poll(66s, Transport::playing, 60s), Verdict::ended);
}

TEST_F(Queue, PlayingAtZeroIsAStallIfTheRendererReportsPositions) {
  load(600s);
  EXPECT_EQ(poll(5s, Transport::playing, 5s), Verdict::continues);
  queue.select(1, track, {});
  queue.loaded(track_url, false, Instant(10s));
  EXPECT_EQ(poll(11s, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(56s, Transport::playing), Verdict::stalled);
}

TEST_F(Queue, ATranscodeCountsFromItsStart) {
  load(60s, 50s, true);
  EXPECT_EQ(poll(9s, Transport::playing, 9s), Verdict::continues);
  EXPECT_EQ(queue.position(), 59s);
  EXPECT_EQ(poll(10s, Transport::stopped), Verdict::ended);
}

TEST_F(Queue, AFileIsSoughtOnceItRuns) {
  load(60s, 30s);
  EXPECT_EQ(poll(100ms, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(1s, Transport::playing, 1s), Verdict::seek_due);
  queue.sought(queue.position(), Instant(1s));
  EXPECT_EQ(poll(2s, Transport::playing, 1s), Verdict::continues);
  EXPECT_EQ(queue.position(), 31s);
}

TEST_F(Queue, PhotosChangeAndTheLastOneStays) {
  track.kind = home::ItemKind::image;
  load(0s);
  EXPECT_EQ(poll(1s, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(9s, Transport::playing), Verdict::ended);
  queue.select(1, track, {});
  queue.loaded(track_url, false, Instant(9s));
  EXPECT_EQ(poll(10s, Transport::playing), Verdict::continues);
  EXPECT_EQ(poll(1h, Transport::playing), Verdict::continues);
}

TEST(ClockText, ReadsWhatPeopleAndRenderersWrite) {
  EXPECT_EQ(parse_clock("90"), 90s);
  EXPECT_EQ(parse_clock("75:30"), 75min + 30s);
  EXPECT_EQ(parse_clock("01:02:03.2509"), 1h + 2min + 3250ms);
  EXPECT_EQ(parse_clock("0:00:07.1/3"), 7s);
  for (const auto* text :
       {"", "NOT_IMPLEMENTED", "1:", "1:60", "-1", "1:1:1:1", "1.x", "4294967295:00:00"}) {
    EXPECT_FALSE(parse_clock(text)) << text;
  }
}

TEST(ClockText, RandomTextIsRefusedOrSurvivesARoundTrip) {
  std::mt19937 random(21);
  const std::string alphabet = "0011259::./-x";
  for (int round = 0; round < 50'000; ++round) {
    std::string text(random() % 14, ' ');
    for (auto& each : text) {
      each = alphabet[random() % alphabet.size()];
    }
    if (const auto time = parse_clock(text)) {
      ASSERT_EQ(parse_clock(clock_text(*time)), std::chrono::floor<std::chrono::seconds>(*time));
    }
  }
}

}  // namespace
}  // namespace hearth::renderer
