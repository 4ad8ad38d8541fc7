// P13: a share shows nothing outside of what was chosen. P1: what was acknowledged of shares is so.

#include "sim/promises/checkers.hpp"
#include "sim/promises/entitlements.hpp"

#include <string>

namespace hearth::sim {

namespace {

class Sharing final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P13"; }

  void media_changed(SimNode& home) override { scene_.entitlements().media_changed(home); }

  void page_shown(const NodeId& client, const NodeId& home, const home::ItemsPage& page) override {
    if (scene_.are_of_one_household(client, home)) {
      return;
    }
    auto& entitlements = scene_.entitlements();
    const auto leak = entitlements.shelf(home).leak_in(page, entitlements.of(client, home).portion);
    if (!leak.empty()) {
      violate(scene_.name_of(client), "was shown " + leak + " that nobody shares with it");
    }
  }
  void bytes_played(PlaybackId playback, const ItemVersion&, std::uint64_t, BytesView) override {
    const auto& start = scene_.playing.at(playback).start;
    auto& entitlements = scene_.entitlements();
    if (!scene_.are_of_one_household(start.client, start.home) &&
        !entitlements.shelf(start.home)
             .has(entitlements.of(start.client, start.home).portion, start.item)) {
      violate(scene_.name_of(start.client), "got bytes of what nobody shares with it");
    }
  }

  void finished() override {
    const auto& lost = scene_.shares.lost();
    if (!lost.empty() && !scene_.world().has_lost_history()) {
      scene_.violate("P1", "accounts", lost);
    }
  }
};

}  // namespace

std::unique_ptr<Checker> sharing_checker(Scene& scene) {
  return std::make_unique<Sharing>(scene);
}

}  // namespace hearth::sim
