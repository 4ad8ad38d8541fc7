#include "sim/promises/scene.hpp"

#include "sim/promises/entitlements.hpp"

#include <algorithm>

namespace hearth::sim {

Scene::Scene(World& world) : world_(world), entitlements_(std::make_unique<Entitlements>(*this)) {}

Scene::~Scene() = default;

std::string Scene::name_of(const NodeId& id) const {
  const auto* node = world_.find(id);
  return node == nullptr ? "a device" : node->name();
}

bool Scene::are_of_one_household(const NodeId& client, const NodeId& home) const {
  const auto& homes = world_.household_of(*world_.find(client)).homes;
  return std::any_of(homes.begin(), homes.end(),
                     [&home](const SimNode* each) { return each->id() == home; });
}

Instant Scene::bound_after(Instant ended) const {
  constexpr Millis revocation_bound{60'000};
  // A home that was cut off from all directories is back within 30 s (P6) and cuts 5 s later.
  constexpr Millis bound_after_faults{35'000};
  return std::max(ended + revocation_bound, healed_at.value_or(now()) + bound_after_faults);
}

const NodeId& Scene::founder_of(const NodeId& node) const {
  return world_.household_of(*world_.find(node)).founder;
}

bool Scene::is_revoked(const NodeId& client) const {
  return accounts.revocation_asked(client) || is_closing_asked(client);
}

bool Scene::is_closing_asked(const NodeId& node) const {
  return accounts.is_closing_asked(founder_of(node));
}

Instant Scene::closed_at(const NodeId& node) const {
  return accounts.closed_since(founder_of(node)).value_or(Instant::max());
}

void Scene::violate(std::string_view promise, std::string_view node, const std::string& message) {
  world_.trace().note(now(), node, "checker", promise, 0, [&] { return message; });
  if (violations_.size() < violations_max) {
    violations_.push_back({std::string(promise), std::chrono::duration_cast<Millis>(now() - zero),
                           std::string(node), message});
  }
}

}  // namespace hearth::sim
