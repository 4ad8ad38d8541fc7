#include "sim/run/grant_workload.hpp"

#include "actors/access/credentials.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using home::AccessAction;
using home::GrantKind;
using home::ManageAccess;

/// Few, so that each is tried often after it has ended. The first are made at once, and the others
/// one a second, when guests have come in too.
constexpr std::size_t grants_at_once = 8;
constexpr std::size_t grants_kept_max = 32;
constexpr std::int64_t invitation_ms = 600'000;

ManageAccess proof_of(const home::Grant& grant) {
  return {.action = AccessAction::verify,
          .grant_kind = grant.kind,
          .grant = grant.id,
          .name = grant.kind == GrantKind::app_password ? home::user_of(grant.id) : "",
          .secret = grant.secret};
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
  const auto seconds = (people_.scene().now() - people_.scene().zero) / std::chrono::seconds(1);
  const auto wanted = std::min(grants_kept_max, grants_at_once + static_cast<std::size_t>(seconds));
  if (kept_.empty() || (kept_.size() < wanted && random.chance(0.4))) {
    return create();
  }
  auto& kept = kept_[random.below(kept_.size())];
  if (!kept.home->up()) {
    return;
  }
  const auto what = random.below(32);
  if (what == 0) {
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
  } else if (what < 26) {
    use(kept);
  } else {
    misuse(kept);
  }
}

void GrantWorkload::manage(SimNode* client, SimNode& home, ManageAccess question, Shown shown) {
  question.nonce = people_.draw_id<home::ChangeId>();
  const auto tell = [then = std::move(shown)](const auto& answer) {
    then(answer ? Result<home::AccessShown>(std::get<home::AccessShown>(answer.value()))
                : Result<home::AccessShown>(answer.error()));
  };
  if (client == nullptr && home.up()) {
    home.home()->ask(std::move(question), {}, tell);
  } else if (client != nullptr && client->up()) {
    client->client()->ask(client::AskHome{home.id(), std::move(question)}, tell);
  }
}

GrantWorkload::Shown GrantWorkload::expect_refusal(const SimNode& home, const std::string& what) {
  return [this, &home, what](const Result<home::AccessShown>& shown) {
    if (shown) {
      people_.scene().violate("P3", home.name(), "accepts " + what);
    }
  };
}

void GrantWorkload::create() {
  auto& random = people_.random();
  const auto pair = people_.draw_pair(0.4);
  auto* client = random.chance(0.15) ? nullptr : pair.first;
  auto& home = *pair.second;
  const auto& shelf = people_.shelf(home);
  ManageAccess question{.action = AccessAction::create, .name = "an app"};
  switch (random.below(6)) {
    case 0: question.grant_kind = GrantKind::app_password; break;
    case 1:
    case 2: question.grant_kind = GrantKind::invitation; break;
    case 3: return approve_browser(*pair.first, home);
    default:
      question.grant_kind = GrantKind::link;
      question.item = people_.pick(random.chance(0.6) ? shelf.folders() : shelf.media());
      question.lifetime_s =
          random.chance(0.5) ? static_cast<std::uint32_t>(random.between(1, 10)) : 0;
  }
  if (question.grant_kind == GrantKind::link && client != nullptr) {
    client = people_.pick(people_.world().household_of(home).clients);
  }
  manage(client, home, question, [this, client, &home, question](const auto& shown) {
    if (shown) {
      keep(client, home, question, shown.value().grants.front());
    }
  });
}

void GrantWorkload::keep(SimNode* client, SimNode& home, const ManageAccess& asked,
                         const home::Grant& grant) {
  const auto lifetime_ms =
      grant.kind == GrantKind::invitation ? invitation_ms : std::int64_t{asked.lifetime_s} * 1000;
  if (grant.expires_at_ms != (lifetime_ms == 0 ? 0 : grant.created_at_ms + lifetime_ms)) {
    people_.scene().violate("P3", home.name(), "gives a grant another lifetime than was asked for");
  }
  kept_.push_back({.home = &home,
                   .device = client == nullptr ? NodeId{} : client->id(),
                   .grant = grant,
                   .linked = {false, {asked.item}},
                   .used_at = people_.scene().now()});
  people_.record().count("grants");
}

/// A browser shows a code, a device approves it, and only that browser can collect the login.
void GrantWorkload::approve_browser(SimNode& client, SimNode& home) {
  const auto code = fmt::format("{:06}", people_.random().below(1'000'000));
  const auto collect = [this, &client, &home](const home::Grant& request) {
    ManageAccess question{.action = AccessAction::collect, .grant = request.id, .secret = "guess"};
    manage(nullptr, home, question, expect_refusal(home, "a wrong secret of a waiting browser"));
    question.secret = request.secret;
    manage(nullptr, home, question, [this, &client, &home](const auto& shown) {
      if (shown && !shown.value().grants.empty()) {
        keep(&client, home, {}, shown.value().grants.front());
      }
    });
  };
  const ManageAccess request{.action = AccessAction::request, .name = "a browser", .code = code};
  manage(nullptr, home, request, [this, &client, &home, code, collect](const auto& waiting) {
    if (waiting) {
      manage(&client, home, {.action = AccessAction::approve, .code = code},
             [collect, grant = waiting.value().grants.front()](const auto&) { collect(grant); });
    }
  });
}

void GrantWorkload::redeem(GrantRecord& invitation) {
  auto question = proof_of(invitation.grant);
  question.action = AccessAction::redeem;
  question.name = "a browser";
  invitation.is_end_asked = true;
  manage(nullptr, *invitation.home, question,
         [this, &invitation, asked = people_.scene().now(),
          was_locked_out = is_locked_out(invitation)](const auto& shown) {
           if (shown) {
             worked(invitation, asked, was_locked_out);
             invitation.ended_at = invitation.ended_at.value_or(people_.scene().now());
             keep(people_.world().find(invitation.device), *invitation.home, {},
                  shown.value().grants.front());
           }
         });
}

void GrantWorkload::revoke(GrantRecord& kept) {
  kept.is_end_asked = true;
  manage(people_.world().find(kept.device), *kept.home,
         {.action = AccessAction::revoke, .grant_kind = kept.grant.kind, .grant = kept.grant.id},
         [this, &kept](const auto& shown) {
           if (shown) {
             kept.ended_at = kept.ended_at.value_or(people_.scene().now());
           }
         });
}

/// A list has the grants of the asker's account only, and no secrets but those of links.
void GrantWorkload::list(GrantRecord& kept) {
  auto* client = people_.world().find(kept.device);
  const auto kind = kept_[people_.random().below(kept_.size())].grant.kind;
  manage(client, *kept.home, {.action = AccessAction::list, .grant_kind = kind},
         [this, &kept](const auto& shown) {
           for (const auto& grant : shown ? shown.value().grants : std::vector<home::Grant>{}) {
             if (grant.account != kept.grant.account ||
                 (grant.kind != GrantKind::link && !grant.secret.empty())) {
               people_.scene().violate("P3", kept.home->name(),
                                       "lists a secret, or a grant of another account");
             }
           }
         });
}

void GrantWorkload::verify(GrantRecord& kept) {
  manage(nullptr, *kept.home, proof_of(kept.grant),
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
  auto question = proof_of(kept.grant);
  const auto what = people_.random().below(6);
  if (what == 0) {
    const std::vector<std::string> secrets{"", question.secret.substr(1), question.secret + "0",
                                           question.secret.substr(0, 8)};
    question.secret = people_.pick(secrets);
    manage(nullptr, home, question, expect_refusal(home, "a wrong secret"));
  } else if (what == 1) {
    question.grant_kind = kept.grant.kind == GrantKind::login ? GrantKind::link : GrantKind::login;
    manage(nullptr, home, question, expect_refusal(home, "a grant as one of another kind"));
  } else if (what < 4) {
    misuse_as_guest(kept);
  } else if (kept.grant.kind != GrantKind::login) {
    // An app password manages nothing. A link or an invitation acts for no account at all.
    const auto wish = kept.grant.kind == GrantKind::app_password
                          ? home::LibraryQuestion(ManageAccess{})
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
  auto question = proof_of(kept.grant);
  switch (people_.random().below(3)) {
    case 0: question.action = AccessAction::revoke; break;
    case 1: question.action = AccessAction::check; break;
    default:
      question = {.action = AccessAction::create,
                  .grant_kind = GrantKind::link,
                  .item = people_.pick(people_.shelf(home).media())};
  }
  manage(guest, home, question, expect_refusal(home, "from a guest what only its owner may ask"));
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
  home.home()->ask(people_.draw_question(home, within), caller, [judge](const auto& answer) {
    const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
    // A link that is gone narrows the library to nothing, which still has the empty views.
    const auto is_view = [](const auto& item) { return item.collection == home::Collection::view; };
    if (page != nullptr && !std::ranges::all_of(page->items, is_view)) {
      judge(*page);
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
