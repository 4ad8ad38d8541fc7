#include "messages/home/access_wire.hpp"

#include "messages/home/library_question.hpp"
#include "messages/link/frame.hpp"
#include "tests/support/drawn_fields.hpp"

#include <gtest/gtest.h>

#include <set>

namespace hearth::home {
namespace {

using testing::DrawnFields;

/// One of each type, in the order of the variant.
std::vector<AccessCommand> draw_access_commands(DrawnFields& draw) {
  const auto kind = static_cast<GrantKind>(draw.below(7));
  const GrantHolder holder{draw.text(), draw.ids(), draw.flag()};
  return {ListGrants{kind}, RevokeGrant{kind, draw.id(), draw.flag()}, CreateInvitation{holder},
          CreateAppPassword{draw.text(), holder}, ApproveCode{draw.text(), holder, draw.below(9)},
          CreateLink{draw.id(), draw.below(9), draw.flag()},
          AmendLink{draw.id(), draw.text(), draw.below(9)}, ConfirmLink{draw.id(), draw.below(9)},
          SetPerson{draw.text(), draw.ids(), draw.flag()}, ErasePerson{draw.text()},
          AddTv{draw.text(), holder}, ListViewers{draw.id()}, AddViewer{draw.id()},
          RemoveViewer{draw.id()}, CheckGrant{draw.id()},
          // The token of a request is shown with `PollApproval`.
          VerifyToken{kind == GrantKind::request ? GrantKind::link : kind, draw.id(), draw.text()},
          VerifyPassword{draw.text(), draw.text(), draw.text()}, VerifyItemId{draw.id()},
          RedeemInvitation{draw.id(), draw.text(), draw.text()},
          RequestApproval{draw.text(), draw.text(), draw.flag(), draw.text()},
          PollApproval{draw.id(), draw.text()},
          CollectApproval{draw.id(), draw.text(), draw.flag()},
          SetSharePlace{draw.below(9), static_cast<PlaceRule>(draw.below(3))}};
}

TEST(AccessWire, EveryCommandComesBackFromItsBytesAndNeverFromTheLan) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    DrawnFields draw(seed);
    std::set<std::size_t> types;
    for (const auto& command : draw_access_commands(draw)) {
      types.insert(command.index());
      const AccessQuestion sent{command, draw.flag(), {draw.id().bytes}};
      const auto back = unpack_question(ManageAccess::kind, pack_question({}, sent));
      ASSERT_EQ(std::get<AccessQuestion>(back.value()),
                (AccessQuestion{command, false, sent.nonce}))
          << seed << ' ' << command.index();
    }
    ASSERT_EQ(types.size(), std::variant_size_v<AccessCommand::variant>);
  }
}

ManageAccess draw_access_wire(DrawnFields& draw) {
  return {static_cast<AccessAction>(draw.below(12)),
          static_cast<GrantKind>(draw.below(7)),
          draw.id_or_zero(),
          draw.text(),
          draw.id_or_zero(),
          draw.below(9),
          draw.text(),
          draw.text(),
          draw.text(),
          draw.text(),
          {draw.id().bytes},
          draw.text(),
          draw.ids(),
          draw.flag(),
          draw.below(9)};
}

bool names_viewers(const ManageAccess& wire) {
  return wire.grant_kind == GrantKind::screen && !wire.item.is_zero() && wire.name.empty();
}

/// What release 0.6 answers to the owner, if it refuses the question whatever its grants are.
ErrorCode earlier_refusal(const ManageAccess& wire) {
  using enum AccessAction;
  const auto kind = wire.grant_kind;
  if (names_viewers(wire)) {
    return wire.action > revoke || !wire.person.empty() ? ErrorCode::not_allowed : ErrorCode::none;
  }
  if (wire.action == create && (kind == GrantKind::login || kind == GrantKind::request)) {
    return ErrorCode::not_allowed;
  }
  if (wire.action == create && kind == GrantKind::link && !wire.person.empty()) {
    return ErrorCode::value_invalid;
  }
  const bool changes_link = wire.action == amend || wire.action == confirm;
  return changes_link && kind != GrantKind::link ? ErrorCode::not_found : ErrorCode::none;
}

/// Keeps the fields that a home reads for the action and the kind.
ManageAccess without_strays(const ManageAccess& wire) {
  using enum AccessAction;
  ManageAccess kept{.action = wire.action, .nonce = wire.nonce};
  if (names_viewers(wire)) {
    return {.action = wire.action,
            .grant_kind = wire.grant_kind,
            .item = wire.item,
            .nonce = wire.nonce};
  }
  const auto is = [&](const std::set<AccessAction>& actions) {
    return actions.contains(wire.action);
  };
  const auto creates = [&](GrantKind kind) { return is({create}) && wire.grant_kind == kind; };
  const auto keep = [&](auto field, bool is_read) {
    kept.*field = is_read ? wire.*field : kept.*field;
  };
  const bool is_app = wire.grant_kind == GrantKind::app_password;
  const bool is_password = is({verify}) && is_app && (!wire.name.empty() || wire.grant.is_zero());
  const bool is_link = creates(GrantKind::link);
  const bool has_holder = is({create, approve}) && !is_link;
  // Where the kind is not read, this is the one that gateways send.
  kept.grant_kind = is({redeem})    ? GrantKind::invitation
                    : is({collect}) ? GrantKind::request
                    : is({erase})   ? GrantKind::person
                                    : GrantKind::login;
  keep(&ManageAccess::grant_kind,
       is({list, create, revoke, verify, amend, confirm}) || (is({request, collect}) && is_app));
  keep(&ManageAccess::grant,
       is_link || (is({revoke, verify, check, redeem, collect, amend, confirm}) && !is_password));
  keep(&ManageAccess::name, is({redeem, request, amend}) || is_password ||
                                creates(GrantKind::app_password) || creates(GrantKind::screen));
  keep(&ManageAccess::item, is_link);
  keep(&ManageAccess::lifetime_s, is_link || is({approve, amend}));
  keep(&ManageAccess::secret, is({verify, redeem, collect}));
  keep(&ManageAccess::salt, is_password);
  keep(&ManageAccess::code, is({request, approve}));
  keep(&ManageAccess::source, is({request}));
  keep(&ManageAccess::person, has_holder || is({erase}));
  keep(&ManageAccess::folders, has_holder);
  keep(&ManageAccess::with_created, has_holder || is({revoke}));
  keep(&ManageAccess::digest, is({confirm}));
  return kept;
}

TEST(AccessWire, AQuestionKeepsEveryFieldThatItsActionReadsAndNoOther) {
  for (unsigned seed = 0; seed < 8000; ++seed) {
    DrawnFields draw(seed);
    const auto wire = draw_access_wire(draw);
    const auto question = from_wire(wire);
    ASSERT_EQ(question ? ErrorCode::none : question.error().code, earlier_refusal(wire)) << seed;
    if (question) {
      ASSERT_EQ(to_wire(question.value()), without_strays(wire)) << seed;
    }
  }
}

}  // namespace
}  // namespace hearth::home
