// The customer's 24-hour stress test, simulated: nothing in a small cluster only grows.

#include "sim/run/town.hpp"
#include "tests/support/in_child.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <string>
#include <unistd.h>
#include <vector>

extern "C" [[gnu::weak]] int mallctl(const char*, void*, std::size_t*, void*, std::size_t);

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

std::int64_t heap_of_this_thread() {
  const auto counter = [](const char* name) {
    std::int64_t bytes = 0;
    auto size = sizeof bytes;
    EXPECT_EQ(mallctl(name, &bytes, &size, nullptr, 0), 0);
    return bytes;
  };
  return counter("thread.allocated") - counter("thread.deallocated");
}

/// Adds the size of each node's memory and of its store to `sizes`. A copy of the world is taken
/// apart for that, and a part's size is what its end frees, so no table or queue can be left out.
void weigh_nodes(Town& town, std::map<std::string, std::vector<std::int64_t>>& sizes) {
  auto& world = town.world();
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe(pipe.data()), 0);
  using Freed = std::array<std::int64_t, 2>;
  test::in_child([&] {
    for (const auto& node : world.nodes()) {
      town.record().node_died(node->id());  // What the checkers keep of it does not count.
      const auto running = heap_of_this_thread();
      node->crash();
      const auto stopped = heap_of_this_thread();
      node->disk().wipe();
      const Freed freed{running - stopped, stopped - heap_of_this_thread()};
      ASSERT_EQ(::write(pipe[1], freed.data(), sizeof freed), sizeof freed);
    }
  });
  ::close(pipe[1]);
  for (const auto& node : world.nodes()) {
    Freed freed{};
    EXPECT_EQ(::read(pipe[0], freed.data(), sizeof freed), sizeof freed);
    sizes["the memory of " + node->name()].push_back(freed[0]);
    sizes["the store of " + node->name()].push_back(freed[1]);
  }
  ::close(pipe[0]);
}

TEST(LongDay, NoMemoryOrStoreOnlyGrows) {
  if (mallctl == nullptr) {
    GTEST_SKIP() << "this build has no jemalloc, which counts the bytes";
  }
  WorldOptions options;
  options.topology.regions = {"us", "eu", "ap"};
  options.topology.edges_per_region = 1;
  options.topology.homes = 3;
  options.topology.clients = 2;
  options.bytes_per_file = 500'000;
  options.groups = 2;
  options.rocks = false;
  options.real_seal = false;
  // So that every log is trimmed several times in each half of the day.
  options.limits.relay.snapshot_after = 100;
  options.limits.library.snapshot_after = 100;
  options.limits.directory.group.entries_kept = 100;
  Town town(options);
  ASSERT_TRUE(town.found(60s));
  ASSERT_TRUE(town.everybody_browses(60s));
  town.record().begin(town.world().engine().now(), {}, drill::Tolerance::within);
  // Nobody changes an account, because each change stays in its signed history for good.
  town.begin({.streams = 1, .rate_mbit = 0.1, .browse_per_s = 0.1, .browsers_per_s = 0.05});
  std::map<std::string, std::vector<std::int64_t>> sizes;
  for (auto passed = 0min; passed < 24h; passed += 10min) {
    town.world().run_for(10min);
    weigh_nodes(town, sizes);
  }
  for (const auto& one : town.record().violations()) {
    ADD_FAILURE() << one.promise << ", " << one.node << ": " << one.message;
  }
  EXPECT_GT(town.record().counters().at("bytes played"), 500'000'000U);
  for (const auto& [what, bytes] : sizes) {
    const auto noon = bytes.begin() + std::ssize(bytes) / 2;
    const auto before = *std::max_element(bytes.begin(), noon);
    EXPECT_LE(*std::max_element(noon, bytes.end()), before + before / 10 + 4096)
        << fmt::format("{} grows: {}", what, fmt::join(bytes, " "));
  }
}

}  // namespace
}  // namespace hearth::sim
