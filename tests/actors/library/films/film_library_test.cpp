#include "actors/library/entries/tag_values.hpp"
#include "actors/library/links/linked_item.hpp"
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

using testing::entry_at;
using testing::id_at;
using testing::titles_in;

class FilmLibrary : public ::testing::Test, public testing::StoredLibrary {
 public:
  static CatalogueEntry file_at(const std::string& path, std::optional<std::int64_t> taken = {}) {
    const bool is_image = path.ends_with(".jpg") || path.ends_with(".HEIC");
    auto entry = entry_at(path, is_image ? ItemKind::image : ItemKind::video);
    if (!is_image) {
      entry.item.title.clear();
      entry.item.duration_ms = 3000;
      entry.series = identify_video({entry.folder, entry.path}, entry.item);
    }
    entry.item.taken_at_s = taken;
    return entry;
  }
  void add(const std::vector<std::string>& paths) {
    for (const auto& path : paths) {
      put({file_at(path)});
    }
  }
  void add_series() {
    add({"Sea (2020)/Season 2/S02E01 C.mkv", "Sea (2020)/Season 1/S01E10 B.mkv",
         "Sea (2020)/Season 1/S01E02 A.mkv", "Sea (2020)/Specials/S00E01 X.mkv",
         "Sea (2020)/poster.jpg", "Sea (2020)/season02-poster.jpg", "Sea (2020)/Extras/Gag.mkv"});
  }
  LibraryView view() {
    LibraryView made(machine, scope);
    made.set_account({}, personal);
    return made;
  }
  std::string list(const ItemId& parent, const ListOptions& options = {}) {
    return titles_in(index.browse({parent, "", 500, options}, view()));
  }
  std::string list(View which, const ItemId& like = {}) {
    return list(view_id(which), {.subject = like});
  }
  Item show(const ItemId& id) { return index.show({id}, view()).value().items.at(0); }
  std::string title_of(const ItemId& id) { return id.is_zero() ? "" : show(id).title; }
  template <class Command>
  void mark(const std::string& path) {
    personal.apply({{}, ++now_ms, Command{id_at(path)}});
    index.forget_personal({});
  }
  void leave_at(const std::string& path, std::uint64_t position_ms) {
    personal.apply({{}, ++now_ms, SetPosition{id_at(path), position_ms}});
    index.forget_personal({});
  }

  const ItemId sea = group_id(Collection::series, "Sea", "2020");
  const ItemId first_season = group_id(Collection::season, "Sea", "2020 1");
  LibraryScope scope = LibraryScope::all();
  PersonalData personal;
  std::int64_t now_ms = 0;
};

TEST_F(FilmLibrary, EachVideoIsInTheViewOfItsRole) {
  add_series();
  add({"Up (2009).mkv", "Down (2001).mkv", "Up (2009)-trailer.mkv", "IMG_0001.MOV", "Lion.jpg"});
  EXPECT_EQ(list(View::films), "Down|Up");
  EXPECT_EQ(list(View::series), "Sea");
  EXPECT_EQ(list(View::episodes), "A|B|C|X");
  EXPECT_EQ(list(View::clips), "IMG_0001");
  EXPECT_EQ(list(View::photos), "Lion");
  EXPECT_EQ(list(group_id(Collection::month, "1970-01")), "IMG_0001|Lion");
  EXPECT_EQ(list(View::extras), "Gag|Up – Trailer");
  EXPECT_EQ(list(View::extras, id_at("Up (2009).mkv")), "Up – Trailer");
  EXPECT_EQ(list(View::extras, id_at("Down (2001).mkv")), "");
  EXPECT_EQ(list(View::extras, sea), "Gag");
  EXPECT_EQ(titles_in(index.search({"sea 2020", "", 9, view_id(View::series)}, view())), "Sea");
}

TEST_F(FilmLibrary, NoAnswerCarriesTheWatchedMarksOfAnNfoFile) {
  auto film = file_at("Up (2009).mkv");
  film.item.details.film.viewing = {.play_count = 2};
  put({film});
  EXPECT_EQ(view().shown(film).details.film.viewing, StatedViewing{});
  EXPECT_EQ(show(film.item.id).details.film.viewing, StatedViewing{});
}

TEST_F(FilmLibrary, AShotIsOneEntryInWhicheverOrderItsFilesComeAndGo) {
  std::vector<std::string> best_first{"IMG_E0300.jpg", "IMG_0300.jpg", "img_0300.HEIC"};
  std::mt19937 random(7);
  std::vector<bool> is_there(best_first.size());
  for (int step = 0; step < 60; ++step) {
    const auto at = random() % best_first.size();
    auto file = file_at(best_first[at], 1000);
    file.item.mime = best_first[at].ends_with("HEIC") ? "image/heic" : "image/jpeg";
    if (is_there[at]) {
      apply({ItemRemoved{id_at(best_first[at])}});
    } else {
      put({file});
    }
    is_there[at] = !is_there[at];
    std::string expected;
    for (auto each = best_first.size(); each-- > 0;) {
      expected = is_there[each] ? show(id_at(best_first[each])).title : expected;
    }
    ASSERT_EQ(list(View::photos), expected) << step;
    ASSERT_EQ(list(View::months), expected.empty() ? "" : "1970-01") << step;
  }
}

TEST_F(FilmLibrary, APhotoBorrowsAZoneOnlyFromTheCallersScope) {
  const auto photo = [](const std::string& path, std::int64_t hour, ClockKind clock) {
    auto file = file_at(path, 3600 * hour);
    file.item.details.clock = clock;
    file.item.details.utc_offset_min = clock == ClockKind::zoned ? 540 : 0;
    return file;
  };
  put({photo("Camera/A.jpg", 11, ClockKind::local), photo("Camera/C.jpg", 4, ClockKind::utc)});
  EXPECT_EQ(list(View::photos), "A|C");
  put({photo("Phone/B.jpg", 12 - 9, ClockKind::zoned)});
  EXPECT_EQ(list(View::photos), "C|B|A");
  scope = LibraryScope({{photo("Camera/A.jpg", 0, ClockKind::local).folder, "Camera"}});
  EXPECT_EQ(list(View::photos), "A|C");
  EXPECT_EQ(show(id_at("Camera/A.jpg")).details.utc_offset_min, 0);
}

TEST_F(FilmLibrary, AClipInUtcIsInTheMonthOfItsNeighboursZone) {
  constexpr std::int64_t february_s = std::int64_t{31} * 86'400;
  auto clip = file_at("PXL_0001.mp4", february_s + std::int64_t{4} * 3600);
  clip.item.details.clock = ClockKind::utc;
  auto photo = file_at("A.jpg", february_s + std::int64_t{3} * 3600);
  photo.item.details.clock = ClockKind::zoned;
  photo.item.details.utc_offset_min = -420;
  put({clip});
  EXPECT_EQ(list(View::months), "1970-02");
  put({photo});
  EXPECT_EQ(list(View::months), "1970-01");
  EXPECT_EQ(list(group_id(Collection::month, "1970-01")), "A|PXL_0001");
  EXPECT_EQ(show(clip.item.id).details.utc_offset_min, -420);
  apply({ItemRemoved{photo.item.id}});
  EXPECT_EQ(list(View::months), "1970-02");
}

TEST_F(FilmLibrary, CopiesOfAPhotoOrAClipAreOneEntryInEachScope) {
  const auto add_file = [this](const std::string& path, std::uint64_t fingerprint) {
    auto file = file_at(path, 1000);
    file.fingerprint = fingerprint;
    file.item.added_at_ms = ++now_ms;
    put({file});
  };
  const auto month = group_id(Collection::month, "1970-01");
  add_file("2019/A.jpg", 1);
  add_file("Summer/A(1).jpg", 1);
  add_file("2019/IMG_0001.MOV", 2);
  add_file("Summer/IMG_0001.MOV", 2);
  EXPECT_EQ(list(month), "A|IMG_0001");
  EXPECT_EQ(list(View::photos) + " " + list(View::clips), "A IMG_0001");
  scope = LibraryScope({{testing::media_root, "Summer"}});
  EXPECT_EQ(list(month), "A(1)|IMG_0001");
  scope = LibraryScope::all();
  add_file("2019/A.jpg", 3);
  EXPECT_EQ(list(View::photos), "A|A(1)");
  apply({ItemRemoved{id_at("2019/IMG_0001.MOV")}});
  EXPECT_EQ(list(View::clips), "IMG_0001");
}

TEST_F(FilmLibrary, FilmsAndSeriesAreFiledWithoutTheirArticles) {
  add({"Salt (2010).mkv", "The Glass Orchard (2019).mkv", "Theory (2001).mkv", "Heat (1995).mkv",
       "Sea (2020)/S01E01 A.mkv", "The Bay (2020)/S01E01 B.mkv"});
  const ListOptions by_title{.sort = {{SortField::title, false}}};
  for (const auto& options : {ListOptions{}, by_title}) {
    EXPECT_EQ(list(view_id(View::films), options), "The Glass Orchard|Heat|Salt|Theory");
    EXPECT_EQ(list(view_id(View::series), options), "The Bay|Sea");
  }
  EXPECT_EQ(list(View::episodes), "B|A");
}

TEST_F(FilmLibrary, AFilmIsFiledUnderTheSortTitleOfItsNfoFile) {
  add({"Salt (2010).mkv"});
  auto film = entry_at("Up (2009).mkv", ItemKind::video);
  Item nfo;
  nfo.details.film.role = VideoRole::film;
  nfo.details.tags["titlesort"] = "Balloons";
  VideoEvidence evidence{film.folder, film.path};
  evidence.nfo = nfo;
  film.item.title.clear();
  film.series = identify_video(evidence, film.item);
  put({film});
  EXPECT_EQ(list(View::films), "Up|Salt");
}

TEST_F(FilmLibrary, ASeriesHasSeasonsPostersAndAnOrderOfEpisodes) {
  add_series();
  add({"Sea (2020)/Season 1/S01E02 A 720p.mkv", "Sea (1980)/Sea S01E01.mkv"});
  EXPECT_EQ(list(View::series), "Sea|Sea");
  EXPECT_EQ(list(sea), "Season 1|Season 2|Specials");
  EXPECT_EQ(list(first_season), "A|B");
  EXPECT_EQ(show(first_season).parent, sea);
  std::string order;
  for (auto at = show(id_at("Sea (2020)/Season 1/S01E02 A 720p.mkv"));;
       at = show(at.context.film.next)) {
    order += at.title + ":" + title_of(at.context.film.poster) + " ";
    EXPECT_EQ(at.context.film.series, sea);
    if (at.context.film.next.is_zero()) {
      break;
    }
  }
  EXPECT_EQ(order, "A:poster B:poster C:season02-poster ");
  EXPECT_EQ(title_of(show(sea).context.picture), "poster");
  apply({ItemRemoved{id_at("Sea (2020)/Season 2/S02E01 C.mkv")},
         ItemRemoved{id_at("Sea (1980)/Sea S01E01.mkv")}});
  EXPECT_EQ(list(View::series), "Sea");
  EXPECT_EQ(list(sea), "Season 1|Specials");
}

TEST_F(FilmLibrary, TheNextEpisodeFollowsWhatWasWatched) {
  add_series();
  const auto progress = [this] {
    const auto film = show(sea).context.film;
    return std::to_string(film.progress.watched_count) + "/" + std::to_string(film.episode_count) +
           " " + title_of(film.progress.up_next) + " " + list(View::next_up);
  };
  EXPECT_EQ(progress(), "0/4 A ");
  leave_at("Sea (2020)/Season 1/S01E10 B.mkv", 1000);
  EXPECT_EQ(progress(), "0/4 B ");
  mark<CountPlay>("Sea (2020)/Season 1/S01E10 B.mkv");
  EXPECT_EQ(progress(), "1/4 C C");
  mark<CountPlay>("Sea (2020)/Season 2/S02E01 C.mkv");
  EXPECT_EQ(progress(), "2/4 A ");
  mark<CountPlay>("Sea (2020)/Season 1/S01E02 A.mkv");
  EXPECT_EQ(progress(), "3/4  ");
  add({"Sea (2020)/Season 3/S03E01 D.mkv"});
  EXPECT_EQ(progress(), "3/5 D D");
}

TEST_F(FilmLibrary, ASpecialIsWatchedWhereItsNfoFilePlacesIt) {
  add_series();
  const auto add_special = [this](const std::string& name, std::uint32_t season,
                                  std::uint32_t episode) {
    auto special = file_at("Sea (2020)/Specials/" + name + ".mkv");
    special.item.details.film.before_season = season;
    special.item.details.film.before_episode = episode;
    put({special});
  };
  add_special("S00E05 Within", 1, 10);
  add_special("S00E04 After", 1, UINT32_MAX);
  add_special("S00E03 Before", 2, 1);
  std::string run;
  for (auto id = id_at("Sea (2020)/Season 1/S01E02 A.mkv"); !id.is_zero();
       id = show(id).context.film.next) {
    run += title_of(id) + " ";
  }
  EXPECT_EQ(run, "A Within B After Before C ");
  mark<CountPlay>("Sea (2020)/Season 1/S01E10 B.mkv");
  EXPECT_EQ(list(View::next_up), "After");
}

TEST_F(FilmLibrary, ASharedSeasonTellsNothingOfTheFolderAbove) {
  add_series();
  scope = LibraryScope({{testing::media_root, "Sea (2020)/Season 1"}});
  EXPECT_EQ(list(View::series), "Season 1");
  EXPECT_EQ(list(View::episodes), "A|B");
  EXPECT_EQ(list(View::extras), "");
  EXPECT_EQ(list(View::extras, sea), "no item " + to_text(sea));
  EXPECT_FALSE(index.show({sea}, view()));
  const auto last = show(id_at("Sea (2020)/Season 1/S01E10 B.mkv"));
  EXPECT_EQ(last.details.film.series, "Season 1");
  EXPECT_TRUE(last.context.film.next.is_zero() && last.context.film.poster.is_zero());
  EXPECT_EQ(show(last.context.film.series).context.film.episode_count, 2U);
}

TEST_F(FilmLibrary, ALinkHoldsItsEpisodesAndPostersButNoProgress) {
  add_series();
  const auto last = id_at("Sea (2020)/Season 1/S01E10 B.mkv");
  mark<CountPlay>("Sea (2020)/Season 1/S01E02 A.mkv");
  const auto opens = [](const LinkedItem& link, const char* path) {
    return link.scope_for(id_at(path)) != LibraryScope();
  };
  const LinkedItem series(index, view(), sea);
  EXPECT_EQ(titles_in(series.answer(BrowseItems{first_season, "", 9})), "A|B");
  EXPECT_TRUE(opens(series, "Sea (2020)/Season 2/S02E01 C.mkv"));
  EXPECT_TRUE(opens(series, "Sea (2020)/season02-poster.jpg"));
  EXPECT_FALSE(opens(series, "Sea (2020)/Extras/Gag.mkv"));
  EXPECT_EQ(series.answer(ShowItem{sea}).value().items.at(0).context.film.progress,
            WatchProgress{});
  const LinkedItem season(index, view(), first_season);
  EXPECT_FALSE(opens(season, "Sea (2020)/Season 2/S02E01 C.mkv"));
  EXPECT_TRUE(season.answer(ShowItem{last}).value().items.at(0).context.film.next.is_zero());
  const LinkedItem episode(index, view(), last);
  EXPECT_EQ(episode.answer(ShowItem{last}).value().items.at(0).context.film, FilmContext{});
}

TEST_F(FilmLibrary, ALivePhotoIsOneEntry) {
  const auto month = group_id(Collection::month, "1970-01");
  put({file_at("IMG_2001.MOV", 1001), file_at("IMG_2002.MOV", 200'000)});
  EXPECT_EQ(list(View::clips), "IMG_2002|IMG_2001");
  put({file_at("IMG_2001.HEIC", 8200), file_at("IMG_2002.jpg", 9000)});
  EXPECT_EQ(list(month), "IMG_2001|IMG_2002|IMG_2002");
  EXPECT_EQ(list(View::clips), "IMG_2002");
  EXPECT_EQ(show(id_at("IMG_2001.HEIC")).context.film.motion, id_at("IMG_2001.MOV"));
  EXPECT_EQ(show(id_at("IMG_2001.MOV")).details.film.role, VideoRole::motion);
  EXPECT_NE(LinkedItem(index, view(), id_at("IMG_2001.HEIC")).scope_for(id_at("IMG_2001.MOV")),
            LibraryScope());
  apply({ItemRemoved{id_at("IMG_2001.HEIC")}});
  EXPECT_EQ(list(View::clips), "IMG_2002|IMG_2001");
}

TEST_F(FilmLibrary, TheTimelineHasNoArtwork) {
  add({"Up/Up (2009).jpg", "Up/fanart2.jpg", "Up/logo.jpg", "Up/Up (2009)-landscape.jpg",
       "Up/extrafanart/1.jpg", "Up/Up (2009).mkv", "Sea/landscape.jpg", "Sea/season01.jpg",
       "Sea/Season 1/S01E01-thumb.jpg", "Sea/Season 1/S01E01.mkv", "m/Scans/01.jpg",
       "m/booklet 02.jpg", "Trip/landscape.jpg", "Scans/Granny.jpg", "Up/Premiere.jpg"});
  put({testing::track_at("m/a.mp3")});
  EXPECT_EQ(list(View::photos), "Granny|landscape|Premiere");
  EXPECT_EQ(list(group_id(Collection::month, "1970-01")), "Granny|landscape|Premiere");
}

TEST_F(FilmLibrary, AnUpdatedIndexAnswersLikeANewOne) {
  const std::vector<std::string> folders{"", "Sea/", "Sea/Season 1/", "Sea/Extras/", "Sea/Scans/"};
  const std::vector<std::string> names{"Sea S01E01.mkv", "Sea S01E01.jpg", "sea s02e01.mkv",
                                       "Up (2009).mkv",  "Up (2009).jpg",  "poster.jpg",
                                       "logo.jpg",       "IMG_0001.MOV",   "IMG_0001.HEIC"};
  std::mt19937 chance(1);
  for (int round = 0; round < 400; ++round) {
    const auto path = folders[chance() % folders.size()] + names[chance() % names.size()];
    chance() % 2 == 0 ? apply({ItemRemoved{id_at(path)}}) : add({path});
    scope = round % 2 == 0 ? LibraryScope::all()
                           : LibraryScope({{testing::media_root, "Sea/Season 1"}});
    CatalogueIndex fresh;
    fresh.restore(machine);
    std::vector ids{view_id(View::series), view_id(View::months),   view_id(View::photos),
                    view_id(View::clips),  view_id(View::episodes), view_id(View::films)};
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const auto page = index.browse({ids[i], "", 500}, view()).value();
      ASSERT_TRUE(page == fresh.browse({ids[i], "", 500}, view()).value()) << round << path;
      for (const auto& item : page.items) {
        ids.insert(ids.end(), item.kind == ItemKind::container ? 1U : 0U, item.id);
      }
    }
  }
}

TEST_F(FilmLibrary, FilmsAndSeriesSurviveTheStoreAndTheCodec) {
  auto entry = file_at("Sea (2020)/Season 1/S01E02-E03 A.mkv");
  entry.series.plot = entry.item.details.film.plot = "Waves.";
  entry.disk.sidecars = 7;
  put({entry});
  EXPECT_EQ(machine.find(entry.item.id), entry);
  const CatalogueSnapshot sent{
      {entry, {show(sea), "", "", 0, 0, ""}, {show(entry.item.id), "", "", 0, 0, ""}}, {}, {}};
  EXPECT_TRUE(decode<CatalogueSnapshot>(encode(sent)).value() == sent);
}

}  // namespace
}  // namespace hearth::home
