#include "actors/events/event_object.hpp"
#include "nodes/cluster/events/event_uploader.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/text/gzip.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

namespace hearth::events {
namespace {

ObjectName object_of(std::uint64_t boot, std::uint64_t first, std::uint64_t last) {
  return {"2026-01-01", "eu-west", "00aa", boot, first, last, hash_of_lines("{}\n")};
}

TEST(EventObjects, HaveKeysThatReadBackExactly) {
  const auto key = key_of(object_of(7, 1, 9));
  EXPECT_EQ(name_in(key), object_of(7, 1, 9));
  for (const auto& other :
       {key + ".bak", "x" + key, key.substr(0, 40), std::string(), key_of(object_of(7, 9, 1))}) {
    EXPECT_EQ(name_in(other), std::nullopt) << other;
  }
}

TEST(EventObjects, ShowALostObjectByItsNeighbours) {
  EXPECT_EQ(coverage_of({object_of(2, 10, 12), object_of(1, 4, 9)}).missing, 0U);
  EXPECT_EQ(coverage_of({object_of(2, 13, 13), object_of(1, 4, 9)}).missing, 3U);
}

TEST(EventObjects, OverlapOnlyWithinABoot) {
  EXPECT_FALSE(coverage_of({object_of(1, 1, 9), object_of(2, 1, 3)}).has_overlap);
  EXPECT_TRUE(coverage_of({object_of(1, 1, 9), object_of(1, 1, 3)}).has_overlap);
}

TEST(EventObjects, NeverUnpackToOtherText) {
  const std::string text = "{\"type\":\"stream\"}\n{\"type\":\"signup\"}\n";
  const auto member = gzip(text).value();
  EXPECT_EQ(gunzip(member, text.size()).value(), text);
  EXPECT_FALSE(gunzip(member, text.size() - 1));
  for (std::size_t i = 0; i < member.size(); ++i) {
    EXPECT_FALSE(gunzip(BytesView(member).first(i), 1000)) << i;
    auto flipped = member;
    flipped[i] ^= 4U;
    const auto read = gunzip(flipped, 1000);
    EXPECT_TRUE(!read || read.value() == text) << i;  // Parts of the header mean nothing.
  }
}

TEST(EventObjects, ExpireByDayAndNothingElseDoes) {
  const test::TempFolder folder;
  const auto store = store::open_store(folder.path().string()).value();
  const auto put = [&store](const std::string& key) { ASSERT_TRUE(store->put(key, Bytes{1}, {})); };
  for (const auto* day : {"2025-12-30", "2025-12-31", "2026-01-01"}) {
    for (std::uint64_t number = 1; number <= 2; ++number) {
      auto name = object_of(1, number, number);
      name.day = day;
      put(key_of(name));
    }
  }
  put("events/day=2025-01-01/notes.txt");
  put("avatars/a");
  EXPECT_EQ(remove_expired(*store, "2026-01-01", 3, {}).value(), 3U);
  EXPECT_EQ(remove_expired(*store, "2026-01-01", 3, {}).value(), 1U);
  EXPECT_EQ(store::list_all(*store, "", {}).value().size(), 4U);
}

}  // namespace
}  // namespace hearth::events
