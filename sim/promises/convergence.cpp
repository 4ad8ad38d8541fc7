// P8: 15 s after the network has healed every directory knows where homes are, and forgets what is
// no longer so. Each mistake is timed from the end of the faults that hinder its correction.

#include "sim/promises/checkers.hpp"
#include "sim/promises/fault_reach.hpp"
#include "sim/promises/presence_watch.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

constexpr Millis convergence_bound{15'000};

class Convergence final : public Checker {
 public:
  explicit Convergence(Scene& scene) : Checker(scene), watch_(scene.world()) {}
  [[nodiscard]] std::string_view promise() const override { return "P8"; }

  void second_passed() override {
    // The checks behind the drill's duration cause faults of their own, which are in no plan.
    const bool is_unplanned = was_healed_ && !scene_.healed_at;
    was_healed_ = was_healed_ || scene_.healed_at.has_value();
    if (std::exchange(zero_, scene_.zero) != scene_.zero || is_unplanned) {
      watch_.begin();  // The drill begins, or time has leapt.
    }
    if ((zero_ == Instant{} && !was_healed_) || is_unplanned) {
      return;
    }
    faults_.look();
    watch_.look();
    const auto now = scene_.now();
    watch_.each_mistake([this, now](const PresenceWatch::Mistake& mistake, Instant since) {
      if (now - since <= convergence_bound) {
        return;
      }
      const auto late = now - std::max(since, unhindered_since(mistake)) - convergence_bound;
      const bool is_told = late > std::chrono::seconds(1);  // a second ago
      if (late > Millis{0} && !is_told && !is_struck(mistake.super_peer)) {
        violate(scene_.name_of(mistake.directory),
                fmt::format("is wrong about {} at {}", scene_.name_of(mistake.home),
                            scene_.name_of(mistake.super_peer)));
      }
    });
  }

 private:
  /// The news goes from the home to the super-peer, and from there to the directory.
  [[nodiscard]] Instant unhindered_since(const PresenceWatch::Mistake& mistake) {
    auto& world = scene_.world();
    const auto& super_peer = *world.find(mistake.super_peer);
    return std::max(faults_.unhindered_since(*world.find(mistake.home), super_peer),
                    faults_.unhindered_since(super_peer, *world.find(mistake.directory)));
  }

  /// Nobody hears it, whoever it still serves.
  [[nodiscard]] bool is_struck(const NodeId& super_peer) {
    return scene_.world().struck().contains(scene_.world().find(super_peer));
  }

  PresenceWatch watch_;
  FaultReach faults_{scene_};
  Instant zero_{};
  bool was_healed_ = false;
};

}  // namespace

std::unique_ptr<Checker> convergence_checker(Scene& scene) {
  return std::make_unique<Convergence>(scene);
}

}  // namespace hearth::sim
