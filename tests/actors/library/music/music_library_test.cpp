#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/links/linked_item.hpp"
#include "actors/library/lists/container_files.hpp"
#include "messages/home/library_question.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::entry_at;
using testing::id_at;
using testing::titles_in;
using testing::track_at;

class MusicLibrary : public ::testing::Test, public testing::StoredLibrary {
 public:
  static ItemId album_id(const char* title, const char* artist) {
    return group_id(Collection::album, title, artist);
  }
  static ItemId artist_id(const char* name) { return group_id(Collection::artist, name); }
  static CatalogueEntry wren(const std::string& path, std::uint32_t track, std::uint32_t year,
                             const std::string& release = {}) {
    auto entry = track_at(path, {"Wren", "Wren", track, {.year = year}});
    entry.item.extension = path.substr(path.rfind('.') + 1);
    if (!release.empty()) {
      entry.item.details.tags["musicbrainz_albumid"] = release;
    }
    return entry;
  }

  std::string list(const ItemId& parent, const ListOptions& options = {}) {
    return titles_in(index.browse({parent, "", 500, options}, LibraryView(machine)));
  }
  std::string list(View view) { return list(view_id(view)); }
  Item show(const ItemId& id) { return index.show({id}, LibraryView(machine)).value().items.at(0); }
  /// The tracks of each listed album.
  std::string albums() {
    const auto page = index.browse({view_id(View::albums), "", 500}, LibraryView(machine));
    std::string all;
    for (const auto& album : page.value().items) {
      all += "(" + list(album.id) + ")";
    }
    return all;
  }
  std::string credits(const ItemId& id) {
    std::string all;
    for (const auto& credit : credits_of(show(id))) {
      EXPECT_EQ(show(credit.id).title, credit.name);
      all.append(role_name(credit.role)).append("=").append(credit.name);
      all.append(credit.instrument.empty() ? "" : "/").append(credit.instrument).append("|");
    }
    return all;
  }
};

TEST_F(MusicLibrary, ArtistsWithOneNameAreToldApartByTheirMusicBrainzIds) {
  const auto ember = [](const std::string& album, const std::string& id, std::int64_t added_ms) {
    auto entry = track_at(album + "/1.mp3", {"Ember", album, 1});
    entry.item.added_at_ms = added_ms;
    entry.item.details.tags["composer"] = "Ember";
    if (!id.empty()) {
      entry.item.details.tags["musicbrainz_artistid"] = id;
      entry.item.details.tags["musicbrainz_albumartistid"] = id;
    }
    return entry;
  };
  put({ember("Coal", "aa", 1), ember("Plain", "", 2)});
  EXPECT_EQ(list(View::artists), "Ember");
  put({ember("Ash", "bb", 3), ember("Soot", "BB", 4)});
  EXPECT_EQ(list(View::artists), "Ember|Ember");
  EXPECT_EQ(list(artist_id("Ember")), "Coal|Plain");
  const auto song = show(id_at("Ash/1.mp3"));
  EXPECT_EQ(list(song.context.artist), "Ash|Soot");
  EXPECT_EQ(show(song.context.artist).details.tag("musicbrainz_artistid").size(), 2U);
  EXPECT_EQ(show(song.context.album).context.artist, song.context.artist);
  for (const auto& credit : credits_of(song)) {
    EXPECT_EQ(credit.id, song.context.artist) << role_name(credit.role);
  }
  put({ember("Ash", "aa", 3)});
  EXPECT_EQ(list(song.context.artist), "Soot");
  apply({ItemRemoved{id_at("Soot/1.mp3")}});
  EXPECT_EQ(list(View::artists), "Ember");
  EXPECT_EQ(list(artist_id("Ember")), "Ash|Coal|Plain");
}

TEST_F(MusicLibrary, FoldersOfARecordsSidesAreOneAlbum) {
  put({wren("LP/Side B/c.mp3", 1, 1994), wren("LP/Side A/b.mp3", 2, 1994),
       wren("LP/Side A/z.mp3", 1, 1994)});
  EXPECT_EQ(albums(), "(z|b|c)");
  for (const auto* title : {"Faced", "Side", "West Side 2", "Side Z", "Cara"}) {
    EXPECT_EQ(split_disc(title).disc, 0U) << title;
  }
}

TEST_F(MusicLibrary, TwoReleasesAreTwoAlbumsAndTheFirstAddedKeepsItsId) {
  put({wren("new/c.mp3", 1, 2001, "b"), wren("new/d.mp3", 2, 2001, "b")});
  auto older = std::vector{wren("old/a.mp3", 1, 1994, "a"), wren("old/b.mp3", 2, 1994, "a")};
  older[0].item.added_at_ms = older[1].item.added_at_ms = 5;
  put(older);
  EXPECT_EQ(albums(), "(a|b)(c|d)");
  EXPECT_EQ(list(album_id("Wren", "Wren")), "c|d");
  EXPECT_EQ(list(show(id_at("old/a.mp3")).context.album), "a|b");
  EXPECT_EQ(show(artist_id("Wren")).context.child_count, 2U);
  apply({ItemRemoved{id_at("new/c.mp3")}, ItemRemoved{id_at("new/d.mp3")}});
  EXPECT_EQ(albums(), "(a|b)");
}

TEST_F(MusicLibrary, CopiesAndOtherYearsAreAlbumsOfTheirOwn) {
  put({wren("x/a.mp3", 1, 1994), wren("x/b.mp3", 2, 1994), wren("x/a.flac", 1, 1994),
       wren("x/b.flac", 2, 1994), wren("y/c.mp3", 7, 2001)});
  EXPECT_EQ(albums(), "(a|b)(a|b)(c)");
}

TEST_F(MusicLibrary, OneFolderStaysOneAlbumWhateverItsYearsReleasesAndFormats) {
  put({wren("x/a.mp3", 1, 1994, "a"), wren("x/b.flac", 2, 2001, "b"), wren("x/c.m4a", 3, 0)});
  EXPECT_EQ(albums(), "(a|b|c)");
}

TEST_F(MusicLibrary, TheDiscsOfASetStayTogetherBesideAnotherEdition) {
  put({wren("x/CD1/a.mp3", 1, 1994, "a"), wren("x/CD2/b.mp3", 1, 1995, "a2"),
       wren("y (Disc 1)/c.mp3", 1, 2001, "b"), wren("y (Disc 2)/d.mp3", 1, 2001, "b")});
  EXPECT_EQ(albums(), "(a|b)(c|d)");
  EXPECT_EQ(show(id_at("x/CD2/b.mp3")).details.disc, 2U);
  EXPECT_EQ(show(album_id("Wren", "Wren")).context.discs, (std::vector<AlbumDisc>{{1}, {2}}));
}

TEST_F(MusicLibrary, AnAlbumWithUnevenAlbumArtistsIsOneAndKeepsEveryId) {
  put({track_at("m/a.mp3", {"A", "Mix", 1, {"A"}}), track_at("m/b.mp3", {"B", "Mix", 2, {"B"}}),
       track_at("m/c.mp3", {"C", "Mix", 3, {"C"}}), track_at("s/d.mp3", {"D", "Set", 1, {"D"}}),
       track_at("s/e.mp3", {"D", "Set", 2, {"D"}}), track_at("s/f.mp3", {"D & E", "Set", 3}),
       track_at("g.mp3", {"G", "Best", 4, {"G"}}), track_at("h.mp3", {"H", "Best", 9, {"H"}})});
  EXPECT_EQ(albums(), "(g)(h)(a|b|c)(d|e|f)");
  EXPECT_EQ(show(album_id("Mix", "B")).id, album_id("Mix", "Various Artists"));
  EXPECT_EQ(list(album_id("Set", "D & E")), "d|e|f");
  EXPECT_EQ(list(View::album_artists), "D|G|H|Various Artists");
  const LinkedItem link(index, LibraryView(machine), album_id("Mix", "B"));
  const auto linked = link.answer(ShowItem{album_id("Mix", "B")});
  EXPECT_EQ(titles_in(link.answer(BrowseItems{linked.value().items.at(0).id, "", 9})), "a|b|c");
}

TEST_F(MusicLibrary, EverySongIsOnAListedAlbumThatHasAnArtist) {
  put({track_at("a.mp3"), track_at("Ann/Tape/CD1/b.mp3"), track_at("Ann/Tape/CD2/c.mp3"),
       track_at("Bo/Tape/d.mp3", {.details = {.genre = "Other"}}), track_at("e.mp3", {"Cy"}),
       track_at("f.mp3", {"", "Nobody's"})});
  EXPECT_EQ(list(View::albums), "Nobody's|Tape|Tape|Unknown album|Unknown album");
  EXPECT_EQ(list(show(id_at("Ann/Tape/CD1/b.mp3")).context.album), "b|c");
  const auto tracks = index.browse({view_id(View::tracks), "", 9}, LibraryView(machine));
  for (const auto& track : tracks.value().items) {
    const auto album = show(track.context.album);
    EXPECT_EQ(album.title, track.context.album_title);
    EXPECT_EQ(album.artist, track.title == "e" ? "Cy" : "Unknown artist");
    EXPECT_EQ(show(album.context.artist).title, track.context.album_artist);
    EXPECT_EQ(track.context.artist, album.context.artist);
  }
  apply({ItemRemoved{id_at("a.mp3")}});
  EXPECT_EQ(list(album_id("", "")), "d");
}

TEST_F(MusicLibrary, AGuestLearnsNoFolderNamePictureOrEditionOutsideTheShare) {
  put({track_at("Secret/CD1/a.mp3"), wren("Wren/old/b.mp3", 1, 1994),
       wren("Wren/new/c.mp3", 1, 2001), entry_at("Wren/artist.jpg", ItemKind::image)});
  const auto guest = LibraryView(machine).within({id_at("Secret/CD1"), id_at("Wren/new")});
  EXPECT_EQ(titles_in(index.browse({view_id(View::albums), "", 9}, guest)), "CD1|Wren");
  EXPECT_EQ(titles_in(index.browse({album_id("Wren", "Wren"), "", 9}, guest)), "c");
  EXPECT_FALSE(index.show({show(id_at("Secret/CD1/a.mp3")).context.album}, guest));
  EXPECT_EQ(show(artist_id("Wren")).context.picture, id_at("Wren/artist.jpg"));
  EXPECT_TRUE(index.show({artist_id("Wren")}, guest).value().items.at(0).context.picture.is_zero());
}

TEST_F(MusicLibrary, AFilteredListNamesItsAlbumsAsTheWholeLibraryDoes) {
  put({wren("old/a.mp3", 1, 1994), wren("new/b.mp3", 1, 2001)});
  const auto first_of = [this](View view) {
    const BrowseItems query{view_id(view), "", 9, {.only_filters = true}, {id_at("new")}};
    return index.browse(query, LibraryView(machine)).value().items.at(0);
  };
  EXPECT_EQ(list(first_of(View::albums).id), "b");
  EXPECT_EQ(list(first_of(View::tracks).context.album), "b");
}

TEST_F(MusicLibrary, ArtistsHaveRolesSortNamesAndIds) {
  const TextTags tags{{"artists", "Beth Hart/Joe Bonamassa"},
                      {"artistsort", "Hart, Beth & Bonamassa, Joe"},
                      {"musicbrainz_artistid", "h/b"},
                      {"composer", "Lennon/McCartney"},
                      {"producer", "AC/DC"},
                      {"performer", "Ida (cello/viola)"}};
  put({track_at("a.mp3", {"Beth Hart & Joe Bonamassa", "Duo", 1, {"The Birches", "", tags}}),
       track_at("b.mp3", {"Die Erlen", "Laub", 1, {.tags = {{"albumartistsort", "Erlen, Die"}}}})});
  EXPECT_EQ(credits(id_at("a.mp3")),
            "artist=Beth Hart|artist=Joe Bonamassa|albumartist=The Birches|composer=Lennon|"
            "composer=McCartney|performer=Ida/cello/viola|producer=AC/DC|");
  EXPECT_EQ(list(View::artists), "The Birches|Joe Bonamassa|Die Erlen|Beth Hart");
  EXPECT_EQ(list(view_id(View::artists), {0, {{SortField::title, true}}}),
            "Beth Hart|Die Erlen|Joe Bonamassa|The Birches");
  EXPECT_EQ(list(View::album_artists), "The Birches|Die Erlen");
  EXPECT_EQ(list(View::composers), "Lennon|McCartney");
  EXPECT_EQ(show(artist_id("Joe Bonamassa")).details.tags,
            (TextTags{{"artistsort", "Bonamassa, Joe"}, {"musicbrainz_artistid", "b"}}));
  EXPECT_EQ(show(artist_id("Die Erlen")).context.roles, main_roles);
  EXPECT_EQ(list(artist_id("Beth Hart & Joe Bonamassa")), "Duo");
}

TEST_F(MusicLibrary, AnArtistListsItsOtherCreditsOnlyIfTheyAreMost) {
  const ItemDetails by_ann{.tags = {{"composer", "Ann"}}};
  put({track_at("a.mp3", {"Ann", "Own", 1}), track_at("b.mp3", {"Bo", "Covers", 1, by_ann}),
       track_at("c.mp3", {"Bo", "Covers", 2})});
  EXPECT_EQ(list(artist_id("Ann")), "Own");
  put({track_at("d.mp3", {"Cy", "More", 1, by_ann})});
  EXPECT_EQ(list(artist_id("Ann")), "Own|Covers|More");
  const LibraryView view(machine);
  EXPECT_EQ(expand_containers(index.items(view), {artist_id("Ann")}).value(),
            (std::vector{id_at("a.mp3"), id_at("b.mp3"), id_at("d.mp3")}));
}

TEST_F(MusicLibrary, APictureBelongsToTheArtistAfterWhomItsFolderIsNamed) {
  put({track_at("AC_DC/Live/a.mp3", {"AC/DC", "Live"}),
       entry_at("AC_DC/Folder.JPG", ItemKind::image),
       track_at("Bach/Suites/b.mp3", {"Ida", "Suites", 1, {.tags = {{"composer", "Bach"}}}}),
       entry_at("Bach/artist.png", ItemKind::image), track_at("x/c.mp3", {"Cy", "Solo"}),
       entry_at("x/artist.jpg", ItemKind::image)});
  EXPECT_EQ(show(artist_id("AC/DC")).context.picture, id_at("AC_DC/Folder.JPG"));
  EXPECT_EQ(show(artist_id("Bach")).context.picture, id_at("Bach/artist.png"));
  EXPECT_TRUE(show(artist_id("Ida")).context.picture.is_zero());
  EXPECT_EQ(show(artist_id("Cy")).context.picture, id_at("x/artist.jpg"));
}

TEST_F(MusicLibrary, AFolderAboveDiscsHasThePictureOfAComposerWhoseSortNameItHas) {
  const ItemDetails by_ort{.tags = {{"composer", "Béla Ort"}, {"composersort", "Ort, Béla"}}};
  put({track_at("Ort, Bela/Suites/CD1/b.mp3", {"Ida", "Suites", 1, by_ort}),
       entry_at("Ort, Bela/folder.png", ItemKind::image)});
  EXPECT_EQ(show(artist_id("Béla Ort")).context.picture, id_at("Ort, Bela/folder.png"));
}

TEST_F(MusicLibrary, AComposersPictureFollowsItsFileAndTheNameOfItsFolder) {
  put({track_at("Ort/Suites/b.mp3", {"Ida", "Suites", 1, {.tags = {{"composer", "Ort"}}}})});
  const auto picture = [this] { return show(artist_id("Ort")).context.picture; };
  EXPECT_TRUE(picture().is_zero());
  put({entry_at("Ort/folder.png", ItemKind::image)});
  EXPECT_EQ(picture(), id_at("Ort/folder.png"));
  auto folder = entry_at("Ort", ItemKind::container);
  folder.item.title = "Other";
  put({folder});
  EXPECT_TRUE(picture().is_zero());
  put({entry_at("Ort", ItemKind::container)});
  EXPECT_EQ(picture(), id_at("Ort/folder.png"));
  apply({ItemRemoved{id_at("Ort/folder.png")}});
  EXPECT_TRUE(picture().is_zero());
}

TEST_F(MusicLibrary, AnAlbumHasItsOwnTagsAndStandsAtItsFirstRelease) {
  const TextTags tags{
      {"originaldate", "1971-02"},          {"discsubtitle", "Morning"}, {"mood", "calm"},
      {"musicbrainz_recording_id", "abcd"}, {"work", "Suite"},           {"isrc", "DEA12"}};
  put({track_at("a.mp3", {"X", "The Remaster", 1, {.tags = tags, .year = 2011}}),
       track_at("b.mp3", {"X", "Sequel", 1, {.year = 1980}})});
  EXPECT_EQ(list(View::albums), "The Remaster|Sequel");
  EXPECT_EQ(list(artist_id("X")), "The Remaster|Sequel");
  const auto album = show(album_id("The Remaster", "X"));
  EXPECT_EQ(album.details.tags, (TextTags{{"originaldate", "1971-02"}, {"mood", "calm"}}));
  EXPECT_EQ(album.context.discs, (std::vector<AlbumDisc>{{1, "Morning"}}));
  EXPECT_EQ(show(id_at("a.mp3")).details.tags, tags);
  EXPECT_EQ(titles_in(index.search({"suite dea12", "", 9}, LibraryView(machine))), "a");
  EXPECT_EQ(titles_in(index.search({"abcd", "", 9}, LibraryView(machine))), "");
}

TEST_F(MusicLibrary, AudiobooksAreAlbumsOutsideTheSongs) {
  auto book = track_at("books/Tale.m4b", {"Ann", "", 0, {.is_audiobook = true}});
  book.item.extension = "m4b";
  book.item.details.chapters = {{0, "One"}, {500, "Two"}};
  put({book, track_at("books/Saga/1.mp3", {"Ann", "", 1, {.is_audiobook = true}}),
       track_at("song.mp3", {"Bo", "Solo"})});
  EXPECT_EQ(list(View::audiobooks), "Saga|Tale");
  EXPECT_EQ(list(View::songs), "song");
  EXPECT_EQ(list(View::tracks), "1|song|Tale");
  EXPECT_EQ(show(book.item.id).details.chapters, book.item.details.chapters);
}

}  // namespace
}  // namespace hearth::home
