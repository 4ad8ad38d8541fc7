#include "actors/access/grant_rules.hpp"

#include "actors/access/access_machine.hpp"
#include "actors/access/viewers.hpp"
#include "actors/library/indexes/search_rank.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

bool is_persons_login(const Grant& grant) {
  return grant.kind == GrantKind::login && !grant.person.empty();
}

/// Whether `login` belongs to a family member and created `grant`, directly or indirectly.
bool is_twin_of(const Grant& grant, const Grant& login) {
  return is_persons_login(login) && std::ranges::count(grant.creators, login.id) != 0;
}

/// Whether a person's login or an app password is revoking itself.
bool signs_out(const AccessQuestion& question, const AccessCaller& caller) {
  const auto* revoke = question.as<RevokeGrant>();
  if (revoke == nullptr || revoke->grant != caller.grant) {
    return false;
  }
  return caller.rights.is_app ? revoke->kind == GrantKind::app_password && !revoke->with_created
                              : caller.rights.kind == UserKind::person;
}

/// Whether a family member, signed in at the public address, asks for a login at the LAN address
/// too. Each public login has at most one such LAN login, so it cannot use up the account's logins.
bool continues_on_wifi(const Grant* asking, const AccessQuestion& question) {
  return asking != nullptr && is_persons_login(*asking) && !asking->is_lan_only &&
         question.is<CreateInvitation>() && question.in_lan;
}

/// Whether `question` acts in a family member's name: it issues them a credential, or presents
/// their `person` record as a token.
bool acts_for_person(const AccessQuestion& question) {
  return std::visit(
      []<class Command>(const Command& command) {
        if constexpr (requires { command.holder; }) {
          return !command.holder.person.empty();
        } else if constexpr (OneOf<Command, VerifyToken>) {
          return command.kind == GrantKind::person;
        } else {
          return false;
        }
      },
      question.command);
}

/// Whether the command lists, creates, amends or revokes share links, which an app password may do.
bool manages_links(const AccessQuestion& question) {
  const auto* list = question.as<ListGrants>();
  const auto* revoke = question.as<RevokeGrant>();
  return question.is<CreateLink, AmendLink>() ||
         (list != nullptr && list->kind == GrantKind::link) ||
         (revoke != nullptr && revoke->kind == GrantKind::link && !revoke->with_created);
}

}  // namespace

std::size_t grants_max(GrantKind kind) {
  switch (kind) {
    case GrantKind::link: return 1000;
    case GrantKind::invitation:
    case GrantKind::screen: return 16;
    default: return 100;
  }
}

std::int64_t expiry_of(const Grant& grant, std::uint32_t lifetime_s) {
  return lifetime_s == 0 ? 0 : grant.created_at_ms + std::int64_t{lifetime_s} * 1000;
}

bool has_expired(const Grant& grant, WallTime time) {
  const auto now_ms = time.time_since_epoch().count();
  if (grant.kind == GrantKind::login || is_household_tv(grant)) {
    return now_ms - std::max(grant.created_at_ms, grant.used_at_ms) >= login_idle_max.count();
  }
  return grant.expires_at_ms != 0 && now_ms >= grant.expires_at_ms;
}

Error unknown_credential() {
  return {ErrorCode::login_needed, "this credential is wrong, has expired or was revoked"};
}

Error revoked_login() {
  return {ErrorCode::login_needed, "this login was revoked"};
}

bool is_revocation(const Error& error) {
  return error.code == ErrorCode::login_needed && error.detail == revoked_login().detail;
}

Result<Grant> if_holding(const Grant* grant, const AccessContext& context) {
  const auto standing = grant == nullptr ? Standing::ended : context.standing(*grant);
  if (standing == Standing::ended) {
    return unknown_credential();
  }
  if (has_expired(*grant, context.time)) {
    return grant->kind == GrantKind::link ? Error{ErrorCode::item_gone, "this link has expired"}
                                          : unknown_credential();
  }
  if (standing == Standing::unknown) {
    return Error{ErrorCode::home_offline,
                 "the home cannot reach its service to confirm this access: try again later"};
  }
  if (standing == Standing::paused) {
    return Error{ErrorCode::home_offline,
                 "the home was moved or copied, and its owner has not confirmed that yet"};
  }
  return *grant;
}

std::vector<GrantId> lineage_of(const Grant& creator) {
  constexpr std::ptrdiff_t generations_max = 100;
  const auto& earlier = creator.creators;
  std::vector lineage(earlier.end() - std::min(std::ssize(earlier), generations_max - 1),
                      earlier.end());
  lineage.push_back(creator.id);
  return lineage;
}

std::vector<ItemId> items_linked_outside_lan(const std::vector<Grant>& grants, WallTime time) {
  std::vector<ItemId> items;
  for (const auto& grant : grants) {
    if (grant.kind == GrantKind::link && !grant.is_lan_only && !has_expired(grant, time)) {
      items.push_back(grant.item);
    }
  }
  return items;
}

bool may_ask(const AccessQuestion& question, const AccessCaller& caller, const Grant* asking) {
  if (question.is<RedeemInvitation, RequestApproval, PollApproval, CollectApproval>()) {
    return caller.is_home();
  }
  const auto& rights = caller.rights;
  const bool is_leaving = signs_out(question, caller);
  if (!rights.manages_grants() && !is_leaving && !continues_on_wifi(asking, question)) {
    return false;
  }
  if (!rights.is_owner() &&
      (changes_persons(question) || acts_for_person(question) || question.is<SetSharePlace>())) {
    return false;
  }
  const bool has_ended = !caller.grant.is_zero() && asking == nullptr;
  return !has_ended && (!rights.is_app || is_leaving || manages_links(question));
}

Result<void> answer_request(const Grant& request, std::uint32_t lifetime_s, Grant& approved) {
  if (lifetime_s != 0 && approved.kind == GrantKind::login) {
    return Error{ErrorCode::value_invalid,
                 "this is a browser's code, and only a TV app can be approved for some days"};
  }
  if (approved.is_lan_only && !request.is_lan_only) {
    return Error{ErrorCode::not_allowed,
                 "this login is for the home's own network, and that browser is elsewhere: "
                 "approve it at the home"};
  }
  approved.name = request.name;
  approved.is_lan_only = request.is_lan_only;
  approved.expires_at_ms = expiry_of(approved, lifetime_s);
  return {};
}

Result<void> give_name(const std::string& name, Grant& grant) {
  grant.name = trimmed_name(name);
  return check_new_name(grant.name);
}

Result<void> make_link(const CreateLink& command, const AccessContext& context, Grant& link) {
  HEARTH_TRY_VALUE(item, context.find_item(command.item));
  if (item.collection == Collection::view || item.collection == Collection::artist ||
      item.collection == Collection::genre || item.collection == Collection::month) {
    return Error{ErrorCode::value_invalid, "a link leads to a file, folder, album or playlist"};
  }
  link.expires_at_ms = expiry_of(link, command.lifetime_s);
  link.place = command.gives_originals ? PlaceRule::shown : PlaceRule::hidden;
  // With this flag, the API names no URL of the link's file.
  link.hides_originals = !command.gives_originals && context.has_recordings(item.id);
  link.item = item.id;
  link.extension = item.kind == ItemKind::container ? "" : item.extension;
  link.has_all_parts = !item.parts.empty() || item.details.film.part != 0;
  link.name = item.title.substr(0, limits::name_bytes_max);
  while (!is_utf8(link.name)) {
    link.name.pop_back();
  }
  return {};
}

void prepare_for_answer(std::vector<Grant>& grants, const AccessQuestion& question,
                        const AccessContext& context) {
  // Only this many share links keep their full list of withheld files, so that all fit in a reply.
  constexpr std::size_t long_lists_max = 20;
  std::size_t long_lists = 0;
  for (auto& grant : grants) {
    if (question.is<ListGrants, ListViewers>() || is_change(question)) {
      context.add_findings(grant);
    }
    if (!grant.doubts.more_withheld.empty() && ++long_lists > long_lists_max) {
      grant.doubts.more_withheld.clear();
    }
    grant.contents.clear();
    grant.reach = {};
  }
}

AccessChanged with_new_contents(const std::vector<Grant>& links, const AccessContext& context) {
  AccessChanged change;
  for (const auto& link : links) {
    if (auto updated = context.updated(link, false); updated != link) {
      change.put.push_back(std::move(updated));
    }
  }
  return change;
}

/// An empty `person.folders` means the whole library, so never prune deleted folders from it.
GivenFolders<ItemId> folders_given(const Grant& person) {
  return {person.kind == GrantKind::person && person.folders.empty(), person.folders};
}

Result<void> check_folders(const std::vector<ItemId>& ids, const Grant* person,
                           const std::function<Result<Item>(const ItemId&)>& find_item) {
  for (const auto& id : ids) {
    const auto item = find_item(id);
    const bool is_folder = item && item.value().kind == ItemKind::container &&
                           item.value().collection == Collection::folder;
    if (!is_folder && (person == nullptr || std::ranges::count(person->folders, id) == 0)) {
      return Error{ErrorCode::folder_unknown, "a person can be limited only to folders"};
    }
  }
  return {};
}

std::optional<Grant> similar_person(std::string_view typed, const std::vector<Grant>& persons) {
  // Two names that are both shorter than this never match, as any two initials are one typo apart.
  constexpr std::size_t name_bytes_min = 3;
  auto word = fold_letters(name_key(typed));
  std::erase(word, ' ');
  std::optional<Grant> found;
  for (const auto& person : persons) {
    const auto name = fold_letters(name_key(person.name));
    if ((!found || folders_given(*found).is_everything) &&
        std::max(word.size(), name.size()) >= name_bytes_min && is_within_one_typo(word, name)) {
      found = person;
    }
  }
  return found;
}

Result<void> make_screen(const AddTv& command, const std::vector<Grant>& others, Grant& screen) {
  if (command.holder.person.empty()) {
    return Error{ErrorCode::value_invalid, "name the person whose folders the TV sees"};
  }
  screen.name = trimmed_name(command.name);
  screen.is_lan_only = true;
  const auto is_namesake = [&screen](const Grant& other) {
    return other.id != screen.id && name_key(other.name) == name_key(screen.name);
  };
  if (std::ranges::any_of(others, is_namesake)) {
    return Error{ErrorCode::name_taken,
                 "the household has a TV of this name: choose another name, or remove that TV"};
  }
  return check_new_name(screen.name);
}

bool is_change(const AccessQuestion& question) {
  const Overloaded changes{
      [](const OneOf<RevokeGrant, CreateInvitation, CreateAppPassword, ApproveCode, CreateLink,
                     AmendLink, ConfirmLink, SetPerson, ErasePerson, AddTv, AddViewer, RemoveViewer,
                     RedeemInvitation> auto&) { return true; },
      [](const OneOf<ListGrants, ListViewers, CheckGrant, VerifyToken, VerifyPassword, VerifyItemId,
                     RequestApproval, PollApproval, CollectApproval> auto&) { return false; },
      [](const SetSharePlace& command) { return command.place == PlaceRule::shown; }};
  return std::visit(changes, question.command);
}

bool may_take_away(const AccessQuestion& question) {
  const auto* person = question.as<SetPerson>();
  const auto* amendment = question.as<AmendLink>();
  return question.is<RevokeGrant, RemoveViewer, ErasePerson>() ||
         (person != nullptr && !person->folders.empty()) ||
         (amendment != nullptr && amendment->lifetime_s != 0);
}

bool changes_persons(const AccessQuestion& question) {
  const auto* revoke = question.as<RevokeGrant>();
  return question.is<SetPerson, ErasePerson>() ||
         (revoke != nullptr && revoke->kind == GrantKind::person);
}

Result<Grant> amended(Grant link, const AmendLink& command) {
  HEARTH_TRY(command.name.empty() ? Result<void>() : give_name(command.name, link));
  link.expires_at_ms = expiry_of(link, command.lifetime_s);
  return link;
}

Result<Grant> confirmed(Grant link, const ConfirmLink& command, const AccessContext& context) {
  auto found = link;
  context.add_findings(found);
  if (command.digest == 0 || command.digest == found.doubts.digest) {
    return context.updated(link, true);
  }
  // The owner saw a stale list of the files awaiting approval. That is no error if none is left.
  if (found.doubts == LinkDoubts{}) {
    return link;
  }
  return Error{ErrorCode::item_changed, "the link withholds other files now"};
}

std::vector<GrantId> replaced_by(const Grant& invitation, const std::vector<Grant>& logins) {
  std::vector<GrantId> replaced{invitation.id};
  const auto inviter = std::ranges::find_if(
      logins, [&invitation](const Grant& login) { return is_twin_of(invitation, login); });
  for (const auto& login : logins) {
    if (inviter != logins.end() && is_twin_of(login, *inviter)) {
      replaced.push_back(login.id);
    }
  }
  return replaced;
}

bool ends_with(const Grant& grant, const RevokeGrant& command, const Grant* revoked) {
  if (revoked != nullptr && revoked->kind == GrantKind::person) {
    return grant.person == revoked->person;
  }
  // An invitation ends with the grant that issued it, because no list shows it to the user.
  if (grant.kind == GrantKind::invitation && !grant.creators.empty() &&
      grant.creators.back() == command.grant) {
    return true;
  }
  if (revoked != nullptr && is_twin_of(grant, *revoked)) {
    return true;
  }
  return command.with_created && std::ranges::count(grant.creators, command.grant) != 0;
}

}  // namespace hearth::home
