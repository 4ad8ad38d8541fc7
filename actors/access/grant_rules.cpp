#include "actors/access/grant_rules.hpp"

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/viewers.hpp"
#include "actors/library/indexes/search_rank.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/aes_block.hpp"
#include "messages/seal/digest.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

bool is_persons_login(const Grant& grant) {
  return grant.kind == GrantKind::login && !grant.person.empty();
}

/// Whether `grant` is the twin of `login`, or the invitation to become it.
bool is_twin_of(const Grant& grant, const Grant& login) {
  return is_persons_login(login) && std::ranges::count(grant.creators, login.id) != 0;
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

std::int64_t expiry_of(const Grant& grant, const ManageAccess& question) {
  return question.lifetime_s == 0 ? 0
                                  : grant.created_at_ms + std::int64_t{question.lifetime_s} * 1000;
}

bool has_expired(const Grant& grant, WallTime time) {
  const auto now_ms = time.time_since_epoch().count();
  if (grant.kind == GrantKind::login || (grant.kind == GrantKind::screen && !is_viewer(grant))) {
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
  return *grant;
}

const Grant* find_proven(GrantKind kind, const ManageAccess& question, const GrantLog& log,
                         const std::function<bool(const Grant&)>& is_proven) {
  const auto fits = [&](const Grant* grant) {
    return grant != nullptr && grant->kind == kind && (question.in_lan || !grant->is_lan_only) &&
           is_proven(*grant);
  };
  const bool is_app = kind == GrantKind::app_password;
  const bool has_user = is_app && !question.name.empty();
  if (!is_app || has_user || !question.grant.is_zero()) {
    const auto* grant = has_user ? log.find_user(question.name) : log.find(question.grant);
    return fits(grant) ? grant : nullptr;
  }
  // An API key is an app password without its user. An item id names no grant either.
  for (const auto& [id, grant] : log.all()) {
    if (fits(&grant)) {
      return &grant;
    }
  }
  return nullptr;
}

bool is_proof(const ManageAccess& question, const Grant& grant, const CredentialKey& key,
              const AccessCaller& caller, const AccessContext& context) {
  const bool may_be_tv_app =
      grant.kind == GrantKind::app_password && question.name.empty() && caller.is_home();
  if (may_be_tv_app && !question.item.is_zero()) {
    const seal::AesBlock cipher(key.item_key(grant), seal::AesBlock::Direction::decrypt);
    return context.find_item({cipher.apply(question.item.bytes)}).ok();
  }
  if (may_be_tv_app && !question.grant.is_zero()) {
    const auto expected = key.app_token(grant);
    const auto shown = to_text(question.grant) + question.secret;
    return seal::equal_in_constant_time(Bytes(expected.begin(), expected.end()),
                                        Bytes(shown.begin(), shown.end()));
  }
  return key.proves(grant, question.secret, question.salt);
}

bool may_tell_place(const StreamRequest& request, const Item& item) {
  return request.rendition.format == RenditionFormat::original &&
         (request.part == StreamPart::art || item.kind != ItemKind::audio);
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

bool signs_out(const ManageAccess& question, const AccessCaller& caller) {
  const bool may = caller.rights.is_app
                       ? question.grant_kind == GrantKind::app_password && !question.with_created
                       : caller.rights.kind == UserKind::person;
  return may && question.action == AccessAction::revoke && question.grant == caller.grant;
}

Result<void> answer_request(const Grant& request, const ManageAccess& question, Grant& approved) {
  if (question.lifetime_s != 0 && approved.kind == GrantKind::login) {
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
  approved.expires_at_ms = expiry_of(approved, question);
  return {};
}

Result<void> give_name(const std::string& name, Grant& grant) {
  grant.name = trimmed_name(name);
  return check_new_name(grant.name);
}

Result<void> point_at(const Item& item, Grant& link) {
  if (item.collection == Collection::view || item.collection == Collection::artist ||
      item.collection == Collection::genre || item.collection == Collection::month) {
    return Error{ErrorCode::value_invalid, "a link leads to a file, folder, album or playlist"};
  }
  link.item = item.id;
  link.extension = item.kind == ItemKind::container ? "" : item.extension;
  link.has_all_parts = !item.parts.empty() || item.details.film.part != 0;
  link.name = item.title.substr(0, limits::name_bytes_max);
  while (!is_utf8(link.name)) {
    link.name.pop_back();
  }
  return {};
}

void prepare_for_answer(std::vector<Grant>& grants, const ManageAccess& question,
                        const AccessContext& context) {
  constexpr std::size_t long_lists_max = 20;  // The answer must have room for all links.
  std::size_t long_lists = 0;
  for (auto& grant : grants) {
    if (question.action == AccessAction::list || is_change(question)) {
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

/// The stored form of "everything" is an empty list. So a list never loses an id by itself.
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
  constexpr std::size_t name_bytes_min = 3;  // Any two initials are one typo apart.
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

Result<void> make_screen(const ManageAccess& question, const std::vector<Grant>& others,
                         Grant& screen) {
  if (question.person.empty()) {
    return Error{ErrorCode::value_invalid, "name the person whose folders the TV sees"};
  }
  screen.name = trimmed_name(question.name);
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

bool is_change(const ManageAccess& question) {
  return question.action == AccessAction::create || question.action == AccessAction::revoke ||
         question.action == AccessAction::redeem || question.action == AccessAction::approve ||
         question.action == AccessAction::amend || question.action == AccessAction::erase ||
         question.action == AccessAction::confirm;
}

bool manages_links(const ManageAccess& question) {
  return question.grant_kind == GrantKind::link && !question.with_created &&
         (question.action == AccessAction::list || question.action == AccessAction::create ||
          question.action == AccessAction::amend || question.action == AccessAction::revoke);
}

Result<Grant> amended(Grant link, const ManageAccess& question, const AccessContext& context) {
  link.secret.clear();
  if (question.action == AccessAction::confirm) {
    auto found = link;
    context.add_findings(found);
    if (question.digest == 0 || question.digest == found.doubts.digest) {
      return context.updated(link, true);
    }
    if (found.doubts == LinkDoubts{}) {
      return link;  // It is a retry, or the files have gone.
    }
    return Error{ErrorCode::item_changed, "the link withholds other files now"};
  }
  if (!question.name.empty()) {
    link.name = trimmed_name(question.name);
    if (const auto named = check_new_name(link.name); !named) {
      return named.error();
    }
  }
  link.expires_at_ms = expiry_of(link, question);
  return link;
}

bool continues_on_wifi(const Grant* asking, const ManageAccess& question) {
  return asking != nullptr && is_persons_login(*asking) && !asking->is_lan_only &&
         question.action == AccessAction::create && question.grant_kind == GrantKind::invitation &&
         question.in_lan;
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

bool ends_with(const Grant& grant, const ManageAccess& question, const Grant* revoked) {
  if (revoked != nullptr && revoked->kind == GrantKind::person) {
    return grant.person == revoked->person;
  }
  if (grant.kind == GrantKind::invitation && !grant.creators.empty() &&
      grant.creators.back() == question.grant) {
    return true;  // No list shows it, so nobody would know that it still signs a browser in.
  }
  if (revoked != nullptr && is_twin_of(grant, *revoked)) {
    return true;
  }
  return question.with_created && std::ranges::count(grant.creators, question.grant) != 0;
}

}  // namespace hearth::home
