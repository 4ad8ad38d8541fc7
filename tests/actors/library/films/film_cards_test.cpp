#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/links/linked_item.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/library_items.hpp"
#include "actors/library/names/video_roles.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_changed.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::id_at;

class FilmCardsTest : public ::testing::Test, public testing::StoredLibrary {
 public:
  static constexpr std::uint64_t hour_ms = 3'600'000;

  static CatalogueEntry file_at(const std::string& path) {
    const bool is_sound = path.ends_with(".ac3") || path.ends_with(".mp3");
    auto entry = testing::entry_at(path, is_sound ? ItemKind::audio : ItemKind::video);
    entry.item.duration_ms = hour_ms;
    entry.item.extension = path.substr(path.rfind('.') + 1);
    if (is_sound) {
      entry.item.details.audio_codec = entry.item.extension;
    } else {
      entry.item.title.clear();
      entry.item.details.sounds = {{.language = "en", .codec = "aac", .is_default = true}};
      entry.series = identify_video({entry.folder, entry.path, true}, entry.item);
    }
    return entry;
  }
  void add(const std::vector<std::string>& paths) {
    for (const auto& path : paths) {
      put({file_at(path)});
    }
  }
  LibraryView view() {
    LibraryView made(machine, scope);
    made.set_account({}, personal);
    return made;
  }
  std::vector<Item> items(const ItemId& parent) {
    return index.browse({parent, "", 500}, view()).value().items;
  }
  std::string list(View which) {
    return testing::titles_in(index.browse({view_id(which), "", 500}, view()));
  }
  Item show(const ItemId& id) { return index.show({id}, view()).value().items.at(0); }
  /// Without `spreads`, it is stored as an earlier release did.
  void mark(const PersonalEvent& change, bool spreads = false) {
    PersonalChanged event{{}, ++now_ms, change};
    if (spreads) {
      const auto seen = view();
      spread_marks(event, index.items(seen));
    }
    personal.apply(event);
    index.forget_personal({});
  }

  const std::string small = "HD/Up (2009) - 1080p.mkv";
  const std::string large = "UHD/Up (2009) - 2160p.mkv";
  LibraryScope scope = LibraryScope::all();
  PersonalData personal;
  std::int64_t now_ms = 0;
};

TEST_F(FilmCardsTest, VersionsAreOneCardInListsAndSearchesButNotInFolders) {
  add({large, small, "HD/Up (1976).mkv", "HD/Tape.mkv", "UHD/Tape.mkv"});
  EXPECT_EQ(list(View::films), "Tape|Tape|Up|Up");
  EXPECT_EQ(testing::titles_in(index.search({"up 2009", "", 9}, view())), "Up");
  EXPECT_EQ(items(id_at("UHD")).size(), 2U);
  EXPECT_EQ(show(id_at(large)).card, id_at(small));
  const ItemsPage page{{show(id_at(small))}, ""};
  EXPECT_EQ(page.items.front().versions.size(), 2U);
  EXPECT_EQ(decode<ItemsPage>(encode(page)).value(), page);
  apply({ItemRemoved{id_at(small)}});
  EXPECT_EQ(list(View::films), "Tape|Tape|Up|Up");
  EXPECT_TRUE(show(id_at(large)).versions.empty());
}

TEST_F(FilmCardsTest, ASearchInAFolderFindsAVersionWhoseCardLiesElsewhere) {
  add({small, large});
  const SearchItems query{.query = "up", .cursor = "", .limit = 9, .parent = id_at("UHD")};
  const auto found = index.search(query, view()).value().items;
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().id, id_at(large));
}

TEST_F(FilmCardsTest, AScopeThatIsBeingIndexedForgetsADeletedSoundFile) {
  add({small, "Private/Other (1990).mkv", "HD/Up (2009).de.ac3"});
  scope = LibraryScope({{testing::media_root, "HD"}});
  WorkBudget until_the_film(8);
  ASSERT_FALSE(index.prepare(id_at(small), view(), until_the_film));
  apply({ItemRemoved{id_at("HD/Up (2009).de.ac3")}});
  add({"Private/Secret.ac3"});  // It takes the free slot.
  EXPECT_EQ(show(id_at(small)).details.sounds.size(), 1U);
}

TEST_F(FilmCardsTest, NumberedFilmsOfOneTitleAreNoVersions) {
  add({"Sea (2006) - 01 Reefs.mkv", "Sea (2006) - 02 Ice.mkv", "Sea.2006.Vol.3.720p.mkv",
       "Sea.2006.Vol.3.1080p.mkv", "Up (2009) - 720.mkv", "Up (2009) - 5.1 mix.mkv"});
  EXPECT_EQ(list(View::films), "Sea|Sea|Sea|Up");
}

TEST_F(FilmCardsTest, ACardHasTheExtrasOfAllItsVersions) {
  add({small, large, "UHD/Extras/Kites.mkv"});
  const BrowseItems extras{view_id(View::extras), "", 9, {.subject = id_at(small)}};
  EXPECT_EQ(testing::titles_in(index.browse(extras, view())), "Kites");
}

TEST_F(FilmCardsTest, AScopeOrALinkHasOnlyItsOwnVersions) {
  add({small, large});
  const LinkedItem link(index, view(), id_at(large));
  const auto linked = link.answer(ShowItem{id_at(large)}).value().items.at(0);
  EXPECT_TRUE(linked.versions.empty() && linked.card.is_zero());
  EXPECT_EQ(link.scope_for(id_at(small)), LibraryScope());
  scope = LibraryScope({{testing::media_root, "UHD"}});
  const auto seen = items(view_id(View::films)).at(0);
  EXPECT_EQ(seen.id, id_at(large));
  EXPECT_TRUE(seen.versions.empty() && seen.card.is_zero());
}

TEST_F(FilmCardsTest, AMarkOnOneVersionIsTheFilms) {
  add({small, large});
  mark({AddFavourite{id_at(large)}});
  mark({SetPosition{id_at(small), 10}});
  mark({SetPosition{id_at(large), 5}});
  EXPECT_EQ(show(id_at(small)).context.marks.position_ms, 5U);
  EXPECT_EQ(list(View::resume) + list(View::favourites), "UpUp");
  mark({RemoveFavourite{id_at(small)}}, true);
  mark({CountPlay{id_at(small)}}, true);
  EXPECT_EQ(list(View::resume) + list(View::favourites), "");
  apply({ItemRemoved{id_at(small)}});
  EXPECT_EQ(show(id_at(large)).context.marks.play_count, 1U);
}

TEST_F(FilmCardsTest, PartsAreOneTimeline) {
  add({"Day (2004)/CD2/b.avi", "Day (2004)/CD1/a.avi", "Day (2004)/Day (2004).mkv"});
  mark({SetPosition{id_at("Day (2004)/CD2/b.avi"), 7}});
  const auto whole = show(id_at("Day (2004)/CD1/a.avi"));
  EXPECT_EQ(list(View::films), "Day");
  EXPECT_EQ(whole.title, "Day");
  EXPECT_EQ(whole.duration_ms, 2 * hour_ms);
  EXPECT_EQ(whole.versions.size(), 2U);
  EXPECT_EQ(whole.context.marks.position_ms, hour_ms + 7);
}

TEST_F(FilmCardsTest, OnlyALinkToAllPartsContainsTheLaterOnes) {
  add({"Day (2004) cd1.avi", "Day (2004) cd2.avi", "Day (2004).mkv"});
  const auto opens = [this](const char* root, bool has_all_parts, const char* file) {
    return LinkedItem(index, view(), id_at(root), has_all_parts).scope_for(id_at(file)).is_all();
  };
  EXPECT_TRUE(opens("Day (2004) cd1.avi", true, "Day (2004) cd2.avi"));
  EXPECT_FALSE(opens("Day (2004) cd1.avi", true, "Day (2004).mkv"));
  EXPECT_FALSE(opens("Day (2004) cd1.avi", false, "Day (2004) cd2.avi"));
  EXPECT_FALSE(opens("Day (2004) cd2.avi", true, "Day (2004) cd1.avi"));
}

TEST_F(FilmCardsTest, ALinkOfAnEarlierReleaseToAFirstPartGivesThatPartAlone) {
  add({"Day (2004) cd1.avi", "Day (2004) cd2.avi"});
  LibraryMachine library("attic", {testing::media_root}, seal::SecretKey());
  ASSERT_TRUE(library.recover(disk.log));
  StreamRequest request;
  request.item = id_at("Day (2004) cd1.avi");
  request.rendition.format = RenditionFormat::mpegts;
  for (const bool has_all_parts : {false, true}) {
    const auto link =
        library.open_link({.item = request.item, .has_all_parts = has_all_parts}).value();
    const auto shown = link.answer(ShowItem{request.item}).value().items.at(0);
    EXPECT_EQ(shown.duration_ms, has_all_parts ? 2 * hour_ms : hour_ms);
    EXPECT_TRUE(shown.context.film.next.is_zero());
    const auto found = library.find(request, link.scope_for(request.item), link.knows_cards());
    EXPECT_EQ(found.source.more.size(), has_all_parts ? 1U : 0U);
  }
}

TEST_F(FilmCardsTest, APartInAnotherFormatFollowsByItself) {
  auto second = file_at("Day (2004) cd2.avi");
  second.item.details.video_codec = "mpeg4";
  put({file_at("Day (2004) cd1.avi"), second});
  const auto first = items(view_id(View::films)).at(0);
  EXPECT_EQ(first.duration_ms, hour_ms);
  EXPECT_EQ(first.context.film.next, second.item.id);
}

TEST_F(FilmCardsTest, SoundFilesAndThemesAreNoSongsWhileTheirFilmIsThere) {
  add({"Up/Up (2009).de.ac3", "Up/theme.mp3", "TV/Sea/theme.mp3", "Hit.mp3", "Hit.mp4",
       "Up/Up (2009) - 720p.mkv", "TV/Sea/Season 1/S01E01.mkv"});
  EXPECT_EQ(list(View::tracks), "Hit");
  const auto sounds = show(id_at("Up/Up (2009) - 720p.mkv")).details.sounds;
  EXPECT_EQ(sounds.back().language + std::to_string(sounds.back().file), "de1");
  apply({ItemRemoved{id_at("Up/Up (2009) - 720p.mkv")}});
  EXPECT_EQ(items(view_id(View::tracks)).size(), 3U);
}

TEST_F(FilmCardsTest, AThemeIsASongOnceItsFolderHasMovedAwayFromTheFilm) {
  auto theme = file_at("Up/theme-music/Waltz.mp3");
  theme.item.album = "Score";
  theme.item.version.bytes[0] = 1;
  put({file_at("Up/Up (2009).mkv"), theme, file_at("Music/Hit.mp3")});
  EXPECT_EQ(list(View::tracks), "Hit");
  auto folder = machine.find(theme.item.parent).value();
  folder.item.parent = id_at("Music");
  folder.path = "Music/theme-music";
  theme.path = folder.path + "/Waltz.mp3";
  apply({ItemChanged{folder}, ItemChanged{theme}});
  EXPECT_EQ(list(View::tracks), "Hit|Waltz");
}

TEST_F(FilmCardsTest, EpisodesWithTheSameNumbersAreVersionsUnlessInDoubt) {
  add({"TV/Tin/Tin S01E01.mkv", "TV/Tin/Tin.US.S01E01.720p.mkv"});
  EXPECT_EQ(list(View::episodes), "Episode 1");
  add({"TV/Tin/Tin S01E01b.mkv", "TV/Tin/Other S01E01.mkv", "TV/Tin/Tin - 02.mkv",
       "TV/Tin/Tin OVA - 02.mkv", "TV/Tin/Arc/Tin - 02.mkv"});
  EXPECT_EQ(items(view_id(View::episodes)).size(), 6U);
  EXPECT_EQ(list(View::series), "Tin");
}

TEST_F(FilmCardsTest, AMergedSeriesKeepsItsIdAndItsMarks) {
  auto after = file_at("TV/Tin/Tin.US.S01E03.mkv");
  auto before = after;
  before.series = {};
  ++after.probe_version;
  keep_former_series(before, after);
  put({file_at("TV/Tin/Tin S01E01.mkv"), after});
  const auto former = group_id(Collection::series, "Tin US", "0");
  mark({AddFavourite{former}});
  EXPECT_EQ(items(group_id(Collection::season, "Tin US", "0 1")).size(), 2U);
  EXPECT_EQ(list(View::favourites), "Tin");
  EXPECT_NE(LinkedItem(index, view(), former).scope_for(after.item.id), LibraryScope());
  mark({RemoveFavourite{show(former).id}}, true);
  EXPECT_EQ(list(View::favourites), "");
}

TEST_F(FilmCardsTest, CardsDoNotDependOnTheOrderOfChanges) {
  const std::vector<std::string> paths{small,
                                       large,
                                       "HD/Up (2009) cd1.avi",
                                       "HD/Up (2009) cd2.avi",
                                       "HD/Up (2009).de.ac3",
                                       "HD/theme.mp3",
                                       "TV/A/A S01E01.mkv",
                                       "TV/A/A S01E01 720p.mkv",
                                       "TV/A/theme.mp3"};
  const auto lists = [this] {
    std::vector<std::vector<Item>> all;
    for (const auto which : {View::films, View::episodes, View::series, View::tracks}) {
      all.push_back(items(view_id(which)));
    }
    return all;
  };
  std::mt19937 random(57);
  for (int step = 0; step < 200; ++step) {
    if (const auto& path = paths[random() % paths.size()]; machine.find(id_at(path))) {
      apply({ItemRemoved{id_at(path)}});
    } else {
      add({path});
    }
    const auto followed = lists();
    if (step % 4 == 0) {
      index.restore(machine);
      ASSERT_EQ(lists(), followed) << step;
    }
  }
}

}  // namespace
}  // namespace hearth::home
