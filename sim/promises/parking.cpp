// Data connections that wait for a stream. P3 and P13: none outlives the access of its device, at
// a home or at a super-peer. Apart from the promises, a home that nobody uses parks none.

#include "sim/promises/checkers.hpp"
#include "sim/promises/entitlements.hpp"
#include "sim/world/sim_door.hpp"
#include "sim/world/sim_pool.hpp"
#include "sim/world/sim_site.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace hearth::sim {

namespace {

/// Anybody may connect, and has 3 s to prove a key.
constexpr Millis handshake_max{3100};
/// A super-peer hears of no revocation. A directory may issue a ticket from rows that are 10 s
/// old, and the ticket lasts for 45 s.
constexpr Millis last_ticket_ends_within{60'000};
/// A home stays in use for 90 s, and a request may take 15 s to reach it.
constexpr Millis idle_home_parks_for{105'000};
constexpr Millis recovery_takes_max{30'000};

class Parking final : public Checker {
 public:
  explicit Parking(Scene& scene) : Checker(scene) {
    for (const auto& node : scene.world().nodes()) {
      by_host_.emplace(node->host(), node.get());
    }
  }
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  void node_died(const NodeId& id) override {
    if (auto* node = scene_.world().find(id)) {
      note_use(*node);
    }
  }

  void second_passed() override {
    const auto& nodes = scene_.world().nodes();
    for (const auto& node : nodes) {
      note_use(*node);
    }
    for (const auto& node : nodes) {
      if (node->home() != nullptr) {
        judge_idleness(*node);
      }
      if (node->home() != nullptr && scene_.entitlements().is_watching()) {
        judge_home(*node);
      }
      if (node->relay() != nullptr && scene_.entitlements().is_watching()) {
        judge_super_peer(*node);
      }
    }
  }

 private:
  void note_use(SimNode& node) {
    const auto note = [this](const NodeId& home, Instant at) {
      used_at_[home] = std::max(used_at_[home], at);
    };
    if (const auto* client = node.client()) {
      for (const auto& [home, at] : client->asked_at()) {
        note(home, at);
      }
    } else if (node.home() != nullptr && node.home()->streams() > 0) {
      note(node.id(), scene_.now());
    } else if (node.site() != nullptr) {
      note(node.id(), node.site()->vouched_at());
    }
  }

  /// From when on no fault delays a message or changes a clock. Nothing: faults go on.
  [[nodiscard]] std::optional<Instant> calm_since() const {
    return scene_.method.empty() ? Instant() : scene_.healed_at;
  }

  void judge_idleness(SimNode& home) {
    const auto calm = calm_since();
    if (!calm) {
      return;
    }
    const auto idle_since = std::max(used_at_[home.id()], *calm + recovery_takes_max);
    if (scene_.now() > idle_since + idle_home_parks_for &&
        home.home()->pool().counts().parked > 0) {
      tell("idle homes", home, "keeps parked connections although nobody uses it");
    }
  }

  void judge_home(SimNode& home) {
    const auto& pool = home.home()->pool();
    for (const auto& peer : pool.peers()) {
      const auto* client = scene_.world().find(peer);  // For browsers it is a super-peer.
      if (client != nullptr && is_client(*client) && pool.counts().parked > 0) {
        judge_access(home, *client, "parks connections for ");
      }
    }
    if (const auto* door = home.home()->door()) {
      for (const auto& connection : door->idle()) {
        if (const auto* client = parked_client(connection)) {
          judge_access(home, *client, "keeps a direct connection of ");
        }
      }
    }
  }

  void judge_access(const SimNode& home, const SimNode& client, const std::string& deed) {
    const auto refusal = scene_.entitlements().of(client.id(), home.id(), scene_.now()).refusal;
    if (!refusal.empty()) {
      tell(scene_.is_revoked(client.id()) || scene_.is_closing_asked(home.id()) ? "P3" : "P13",
           home, deed + client.name() + ", but " + refusal);
    }
  }

  /// A parked connection names no home, so it may stay while any home admits its device.
  void judge_super_peer(SimNode& super_peer) {
    const bool is_plain = scene_.entitlements().contact().reach().has_been_plain();
    const auto calm = is_plain ? Instant() : calm_since();
    for (const auto& connection : super_peer.relay()->idle()) {
      const auto* client = parked_client(connection);
      if (client == nullptr || !scene_.is_revoked(client->id()) || !is_refused_by_all(*client)) {
        continue;
      }
      const auto since = refused_since_.try_emplace(client->id(), scene_.now()).first->second;
      if (calm && scene_.now() > std::max(since, *calm) + last_ticket_ends_within) {
        tell("P3", super_peer,
             "keeps a parked connection of " + client->name() + ", whose access has ended");
      }
    }
  }

  [[nodiscard]] bool is_refused_by_all(const SimNode& client) {
    return std::ranges::all_of(scene_.world().nodes(), [this, &client](const auto& home) {
      return home->spec().role != drill::Role::home ||
             !scene_.entitlements().of(client.id(), home->id(), scene_.now()).refusal.empty();
    });
  }

  [[nodiscard]] static bool is_client(const SimNode& node) {
    const auto role = node.spec().role;
    return role == drill::Role::client || role == drill::Role::gateway;
  }

  /// Null if the connection is of somebody else, or may still be in its handshake.
  [[nodiscard]] const SimNode* parked_client(const IdleConnection& connection) const {
    const auto found = by_host_.find(connection.from);
    const bool is_parked = scene_.now() > connection.accepted_at + handshake_max;
    return is_parked && found != by_host_.end() && is_client(*found->second) ? found->second
                                                                             : nullptr;
  }

  /// A state that lasts is reported once.
  void tell(std::string_view promise, const SimNode& node, const std::string& message) {
    if (told_.emplace(node.name(), message).second) {
      scene_.violate(promise, node.name(), message);
    }
  }

  std::map<HostId, const SimNode*> by_host_;
  std::map<NodeId, Instant> used_at_;        ///< By home.
  std::map<NodeId, Instant> refused_since_;  ///< By client.
  std::set<std::pair<std::string, std::string>> told_;
};

}  // namespace

std::unique_ptr<Checker> parking_checker(Scene& scene) {
  return std::make_unique<Parking>(scene);
}

}  // namespace hearth::sim
