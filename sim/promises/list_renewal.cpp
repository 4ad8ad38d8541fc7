// P6: directories renew a delegated node list, and the renewal reaches every server and home. Half
// a minute after the faults none of these holds a list that has expired.

#include "sim/promises/checkers.hpp"

#include <set>

namespace hearth::sim {

namespace {

constexpr Millis list_renewed_within{30'000};

class ListRenewal final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P6"; }

  void second_passed() override {
    const auto now = scene_.now();
    if (!scene_.healed_at || now < *scene_.healed_at + list_renewed_within) {
      return;
    }
    const auto time =
        SimClock::beginning + std::chrono::duration_cast<Millis>(now.time_since_epoch());
    for (const auto& node : scene_.world().nodes()) {
      const auto& list = node->member().nodes;
      const auto role = node->spec().role;
      // A client at rest may have no connection to hear of it on.
      if (list.is_delegated() && list.not_after < time && node->up() &&
          role != drill::Role::client && role != drill::Role::gateway &&
          !scene_.world().struck().contains(node.get()) && told_.insert(node->id()).second) {
        violate(node->name(), "holds a delegated node list that has expired");
      }
    }
  }

 private:
  std::set<NodeId> told_;
};

}  // namespace

std::unique_ptr<Checker> list_renewal_checker(Scene& scene) {
  return std::make_unique<ListRenewal>(scene);
}

}  // namespace hearth::sim
