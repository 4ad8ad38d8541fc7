// What people do with the grants of a home, step by step: docs/dev/formats/access.md.

#include "actors/access/credentials.hpp"
#include "actors/home/home_machine.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/md5.hpp"
#include "sim/run/access_trial.hpp"
#include "sim/run/grant_commands.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;
using home::AccessQuestion;
using home::Grant;
using home::GrantKind;
using Asker = AccessTrial::Asker;

// The limits are repeated here, so that a change of them shows.
constexpr int invitations_max = 16;
constexpr int grants_of_a_kind_max = 100;
constexpr int requests_of_a_source_max = 8;
constexpr int wrong_codes_max = 10;

constexpr Asker owner{};
constexpr auto share_heard_within = 60s;
constexpr auto dormant_within = 100s;

Asker holder_of(const Grant& grant) {
  return {nullptr, grant.id};
}

/// Asks from where `grant` holds.
AccessQuestion about(const Grant& grant, const home::AccessCommand& command) {
  return {.command = command, .in_lan = grant.is_lan_only};
}

AccessQuestion verify(const Grant& grant) {
  return about(grant, proof_for(grant));
}

AccessQuestion check(const Grant& grant) {
  return about(grant, home::CheckGrant{grant.id});
}

AccessQuestion revoke(const Grant& grant, bool with_created = false) {
  return about(grant, home::RevokeGrant{grant.kind, grant.id, with_created});
}

AccessQuestion redeem(const Grant& invitation, const std::string& name = {}) {
  return about(invitation, home::RedeemInvitation{invitation.id, invitation.secret, name});
}

AccessQuestion collect(const Grant& request) {
  return about(request, home::CollectApproval{request.id, request.secret});
}

AccessQuestion amend(const Grant& link, const std::string& name = {},
                     std::uint32_t lifetime_s = 0) {
  return about(link, home::AmendLink{link.id, name, lifetime_s});
}

AccessQuestion new_grant(GrantKind kind, const ItemId& item = {}, const std::string& person = {}) {
  return {creation_of(kind, item, person)};
}

Grant sign_in(AccessTrial& trial, bool in_lan = false, const std::string& person = {}) {
  auto wish = new_grant(GrantKind::invitation, {}, person);
  wish.in_lan = in_lan;
  const auto invitation = trial.works("an invitation", wish, owner);
  return trial.works("to redeem an invitation", redeem(invitation, "a browser"), owner);
}

void try_logins(AccessTrial& trial, SimNode& device) {
  const auto login = sign_in(trial);
  const auto proof = home::question_for(GrantKind::login, home::token_of(login));
  trial.expect(proof && !home::question_for(GrantKind::login, home::token_of(login) + "00"),
               "a token has an id and a secret");
  const auto used =
      trial.works("a login's token", AccessQuestion{proof.value_or(home::VerifyToken{})}, owner);
  trial.expect(used.used_at_ms != 0, "the use of a login is noted");
  const AccessQuestion salted{
      home::VerifyPassword{"", seal::md5_hex(login.secret + "salt"), "salt"}};
  trial.fails("a login's secret as a digest", ErrorCode::login_needed, salted, owner);

  const auto invite = new_grant(GrantKind::invitation);
  const auto own = trial.works("a login's invitation", invite, holder_of(login));
  const auto other = trial.works("a login's invitation", invite, holder_of(sign_in(trial)));
  trial.fails("an invitation from a gateway", ErrorCode::not_allowed, redeem(other, "a"),
              {&device});
  trial.fails("a login without a name", ErrorCode::value_invalid, redeem(other), owner);
  trial.fails("to revoke a login as a link", ErrorCode::not_found,
              AccessQuestion{home::RevokeGrant{GrantKind::link, login.id}}, owner);
  const auto ended = trial.ask(revoke(login), {&device});
  trial.expect(ended && ended.value().size() == 2 && ended.value().back().id == own.id,
               "a login ends with its own invitations");
  trial.works("an invitation of another login", redeem(other, "a browser"), owner);

  const auto oldest = trial.works("an invitation", invite, owner);
  trial.people().world().run_for(10ms);
  for (int made = 1; made < invitations_max; ++made) {
    trial.works("an invitation", invite, owner);
  }
  trial.works("the oldest of 16 invitations", check(oldest), owner);
  trial.works("an invitation too many", invite, owner);
  trial.fails("a displaced invitation", ErrorCode::login_needed, check(oldest), owner);
}

void try_codes(AccessTrial& trial, SimNode& device) {
  const auto knock = [&trial](const std::string& code, const std::string& source, bool in_lan) {
    return trial.works("a browser's request",
                       AccessQuestion{home::RequestApproval{code, "a", false, source}, in_lan},
                       owner);
  };
  const auto code = [](const std::string& digits, const std::string& person = {}) {
    return AccessQuestion{home::ApproveCode{digits, {person}}};
  };
  const auto far = knock("far", "a", false);
  const auto near = knock("near", "b", true);
  const auto approved = knock("approved", "crowd", true);
  trial.fails("a code twice", ErrorCode::in_use, AccessQuestion{home::RequestApproval{"far", "a"}},
              owner);
  trial.fails("a request without a name", ErrorCode::value_invalid,
              AccessQuestion{home::RequestApproval{}}, owner);
  for (const auto& question : {AccessQuestion{home::RequestApproval{"", "a"}}, collect(far)}) {
    trial.fails("a gateway as a browser", ErrorCode::not_allowed, question, {&device});
  }
  trial.expect(trial.works("to wait", collect(far), owner).id.is_zero(),
               "a browser waits for approval");
  trial.works("an approval", code("approved"), owner);
  trial.fails("an approval twice", ErrorCode::pairing_unknown, code("approved"), owner);
  const auto displaced = knock("first", "crowd", false);
  for (int more = 0; more < requests_of_a_source_max; ++more) {
    trial.works("the oldest of 8 requests", collect(displaced), owner);
    knock(std::to_string(more), "crowd", false);
  }
  trial.fails("a displaced request", ErrorCode::login_needed, collect(displaced), owner);
  const auto login = trial.works("an approved browser", collect(approved), owner);
  trial.fails("to collect twice", ErrorCode::login_needed, collect(approved), owner);

  trial.fails("a LAN's approval elsewhere", ErrorCode::not_allowed, code("far"), holder_of(login));
  const auto revoked = trial.works("an approval in the LAN", code("near"), holder_of(login));
  trial.works("to revoke a login", revoke(revoked), owner);
  trial.fails("a revoked approval", ErrorCode::login_needed, collect(near), owner);
  trial.fails("a person without a name", ErrorCode::value_invalid, code("far", " "), owner);
  trial.works("an approval", code("far"), holder_of(sign_in(trial)));
  trial.expect(!trial.works("a browser", collect(far), owner).secret.empty(),
               "an approved browser gets its login");
  for (int wrong = 1; wrong < wrong_codes_max; ++wrong) {
    trial.fails("a wrong code", ErrorCode::pairing_unknown, code("wrong"), owner);
  }
  trial.fails("an eleventh guess", ErrorCode::too_many_attempts, code("0"), owner);
}

void try_apps(AccessTrial& trial, const ItemId& file) {
  const auto app = trial.works("an app password", new_grant(GrantKind::app_password), owner);
  const auto password = [](const std::string& user, const std::string& secret,
                           const std::string& salt = {}) {
    return AccessQuestion{home::VerifyPassword{user, secret, salt}};
  };
  const auto user = home::user_of(app.id);
  trial.expect(trial.works("an API key", password("", app.secret), owner).id == app.id,
               "a key finds its app");
  trial.fails("a password of another user", ErrorCode::login_needed,
              password("0000000000", app.secret), owner);
  trial.works("a user and password", password(user, app.secret), owner);
  trial.works("a salted password", password(user, seal::md5_hex(app.secret + "salt"), "salt"),
              owner);

  const auto link = trial.works("an app's link", new_grant(GrantKind::link, file), holder_of(app));
  trial.expect(trial.listed(link, holder_of(app)) == link, "an app lists links");
  trial.works("an app to rename a link", amend(link, "new"), holder_of(app));
  trial.fails("an app to check a link", ErrorCode::not_allowed, check(link), holder_of(app));
  trial.fails("an app to revoke more", ErrorCode::not_allowed, revoke(link, true), holder_of(app));
  trial.works("an app to revoke a link", revoke(link), holder_of(app));
}

void try_links(AccessTrial& trial, const ItemId& folder, const ItemId& file) {
  const auto to_folder = trial.works("a link", new_grant(GrantKind::link, folder), owner);
  const auto link = trial.works("a link", new_grant(GrantKind::link, file), owner);
  trial.expect(to_folder.extension.empty() && !link.extension.empty(), "files have extensions");
  for (const auto& id : {to_folder.id, link.id}) {
    trial.works("a link's file", home::ShowItem{file, {id}}, owner);
    trial.expect(trial.can_stream(file, {id}), "a link plays its file");
  }
  trial.fails("a link to a view", ErrorCode::value_invalid,
              new_grant(GrantKind::link, home::view_id(home::View::albums)), owner);
  trial.fails("a link to nothing", ErrorCode::item_unknown, new_grant(GrantKind::link, link.id),
              owner);

  const auto local = holder_of(sign_in(trial, true));
  const auto remote = sign_in(trial);
  const auto in_lan = trial.works("a link in the LAN", new_grant(GrantKind::link, file), local);
  trial.expect(trial.listed(in_lan, local) == in_lan && trial.listed(link, local) == Grant{} &&
                   trial.listed(remote, local).id == remote.id,
               "a login of the LAN lists all but the links that hold elsewhere");
  trial.fails("to amend a login", ErrorCode::not_found, amend(remote), owner);
  trial.fails("a blank name", ErrorCode::value_invalid, amend(link, " "), owner);
  const auto renamed = trial.works("a new name", amend(link, "new"), owner);
  trial.expect(renamed.name == "new" && renamed.expires_at_ms == 0 &&
                   trial.listed(link, owner) == renamed && renamed.secret == link.secret,
               "a link keeps its secret with its new name");
  trial.works("a new lifetime", amend(link, "", 3), owner);
  trial.works("a link before its end", verify(link), owner);
  trial.people().world().run_for(4s);
  trial.fails("an expired link", ErrorCode::item_gone, verify(link), owner);
  trial.fails("to amend an expired link", ErrorCode::not_found, amend(link), owner);
}

void try_full_disk(AccessTrial& trial, const ItemId& file) {
  const auto link = trial.works("a link", new_grant(GrantKind::link, file), owner);
  trial.home().home()->machine(home::SetDiskFull{true});
  trial.expect(trial.works("a link on a full disk", verify(link), owner).used_at_ms == 0,
               "nothing is written to a full disk");
  for (const auto& change : {new_grant(GrantKind::link, file), redeem(link),
                             AccessQuestion{home::ApproveCode{}}, amend(link)}) {
    trial.fails("a change on a full disk", ErrorCode::disk_full, change, owner);
  }
  trial.works("a revocation on a full disk", revoke(link), owner);
  trial.home().home()->machine(home::SetDiskFull{false});
}

void try_persons(AccessTrial& trial, const ItemId& folder, const ItemId& file) {
  const auto limited_to = [](const ItemId& item) {
    return AccessQuestion{home::SetPerson{"Ann", {item}}};
  };
  const auto ann = trial.works("a person", limited_to(folder), owner);
  for (const auto& no_folder : {file, ann.id, home::view_id(home::View::albums)}) {
    trial.fails("a limit that is no folder", ErrorCode::folder_unknown, limited_to(no_folder),
                owner);
  }
  trial.fails("a secret of a person", ErrorCode::login_needed, verify(ann), owner);
  const auto login = sign_in(trial, false, "ann");
  trial.expect(login.person == "Ann", "a login is that of its invitation's person");
  trial.works("a person's file", home::ShowItem{file}, holder_of(login));
  trial.fails("a person's question about grants", ErrorCode::not_allowed, check(login),
              holder_of(login));
  trial.works("a person to sign out", revoke(login), holder_of(login));

  for (const auto kind : {GrantKind::person, GrantKind::app_password}) {
    const auto held = trial.ask(AccessQuestion{home::ListGrants{kind}}, owner);
    const auto wish = [kind](std::size_t number) {
      return new_grant(kind, {}, kind == GrantKind::person ? fmt::format("Kin {}", number) : "");
    };
    for (auto count = held ? held.value().size() : 0; count < grants_of_a_kind_max; ++count) {
      trial.works("a grant below the limit", wish(count), owner);
    }
    trial.fails("a grant too many", ErrorCode::limit_reached, wish(grants_of_a_kind_max), owner);
  }
  trial.expect(trial.works("to change a person at the limit", limited_to(folder), owner) == ann,
               "a person stays the same");
}

/// Returns once the home has heard of the change, and `is_done`.
void change_shares(AccessTrial& trial, client::Wish wish, const std::function<bool()>& is_done) {
  auto& scene = trial.people().scene();
  const auto length = [&trial] {
    return trial.home().machine<home::HomeMachine>()->history().length();
  };
  const auto before = length();
  trial.people().manage(scene.world().household_of(trial.home()), std::move(wish));
  for (const auto end = scene.now() + share_heard_within;
       scene.now() < end && !(scene.accounts.idle() && length() > before && is_done());) {
    scene.world().run_for(1s);
  }
}

/// It goes by the account's list, because a share whose answer was lost may exist all the same.
void end_shares_like(AccessTrial& trial, const directory::ShareGranted& share) {
  auto& scene = trial.people().scene();
  const auto& owners = scene.world().household_of(trial.home());
  trial.people().manage(owners, client::ListDevices{});
  scene.world().run_until(scene.now() + share_heard_within, [&] { return scene.accounts.idle(); });
  const auto listed = scene.accounts.last_list(owners.founder).value_or(client::DevicesListed{});
  for (const auto& kept : listed.shares) {
    if (kept.granted.home == share.home && kept.granted.grantee == share.grantee) {
      change_shares(trial, client::RevokeShare{kept.number}, [] { return true; });
    }
  }
}

void try_guests(AccessTrial& trial, SimNode& device, const ItemId& folder, const ItemId& file) {
  auto& scene = trial.people().scene();
  const Asker guest{&device};
  const directory::ShareGranted share{
      scene.shares.account_of(scene.founder_of(device.id())).value(), trial.home().id(),
      trial.shelf().share_id_of(folder), 0};
  const auto is_shown = [&] { return trial.ask(home::ShowItem{file}, guest).ok(); };
  end_shares_like(trial, share);
  change_shares(trial, client::GrantShare{share}, is_shown);
  const auto app = trial.works("a guest's app password", new_grant(GrantKind::app_password), guest);
  trial.works("a guest's own grant", check(app), guest);
  trial.expect(trial.listed(app, guest).id == app.id, "a guest lists their grants");
  for (const auto& asker : {guest, holder_of(app)}) {
    trial.works("a guest a file", home::ShowItem{file}, asker);
    trial.works("a guest a page", home::BrowseItems{folder, {}, 1}, asker);
    trial.works("a guest a search", home::SearchItems{"Opus", {}, 1}, asker);
    trial.works("a guest a folder", home::FindFolder{{}, share.folder}, asker);
    trial.works(
        "a guest a favourite",
        home::PersonalChange{home::AddFavourite{file}, trial.people().draw_id<home::ChangeId>()},
        asker);
  }
  trial.works("a guest a list of persons", AccessQuestion{home::ListGrants{GrantKind::person}},
              guest);
  trial.fails("a guest's person", ErrorCode::not_allowed, new_grant(GrantKind::person), guest);
  const auto login = sign_in(trial);
  const auto link =
      trial.works("a login's link", new_grant(GrantKind::link, file), holder_of(login));
  trial.fails("a link's id from a guest", ErrorCode::item_unknown, home::ShowItem{file, {link.id}},
              guest);
  trial.works("to revoke a login", revoke(login), owner);
  trial.fails("a guest to revoke the owner's links", ErrorCode::not_found, revoke(login, true),
              guest);

  end_shares_like(trial, share);
  change_shares(trial, client::GrantShare{share}, is_shown);
  trial.fails("a grant of an earlier share", ErrorCode::login_needed, check(app), owner);
  const auto is_behind = [&trial](const SimNode* each) {
    const auto* machine = each->machine<home::HomeMachine>();
    return machine != nullptr && !machine->is_dormant() &&
           machine->follows() != trial.home().machine<home::HomeMachine>()->follows();
  };
  scene.world().run_until(scene.now() + share_heard_within, [&] {
    return std::ranges::none_of(scene.world().household_of(trial.home()).homes, is_behind);
  });
}

/// All clients are switched off, so that the home leaves its directories.
void try_dormant_home(AccessTrial& trial, SimNode& device, const ItemId& file) {
  auto& world = trial.people().world();
  const auto link = trial.works("a device's link", new_grant(GrantKind::link, file), {&device});
  const auto invitation = trial.works("an invitation", new_grant(GrantKind::invitation), {&device});
  const auto login = trial.works("a login", redeem(invitation, "a browser"), owner);
  for (const auto& household : world.households()) {
    std::ranges::for_each(household.clients, &SimNode::crash);
  }
  world.run_for(dormant_within);
  switch (trial.people().random().below(5)) {
    case 0: trial.works("a login when dormant", verify(login), owner); break;
    case 1: trial.works("a page when dormant", home::ShowItem{file}, holder_of(login)); break;
    case 2: trial.works("a link when dormant", home::ShowItem{file, {link.id}}, owner); break;
    case 3: trial.expect(trial.can_stream(file, {}, login.id), "a dormant home plays"); break;
    default: trial.expect(trial.can_stream(file, {link.id}), "a dormant home plays a link");
  }
}

}  // namespace

void try_access(Town& town) {
  const auto households = town.open_households();
  auto& home = *households.front()->homes.front();
  AccessTrial trial(town.people(), home);
  const auto& shelf = trial.shelf();
  const auto in_folder = std::ranges::find_if(
      shelf.media(), [&shelf](const ItemId& id) { return shelf.entries().at(id).line.size() > 1; });
  const auto* machine = home.machine<home::HomeMachine>();
  if (in_folder == shelf.media().end() || machine == nullptr || machine->has_raised_alarm()) {
    return;
  }
  const auto file = *in_folder;
  const auto folder = shelf.entries().at(file).line.rbegin()[1];
  auto& device = town.manager_of(*households.front());
  trial.works("its owner the state of a scan", home::ShowScan{}, {&device});
  try_logins(trial, device);
  try_codes(trial, device);
  try_apps(trial, file);
  try_links(trial, folder, file);
  try_full_disk(trial, file);
  try_persons(trial, folder, file);
  if (households.size() > 1) {
    try_guests(trial, town.manager_of(*households.back()), folder, file);
  }
  if (trial.people().random().chance(0.3)) {
    try_dormant_home(trial, device, file);
  }
}

}  // namespace hearth::sim
