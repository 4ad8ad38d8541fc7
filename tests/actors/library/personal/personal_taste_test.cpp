#include "actors/home/home_machine.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/home/personal_wire.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {
namespace {

class PersonalTaste : public ::testing::Test {
 public:
  void SetUp() override {
    const auto song = [](const std::string& path, const char* artist, const char* genre) {
      return testing::track_at(path + ".mp3", {artist, "Disc", 0, {.genre = genre}});
    };
    auto tagged = song("open/c", "Y", "Pop; Rock");
    tagged.item.details.rating = 3;
    auto book = song("open/book", "X", "Rock");
    book.item.details.is_audiobook = true;
    stored.put({song("open/a", "X", "Rock"), song("open/b", "X", "Rock"), tagged, book,
                song("open/jazz", "Z", "Jazz"), song("closed/d", "X", "Rock"),
                testing::entry_at("show/1.mkv", ItemKind::video),
                testing::entry_at("show/2.mkv", ItemKind::video)});
    ASSERT_TRUE(library.recover(stored.disk.log));
    caller.now += Millis(1'000'000'000);
  }

  static ItemId id(const std::string& name) { return testing::id_at("open/" + name + ".mp3"); }
  Result<ItemsPage> ask(const LibraryQuestion& question) {
    HomeEffects effects;
    caller.now += Millis(1);
    const auto answer = library.answer(question, caller, effects);
    for (const auto& append : effects.appends) {
      records.insert(records.end(), append.records.begin(), append.records.end());
    }
    return answer ? Result<ItemsPage>(std::get<ItemsPage>(answer.value())) : answer.error();
  }
  Result<ItemsPage> change(PersonalChange wanted) {
    wanted.id.bytes[0] = ++changes;
    return ask(wanted);
  }
  /// Sends a change that `device` made `age` ago.
  PersonalChange send_late(std::uint8_t device, Millis age, PersonalChange wanted) {
    wanted.id.bytes[1] = device;
    wanted.id.bytes.back() = ++changes;
    wanted.made_at_ms = (caller.now - age).time_since_epoch().count();
    EXPECT_TRUE(ask(wanted));
    return wanted;
  }
  void rate(const ItemId& item, std::uint32_t stars) {
    ASSERT_TRUE(change({SetRating{item, stars}}));
  }
  ItemContext shown(const ItemId& item) { return ask(ShowItem{item}).value().items.at(0).context; }
  std::string list(View view, const ListOptions& options = {}) {
    return testing::titles_in(ask(BrowseItems{view_id(view), "", 500, options}));
  }
  std::string mix_sorted(const ItemId& like) {
    return list(View::mix, {.sort = {{SortField::title}}, .subject = like});
  }

  testing::StoredLibrary stored;
  LibraryMachine library{"attic", {testing::media_root}, seal::SecretKey()};
  LibraryCaller caller{LibraryScope::all()};
  std::vector<Bytes> records;
  std::uint8_t changes = 0;
};

TEST_F(PersonalTaste, RatingsStartFromTheTagsAndBelongToOneAccount) {
  rate(id("a"), 5);
  EXPECT_EQ(list(View::rated), "a|c");
  EXPECT_EQ(shown(id("c")).marks.rating, 3);
  EXPECT_EQ(list(View::rated, {.for_export = true}), "a");
  rate(id("c"), 0);
  EXPECT_EQ(list(View::rated), "a");
  EXPECT_EQ(shown(id("c")).marks.rating, 0);
  EXPECT_EQ(list(View::rated, {.for_export = true}), "a|c");
  EXPECT_FALSE(change({SetRating{id("a"), 261}}));
  EXPECT_EQ(list(View::history), "");
  caller.account.bytes[0] = 1;
  EXPECT_EQ(list(View::rated), "c");
}

TEST_F(PersonalTaste, AContainerIsMarkedAsWatchedAndBack) {
  const auto first = testing::id_at("show/1.mkv");
  const auto second = testing::id_at("show/2.mkv");
  ASSERT_TRUE(change({CountPlay{first}}));
  ASSERT_TRUE(change({CountPlay{first}}));
  ASSERT_TRUE(change({SetPosition{second, 9}}));
  ASSERT_TRUE(change({SetWatched{testing::id_at("show")}}));
  EXPECT_EQ(shown(first).marks.play_count, 2U);
  EXPECT_EQ(shown(second).marks.play_count, 1U);
  EXPECT_EQ(list(View::resume), "");
  rate(first, 4);
  ASSERT_TRUE(change({SetUnwatched{testing::id_at("show")}}));
  EXPECT_EQ(shown(first).marks, (PersonalMarks{.rating = 4, .is_rated = true}));
  EXPECT_EQ(list(View::history), "");
}

TEST_F(PersonalTaste, ALatePlayHasItsDateAndLeavesWhatCameAfterIt) {
  ASSERT_TRUE(change({.command = CountPlay{id("a")}, .made_at_ms = 500}));
  EXPECT_EQ(shown(id("a")).marks, (PersonalMarks{0, 1, 500, 0}));
  ASSERT_TRUE(change({SetPosition{id("a"), 9}}));
  const auto saved_at = caller.now.time_since_epoch().count();
  ASSERT_TRUE(change({.command = CountPlay{id("a")}, .made_at_ms = 600}));
  EXPECT_EQ(shown(id("a")).marks, (PersonalMarks{0, 2, saved_at, 9}));
  ASSERT_TRUE(change({.command = CountPlay{id("b")}, .made_at_ms = INT64_MAX}));
  const auto now = caller.now.time_since_epoch().count();
  EXPECT_EQ(shown(id("b")).marks.played_at_ms, now);
}

TEST_F(PersonalTaste, TheRecordsReplayAndHoldNoActionThatAReleaseRefuses) {
  const Languages languages{"deu", "en"};
  rate(id("a"), 2);
  ASSERT_TRUE(change({SetWatched{id("a")}}));
  ASSERT_TRUE(change({SetLanguages{languages}}));
  EXPECT_EQ(shown(testing::id_at("show/1.mkv")).languages, languages);
  PersonalData replayed;
  for (const auto& record : records) {
    const auto event = decode_record(record).value();
    EXPECT_LE(decode<PersonalRecord>(record).value().change.action, PersonalAction::set_queue);
    replayed.apply(event);
    EXPECT_TRUE(replayed.has_applied(event.id));
  }
  const auto snapshot = decode<PersonalSnapshot>(encode(PersonalSnapshot{{replayed.snapshot({})}}));
  const PersonalData restored(snapshot.value().accounts.at(0));
  EXPECT_EQ(restored.marks(), (std::map<ItemId, PersonalMarks>{{id("a"), shown(id("a")).marks}}));
  EXPECT_EQ(restored.languages(), languages);
}

TEST_F(PersonalTaste, ALateChangeGivesWayToALaterOneAndReplacesAnEarlierOne) {
  rate(id("a"), 2);
  caller.now += Millis(1000);
  ASSERT_TRUE(change({RemoveFavourite{id("a")}}));
  ASSERT_TRUE(change({SetPosition{id("a"), 7}}));
  const Millis age(500);
  send_late(1, age, {SetRating{id("a"), 5}});
  send_late(1, age, {AddFavourite{id("a")}});
  send_late(1, age, {SetPosition{id("a"), 3}});
  send_late(1, age, {SetWatched{id("a")}});
  const auto marks = shown(id("a")).marks;
  EXPECT_EQ(marks.rating, 5);
  EXPECT_EQ(marks.favourite_at_ms, 0);
  EXPECT_EQ(marks.position_ms, 7U);
  EXPECT_EQ(marks.play_count, 1U);
}

TEST_F(PersonalTaste, ADeviceKeepsItsOwnOrderThoughItsClockGoesBack) {
  send_late(1, Millis(10), {AddFavourite{id("a")}});
  send_late(1, Millis(90'000), {RemoveFavourite{id("a")}});
  EXPECT_EQ(shown(id("a")).marks.favourite_at_ms, 0);
}

TEST_F(PersonalTaste, ALatePlayDoesNotUndoALaterUnwatchedMark) {
  ASSERT_TRUE(change({SetUnwatched{id("a")}}));
  send_late(1, Millis(500), {CountPlay{id("a")}});
  EXPECT_EQ(shown(id("a")).marks.play_count, 0U);
}

TEST_F(PersonalTaste, APlayIsRecognisedAfterManyOtherChangesAndInASnapshot) {
  const auto play = send_late(1, Millis(500), {CountPlay{id("a")}});
  for (std::size_t count = 0; count <= recent_changes_max; ++count) {
    send_late(static_cast<std::uint8_t>(2 + count / 100), {}, {AddFavourite{id("b")}});
  }
  ASSERT_TRUE(ask(play));
  EXPECT_EQ(shown(id("a")).marks.play_count, 1U);
  PersonalData replayed;
  for (const auto& record : records) {
    replayed.apply(decode_record(record).value());
  }
  const auto snapshot = decode<PersonalSnapshot>(encode(PersonalSnapshot{{replayed.snapshot({})}}));
  EXPECT_TRUE(PersonalData(snapshot.value().accounts.at(0)).has_applied(play.id));
}

TEST(ChangeStamps, AboveTheLimitTheOlderHalfIsForgotten) {
  std::vector<ChangeStamp> many;
  for (std::int64_t at_ms = 0; std::cmp_less_equal(at_ms, change_stamps_max); ++at_ms) {
    const ItemId subject{
        {static_cast<std::uint8_t>(at_ms), static_cast<std::uint8_t>(at_ms / 256)}};
    many.push_back({MarkAspect::rating, subject, at_ms});
  }
  ChangeStamps stamps;
  stamps.add(many);
  EXPECT_EQ(stamps.all().size(), change_stamps_max / 2);
  EXPECT_EQ(stamps.find(MarkAspect::rating, many.front().subject), nullptr);
  EXPECT_NE(stamps.find(MarkAspect::rating, many.back().subject), nullptr);
}

TEST_F(PersonalTaste, TopSongsAreTheMostPlayedAndThenTheBestRated) {
  ASSERT_TRUE(change({CountPlay{id("b")}}));
  rate(id("a"), 4);
  EXPECT_EQ(list(View::top, {.subject = group_id(Collection::artist, "X")}), "b|a|d");
  EXPECT_EQ(list(View::top, {.subject = group_id(Collection::genre, "Rock")}), "b|a|c|d");
}

TEST_F(PersonalTaste, AMixHasKinOfTheScopeAndNoBooks) {
  EXPECT_EQ(mix_sorted(id("a")), "b|c|d");
  EXPECT_EQ(mix_sorted(id("jazz")), "a|b|c|d");
  ASSERT_TRUE(change({CreatePlaylist{"Both", {id("jazz"), id("b")}}}));
  EXPECT_EQ(mix_sorted(id("jazz")), "b");
  rate(id("c"), 1);
  EXPECT_EQ(mix_sorted({}), "a|b|d|jazz");
  caller = {LibraryScope({{testing::media_root, "open"}}), AccountId{{1}}};
  EXPECT_EQ(mix_sorted(id("a")), "b|c");
  EXPECT_FALSE(
      ask(BrowseItems{view_id(View::mix), "", 9, {.subject = testing::id_at("closed/d.mp3")}}));
}

TEST_F(PersonalTaste, ASeedFixesTheMixAndTheWeightsDecideWhoLeads) {
  rate(id("b"), 5);
  EXPECT_EQ(list(View::mix, {.seed = 7}), list(View::mix, {.seed = 7}));
  std::map<char, int> leads;
  for (std::uint32_t seed = 0; seed < 1300; ++seed) {
    ++leads[list(View::mix, {.subject = id("a"), .seed = seed}).at(0)];
  }
  // The weights are 6 times 3 for b, 2 for c and 6 for d.
  EXPECT_NEAR(leads['b'], 900, 60);
  EXPECT_NEAR(leads['c'], 100, 40);
  EXPECT_NEAR(leads['d'], 300, 55);
}

}  // namespace
}  // namespace hearth::home
