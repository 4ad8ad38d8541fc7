// Long work in the library takes steps, which other requests pass. Steps are counted, never timed.

#include "actors/home/home_machine.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/indexes/sorted_list.hpp"
#include "messages/home/library_question.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

TEST(ListInSteps, EqualsAPlainSortWhateverChangesBetweenTheSteps) {
  for (unsigned seed = 0; seed < 40; ++seed) {
    std::mt19937 chance(seed);
    std::vector<std::uint64_t> values(100);  // Zero: no member.
    std::ranges::generate(values, [&] { return chance() % 9; });
    const ListSource source{
        [&] { return refs_below(Ref::Table::entries, values.size()); },
        [&](Ref ref) { return values[ref.slot()] != 0; },
        [&](Ref ref) { return ListKey().number(values[ref.slot()]).number(ref.slot()).then(""); }};
    SortedList list;
    for (unsigned step = 0; step < 60; ++step) {
      for (auto count = chance() % 4; count > 0; --count) {
        const auto slot = static_cast<Slot>(chance() % values.size());
        values[slot] = chance() % 9;
        list.touch({Ref::Table::entries, slot});
      }
      if (WorkBudget budget(1 + chance() % 80); list.advance(source, budget) || step == seed) {
        auto plain = source.candidates();
        std::erase_if(plain, std::not_fn(source.contains));
        std::ranges::sort(plain, {}, source.key);
        ASSERT_TRUE(list.sorted(source) == plain) << "seed " << seed << ", step " << step;
      }
    }
  }
}

/// It is longer than those whose keys are kept between the steps.
TEST(ListInSteps, ALongListIsInOrderAndAsksForNoKeyOfWhatHasGoneMeanwhile) {
  std::mt19937 chance(1);
  std::vector<std::uint64_t> values(30'000);  // Zero: no member.
  std::ranges::generate(values, [&] { return 1 + chance() % 1000; });
  unsigned keys_of_gone = 0;
  const auto key = [&](Ref ref) {
    keys_of_gone += values[ref.slot()] == 0 ? 1U : 0U;
    return ListKey().number(values[ref.slot()]).number(ref.slot()).then("");
  };
  const ListSource source{[&] { return refs_below(Ref::Table::entries, values.size()); },
                          [&](Ref ref) { return values[ref.slot()] != 0; }, key};
  SortedList list;
  for (WorkBudget budget; !list.advance(source, budget); budget = WorkBudget()) {
    for (unsigned count = 0; count < 10; ++count) {
      const auto slot = static_cast<Slot>(chance() % values.size());
      values[slot] = count % 2 * (chance() % 1000);
      list.touch({Ref::Table::entries, slot});
    }
  }
  const auto& sorted = list.sorted(source);
  EXPECT_EQ(keys_of_gone, 0U);
  EXPECT_EQ(std::ssize(sorted), std::ssize(values) - std::ranges::count(values, 0U));
  EXPECT_TRUE(std::ranges::is_sorted(sorted, {}, key));
}

/// A home with 200 albums of 12 tracks, in two genres, that has not been asked anything yet.
class HomeInSteps : public ::testing::Test {
 public:
  static constexpr unsigned tracks = 2400;

  static std::string path_of(unsigned track) {
    return "music/" + std::to_string(track / 12) + "/" + std::to_string(track) + ".mp3";
  }
  static ItemId track_id(unsigned track) { return testing::id_at(path_of(track)); }
  static test::Disk& filled(testing::StoredLibrary& library) {
    std::vector<CatalogueEntry> entries;
    for (unsigned i = 0; i < tracks; ++i) {
      const auto album = std::to_string(i / 12);
      entries.push_back(testing::track_at(
          path_of(i), {"Artist " + album, album, i % 12 + 1, {.genre = i < 24 ? "Ska" : "Pop"}}));
    }
    library.put(entries);
    return library.disk;
  }

  void step(const auto& input) {
    auto effects = bench.step(input);
    for (auto& command : effects.commands) {
      if (auto* answer = std::get_if<LocalAnswer>(&command)) {
        answers.emplace(answer->id, std::move(answer->answer));
      }
      seeks += std::holds_alternative<StreamLocated>(command) ? 1U : 0U;
    }
    timers.insert(timers.end(), effects.timers.begin(), effects.timers.end());
  }
  std::uint64_t send(const LibraryQuestion& question, const GrantId& as = {}) {
    step(HomeExternal{LocalQuestion{++last_id, question, as}});
    return last_id;
  }
  /// Returns the number of further steps that it took.
  unsigned finish() {
    unsigned steps = 0;
    for (; !timers.empty(); ++steps) {
      step(TimerFired{std::exchange(timers, {}).at(0).timer});
    }
    return steps;
  }
  template <class Answer = ItemsPage>
  Answer ask(const LibraryQuestion& question, const GrantId& as = {}) {
    const auto id = send(question, as);
    finish();
    return std::get<Answer>(answers.at(id).value());
  }
  ChangeId nonce() { return {{1, ++nonces}}; }
  PersonalChange play(unsigned track) { return {CountPlay{track_id(track)}, nonce()}; }
  Grant app_of_limited_person() {
    ask<AccessShown>(AccessQuestion{SetPerson{"Ben", {testing::id_at("music")}}});
    return ask<AccessShown>(
               AccessQuestion{.command = CreateAppPassword{"Ben", {"Ben"}}, .nonce = nonce()})
        .grants.at(0);
  }

  testing::StoredLibrary stored;
  test::FixedClock clock;
  test::MachineBench<HomeMachine> bench{
      filled(stored),
      HomeMachine::Config{testing::identity_of(1), "attic", {testing::media_root}, "eu", {}},
      clock};
  const BrowseItems frequent{view_id(View::most_played_albums), "", 20};
  std::map<std::uint64_t, Result<LibraryAnswer>> answers;
  std::vector<Timer> timers;
  std::uint64_t last_id = 0;
  unsigned seeks = 0;
  std::uint8_t nonces = 0;
};

TEST_F(HomeInSteps, ASeekAndASongPassALongList) {
  const auto app = app_of_limited_person();
  const auto list = send(BrowseItems{view_id(View::artists), "", 500}, app.id);
  StreamRequest seek;
  seek.item = track_id(3);
  step(HomeExternal{LocateStream{1, seek}});
  const auto song = send(ShowItem{track_id(3)});
  EXPECT_EQ(seeks, 1U);
  EXPECT_TRUE(answers.contains(song));
  EXPECT_FALSE(answers.contains(list));
  EXPECT_GE(finish(), 5U);
  EXPECT_EQ(std::get<ItemsPage>(answers.at(list).value()).items.size(), tracks / 12);
}

TEST_F(HomeInSteps, ARevocationPassesAQuestionAndRefusesIt) {
  const auto app = app_of_limited_person();
  const auto list = send(frequent, app.id);
  const auto revocation = send(AccessQuestion{RevokeGrant{app.kind, app.id}});
  EXPECT_TRUE(answers.at(revocation));
  EXPECT_FALSE(answers.contains(list));
  finish();
  EXPECT_EQ(answers.at(list).error().code, ErrorCode::login_needed);
}

TEST_F(HomeInSteps, AfterAPlayEveryListIsAnsweredInOneStepWithExactCounts) {
  for (const auto& as : {GrantId{}, app_of_limited_person().id}) {
    for (const auto& named : view_names) {
      ask(BrowseItems{view_id(named.view), "", 1}, as);
    }
    for (unsigned i = 0; i < 28; ++i) {
      send(play(24 + i % 12), as);
    }
    send(play(0), as);
    for (const auto& named : view_names) {
      send(BrowseItems{view_id(named.view), "", 20}, as);
    }
    EXPECT_EQ(finish(), 0U);
    const auto albums = ask(frequent, as);
    EXPECT_EQ(testing::titles_in(albums), "2|0");
    EXPECT_EQ(albums.items.at(0).context.marks.play_count, 28U);
  }
}

TEST_F(HomeInSteps, TheChangesOfOneAccountKeepTheirOrder) {
  const auto album = group_id(Collection::album, "7", "Artist 7");
  send(PersonalChange{SaveQueue{{album}}, nonce()});
  send(PersonalChange{SaveQueue{{track_id(1)}}, nonce()});
  EXPECT_TRUE(answers.empty());
  finish();
  EXPECT_EQ(testing::titles_in(ask(BrowseItems{view_id(View::queue), "", 20})), "1");
}

TEST_F(HomeInSteps, MixesOfALargeGenreAreFullAndReachAllItsSongs) {
  std::set<std::string> drawn;
  for (std::uint32_t seed = 0; seed < 6; ++seed) {
    const ListOptions options{.counts = true, .subject = track_id(30), .seed = seed};
    const auto mix = ask(BrowseItems{view_id(View::mix), "", 200, options});
    EXPECT_EQ(mix.total, 500U);
    for (const auto& song : mix.items) {
      EXPECT_EQ(song.details.genre, "Pop");
      drawn.insert(song.album);
    }
  }
  EXPECT_GT(drawn.size(), 190U);
}

TEST_F(HomeInSteps, AGenreCountsAndListsItsTracks) {
  const auto ska = group_id(Collection::genre, "Ska");
  EXPECT_EQ(ask(ShowItem{ska}).items.at(0).details.tag("tracktotal"), "24");
  EXPECT_EQ(ask(BrowseItems{view_id(View::tracks), "", 1, {.counts = true, .subject = ska}}).total,
            24U);
}

}  // namespace
}  // namespace hearth::home
