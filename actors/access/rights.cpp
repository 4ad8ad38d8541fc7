#include "actors/access/rights.hpp"

namespace hearth::home {

namespace {

/// Marks the stand-in grant for the home's API token. No stored or sent grant has this kind.
constexpr GrantKind local_token_kind{255};

/// A friend's grant has an `account`, a family member's has a `person`, and the owner's neither.
UserKind holder_of(const Grant& grant) {
  if (!grant.account.is_zero()) {
    return UserKind::guest;
  }
  return grant.person.empty() ? UserKind::owner : UserKind::person;
}

}  // namespace

Grant local_token() {
  return {.kind = local_token_kind};
}

Rights rights_of(const Grant& grant) {
  if (grant.id.is_zero()) {
    return {grant.kind == local_token_kind ? UserKind::local : UserKind::stranger};
  }
  switch (grant.kind) {
    case GrantKind::login: return {.kind = holder_of(grant)};
    case GrantKind::app_password: return {.kind = holder_of(grant), .is_app = true};
    case GrantKind::link: return {.kind = UserKind::link};
    case GrantKind::screen: return {.kind = UserKind::screen};
    case GrantKind::invitation:
    case GrantKind::request:
    case GrantKind::person: break;
  }
  return {};
}

}  // namespace hearth::home
