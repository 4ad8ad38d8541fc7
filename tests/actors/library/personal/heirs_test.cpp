// Personal data while films, episodes and books are replaced by other releases.

#include "tests/actors/library/personal/heirs_fixture.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::home {
namespace {

TEST_F(HeirsTest, AnotherReleaseTakesOverWhetherItComesFirstOrLast) {
  const std::vector<std::vector<std::string>> works{
      {"Films/Fox (2015)/Fox (2015) - 1080p.mkv", "4K/Fox (2015)/Fox (2015) - 2160p.mkv",
       "Fox.2015.720p.WEB-ABC/Fox.2015.720p.WEB-ABC.mkv"},
      {"TV/Quay (2019)/Season 1/Quay.S01E01.720p.HDTV.mkv",
       "TV/Quay (2019)/Season 1/Quay.S01E01.Pilot.1080p.WEB-DL.mkv",
       "TV/Quay (2019)/Season 01/Quay (2019) - S01E01 - Tide [WEBDL-1080p][h264]-XYZ.mkv"}};
  for (const auto& files : works) {
    add(files[0]);
    mark<AddFavourite>(files[0]);
    mark<CountPlay>(files[0]);
    leave_at(files[0], 5);
    make_playlist({files[0]});
    add(files[1], 70);
    remove(files[0]);
    EXPECT_EQ(marks(files[1]), "1@5*");
    remove(files[1]);
    restart();
    add(files[2]);
    EXPECT_EQ(marks(files[2]), "1@5*");
    EXPECT_EQ(entries(), split_path(files[2]).second);
  }
}

TEST_F(HeirsTest, APlayOfSeveralVersionsCountsOnceAndAnEntryKeepsItsCut) {
  add("Up (2009).mkv");
  add("Up (2009) - Final Cut.mkv");
  mark<CountPlay>("Up (2009).mkv");
  make_playlist({"Up (2009) - Final Cut.mkv"});
  add("Up (2009) - Final Cut.mp4");
  remove("Up (2009) - Final Cut.mkv");
  remove("Up (2009).mkv");
  EXPECT_EQ(entries() + marks("Up (2009) - Final Cut.mp4"), "Up (2009) - Final Cut.mp41@0");
}

TEST_F(HeirsTest, AnotherYearEpisodeOrSeriesInheritsNothing) {
  const std::vector<std::string> gone{"Up (2009).mkv", "TV/Office (2005)/Office S01E01.mkv"};
  for (const auto& path : gone) {
    add(path);
  }
  make_playlist(gone);
  for (const auto& path : gone) {
    remove(path);
  }
  for (const auto* path : {"Up (1976).mkv", "TV/Office/Office S01E01.mkv",
                           "TV/Office (2005)/Office S01E02.mkv", "Up (2009)-trailer.mkv"}) {
    add(path);
  }
  EXPECT_EQ(entries(), "Up (2009).mkv?|Office S01E01.mkv?");
}

TEST_F(HeirsTest, AnEpisodeThatWasDescribedWithoutItsSeriesIsFoundByItsPath) {
  auto old = video("TV/Quay (2019)/Quay.S01E01.720p.mkv");
  old.series = {};
  old.item.details.film.keys.is_complete = false;
  add(old);
  mark<SetWatched>(old.path);
  remove(old.path);
  add("TV/Quay/Quay.S01E01.mkv");
  auto better = video("TV/Quay (2019)/Quay.S01E01.Tide.1080p.mkv");
  better.series.title = "Slate Quay";  // As its NFO file says.
  add(better);
  EXPECT_EQ(marks("TV/Quay/Quay.S01E01.mkv") + ' ' + marks(better.path), "0@0 1@0");
}

TEST_F(HeirsTest, ADoubleEpisodeIsDividedAmongEpisodesThatComeOneByOne) {
  add("TV/Sea/S01E01-E02.mkv", 120);
  mark<AddFavourite>("TV/Sea/S01E01-E02.mkv");
  leave_at("TV/Sea/S01E01-E02.mkv", 70);
  make_playlist({"TV/Sea/S01E01-E02.mkv"});
  remove("TV/Sea/S01E01-E02.mkv");
  add("TV/Sea/S01E01.mkv");
  EXPECT_EQ(entries(), "S01E01.mkv|S01E01-E02.mkv?");
  restart();
  add("TV/Sea/S01E02.mkv");
  EXPECT_EQ(entries(), "S01E01.mkv|S01E02.mkv");
  EXPECT_EQ(marks("TV/Sea/S01E01.mkv") + ' ' + marks("TV/Sea/S01E02.mkv"), "1@0* 0@10*");
}

TEST_F(HeirsTest, MergedEpisodesAreWatchedOnlyAsFarAsTheyWere) {
  const std::vector<std::string> singles{"TV/Sea/S01E01.mkv", "TV/Sea/S01E02.mkv",
                                         "TV/Sea/S01E03.mkv", "TV/Sea/S01E04.mkv"};
  for (const auto& path : singles) {
    add(path);
  }
  make_playlist(singles);
  change({SetWatched{playlist}});
  mark<SetUnwatched>(singles[3]);
  add("TV/Sea/S01E01-E02.mkv", 120);
  add("TV/Sea/S01E03-E04.mkv", 120);
  for (const auto at : {0U, 1U, 3U, 2U}) {
    remove(singles[at]);
  }
  EXPECT_EQ(entries(), "S01E01-E02.mkv|S01E03-E04.mkv");
  EXPECT_EQ(marks("TV/Sea/S01E01-E02.mkv") + ' ' + marks("TV/Sea/S01E03-E04.mkv"), "1@0 0@60");
}

TEST_F(HeirsTest, PartsPassToAWholeFilmButNotToEachOther) {
  add("Day (2004) cd1.avi", 50);
  add("Day (2004) cd2.avi", 40);
  make_playlist({"Day (2004) cd1.avi", "Day (2004) cd2.avi"});
  leave_at("Day (2004) cd2.avi", 7);
  remove("Day (2004) cd2.avi");
  EXPECT_EQ(entries(), "Day (2004) cd1.avi|Day (2004) cd2.avi?");
  remove("Day (2004) cd1.avi");
  add("Day (2004).mkv", 90);
  EXPECT_EQ(entries() + marks("Day (2004).mkv"), "Day (2004).mkv0@57");
}

TEST_F(HeirsTest, ABookKeepsItsPlaceWhenItIsSplitAndMergedAgain) {
  auto whole = chapter("Tale.m4b", 0, 90);
  whole.item.details.chapters = {{0, "One"}, {20 * minute_ms, "Two"}};
  add(whole);
  leave_at(whole.path, 25);
  make_playlist({whole.path});
  remove(whole.path);
  add(chapter("1.mp3", 1, 20));
  add(chapter("2.mp3", 2, 70));
  EXPECT_EQ(entries() + marks("1.mp3") + marks("2.mp3"), "1.mp3|2.mp30@00@5");
  add(whole);
  remove("1.mp3");
  remove("2.mp3");
  EXPECT_EQ(entries() + marks(whole.path), "Tale.m4b0@25");
}

TEST_F(HeirsTest, AChildInheritsOnlyAVersionInTheirFolders) {
  add("Kids/Fox (2015) - 720p.mkv");
  become_child();
  mark<AddFavourite>("Kids/Fox (2015) - 720p.mkv");
  make_playlist({"Kids/Fox (2015) - 720p.mkv"});
  add("Films/Fox (2015) - 2160p.mkv");
  remove("Kids/Fox (2015) - 720p.mkv");
  EXPECT_EQ(entries(), "Fox (2015) - 720p.mkv?");
  add("Kids/Fox (2015) - 1080p.mkv");
  add("Kids/Fox (2015).mp4");
  auto moved = video("Films/Fox (2015) - 1080p.mkv");
  moved.item.id = testing::id_at("Kids/Fox (2015) - 1080p.mkv");
  add(moved);
  EXPECT_EQ(entries() + marks("Kids/Fox (2015).mp4"), "Fox (2015).mp40@0*");
}

TEST_F(HeirsTest, AnEntryOfTheFamilyStandsForTheVersionThatTheReaderSees) {
  const std::vector<std::string> listed{"Films/Fox (2015) - 2160p.mkv", "Films/Up (2009).mkv",
                                        "TV/Quay (2019)/Quay.S01E01.1080p.mkv"};
  for (const auto& path : listed) {
    add(path);
  }
  add("Kids/Fox (2015) - 720p.mkv");
  add("Kids/Quay (2019)/Season 1/Quay.S01E01.mkv");
  make_playlist(listed);
  become_child();
  EXPECT_EQ(entries(), "Fox (2015) - 720p.mkv|Quay.S01E01.mkv");
}

struct FilePair {
  std::string first;
  std::string second;
  std::uint64_t first_minutes = 60;
  friend std::ostream& operator<<(std::ostream& to, const FilePair& pair) {
    return to << pair.first;
  }
};

class OneWorkTest : public HeirsTest, public ::testing::WithParamInterface<FilePair> {};
class TwoWorksTest : public OneWorkTest {};

TEST_P(OneWorkTest, IsOneCardAndKeepsItsMarks) {
  const auto& [first, second, minutes] = GetParam();
  EXPECT_EQ(replace(video(first, minutes), video(second)), "1 1@0");
}

TEST_P(TwoWorksTest, AreTwoCardsAndInheritNothing) {
  const auto& [first, second, minutes] = GetParam();
  EXPECT_EQ(replace(video(first, minutes), video(second)), "2 0@0");
}

const std::vector<FilePair> pairs_of_one_work{
    {"Fox (2014) {tmdb-101}/Fox (2014) WEBDL-720p.mkv",
     "Fox (2015) {tmdb-101}/Fox (2015) Bluray-1080p.mkv"},
    {"Films/Fox (2015) [imdbid-tt0101].mkv", "Films/Der Fuchs (2015) {imdb-tt0101}.mkv", 90},
    {"Films/Fox (2015) {tmdb-101}.mkv", "4K/Fox (2015).mkv"},
    {"Salt & Stone (2015).mkv", "Salt.and.Stone.2015.1080p.BluRay.mkv"},
    {"Fox.2015.LIMITED.German.DL.1080p.BluRay.x264-ABC.mkv", "Fox (2015) [720p] [YTS.MX].mp4"},
    {"Fox (2015) (1080p BluRay x265 10bit Tigole).mkv", "Fox (2015) - DVD - Copy.mkv"},
    {"Fox.2015.2160p.UHD.BluRay.REMUX.DV.HDR10Plus.HEVC.TrueHD.7.1.Atmos-Grp.mkv",
     "fox.2015.1080p.amzn.web-dl.ddp5.1.h.264-abc[site].mkv"},
    {"Fox.2015.720p.BluRay.x264.Ganool.mkv", "Fox.2015.1080p.BluRay.DTS-HD.MA.5.1.x264-ABC.mkv"},
    {"Fox (2015) 1080p BrRip x264 - YIFY.mp4",
     "Fox 2015 720p WEB Dual Audio Hindi English ESub.mkv"},
    {"Fox.2015.1080p.BluRay.Directors.Cut.x264-ABC.mkv", "Fox (2015).mkv", 100},
    {"Rally.2023.1080p.WEB.Italy.Race.mkv", "Rally.2023.Italy.Race.720p.HDTV.x264-ABC.mkv"},
    {"Fox.2015.Directors.Cut.1080p.mkv", "Fox (2015).mkv", 100},
    {"Fox (2015) {edition-For Grandma}.mkv", "Fox (2015).mkv", 30},
    {"Fox (2015)/Fox (2015) - For the car.mkv", "Fox (2015)/Fox (2015) - Cinema.mkv"},
    {"Rally.2023.Round01.Sweden.720p.mkv", "Sport/Rally.2023.Round01.Sweden.1080p.WEB.mkv"},
    {"Iron Kite/Season 1/[Grp] Iron Kite - 01 [720p].mkv",
     "Iron Kite/Season 1/Iron Kite - S01E01 [1080p].mkv"},
    {"Harbour Watch Special Unit/Season 1/Harbour.Watch.SU.S01E01.720p.HDTV.mkv",
     "Harbour Watch Special Unit/Season 1/Harbour.Watch.Special.Unit.S01E01.1080p.mkv"},
    {"TV/Late Talk/Late Talk - 2024-03-05 - TBA HDTV-720p.mkv",
     "TV/Late Talk/Late Talk - 2024-03-05 - Ann Archer WEBDL-1080p.mkv"},
    {"TV/Quay {tvdb-11}/S01E01.mkv", "Shows/The Quay (2019) {tvdb-11}/S01E01.mkv"},
    {"TV/Quay/Quay - S01E01.mkv", "TV/Quay/Quay - S01E01 - Tide WEBDL-1080p.mkv", 84},
    {"TV/Quay/Quay - S01E01 - Tide.mkv", "TV/Quay/Quay.S01E01.Tide.720p.mkv", 84},
    {"TV/Quay/Quay.S01E00.720p.mkv", "TV/Quay/Quay.S01E00.Pilot.1080p.mkv"}};
INSTANTIATE_TEST_SUITE_P(Names, OneWorkTest, ::testing::ValuesIn(pairs_of_one_work));

const std::vector<FilePair> pairs_of_two_works{
    {"Kids/Leo (2023) {tmdb-101}/Leo (2023).mkv", "Films/Leo (2023) {tmdb-202}/Leo (2023).mkv"},
    {"Kids/Leo (2023)/Leo (2023).mkv", "Films/Leo (2023)/Leo (2023).mkv", 100},
    {"Anime/Quay {tvdb-11}/Season 1/S01E01.mkv", "TV/Quay {tvdb-22}/Season 1/S01E01.mkv"},
    {"Anime/Quay/Quay - S01E01.mkv", "TV/Quay/Quay - S01E01.mkv", 24},
    {"Anime/Quay/Quay - S01E01 - Tide.mkv", "TV/Quay/Quay - S01E01 - Dawn.mkv"},
    {"Anime/Quay/Quay - S01E01.mkv", "TV/Quay/Quay - S01E01 - Tide.mkv", 84},
    {"TV/Quay/Season 1/Quay - S01E01 - Low Tide.mkv",
     "TV/Quay/Season 1/Quay - S01E01 - Kite Day.mkv"},
    {"TV/Quay {tvdb-11}/S01E01 - Low Tide.mkv", "TV/Quay {tvdb-11}/S01E01 - Kite Day.mkv"},
    {"Videos/Wedding (2019) - Ceremony.mkv", "Videos/Wedding (2019) - Party.mkv"},
    {"Videos/Wedding (2019) 4K Drone.mkv", "Videos/Wedding (2019).mkv"},
    {"Videos/Wedding (2019) (1).mkv", "Videos/Wedding (2019) (2).mkv"},
    {"Videos/Wedding (2019)/Ceremony.mkv", "Private/Wedding (2019)/Hotel.mkv"},
    {"Wedding (2019) - Ceremony/video.mkv", "Wedding (2019) - Hotel/video.mkv"},
    {"Fox (2015)/Fox (2015) - Making of.mkv", "Fox (2015)/Fox (2015).mkv", 10},
    {"Sport/Rally.2023.Round01.Sweden.1080p.WEB.mkv",
     "Sport/Rally.2023.Round02.Mexico.1080p.WEB.mkv"},
    {"Rally (2023)/Rally.2023.Round01.1080p.mkv", "Rally (2023)/Rally.2023.Round02.1080p.mkv"},
    {"Rally.2023.1080p.WEB.Italy.Race.mkv", "Rally.2023.1080p.WEB.Spain.Race.mkv"},
    {"Rally.2023.1080p.WEB.Italy.Race.mkv", "Rally.2023.1080p.WEB.mkv"},
    {"Rally 2023 1080p WEB Italy.mkv", "Rally 2023 1080p WEB Spain.mkv"},
    {"rally.2023.1080p.web.italy.x264-abc.mkv", "rally.2023.1080p.web.spain.x264-abc.mkv"},
    {"Rally.2023.1080p.WEB.Italian.Race.mkv", "Rally.2023.1080p.WEB.Spanish.Race.mkv"},
    {"Rally.2023.Italy.1080p.WEB.FP1.mkv", "Rally.2023.Italy.1080p.WEB.FP2.mkv"},
    {"Rally (2023) [1080p] (Day 1).mkv", "Rally (2023) [1080p] (Day 2).mkv"},
    {"Rally (2023)/Rally.2023.1080p.Italy.mkv", "Rally (2023)/Rally.2023.1080p.Spain.mkv", 57},
    {"Rally.2023.05.14.1080p.WEB.Race.mkv", "Rally.2023.05.14.1080p.WEB.Qualifying.mkv"},
    {"F1.2023.Italian.Grand.Prix.1080p.mkv", "F1.2023.Spanish.Grand.Prix.1080p.mkv"},
    {"TV/News/News - 2024-03-05 - Morning Edition.mkv",
     "TV/News/News - 2024-03-05 - Evening Edition.mkv"}};
INSTANTIATE_TEST_SUITE_P(Names, TwoWorksTest, ::testing::ValuesIn(pairs_of_two_works));

TEST_F(HeirsTest, ANeighbouringYearInheritsOnlyInTheFilmsFolderAndWithItsLength) {
  const auto replaced = [this](const std::string& title, const std::string& folder,
                               const std::string& year, std::uint64_t minutes) {
    const auto outcome = replace(video(folder + '/' + title + ".2014.720p.WEB-DL.mkv"),
                                 video(folder + '/' + title + '.' + year + ".1080p.mkv", minutes));
    return outcome.substr(outcome.find(' ') + 1);
  };
  EXPECT_EQ(replaced("Fox", "Fox (2015)", "2015", 61), "1@0");
  EXPECT_EQ(replaced("Owl", "Owl (2014)", "2015", 60), "1@0");
  EXPECT_EQ(replaced("Elk", "Elk (2015)", "2015", 63), "0@0");
  EXPECT_EQ(replaced("Bee", "Bee (2014)", "2016", 60), "0@0");
  EXPECT_EQ(replaced("Rally", "Rally", "2015", 60), "0@0");
}

TEST_F(HeirsTest, AFileThatFitsTwoNamesakesIsNeither) {
  add("Kids/Leo (2023) {tmdb-101}.mkv");
  add("Films/Leo (2023) {tmdb-202}.mkv");
  EXPECT_EQ(replace(video("Leo (2023).mkv"), video("Kids/Leo (2023) {tmdb-101}.mkv")), "3 0@0");
}

TEST_F(HeirsTest, AnEpisodeInTheTitleOfAFilmMakesNoSeries) {
  EXPECT_EQ(video("Movies/Comet Road/Comet Road Episode 2.mkv").item.details.film.role,
            VideoRole::film);
  EXPECT_EQ(video("Comet Road/Comet Road Episode 2.mkv").item.details.film.role,
            VideoRole::episode);
}

TEST_F(HeirsTest, EpisodeZeroComesFirstAndOneWithoutANumberLast) {
  for (const auto* path : {"TV/Sea/Aside.mkv", "TV/Sea/S01E01.mkv", "TV/Sea/S01E00.mkv"}) {
    add(path);
  }
  playlist = view_id(View::episodes);
  EXPECT_EQ(entries(), "S01E00.mkv|S01E01.mkv|Aside.mkv");
}

TEST_F(HeirsTest, AFileReturnsThroughAChainOfHeirsWithWhatWasAddedMeanwhile) {
  const std::vector<std::string> files{"A/Up (2009).mkv", "B/Up (2009).mp4", "C/Up (2009).avi"};
  add(files[0]);
  mark<AddFavourite>(files[0]);
  make_playlist({files[0]});
  for (const auto at : {1U, 2U}) {
    remove(files[at - 1]);
    add(files[at]);
    mark<CountPlay>(files[0]);
  }
  mark<RemoveFavourite>(files[2]);
  restart();
  add(files[0]);
  EXPECT_EQ(entries() + marks(files[0]), "Up (2009).mkv2@0");
}

TEST_F(HeirsTest, ALatePositionInADoubleEpisodeReachesItsHalvesAndReturnsWithIt) {
  const std::string both = "TV/Sea/S01E01-E02.mkv";
  add(both, 120);
  make_playlist({both});
  add("TV/Sea/S01E01.mkv");
  add("TV/Sea/S01E02.mkv");
  remove(both);
  leave_at(both, 70);
  EXPECT_EQ(marks("TV/Sea/S01E01.mkv") + ' ' + marks("TV/Sea/S01E02.mkv"), "1@0 0@10");
  add(both, 120);
  EXPECT_EQ(entries() + marks(both), "S01E01-E02.mkv0@70");
}

TEST_F(HeirsTest, ALateChangeGivesWayToOneThatTheFormerFileGotSince) {
  add("Up (2009).mkv");
  caller.now += Millis(1000);
  mark<AddFavourite>("Up (2009).mkv");
  remove("Up (2009).mkv");
  add("Up (2009).mp4");
  change({.command = RemoveFavourite{testing::id_at("Up (2009).mkv")}, .made_at_ms = 5});
  EXPECT_EQ(marks("Up (2009).mp4"), "0@0*");
}

}  // namespace
}  // namespace hearth::home
