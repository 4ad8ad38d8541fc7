#include "nodes/home/local/rendition_cache.hpp"

#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <optional>
#include <random>
#include <vector>

namespace hearth::home {
namespace {

class RenditionCacheTest : public ::testing::Test {
 protected:
  static constexpr std::uint64_t block = 4096;
  static RenditionCache::Key key(std::uint8_t number) { return {{number}}; }
  static Bytes picture(std::uint8_t number) { return Bytes(1000U + number, number); }
  [[nodiscard]] std::filesystem::path folder() const { return temp_.path() / "cache"; }

  test::TempFolder temp_;
};

TEST_F(RenditionCacheTest, EvictsTheLeastRecentlyUsedAlsoAcrossRestarts) {
  constexpr std::size_t entries_max = 5;
  std::mt19937 random(1);
  std::optional<RenditionCache> cache;
  std::vector<std::uint8_t> by_use;
  for (int step = 0; step < 500; ++step) {
    if (step % 7 == 0) {
      cache.emplace(folder(), entries_max * block);
    }
    const auto number = static_cast<std::uint8_t>(random() % 10);
    if (std::erase(by_use, number) != 0) {
      ASSERT_EQ(cache->find(key(number)), picture(number)) << step;
    } else {
      ASSERT_FALSE(cache->find(key(number))) << step;
      cache->store(key(number), picture(number));
    }
    by_use.push_back(number);
    if (by_use.size() > entries_max) {
      ASSERT_FALSE(std::filesystem::exists(folder() / to_text(key(by_use.front()))));
      by_use.erase(by_use.begin());
    }
  }
}

TEST_F(RenditionCacheTest, DropsDamagedEntries) {
  RenditionCache cache(folder(), 10 * block);
  for (std::uint8_t number = 0; number < 3; ++number) {
    cache.store(key(number), picture(number));
  }
  std::filesystem::resize_file(folder() / to_text(key(0)), 3);
  std::filesystem::resize_file(folder() / to_text(key(1)), 500);
  std::fstream(folder() / to_text(key(2))).seekp(100).put('x');
  for (std::uint8_t number = 0; number < 3; ++number) {
    EXPECT_FALSE(cache.find(key(number)));
  }
  EXPECT_TRUE(std::filesystem::is_empty(folder()));
}

TEST_F(RenditionCacheTest, RecoversFromTheLossOfItsFolder) {
  RenditionCache cache(folder(), block);
  cache.store(key(1), picture(1));
  std::filesystem::remove_all(folder());
  std::ofstream(folder()) << "no folder";
  cache.store(key(1), picture(1));
  EXPECT_FALSE(cache.find(key(1)));
  std::filesystem::remove(folder());
  cache.store(key(1), picture(1));
  EXPECT_EQ(cache.find(key(1)), picture(1));
}

TEST_F(RenditionCacheTest, EvictsNothingForAnEntryThatCannotFit) {
  RenditionCache cache(folder(), block);
  cache.store(key(1), picture(1));
  cache.store(key(2), Bytes(block));
  EXPECT_TRUE(cache.find(key(1)));
  EXPECT_FALSE(cache.find(key(2)));
}

TEST_F(RenditionCacheTest, AnUnaskedEntryEvictsNothingThatWasUsedInTheLast30Days) {
  for (const int days : {40, 29}) {
    const auto number = static_cast<std::uint8_t>(days);
    RenditionCache(folder(), 2 * block).store(key(number), picture(number));
    std::filesystem::last_write_time(
        folder() / to_text(key(number)),
        std::filesystem::file_time_type::clock::now() - std::chrono::days(days));
  }
  RenditionCache cache(folder(), 2 * block);
  cache.store(key(1), picture(1), /*is_unasked=*/true);
  cache.store(key(2), picture(2), /*is_unasked=*/true);
  EXPECT_FALSE(cache.find(key(40)));
  EXPECT_TRUE(cache.find(key(29)));
  EXPECT_TRUE(cache.find(key(1)));
  EXPECT_FALSE(cache.find(key(2)));
}

TEST_F(RenditionCacheTest, AnUnaskedEntryIsEvictedBeforeUsedOnesAlsoAfterARestart) {
  for (const bool restarts : {false, true}) {
    std::filesystem::remove_all(folder());
    std::optional<RenditionCache> cache(std::in_place, folder(), 2 * block);
    cache->store(key(1), picture(1));
    cache->store(key(2), picture(2), /*is_unasked=*/true);
    if (restarts) {
      cache.emplace(folder(), 2 * block);
    }
    cache->store(key(3), picture(3));
    EXPECT_TRUE(cache->find(key(1)));
    EXPECT_FALSE(cache->find(key(2)));
  }
}

}  // namespace
}  // namespace hearth::home
