#include "actors/access/access_machine.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/access/login_requests.hpp"
#include "actors/access/viewers.hpp"
#include "actors/directory/guess_limit.hpp"
#include "messages/base/names.hpp"
#include "messages/home/library_question.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

using Grants = std::vector<Grant>;

/// Of one account in ten minutes.
constexpr std::size_t wrong_codes_max = 10;

struct AccessStep {
  const ManageAccess& question;
  const AccessCaller& caller;
  const AccessContext& context;
  AccessMachine::Appends& appends;

  [[nodiscard]] std::int64_t now_ms() const { return context.time.time_since_epoch().count(); }
  /// An app asks whether its code is approved, before it collects the result.
  [[nodiscard]] bool polls_request() const {
    return question.action == AccessAction::verify && question.grant_kind == GrantKind::request;
  }
  [[nodiscard]] bool is_for_app() const { return question.grant_kind == GrantKind::app_password; }
};

Result<Grants> only(const Result<Grant>& grant) {
  return grant ? Result<Grants>(Grants{grant.value()}) : grant.error();
}

}  // namespace

class AccessMachine::Impl {
 public:
  explicit Impl(const seal::Identity& home) : key_(home) {}

  [[nodiscard]] GrantLog& log() { return log_; }
  void set_public_url(std::string url) { public_url_ = std::move(url); }

  [[nodiscard]] const Grant* find_person(const std::string& name) const {
    return log_.find(key_.id_of_person(name));
  }

  Result<AccessShown> answer(const AccessStep& step) {
    if (step.context.is_disk_full && is_change(step.question)) {
      return no_room_for_changes();
    }
    auto grants = decide(step);
    if (!grants) {
      return grants.error();
    }
    prepare_for_answer(grants.value(), step.question, step.context);
    AccessShown shown{std::move(grants.value()), public_url_};
    if (step.question.action == AccessAction::list && is_in_lan(step)) {
      shown.unlisted_items = items_linked_outside_lan(
          log_.of(step.caller.account, step.question.grant_kind), step.context.time);
    }
    return shown;
  }

 private:
  [[nodiscard]] bool may_ask(const AccessStep& step) const {
    const auto& question = step.question;
    const auto action = question.action;
    if (action == AccessAction::redeem || action == AccessAction::request ||
        action == AccessAction::collect || step.polls_request()) {
      return step.caller.is_home();
    }
    const auto& rights = step.caller.rights;
    const bool is_leaving = signs_out(question, step.caller);
    const auto* asking = log_.find(step.caller.grant);
    if (!rights.manages_grants() && !is_leaving && !continues_on_wifi(asking, question)) {
      return false;
    }
    if (!rights.is_owner() && action != AccessAction::list &&
        (question.grant_kind == GrantKind::person || !question.person.empty())) {
      return false;
    }
    const bool has_ended = !step.caller.grant.is_zero() && asking == nullptr;
    return !has_ended && (!rights.is_app || is_leaving || manages_links(question));
  }

  /// What crosses the home's network is not encrypted. So whatever is made there, or by a login
  /// that was, holds nowhere else, and such a login learns no secret that does.
  [[nodiscard]] bool is_in_lan(const AccessStep& step) const {
    const auto* asking = log_.find(step.caller.grant);
    return step.question.in_lan || (asking != nullptr && asking->is_lan_only);
  }

  Result<Grants> decide(const AccessStep& step) {
    if (is_about_viewers(step.question)) {
      return manage_viewers(step.question, step.caller, draft(GrantKind::screen, step.caller, step),
                            log_, step.appends);
    }
    if (!may_ask(step)) {
      return Error{ErrorCode::not_allowed, ""};
    }
    switch (step.question.action) {
      case AccessAction::list: return list(step);
      case AccessAction::create:
        return only(step.question.grant_kind == GrantKind::person ? put(draft_person(step), step)
                                                                  : create(step));
      case AccessAction::revoke: return revoke(step);
      case AccessAction::verify: return step.polls_request() ? collect(step) : only(verify(step));
      case AccessAction::check:
        if (step.caller.is_home() && log_.was_revoked(step.question.grant)) {
          return revoked_login();
        }
        return only(if_holding(visible(log_.find(step.question.grant), step), step.context));
      case AccessAction::redeem: return only(redeem(step));
      case AccessAction::request: return only(request(step));
      case AccessAction::approve: return only(approve(step));
      case AccessAction::confirm:
      case AccessAction::amend: return only(amend(step));
      case AccessAction::erase: return person_to_erase(step);
      case AccessAction::collect: break;
    }
    return collect(step);
  }

  /// A gateway serves the grants that it verifies with its own rights, so it gets no person's.
  static const Grant* visible(const Grant* grant, const AccessStep& step) {
    const bool may_see =
        grant != nullptr &&
        (step.caller.is_home() || (grant->account == step.caller.account && grant->person.empty()));
    return may_see ? grant : nullptr;
  }

  [[nodiscard]] Grant with_secret(Grant grant) const {
    grant.secret = key_.secret_of(grant);
    return grant;
  }

  [[nodiscard]] Grants list(const AccessStep& step) const {
    auto grants = log_.of(step.caller.account, step.question.grant_kind);
    std::erase_if(grants, [&, in_lan = is_in_lan(step)](const Grant& each) {
      return has_expired(each, step.context.time) ||
             (in_lan && each.kind == GrantKind::link && !each.is_lan_only);
    });
    for (auto& grant : grants) {
      grant.secret = grant.kind == GrantKind::link ? key_.secret_of(grant) : "";
    }
    return grants;
  }

  [[nodiscard]] Grant draft(GrantKind kind, const AccessCaller& from,
                            const AccessStep& step) const {
    const auto* creator = log_.find(from.grant);
    auto id = key_.id_for(kind, from.account, step.question.nonce);
    // A user name is only the start of an id, so another app password may have it.
    while (kind == GrantKind::app_password && log_.find(id) == nullptr &&
           log_.find_user(user_of(id)) != nullptr) {
      id = key_.id_for(kind, from.account, ChangeId{id.bytes});
    }
    return {.id = id,
            .kind = kind,
            .account = from.account,
            .device = from.device,
            .created_at_ms = step.now_ms(),
            .is_lan_only = is_in_lan(step),
            .person = creator != nullptr ? creator->person : "",
            .creators = creator != nullptr ? lineage_of(*creator) : std::vector<GrantId>()};
  }

  /// The person that the question names, with the folders that it gives them. Nothing is stored.
  [[nodiscard]] Result<Grant> draft_person(const AccessStep& step) const {
    const auto& question = step.question;
    const auto* known = find_person(question.person);
    if (const auto checked = check_folders(question.folders, known, step.context.find_item);
        !checked) {
      return checked.error();
    }
    if (known == nullptr &&
        log_.of({}, GrantKind::person).size() >= grants_max(GrantKind::person)) {
      return Error{ErrorCode::limit_reached, ""};
    }
    auto person = known != nullptr ? *known
                                   : Grant{.id = key_.id_of_person(question.person),
                                           .kind = GrantKind::person,
                                           .name = visible_name(question.person),
                                           .created_at_ms = step.now_ms()};
    if (const auto named = check_new_name(person.name); !named) {
      return named.error();
    }
    person.person = person.name;
    person.folders = question.folders;
    if (question.grant_kind != GrantKind::person && person.folders.empty()) {
      // The name came with a login or a password, and a typo must not lift a limit.
      person.folders =
          similar_person(person.name, log_.of({}, GrantKind::person)).value_or(Grant{}).folders;
    }
    return person;
  }

  Result<Grant> put(Result<Grant> grant, const AccessStep& step) {
    if (grant) {
      step.appends.push_back(log_.record({{grant.value()}, {}}));
    }
    return grant;
  }

  /// The library erases. This gives the person, or nobody if they have been removed.
  [[nodiscard]] Result<Grants> person_to_erase(const AccessStep& step) const {
    if (const auto named = check_new_name(step.question.person); !named) {
      return named.error();
    }
    const auto* known = find_person(step.question.person);
    return known == nullptr ? Grants() : Grants{*known};
  }

  /// Makes `grant` that of the person whom the question names, and returns them if they are new.
  Result<Grants> give_to_person(const AccessStep& step, Grant& grant) const {
    if (step.question.person.empty()) {
      return Grants();
    }
    if (grant.kind == GrantKind::link) {
      return Error{ErrorCode::value_invalid, "a link belongs to no person"};
    }
    const auto* known = find_person(step.question.person);
    const auto person = known != nullptr ? *known : draft_person(step);
    grant.person = person ? person.value().name : "";
    return known != nullptr ? Grants() : only(person);
  }

  static Result<void> fill_in(const AccessStep& step, Grant& grant) {
    const auto& question = step.question;
    if (grant.kind == GrantKind::app_password) {
      return give_name(question.name, grant);
    }
    if (grant.kind == GrantKind::invitation) {
      grant.expires_at_ms = grant.created_at_ms + invitation_lifetime.count();
      return {};
    }
    if (grant.kind != GrantKind::link || !step.caller.rights.is_owner()) {
      return Error{ErrorCode::not_allowed, "only the owner of a home can create links"};
    }
    grant.expires_at_ms = expiry_of(grant, question);
    grant.hides_originals = question.hides_originals;
    const auto item = step.context.find_item(question.item);
    auto pointed = item ? point_at(item.value(), grant) : item.error();
    grant = step.context.updated(grant, true);
    return pointed;
  }

  /// Stores `grant` and `persons` in one change that removes `replaced`, unless it is a retry.
  Result<Grant> add(const Grant& grant, const AccessStep& step, Grants persons,
                    std::vector<GrantId> replaced = {}) {
    if (step.question.nonce.is_zero()) {
      return Error{ErrorCode::value_invalid, "the nonce is missing"};
    }
    if (const auto* known = log_.find(grant.id)) {
      return *known;
    }
    if (auto held = log_.of(grant.account, grant.kind); held.size() >= grants_max(grant.kind)) {
      std::erase_if(held, [&](const Grant& each) {
        return each.kind != GrantKind::invitation && !has_expired(each, step.context.time);
      });
      if (held.empty()) {
        return Error{ErrorCode::limit_reached,
                     grant.kind == GrantKind::screen
                         ? "a household has at most 16 TVs: remove one first"
                         : ""};
      }
      replaced.push_back(held.front().id);
    }
    persons.push_back(grant);
    step.appends.push_back(log_.record({std::move(persons), std::move(replaced)}));
    return grant;
  }

  Result<Grant> create(const AccessStep& step) {
    auto grant = draft(step.question.grant_kind, step.caller, step);
    const auto filled = grant.kind == GrantKind::screen
                            ? make_screen(step.question, list(step), grant)
                            : fill_in(step, grant);
    const auto given = filled ? give_to_person(step, grant) : filled.error();
    const auto added = given ? add(grant, step, given.value()) : given.error();
    return added ? with_secret(added.value()) : added;
  }

  /// The caller can change only a link that it would find in its list.
  Result<Grant> amend(const AccessStep& step) {
    const auto links = list(step);
    const auto found = std::ranges::find(links, step.question.grant, &Grant::id);
    if (found == links.end() || found->kind != GrantKind::link) {
      return Error{ErrorCode::not_found, ""};
    }
    const auto link = put(amended(*found, step.question, step.context), step);
    return link ? with_secret(link.value()) : link;
  }

  /// Returns the revoked grant, and then those that ended with it.
  Result<Grants> revoke(const AccessStep& step) {
    const auto is_callers = [&step](const Grant& grant) {
      return grant.account == step.caller.account;
    };
    const auto* found = log_.find(step.question.grant);
    if (found != nullptr && (!is_callers(*found) || found->kind != step.question.grant_kind)) {
      return Error{ErrorCode::not_found, ""};
    }
    auto ended = found != nullptr ? Grants{*found} : Grants{};
    for (const auto& [id, grant] : log_.all()) {
      if (&grant != found && is_callers(grant) && ends_with(grant, step.question, found)) {
        ended.push_back(grant);
      }
    }
    if (ended.empty()) {
      return Error{ErrorCode::not_found, ""};
    }
    std::vector<GrantId> ids(ended.size());
    std::ranges::transform(ended, ids.begin(), &Grant::id);
    step.appends.push_back(log_.revoke(ids));
    ended.erase(std::remove_if(ended.begin() + 1, ended.end(), is_viewer), ended.end());
    ended.resize(std::min(ended.size(), grants_max(GrantKind::link)));  // They fit an answer.
    return ended;
  }

  /// Returns the grant of this kind that the question proves to know, or null.
  [[nodiscard]] const Grant* proven(GrantKind kind, const AccessStep& step) const {
    return find_proven(kind, step.question, log_, [&](const Grant& grant) {
      return visible(&grant, step) != nullptr &&
             is_proof(step.question, grant, key_, step.caller, step.context);
    });
  }

  Result<Grant> verify(const AccessStep& step) {
    auto grant = if_holding(proven(step.question.grant_kind, step), step.context);
    if (grant && !step.context.is_disk_full &&
        step.now_ms() - grant.value().used_at_ms >= grant_use_period.count()) {
      grant.value().used_at_ms = step.now_ms();
      step.appends.push_back(log_.record({{grant.value()}, {}}));
    }
    return grant;
  }

  Result<Grant> redeem(const AccessStep& step) {
    const auto invitation = if_holding(proven(GrantKind::invitation, step), step.context);
    if (!invitation) {
      return invitation.error();
    }
    const auto& from = invitation.value();
    auto login = draft(GrantKind::login, {from.account, from.device, from.id}, step);
    const auto named = give_name(step.question.name, login);
    const auto replaced = replaced_by(from, log_.of(from.account, GrantKind::login));
    const auto added = named ? add(login, step, {}, replaced) : named.error();
    return added ? with_secret(added.value()) : added;
  }

  Result<Grant> request(const AccessStep& step) {
    requests_.expire(step.context.now);
    auto grant = draft(GrantKind::request, {}, step);
    grant.expires_at_ms = grant.created_at_ms + invitation_lifetime.count();
    if (const auto named = give_name(step.question.name, grant); !named) {
      return named.error();
    }
    if (requests_.with_code(step.question.code) != nullptr) {
      return Error{ErrorCode::in_use, "the random code is taken: try again"};
    }
    requests_.add({grant,
                   step.question.code,
                   step.question.source,
                   step.context.now + invitation_lifetime,
                   {},
                   step.is_for_app()});
    return with_secret(grant);
  }

  Result<Grant> approve(const AccessStep& step) {
    const auto now = step.context.now;
    requests_.expire(now);
    wrong_codes_.expire(now);
    if (!wrong_codes_.may_guess(step.caller.account, now)) {
      return Error{ErrorCode::too_many_attempts, ""};
    }
    for (const auto kind : {GrantKind::login, GrantKind::app_password}) {
      if (const auto* retried = log_.find(draft(kind, step.caller, step).id)) {
        return *retried;
      }
    }
    auto* waiting = requests_.with_code(step.question.code);
    if (waiting == nullptr || !waiting->login.is_zero()) {
      wrong_codes_.was_wrong(step.caller.account, now);
      return Error{ErrorCode::pairing_unknown, ""};
    }
    const auto kind = waiting->is_app ? GrantKind::app_password : GrantKind::login;
    auto login = draft(kind, step.caller, step);
    const auto made = answer_request(waiting->grant, step.question, login);
    const auto given = made ? give_to_person(step, login) : made.error();
    auto added = given ? add(login, step, given.value()) : given.error();
    waiting->login = added ? login.id : GrantId{};
    return added;
  }

  Result<Grants> collect(const AccessStep& step) {
    requests_.expire(step.context.now);
    const auto* waiting = requests_.with_id(step.question.grant);
    if (waiting == nullptr || waiting->is_app != (step.is_for_app() || step.polls_request()) ||
        !key_.proves(waiting->grant, step.question.secret, {})) {
      return unknown_credential();
    }
    if (waiting->login.is_zero()) {
      return Grants{};
    }
    const auto login = if_holding(log_.find(waiting->login), step.context);
    if (!login) {
      return login.error();
    }
    if (!step.polls_request()) {
      requests_.remove(step.question.grant);
    }
    return only(login.value().kind == GrantKind::login ? with_secret(login.value()) : login);
  }

  CredentialKey key_;
  GrantLog log_{stream};
  LoginRequests requests_;
  directory::GuessLimit<AccountId> wrong_codes_{wrong_codes_max};
  std::string public_url_;
};

AccountId AccessCaller::personal_account() const {
  return person.empty() ? account : account_of_person(person);
}

AccessMachine::AccessMachine(const seal::Identity& home) : impl_(std::make_unique<Impl>(home)) {}
AccessMachine::AccessMachine(AccessMachine&& other) noexcept = default;
AccessMachine& AccessMachine::operator=(AccessMachine&& other) noexcept = default;
AccessMachine::~AccessMachine() = default;

Result<void> AccessMachine::recover(const storage::LogReader& log) {
  return impl_->log().recover(log);
}

void AccessMachine::set_public_url(std::string url) {
  impl_->set_public_url(std::move(url));
}

Result<AccessShown> AccessMachine::answer(const ManageAccess& question, const AccessCaller& caller,
                                          const AccessContext& context, Appends& appends) {
  return impl_->answer({question, caller, context, appends});
}

Result<Grant> AccessMachine::holding(const GrantId& id, const AccessContext& context) const {
  return if_holding(impl_->log().find(id), context);
}

bool AccessMachine::is_link(const GrantId& id) const {
  const auto* grant = impl_->log().find(id);
  return grant != nullptr && grant->kind == GrantKind::link;
}

std::vector<std::string> AccessMachine::persons() const {
  std::vector<std::string> names;
  for (const auto& person : impl_->log().of({}, GrantKind::person)) {
    names.push_back(person.name);
  }
  return names;
}

GivenFolders<ItemId> AccessMachine::folders_of(const std::string& person) const {
  const auto* found = impl_->find_person(person);
  return found == nullptr ? GivenFolders<ItemId>{} : folders_given(*found);
}

void AccessMachine::note_contents(const AccessContext& context, Appends& appends) {
  if (const auto change = with_new_contents(impl_->log().of({}, GrantKind::link), context);
      !change.put.empty()) {
    appends.push_back(impl_->log().record(change));
  }
}

void AccessMachine::review(const AccessContext& context, Appends& appends) {
  constexpr std::size_t removals_max = 10'000;  // They fit one record. The next review goes on.
  AccessChanged change;
  for (const auto& [id, grant] : impl_->log().all()) {
    if (change.removed.size() < removals_max && context.standing(grant) == Standing::ended) {
      change.removed.push_back(id);
    }
  }
  if (!change.removed.empty()) {
    appends.push_back(impl_->log().revoke(change.removed));
  }
}

}  // namespace hearth::home
