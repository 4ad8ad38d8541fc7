// P3: a home is dormant only while somebody can tell it of changes, and it wakes for them.

#include "actors/home/home_machine.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/fault_reach.hpp"

#include <algorithm>
#include <map>

namespace hearth::sim {

namespace {

constexpr unsigned seconds_between_looks = 5;
/// For a home to notice that its super-peers are gone, or to hear of a change and fetch it.
constexpr Millis wakes_within{30'000};
/// With more super-peers, homes that have lost them wake at their own times within ten minutes.
constexpr std::size_t super_peers_of_a_small_service = 6;
constexpr Millis wakes_at_its_time_within{630'000};

class DormantHomes final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  void node_died(const NodeId& node) override { alone_for_.erase(node); }

  void second_passed() override {
    reach_.look();
    if (++seconds_ % seconds_between_looks != 0) {
      return;
    }
    std::vector<const SimNode*> dormant;
    for (const auto* home : scene_.world().nodes(drill::Role::home)) {
      const auto* machine = home->machine<home::HomeMachine>();
      const bool sleeps =
          machine != nullptr && machine->is_dormant() && !reach_.may_be_hindered(*home);
      if (sleeps && machine->attachments().empty()) {
        judge_alone(*home);
      } else {
        alone_for_.erase(home->id());
      }
      if (sleeps) {
        dormant.push_back(home);
      }
    }
    if (!dormant.empty() && !scene_.healed_at && strikes_only_clients()) {
      judge_news(dormant);
    }
  }

 private:
  /// It counts looks, so a leap in time adds nothing.
  void judge_alone(const SimNode& home) {
    const bool is_small =
        scene_.world().nodes(drill::Role::super_peer).size() <= super_peers_of_a_small_service;
    auto& alone = alone_for_[home.id()];
    alone += std::chrono::seconds(seconds_between_looks);
    if (alone > (is_small ? wakes_within : wakes_at_its_time_within)) {
      violate(home.name(), "stays dormant although no super-peer can wake it");
      alone = {};
    }
  }

  /// A directory's announcement is not repeated, so any other fault may lose it.
  [[nodiscard]] bool strikes_only_clients() const {
    return std::ranges::all_of(scene_.method, [](const drill::Fault& fault) {
      const auto* links = drill::links_of(fault.action);
      const auto* killed = std::get_if<drill::KillProcess>(&fault.action);
      return (links != nullptr && links->from.role == drill::Role::client) ||
             (killed != nullptr && killed->nodes.role == drill::Role::client);
    });
  }

  void judge_news(const std::vector<const SimNode*>& dormant) {
    std::map<NodeId, std::uint64_t> due_by_founder;
    for (const auto& each : scene_.accounts.acknowledged()) {
      if (scene_.now() - each.at > wakes_within) {
        auto& due = due_by_founder[each.founder];
        due = std::max(due, each.number);
      }
    }
    for (const auto* home : dormant) {
      if (!scene_.is_closing_asked(home->id()) &&
          home->machine<home::HomeMachine>()->history().length() <
              due_by_founder[scene_.founder_of(home->id())]) {
        violate(home->name(), "has slept through a change of its account");
      }
    }
  }

  FaultReach reach_{scene_};
  unsigned seconds_ = 0;
  std::map<NodeId, Millis> alone_for_;
};

}  // namespace

std::unique_ptr<Checker> dormancy_checker(Scene& scene) {
  return std::make_unique<DormantHomes>(scene);
}

}  // namespace hearth::sim
