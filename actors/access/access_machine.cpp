#include "actors/access/access_machine.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/access/login_requests.hpp"
#include "actors/access/persons.hpp"
#include "actors/access/proofs.hpp"
#include "actors/access/viewers.hpp"
#include "actors/directory/guess_limit.hpp"
#include "messages/base/names.hpp"
#include "messages/home/library_answer.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

using Grants = std::vector<Grant>;

/// An account may enter this many wrong sign-in approval codes in ten minutes, to limit guessing.
constexpr std::size_t wrong_codes_max = 10;

struct AccessStep {
  const AccessQuestion& question;
  const AccessCaller& caller;
  const AccessContext& context;
  AccessMachine::Appends& appends;

  [[nodiscard]] std::int64_t now_ms() const { return context.time.time_since_epoch().count(); }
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
    if (step.context.is_disk_full && is_change(step.question) && !may_take_away(step.question)) {
      return no_room_for_changes();
    }
    if (!step.question.is<ListViewers, AddViewer, RemoveViewer>() &&
        !may_ask(step.question, step.caller, log_.find(step.caller.grant))) {
      return Error{ErrorCode::not_allowed, ""};
    }
    auto grants = std::visit([&](const auto& command) { return decide(command, step); },
                             step.question.command);
    HEARTH_TRY(grants);
    prepare_for_answer(grants.value(), step.question, step.context);
    AccessShown shown{std::move(grants.value()), public_url_};
    if (const auto* listing = step.question.as<ListGrants>();
        listing != nullptr && is_in_lan(step)) {
      shown.unlisted_items =
          items_linked_outside_lan(log_.of(step.caller.account, listing->kind), step.context.time);
    }
    return shown;
  }

 private:
  /// Whether the request is for the LAN address or from a LAN-only login. LAN traffic is not
  /// encrypted, so such a request creates LAN-only grants and sees only LAN-only share links.
  [[nodiscard]] bool is_in_lan(const AccessStep& step) const {
    const auto* asking = log_.find(step.caller.grant);
    return step.question.in_lan || (asking != nullptr && asking->is_lan_only);
  }

  [[nodiscard]] Grant with_secret(Grant grant) const {
    grant.secret = key_.secret_of(grant);
    return grant;
  }

  [[nodiscard]] Grants list(GrantKind kind, const AccessStep& step) const {
    auto grants = log_.of(step.caller.account, kind);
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
    // An app password's user name is a short prefix of its id. On a collision, derive another id.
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

  [[nodiscard]] PersonDrafts drafts(const AccessStep& step) const {
    return {log_, key_, step.context};
  }

  Result<Grant> put(Result<Grant> grant, const AccessStep& step) {
    if (grant) {
      step.appends.push_back(log_.record({{grant.value()}, {}}));
    }
    return grant;
  }

  /// Stores `grant` and any new family members (`persons`), and removes the grants `replaced`, in
  /// one log record. If `grant` is already stored, as after a retry, nothing changes.
  Result<Grant> add(const Grant& grant, const AccessStep& step, Grants persons,
                    std::vector<GrantId> replaced = {}) {
    if (step.question.nonce.is_zero()) {
      return Error{ErrorCode::value_invalid, "the nonce is missing"};
    }
    if (const auto* known = log_.find(grant.id)) {
      return *known;
    }
    if (step.context.standing(grant) == Standing::paused) {
      return Error{ErrorCode::home_offline,
                   "the home was moved or copied, so its logins and links are paused: run `hearth "
                   "backup confirm` there first"};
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

  [[nodiscard]] Result<Grants> only_with_secret(const Result<Grant>& grant) const {
    return only(grant ? with_secret(grant.value()) : grant);
  }

  Result<Grants> create(Grant grant, const GrantHolder& holder, const AccessStep& step) {
    const auto given = drafts(step).give_to(holder, grant);
    return only_with_secret(given ? add(grant, step, given.value()) : given.error());
  }

  /// Returns the share link `id` without its secret, or `not_found` if the caller cannot list it.
  [[nodiscard]] Result<Grant> listed_link(const GrantId& id, const AccessStep& step) const {
    auto links = list(GrantKind::link, step);
    const auto found = std::ranges::find(links, id, &Grant::id);
    if (found == links.end()) {
      return Error{ErrorCode::not_found, ""};
    }
    found->secret.clear();
    return *found;
  }

  [[nodiscard]] Result<Grant> proven(const auto& proof, const AccessStep& step) const {
    const ProofCheck check{log_, key_, step.caller, step.context, step.question.in_lan};
    return if_holding(check.find(proof), step.context);
  }

  /// Returns the login or app password approved for `request`, or no grant while it is pending.
  Result<Grants> approval_of(const GrantId& request, const std::string& secret, bool is_for_app,
                             const AccessStep& step) {
    requests_.expire(step.context.now);
    const auto* waiting = requests_.with_id(request);
    if (waiting == nullptr || waiting->is_app != is_for_app ||
        !key_.proves(waiting->grant, secret, {})) {
      return unknown_credential();
    }
    if (waiting->login.is_zero()) {
      return Grants{};
    }
    const auto login = if_holding(log_.find(waiting->login), step.context);
    return login && login.value().kind == GrantKind::login ? only_with_secret(login) : only(login);
  }

  Result<Grants> decide(const ListGrants& command, const AccessStep& step) const {
    return list(command.kind, step);
  }

  Result<Grants> decide(const RevokeGrant& command, const AccessStep& step) {
    const auto is_callers = [&step](const Grant& grant) {
      return grant.account == step.caller.account;
    };
    const auto* found = log_.find(command.grant);
    if (found != nullptr && (!is_callers(*found) || found->kind != command.kind)) {
      return Error{ErrorCode::not_found, ""};
    }
    auto ended = found != nullptr ? Grants{*found} : Grants{};
    for (const auto& [id, grant] : log_.all()) {
      if (&grant != found && is_callers(grant) && ends_with(grant, command, found)) {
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
    // The reply lists only as many of the revoked grants as fit in one message.
    ended.resize(std::min(ended.size(), grants_max(GrantKind::link)));
    return ended;
  }

  Result<Grants> decide(const CreateInvitation& command, const AccessStep& step) {
    auto grant = draft(GrantKind::invitation, step.caller, step);
    grant.expires_at_ms = grant.created_at_ms + invitation_lifetime.count();
    return create(std::move(grant), command.holder, step);
  }

  Result<Grants> decide(const CreateAppPassword& command, const AccessStep& step) {
    auto grant = draft(GrantKind::app_password, step.caller, step);
    HEARTH_TRY(give_name(command.name, grant));
    return create(grant, command.holder, step);
  }

  Result<Grants> decide(const ApproveCode& command, const AccessStep& step) {
    const auto now = step.context.now;
    requests_.expire(now);
    wrong_codes_.expire(now);
    if (!wrong_codes_.may_guess(step.caller.account, now)) {
      return Error{ErrorCode::too_many_attempts, ""};
    }
    for (const auto kind : {GrantKind::login, GrantKind::app_password}) {
      if (const auto* retried = log_.find(draft(kind, step.caller, step).id)) {
        return Grants{*retried};
      }
    }
    auto* waiting = requests_.with_code(command.code);
    if (waiting == nullptr || !waiting->login.is_zero()) {
      wrong_codes_.was_wrong(step.caller.account, now);
      return Error{ErrorCode::pairing_unknown, ""};
    }
    const auto kind = waiting->is_app ? GrantKind::app_password : GrantKind::login;
    auto login = draft(kind, step.caller, step);
    HEARTH_TRY(answer_request(waiting->grant, command.lifetime_s, login));
    HEARTH_TRY(drafts(step).give_to(command.holder, login));
    const auto added = add(login, step, {});
    waiting->login = added ? login.id : GrantId{};
    return only(added);
  }

  Result<Grants> decide(const CreateLink& command, const AccessStep& step) {
    if (!step.caller.rights.is_owner()) {
      return Error{ErrorCode::not_allowed, "only the owner of a home can create links"};
    }
    auto link = draft(GrantKind::link, step.caller, step);
    if (!step.question.app.is_zero()) {
      const auto* app = log_.find(step.question.app);
      if (app == nullptr) {
        return unknown_credential();
      }
      link.creators = lineage_of(*app);
    }
    HEARTH_TRY(make_link(command, step.context, link));
    return create(step.context.updated(link, true), {}, step);
  }

  /// The home keeps the choice with its shares.
  Result<Grants> decide(const SetSharePlace&, const AccessStep&) const { return Grants(); }

  Result<Grants> decide(const AmendLink& command, const AccessStep& step) {
    const auto link = listed_link(command.link, step);
    return only_with_secret(put(link ? amended(link.value(), command) : link, step));
  }

  Result<Grants> decide(const ConfirmLink& command, const AccessStep& step) {
    const auto link = listed_link(command.link, step);
    return only_with_secret(
        put(link ? confirmed(link.value(), command, step.context) : link, step));
  }

  Result<Grants> decide(const SetPerson& command, const AccessStep& step) {
    return only(put(drafts(step).draft(command), step));
  }

  /// Only validates the name and finds the person. The library erases their playlists and history.
  Result<Grants> decide(const ErasePerson& command, const AccessStep& /*step*/) const {
    HEARTH_TRY(check_new_name(command.name));
    const auto* known = find_person(command.name);
    return known == nullptr ? Grants() : Grants{*known};
  }

  Result<Grants> decide(const AddTv& command, const AccessStep& step) {
    auto tv = draft(GrantKind::screen, step.caller, step);
    HEARTH_TRY(make_screen(command, list(GrantKind::screen, step), tv));
    return create(tv, command.holder, step);
  }

  Result<Grants> decide(const ListViewers& command, const AccessStep& step) const {
    return list_viewers(command.tv, step.caller, log_);
  }

  Result<Grants> decide(const AddViewer& command, const AccessStep& step) {
    const auto drafted = step.question.nonce.is_zero()
                             ? std::nullopt
                             : std::optional(draft(GrantKind::screen, step.caller, step));
    return add_viewer(command.tv, step.caller, drafted, log_, step.appends);
  }

  Result<Grants> decide(const RemoveViewer& command, const AccessStep& step) {
    return remove_viewer(command.tv, step.caller, log_, step.appends);
  }

  Result<Grants> decide(const CheckGrant& command, const AccessStep& step) const {
    if (step.caller.is_home() && log_.was_revoked(command.grant)) {
      return revoked_login();
    }
    const auto* grant = log_.find(command.grant);
    const bool is_seen = grant != nullptr && may_see(step.caller, *grant);
    return only(if_holding(is_seen ? grant : nullptr, step.context));
  }

  Result<Grants> decide(const OneOf<VerifyToken, VerifyPassword, VerifyItemId> auto& proof,
                        const AccessStep& step) {
    auto grant = proven(proof, step);
    if (grant && !step.context.is_disk_full &&
        step.now_ms() - grant.value().used_at_ms >= grant_use_period.count()) {
      grant.value().used_at_ms = step.now_ms();
      step.appends.push_back(log_.record({{grant.value()}, {}}));
    }
    return only(grant);
  }

  Result<Grants> decide(const RedeemInvitation& command, const AccessStep& step) {
    HEARTH_TRY_VALUE(
        from, proven(VerifyToken{GrantKind::invitation, command.invitation, command.secret}, step));
    auto login = draft(GrantKind::login, {from.account, from.device, from.id}, step);
    const auto named = give_name(command.name, login);
    const auto replaced = replaced_by(from, log_.of(from.account, GrantKind::login));
    return only_with_secret(named ? add(login, step, {}, replaced) : named.error());
  }

  Result<Grants> decide(const RequestApproval& command, const AccessStep& step) {
    requests_.expire(step.context.now);
    auto grant = draft(GrantKind::request, {}, step);
    grant.expires_at_ms = grant.created_at_ms + invitation_lifetime.count();
    HEARTH_TRY(give_name(command.name, grant));
    if (requests_.with_code(command.code) != nullptr) {
      return Error{ErrorCode::in_use, "the random code is taken: try again"};
    }
    const auto ends_at = step.context.now + invitation_lifetime;
    requests_.add({grant, command.code, command.source, ends_at, {}, command.is_for_app});
    return only_with_secret(grant);
  }

  Result<Grants> decide(const PollApproval& command, const AccessStep& step) {
    return approval_of(command.request, command.secret, /*is_for_app=*/true, step);
  }

  Result<Grants> decide(const CollectApproval& command, const AccessStep& step) {
    auto approved = approval_of(command.request, command.secret, command.is_for_app, step);
    if (approved && !approved.value().empty()) {
      requests_.remove(command.request);
    }
    return approved;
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

GrantLog& AccessMachine::grants() {
  return impl_->log();
}

void AccessMachine::set_public_url(std::string url) {
  impl_->set_public_url(std::move(url));
}

Result<AccessShown> AccessMachine::answer(const AccessQuestion& question,
                                          const AccessCaller& caller, const AccessContext& context,
                                          Appends& appends) {
  return impl_->answer({question, caller, context, appends});
}

Result<Grant> AccessMachine::holding(const GrantId& id, const AccessContext& context) const {
  return if_holding(impl_->log().find(id), context);
}

const Grant* AccessMachine::find(const GrantId& id) const {
  return impl_->log().find(id);
}

bool AccessMachine::is_link(const GrantId& id) const {
  const auto* grant = impl_->log().find(id);
  return grant != nullptr && grant->kind == GrantKind::link;
}

std::vector<Grant> AccessMachine::links() const {
  return impl_->log().of({}, GrantKind::link);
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
  if (const auto change = with_new_contents(links(), context); !change.put.empty()) {
    appends.push_back(impl_->log().record(change));
  }
}

void AccessMachine::review(const AccessContext& context, Appends& appends) {
  constexpr std::size_t removals_max = 10'000;  // Fits a log record. Later calls do the rest.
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
