// A queue costs what its length costs, and is the same as if all its list had been read.

#include "nodes/home/media/track_collector.hpp"

#include "actors/library/names/video_roles.hpp"
#include "messages/home/personal_changed.hpp"
#include "tests/support/index_source.hpp"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <string>
#include <tuple>
#include <vector>

namespace hearth::media {
namespace {

class LongQueue : public ::testing::Test {
 protected:
  /// The titles, the index of the first to play, and whether some are left out.
  using Queued = std::tuple<std::vector<std::string>, std::size_t, bool>;
  static constexpr std::size_t limit = 100;

  Queued queue_of(PlayWish wish, std::size_t length = limit) {
    wish.limit = length;
    wish.wants_one_batch = true;
    source_.items_read = 0;
    Queued queued;
    TrackCollector collector(source_, wish);
    collector.first().then([&queued](const Result<TrackBatch>& batch) {
      ASSERT_TRUE(batch) << batch.error().detail;
      queued = {{}, batch.value().index, batch.value().is_truncated};
      for (const auto& track : batch.value().tracks) {
        std::get<0>(queued).push_back(track.context.file_name);
      }
    });
    while (!source_.waiting.empty()) {
      source_.answer_next();
    }
    return queued;
  }

  /// Compares the queue with a window of the longest one.
  void expect_short_reading(const PlayWish& wish, std::size_t read_max) {
    const auto queued = queue_of(wish);
    EXPECT_LE(source_.items_read, read_max);
    const auto [all, index, is_cut] = queue_of(wish, home::playlist_items_max);
    ASSERT_FALSE(is_cut);
    const auto length = std::min(limit, all.size());
    const auto begin = std::min(index - std::min(index, limit / 4), all.size() - length);
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(begin);
    const std::vector window(first, first + static_cast<std::ptrdiff_t>(length));
    EXPECT_EQ(queued, Queued(window, index - begin, all.size() > limit));
  }

  static std::string photo(std::size_t number) { return fmt::format("Camera/a{:05}x.jpg", number); }

  void add_photos(std::size_t count) {
    std::vector<home::CatalogueEntry> entries;
    for (std::size_t number = 0; number < count; ++number) {
      entries.push_back(testing::entry_at(photo(number), home::ItemKind::image));
      entries.back().item.taken_at_s = 1'600'000'000 + 60 * number;
    }
    source_.library.put(entries);
  }

  static std::string episode(std::size_t season, std::size_t number) {
    return fmt::format("Sea (2020)/Season {0}/Sea S{0:02}E{1:02}.mkv", season, number);
  }

  static home::CatalogueEntry video_at(const std::string& path) {
    auto entry = testing::entry_at(path, home::ItemKind::video);
    entry.item.title.clear();
    entry.item.duration_ms = 3000;
    entry.series = home::identify_video({entry.folder, entry.path}, entry.item);
    return entry;
  }

  /// It has 30 seasons of 50 episodes, a special within the 12th, and one without a place.
  ItemId add_series() {
    std::vector entries{video_at(episode(0, 1)), video_at(episode(0, 2))};
    entries.back().item.details.film.before_season = 12;
    entries.back().item.details.film.before_episode = 5;
    for (std::size_t at = 0; at < 1500; ++at) {
      entries.push_back(video_at(episode(1 + at / 50, 1 + at % 50)));
    }
    source_.library.put(entries);
    const home::LibraryView view(source_.library.machine);
    const auto shown = source_.library.index.show({testing::id_at(episode(1, 1))}, view);
    return shown.value().items.at(0).context.film.series;
  }

  testing::IndexSource source_;
};

TEST_F(LongQueue, ASlideShowIsKnownByItsFirstPhotos) {
  add_photos(3000);
  expect_short_reading({.item = testing::id_at("Camera")}, 501);
}

TEST_F(LongQueue, AFolderIsReadOnlyAroundTheFirstFile) {
  add_photos(3000);
  for (const auto number : {0U, 10U, 1500U, 2950U, 2999U}) {
    SCOPED_TRACE(number);
    expect_short_reading({.item = testing::id_at("Camera"), .from = testing::id_at(photo(number))},
                         251);
  }
}

TEST_F(LongQueue, AFileBeyondTheLongestQueueCanBeTheFirst) {
  add_photos(home::playlist_items_max + 500);
  const auto [names, index, is_cut] =
      queue_of({.item = testing::id_at("Camera"), .from = testing::id_at(photo(10'400))});
  ASSERT_EQ(names.size(), limit);
  EXPECT_EQ(names[index], "a10400x.jpg");
}

TEST_F(LongQueue, SongsAreFoundWithoutReadingThePhotosBesideThem) {
  add_photos(3000);
  source_.library.put({testing::track_at("Camera/memo.mp3")});
  expect_short_reading({.item = testing::id_at("Camera"), .kind = home::ItemKind::audio}, 2);
}

TEST_F(LongQueue, ASeriesIsReadOnlyAroundTheFirstEpisode) {
  add_series();
  for (const auto& first :
       {episode(1, 1), episode(11, 40), episode(12, 9), episode(30, 50), episode(0, 1)}) {
    SCOPED_TRACE(first);
    expect_short_reading({.item = testing::id_at(first)}, 252);
  }
}

TEST_F(LongQueue, ASeriesIsReadOnlyAroundTheEpisodeThatIsUpNext) {
  const auto series = add_series();
  source_.personal.apply({{}, 1, home::CountPlay{testing::id_at(episode(20, 50))}});
  source_.library.index.forget_personal({});
  const auto [names, index, is_cut] = queue_of({.item = series});
  EXPECT_EQ(names.at(index), "Sea S21E01.mkv");
  expect_short_reading({.item = series}, 251);
}

}  // namespace
}  // namespace hearth::media
