#pragma once
// Which grant a credential proves.

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"

namespace hearth::home {

/// A gateway serves the grants that it verifies with its own rights, so it gets no person's.
[[nodiscard]] bool may_see(const AccessCaller& caller, const Grant& grant);

/// ProofCheck finds the grant whose secret one question shows. Each `find` returns null if there is
/// none. A grant that it returns may have expired.
struct ProofCheck {
  const GrantLog& log;
  const CredentialKey& key;
  const AccessCaller& caller;
  const AccessContext& context;
  bool in_lan;

  [[nodiscard]] const Grant* find(const VerifyToken& token) const;
  [[nodiscard]] const Grant* find(const VerifyPassword& password) const;
  [[nodiscard]] const Grant* find(const VerifyItemId& id) const;

  /// Whether `grant`, which may be null, is of this kind and holds for the caller at their place.
  [[nodiscard]] bool fits(const Grant* grant, GrantKind kind) const;
};

}  // namespace hearth::home
