#include "nodes/common/health/server_room.hpp"

#include "nodes/common/health/connection_tracking.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>

namespace hearth::cli {
namespace {

TEST(ServerRoom, AMachineWithFourGigabytesTakesAHundredThousandHomes) {
  const auto room = room_within(524'288, 3'800'000'000);
  EXPECT_GE(room.homes * 9 / 10, 100'000U) << "before it is crowded";
  EXPECT_GT(room.sessions, room.homes);
}

TEST(ServerRoom, FitsIntoTheScarcerOfMemoryAndDescriptors) {
  for (const std::size_t descriptors : {256UL, 1024UL, 20'000UL, 524'288UL, SIZE_MAX}) {
    for (const std::uint64_t memory : {1UL << 27U, 1UL << 32U, 1UL << 40U}) {
      const auto room = room_within(descriptors, memory);
      EXPECT_LE(room.sessions + room.strangers, descriptors / 2);
      EXPECT_LE(room.sessions * 8000, memory / 3);
      EXPECT_LE(room.sessions, ServerRoom::sessions_max);
      EXPECT_LE(room.homes, room.sessions);
      EXPECT_GT(room.homes, 0U);
    }
  }
}

TEST(ServerRoom, HoldsHalfASecondOfTheHandshakesOfReturningHomes) {
  EXPECT_EQ(room_for_homes(7500, 524'288).strangers, 1000U);
  EXPECT_EQ(room_for_homes(19'000, 524'288).strangers, 1500U);
  EXPECT_EQ(room_within(524'288, 500'000'000).strangers, 1500U);
}

TEST(ServerRoom, ANumberOfHomesTakesMoreThanHalfOfTheDescriptorsIfItMust) {
  const auto room = room_for_homes(19'000, 20'000);
  EXPECT_GT(room.sessions, 19'000U);
  EXPECT_LE(room.sessions + room.strangers, room.link_descriptors);
  EXPECT_LE(room.link_descriptors + ServerRoom::other_descriptors_min, 20'000U);
  EXPECT_EQ(room_for_homes(100, 20'000).link_descriptors, 10'000U);
}

/// A machine with 4 GB.
class Conntrack : public ::testing::Test {
 public:
  Conntrack() { write("sys/fs/cgroup/memory.max", 3'800'000'000); }

  void write(const std::string& name, std::size_t number) const {
    std::filesystem::create_directories((folder.path() / name).parent_path());
    std::ofstream(folder.path() / name) << number << '\n';
  }
  void track(std::size_t count, std::size_t limit) const {
    write("proc/sys/net/netfilter/nf_conntrack_count", count);
    write("proc/sys/net/netfilter/nf_conntrack_max", limit);
  }
  [[nodiscard]] bool is_healthy(std::size_t sessions) const {
    return ConnectionTracking(sessions, folder.path()).checks().at(0).problems.empty();
  }

  test::TempFolder folder;
};

TEST_F(Conntrack, IsNoLimitWithoutItsModule) {
  EXPECT_EQ(conntrack_limit(folder.path()), SIZE_MAX);
  EXPECT_FALSE(conntrack_advice(folder.path()));
  EXPECT_TRUE(is_healthy(ServerRoom::sessions_max));
}

TEST_F(Conntrack, ASmallTableLowersTheLimitOnHomesAndIsNamed) {
  track(10, 65'536);
  const auto room = room_within(524'288, 3'800'000'000, conntrack_limit(folder.path()));
  EXPECT_EQ(room.homes, 24'576U);
  EXPECT_TRUE(is_healthy(room.sessions));
  EXPECT_NE(conntrack_advice(folder.path()).value().find("at most 24576 homes"), std::string::npos);
}

TEST_F(Conntrack, FailsItsCheckBeforeItOverflows) {
  track(22'000, 65'536);
  EXPECT_FALSE(is_healthy(0));
  track(10, 65'536);
  EXPECT_FALSE(is_healthy(room_for_homes(60'000, 524'288).sessions));
}

TEST_F(Conntrack, ThePackagesSettingHoldsThePlanAfterARegionsLoss) {
  track(96'000, 1'048'576);
  EXPECT_FALSE(conntrack_advice(folder.path()));
  EXPECT_TRUE(is_healthy(ServerRoom::sessions_max));
}

TEST(ServerRoom, MemoryIsTheLowestLimitOfAllEnclosingControlGroups) {
  const test::TempFolder folder;
  const auto& root = folder.path();
  const auto write = [&root](const std::string& name, const char* text) {
    std::filesystem::create_directories((root / name).parent_path());
    std::ofstream(root / name) << text;
  };
  const auto machine = memory_limit(root);
  write("proc/self/cgroup", "1:name=systemd:/other\n0::/system.slice/hearth.service\n");
  write("sys/fs/cgroup/system.slice/hearth.service/memory.max", "max\n");
  EXPECT_EQ(memory_limit(root), machine);
  write("sys/fs/cgroup/system.slice/memory.max", "300000000\n");
  EXPECT_EQ(memory_limit(root), 300'000'000U);
  write("sys/fs/cgroup/memory.max", "200000000\n");
  EXPECT_EQ(memory_limit(root), 200'000'000U);
}

}  // namespace
}  // namespace hearth::cli
