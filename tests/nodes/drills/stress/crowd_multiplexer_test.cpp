#include "nodes/drills/stress/crowd_multiplexer.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <gtest/gtest.h>

#include <chrono>
#include <future>

namespace hearth::stress {
namespace {

TEST(CrowdMultiplexer, TakesMoreJobsThanAPipeHoldsWhileItsThreadWaits) {
  constexpr int jobs = 200'000;
  std::promise<void> posted;
  std::promise<void> done;
  int next = 0;
  caf::actor_system_config config;
  caf::actor_system system{config.load<caf::io::middleman, CrowdMultiplexer>()};
  auto& loop = system.middleman().backend();
  loop.post([all = posted.get_future().share()] {
    EXPECT_EQ(all.wait_for(std::chrono::seconds{30}), std::future_status::ready);
  });
  for (int job = 0; job < jobs; ++job) {
    loop.post([&next, job] { next += job == next ? 1 : 0; });
  }
  posted.set_value();
  loop.post([&done] { done.set_value(); });
  done.get_future().wait();
  EXPECT_EQ(next, jobs);
}

}  // namespace
}  // namespace hearth::stress
