#pragma once
// Between the commands of access and the one struct in which they travel.

#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// Numbers travel: append only.
enum class AccessAction : std::uint8_t {
  list = 0,
  create = 1,
  revoke = 2,
  verify = 3,
  check = 4,
  redeem = 5,
  request = 6,
  approve = 7,
  collect = 8,
  amend = 9,
  erase = 10,
  confirm = 11,
  share = 12,
};

/// ManageAccess is the form in which an `AccessQuestion` travels. What a field means depends on the
/// action, so only access_wire.cpp reads and writes them.
struct ManageAccess {
  static constexpr MessageKind kind = access_question_kind;
  AccessAction action = AccessAction::list;
  GrantKind grant_kind = GrantKind::login;
  GrantId grant = {};
  std::string name = {};
  ItemId item = {};
  std::uint32_t lifetime_s = 0;
  std::string secret = {};
  std::string salt = {};
  std::string code = {};
  std::string source = {};
  ChangeId nonce = {};
  std::string person = {};
  std::vector<ItemId> folders = {};
  bool with_created = false;
  std::uint32_t digest = 0;
  PlaceRule place = PlaceRule::unstated;
  friend bool operator==(const ManageAccess&, const ManageAccess&) = default;
};

[[nodiscard]] ManageAccess to_wire(const AccessQuestion& question);
/// It ignores the fields that the action does not use. Errors: `not_allowed`, `not_found` and
/// `value_invalid` for a combination that is no command, such as creating a login.
[[nodiscard]] Result<AccessQuestion> from_wire(const ManageAccess& wire);

}  // namespace hearth::home
