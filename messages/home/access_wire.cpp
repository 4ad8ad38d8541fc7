#include "messages/home/access_wire.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// AccessWriter puts one command into `wire`. No other code knows which field carries what.
struct AccessWriter {
  using enum AccessAction;
  ManageAccess& wire;

  void name(AccessAction action, GrantKind kind, const GrantId& grant = {}) const {
    wire.action = action;
    wire.grant_kind = kind;
    wire.grant = grant;
  }
  void give_to(const GrantHolder& holder) const {
    wire.person = holder.person;
    wire.folders = holder.folders;
    wire.with_created = holder.is_same_person;
  }
  void name_viewers(AccessAction action, const GrantId& tv) const {
    name(action, GrantKind::screen);
    wire.item = tv;
  }

  void operator()(const ListGrants& command) const { name(list, command.kind); }
  void operator()(const RevokeGrant& command) const {
    name(revoke, command.kind, command.grant);
    wire.with_created = command.with_created;
  }
  void operator()(const CreateInvitation& command) const {
    name(create, GrantKind::invitation);
    give_to(command.holder);
  }
  void operator()(const CreateAppPassword& command) const {
    name(create, GrantKind::app_password);
    wire.name = command.name;
    give_to(command.holder);
  }
  void operator()(const ApproveCode& command) const {
    name(approve, GrantKind::login);
    wire.code = command.code;
    wire.lifetime_s = command.lifetime_s;
    give_to(command.holder);
  }
  void operator()(const CreateLink& command) const {
    name(create, GrantKind::link);
    wire.item = command.item;
    wire.lifetime_s = command.lifetime_s;
    wire.place = command.gives_originals ? PlaceRule::shown : PlaceRule::unstated;
  }
  void operator()(const SetSharePlace& command) const {
    name(AccessAction::share, GrantKind::link);
    wire.digest = command.share;
    wire.place = command.place;
  }
  void operator()(const AmendLink& command) const {
    name(amend, GrantKind::link, command.link);
    wire.name = command.name;
    wire.lifetime_s = command.lifetime_s;
  }
  void operator()(const ConfirmLink& command) const {
    name(confirm, GrantKind::link, command.link);
    wire.digest = command.digest;
  }
  void operator()(const SetPerson& command) const {
    name(create, GrantKind::person);
    give_to({command.name, command.folders, command.is_same_person});
  }
  void operator()(const ErasePerson& command) const {
    name(erase, GrantKind::person);
    wire.person = command.name;
  }

  void operator()(const AddTv& command) const {
    name(create, GrantKind::screen);
    wire.name = command.name;
    give_to(command.holder);
  }
  void operator()(const ListViewers& command) const { name_viewers(list, command.tv); }
  void operator()(const AddViewer& command) const { name_viewers(create, command.tv); }
  void operator()(const RemoveViewer& command) const { name_viewers(revoke, command.tv); }

  void operator()(const CheckGrant& command) const { name(check, GrantKind::login, command.grant); }
  void operator()(const VerifyToken& command) const {
    name(verify, command.kind, command.grant);
    wire.secret = command.secret;
  }
  void operator()(const VerifyPassword& command) const {
    name(verify, GrantKind::app_password);
    wire.name = command.user;
    wire.secret = command.secret;
    wire.salt = command.salt;
  }
  void operator()(const VerifyItemId& command) const {
    name(verify, GrantKind::app_password);
    wire.item = command.encrypted;
    wire.secret = to_text(command.encrypted);
  }

  void operator()(const RedeemInvitation& command) const {
    name(redeem, GrantKind::invitation, command.invitation);
    wire.secret = command.secret;
    wire.name = command.name;
  }
  void operator()(const RequestApproval& command) const {
    name(request, command.is_for_app ? GrantKind::app_password : GrantKind::login);
    wire.code = command.code;
    wire.name = command.name;
    wire.source = command.source;
  }
  void operator()(const PollApproval& command) const {
    name(verify, GrantKind::request, command.request);
    wire.secret = command.secret;
  }
  void operator()(const CollectApproval& command) const {
    name(collect, command.is_for_app ? GrantKind::app_password : GrantKind::request,
         command.request);
    wire.secret = command.secret;
  }
};

Result<AccessCommand> wire_viewers(const ManageAccess& wire) {
  if (wire.person.empty()) {
    switch (wire.action) {
      case AccessAction::list: return {ListViewers{wire.item}};
      case AccessAction::create: return {AddViewer{wire.item}};
      case AccessAction::revoke: return {RemoveViewer{wire.item}};
      default: break;
    }
  }
  return Error{ErrorCode::not_allowed, "each member of the family decides this for themselves"};
}

GrantHolder wire_holder(const ManageAccess& wire) {
  return {wire.person, wire.folders, wire.with_created};
}

Result<AccessCommand> wire_creation(const ManageAccess& wire) {
  const auto holder = wire_holder(wire);
  switch (wire.grant_kind) {
    case GrantKind::link:
      if (!wire.person.empty()) {
        return Error{ErrorCode::value_invalid, "a link belongs to no person"};
      }
      return {CreateLink{wire.item, wire.lifetime_s, wire.place == PlaceRule::shown}};
    case GrantKind::app_password: return {CreateAppPassword{wire.name, holder}};
    case GrantKind::invitation: return {CreateInvitation{holder}};
    case GrantKind::person: return {SetPerson{wire.person, wire.folders, wire.with_created}};
    case GrantKind::screen: return {AddTv{wire.name, holder}};
    case GrantKind::login:
    case GrantKind::request: break;
  }
  return Error{ErrorCode::not_allowed, "a login comes from an invitation or an approved code"};
}

AccessCommand wire_proof(const ManageAccess& wire) {
  if (wire.grant_kind == GrantKind::request) {
    return PollApproval{wire.grant, wire.secret};
  }
  if (wire.grant_kind != GrantKind::app_password || (wire.name.empty() && !wire.grant.is_zero())) {
    return VerifyToken{wire.grant_kind, wire.grant, wire.secret};
  }
  if (wire.name.empty() && !wire.item.is_zero() && wire.secret == to_text(wire.item)) {
    return VerifyItemId{wire.item};
  }
  return VerifyPassword{wire.name, wire.secret, wire.salt};
}

Result<AccessCommand> wire_command(const ManageAccess& wire) {
  using enum AccessAction;
  // A question about viewers names the TV in `item`, and gives no name to a new one.
  if (wire.grant_kind == GrantKind::screen && !wire.item.is_zero() && wire.name.empty()) {
    return wire_viewers(wire);
  }
  if ((wire.action == amend || wire.action == confirm) && wire.grant_kind != GrantKind::link) {
    return Error{ErrorCode::not_found, ""};
  }
  const bool is_for_app = wire.grant_kind == GrantKind::app_password;
  switch (wire.action) {
    case list: return {ListGrants{wire.grant_kind}};
    case create: return wire_creation(wire);
    case revoke: return {RevokeGrant{wire.grant_kind, wire.grant, wire.with_created}};
    case verify: return wire_proof(wire);
    case check: return {CheckGrant{wire.grant}};
    case redeem: return {RedeemInvitation{wire.grant, wire.secret, wire.name}};
    case request: return {RequestApproval{wire.code, wire.name, is_for_app, wire.source}};
    case approve: return {ApproveCode{wire.code, wire_holder(wire), wire.lifetime_s}};
    case collect: return {CollectApproval{wire.grant, wire.secret, is_for_app}};
    case amend: return {AmendLink{wire.grant, wire.name, wire.lifetime_s}};
    case confirm: return {ConfirmLink{wire.grant, wire.digest}};
    case AccessAction::share: return {SetSharePlace{wire.digest, wire.place}};
    case erase: break;
  }
  return {ErasePerson{wire.person}};
}

}  // namespace

HEARTH_DEFINE_SPECIAL_MEMBERS(AccessCommand);

ManageAccess to_wire(const AccessQuestion& question) {
  ManageAccess wire{.nonce = question.nonce};
  std::visit(AccessWriter{wire}, question.command);
  if (question.is<CreateLink>()) {
    wire.grant = question.app;
  }
  return wire;
}

Result<AccessQuestion> from_wire(const ManageAccess& wire) {
  HEARTH_TRY_VALUE(command, wire_command(wire));
  AccessQuestion question{.command = std::move(command), .nonce = wire.nonce};
  if (question.is<CreateLink>()) {
    question.app = wire.grant;
  }
  return question;
}

}  // namespace hearth::home
