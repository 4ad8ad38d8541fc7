#include "sim/promises/grant_record.hpp"

#include <algorithm>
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

std::vector<Portion> PersonRecord::portions(const Scene& scene, Instant asked) const {
  std::vector<Portion> possible;
  for (const auto& limit : limits) {
    if (!limit.replaced.is_before(asked) || may_lose_a_log(scene)) {
      possible.push_back(limit.portion);
    }
  }
  return possible;
}

std::vector<Ending> GrantRecord::endings() const {
  std::vector<Ending> all{end, person == nullptr ? Ending{} : person->removal};
  if (grant.kind == home::GrantKind::invitation && creator != nullptr) {
    all.push_back(creator->end);
  }
  for (const auto* above = creator; above != nullptr; above = above->creator) {
    all.push_back(above->end_of_created);
  }
  return all;
}

Entitlement GrantRecord::entitlement(Scene& scene, Instant asked) const {
  auto& entitlements = scene.entitlements();
  const auto has_passed = [asked](const Ending& ending) { return ending.is_before(asked); };
  if (std::ranges::any_of(endings(), has_passed) && !may_lose_a_log(scene)) {
    return {has_passed(end)
                ? "it was revoked or used up"
                : "it has ended with its person, or with a login that it descends from"};
  }
  if (entitlements.has_expired(grant.expires_at_ms, home->id(), asked)) {
    return {"it has expired"};
  }
  const bool ends_unused =
      grant.kind == home::GrantKind::login || grant.kind == home::GrantKind::screen;
  if (ends_unused && asked > used_at + login_surely_idle) {
    return {"it was not used for half a year"};
  }
  auto allowed = entitlements.of(issuer(), home->id(), asked);
  if (!allowed.refusal.empty()) {
    return {"its device has no access: " + allowed.refusal};
  }
  if (grant.kind == home::GrantKind::link) {
    allowed.portion = linked;
  } else if (person != nullptr) {
    allowed.portion = {};
    for (auto& portion : person->portions(scene, asked)) {
      allowed.portion.is_all = allowed.portion.is_all || portion.is_all;
      allowed.portion.tops.merge(portion.tops);
    }
  }
  return allowed;
}

/// A guest's grant ends with the last share, so only those of the owner are expected to last.
bool GrantRecord::must_be_known(Scene& scene) const {
  return std::ranges::none_of(endings(), &Ending::is_asked) && grant.expires_at_ms == 0 &&
         !may_lose_a_log(scene) && scene.now() < used_at + login_surely_kept &&
         scene.are_of_one_household(issuer(), home->id()) && !scene.is_revoked(issuer());
}

bool GrantRecord::must_get(Scene& scene, const ItemId& item, Instant asked) const {
  const auto& shelf = scene.entitlements().shelf(home->id());
  const auto has_item = [&](const Portion& portion) { return shelf.has(portion, item); };
  return must_be_known(scene) &&
         (person == nullptr || std::ranges::all_of(person->portions(scene, asked), has_item));
}

}  // namespace hearth::sim
