#include "sim/run/grant_workload.hpp"

#include "actors/home/home_machine.hpp"
#include "messages/home/library_question.hpp"
#include "sim/run/grant_commands.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using home::AccessQuestion;
using home::GrantKind;

/// Few, so that each is tried often after it has ended. The first are made at once, and the others
/// one a second, when guests have come in too.
constexpr std::size_t grants_at_once = 8;
constexpr std::size_t grants_kept_max = 32;
constexpr std::size_t grants_with_descendants_max = 48;
constexpr std::int64_t invitation_ms = 600'000;

AccessQuestion proof_of(const GrantRecord& kept) {
  return {proof_for(kept.grant), kept.is_lan_only};
}

std::string person_of(const GrantRecord& draft) {
  return draft.person == nullptr ? "" : draft.person->name;
}

bool acts_for_somebody(const GrantRecord& kept) {
  return kept.grant.kind == GrantKind::login || kept.grant.kind == GrantKind::app_password ||
         kept.grant.kind == GrantKind::screen;
}

bool is_an_accounts_login(const GrantRecord& kept) {
  return kept.grant.kind == GrantKind::login && kept.person == nullptr;
}

/// Whether the home would turn away the device that the grant descends from.
bool is_locked_out(const GrantRecord& kept) {
  const auto* machine = kept.home->machine<home::HomeMachine>();
  return machine != nullptr && !kept.device.is_zero() &&
         !machine->may_come_in(kept.device, kept.home->steady_now());
}

}  // namespace

void GrantWorkload::act() {
  auto& random = people_.random();
  people_.scene().entitlements().watch();
  if (has_fault<drill::LeapInTime>(people_.scene().method) && random.chance(0.1)) {
    use_daily_login();
  }
  const auto seconds = (people_.scene().now() - people_.scene().zero) / std::chrono::seconds(1);
  const auto wanted = std::min(grants_kept_max, grants_at_once + static_cast<std::size_t>(seconds));
  if (kept_.empty() || (kept_.size() < wanted && random.chance(0.4))) {
    return create(nullptr);
  }
  auto& kept = draw_grant();
  if (!kept.home->up()) {
    return;
  }
  const auto what = random.below(44);
  if (what == 0 && (kept.person == nullptr || random.chance(0.3))) {
    revoke(kept);
  } else if (kept.grant.kind == GrantKind::invitation && what < 28) {
    // Every other invitation is left to expire.
    const bool is_spared = kept.grant.id.bytes.back() % 2 == 0 &&
                           people_.scene().now() < kept.used_at + Millis{invitation_ms};
    is_spared ? verify(kept) : redeem(kept);
  } else if (what < 3) {
    list(kept);
  } else if (what < 8) {
    verify(kept);
  } else if (what >= 26 && what < 32) {
    misuse(kept);
  } else if (what >= 32 && what < 36 && is_an_accounts_login(kept) &&
             kept_.size() < grants_with_descendants_max) {
    create(&kept);
  } else if (what >= 32 && what < 36 && kept.person != nullptr) {
    persons_.change(*kept.person);
  } else if (what >= 36 && acts_for_somebody(kept)) {
    personal_.attempt(kept);
  } else {
    use(kept);
  }
}

/// The drawn grants are revoked too soon to be in use for half a year. Only leaps make days pass.
void GrantWorkload::use_daily_login() {
  if (daily_login_) {
    return verify(*daily_login_);
  }
  auto& home = *people_.world().households().front().homes.front();
  const auto remember = [this, &home](const Result<home::AccessShown>& shown) {
    if (shown && !daily_login_) {
      daily_login_ = GrantRecord{
          .home = &home, .grant = shown.value().grants.front(), .used_at = people_.scene().now()};
    }
  };
  const AccessQuestion invite{home::CreateInvitation{}};
  manage(nullptr, home, invite, [this, &home, remember](const Result<home::AccessShown>& shown) {
    if (shown) {
      const auto& invitation = shown.value().grants.front();
      manage(nullptr, home, {home::RedeemInvitation{invitation.id, invitation.secret, "a regular"}},
             remember);
    }
  });
}

/// Prefers the logins and app passwords that still hold, because there is most to try with them.
GrantRecord& GrantWorkload::draw_grant() {
  auto& random = people_.random();
  for (int tries = random.chance(0.3) ? 10 : 1;; --tries) {
    auto& kept = kept_[random.below(kept_.size())];
    if (tries == 1 || (acts_for_somebody(kept) && !kept.end.is_asked)) {
      return kept;
    }
  }
}

void GrantWorkload::manage(SimNode* client, SimNode& home, AccessQuestion question, Shown shown,
                           const home::GrantId& login) {
  question.nonce = people_.draw_id<home::ChangeId>();
  const auto tell = [then = std::move(shown)](const auto& answer) {
    if (!answer) {
      return then(answer.error());
    }
    then(std::get<home::AccessShown>(answer.value()));
  };
  if (client == nullptr && home.up()) {
    home.home()->ask(std::move(question), login, tell);
  } else if (client != nullptr && client->up()) {
    client->client()->ask(client::AskHome{home.id(), std::move(question)}, tell);
  }
}

void GrantWorkload::ask_for(const GrantRecord& draft, AccessQuestion question, Shown shown) {
  auto* login = draft.creator;
  if (login == nullptr) {
    return manage(people_.world().find(draft.device), *draft.home, std::move(question),
                  std::move(shown));
  }
  const auto judge = [this, login, then = std::move(shown), asked = people_.scene().now(),
                      was_locked_out = is_locked_out(*login)](const auto& answer) {
    if (answer) {
      worked(*login, asked, was_locked_out);
    }
    then(answer);
  };
  manage(nullptr, *draft.home, std::move(question), judge, login->grant.id);
}

GrantWorkload::Shown GrantWorkload::expect_refusal(const SimNode& home, const std::string& what,
                                                   const char* promise) {
  return [this, &home, what, promise](const Result<home::AccessShown>& shown) {
    if (shown) {
      people_.scene().violate(promise, home.name(), "accepts " + what);
    }
  };
}

void GrantWorkload::create(GrantRecord* creator) {
  auto& random = people_.random();
  const auto pair = people_.draw_pair(0.4);
  auto& home = creator != nullptr ? *creator->home : *pair.second;
  const auto kind = people_.pick(std::vector{GrantKind::app_password, GrantKind::invitation,
                                             GrantKind::invitation, GrantKind::login,
                                             GrantKind::link, GrantKind::link});
  GrantRecord draft{.home = &home, .creator = creator};
  if (creator != nullptr) {
    draft.device = creator->device;
  } else if (!random.chance(0.2)) {
    const auto& owners = people_.world().household_of(home).clients;
    draft.device = (kind == GrantKind::link ? people_.pick(owners) : pair.first)->id();
  }
  const bool in_lan = (creator != nullptr || draft.device.is_zero()) && random.chance(0.4);
  draft.is_lan_only = in_lan || (creator != nullptr && creator->is_lan_only);
  home::CreateLink link;
  if (kind == GrantKind::link) {
    const auto& shelf = people_.shelf(home);
    link.item = people_.pick(random.chance(0.6) ? shelf.folders() : shelf.media());
    link.lifetime_s = random.chance(0.5) ? static_cast<std::uint32_t>(random.between(1, 10)) : 0;
  } else if (people_.scene().are_of_one_household(draft.issuer(), home.id()) &&
             random.chance(0.45)) {
    draft.person = &persons_.draw(home);
  }
  if (kind == GrantKind::login) {
    return approve_browser(draft, in_lan);
  }
  AccessQuestion question{creation_of(kind, {}, person_of(draft)), in_lan};
  if (kind == GrantKind::link) {
    question.command = link;
  } else if (kind == GrantKind::app_password && draft.person != nullptr && kept_.size() % 3 != 0) {
    // The household's TV, which is for the LAN wherever it was approved.
    question.command = home::AddTv{fmt::format("TV {}", kept_.size()), {person_of(draft)}};
    draft.is_lan_only = true;
  }
  ask_for(draft, question, [this, draft, link](const auto& shown) {
    if (shown) {
      keep(draft, link, shown.value().grants.front());
    }
  });
}

void GrantWorkload::keep(GrantRecord draft, const home::CreateLink& asked,
                         const home::Grant& grant) {
  const auto lifetime_ms =
      grant.kind == GrantKind::invitation ? invitation_ms : std::int64_t{asked.lifetime_s} * 1000;
  if (grant.expires_at_ms != (lifetime_ms == 0 ? 0 : grant.created_at_ms + lifetime_ms)) {
    people_.scene().violate("P3", draft.home->name(),
                            "gives a grant another lifetime than was asked for");
  }
  if (draft.person != nullptr && draft.person->removal.is_asked) {
    return;  // If it is a TV that came after the removal, it has added the person again.
  }
  draft.grant = grant;
  draft.linked = {false, {asked.item}};
  draft.used_at = people_.scene().now();
  if (grant.kind == GrantKind::screen) {
    auto proof = proof_of(draft);
    proof.in_lan = false;
    manage(nullptr, *draft.home, proof,
           expect_refusal(*draft.home, "the token of the household's TV from elsewhere", "P13"));
    // The owner lets the TV use their history. That consent must end with the TV.
    manage(nullptr, *draft.home, {home::AddViewer{grant.id}}, [](const auto& /*shown*/) {});
  }
  kept_.push_back(std::move(draft));
  people_.record().count("grants");
}

/// A browser shows a code, somebody approves it, and only that browser can collect the login.
void GrantWorkload::approve_browser(const GrantRecord& draft, bool in_lan) {
  auto& home = *draft.home;
  const auto code = fmt::format("{:06}", people_.random().below(1'000'000));
  const auto collect = [this, draft, &home](const home::Grant& request) {
    manage(nullptr, home, {home::CollectApproval{request.id, "guess"}},
           expect_refusal(home, "a wrong secret of a waiting browser"));
    const AccessQuestion question{home::CollectApproval{request.id, request.secret}};
    manage(nullptr, home, question, [this, draft](const auto& shown) {
      if (shown && !shown.value().grants.empty()) {
        keep(draft, {}, shown.value().grants.front());
      }
    });
  };
  const AccessQuestion request{home::RequestApproval{code, "a browser"}, in_lan};
  manage(nullptr, home, request, [this, draft, code, collect](const auto& waiting) {
    if (waiting) {
      ask_for(draft, {home::ApproveCode{code, {person_of(draft)}}},
              [collect, grant = waiting.value().grants.front()](const auto&) { collect(grant); });
    }
  });
}

void GrantWorkload::redeem(GrantRecord& invitation) {
  const AccessQuestion question{
      home::RedeemInvitation{invitation.grant.id, invitation.grant.secret, "a browser"},
      invitation.is_lan_only || people_.random().chance(0.2)};
  const GrantRecord draft{invitation.home, invitation.device, invitation.creator, invitation.person,
                          question.in_lan};
  invitation.end.is_asked = true;
  manage(nullptr, *invitation.home, question,
         [this, &invitation, draft, asked = people_.scene().now(),
          was_locked_out = is_locked_out(invitation)](const auto& shown) {
           if (shown) {
             worked(invitation, asked, was_locked_out);
             invitation.end.acknowledge(people_.scene().now());
             keep(draft, {}, shown.value().grants.front());
           }
         });
}

void GrantWorkload::revoke(GrantRecord& kept) {
  const bool is_login = kept.grant.kind == GrantKind::login;
  const bool signs_out = is_login && people_.random().chance(0.5);
  const bool with_created = is_login && people_.random().chance(0.5);
  kept.end.is_asked = true;
  kept.end_of_created.is_asked = kept.end_of_created.is_asked || with_created;
  const auto judge = [this, &kept, signs_out, with_created](const auto& shown) {
    auto& scene = people_.scene();
    if (shown) {
      kept.end.acknowledge(scene.now());
      if (with_created) {
        kept.end_of_created.acknowledge(scene.now());
      }
    } else if (signs_out && shown.error().code == ErrorCode::not_allowed) {
      scene.violate("P13", kept.home->name(), "does not let a login sign itself out");
    }
  };
  manage(signs_out ? nullptr : people_.world().find(kept.device), *kept.home,
         {home::RevokeGrant{kept.grant.kind, kept.grant.id, with_created}}, judge,
         signs_out ? kept.grant.id : home::GrantId{});
}

/// A list has the grants of the asker's account only, and no secrets but those of links. A login
/// for the home's own network learns none that holds elsewhere.
void GrantWorkload::list(GrantRecord& kept) {
  const bool by_login = is_an_accounts_login(kept) && people_.random().chance(0.5);
  const auto kind = kept_[people_.random().below(kept_.size())].grant.kind;
  ask_for(
      {kept.home, kept.device, by_login ? &kept : nullptr}, {home::ListGrants{kind}},
      [this, &kept, in_lan = by_login && kept.is_lan_only](const auto& shown) {
        for (const auto& grant : shown ? shown.value().grants : std::vector<home::Grant>{}) {
          const bool may_have_secret =
              grant.kind == GrantKind::link && (!in_lan || grant.is_lan_only);
          if (grant.account != kept.grant.account || (!may_have_secret && !grant.secret.empty())) {
            people_.scene().violate("P3", kept.home->name(),
                                    "lists a secret, or a grant of another account");
          }
        }
      });
}

void GrantWorkload::verify(GrantRecord& kept) {
  auto question = proof_of(kept);
  question.in_lan = question.in_lan || people_.random().chance(0.2);
  manage(nullptr, *kept.home, question,
         [this, &kept, asked = people_.scene().now(),
          was_locked_out = is_locked_out(kept)](const auto& shown) {
           auto& scene = people_.scene();
           if (shown) {
             worked(kept, asked, was_locked_out);
             kept.used_at = scene.now();
           } else if (shown.error().code == ErrorCode::login_needed && kept.must_be_known(scene)) {
             scene.violate("P1", kept.home->name(), "has lost a grant that it acknowledged");
           }
         });
}

void GrantWorkload::misuse(GrantRecord& kept) {
  auto& home = *kept.home;
  auto question = proof_of(kept);
  const auto what = people_.random().below(6);
  if (kept.is_lan_only && people_.random().chance(0.3)) {
    question.in_lan = false;
    manage(nullptr, home, question, expect_refusal(home, "a LAN-only grant from elsewhere"));
  } else if (kept.person != nullptr && acts_for_somebody(kept) && people_.random().chance(0.6)) {
    misuse_as_person(kept);
  } else if (what == 0) {
    auto forged = kept.grant;
    const std::vector<std::string> secrets{"", forged.secret.substr(1), forged.secret + "0",
                                           forged.secret.substr(0, 8)};
    forged.secret = people_.pick(secrets);
    question.command = proof_for(forged);
    manage(nullptr, home, question, expect_refusal(home, "a wrong secret"));
  } else if (what == 1) {
    const auto other = kept.grant.kind == GrantKind::login ? GrantKind::link : GrantKind::login;
    question.command = home::VerifyToken{other, kept.grant.id, kept.grant.secret};
    manage(nullptr, home, question, expect_refusal(home, "a grant as one of another kind"));
  } else if (what < 4) {
    misuse_as_guest(kept);
  } else if (kept.grant.kind != GrantKind::login) {
    // An app password or a TV manages no logins. A link or an invitation acts for no account at
    // all.
    const auto wish = acts_for_somebody(kept) ? home::LibraryQuestion(AccessQuestion{})
                                              : people_.draw_question(home);
    home.home()->ask(wish, kept.grant.id, [this, &home](const auto& answer) {
      if (answer) {
        people_.scene().violate("P3", home.name(), "lets a grant act as a login");
      }
    });
  }
}

void GrantWorkload::misuse_as_guest(const GrantRecord& kept) {
  auto& home = *kept.home;
  const auto& friendships = people_.friendships();
  const auto found = std::ranges::find(friendships, &home, &Friendship::home);
  if (found == friendships.end() || !kept.grant.account.is_zero()) {
    return;
  }
  auto* guest = people_.pick(found->guests->clients);
  AccessQuestion question;
  switch (people_.random().below(kept.person == nullptr ? 3 : 4)) {
    case 0: question.command = home::RevokeGrant{kept.grant.kind, kept.grant.id}; break;
    case 1: question.command = home::CheckGrant{kept.grant.id}; break;
    case 2: question.command = home::CreateLink{people_.pick(people_.shelf(home).media())}; break;
    default:
      question.command =
          creation_of(people_.pick(std::vector{GrantKind::person, GrantKind::invitation}), {},
                      kept.grant.person);
  }
  manage(guest, home, question, expect_refusal(home, "from a guest what only its owner may ask"));
}

/// A gateway would serve a person with its own rights, so it must not accept their credential.
void GrantWorkload::misuse_as_person(const GrantRecord& kept) {
  auto& random = people_.random();
  if (random.chance(0.7)) {
    return persons_.overstep(kept, kept_[random.below(kept_.size())].grant);
  }
  auto question = proof_of(kept);
  if (!random.chance(0.5)) {
    question.command = home::CheckGrant{kept.grant.id};
  }
  manage(people_.pick(people_.world().household_of(*kept.home).clients), *kept.home, question,
         expect_refusal(*kept.home, "a person's credential from a gateway", "P13"));
}

void GrantWorkload::use(GrantRecord& kept) {
  auto& home = *kept.home;
  const bool is_link = kept.grant.kind == GrantKind::link;
  const auto within = is_link ? std::vector{kept.grant.id} : std::vector<ItemId>{};
  const auto caller = is_link ? home::GrantId{} : kept.grant.id;
  const auto judge = [this, &kept, asked = people_.scene().now(),
                      was_locked_out = is_locked_out(kept)](const auto& given) {
    const auto portion = worked(kept, asked, was_locked_out);
    people_.expect_no_leak("a grant's holder", people_.shelf(*kept.home).leak_in(given, portion));
  };
  if (people_.random().chance(0.4)) {
    auto request = people_.draw_stream_request(home, within);
    request.item = is_link && people_.random().chance(0.2) ? kept.grant.item : request.item;
    home.home()->locate(request, caller, [judge](const home::StreamLocated& located) {
      if (located.header.error == 0) {
        judge(located.source);
      }
    });
    return;
  }
  const auto question = acts_for_somebody(kept) && people_.random().chance(0.3)
                            ? personal_.draw_question()
                            : people_.draw_question(home, within);
  home.home()->ask(question, caller, [this, &kept, judge](const auto& answer) {
    const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
    // A link that is gone narrows the library to nothing, which still has the empty views.
    const auto is_view = [](const auto& item) { return item.collection == home::Collection::view; };
    if (page != nullptr && !std::ranges::all_of(page->items, is_view)) {
      judge(*page);
      personal_.judge(kept, *page);
    }
  });
}

Portion GrantWorkload::worked(GrantRecord& kept, Instant asked, bool was_locked_out) {
  auto allowed = kept.entitlement(people_.scene(), asked);
  if (was_locked_out && is_locked_out(kept)) {
    allowed.refusal = "the home turns its device away";
  }
  if (!allowed.refusal.empty()) {
    people_.scene().violate("P3", kept.home->name(), "accepts a grant, but " + allowed.refusal);
  }
  people_.record().count("grants used");
  return allowed.portion;
}

}  // namespace hearth::sim
