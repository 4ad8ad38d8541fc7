// A real stream is authenticated, so wrong bytes can reach a player only from a source like this.

#include "nodes/drills/stress/player.hpp"

#include <gtest/gtest.h>

#include <optional>

namespace hearth::stress {
namespace {

class SilentSource final : public media::MediaSource {
 public:
  void homes(media::Reply<client::HomesView> /*reply*/) override {}
  void ask(const NodeId& /*home*/, const home::LibraryQuestion& /*question*/,
           media::Reply<home::LibraryAnswer> /*reply*/) override {}
  std::shared_ptr<media::MediaStream> open(const media::Fetch& /*fetch*/,
                                           media::StreamConsumer& /*consumer*/) override {
    struct Stream final : media::MediaStream {
      void taken(std::uint64_t /*bytes*/) override {}
      void cancel() override {}
    };
    return std::make_shared<Stream>();
  }
};

class StressPlayer : public ::testing::Test {
 public:
  StressPlayer() {
    player.emplace(loop, tally, file, 1000, [] {});
    player->play(source, {});
    player->on_media({1, 2});
  }

  /// Played, broken, corrupt and unfinished streams, and errors.
  [[nodiscard]] std::vector<std::uint64_t> outcomes() {
    player.reset();
    const auto& streams = tally.streams;
    return {streams.played, streams.broken, streams.corrupt, streams.unfinished,
            tally.error_count()};
  }

  const Bytes file{1, 2, 3, 4};
  http::EventLoop loop;
  Tally tally;
  SilentSource source;
  std::optional<Player> player;
};

using Outcomes = std::vector<std::uint64_t>;

TEST_F(StressPlayer, CountsTheWholeFileAsPlayed) {
  player->on_media({3, 4});
  player->on_end();
  EXPECT_EQ(outcomes(), (Outcomes{1, 0, 0, 0, 0}));
}

TEST_F(StressPlayer, CountsAFailureAsBroken) {
  player->on_failed({ErrorCode::unreachable, {}});
  EXPECT_EQ(outcomes(), (Outcomes{0, 1, 0, 0, 1}));
}

TEST_F(StressPlayer, CountsAWrongByteAsCorrupt) {
  player->on_media({3, 5});
  EXPECT_EQ(outcomes(), (Outcomes{0, 0, 1, 0, 1}));
}

TEST_F(StressPlayer, CountsTooManyBytesAsCorrupt) {
  player->on_media({3, 4, 5});
  EXPECT_EQ(outcomes(), (Outcomes{0, 0, 1, 0, 1}));
}

TEST_F(StressPlayer, CountsAnEarlyEndAsCorrupt) {
  player->on_end();
  EXPECT_EQ(outcomes(), (Outcomes{0, 0, 1, 0, 1}));
}

TEST_F(StressPlayer, CountsAnAbandonedStreamAsUnfinished) {
  EXPECT_EQ(outcomes(), (Outcomes{0, 0, 0, 1, 1}));
}

}  // namespace
}  // namespace hearth::stress
