// The handler over a real catalogue and index, for lists that are too large for a system test.

#include "nodes/home/subsonic/service.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_changed.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "tests/support/index_source.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <string>
#include <utility>

namespace hearth::subsonic {
namespace {

using testing::IndexSource;

class RecordedExchange final : public http::Exchange {
 public:
  [[nodiscard]] const http::Request& request() const override { return asked; }
  void respond(http::Response given) override { response = std::move(given); }
  void begin(http::Response /*head*/, std::uint64_t /*length*/) override { ADD_FAILURE(); }
  void write(Bytes /*chunk*/, std::function<void()> /*taken*/) override { ADD_FAILURE(); }
  void lend_socket(std::function<void(int)> /*ready*/) override { ADD_FAILURE(); }
  void end() override { ADD_FAILURE(); }
  void abort() override { ADD_FAILURE(); }
  void on_client_gone(std::function<void()> gone) override { leave = std::move(gone); }
  void mark_authenticated() override { is_authenticated = true; }

  http::Request asked;
  http::Response response;
  std::function<void()> leave;
  bool is_authenticated = false;
};

class SubsonicService : public ::testing::Test {
 protected:
  std::shared_ptr<RecordedExchange> start(const std::string& method, const std::string& query) {
    auto exchange = std::make_shared<RecordedExchange>();
    exchange->asked.method = "GET";
    exchange->asked.path = "/rest/" + method;
    exchange->asked.query = "u=a&p=b&v=1.16.1&c=test&f=json&" + query;
    handler_(exchange);
    return exchange;
  }

  nlohmann::json get(const std::string& method, const std::string& query = {}) {
    source_->items_read = 0;
    const auto exchange = start(method, query);
    while (!source_->waiting.empty()) {
      source_->answer_next();
    }
    return nlohmann::json::parse(exchange->response.body)["subsonic-response"];
  }

  /// One track for each album. "Rock" also occurs in another genre, and in every title.
  void add_tracks(std::size_t count) {
    static constexpr std::array tags{"Rock", "rock", "Hard Rock", "Jazz; Rock", "Jazz", "R&B", ""};
    std::mt19937 random(22);
    for (std::size_t i = 0; i < count; ++i) {
      const auto name = "Rock " + std::to_string(i);
      home::ItemDetails details{.genre = tags.at(random() % tags.size())};
      details.year = random() % 9 == 0 ? 0 : static_cast<std::uint32_t>(1960 + random() % 40);
      tracks_.push_back(testing::track_at("m/" + name + ".mp3", {"X", name, 1, details}));
    }
    source_->library.put(tracks_);
  }

  template <class Predicate>
  std::multiset<std::string> titles_where(Predicate accepts) const {
    std::multiset<std::string> titles;
    for (const auto& track : tracks_) {
      if (accepts(track.item.details)) {
        titles.insert(track.item.title);
      }
    }
    return titles;
  }

  static std::multiset<std::string> titles_of(const nlohmann::json& list, const char* field) {
    std::multiset<std::string> titles;
    for (const auto& entry : list) {
      titles.insert(entry[field].get<std::string>());
    }
    return titles;
  }

  static bool is_rock(const home::ItemDetails& details) {
    return details.genre == "Rock" || details.genre == "rock" || details.genre == "Jazz; Rock";
  }

  std::shared_ptr<IndexSource> source_ = std::make_shared<IndexSource>();
  std::vector<home::CatalogueEntry> tracks_;
  ErrorCode refusal_ = ErrorCode::none;
  http::EventLoop loop_;
  http::Handler handler_ = make_handler(
      loop_,
      [this](const Credentials& given, const media::Reply<Caller>& reply) {
        reply(refusal_ == ErrorCode::none ? Result<Caller>(Caller{{}, source_, given.user})
                                          : Error{refusal_, ""});
      },
      "1");
};

TEST_F(SubsonicService, ADirectoryIsListedWithoutReadingItsPhotos) {
  std::vector files{testing::track_at("Camera/memo.mp3"), testing::track_at("Camera/Old/a.mp3")};
  for (int number = 0; number < 1000; ++number) {
    const auto name = std::to_string(number) + ".jpg";
    files.push_back(testing::entry_at(name, home::ItemKind::image));
    files.push_back(testing::entry_at("Camera/" + name, home::ItemKind::image));
  }
  source_->library.put(files);
  const auto query = "id=" + to_text(testing::id_at("Camera"));
  const auto directory = get("getMusicDirectory", query);
  EXPECT_EQ(titles_of(directory["directory"]["child"], "title"),
            (std::multiset<std::string>{"Old", "memo"}));
  EXPECT_EQ(source_->items_read, 3U);
  EXPECT_EQ(get("getIndexes")["indexes"]["index"].size(), 1U);
  EXPECT_EQ(source_->items_read, 2U);
}

TEST_F(SubsonicService, GenresAreCountedWithoutReadingEveryTrack) {
  add_tracks(3000);
  std::map<std::string, std::size_t> counts;
  const auto answer = get("getGenres");
  for (const auto& genre : answer["genres"]["genre"]) {
    counts[genre["value"] == "rock" ? "Rock" : genre["value"].get<std::string>()] =
        genre["songCount"].get<std::size_t>();
  }
  EXPECT_EQ(counts.size(), 4U);
  EXPECT_EQ(counts["Rock"], titles_where(is_rock).size());
  EXPECT_EQ(counts["R&B"], titles_where([](auto& tags) { return tags.genre == "R&B"; }).size());
  EXPECT_LT(source_->items_read, 300U);
}

TEST_F(SubsonicService, PagesOfAGenreHoldEachOfItsSongsOnce) {
  add_tracks(1500);
  std::multiset<std::string> titles;
  for (int offset = 0; offset < 1500; offset += 170) {
    const auto query = "genre=ROCK&count=170&offset=" + std::to_string(offset);
    titles.merge(titles_of(get("getSongsByGenre", query)["songsByGenre"]["song"], "title"));
  }
  EXPECT_EQ(titles, titles_where(is_rock));
}

TEST_F(SubsonicService, RangesOfYearsSelectWhatAFilterWould) {
  add_tracks(480);
  std::mt19937 random(7);
  for (int round = 0; round < hearth::suite::sweep(6, 40); ++round) {
    const auto from = round == 0 ? 0 : 1955 + random() % 50;
    const auto to = 1955 + random() % 50;
    const auto is_between = [from, to](const auto& tags) {
      return tags.year >= std::min(from, to) && tags.year <= std::max(from, to);
    };
    const auto query =
        "size=500&fromYear=" + std::to_string(from) + "&toYear=" + std::to_string(to);
    const auto albums = get("getAlbumList2", query + "&type=byYear")["albumList2"]["album"];
    ASSERT_EQ(titles_of(albums, "name"), titles_where(is_between)) << query;
    ASSERT_TRUE(std::is_sorted(albums.begin(), albums.end(), [&](auto& left, auto& right) {
      return from > to ? left.value("year", 0) > right.value("year", 0)
                       : left.value("year", 0) < right.value("year", 0);
    }));
    ASSERT_EQ(
        titles_of(get("getRandomSongs", query + "&genre=rock")["randomSongs"]["song"], "title"),
        titles_where([&](auto& tags) { return from <= to && is_rock(tags) && is_between(tags); }))
        << query;
  }
}

TEST_F(SubsonicService, ARandomListHasTheSizeAskedForAndNoRepeats) {
  add_tracks(1203);
  for (const std::size_t size : {0U, 1U, 99U, 101U, 499U, 500U}) {
    const auto query = "size=" + std::to_string(size);
    const auto ids = titles_of(get("getRandomSongs", query)["randomSongs"]["song"], "id");
    EXPECT_EQ(std::set(ids.begin(), ids.end()).size(), size);
    EXPECT_EQ(ids.size(), size);
  }
  EXPECT_NE(get("getRandomSongs"), get("getRandomSongs"));
}

TEST_F(SubsonicService, AnEmptyQueryPagesThroughEverythingInPagesOfAnySize) {
  add_tracks(1300);
  std::multiset<std::string> titles;
  for (const auto* query :
       {"query=&songCount=1100", "query=%22%22&songCount=999&songOffset=1100"}) {
    titles.merge(titles_of(get("search3", query)["searchResult3"]["song"], "title"));
  }
  EXPECT_EQ(titles, titles_where([](auto& /*tags*/) { return true; }));
}

using LongSubsonicService = SubsonicService;

TEST_F(LongSubsonicService, AListBeyondTheLimitIsRefusedAfterItsFirstPage) {
  for (std::size_t i = 0; i <= answer_entries_max; ++i) {
    tracks_.push_back(testing::track_at(std::to_string(i) + ".mp3"));
  }
  source_->library.put(tracks_);
  EXPECT_NE(get("getIndexes")["error"].value("message", "").find("50000"), std::string::npos);
  EXPECT_EQ(source_->items_read, 501U);  // The view that dates the index, and one page.
}

TEST_F(SubsonicService, TheArtistsAreReadAgainOnlyAfterAChangeThatShowsInThem) {
  source_->library.put({testing::track_at("a.mp3", {"Ann"}), testing::track_at("b.mp3", {"Al"})});
  const auto artists = [this] { return get("getArtists")["artists"]["index"][0]["artist"]; };
  const auto first = artists();
  EXPECT_EQ(source_->items_read, 3U);  // The view, and its members.
  source_->personal.apply({.at_ms = 1, .what = home::CountPlay{testing::id_at("a.mp3")}});
  source_->personal.apply({.at_ms = 2, .what = home::AddFavourite{testing::id_at("a.mp3")}});
  EXPECT_EQ(artists(), first);
  EXPECT_EQ(source_->items_read, 1U);
  const auto al = home::group_id(home::Collection::artist, "Al");
  source_->personal.apply({.at_ms = 3, .what = home::AddFavourite{al}});
  EXPECT_TRUE(artists()[0].contains("starred"));
  source_->library.put({testing::track_at("c.mp3", {"Ava"})});
  EXPECT_EQ(artists().size(), 3U);
}

TEST_F(SubsonicService, ReadingStopsWhenTheClientHasGone) {
  add_tracks(1100);
  const auto exchange = start("getMusicDirectory", "id=" + to_text(testing::id_at("m")));
  source_->answer_next();
  exchange->leave();
  source_->answer_next();
  EXPECT_TRUE(source_->waiting.empty());
  EXPECT_EQ(exchange.use_count(), 1);
}

TEST_F(SubsonicService, OnlyWrongCredentialsAreReportedAsSuch) {
  EXPECT_TRUE(start("ping", "")->is_authenticated);
  refusal_ = ErrorCode::login_failed;
  EXPECT_EQ(get("getArtists")["error"]["code"], 40);
  EXPECT_FALSE(start("ping", "")->is_authenticated);
  refusal_ = ErrorCode::home_offline;
  EXPECT_EQ(get("getArtists")["error"]["code"], 0);
  refusal_ = ErrorCode::too_many_attempts;
  EXPECT_EQ(start("ping", "")->response.status, 429U);
}

}  // namespace
}  // namespace hearth::subsonic
