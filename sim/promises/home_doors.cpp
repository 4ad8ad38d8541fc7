// P3 and P13 at the home itself: whom it would let in, what it would show them, and which streams
// it keeps open. An honest client stops asking when it hears that its access has ended, and a full
// buffer hides a stream that goes on, so the clients alone would not tell.

#include "actors/home/home_machine.hpp"
#include "actors/library/entries/item_id.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/entitlements.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

namespace hearth::sim {

namespace {

/// In a larger world the homes take turns.
constexpr std::uint64_t pairs_inspected_per_s = 500;

class HomeDoors final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  void second_passed() override {
    const auto& topology = scene_.world().topology();
    const auto stride =
        1 + std::uint64_t{topology.homes} * topology.clients / pairs_inspected_per_s;
    auto turn = ++seconds_;
    for (const auto& household : scene_.world().households()) {
      for (auto* home : household.homes) {
        if (++turn % stride == 0 && home->up()) {
          inspect(*home);
        }
      }
    }
  }

 private:
  void inspect(SimNode& home) {
    const auto* machine = home.machine<home::HomeMachine>();
    if (machine == nullptr) {
      return;
    }
    const auto now = home.steady_now();
    for (const auto& household : scene_.world().households()) {
      for (const auto* client : household.clients) {
        if (machine->may_come_in(client->id(), now)) {
          judge_scope(home, client->id(), machine->scope_of(client->id(), now));
        } else if (!machine->is_dormant()) {
          expect_no_share(home, client->id(), household);
        }
      }
      const auto is_let_in = [&](const auto* each) {
        return machine->may_come_in(each->id(), now);
      };
      if (household.founder != scene_.founder_of(home.id()) &&
          std::ranges::any_of(household.homes, is_let_in)) {
        tell("P3", home, "lets in a home of " + household.account);
      }
    }
    if (!scene_.entitlements().is_watching()) {
      return;
    }
    for (const auto& stream : home.home()->open_streams()) {
      judge_stream(home, stream);
    }
  }

  void judge_scope(const SimNode& home, const NodeId& client, const home::LibraryScope& scope) {
    const auto allowed = scene_.entitlements().of(client, home.id(), scene_.now());
    if (!allowed.refusal.empty()) {
      tell("P3", home, "lets " + scene_.name_of(client) + " in, but " + allowed.refusal);
    }
    if (allowed.portion.is_all || scene_.are_of_one_household(client, home.id())) {
      return;
    }
    const auto& shelf = scene_.entitlements().shelf(home.id());
    const auto is_shared = [&](const home::LibraryPlace& place) {
      return shelf.has(allowed.portion, home::item_id_of(place.folder, place.path));
    };
    if (scope.is_all() || !std::ranges::all_of(scope.places(), is_shared)) {
      tell("P13", home, "would show " + scene_.name_of(client) + " what is not shared with it");
    }
  }

  void judge_stream(const SimNode& home, const SimHome::OpenStream& stream) {
    if (scene_.world().find(stream.client) == nullptr) {
      return;
    }
    const auto allowed = scene_.entitlements().of(stream.client, home.id(), scene_.now());
    const auto name = scene_.name_of(stream.client);
    const std::string keeps =
        stream.super_peer.empty() ? "keeps a direct stream of " : "keeps a stream of ";
    if (!allowed.refusal.empty()) {
      tell("P3", home, keeps + name + " open, but " + allowed.refusal);
    }
    if (!scene_.are_of_one_household(stream.client, home.id()) &&
        !scene_.entitlements().shelf(home.id()).has(allowed.portion, stream.item)) {
      tell("P13", home, keeps + name + " open that no share covers");
    }
  }

  void expect_no_share(const SimNode& home, const NodeId& guest, const Household& household) {
    for (const auto& kept : scene_.shares.all()) {
      if (kept.granted.home == home.id() &&
          kept.granted.grantee == scene_.shares.account_of(household.founder) &&
          scene_.entitlements().is_surely_live(kept, guest)) {
        tell("P6", home, "turns " + scene_.name_of(guest) + " away in spite of a live share");
      }
    }
  }

  /// A state that lasts is reported once.
  void tell(std::string_view promise, const SimNode& home, const std::string& message) {
    if (told_.emplace(home.name(), message).second) {
      scene_.violate(promise, home.name(), message);
    }
  }

  std::uint64_t seconds_ = 0;
  std::set<std::pair<std::string, std::string>> told_;
};

}  // namespace

std::unique_ptr<Checker> home_door_checker(Scene& scene) {
  return std::make_unique<HomeDoors>(scene);
}

}  // namespace hearth::sim
