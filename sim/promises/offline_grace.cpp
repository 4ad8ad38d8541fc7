// P3: a home that hears no directory serves nobody beyond its offline grace. P7: until then it
// serves the devices that it knows. Both are judged where a drill makes the grace small.

#include "actors/home/home_machine.hpp"
#include "messages/envelope/codec.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/entitlements.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace hearth::sim {

namespace {

/// A home takes no answer that comes later than this.
constexpr Millis chain_page_travels_max{3000};
/// A home that nobody uses sleeps until its next question to a directory is due.
constexpr Millis idle_streams_cut_within{20'000};

class OfflineGrace final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  void second_passed() override {
    if (grace() == NodeLimits().offline_grace) {
      return;
    }
    for (const auto& node : scene_.world().nodes()) {
      if (node->spec().role == drill::Role::directory) {
        watch(*node);
      } else if (node->spec().role == drill::Role::home) {
        judge(*node);
      }
    }
  }

 private:
  /// Of the pages of a home's own chain that one directory sends it.
  struct Line {
    Instant unclear_at{};
    std::optional<Instant> sent_at;  ///< Of a page that is on its way along the clear line.
  };
  struct Heard {
    Instant at_most{};
    std::optional<Instant> at_least;
    std::map<const SimNode*, Line> lines;
    bool is_told = false;
  };

  [[nodiscard]] Millis grace() const { return scene_.world().limits().offline_grace; }

  void watch(const SimNode& directory) {
    if (watched_.insert(directory.id()).second) {
      const auto look = [this, &directory](const NodeId& to, const Envelope& answer) {
        note(directory, to, answer);
        return answer;
      };
      static_cast<void>(scene_.world().filters().add(directory.id(), look));
    }
    const auto& reach = scene_.entitlements().contact().reach();
    for (auto& [home, heard] : homes_) {
      auto& line = heard.lines.try_emplace(&directory, Line{scene_.now(), {}}).first->second;
      if (!reach.is_clear(directory, *home)) {
        line = {scene_.now(), {}};
      } else if (line.sent_at && scene_.now() > *line.sent_at + chain_page_travels_max) {
        heard.at_least = std::max(heard.at_least, std::exchange(line.sent_at, {}));
      }
    }
  }

  void note(const SimNode& directory, const NodeId& to, const Envelope& answer) {
    const auto found = homes_.find(scene_.world().find(to));
    const auto header = header_of(answer);
    if (found == homes_.end() || !header || header.value().kind != directory::ChainPage::kind) {
      return;
    }
    const auto page = unpack<directory::ChainPage>(answer);
    const auto account = scene_.shares.account_of(scene_.founder_of(to));
    if (!page || (account && page.value().account != *account)) {
      return;
    }
    found->second.at_most = scene_.now() + chain_page_travels_max;
    const auto* machine = found->first->machine<home::HomeMachine>();
    const auto line = found->second.lines.find(&directory);
    if (machine != nullptr && page.value().length >= machine->history().length() &&
        line != found->second.lines.end() &&
        scene_.now() > line->second.unclear_at + 2 * chain_page_travels_max) {
      line->second.sent_at = line->second.sent_at.value_or(scene_.now());
    }
  }

  void judge(SimNode& home) {
    auto& heard = homes_[&home];
    const auto* machine = home.machine<home::HomeMachine>();
    const auto calm_since = scene_.entitlements().contact().calm_since(home.id());
    if (machine == nullptr || !calm_since || heard.is_told) {
      return;
    }
    const auto now = scene_.now();
    const auto over_at = std::max(heard.at_most, *calm_since) + grace();
    const bool is_within = heard.at_least >= calm_since && now < *heard.at_least + grace();
    const auto tell = [&](std::string_view promise, const char* message) {
      heard.is_told = true;
      scene_.violate(promise, home.name(), message);
    };
    const auto* chain = machine->history().chain();
    for (const auto* client : scene_.world().household_of(home).clients) {
      const bool may_come_in = machine->may_come_in(client->id(), home.steady_now());
      if (may_come_in && now > over_at) {
        return tell("P3", "lets devices in after its offline grace");
      }
      if (!may_come_in && !machine->is_dormant() && is_within && chain != nullptr &&
          chain->find(client->id()) != nullptr) {
        return tell("P7", "turns a known device away within its offline grace");
      }
    }
    if (now > over_at + idle_streams_cut_within && !home.home()->open_streams().empty()) {
      tell("P3", "keeps a stream open after its offline grace");
    }
  }

  std::map<const SimNode*, Heard> homes_;
  std::set<NodeId> watched_;  ///< Directories.
};

}  // namespace

std::unique_ptr<Checker> offline_grace_checker(Scene& scene) {
  return std::make_unique<OfflineGrace>(scene);
}

}  // namespace hearth::sim
