// A play or a rating amends a smart playlist, which then has the songs of a new evaluation.

#include "actors/library/lists/library_items.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "messages/home/personal_changed.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <map>
#include <random>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

class SmartAmending : public ::testing::Test, public testing::StoredLibrary {
 protected:
  void add_songs(std::size_t count) {
    std::vector<CatalogueEntry> songs;
    for (std::size_t at = 0; at < count; ++at) {
      songs.push_back(testing::track_at(fmt::format("m/{}.mp3", at), {.artist = "Ann"}));
      ids_.push_back(songs.back().item.id);
    }
    put(songs);
  }

  LibraryView view() {
    LibraryView made(machine);
    made.set_account({}, accounts_[{}], &known_);
    made.set_household({.accounts = &accounts_});
    return made;
  }

  void change(const ItemId& song, PersonalEvent event) {
    accounts_[{}].apply({{}, ++now_ms_, std::move(event)});
    index.touch_personal(view(), {song});
  }

  static SmartQuery query_of(const std::string& rules) {
    return {testing::id_at(rules), rules, {}};
  }

  std::vector<ItemId> songs_of(const CatalogueIndex& asked, const std::string& rules) {
    const auto reader = view();
    return SmartLists::of(asked.items(reader)).songs(reader, query_of(rules));
  }

  /// Whether the playlist is ready after much less work than a pass through the songs.
  bool is_amended(const std::string& rules) {
    const auto reader = view();
    WorkBudget budget(ids_.size() / 4);
    return SmartLists::of(index.items(reader)).advance(reader, query_of(rules), budget);
  }

  const std::vector<std::string> all_rules_{
      R"({"all":[{"is":{"playCount":0}}],"sort":"title"})",
      R"({"all":[{"is":{"playCount":0}}],"sort":"title","limit":20})",
      R"({"all":[{"gt":{"playCount":0}}],"sort":"playCount","order":"desc","limit":5})",
      R"({"all":[{"is":{"artist":"Ann"}}],"sort":"lastPlayed","limit":30})",
      R"({"any":[{"is":{"loved":true}},{"gt":{"playCount":2}}],"sort":"lastPlayed"})"};
  std::vector<ItemId> ids_;
  std::map<AccountId, PersonalData> accounts_;
  CatalogueStore known_;
  std::int64_t now_ms_ = 0;
};

TEST_F(SmartAmending, APlayCostsNoPassThroughTheLibrary) {
  add_songs(1000);
  for (const auto& rules : all_rules_) {
    ASSERT_FALSE(is_amended(rules)) << rules;
    songs_of(index, rules);
  }
  change(ids_[0], CountPlay{ids_[0]});
  for (const auto& rules : all_rules_) {
    EXPECT_TRUE(is_amended(rules)) << rules;
  }
}

TEST_F(SmartAmending, ChangesThatAreNotKnownByTheirSongsEndTheResult) {
  add_songs(1000);
  songs_of(index, all_rules_[0]);
  accounts_[{}].apply({{}, 1, CountPlay{ids_[0]}});
  index.forget_personal({});
  EXPECT_EQ(songs_of(index, all_rules_[0]).size(), 999U);
  for (std::size_t at = 1; at < 400; ++at) {
    change(ids_[at], CountPlay{ids_[at]});
  }
  EXPECT_FALSE(is_amended(all_rules_[0]));
  EXPECT_EQ(songs_of(index, all_rules_[0]).size(), 600U);
}

TEST_F(SmartAmending, TheSongsAreThoseOfANewEvaluation) {
  add_songs(150);
  std::mt19937 random(126);
  for (int step = 0; step < 200; ++step) {
    for (auto count = random() % 4; count != 0; --count) {
      // Half of the changes take the first song of a list, which uses up its spare ones.
      const auto listed = songs_of(index, all_rules_[1 + 2 * (random() % 2)]);
      const auto song = random() % 2 == 0 && !listed.empty() ? listed[0] : ids_[random() % 150];
      const std::vector<PersonalEvent> events{CountPlay{song}, CountPlay{song}, AddFavourite{song},
                                              RemoveFavourite{song}, MarksReplaced{{{song}}}};
      change(song, events[random() % events.size()]);
    }
    CatalogueIndex fresh;
    fresh.restore(machine);
    for (const auto& rules : all_rules_) {
      ASSERT_EQ(songs_of(index, rules), songs_of(fresh, rules)) << step << rules;
    }
  }
}

}  // namespace
}  // namespace hearth::home
