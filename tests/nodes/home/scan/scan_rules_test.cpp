#include "nodes/home/scan/scan_ledger.hpp"
#include "nodes/home/scan/sidecars.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <random>
#include <string>

namespace hearth::home {
namespace {

bool is_ignored_by(std::string_view rules, std::string_view path, bool is_folder = false) {
  return IgnoreRules(rules, "", nullptr).ignores(path, is_folder);
}

SidecarDisk disk_with(const std::map<std::string, FolderListing>& folders) {
  return {[folders](const std::string& path) { return folders.at(path); },
          [](const std::string&) { return true; }};
}

TEST(ScanLedger, GivesUpOnAFileAtItsThirdStall) {
  ScanLedger ledger;
  EXPECT_EQ(ledger.note_lost_prober("a.mp3", 7, true), "unreadable");
  EXPECT_EQ(ledger.note_lost_prober("a.mp3", 7, true), "unreadable");
  EXPECT_TRUE(ledger.fatal.empty());
  EXPECT_EQ(ledger.note_lost_prober("a.mp3", 7, true), "broken");
  EXPECT_EQ(ledger.fatal.at("a.mp3"), 7);
}

TEST(SkipRules, SkipsHousekeepingButNoMusic) {
  for (const auto* name :
       {"#recycle", "#Recycle", "@eaDir", ".@__thumb", "@Recently-Snapshot", "$Recycle.Bin",
        ".Trash-1000", ".zfs", ".stversions", "._a.mp3", ".trashed-17-a.jpg", "RECYCLER"}) {
    EXPECT_TRUE(is_housekeeping(name)) << name;
  }
  for (const auto* name : {"...And Justice for All", ".38 Special", "#1 Record", "Recycler",
                           "Trash", "Snapshot", "$uicideboy$", "@home"}) {
    EXPECT_FALSE(is_housekeeping(name)) << name;
  }
}

TEST(IgnoreRules, FollowsGitignore) {
  EXPECT_TRUE(is_ignored_by("*.wav", "a/b/c.wav"));
  EXPECT_FALSE(is_ignored_by("*.wav\n!c.*", "a/c.wav"));
  EXPECT_TRUE(is_ignored_by("/a", "a"));
  EXPECT_FALSE(is_ignored_by("/a", "b/a"));
  EXPECT_FALSE(is_ignored_by("a/*.wav", "a/b/c.wav"));
  EXPECT_TRUE(is_ignored_by("a/**/c.wav", "a/c.wav"));
  EXPECT_TRUE(is_ignored_by("a/**/c.wav", "a/b/b/c.wav"));
  EXPECT_TRUE(is_ignored_by("a/**", "a/b"));
  EXPECT_FALSE(is_ignored_by("a/**", "a", true));
  EXPECT_TRUE(is_ignored_by("b/", "a/b", true));
  EXPECT_FALSE(is_ignored_by("b/", "a/b"));
  EXPECT_FALSE(is_ignored_by("#1", "#1"));
  EXPECT_TRUE(is_ignored_by("\\#1", "#1"));
  const auto outer = std::make_shared<const IgnoreRules>("*.wav", "", nullptr);
  const IgnoreRules inner("!/b.wav", "a", outer);
  EXPECT_FALSE(inner.ignores("a/b.wav", false));
  EXPECT_TRUE(inner.ignores("a/c.wav", false));
}

TEST(IgnoreRules, AcceptsFilesAsPeopleSaveThem) {
  EXPECT_TRUE(is_ignored_by("\xEF\xBB\xBFOld\\*.WAV \r\n", "old/a.wav"));
  EXPECT_TRUE(is_ignored_by(std::string("\xFF\xFEx\0\r\0\n\0", 8), "x"));
  EXPECT_TRUE(is_ignored_by("ÉTÉ", "e\u0301te\u0301"));
  EXPECT_TRUE(is_ignored_by("Live [1999]", "Live [1999]"));
  EXPECT_TRUE(IgnoreRules("\xEF\xBB\xBF \r\n", "", nullptr).is_blank());
  EXPECT_FALSE(IgnoreRules("# nothing yet", "", nullptr).is_blank());
}

TEST(IgnoreRules, TheLastLineDecidesAfterAnyOthers) {
  std::mt19937 chance(1);
  const std::string_view letters = "ab**//\\[]!?#.- \r\n\xE9";
  for (int round = 0; round < 500; ++round) {
    std::string rules;
    for (auto left = chance() % 40; left > 0; --left) {
      rules += letters[chance() % letters.size()];
    }
    EXPECT_TRUE(is_ignored_by(rules + " \nb", "a/b")) << rules;
    EXPECT_FALSE(is_ignored_by(rules + " \n!b", "a/b")) << rules;
    EXPECT_EQ(is_ignored_by(rules + " \nzz", "a/b"), is_ignored_by(rules + " \n", "a/b")) << rules;
  }
}

TEST(Sidecars, FindsTheBestCover) {
  const auto disk = disk_with({{"A/Scans", {{"back.jpg", "front.png"}, {}}}});
  EXPECT_EQ(find_cover("A", {{"Cover.JPG", "cover.png", "folder.jpg"}, {}}, disk), "A/Cover.JPG");
  EXPECT_EQ(find_cover("A", {{"AlbumArtSmall.jpg", "AlbumArt_{1}_Large.jpg"}, {}}, disk),
            "A/AlbumArt_{1}_Large.jpg");
  EXPECT_EQ(find_cover("A", {{"back.jpg"}, {}}, disk), "");
  EXPECT_EQ(find_cover("A", {{"back.jpg"}, {"Scans"}}, disk), "A/Scans/front.png");
  for (const auto* name : {"CD1", "Disc 02 - Live", "The Wall (disk one)", "Season 1", "Side A"}) {
    EXPECT_TRUE(is_disc_folder(name)) << name;
  }
  for (const auto* name : {"Discovery", "Greatest Hits Vol 2", "CD Singles"}) {
    EXPECT_FALSE(is_disc_folder(name)) << name;
  }
}

TEST(Sidecars, GivesEachFilmItsOwnPosterAndSubtitles) {
  const auto films = find_film_sidecars(
      "",
      {{"Up 2.srt", "Up-poster.jpg", "Up.2.de.srt", "Up.2.mkv", "Up.idx", "Up.mp4",
        "Up.pt-BR.forced.srt", "Up.sub"},
       {"Subs"}},
      disk_with({{"Subs", {{"other.srt"}, {"Up"}}}, {"Subs/Up", {{"2_English.srt"}, {}}}}));
  EXPECT_EQ(films.at("up").poster, "Up-poster.jpg");
  EXPECT_EQ(films.at("up").subtitles,
            (std::vector<Subtitle>{{"pt-BR", "forced", true, 0, true}, {"en", "", true}}));
  EXPECT_EQ(films.at("up.2").poster, "");
  EXPECT_EQ(films.at("up.2").subtitle_paths, std::vector<std::string>{"Up.2.de.srt"});
}

TEST(Sidecars, ASampleDoesNotTakeTheSubtitleFolderFromAFilm) {
  const auto films = find_film_sidecars("", {{"RARBG.com.mp4", "Up.mp4", "sample.mkv"}, {"Subs"}},
                                        disk_with({{"Subs", {{"2_English.srt"}, {}}}}));
  EXPECT_EQ(films.at("up").subtitle_paths, std::vector<std::string>{"Subs/2_English.srt"});
}

}  // namespace
}  // namespace hearth::home
