#include "nodes/home/renderer/track_list.hpp"

#include "nodes/home/renderer/player_errors.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace hearth::renderer {
namespace {

/// One entry for each letter.
std::vector<ItemId> entries(std::string_view letters) {
  std::vector<ItemId> ids(letters.size());
  for (std::size_t at = 0; at < ids.size(); ++at) {
    ids[at].bytes.front() = static_cast<std::uint8_t>(letters[at]);
  }
  return ids;
}

TEST(TrackListTest, ShufflingAndUnshufflingKeepTheEntriesAndTheCurrentTrack) {
  std::mt19937 random(56);
  for (std::uint32_t seed = 0; seed < 500; ++seed) {
    std::string letters(1 + random() % 12, 'a');
    std::ranges::generate(letters, [&] { return static_cast<char>('a' + random() % 6); });
    const TrackList list{entries(letters), random() % letters.size()};
    const auto shuffled = list.edited({.shuffles = true}, seed).value();
    ASSERT_TRUE(std::ranges::is_permutation(shuffled.ids, list.ids)) << letters;
    ASSERT_EQ(shuffled.index, 0U);
    ASSERT_EQ(shuffled.ids.front(), list.ids[list.index]) << letters;
    const auto restored = shuffled.edited({.shuffles = false}, seed).value();
    ASSERT_EQ(restored.ids, list.ids) << letters;
    ASSERT_EQ(restored.ids[restored.index], list.ids[list.index]) << letters;
    ASSERT_FALSE(restored.unshuffled);
  }
}

TEST(TrackListTest, EntriesAddedToAShuffledListComeLastInItsOwnOrder) {
  const TrackList list{entries("cxa"), 2, Repeat::all, entries("abc")};
  EXPECT_EQ(list.edited({.shuffles = false}, 0).value(),
            (TrackList{entries("acx"), 0, Repeat::all}));
}

TEST(TrackListTest, WithoutAnIndexTheCurrentEntryStaysOrTheNextTakesOver) {
  const TrackList list{entries("abacd"), 2};
  EXPECT_EQ(list.edited({entries("xabacd")}, 0).value().index, 3U);
  EXPECT_EQ(list.edited({entries("dbc")}, 0).value().index, 2U);
  EXPECT_EQ(list.edited({entries("xy")}, 0).value().index, 0U);
}

TEST(TrackListTest, AnIndexPastTheEndIsRefused) {
  EXPECT_EQ(TrackList{entries("ab")}.edited({.index = 2}, 0).error().code,
            ErrorCode::value_invalid);
}

TEST(TrackListTest, RepeatDecidesWhatFollowsTheLastEntry) {
  EXPECT_EQ((TrackList{entries("ab"), 1, Repeat::off}.following()), std::nullopt);
  EXPECT_EQ((TrackList{entries("ab"), 1, Repeat::all}.following()), 0U);
  EXPECT_EQ((TrackList{entries("ab"), 1, Repeat::one}.following()), 1U);
  EXPECT_EQ((TrackList{entries("ab"), 1, Repeat::one}.next()), 0U);
}

TEST(PlayerErrors, NoPartOfATitleSurvivesItsRemoval) {
  for (const auto* title : {"Secret", "a\": Secret", "cannot play \"Secret\"", "\"", ""}) {
    const auto text = "TV is slow: " + cannot_play(title, {ErrorCode::not_found, "why"}).detail;
    EXPECT_EQ(without_title(text), "TV is slow: cannot play a track: why") << title;
  }
}

}  // namespace
}  // namespace hearth::renderer
