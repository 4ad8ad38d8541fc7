// Personal data while people change their files.

#include "actors/library/entries/tag_values.hpp"
#include "messages/home/library_question.hpp"
#include "tests/actors/library/personal/changing_home.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

/// Does to one file what people do. What is deleted or overwritten goes into `attic`.
void change_a_file(ChangingHome& home, std::vector<ModelFile>& attic, std::mt19937& chance) {
  const auto put = [&](const std::string& path, const ModelFile& file) {
    if (const auto before = home.disk.extract(path)) {
      attic.push_back(before.mapped());
    }
    home.disk[path] = file;
  };
  const auto* const folder = chance() % 2 == 0 ? "/a/" : "/b/";
  const auto anywhere = folder + std::to_string(chance() % 8);
  const auto action = chance() % 8;
  if (home.disk.empty() || (action < 2 && !attic.empty())) {
    std::swap(attic[chance() % attic.size()], attic.back());
    auto back = std::move(attic.back());
    attic.pop_back();
    const auto overwritten = home.disk.find(anywhere);
    back.key =
        overwritten != home.disk.end() && action == 0 ? overwritten->second.key : home.new_key();
    put(anywhere, back);
    return;
  }
  auto taken = home.disk.extract(
      std::next(home.disk.begin(), static_cast<std::ptrdiff_t>(chance() % home.disk.size())));
  auto& file = taken.mapped();
  auto path = anywhere;
  if (action == 2) {  // It is deleted.
    attic.push_back(file);
    return;
  }
  if (action == 3) {  // It is copied to another disk.
    file.key = home.new_key();
  } else if (action == 4) {  // A better copy takes its place.
    file = {file.item, home.new_key(), home.new_key(), static_cast<std::uint32_t>(home.new_key())};
    file.item.duration_ms = 199'000 + chance() % 2000;
  } else if (action == 5) {  // It is retagged where it is.
    file.item.title += "!x";
    file.item.album += "y";
    file.bytes = home.new_key();
    path = taken.key();
  } else if (action == 6) {  // A tagger files a corrected copy.
    file.item.album += "z";
    file.bytes = home.new_key();
    file.key = home.new_key();
  }
  put(path, file);
}

void change_files_at_random(unsigned seed) {
  constexpr unsigned recordings = 6;
  std::mt19937 chance(seed);
  ChangingHome home;
  for (unsigned i = 0; i < recordings; ++i) {  // Any two share a title, an artist or an album.
    home.disk["/a/" + std::to_string(i)] =
        home.song(i, "Song " + std::to_string(i / 2), i % 2 == 0 ? "Ann" : "Bob", "Best");
  }
  home.scan();
  const auto playlist = home.playlist_of_all();
  const auto entries = home.list(playlist);
  for (const auto& entry : entries) {
    static_cast<void>(home.change({AddFavourite{entry.id}}));
    for (auto plays = std::stoul(entry.details.genre); plays > 0; --plays) {
      static_cast<void>(home.change({CountPlay{entry.id}}));
    }
  }
  std::vector<ModelFile> attic;
  for (unsigned step = 0; step < 40; ++step) {
    SCOPED_TRACE("seed " + std::to_string(seed) + ", step " + std::to_string(step));
    if (const auto trouble = chance() % 12; trouble == 0) {
      home.scan({"/b"});
    } else if (trouble == 1) {
      home.lose_the_catalogue();
    } else if (trouble < 5) {
      home.restart(trouble != 2);
    }
    change_a_file(home, attic, chance);
    home.scan();
    home.expect_replay_to_give_memory();
    std::string expected;
    for (const auto& entry : entries) {
      const auto is_it = [&](const ModelFile& file) {
        return file.item.details.genre == entry.details.genre;
      };
      expected += entry.details.genre + (std::ranges::any_of(attic, is_it) ? "? " : " ");
    }
    ASSERT_EQ(home.recordings(playlist), expected);
    const auto favourites = home.list(view_id(View::favourites));
    ASSERT_EQ(favourites.size(), recordings);
    ASSERT_TRUE(std::ranges::all_of(favourites, [](const Item& each) {
      return std::to_string(each.context.marks.play_count) == each.details.genre;
    }));
  }
}

TEST(PersonalFollowing, EveryEntryAndMarkStaysWithItsRecordingWhateverHappensToTheFiles) {
  for (unsigned seed = 1; seed <= suite::sweep(10U, 60U) && !HasFailure(); ++seed) {
    change_files_at_random(seed);
  }
}

/// Each list of marks has what the marks of the tracks and albums give, in their order.
void expect_lists_of_marks(ChangingHome& home) {
  const auto tracks = home.list(view_id(View::tracks));
  auto albums = home.list(view_id(View::albums));
  for (auto& album : albums) {
    auto& sum = album.context.marks;
    sum.play_count = 0;
    for (const auto& track : tracks) {
      sum.play_count += track.context.album == album.id ? track.context.marks.play_count : 0;
    }
  }
  auto both = tracks;
  both.insert(both.end(), albums.begin(), albums.end());
  const auto expect = [&](View view, std::vector<Item> wanted, auto rank) {
    const auto rank_of = [&](const Item& item) { return rank(item.context.marks); };
    std::erase_if(wanted, [&](auto& item) { return rank_of(item) == rank(PersonalMarks{}); });
    std::ranges::sort(wanted, {}, &Item::id);
    std::ranges::stable_sort(wanted, std::greater(), rank_of);
    EXPECT_TRUE(home.list(view_id(view), {}) == wanted) << view_with_id(view_id(view))->name;
  };
  expect(View::history, tracks, std::mem_fn(&PersonalMarks::played_at_ms));
  expect(View::most_played, tracks, std::mem_fn(&PersonalMarks::play_count));
  expect(View::resume, tracks,
         [](auto one) { return one.position_ms == 0 ? 0 : one.played_at_ms; });
  expect(View::favourites, both, std::mem_fn(&PersonalMarks::favourite_at_ms));
  expect(View::rated, both, std::mem_fn(&PersonalMarks::rating));
  expect(View::played_albums, albums, std::mem_fn(&PersonalMarks::played_at_ms));
  expect(View::most_played_albums, albums,
         [](auto one) { return std::pair(one.play_count, one.played_at_ms); });
  expect(View::favourite_albums, albums, std::mem_fn(&PersonalMarks::favourite_at_ms));
  expect(View::rated_albums, albums, std::mem_fn(&PersonalMarks::rating));
}

void mark_something(ChangingHome& home, std::mt19937& chance) {
  const auto action = chance() % 6;
  const auto all =
      home.list(view_id(action < 3 && chance() % 2 == 0 ? View::albums : View::tracks));
  if (!all.empty()) {
    const auto id = all[chance() % all.size()].id;
    const std::array<PersonalCommand, 6> commands{
        AddFavourite{id},
        RemoveFavourite{id},
        SetRating{id, static_cast<std::uint32_t>(chance() % 6)},
        CountPlay{id},
        CountPlay{id},
        SetPosition{id, 5}};
    ASSERT_TRUE(home.change({commands.at(action)}));
  }
}

TEST(PersonalFollowing, TheKeptListsEqualAPlainComputationAfterAnyMarksAndChanges) {
  for (unsigned seed = 1; seed <= suite::sweep(2U, 12U) && !HasFailure(); ++seed) {
    std::mt19937 chance(seed);
    ChangingHome home;
    for (unsigned i = 0; i < 8; ++i) {
      home.disk[(i % 3 == 0 ? "/b/" : "/a/") + std::to_string(i)] =
          home.song(i, "Song " + std::to_string(i), "Ann", "Disc " + std::to_string(i / 3));
    }
    home.scan();
    if (seed % 2 == 0) {
      home.caller = {LibraryScope(std::vector<LibraryPlace>{{"/a", ""}}), AccountId{{1}}};
    }
    std::vector<ModelFile> attic;
    for (unsigned step = 1; step <= 60 && !HasFailure(); ++step) {
      SCOPED_TRACE("seed " + std::to_string(seed) + ", step " + std::to_string(step));
      if (chance() % 3 == 0) {
        change_a_file(home, attic, chance);
        home.scan();
      } else {
        mark_something(home, chance);
      }
      expect_lists_of_marks(home);
      const auto kept = home.list(view_id(View::favourites));
      const auto top = home.list(view_id(View::top));
      if (step % 5 == 0) {
        home.restart(step % 15 != 0);
        home.scan();
        EXPECT_TRUE(home.list(view_id(View::favourites)) == kept);
        EXPECT_TRUE(home.list(view_id(View::top)) == top);
      }
    }
  }
}

class PersonalFollowingTwo : public ::testing::Test {
 public:
  void SetUp() override {
    home.disk = {{"/a/1", home.song(1, "One", "Ann", "First")},
                 {"/a/2", home.song(2, "Two", "Ann", "First")}};
    home.scan();
  }

  ChangingHome home;
};

TEST_F(PersonalFollowingTwo, OnlyAnEditThatSawAMissingEntryRemovesIt) {
  const auto playlist = home.playlist_of_all();
  const auto entries = home.list(playlist);
  home.disk.erase("/a/1");
  home.scan();
  EXPECT_EQ(home.recordings(playlist, {}), "2 ");
  ReplaceEntries edit{playlist, {entries[1].id, entries[1].id}};
  ASSERT_TRUE(home.change({edit}));
  EXPECT_EQ(home.recordings(playlist), "1? 2 2 ");
  edit.with_missing = true;
  edit.items = {entries[1].id, entries[0].id};
  ASSERT_TRUE(home.change({edit}));
  EXPECT_EQ(home.recordings(playlist), "2 1? ");
  edit.items.pop_back();
  ASSERT_TRUE(home.change({edit}));
  EXPECT_EQ(home.recordings(playlist), "2 ");
}

TEST_F(PersonalFollowingTwo, AnotherVersionOfTheSongInheritsNothing) {
  home.disk["/a/1"].item.details.tags["musicbrainz_recording_id"] = "studio";
  home.disk["/a/1"].item.details.year = 1994;
  home.disk["/a/1"].bytes = home.new_key();
  home.scan();
  const auto playlist = home.playlist_of_all();
  home.disk.erase("/a/1");
  for (const auto* name : {"/a/live", "/a/long", "/a/id", "/a/year"}) {
    home.disk[name] = home.song(9, "One", "Ann", "First");
  }
  home.disk["/a/live"].item.album = "Live";
  home.disk["/a/long"].item.duration_ms += 20'000;
  home.disk["/a/id"].item.details.tags["musicbrainz_recording_id"] = "demo";
  home.disk["/a/year"].item.details.year = 2001;
  home.scan();
  EXPECT_EQ(home.recordings(playlist), "1? 2 ");
  home.disk["/b/x"] = home.song(1, "Eins", "Anna", "Hits");
  home.disk["/b/x"].item.details.tags["musicbrainz_recording_id"] = "STUDIO";
  home.scan();
  EXPECT_EQ(home.recordings(playlist), "1 2 ");
}

TEST_F(PersonalFollowingTwo, ACopyWithTheSameSoundMayHaveACorrectedArtistAndId) {
  home.disk["/a/1"].item.track = 1;
  home.disk["/a/1"].item.details.tags["musicbrainz_recording_id"] = "wrong";
  home.disk["/a/1"].bytes = home.new_key();
  home.scan();
  const auto playlist = home.playlist_of_all();
  auto& copy = home.disk["/b/x"] = home.disk.extract("/a/1").mapped();
  copy.item.artist = "Söder, A.";
  copy.item.details.tags["musicbrainz_recording_id"] = "right";
  copy.key = copy.bytes = home.new_key();
  home.scan();
  EXPECT_EQ(home.recordings(playlist).find('?'), std::string::npos);
}

TEST_F(PersonalFollowingTwo, AFavouriteAlbumAndArtistFollowTheirRetaggedTracks) {
  ASSERT_TRUE(home.change({AddFavourite{group_id(Collection::album, "First", "Ann")}}));
  ASSERT_TRUE(home.change({AddFavourite{group_id(Collection::artist, "Ann")}}));
  home.disk.erase("/a/1");
  home.scan();
  home.restart();
  auto& file = home.disk["/a/2"];
  file.item.album = "Debut";
  file.item.artist = "Anne Söder";
  file.bytes = home.new_key();
  home.scan();
  EXPECT_EQ(testing::titles_in(home.ask(BrowseItems{view_id(View::favourites), "", 9})),
            "Anne Söder|Debut");
}

TEST_F(PersonalFollowingTwo, AFavouriteAlbumFollowsIntoTheAlbumThatItBecomesAPartOf) {
  const auto add = [this](unsigned number, const std::string& artist) {
    auto& file = home.disk["/b/" + artist] = home.song(number + 10, "Song", artist, "Mix");
    file.item.track = number;
    file.item.details.album_artist = artist;
    home.scan();
  };
  add(1, "Bo");
  add(2, "Cy");
  const auto former = group_id(Collection::album, "Mix", "Cy");
  ASSERT_TRUE(home.change({AddFavourite{former}}));
  add(3, "Di");
  const BrowseItems favourites{view_id(View::favourites), "", 9};
  const auto album = home.ask(favourites).value().items.at(0);
  EXPECT_EQ(album.artist, "Various Artists");
  EXPECT_NE(album.context.marks.favourite_at_ms, 0);
  ASSERT_TRUE(home.change({RemoveFavourite{former}}));
  EXPECT_EQ(testing::titles_in(home.ask(favourites)), "");
}

TEST_F(PersonalFollowingTwo, AGuestLearnsNothingOfACopyOutsideTheShare) {
  home.caller = {LibraryScope({LibraryPlace{"/a", ""}}), AccountId{{7}}};
  const auto playlist = home.playlist_of_all();
  home.disk["/b/1"] = home.song(1, "One", "Ann", "First");
  home.disk.erase("/a/1");
  home.scan();
  EXPECT_EQ(home.recordings(playlist), "1? 2 ");
  EXPECT_EQ(home.list(playlist, {.for_export = true}).at(1).context.file_name, "2");
  home.restart();
  home.caller.scope = LibraryScope({LibraryPlace{"/b", ""}});
  EXPECT_EQ(home.recordings(playlist), "1 ");
}

TEST_F(PersonalFollowingTwo, AnImportFindsItsFilesAtAnotherHomeAndCanBeRepeated) {
  const auto exported = home.list(home.playlist_of_all(), {.for_export = true});
  EXPECT_EQ(exported.at(0).context.file_name, "/a/1");
  ChangingHome other;
  other.disk["/b/zwei"] = other.song(2, "two", "Ann", "First");
  other.scan();
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(testing::titles_in(other.change({ImportPlaylist{"All", exported}})), "One");
  }
  const auto playlists = other.list(view_id(View::playlists));
  ASSERT_EQ(playlists.size(), 1U);
  other.restart();
  EXPECT_EQ(other.recordings(playlists.front().id), "1? 2 ");
  other.disk["/a/eins"] = other.song(1, "One", "Ann", "First");
  other.scan();
  EXPECT_EQ(other.recordings(playlists.front().id), "1 2 ");
}

TEST_F(PersonalFollowingTwo, AFullDiskRefusesChangesAndPutsScansOff) {
  const auto playlist = home.playlist_of_all();
  home.take(SetDiskFull{true});
  const auto appends = home.appends;
  home.disk.erase("/a/1");
  home.scan();
  EXPECT_EQ(home.change({DeletePlaylist{playlist}}).error().code, ErrorCode::disk_full);
  EXPECT_EQ(home.recordings(playlist), "1 2 ");
  EXPECT_EQ(home.appends, appends);
  home.take(SetDiskFull{false});
  EXPECT_EQ(home.recordings(playlist), "1? 2 ");
}

}  // namespace
}  // namespace hearth::home
