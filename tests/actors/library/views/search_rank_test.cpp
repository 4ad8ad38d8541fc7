#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <random>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

class RankedSearch : public ::testing::Test {
 public:
  void add(const std::string& title, const std::string& artist = "Somebody",
           const std::string& lyrics = {}) {
    auto entry = testing::track_at("in/" + std::to_string(++count) + ".mp3", {artist, "Disc"});
    entry.item.title = title;
    entry.keywords = lyrics;
    stored.put({entry});
  }
  Result<ItemsPage> page(const std::string& words, std::uint32_t limit, View view = View::tracks,
                         const std::string& cursor = {}) const {
    return stored.index.search({words, cursor, limit, view_id(view), {.ranks = true}},
                               LibraryView(stored.machine, scope));
  }
  std::string best(const std::string& words, std::uint32_t limit = 9,
                   View view = View::tracks) const {
    return testing::titles_in(page(words, limit, view));
  }

  testing::StoredLibrary stored;
  LibraryScope scope = LibraryScope::all();
  unsigned count = 0;
};

TEST_F(RankedSearch, AnExactTitleIsNotHiddenByLyricsOrNames) {
  for (int i = 1; i <= 25; ++i) {
    add("A tune " + std::to_string(i), "Somebody", "the rain falls");
    add("Ballad " + std::to_string(i), "The Stones Below");
  }
  for (const auto* title : {"Brain", "Rainbow", "Purple Rain", "The Rain", "Rain", "One"}) {
    add(title);
  }
  add("Zest", "Rain");
  EXPECT_EQ(best("RAIN", 7), "Rain|The Rain|Purple Rain|Zest|Rainbow|Brain|A tune 1");
  EXPECT_EQ(best("one", 1), "One");
  EXPECT_EQ(best("somebody rain", 2), "Rain|The Rain");
}

TEST_F(RankedSearch, ARomanNumeralMatchesItsNumber) {
  add("Rocket III", "Somebody", "1982");
  for (const auto* title : {"Rocket", "Rocket II", "Rocket 4", "Rocket Valley", "Rocket V Again"}) {
    add(title);
  }
  EXPECT_EQ(best("rocket 2", 1), "Rocket II");
  EXPECT_EQ(best("rocket 3", 1), "Rocket III");
  EXPECT_EQ(best("rocket iv"), "Rocket 4");
  EXPECT_EQ(best("rocket 5", 1), "Rocket V Again");
}

TEST_F(RankedSearch, AnExactNameLeadsItsKind) {
  for (const auto* artist : {"Air Supply", "Blair", "Air"}) {
    add("Song", artist);
  }
  EXPECT_EQ(best("air", 9, View::artists), "Air|Air Supply|Blair");
}

TEST_F(RankedSearch, ForgivesOneTypoInAWordAndMissingSpaces) {
  add("Yesterday Once More", "Elm");
  add("Yesterday", "The Birches");
  add("Группа крови", "Кино");
  add("Part 1234");
  for (const auto* typed : {"yesterdy", "yesterdaay", "jesterday", "eysterday", "yestreday"}) {
    EXPECT_EQ(best(typed), "Yesterday|Yesterday Once More") << typed;
  }
  EXPECT_EQ(best("yesterdayoncemore"), "Yesterday Once More");
  EXPECT_EQ(best("thebirches yesterday"), "Yesterday");
  EXPECT_EQ(best("birchs", 9, View::artists), "The Birches");
  EXPECT_EQ(best("крави"), "Группа крови");
  EXPECT_EQ(best("рунна"), "");
  for (const auto* typed : {"yestrdy", "elk", "part 1235", "!!!"}) {
    EXPECT_EQ(best(typed), "") << typed;
  }
}

TEST_F(RankedSearch, ForgivesNothingIfTheScopeHasAMatch) {
  add("Song", "Rein");
  stored.put({testing::track_at("out/Rain.mp3", {"Other", "Disc"})});
  EXPECT_EQ(best("rain", 9, View::artists), "");
  // What a guest is told must not depend on files outside of the share.
  scope = LibraryScope({{testing::media_root, "in"}});
  EXPECT_EQ(best("rain", 9, View::artists), "Rein");
  EXPECT_EQ(best("otherr"), "");
}

TEST_F(RankedSearch, AnExactTitleLeadsVeryManyMatches) {
  std::vector<CatalogueEntry> entries{testing::track_at("Tune.mp3", {"X", "Y"})};
  for (int i = 0; i < 10'001; ++i) {
    entries.push_back(testing::track_at("A tune " + std::to_string(i) + ".mp3", {"X", "Y"}));
  }
  stored.put(entries);
  const auto first = page("tune", 2);
  EXPECT_EQ(testing::titles_in(first), "Tune|A tune 0");
  EXPECT_EQ(testing::titles_in(page("tune", 1, View::tracks, first.value().next)), "A tune 1");
}

TEST_F(RankedSearch, PagesGiveEachMatchOnceWhileTheLibraryGrows) {
  std::mt19937 random(37);
  const std::vector<std::string> words{"rain", "the", "rainy", "train", "day", "é", "a-ha"};
  const auto add_some = [&] {
    add(words[random() % words.size()] + " " + words[random() % words.size()],
        words[random() % words.size()]);
  };
  for (int i = 0; i < 200; ++i) {
    add_some();
  }
  const auto before = page("rain", 500).value().items;
  ASSERT_GT(before.size(), 100U);
  std::multiset<ItemId> given;
  for (auto next = page("rain", 7).value();;
       next = page("rain", 7, View::tracks, next.next).value()) {
    for (const auto& item : next.items) {
      given.insert(item.id);
    }
    if (next.next.empty()) {
      break;
    }
    add_some();
  }
  for (const auto& item : before) {
    EXPECT_EQ(given.count(item.id), 1U) << item.title;
  }
}

}  // namespace
}  // namespace hearth::home
