#include "actors/access/proofs.hpp"

#include "messages/seal/aes_block.hpp"
#include "messages/seal/digest.hpp"

namespace hearth::home {

bool may_see(const AccessCaller& caller, const Grant& grant) {
  return caller.is_home() || (grant.account == caller.account && grant.person.empty());
}

bool ProofCheck::fits(const Grant* grant, GrantKind kind) const {
  return grant != nullptr && grant->kind == kind && (in_lan || !grant->is_lan_only) &&
         may_see(caller, *grant);
}

const Grant* ProofCheck::find(const VerifyToken& token) const {
  const auto* grant = log.find(token.grant);
  if (!fits(grant, token.kind)) {
    return nullptr;
  }
  // Only the home's own process serves Jellyfin apps, so only it checks their `app_token`.
  if (token.kind != GrantKind::app_password || !caller.is_home()) {
    return key.proves(*grant, token.secret, {}) ? grant : nullptr;
  }
  const auto expected = key.app_token(*grant);
  const auto shown = to_text(token.grant) + token.secret;
  const bool is_same = seal::equal_in_constant_time(Bytes(expected.begin(), expected.end()),
                                                    Bytes(shown.begin(), shown.end()));
  return is_same ? grant : nullptr;
}

const Grant* ProofCheck::find(const VerifyPassword& password) const {
  const auto is_proven = [&](const Grant* grant) {
    return fits(grant, GrantKind::app_password) &&
           key.proves(*grant, password.secret, password.salt);
  };
  if (!password.user.empty()) {
    const auto* grant = log.find_user(password.user);
    return is_proven(grant) ? grant : nullptr;
  }
  for (const auto& [id, grant] : log.all()) {
    if (is_proven(&grant)) {
      return &grant;
    }
  }
  return nullptr;
}

const Grant* ProofCheck::find(const VerifyItemId& id) const {
  if (!caller.is_home() || id.encrypted.is_zero()) {
    return nullptr;
  }
  for (const auto& [grant_id, grant] : log.all()) {
    if (!fits(&grant, GrantKind::app_password)) {
      continue;
    }
    const seal::AesBlock cipher(key.item_key(grant), seal::AesBlock::Direction::decrypt);
    if (context.find_item({cipher.apply(id.encrypted.bytes)})) {
      return &grant;
    }
  }
  return nullptr;
}

}  // namespace hearth::home
