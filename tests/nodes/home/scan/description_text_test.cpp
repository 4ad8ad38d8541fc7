#include "nodes/home/scan/decode/description_text.hpp"

#include "nodes/home/scan/descriptions.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

TEST(NfoFile, GivesAFilmsFacts) {
  const auto film = parse_nfo(R"(<?xml version="1.0" encoding="UTF-8" standalone="yes" ?>
    <movie><set><name>Deserts</name><overview>No.</overview></set>
      <title>Sand &amp; Salt & Sun</title><year>0</year><premiered>2021-03-04</premiered>
      <plot><![CDATA[Two [B]men[/B] & a
        map.[CR]No water.]]></plot><genre>Drama</genre><genre>Western</genre>
      <actor><name>Ann Lee</name><role>Guide</role></actor></movie>
    https://example.org/movie/1?a=1&b=2)");
  EXPECT_EQ(film.title, "Sand & Salt & Sun");
  EXPECT_EQ(film.details.year, 2021U);
  EXPECT_EQ(film.details.genre, "Drama; Western");
  EXPECT_EQ(film.details.film,
            (FilmFacts{.role = VideoRole::film,
                       .plot = "Two men & a map. No water.",
                       .credits = {.cast = {{"Ann Lee", "Guide"}}, .collection = "Deserts"}}));
  EXPECT_EQ(film.keywords, "Deserts; Ann Lee");
}

TEST(NfoFile, GivesCreditsAsKodiWritesThem) {
  const auto film = parse_nfo(R"(<movie><ratings>
      <rating name="imdb" max="10" default="true">
        <value>7.800000</value><votes>1,234</votes></rating>
      <rating max='100' name='metacritic'><value>9</value></rating>
      <rating name="themoviedb" max="10"><value>0.000000</value></rating></ratings>
    <rating>7.8</rating><mpaa>US:PG-13 / US:Rated PG-13</mpaa><uniqueid type="imdb">tt1</uniqueid>
    <director>Bo</director><director>Cy</director>
    <set><name/><overview>No.</overview></set></movie>)");
  EXPECT_EQ(film.details.film.credits,
            (FilmCredits{.directors = "Bo; Cy",
                         .ratings = {{"imdb", 78, 10, 1234}, {"metacritic", 90, 100, 0}},
                         .age_rating = "PG-13",
                         .imdb_id = "tt1"}));
}

TEST(NfoFile, GivesCreditsAsJellyfinWritesThem) {
  const auto film = parse_nfo(R"(<movie><rating>6,45</rating><criticrating>91</criticrating>
    <mpaa>Rated R for language</mpaa><tmdbid>7</tmdbid><set>Deserts</set>
    <actor><name>Di</name><type>Producer</type></actor>
    <actor><name>Ann</name><type>Actor</type></actor></movie>)");
  EXPECT_EQ(film.details.film.credits,
            (FilmCredits{.cast = {{"Ann", ""}},
                         .ratings = {{"", 65, 10, 0}, {"critics", 910, 100, 0}},
                         .age_rating = "R",
                         .collection = "Deserts",
                         .tmdb_id = "7"}));
}

TEST(NfoFile, SaysHowFarAFilmWasWatched) {
  const auto viewing = [](const std::string& fields) {
    return parse_nfo("<movie>" + fields + "</movie>").details.film.viewing;
  };
  EXPECT_EQ(viewing("<playcount>2</playcount><lastplayed>1970-01-02 00:00:01</lastplayed>"
                    "<resume><position>61.500000</position><total>90</total></resume>"),
            (StatedViewing{2, 86'401'000, 61'500}));
  EXPECT_EQ(viewing("<watched>True</watched>"), StatedViewing{1});
  EXPECT_EQ(viewing("<isuserfavorite>true</isuserfavorite><userrating>7</userrating>"),
            (StatedViewing{.rating = 4, .is_favourite = true}));
  EXPECT_EQ(viewing("<userrating>0.5</userrating>"), StatedViewing{.rating = 1});
  EXPECT_EQ(viewing("<isuserfavorite>false</isuserfavorite><userrating>70</userrating>"),
            StatedViewing{});
  EXPECT_EQ(viewing("<playcount>1</playcount><watched>false</watched>"), StatedViewing{});
  EXPECT_EQ(viewing("<playcount>-1</playcount><lastplayed>1601-01-01</lastplayed>"),
            StatedViewing{});
}

TEST(NfoFile, GivesASortTitle) {
  const auto film = parse_nfo("<movie><title>Up</title><sorttitle>Balloons</sorttitle></movie>");
  EXPECT_EQ(film.details.tags.at("titlesort"), "Balloons");
}

TEST(NfoFile, MayHoldSeveralEpisodes) {
  const auto both = parse_nfo(
      "<episodedetails><title>A</title><showtitle>Sea</showtitle><season>0</season>"
      "<episode>5</episode><aired>1969-12-31</aired></episodedetails>\n"
      "<episodedetails><title>B</title><episode>6</episode></episodedetails>");
  EXPECT_EQ(both.title, "A / B");
  EXPECT_EQ(both.details.year, 0U);
  EXPECT_EQ(
      both.details.film,
      (FilmFacts{.role = VideoRole::episode, .series = "Sea", .episode = 5, .last_episode = 6}));
}

TEST(NfoFile, PlacesASpecialAsKodiAndJellyfinDo) {
  const auto place = [](const std::string& elements) {
    const auto facts = parse_nfo("<episodedetails>" + elements + "</episodedetails>").details.film;
    return std::pair(facts.before_season, facts.before_episode);
  };
  EXPECT_EQ(
      place("<airsbefore_season>2</airsbefore_season><airsbefore_episode>3</airsbefore_episode>"),
      std::pair(2U, 3U));
  EXPECT_EQ(place("<displayseason>2</displayseason><displayepisode>3</displayepisode>"),
            std::pair(2U, 3U));
  EXPECT_EQ(place("<airsafter_season>2</airsafter_season>"), std::pair(2U, UINT32_MAX));
  EXPECT_EQ(place("<displayseason>-1</displayseason><displayepisode>-1</displayepisode>"),
            std::pair(0U, 0U));
}

TEST(NfoFile, KeepsItsTextAmongAttributesCommentsAndSections) {
  const auto film = parse_nfo(
      "<movie xmlns:a='b'><!-- <title>No</title> --><thumb url=\"a>b\" /><?skip this?>"
      "<title lang=\"en\">1 < 2</title ><plot><![CDATA[<b> &amp; ]]>c</plot></movie>");
  EXPECT_EQ(film.title, "1 < 2");
  EXPECT_EQ(film.details.film.plot, "<b> &amp; c");
}

TEST(NfoFile, TakesALineBreakOfHtmlForASpace) {
  for (const std::string inside : {"<br>", "<BR />", "<br/>", "<br><br>", "<br></br>", " <b/>"}) {
    const auto film =
        parse_nfo("<movie><plot>One." + inside + "Two.</plot><genre>Drama</genre></movie>");
    EXPECT_EQ(film.details.film.plot + '|' + film.details.genre, "One. Two.|Drama") << inside;
  }
}

TEST(NfoFile, IsReadInAnyEncodingAndAsFarAsItGoes) {
  std::string wide = "\xFF\xFE";
  for (const char c : std::string("<tvshow><title>Am\xE9lie</title></tvshow>")) {
    wide += {c, '\0'};
  }
  EXPECT_EQ(parse_nfo(wide).title, "Amélie");
  EXPECT_EQ(parse_nfo("<movie><title>Am\xE9lie</title><plot>Cut of").title, "Amélie");
  EXPECT_EQ(parse_nfo("<!DOCTYPE movie [<!ENTITY a 'b'>]><movie><title>&a;</title></movie>").title,
            "&a;");
  for (const auto* other :
       {"", "https://example.org/1", "\xDB\xDB <GRP> \xDB", "<album></album>"}) {
    EXPECT_FALSE(parse_nfo(other).readable) << other;
  }
}

TEST(TakeoutFile, GivesTheTimeOfTakingAndNotThatOfTheUpload) {
  const auto photo = parse_takeout_json(R"({"creationTime": {"timestamp": "1600000000"},
    "photoTakenTime": {"timestamp": "-86400"}, "description": "Zoo", "people": [{"name": "Bo"}]})");
  EXPECT_EQ(photo.taken_at_s, -86400);
  EXPECT_EQ(photo.keywords, "Zoo; Bo");
  for (const auto* other : {"{", "[1]", R"({"photoTakenTime": 1, "people": 2})"}) {
    EXPECT_FALSE(parse_takeout_json(other).readable) << other;
  }
}

TEST(FolderDescriptions, FindsTheFilesThatDescribeEachVideoAndPhoto) {
  const std::string long_name(50, 'x');
  const std::map<std::string, std::string> described{
      {"a.jpg", "a.jpg.json"},
      {"a-edited.jpg", "a.jpg.json"},
      {"a(1).jpg", "a.jpg(1).json"},
      {"B.JPG", "B.JPG.supplemental-metadata.json"},
      {"B(2).JPG", "B.JPG.supplemental-me(2).json"},
      {"c (1).jpg", "c (1).jpg.supplemental-metadata.json"},
      {long_name + ".jpg", long_name.substr(0, 46) + ".json"},
      {"d.cr2", "d.XMP"},
      {"e.jpg", "e.jpg.xmp"},
      {"Up-cd2.avi", "Up.nfo"},
      {"Up-trailer.avi", ""},
      {"a(3).jpg", ""},
      {"a.mp3", ""}};
  FolderListing listing;
  for (const auto& [name, description] : described) {
    listing.files.insert(listing.files.end(), {name, description});
  }
  const FolderDescriptions folder("", listing, "", [](const std::string&) { return 1U; });
  for (const auto& [name, description] : described) {
    const auto found = folder.of(name, *media_type_of(name));
    EXPECT_EQ(found && !found->paths.empty() ? found->paths.front() : "", description) << name;
  }
}

}  // namespace
}  // namespace hearth::home
