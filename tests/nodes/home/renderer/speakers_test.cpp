#include "nodes/home/renderer/discovery.hpp"
#include "nodes/home/renderer/speaker_groups.hpp"
#include "nodes/home/renderer/volume_control.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::renderer {
namespace {

Renderer sonos_in(const std::string& room, const std::string& id, const std::string& uri = {}) {
  return {.id = id + "_MR",
          .name = room + " - Sonos One Media Renderer - " + id,
          .address = "address of " + id,
          .coordinator = coordinator_in(uri)};
}

TEST(SpeakerGroups, AGroupIsOneRendererThatEveryMemberNames) {
  const auto all = fold_groups({sonos_in("Study", "RINCON_1"),
                                sonos_in("Study", "RINCON_2", "x-rincon:RINCON_1"),
                                sonos_in("Kitchen", "RINCON_3", "x-rincon:RINCON_1"),
                                sonos_in("Bath", "RINCON_4", "x-rincon:RINCON_9")});
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].name, "Kitchen + Study");
  EXPECT_EQ(all[1].name, "Bath");
  for (const auto* typed : {"kitchen", "Study", "RINCON_2_MR", "address of RINCON_3", "kit"}) {
    EXPECT_EQ(choose_renderer(all, typed).value().id, "RINCON_1_MR") << typed;
  }
}

TEST(VolumeScale, EveryStepMovesTheLevelWithinTheRange) {
  for (const VolumeScale scale : {VolumeScale{0, 30}, {0, 100}, {1, 16}, {0, 255}}) {
    for (auto level = scale.minimum; level <= scale.maximum; ++level) {
      const auto percent = scale.percent_of(level);
      if (percent < 100) {
        EXPECT_GT(scale.level_for(percent + 1, level), level);
      }
      if (percent > 0) {
        EXPECT_LT(scale.level_for(percent - 1, level), level);
      }
      EXPECT_EQ(scale.level_for(0, level), scale.minimum);
      EXPECT_EQ(scale.level_for(100, level), scale.maximum);
    }
  }
}

}  // namespace
}  // namespace hearth::renderer
