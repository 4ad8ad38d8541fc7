#pragma once

#include "sim/promises/entitlements.hpp"

#include <optional>
#include <string>

namespace hearth::sim {

/// What a home has acknowledged about one login, link, app password or invitation.
struct GrantRecord {
  SimNode* home = nullptr;
  NodeId device = {};      ///< That asked for it, or for its invitation. Zero: the home itself.
  home::Grant grant = {};  ///< With its secret.
  Portion linked = {};     ///< What a link opens.
  Instant used_at = {};    ///< When it was issued, or last verified.
  bool is_end_asked = false;
  std::optional<Instant> ended_at = {};  ///< When its revocation or redemption was acknowledged.

  /// What a request with this grant may get if the home decides on it at `asked` or later.
  [[nodiscard]] Entitlement entitlement(Scene& scene, Instant asked) const;
  /// Whether the home must still know it.
  [[nodiscard]] bool must_be_known(Scene& scene) const;
};

}  // namespace hearth::sim
