#pragma once

#include "sim/promises/entitlements.hpp"

#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {

/// Ending is how far a revocation, a redemption or a removal has come.
struct Ending {
  bool is_asked = false;
  std::optional<Instant> at = {};  ///< When it was first acknowledged.

  void acknowledge(Instant now) { at = at.value_or(now); }
  [[nodiscard]] bool is_before(Instant time) const { return at && *at < time; }
};

/// What a home was asked, and has acknowledged, about one person.
struct PersonRecord {
  struct Limit {
    Portion portion = {};
    Ending replaced = {};
  };

  SimNode* home = nullptr;
  std::string name = {};
  home::GrantId id = {};  ///< Zero until the home has told it.
  /// In the order in which the home got them. A person who is added with a grant sees everything.
  std::vector<Limit> limits = {Limit{.portion = {.is_all = true}}};
  Ending removal = {};

  /// The portions of which one applies if the home decides at `asked` or later.
  [[nodiscard]] std::vector<Portion> portions(const Scene& scene, Instant asked) const;
};

/// What a home has acknowledged about one login, link, app password or invitation.
struct GrantRecord {
  SimNode* home = nullptr;
  NodeId device = {};              ///< From which it descends. Zero: the home itself.
  GrantRecord* creator = nullptr;  ///< The login that asked for it, or for its invitation.
  PersonRecord* person = nullptr;  ///< Null: it is the account's.
  bool is_lan_only = false;
  home::Grant grant = {};  ///< With its secret.
  Portion linked = {};     ///< What a link opens.
  Instant used_at = {};    ///< When it was issued, or last verified.
  Ending end = {};
  Ending end_of_created = {};  ///< Of all that descends from this login.

  [[nodiscard]] NodeId issuer() const { return device.is_zero() ? home->id() : device; }
  /// What a request with this grant may get if the home decides on it at `asked` or later.
  [[nodiscard]] Entitlement entitlement(Scene& scene, Instant asked) const;
  /// Whether the home must still know it.
  [[nodiscard]] bool must_be_known(Scene& scene) const;
  /// Whether this login or app password must get `item`, if the home has it.
  [[nodiscard]] bool must_get(Scene& scene, const ItemId& item, Instant asked) const;

 private:
  /// Each of these ends the grant.
  [[nodiscard]] std::vector<Ending> endings() const;
};

}  // namespace hearth::sim
