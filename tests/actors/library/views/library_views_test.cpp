#include "actors/library/entries/tag_values.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::entry_at;
using testing::id_at;
using testing::playlist_at;
using testing::titles_in;
using testing::track_at;

class LibraryViews : public ::testing::Test, protected testing::StoredLibrary {
 protected:
  std::string list(const ItemId& parent, const ListOptions& options = {}) {
    return titles_in(index.browse({parent, "", 500, options}, LibraryView(machine)));
  }
  std::string list(View view) { return list(view_id(view)); }
  std::string album(const char* title, const char* artist) {
    return list(group_id(Collection::album, title, artist));
  }
  std::string find(const std::string& words, const ItemId& parent = {}) {
    return titles_in(index.search({words, "", 500, parent}, LibraryView(machine)));
  }
  Item show(const ItemId& id) { return index.show({id}, LibraryView(machine)).value().items.at(0); }
};

TEST_F(LibraryViews, DerivedIdsAreAsDocumented) {
  EXPECT_EQ(to_text(group_id(Collection::album, "Shore", "Red  Choir")),
            "b1ecec5a745e98f706f12dca2f2b2d5a");
}

TEST_F(LibraryViews, AFolderOfAnAlbumIsInDiscAndTrackOrderAndAMixIsInNameOrder) {
  put({track_at("a/1 Anchor.mp3", {"X", "Sea", 1, {.disc = 1}}),
       track_at("a/1 Cliff.mp3", {"X", "Sea", 1, {.disc = 2}}),
       track_at("a/2 Buoy.mp3", {"X", "Sea", 2, {.disc = 1}}), track_at("a/0 Extra.mp3"),
       track_at("mix/1.mp3", {"X", "Z", 9}), track_at("mix/2.mp3", {"Y", "A", 3})});
  EXPECT_EQ(list(id_at("a")), "1 Anchor|2 Buoy|1 Cliff|0 Extra");
  EXPECT_EQ(list(id_at("mix")), "1|2");
}

CatalogueEntry photo_at(const std::string& path, std::int64_t taken_at_s) {
  auto photo = entry_at(path, ItemKind::image);
  photo.item.taken_at_s = taken_at_s;
  return photo;
}

TEST_F(LibraryViews, AFolderOfDatedPhotosIsInOrderOfTimeUnlessTheyWereNumbered) {
  // The photos are named in the order in which they were taken.
  const std::vector<std::pair<std::vector<std::string>, std::string>> folders{
      {{"IMG_9999", "DSC_0007", "IMG_0001"}, "IMG_9999|DSC_0007|IMG_0001"},
      {{"IMG_0003", "IMG_0002", "IMG_0001"}, "IMG_0003|IMG_0002|IMG_0001"},
      {{"Canon_9999", "Canon_0001", "Canon_0002"}, "Canon_9999|Canon_0001|Canon_0002"},
      {{"101_9999", "100_0001", "100_0002"}, "101_9999|100_0001|100_0002"},
      {{"30.06.1962", "01.07.1962", "02.07.1962"}, "30.06.1962|01.07.1962|02.07.1962"},
      {{"Zoo", "3 goats", "Beach"}, "Zoo|3 goats|Beach"},
      {{"Ben 1", "Ann 1", "Ben 2"}, "Ben 1|Ann 1|Ben 2"},
      {{"02 Zoo", "IMG_0001", "01 Beach"}, "01 Beach|02 Zoo|IMG_0001"},
      {{"10", "9", "1"}, "1|9|10"},
      {{"002_IMG_0001", "001_IMG_0002"}, "001_IMG_0002|002_IMG_0001"},
      {{"Rome 2019-0002", "Rome 2019-0001", "Map"}, "Map|Rome 2019-0001|Rome 2019-0002"},
      {{"Trip (2)", "Trip (1)"}, "Trip (1)|Trip (2)"}};
  std::int64_t time_s = 1'600'000'000;
  for (const auto& [names, expected] : folders) {
    const auto folder = std::to_string(time_s);
    for (const auto& name : names) {
      put({photo_at(std::string(folder).append("/").append(name).append(".jpg"), ++time_s)});
    }
    EXPECT_EQ(list(id_at(folder)), expected);
  }
}

TEST_F(LibraryViews, PagesOfAFolderKeepTheirOrderWhenItsPhotosAreNoLongerMostlyDated) {
  put({photo_at("t/c.jpg", 1), photo_at("t/b.jpg", 2), entry_at("t/a.jpg", ItemKind::image)});
  const auto first = index.browse({id_at("t"), "", 1}, LibraryView(machine));
  EXPECT_EQ(titles_in(first), "c");
  put({entry_at("t/d.jpg", ItemKind::image), entry_at("t/e.jpg", ItemKind::image)});
  EXPECT_EQ(titles_in(index.browse({id_at("t"), first.value().next, 9}, LibraryView(machine))),
            "b|a|d|e");
  EXPECT_EQ(list(id_at("t")), "a|b|c|d|e");
}

TEST_F(LibraryViews, NamesAreCollatedAndListsCanBeSorted) {
  put({track_at("Zoo.mp3", {"A"}), track_at("Äpfel.mp3", {"B"}), track_at("b 10.mp3", {"B"}),
       track_at("B 9.mp3", {"A"}), track_at("b.mp3", {"AB"})});
  EXPECT_EQ(list(ItemId{}), "Äpfel|b|B 9|b 10|Zoo");
  EXPECT_EQ(list({}, {1, {{SortField::artist, true}, {SortField::title}}}), "b 10|b|B 9|Zoo");
}

TEST_F(LibraryViews, DiscFoldersAndDiscTitlesMakeOneAlbum) {
  put({track_at("w/CD2/a.mp3", {"X", "Wall", 1}), track_at("w/CD1/b.mp3", {"X", "Wall", 2}),
       track_at("w/CD1/c.mp3", {"x", "Wall", 1}), track_at("y/d.mp3", {"X", "Wall (Disc 3)", 1})});
  EXPECT_EQ(list(View::albums), "Wall");
  EXPECT_EQ(album("Wall", "X"), "c|b|a|d");
  EXPECT_EQ(show(show(id_at("y/d.mp3")).context.album).duration_ms, 4000U);
}

TEST_F(LibraryViews, CompilationsAreOneAlbumWithOrWithoutTheFlag) {
  put({track_at("n/CD1/a.mp3", {"A", "Now", 1})});
  EXPECT_EQ(album("Now", "A"), "a");
  put({track_at("n/CD2/b.mp3", {"B", "Now", 1}),
       track_at("c/c.mp3", {"C", "Hits", 1, {.is_compilation = true}}),
       track_at("d/d.mp3", {"D", "Hits", 2, {.is_compilation = true}}),
       track_at("e/e.mp3", {"A", "Set", 1, {"DJ"}})});
  EXPECT_EQ(list(View::albums), "Hits|Now|Set");
  EXPECT_EQ(album("Now", "Various Artists"), "a|b");
  EXPECT_EQ(album("Hits", "Various Artists"), "c|d");
  EXPECT_EQ(list(View::artists), "A|B|C|D|DJ|Various Artists");
  EXPECT_EQ(list(group_id(Collection::artist, "A")), "Now|Set");
}

TEST_F(LibraryViews, EqualTitlesByDifferentArtistsStayApart) {
  put({track_at("a.mp3", {"A", "Best", 1}), track_at("b.mp3", {"B", "Best", 1}),
       track_at("c/c.mp3", {"C", "Best", 2}), track_at("c/d.mp3", {"C feat. D", "Best", 3})});
  EXPECT_EQ(list(View::albums), "Best|Best|Best");
  EXPECT_EQ(album("Best", "C"), "c|d");
}

TEST_F(LibraryViews, ATagMayNameSeveralArtistsOrGenres) {
  put({track_at("a.mp3",
                {"AC/DC; Earth, Wind & Fire (feat. Zed)", "", 0, {.genre = "Rock/Pop; jazz;"}})});
  EXPECT_EQ(list(View::artists), "AC/DC|Earth, Wind & Fire|Zed");
  EXPECT_EQ(list(View::genres), "jazz|Pop|Rock");
  EXPECT_EQ(list(View::albums), "Unknown album");
  EXPECT_EQ(list(show(id_at("a.mp3")).context.artist), "Unknown album");
  EXPECT_EQ(find("acdc", view_id(View::artists)), "AC/DC");
}

TEST_F(LibraryViews, PhotosAndFilmsAreInTheMonthOfTheirLocalTime) {
  auto tokyo = entry_at("p/q/tokyo.jpg", ItemKind::image);
  tokyo.item.taken_at_s = 1'625'095'800;  // 2021-06-30T23:30:00Z
  tokyo.item.details.utc_offset_min = 540;
  auto old = entry_at("old.jpg", ItemKind::image);
  old.item.taken_at_s = -1;
  old.item.added_at_ms = 5;
  auto film = entry_at("film.mkv", ItemKind::video);
  film.mtime_ns = 1'626'000'000'000'000'000;
  put({old, tokyo, film, entry_at("Cover.JPG", ItemKind::image),
       entry_at("film-poster.png", ItemKind::image)});
  EXPECT_EQ(list(View::months), "2021-07|1969-12");
  EXPECT_EQ(list(group_id(Collection::month, "2021-07")), "tokyo|film");
  EXPECT_EQ(list(View::photos), "tokyo|old");
  EXPECT_EQ(list(View::films), "film");
  EXPECT_EQ(list(View::recent), "old|film|tokyo");
  EXPECT_EQ(show(id_at("p")).context.picture, tokyo.item.id);
}

TEST_F(LibraryViews, PlaylistFilesResolveLocationsAsOtherMachinesWroteThem) {
  put({track_at("m/Abba/Hits/a.mp3"), track_at("m/Abba/Hits/e\u0301.mp3"),
       track_at("lists/near.mp3"),
       playlist_at("lists/Party.m3u",
                   {"../m/Abba/Hits/a.mp3", "/srv/media/m/Abba/Hits/a.mp3",
                    "/Music/Abba/Hits/a.mp3", "../M/ABBA/hits/\u00C9.MP3", "/Users/me/near.mp3",
                    "../m/Queen/Hits/a.mp3", "../m", "Party.m3u", "../../../..", "late.mp3"})});
  EXPECT_EQ(list(id_at("lists/Party.m3u")), "a|a|a|e\u0301|near");
  put({track_at("lists/LATE.mp3")});
  EXPECT_EQ(show(id_at("lists/Party.m3u")).context.child_count, 6U);
  EXPECT_EQ(list(id_at("lists")), "LATE|near");
  EXPECT_EQ(find("party"), "");
  EXPECT_EQ(find("party", view_id(View::playlists)), "Party");
}

TEST_F(LibraryViews, APlaylistTellsApartManyFilesWithOneName) {
  for (int i = 0; i < 20; ++i) {
    auto track = track_at(std::to_string(i) + "/CD1/01.mp3");
    track.item.title = std::to_string(i);
    put({track});
  }
  put({playlist_at("a.m3u", {"/Books/17/cd1/01.mp3", "/CD1/01.mp3", "/Books/99/CD1/01.mp3"})});
  EXPECT_EQ(list(id_at("a.m3u")), "17");
}

TEST_F(LibraryViews, SearchForgivesWhatPeopleTypeDifferently) {
  const std::vector<std::vector<std::string>> spellings{{"Café by the Řeka", "cafe by the reka"},
                                                        {"Røyksopp", "royksopp"},
                                                        {"Łódź", "lodz"},
                                                        {"Straße", "STRASSE"},
                                                        {"Ænima", "aenima"},
                                                        {"Işık İz", "isik iz"},
                                                        {"ＡＢＣ１", "abc1"},
                                                        {"Ü 84", "ü ٨٤", "u ۸۴", "u ८४"},
                                                        {"ガール", "がーる", "ｶﾞｰﾙ"},
                                                        {"AC/DC", "acdc"},
                                                        {"R.E.M.", "rem"},
                                                        {"Jay-Z", "jay z"},
                                                        {"Don’t", "don't", "dont", "don´t"},
                                                        {"Sam & Dave", "sam and dave", "Sam&Dave"},
                                                        {"Ёлка", "елка"},
                                                        {"ΟΔΟΣ", "οδός"},
                                                        {"!!!"},
                                                        {"÷"}};
  put({track_at("y.mp3")});
  for (const auto& same : spellings) {
    for (const auto& tag : same) {
      put({track_at("x.mp3", {tag})});
      for (const auto& typed : same) {
        EXPECT_EQ(find(typed), "x") << typed << " in " << tag;
      }
    }
  }
}

TEST_F(LibraryViews, AFolderThatMovesIntoAShareTellsNothingOfWhatStayedBehind) {
  put({track_at("shared/x.mp3"), entry_at("trip/private.jpg", ItemKind::image)});
  auto moved = entry_at("shared/trip", ItemKind::container);
  moved.item.id = id_at("trip");
  put({moved});
  const auto page = index.show({moved.item.id}, LibraryView(machine).within({id_at("shared")}));
  EXPECT_EQ(page.value().items.at(0).context.child_count, 0U);
  EXPECT_TRUE(page.value().items.at(0).context.picture.is_zero());
}

TEST_F(LibraryViews, AnAmbiguousImageIsArtworkOnlyBesideMusicOrItsFilm) {
  put({entry_at("p/Sea front.jpg", ItemKind::image), entry_at("p/Trip-poster.jpg", ItemKind::image),
       entry_at("p/Trip.mp4", ItemKind::video), entry_at("m/Scans/back.jpg", ItemKind::image)});
  const auto month = group_id(Collection::month, "1970-01");
  EXPECT_EQ(list(View::photos), "Sea front");
  EXPECT_EQ(list(month), "Sea front|Trip");
  put({track_at("p/Song.mp3")});
  EXPECT_EQ(list(View::photos), "");
  EXPECT_EQ(list(month), "Trip");
  apply({ItemRemoved{id_at("p/Song.mp3")}, ItemRemoved{id_at("p/Trip.mp4")}});
  EXPECT_EQ(list(View::photos), "Sea front|Trip-poster");
  EXPECT_EQ(list(month), "Sea front|Trip-poster");
}

TEST_F(LibraryViews, AnUntaggedTrackIsFoundByItsVisibleFolders) {
  put({track_at("Nirvana/Nevermind/Teen.mp3"), track_at("Nirvana/Teen 2.mp3", {"X"})});
  EXPECT_EQ(find("nirvana teen"), "Teen");
  EXPECT_EQ(find("nirvana nevermind"), "Teen");
  EXPECT_EQ(find("nirvana"), "Nirvana");
  EXPECT_EQ(find("nirvana", view_id(View::tracks)), "Teen");
  const auto guest = LibraryView(machine).within({id_at("Nirvana/Nevermind")});
  EXPECT_EQ(titles_in(index.search({"nevermind teen", "", 9}, guest)), "Teen");
  EXPECT_EQ(titles_in(index.search({"nirvana teen", "", 9}, guest)), "");
}

TEST_F(LibraryViews, AndFindsItsContractions) {
  put({track_at("a.mp3", {"Rock 'n' Roll"}), track_at("b.mp3", {"Rock’n’Roll"}),
       track_at("c.mp3", {"Rock on, Roll"})});
  EXPECT_EQ(find("rock and roll"), "a|b");
  EXPECT_EQ(find("rock & roll"), "a|b");
}

TEST_F(LibraryViews, SearchCoversAllTagsAndTheFileName) {
  auto track =
      track_at("a/b/Lighthouse S01E01.mp3",
               {"Red",
                "Shore",
                1,
                {"Band", "Folk", {{"composer", "Bach"}, {"lyricist", "Picander"}}, 1, 1999}});
  track.item.title = "Main";
  track.keywords = "Karajan";
  put({track, track_at("c/x.flac")});
  for (const auto* words : {"lighthouse", "s01e01.mp3", "mp3", "red - main", "band folk bach shore",
                            "1999", "karaj", "picander"}) {
    EXPECT_EQ(find(words), "Main") << words;
  }
  EXPECT_EQ(find("3"), "");
  EXPECT_EQ(find("lyricist"), "");
  EXPECT_EQ(find("99"), "");
  EXPECT_EQ(find("main", id_at("a")), "Main");
  EXPECT_EQ(find("main", id_at("c")), "");
}

}  // namespace
}  // namespace hearth::home
