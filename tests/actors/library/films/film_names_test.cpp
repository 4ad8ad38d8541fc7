#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/video_roles.hpp"

#include <gtest/gtest.h>

#include <array>
#include <ctime>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>

namespace hearth::home {
namespace {

using NameCases = std::initializer_list<std::pair<const char*, const char*>>;

/// The role, for an episode its series and numbers, the title, the year and the edition.
std::string identified(VideoEvidence evidence, Item video = {}) {
  constexpr std::array roles{"none", "film", "episode", "extra", "clip"};
  const auto year = [](std::uint32_t number) {
    return number == 0 ? "" : " (" + std::to_string(number) + ")";
  };
  evidence.folder = evidence.folder.empty() ? "/srv/media" : evidence.folder;
  const auto folder = identify_video(evidence, video);
  const auto& facts = video.details.film;
  std::string text = roles.at(static_cast<std::size_t>(facts.role));
  if (facts.role == VideoRole::episode) {
    text += " " + (folder.title.empty() ? facts.series + year(facts.series_year)
                                        : folder.title + year(folder.year));
    text += " " + std::to_string(facts.season) + "/" + std::to_string(facts.episode);
    text += facts.last_episode == 0 ? "" : "-" + std::to_string(facts.last_episode);
  }
  return text + ": " + video.title + year(video.details.year) +
         (facts.edition.empty() ? "" : " [" + facts.edition + "]");
}

void expect_identified(NameCases cases, bool is_alone = false) {
  for (const auto& [path, expected] : cases) {
    EXPECT_EQ(identified({.path = path, .is_alone = is_alone}), expected) << path;
  }
}

TEST(FilmNames, KeepTheDotsOfInitials) {
  expect_identified({
      {"S.W.I.M. (2003).mkv", "film: S.W.I.M. (2003)"},
      {"S.W.I.M.2003.1080p.BluRay.mkv", "film: S.W.I.M. (2003)"},
      {"L.A.Nights.1997.720p.mkv", "film: L.A. Nights (1997)"},
      {"L.A. Nights (1997).mkv", "film: L.A. Nights (1997)"},
      {"Was.I.a.Fool.2001.720p.mkv", "film: Was I a Fool (2001)"},
      {"Plan.B.2009.720p.mkv", "film: Plan B (2009)"},
      {"S.W.A.P. (2017)/S.W.A.P.S01E02.mkv", "episode S.W.A.P. (2017) 1/2: Episode 2"},
  });
}

TEST(FilmNames, GiveACleanTitleAndAYear) {
  expect_identified({
      {"Red.Desert.2021.1080p.BluRay.x264.AC3-GRP.mkv", "film: Red Desert (2021)"},
      {"Red Desert (2021).mkv", "film: Red Desert (2021)"},
      {"Red_Desert_[2021]_DVDRip.avi", "film: Red Desert (2021)"},
      {"Red.Desert.2021.mkv", "film: Red Desert (2021)"},
      {"Red Desert 2021 German 720p.mkv", "film: Red Desert (2021)"},
      {"Red.Desert.DVDRip.XviD-GRP.avi", "film: Red Desert"},
      {"[site] Red Desert (2021) [imdbid-tt0000001].mkv", "film: Red Desert (2021)"},
      {"Red Desert (2021) {edition-Final Cut}.mkv", "film: Red Desert (2021) [Final Cut]"},
      {"Red Desert (2021) - 2160p.mkv", "film: Red Desert (2021) [2160p]"},
      {"Red.Desert.2021.Extended.1080p.mkv", "film: Red Desert (2021) [Extended]"},
      {"Red Desert (2021) - cd2.avi", "film: Red Desert, part 2 (2021)"},
      {"Red Desert CD1.avi", "film: Red Desert, part 1"},
      {"Red Desert Part 2 (2023).mkv", "film: Red Desert Part 2 (2023)"},
      {"2001.A.Space.Odyssey.1968.1080p.mkv", "film: 2001 A Space Odyssey (1968)"},
      {"1917.2019.2160p.mkv", "film: 1917 (2019)"},
      {"2012 (2009).mkv", "film: 2012 (2009)"},
      {"Blade.Runner.2049.2017.720p.mkv", "film: Blade Runner 2049 (2017)"},
      {"Blade.Runner.2049.720p.mkv", "film: Blade Runner 2049"},
      {"Summer 1993.mkv", "film: Summer 1993"},
      {"[REC] (2007).mkv", "film: [REC] (2007)"},
      {"(500) Days of Summer (2009).mkv", "film: (500) Days of Summer (2009)"},
      {"Monsters, Inc. (2001).mkv", "film: Monsters, Inc. (2001)"},
      {"Charlotte's Web (2006).mkv", "film: Charlotte's Web (2006)"},
      {"10x10 (2018).mkv", "film: 10x10 (2018)"},
      {"Signal 100 (2019).mkv", "film: Signal 100 (2019)"},
      {"Star Wars Episode 1.mkv", "film: Star Wars Episode 1"},
      {"Am\xE9lie (2001).avi", "film: Amélie (2001)"},
      {"old_tape.mkv", "film: old_tape"},
  });
}

TEST(FilmNames, TheWordsOfAReleaseMayStandBeforeTheYearOrInBrackets) {
  expect_identified({
      {"Long.Winter.EXTENDED.2013.1080p.BluRay-ABC.mkv", "film: Long Winter (2013) [EXTENDED]"},
      {"Long Winter Director's Cut (2013).mkv", "film: Long Winter (2013) [Director's Cut]"},
      {"Long.Winter.The.Final.Cut.2013.720p.mkv", "film: Long Winter (2013) [Final Cut]"},
      {"Long.Winter.UNRATED.DVDRip.avi", "film: Long Winter [UNRATED]"},
      {"Long.Winter.LIMITED.2013.720p.mkv", "film: Long Winter (2013)"},
      {"Long.Winter.REPACK.2013.720p.mkv", "film: Long Winter (2013)"},
      {"The.Final.Cut.2004.1080p.mkv", "film: The Final Cut (2004)"},
      {"The.Darjeeling.Limited.2007.1080p.mkv", "film: The Darjeeling Limited (2007)"},
      {"Piranha.3D.2010.1080p.mkv", "film: Piranha 3D (2010)"},
      {"Monsters, Inc. (2001) 1080p.mkv", "film: Monsters, Inc. (2001)"},
      {"[Grp] Paper Crown [BD 1080p FLAC] [CD298D48].mkv", "film: Paper Crown"},
      {"[Grp] Paper Crown (BD 1080p).mkv", "film: Paper Crown"},
      {"[Grp] Paper Crown [BD][1080p].mkv", "film: Paper Crown"},
      {"[Grp] Paper Crown [CD298D48].mkv", "film: Paper Crown"},
      {"Show/Show S01E02 Fog (BD 1080p).mkv", "episode Show 1/2: Fog"},
  });
}

TEST(FilmNames, TheYearMayComeFirst) {
  expect_identified({{"Movies/Fossil Park/1993- Fossil Park.mkv", "film: Fossil Park (1993)"},
                     {"Movies/(1993) Fossil Park 1080p.mkv", "film: Fossil Park (1993)"},
                     {"Movies/1993 - Fossil Park/movie.mkv", "film: Fossil Park (1993)"},
                     {"Movies/2012 - Doomsday (2008).mkv", "film: 2012 - Doomsday (2008)"},
                     {"Movies/2001 - A Space Odyssey.mkv", "film: 2001 - A Space Odyssey"},
                     {"Movies/1917 - Extended.mkv", "film: 1917 [Extended]"},
                     {"Home Videos/2019 - Holiday.mp4", "clip: 2019 - Holiday"}},
                    true);
}

TEST(FilmNames, AFilmAloneInItsFolderTakesTheFoldersName) {
  expect_identified({{"Red Desert (2021)/grp-rd-1080p.mkv", "film: Red Desert (2021)"},
                     {"Red.Desert.2021.720p-GRP/CD2/rd-cd2.avi", "film: Red Desert, part 2 (2021)"},
                     {"Red Desert/VIDEO_TS/VTS_01_2.VOB", "film: Red Desert, part 2"},
                     {"Westerns/Red Desert.mkv", "film: Red Desert"}},
                    true);
  expect_identified({{"Trilogy (1999)/Second.mkv", "film: Second"}});
  EXPECT_TRUE(holds_one_film("Up", {"Up (2009) - 1080p.mkv", "Up (2009) - 4K.mkv", "sample.mkv"}));
  EXPECT_TRUE(holds_one_film("Up", {"Up-cd1.avi", "Up-cd2.avi", "Up-trailer.mp4"}));
  EXPECT_FALSE(holds_one_film("Films", {"Up.mkv", "Down.mkv"}));
  EXPECT_FALSE(holds_one_film("Season 1", {"Pilot.mkv"}));
  EXPECT_FALSE(holds_one_film("Show", {"Show S01E01.mkv"}));
}

TEST(FilmNames, EpisodesAreKnownByTheirNumbersOrTheirFolders) {
  expect_identified({
      {"Harbour Lights (2020)/Season 01/Harbour Lights (2020) - S01E01 - Pilot.mkv",
       "episode Harbour Lights (2020) 1/1: Pilot"},
      {"Harbour Lights (2020)/Staffel 2/hl-s02e03.mkv",
       "episode Harbour Lights (2020) 2/3: Episode 3"},
      {"Harbour Lights (2020)/Harbour.Lights.S01E02.The.Storm.720p.WEB-DL-GRP.mkv",
       "episode Harbour Lights (2020) 1/2: The Storm"},
      {"Harbour.Lights.2020.S01E02.PROPER.720p.mkv",
       "episode Harbour Lights (2020) 1/2: Episode 2"},
      {"Downloads/Harbour.Lights.S03.1080p-GRP/hl.s03e04.mkv",
       "episode Harbour Lights 3/4: Episode 4"},
      {"TV/Season 1/Harbour Lights 1x05 Fog.avi", "episode Harbour Lights 1/5: Fog"},
      {"Show/Show S01E01-E02.mkv", "episode Show 1/1-2: Episode 1"},
      {"Show/Show.s01e03e04.Twins.mkv", "episode Show 1/3-4: Twins"},
      {"Show/Show S01E05-1080p.mkv", "episode Show 1/5: Episode 5"},
      {"Show/Show S02E03 Part 2.mkv", "episode Show 2/3: Episode 3, part 2"},
      {"Show/Show Season 2 Episode 10.mkv", "episode Show 2/10: Episode 10"},
      {"Show/Episode 7.mkv", "episode Show 1/7: Episode 7"},
      {"Show/Season 2/03 - Low Tide.mkv", "episode Show 2/3: Low Tide"},
      {"Show/S2/Show 204.mkv", "episode Show 2/4: Episode 4"},
      {"Show/Season 2/E05.mkv", "episode Show 2/5: Episode 5"},
      {"Show/Season 2/Low Tide.mkv", "episode Show 2/0: Low Tide"},
      {"Show/Season 2020/Show 2020-01-31.mkv", "episode Show 2020/0: 2020-01-31"},
      {"Show/Season 00/Reunion.mkv", "episode Show 0/0: Reunion"},
      {"Show/Specials/Show S00E02.mkv", "episode Show 0/2: Episode 2"},
      {"TV Shows/Show/01 - Pilot.mkv", "episode Show 1/1: Pilot"},
      {"[Group] Show - 12 [1080p][ABCD1234].mkv", "episode Show 1/12: Episode 12"},
      {"24/Season 1/24 - S01E02.mkv", "episode 24 1/2: Episode 2"},
      {"24/Season 1/24.102.hdtv.mkv", "episode 24 1/2: Episode 2"},
      {"24/Season 1/24.mkv", "episode 24 1/24: Episode 24"},
      {"Show/Season 10/show.1002.mkv", "episode Show 10/2: Episode 2"},
      {"Show/Show.2020.03.04.720p.mkv", "episode Show 2020/0: 2020-03-04"},
      {"TV/Show/Show 2020-03-04.mkv", "episode Show 2020/0: 2020-03-04"},
      {"1923/1923.S01E02.mkv", "episode 1923 1/2: Episode 2"},
      {"Extras/Season 1/Extras S01E01.mkv", "episode Extras 1/1: Episode 1"},
      {"Specials/Comedy night.mkv", "film: Comedy night"},
      {"Open Season 2 (2008)/Open Season 2 (2008).mkv", "film: Open Season 2 (2008)"},
  });
  expect_identified({{"Show.S01E02.720p-GRP/a8f3c1.mkv", "episode Show 1/2: Episode 2"}}, true);
  EXPECT_EQ(identified({.folder = "/mnt/Show (2020)", .path = "Season 1/S01E01.mkv"}),
            "episode Show (2020) 1/1: Episode 1");
}

TEST(FilmNames, AllInTheFolderOfASeriesIsItsEpisodes) {
  expect_identified({
      {"TV/Mill Lane/Season 3/Mill Lane - S03E03 - The Trailer.mkv",
       "episode Mill Lane 3/3: The Trailer"},
      {"TV/Mill Lane/Mill.Lane.S03E04.The.Sample.mkv", "episode Mill Lane 3/4: The Sample"},
      {"TV/Mill Lane/Season 3/05 - Deleted.mkv", "episode Mill Lane 3/5: Deleted"},
      {"TV/Mill Lane/Mill Lane S03E03-trailer.mkv", "extra: Mill Lane S03E03 – Trailer"},
      {"TV/Mill Lane/Mill.Lane.S03E03.720p.Sample.mkv", "extra: Mill Lane S03E03 – Sample"},
      {"TV/Mill Lane/Interviews/Cast.mkv", "extra: Cast"},
      {"TV/Tin Roof/Tin.Roof.US.S01E03.720p.mkv", "episode Tin Roof 1/3: Episode 3"},
      {"TV/Tin Roof/Tin.Roof.US.S02.720p/tr.s02e01.mkv", "episode Tin Roof 2/1: Episode 1"},
      {"TV/Tin Roof/Season 2/Pack/03.mkv", "episode Tin Roof 2/3: Episode 3"},
      {"TV/Kids/Tin Roof/Season 1/01.mkv", "episode Tin Roof 1/1: Episode 1"},
      {"TV/Harbour.Lights.S01E08.AMZN.WEB-DL.mkv", "episode Harbour Lights 1/8: Episode 8"},
      {"Anime/Paper Fox/[Grp] Paper Fox S2 - 03 (1080p).mkv", "episode Paper Fox 2/3: Episode 3"},
      {"Anime/Paper Fox/Paper Fox 2nd Season - 04v2.mkv", "episode Paper Fox 2/4: Episode 4"},
      {"Anime/Paper Fox (2011)/Paper Fox (2011) - 08 - Rain.mkv",
       "episode Paper Fox (2011) 1/8: Rain"},
      {"Anime/Paper Fox/Paper Fox - 1001.mkv", "episode Paper Fox 1/1001: Episode 1001"},
      {"Anime/Paper Fox/[Grp] Paper Fox [05][1080p].mkv", "episode Paper Fox 1/5: Episode 5"},
      {"Anime/Paper Fox/Paper Fox 第12話.mkv", "episode Paper Fox 1/12: Episode 12"},
      {"Anime/Paper Fox/Movies/Far Away (2015).mkv", "episode Paper Fox 0/0: Far Away"},
      {"Anime/Paper Fox/Paper Fox 2 (2015).mkv", "episode Paper Fox 0/0: Paper Fox 2"},
      {"Anime/Fox 100/Fox 100 07.mkv", "episode Fox 100 1/7: Episode 7"},
      {"TV/Deep Seas/Deep Seas 1of6 Reefs.mkv", "episode Deep Seas 1/1: Reefs"},
      {"TV/Deep Seas/Reefs.mkv", "episode Deep Seas 1/0: Reefs"},
      {"TV/Deep Seas/deep.seas.204.hdtv-grp.mkv", "episode Deep Seas 2/4: Episode 4"},
      {"TV/Old Mill/5ª Temporada/07 - Farinha.avi", "episode Old Mill 5/7: Farinha"},
      {"TV/Old Mill/Sezona 4/07.avi", "episode Old Mill 4/7: Episode 7"},
      {"TV/Old Mill/6. sezóna/07.avi", "episode Old Mill 6/7: Episode 7"},
      {"TV/Old Mill/Sezonul 02/07.avi", "episode Old Mill 2/7: Episode 7"},
      {"TV/Old Mill/시즌 5/07.avi", "episode Old Mill 5/7: Episode 7"},
      {"TV/Old Mill/シーズン8/07.avi", "episode Old Mill 8/7: Episode 7"},
      {"TV/Old Mill/Old Mill [Cap.304].avi", "episode Old Mill 3/4: Episode 4"},
      {"TV/Old Mill/Old Mill [Cap.304_305].avi", "episode Old Mill 3/4-5: Episode 4"},
      {"TV/Old Mill/4-12 - Rye.avi", "episode Old Mill 4/12: Rye"},
      {"TV/Old Mill/04-05 - Rye.avi", "episode Old Mill 1/4-5: Rye"},
      {"TV/Old Mill/2/04 - Flour.avi", "episode Old Mill 2/4: Flour"},
      {"TV/Old Mill/3. Staffel/Old Mill 3x1.avi", "episode Old Mill 3/1: Episode 1"},
      {"TV/Night Talk/Night Talk 05.03.2024.mkv", "episode Night Talk 2024/0: 2024-03-05"},
      {"TV/Night Talk/Night Talk 03-25-2024 Rain.mkv",
       "episode Night Talk 2024/0: 2024-03-25 Rain"},
      {"TV/Night Talk/Night Talk 2nd May 2024.mkv", "episode Night Talk 2024/0: 2024-05-02"},
      {"Anime/Movies/Far Away (2015).mkv", "film: Far Away (2015)"},
      {"Films/Anime/Far Away (2015)/Far Away (2015).mkv", "film: Far Away (2015)"},
  });
}

TEST(FilmNames, APicturesHeightIsNoEpisodeNumber) {
  for (const std::string height : {"360", "480", "576", "720", "1080", "1440", "2160"}) {
    for (const auto& name :
         {"Quay 03 [" + height + "]", "Quay 03 {" + height + "}", "Quay (" + height + ") 03",
          "Quay 03 - " + height, "Quay_03_[" + height + "]", "Quay - 03 {" + height + "}",
          "[Grp] Quay [" + height + "][03]", "Quay S01E03 {" + height + "}"}) {
      EXPECT_EQ(identified({.path = "TV/Quay/" + name + ".mkv"}), "episode Quay 1/3: Episode 3")
          << name;
    }
    for (const auto& name : {"[Grp] Quay [" + height + "][1080]", "[Grp] Quay [" + height + "]",
                             "[Grp] Quay [" + height + "][720p]", "Quay - " + height + " [720]"}) {
      EXPECT_EQ(identified({.path = "TV/Quay/" + name + ".mkv"}),
                std::string("episode Quay 1/").append(height).append(": Episode ").append(height))
          << name;
    }
  }
  expect_identified({{"TV/Quay/Reefs [576].mkv", "episode Quay 1/0: Reefs [576]"},
                     {"TV/Quay/Quay [1080].mkv", "episode Quay 1/0: Quay [1080]"},
                     {"TV/Quay/Quay [576].mkv", "episode Quay 1/576: Episode 576"}});
}

TEST(FilmNames, AFilmsFolderMendsTheNameOfAReleaseOrADisc) {
  expect_identified({{"Quiet.Shore.2016.1080p.BluRay-GRP/grp-quiet.shore.2016.1080p.mkv",
                      "film: Quiet Shore (2016)"},
                     {"Dr. Noon (1962)/Dr.Noon.1962.1080p.mkv", "film: Dr. Noon (1962)"},
                     {"Signal Hill/title_t00.mkv", "film: Signal Hill"},
                     {"Signal Hill/Signal Hill - Final Cut.mkv", "film: Signal Hill [Final Cut]"},
                     {"Long Day/CD2/b.avi", "film: Long Day, part 2"},
                     {"Long Day/cd2.avi", "film: Long Day, part 2"},
                     {"Apartment (2004) 2of2.avi", "film: Apartment, part 2 (2004)"},
                     {"Box/Disc 2/Long Day.avi", "film: Long Day"}},
                    true);
}

TEST(FilmNames, ExtrasAreNoFilms) {
  expect_identified({
      {"Film-trailer.mp4", "extra: Film – Trailer"},
      {"Up (2009)/Up-trailer2.mp4", "extra: Up – Trailer 2"},
      {"Up (2009)/Kites-behindthescenes.mp4", "extra: Kites – Behind the scenes"},
      {"Extras/Making of.mp4", "extra: Making of"},
      {"Up (2009)/trailer.mkv", "extra: Trailer"},
      {"Up (2009)/Up.2009.720p.sample.mkv", "extra: Up – Sample"},
      {"Up (2009)/Director-interview.mkv", "extra: Director – Interview"},
      {"Up (2009)/Shorts/Cloudy.mkv", "extra: Cloudy"},
      {"Up (2009)/Featurettes/Art/Colour.mkv", "extra: Colour"},
      {"Up (2009)/VIDEO_TS/VTS_01_0.VOB", "extra: VTS_01_0"},
      {"Show/Season 1/Behind The Scenes/Show S01E01 B-roll.mkv", "extra: Show S01E01 B-roll"},
      {"Show (2020)/Extras/Season 1/Gags.mkv", "extra: Gags"},
      {"Up.2009.720p-RARBG/RARBG.com.mp4", "extra: RARBG.com"},
      {"Up.2009.720p-RARBG.mp4", "film: Up (2009)"},
      {"Shorts/Cloudy.mkv", "film: Cloudy"},
      {"The-Big-Short.mkv", "film: The-Big-Short"},
      {"Trailer Park (2006).mkv", "film: Trailer Park (2006)"},
  });
}

TEST(FilmNames, TheFamilysClipsAreKnownByNameFolderOrTags) {
  for (const auto* path :
       {"IMG_2001.MOV", "Movies/VID_20190704_183000.mp4", "PXL_20210101_101010123.mp4",
        "VID-20190704-WA0001.mp4", "20190704_183000.mp4", "GX010042.MP4", "MVI_0001.AVI",
        "WhatsApp Video 2020-01-02 at 10.11.12.mp4", "Pictures/Zoo/Lions.mkv",
        "Home Videos/Wedding (2019).mp4", "Birthday 2019-07-04.avi",
        "Football/Season 2019/MVI_0002.MOV", "PRIVATE/AVCHD/BDMV/STREAM/00001.MTS",
        "Pictures/Boat-trailer.mp4"}) {
    EXPECT_EQ(identified({.path = path}).substr(0, 5), "clip:") << path;
  }
  Item recorded;
  recorded.details.container = "mp4";
  EXPECT_EQ(identified({.path = "Lions.mp4"}, recorded), "film: Lions");
  EXPECT_EQ(identified({.path = "Lions.mp4", .is_among_photos = true}, recorded), "clip: Lions");
  recorded.taken_at_s = 1'600'000'000;
  EXPECT_EQ(identified({.path = "Lions.mp4"}, recorded), "clip: Lions");
  EXPECT_EQ(identified({.path = "Films/Lions.mp4"}, recorded), "film: Lions");
  recorded.duration_ms = 5'400'000;
  EXPECT_EQ(identified({.path = "Lions.mp4"}, recorded), "film: Lions");
  recorded.details.film.role = VideoRole::clip;
  EXPECT_EQ(identified({.path = "Films/Lions.mp4"}, recorded), "clip: Lions");
  EXPECT_EQ(identified({.path = "Pictures/Up.2009.720p.BluRay.mkv"}), "film: Up (2009)");
}

TEST(FilmNames, AnNfoFileWinsOverTheNameAndTheNameOverTheTags) {
  Item tagged;
  tagged.title = "Visit our site";
  EXPECT_EQ(identified({.path = "Up (2009).mkv"}, tagged), "film: Up (2009)");
  EXPECT_EQ(identified({.path = "a.mkv"}, tagged), "film: Visit our site");
  Item nfo;
  nfo.title = "Oben";
  nfo.details.year = 2010;
  nfo.details.film.role = VideoRole::film;
  for (const auto* path : {"Up (2009).mkv", "Pictures/IMG_0001.MOV", "Up 1x01.mkv"}) {
    EXPECT_EQ(identified({.path = path, .nfo = nfo}), "film: Oben (2010)") << path;
  }
  nfo.details.film = {.role = VideoRole::episode, .series = "Sky", .season = 3, .episode = 4};
  EXPECT_EQ(identified({.path = "a.mkv", .nfo = nfo}), "episode Sky 3/4: Oben (2010)");
  EXPECT_EQ(identified({.path = "x/Book 1/02.mkv", .series_nfo = SeriesFolder{"x", "Sky", 2005}}),
            "episode Sky (2005) 1/2: Episode 2");
}

std::string local_time_text(std::optional<std::int64_t> seconds) {
  std::array<char, 32> text{};
  std::tm parts{};
  if (const std::time_t time = seconds.value_or(0); seconds) {
    std::strftime(text.data(), text.size(), "%F %T", gmtime_r(&time, &parts));
  }
  return text.data();
}

TEST(CaptureDates, ANameMayStateADayOrATime) {
  for (const auto& [name, expected] :
       NameCases{{"IMG_20190704_183005", "2019-07-04 18:30:05"},
                 {"IMG20190704183005", "2019-07-04 18:30:05"},
                 {"PXL_20190704_183005123.MP", "2019-07-04 18:30:05"},
                 {"IMG-20190704-WA0001", "2019-07-04 12:00:00"},
                 {"Screenshot_2019-07-04-18-30-05-123", "2019-07-04 18:30:05"},
                 {"Screenshot 2019-07-04 at 6.30.05\u202FPM", "2019-07-04 18:30:05"},
                 {"WhatsApp Image 2019-07-04 at 12.30.05 AM", "2019-07-04 00:30:05"},
                 {"Wedding 14.06.1962", "1962-06-14 12:00:00"},
                 {"FB_IMG_1562265005123", "2019-07-04 18:30:05"},
                 {"IMG_2019", ""},
                 {"IMG_20190231", ""},
                 {"scan 120190704", ""},
                 {"20190704-aaaa-4bbb-8ccc-0123456789ab", ""},
                 {"20190704_10154321098765432_123456_n", ""}}) {
    EXPECT_EQ(local_time_text(time_in_name(name)), expected) << name;
  }
}

TEST(CaptureDates, TheBestEvidenceWins) {
  constexpr std::int64_t july = 1'562'265'005;  // 2019-07-04 18:30:05
  const CaptureTime tokyo{july - 32'400, 540, ClockKind::zoned};
  const CaptureTime later{july + 90'000'000};
  const auto* name = "IMG_20190704_183005";
  EXPECT_EQ(best_capture_time({.name = "a", .folder = "Zoo"}), std::nullopt);
  EXPECT_EQ(best_capture_time({.name = name, .folder = "2001-02"}), CaptureTime{july});
  EXPECT_EQ(best_capture_time({.folder = "1970-01 Zoo"}), CaptureTime{43'200});
  EXPECT_EQ(best_capture_time({.own = later, .name = name}), CaptureTime{july});
  EXPECT_EQ(best_capture_time({.own = later, .is_from_camera = true, .name = name}), later);
  EXPECT_EQ(best_capture_time({.own = later, .is_from_camera = true, .xmp = tokyo}), tokyo);
  EXPECT_EQ(best_capture_time({.own = tokyo, .xmp = CaptureTime{july}}), tokyo);
  EXPECT_EQ(best_capture_time({.own = tokyo, .takeout_s = july}), tokyo);
  EXPECT_EQ(best_capture_time({.own = later, .takeout_s = july}),
            (CaptureTime{july, 0, ClockKind::utc}));
  EXPECT_EQ(best_capture_time({.takeout_s = tokyo.at_s, .name = name}), tokyo);
  const CaptureTime ended{tokyo.at_s + 300};
  EXPECT_EQ(best_capture_time({.own = ended, .name = name, .duration_ms = 300'000}),
            (CaptureTime{ended.at_s, 540, ClockKind::zoned}));
}

}  // namespace
}  // namespace hearth::home
