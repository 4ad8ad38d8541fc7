#include "nodes/home/media/play_progress.hpp"

#include "messages/home/personal_commands.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

namespace hearth::media {
namespace {

using namespace std::chrono_literals;

nlohmann::json progress_table() {
  return nlohmann::json::parse(
      std::ifstream(std::string(HEARTH_SOURCE_DIR) + "/tests/data/play_progress.json"));
}

home::Item item_in_table(const nlohmann::json& row) {
  const std::map<std::string, home::ItemKind> kinds{{"audio", home::ItemKind::audio},
                                                    {"video", home::ItemKind::video},
                                                    {"image", home::ItemKind::image}};
  home::Item item;
  item.kind = kinds.at(row.at("kind"));
  item.duration_ms = row.at("durationMs");
  item.details.film.role = home::VideoRole::film;
  return item;
}

/// A command as the table writes it.
nlohmann::json recorded(const std::optional<home::PersonalCommand>& command) {
  if (!command) {
    return nullptr;
  }
  if (std::holds_alternative<home::CountPlay>(*command)) {
    return "play";
  }
  return std::get<home::SetPosition>(*command).position_ms / 1000;
}

TEST(PlayProgress, TheTableHasTheThresholdsThatTheAppIsGiven) {
  const auto table = progress_table();
  for (const auto& row : table.at("items")) {
    const auto rule = progress_rule(item_in_table(row));
    EXPECT_EQ(rule.resume_from.value_or(-1ms).count(), row.value("resumeFromMs", -1)) << row;
    EXPECT_EQ(rule.played_from.value_or(-1ms).count(), row.value("playedFromMs", -1)) << row;
  }
}

TEST(PlayProgress, FollowsTheTable) {
  const std::map<std::string, PlayMoment> moments{{"playing", PlayMoment::playing},
                                                  {"halted", PlayMoment::halted},
                                                  {"ended", PlayMoment::ended}};
  const auto table = progress_table();
  ASSERT_FALSE(table.at("playbacks").empty());
  for (const auto& row : table.at("playbacks")) {
    auto item = item_in_table(table.at("items").at(row.at("item").get<std::string>()));
    item.context.marks.position_ms = row.at("placeS").get<std::uint64_t>() * 1000;
    const Millis from = std::chrono::seconds(row.at("fromS").get<int>());
    PlayProgress progress(item, from, progress_rule(item).is_played_at(from));
    for (const auto& step : row.at("steps")) {
      const std::chrono::seconds position(step.at(0).get<int>());
      EXPECT_EQ(recorded(progress.advance(item, position, moments.at(step.at(1)))), step.at(2))
          << row.at("name") << step;
    }
  }
}

class ReportedSongs : public ::testing::Test {
 public:
  /// Whether the report counts a play of that song, which has 40 seconds.
  bool counts(const std::string& player, std::uint8_t number, Millis position = 30s) {
    home::Item song;
    song.id = {{number}};
    song.kind = home::ItemKind::audio;
    song.duration_ms = 40'000;
    return recorded(plays.report(player, song, position, PlayMoment::playing)) == "play";
  }

  ReportedPlays plays;
};

TEST_F(ReportedSongs, TwoPlayersThatReportInTurnCountOnceEach) {
  for (const auto position : {21s, 26s, 31s, 36s}) {
    EXPECT_EQ(counts("phone", 1, position), position == 21s);
    EXPECT_EQ(counts("tv", 2, position), position == 21s);
  }
}

TEST_F(ReportedSongs, ASongCountsAgainAfterAnotherOneOrANewStart) {
  EXPECT_TRUE(counts("phone", 1) && counts("phone", 2) && counts("phone", 1));
  EXPECT_TRUE(counts("tv", 1));
  plays.forget("phone");
  EXPECT_TRUE(counts("phone", 1));
  EXPECT_FALSE(counts("tv", 1));
}

TEST_F(ReportedSongs, OnlyTheLatestPlayersAreRemembered) {
  for (std::size_t player = 0; player <= ReportedPlays::players_max; ++player) {
    EXPECT_TRUE(counts(std::to_string(player), 1));
  }
  EXPECT_FALSE(counts("1", 1));
  EXPECT_TRUE(counts("0", 1));
}

}  // namespace
}  // namespace hearth::media
