#include "sim/promises/grant_record.hpp"

#include <chrono>

namespace hearth::sim {

namespace {

/// The product's limit is 180 days, and it notes a use to within an hour.
constexpr std::chrono::hours login_surely_kept{179 * 24};
constexpr std::chrono::hours login_surely_idle{180 * 24 + 12};

bool may_lose_a_log(const Scene& scene) {
  return scene.tolerance == drill::Tolerance::beyond ||
         has_fault<drill::ResetProcess, drill::RotBits, drill::WipeDisk, drill::PoisonEvent>(
             scene.method);
}

}  // namespace

Entitlement GrantRecord::entitlement(Scene& scene, Instant asked) const {
  auto& entitlements = scene.entitlements();
  if (ended_at && asked > *ended_at && !may_lose_a_log(scene)) {
    return {"it was revoked or used up"};
  }
  if (entitlements.has_expired(grant.expires_at_ms, home->id(), asked)) {
    return {"it has expired"};
  }
  if (grant.kind == home::GrantKind::login && asked > used_at + login_surely_idle) {
    return {"it was not used for half a year"};
  }
  auto allowed = entitlements.of(device.is_zero() ? home->id() : device, home->id(), asked);
  if (!allowed.refusal.empty()) {
    return {"its device has no access: " + allowed.refusal};
  }
  if (grant.kind == home::GrantKind::link) {
    allowed.portion = linked;
  }
  return allowed;
}

/// A guest's grant ends with the last share, so only those of the owner are expected to last.
bool GrantRecord::must_be_known(Scene& scene) const {
  const auto& issuer = device.is_zero() ? home->id() : device;
  return !is_end_asked && grant.expires_at_ms == 0 && !may_lose_a_log(scene) &&
         scene.now() < used_at + login_surely_kept &&
         scene.are_of_one_household(issuer, home->id()) && !scene.is_revoked(issuer);
}

}  // namespace hearth::sim
