#pragma once

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"

namespace hearth::home {

/// Whether `caller` may verify the credential `grant`. The home's own process always may. Another
/// caller would serve the credential's holder with the caller's own rights, so it may not verify a
/// credential of another account or of a family member.
[[nodiscard]] bool may_see(const AccessCaller& caller, const Grant& grant);

/// ProofCheck finds the grant (a permission such as a share link or app password) that a presented
/// credential belongs to. `find` returns null if there is none, and may return an expired grant.
struct ProofCheck {
  const GrantLog& log;
  const CredentialKey& key;
  const AccessCaller& caller;
  const AccessContext& context;
  bool in_lan;

  [[nodiscard]] const Grant* find(const VerifyToken& token) const;
  [[nodiscard]] const Grant* find(const VerifyPassword& password) const;
  [[nodiscard]] const Grant* find(const VerifyItemId& id) const;

  /// Whether `grant` is not null, has this kind, and is usable by the caller from its network.
  [[nodiscard]] bool fits(const Grant* grant, GrantKind kind) const;
};

}  // namespace hearth::home
