// Marks stay with their own work where another looks like it, and where its file has changed a lot.

#include "tests/actors/library/personal/heirs_fixture.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace hearth::home {
namespace {

class NamesakeAlbums : public HeirsTest {
 public:
  static std::string path_of(std::uint32_t year, std::uint32_t track) {
    return (year == 2001 ? "Kids/" : "Music/") + std::to_string(year) + '/' + std::to_string(track);
  }
  /// The files of an earlier year are older.
  static CatalogueEntry song(std::uint32_t year, std::uint32_t track) {
    auto entry = testing::track_at(path_of(year, track), {"Ann", "Ann", track});
    entry.item.title = "Song " + std::to_string(year * track);
    entry.item.details.year = year;
    entry.item.added_at_ms = year;
    return entry;
  }
  void add_album(std::uint32_t year) {
    add(song(year, 1));
    add(song(year, 2));
  }
  void remove_album(std::uint32_t year) {
    remove(path_of(year, 1));
    remove(path_of(year, 2));
  }
  void rate(std::uint32_t year, std::uint32_t stars) {
    change({SetRating{shown(path_of(year, 2)).context.album, stars}});
  }
  /// The stars of each album, by its year.
  std::map<std::uint32_t, std::uint32_t> stars() {
    std::map<std::uint32_t, std::uint32_t> found;
    for (const auto& album : listed(view_id(View::albums))) {
      found[album.details.year] = album.context.marks.rating;
    }
    return found;
  }
  using Stars = std::map<std::uint32_t, std::uint32_t>;
};

TEST_F(NamesakeAlbums, MarksStayWithTheirSongsWhicheverAlbumsComeAndGo) {
  constexpr unsigned steps = 200;  // Fewer than the fixture has ids for changes.
  std::mt19937 chance(5);
  Stars given;
  std::set<std::uint32_t> present;
  for (unsigned step = 0; step < steps; ++step) {
    const auto year = static_cast<std::uint32_t>(1994 + 7 * (chance() % 3));
    if (present.insert(year).second) {
      add_album(year);
    } else if (const auto action = chance() % 8; action < 3) {
      rate(year, given[year] = static_cast<std::uint32_t>(1 + chance() % 5));
    } else if (action < 7) {
      remove_album(year);
      present.erase(year);
    } else {
      restart();
    }
    Stars expected;
    for (const auto each : present) {
      expected[each] = given[each];
    }
    ASSERT_EQ(stars(), expected) << "step " << step << ", year " << year;
  }
}

TEST_F(NamesakeAlbums, MarksStayWithTheirSongsIfTheAlbumsHaveOneYearOrNone) {
  constexpr std::array folders{1994U, 2001U, 2008U};
  const auto shown_stars = [this](std::uint32_t folder) {
    const auto albums = listed(view_id(View::albums));
    const auto id = shown(path_of(folder, 1)).context.album;
    return std::ranges::find(albums, id, &Item::id)->context.marks.rating;
  };
  std::mt19937 chance(21);
  Stars given;
  std::set<std::uint32_t> present;
  for (unsigned step = 0; step < 200; ++step) {
    const auto folder = folders.at(chance() % folders.size());
    if (present.insert(folder).second) {
      for (const auto track : {1U, 2U}) {
        auto entry = song(folder, track);
        entry.item.details.year = folder == 2008 ? 0 : 1999;
        add(entry);
      }
    } else if (const auto action = chance() % 8; action < 3) {
      rate(folder, given[folder] = static_cast<std::uint32_t>(1 + chance() % 5));
    } else if (action < 7) {
      remove_album(folder);
      present.erase(folder);
    } else {
      restart();
    }
    for (const auto each : present) {
      ASSERT_EQ(shown_stars(each), given[each]) << "step " << step << ", folder " << each;
    }
  }
}

TEST_F(NamesakeAlbums, TheSecondInheritsNothingFromTheFirst) {
  add_album(1994);
  add_album(2001);
  rate(1994, 4);
  remove_album(1994);
  EXPECT_EQ(stars(), (Stars{{2001, 0}}));
}

TEST_F(NamesakeAlbums, AnOlderOneThatIsAddedTakesNoMark) {
  add_album(2001);
  rate(2001, 4);
  add_album(1994);
  EXPECT_EQ(stars(), (Stars{{1994, 0}, {2001, 4}}));
}

TEST_F(NamesakeAlbums, AnAlbumKeepsItsMarkThroughACorrectedYearAndTheLossOfASong) {
  add_album(1994);
  rate(1994, 4);
  auto corrected = song(1994, 2);
  corrected.item.details.year = 1995;
  exchange(path_of(1994, 1), corrected);
  EXPECT_EQ(stars(), (Stars{{1995, 4}}));
}

TEST_F(NamesakeAlbums, ARemasterOfTheSameSongsInAnotherFolderKeepsTheMark) {
  add(song(1994, 2));
  rate(1994, 4);
  auto remaster = song(2008, 2);
  remaster.item.title = song(1994, 2).item.title;
  exchange(path_of(1994, 2), remaster);
  EXPECT_EQ(stars(), (Stars{{2008, 4}}));
}

TEST_F(NamesakeAlbums, AChildAndTheOwnerKeepTheirOwnAlbumsUnderOneId) {
  add_album(1994);
  add_album(2001);
  const auto owner = caller;
  become_child();
  rate(2001, 2);
  const auto child = std::exchange(caller, owner);
  rate(1994, 4);
  add_album(2008);
  EXPECT_EQ(stars(), (Stars{{1994, 4}, {2001, 0}, {2008, 0}}));
  remove_album(1994);
  caller = child;
  EXPECT_EQ(stars(), (Stars{{2001, 2}}));
}

class Lookalikes : public HeirsTest {
 public:
  static CatalogueEntry photo(const std::string& path, std::uint64_t size = 3'000'000,
                              std::int64_t taken_at_s = 1'600'000'000) {
    auto entry = testing::entry_at(path, ItemKind::image);
    entry.item.size = entry.fingerprint = size;
    entry.item.taken_at_s = taken_at_s;
    return entry;
  }
  static CatalogueEntry song(const std::string& path, std::uint32_t year, std::uint32_t track = 1) {
    auto entry = testing::track_at(path, {"Ann", "First", track});
    entry.item.title = "Anchor";
    entry.item.details.year = year;
    return entry;
  }
  /// Adds a favourite file that is the playlist's only entry.
  void choose(const CatalogueEntry& entry) {
    add(entry);
    mark<AddFavourite>(entry.path);
    make_playlist({entry.path});
  }
  void overwrite(const std::string& path, std::uint64_t minutes) {
    auto entry = video(path, minutes);
    entry.item.version.bytes[0] = 1;
    add(entry);
  }
  std::string up_next_in(const ItemId& series) {
    const auto all = listed(view_id(View::series));
    const auto next = std::ranges::find(all, series, &Item::id)->context.film.progress.up_next;
    return library.machine.find(next).value().item.title;
  }
};

TEST_F(Lookalikes, TwoCartoonsWithOneNumberPlayOneAfterTheOther) {
  add("TV/Quay/Quay - S01E01 - Kite Day.mkv", 11);
  add("TV/Quay/Quay - S01E01 - Low Tide.mkv", 11);
  add("TV/Quay/Quay - S01E02 - Fog.mkv", 11);
  const auto all = listed(view_id(View::episodes));
  ASSERT_EQ(all.size(), 3U);
  EXPECT_EQ(all[0].context.film.next, all[1].id);
  EXPECT_EQ(all[1].context.film.next, all[2].id);
}

TEST_F(Lookalikes, AnEpisodeThatIsReplacedUnderAnotherTitleKeepsItsMarksButNoLink) {
  choose(video("TV/Quay/Quay - S01E01 - Pilot.mkv"));
  exchange("TV/Quay/Quay - S01E01 - Pilot.mkv", video("TV/Quay/Quay - S01E01 - Tide.mkv"));
  EXPECT_EQ(entries() + marks("TV/Quay/Quay - S01E01 - Tide.mkv"), "Quay - S01E01 - Tide.mkv0@0*");
  EXPECT_EQ(linked_entries(), 0U);
}

TEST_F(Lookalikes, AFilmWithoutItsAdvertsKeepsItsMarksButNoLink) {
  choose(video("Fox (2015).mkv", 130));
  mark<SetWatched>("Fox (2015).mkv");
  overwrite("Fox (2015).mkv", 100);
  EXPECT_EQ(entries() + marks("Fox (2015).mkv"), "Fox (2015).mkv1@0*");
  EXPECT_EQ(linked_entries(), 0U);
}

TEST_F(Lookalikes, AnExcerptOrAVideoWithoutAYearInheritsNothingByItsName) {
  choose(video("Fox (2015).mkv", 130));
  overwrite("Fox (2015).mkv", 10);
  choose(video("Films/Export.mkv", 130));
  overwrite("Films/Export.mkv", 100);
  EXPECT_EQ(marks("Fox (2015).mkv") + ' ' + marks("Films/Export.mkv"), "0@0 0@0");
}

TEST_F(Lookalikes, AShorterReleaseOfARecordedEpisodeGetsItsEntryButNoLink) {
  choose(video("TV/Quay/Quay - S01E01.mkv"));
  exchange("TV/Quay/Quay - S01E01.mkv", video("TV/Quay/Quay - S01E01 - Tide WEBDL-1080p.mkv", 43));
  EXPECT_EQ(entries(), "Quay - S01E01 - Tide WEBDL-1080p.mkv");
  EXPECT_EQ(linked_entries(), 0U);
}

TEST_F(Lookalikes, AnUpgradeStillKeepsItsLink) {
  choose(video("TV/Quay/Quay - S01E01.mkv"));
  exchange("TV/Quay/Quay - S01E01.mkv", video("TV/Quay/Quay - S01E01 - Tide WEBDL-1080p.mkv"));
  EXPECT_EQ(linked_entries(), 1U);
}

TEST_F(Lookalikes, APhotoThatIsTaggedAndFiledKeepsItsMarksButNoLink) {
  choose(photo("Inbox/IMG_1.jpg"));
  exchange("Inbox/IMG_1.jpg", photo("2020/IMG_1.jpg", 3'002'900));
  EXPECT_EQ(entries() + marks("2020/IMG_1.jpg"), "IMG_1.jpg0@0*");
  EXPECT_EQ(linked_entries(), 0U);
}

TEST_F(Lookalikes, APhotoOfAnotherNameMomentOrSizeInheritsNothing) {
  choose(photo("Inbox/IMG_1.jpg"));
  remove("Inbox/IMG_1.jpg");
  add(photo("Burst/IMG_2.jpg", 3'000'100));
  add(photo("Later/IMG_1.jpg", 3'000'200, 1'600'000'001));
  add(photo("Cropped/IMG_1.jpg", 2'000'000));
  EXPECT_EQ(entries(), "IMG_1.jpg?");
}

TEST_F(Lookalikes, AnEditShowsTheHeartOfItsOriginalUntilThatIsRemoved) {
  choose(photo("IMG_1.jpg"));
  add(photo("IMG_1-edited.jpg", 5));
  add(photo("IMG_2-edited.jpg", 6));
  EXPECT_EQ(marks("IMG_1-edited.jpg") + ' ' + marks("IMG_2-edited.jpg"), "0@0* 0@0");
  mark<RemoveFavourite>("IMG_1-edited.jpg");
  EXPECT_EQ(marks("IMG_1-edited.jpg") + ' ' + marks("IMG_1.jpg"), "0@0 0@0");
  EXPECT_EQ(count_of(View::favourites), 0U);
}

TEST_F(Lookalikes, AReissueInTheFolderOfASongKeepsItsMarksButNoLink) {
  choose(song("First/1.mp3", 1977));
  exchange("First/1.mp3", song("First/01.flac", 2004));
  EXPECT_EQ(entries() + marks("First/01.flac"), "01.flac0@0*");
  EXPECT_EQ(linked_entries(), 0U);
}

TEST_F(Lookalikes, ASongOfAnotherYearInheritsNothingElsewhereOrUnderAnotherNumber) {
  choose(song("First/1.mp3", 1977));
  exchange("First/1.mp3", song("Again/1.flac", 2004));
  add(song("First/9.flac", 2004, 9));
  EXPECT_EQ(entries(), "1.mp3?");
}

TEST_F(Lookalikes, ATvResumesInItsOwnVersionOfTheCutThatWasBegun) {
  for (const auto* path : {"4K/Fox (2015).mkv", "HD/Fox (2015).mkv"}) {
    add(path);
  }
  add("Long/Fox (2015) - Final Cut.mkv", 90);
  leave_at("4K/Fox (2015).mkv", 20);
  caller.scope = LibraryScope({{testing::media_root, "HD"}});
  EXPECT_EQ(marks("HD/Fox (2015).mkv"), "0@20");
  EXPECT_EQ(count_of(View::resume), 1U);
  caller.scope = LibraryScope({{testing::media_root, "Long"}});
  EXPECT_EQ(marks("Long/Fox (2015) - Final Cut.mkv"), "0@0");
}

TEST_F(Lookalikes, AnUnwatchedSeriesBeginsAnewAlthoughAWatchedEpisodeWasDeleted) {
  for (const std::string series : {"TV/Quay/", "TV/Pier/"}) {
    for (const auto* name : {"S01E01.mkv", "S01E02.mkv", "S01E03.mkv"}) {
      add(series + name);
    }
    mark<SetWatched>(series + "S01E01.mkv");
    mark<SetWatched>(series + "S01E02.mkv");
    remove(series + "S01E02.mkv");
  }
  const auto quay = shown("TV/Quay/S01E01.mkv").context.film.series;
  change({SetUnwatched{quay}});
  EXPECT_EQ(up_next_in(quay), "Episode 1");
  const auto next = listed(view_id(View::next_up));
  ASSERT_EQ(next.size(), 1U);
  EXPECT_EQ(next.front().id, testing::id_at("TV/Pier/S01E03.mkv"));
}

TEST_F(Lookalikes, SeasonFoldersOfTwoSeriesShareNoCardButVersionsInOneDo) {
  for (const auto* path :
       {"Quay/Season 1/S01E01.mkv", "Quay/Season 1/S01E01.mp4", "Pier/Season 1/S01E01.mkv"}) {
    add(path);
  }
  become_child();
  caller.scope = LibraryScope(
      {{testing::media_root, "Quay/Season 1"}, {testing::media_root, "Pier/Season 1"}});
  mark<SetWatched>("Quay/Season 1/S01E01.mkv");
  EXPECT_EQ(count_of(View::episodes), 2U);
  EXPECT_EQ(marks("Quay/Season 1/S01E01.mp4") + ' ' + marks("Pier/Season 1/S01E01.mkv"), "1@0 0@0");
}

TEST_F(Lookalikes, OnlyAPositionBeyondTheEndOfAShorterCutMoves) {
  for (const auto& [film, stop, expected] :
       {std::tuple(std::string("Fox (2015)"), 50U, "0@35"), {"Up (2009)", 20U, "0@20"}}) {
    add(film + " - Final Cut.mkv");
    leave_at(film + " - Final Cut.mkv", stop);
    exchange(film + " - Final Cut.mkv", video(film + ".mkv", 45));
    EXPECT_EQ(marks(film + ".mkv"), expected);
  }
}

}  // namespace
}  // namespace hearth::home
