#include "nodes/home/screen/household_tvs.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "messages/home/library_question.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <variant>

namespace hearth::screen {

namespace {

using home::GrantKind;
using ShownGrants = Result<std::vector<home::Grant>>;

/// Unlike `MediaSource::manage`, this keeps the question's nonce.
void manage_as(ScreenService& screens, const home::GrantId& login,
               const home::AccessQuestion& question,
               const media::Reply<std::vector<home::Grant>>& reply) {
  const auto& context = screens.context();
  context.source.ask_as(login, context.home, question,
                        [reply](const Result<home::LibraryAnswer>& answer) {
                          if (answer) {
                            reply(std::get<home::AccessShown>(answer.value()).grants);
                          } else {
                            reply(answer.error());
                          }
                        });
}

/// A mistyped name must not open the whole library, nor a new TV change what somebody else sees.
Result<void> check_tv_folders(const TvWish& wish, const std::vector<home::Grant>& persons) {
  const auto known = home::person_named(wish.person, persons);
  if (!known && !wish.folders) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format(
            "there is no person \"{}\" yet{}: choose the folders that the TV sees with "
            "--folder, or give it --everything (in JSON, \"folders\" or \"everything\": true)",
            wish.person, persons.empty() ? "" : ", only " + home::person_names(persons))};
  }
  if (known && wish.folders && !std::ranges::is_permutation(*wish.folders, known.value().folders)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("\"{}\" has other folders: leave the folders out, change that "
                             "person's, or name a new person",
                             known.value().name)};
  }
  return {};
}

}  // namespace

void add_household_tv(ScreenService& screens, const home::Grant& login, const TvWish& wish,
                      const media::Reply<home::Grant>& reply) {
  const auto key = screens.policy().find_household_tv(wish.code, login, http::EventLoop::now());
  if (!key) {
    reply(key.error());
    return;
  }
  const auto on_stored = [&screens, key, reply](const ShownGrants& stored) {
    if (stored) {
      screens.sign_in(key.value(), stored.value().at(0), ScreenService::Token::is_new);
      reply(stored.value().at(0));
    } else {
      reply(stored.error());
    }
  };
  // With the browser's key as the nonce, two approvals of one code make one grant.
  const home::AccessQuestion create{
      .command = home::AddTv{wish.name,
                             {wish.person, wish.folders.value_or(std::vector<ItemId>()),
                              wish.is_same_person}},
      .nonce = home::ChangeId{key.value().bytes}};
  manage_as(screens, login.id, {home::ListGrants{GrantKind::person}},
            [&screens, id = login.id, wish, create, on_stored](const ShownGrants& persons) {
              if (!persons) {
                on_stored(persons);
              } else if (const auto checked = check_tv_folders(wish, persons.value())) {
                manage_as(screens, id, create, on_stored);
              } else {
                on_stored(checked.error());
              }
            });
}

void list_household_tvs(ScreenService& screens,
                        const media::Reply<std::vector<home::Grant>>& reply) {
  manage_as(screens, {}, {home::ListGrants{GrantKind::screen}}, reply);
}

void remove_household_tv(ScreenService& screens, const home::Grant& login, const home::GrantId& id,
                         const media::Reply<home::Grant>& reply) {
  manage_as(screens, login.id, {home::RevokeGrant{GrantKind::screen, id}},
            [&screens, id, reply](const ShownGrants& ended) {
              if (ended) {
                screens.end(id);
                reply(ended.value().at(0));
              } else {
                reply(ended.error());
              }
            });
}

void ask_about_viewers(ScreenService& screens, const home::Grant& login,
                       const home::AccessCommand& command,
                       const media::Reply<std::vector<home::Grant>>& reply) {
  // On the wire, a question about the viewers of no TV would be one about the TVs themselves.
  const Overloaded names_tv{
      [](const OneOf<home::ListViewers, home::AddViewer, home::RemoveViewer> auto& each) {
        return !each.tv.is_zero();
      },
      [](const auto& /*other*/) { return false; }};
  if (!std::visit(names_tv, command)) {
    reply(Error{ErrorCode::not_found, "no TV of the household has this id"});
    return;
  }
  manage_as(screens, login.id,
            {.command = command, .nonce = home::ChangeId{key_of(draw_secret()).bytes}}, reply);
}

void sign_in_household_tv(ScreenService& screens, const std::string& token, home::Network from,
                          const media::Reply<std::string>& reply) {
  const auto proof = home::question_for(GrantKind::screen, token);
  if (!proof || from != home::Network::home) {
    reply(Error{ErrorCode::login_needed, ""});
    return;
  }
  manage_as(screens, {}, {.command = *proof, .in_lan = true},
            [&screens, known = proof->secret, reply](const ShownGrants& held) {
              if (!held) {
                reply(held.error());
                return;
              }
              auto grant = held.value().at(0);
              grant.secret = known;
              const auto secret = draw_secret();
              screens.sign_in(key_of(secret), grant, ScreenService::Token::is_known);
              reply(secret);
            });
}

}  // namespace hearth::screen
