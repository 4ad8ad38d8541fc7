#include "nodes/home/screen/household_tvs.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "messages/home/library_question.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>
#include <variant>

namespace hearth::screen {

namespace {

using home::GrantKind;

/// Unlike `Library::manage`, this keeps the question's nonce.
Task<std::vector<home::Grant>> manage_as(ScreenService& screens, const home::GrantId& login,
                                         const home::AccessQuestion& question) {
  const auto& context = screens.context();
  const auto ask = [&](const auto& reply) {
    context.source.ask_as(login, context.home, question, reply);
  };
  auto answer = co_await Task<home::LibraryAnswer>::of_reply(ask);
  co_return std::move(std::get<home::AccessShown>(answer).grants);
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

Task<home::Grant> add_household_tv(ScreenService& screens, const home::Grant& login,
                                   const TvWish& wish) {
  const auto key =
      co_await screens.policy().find_household_tv(wish.code, login, http::EventLoop::now());
  const home::AccessQuestion list{home::ListGrants{GrantKind::person}};
  const auto persons = co_await manage_as(screens, login.id, list);
  co_await check_tv_folders(wish, persons);
  // With the browser's key as the nonce, two approvals of one code make one grant.
  const home::AccessQuestion create{
      .command = home::AddTv{wish.name,
                             {wish.person, wish.folders.value_or(std::vector<ItemId>()),
                              wish.is_same_person}},
      .nonce = home::ChangeId{key.bytes}};
  const auto stored = co_await manage_as(screens, login.id, create);
  screens.sign_in(key, stored.at(0), ScreenService::Token::is_new);
  co_return stored.at(0);
}

Task<std::vector<home::Grant>> list_household_tvs(ScreenService& screens) {
  return manage_as(screens, {}, {home::ListGrants{GrantKind::screen}});
}

Task<home::Grant> remove_household_tv(ScreenService& screens, const home::Grant& login,
                                      const home::GrantId& id) {
  const home::AccessQuestion revoke{home::RevokeGrant{GrantKind::screen, id}};
  const auto ended = co_await manage_as(screens, login.id, revoke);
  screens.end(id);
  co_return ended.at(0);
}

Task<std::vector<home::Grant>> ask_about_viewers(ScreenService& screens, const home::Grant& login,
                                                 const home::AccessCommand& command) {
  // On the wire, a question about the viewers of no TV would be one about the TVs themselves.
  const Overloaded names_tv{
      [](const OneOf<home::ListViewers, home::AddViewer, home::RemoveViewer> auto& each) {
        return !each.tv.is_zero();
      },
      [](const auto& /*other*/) { return false; }};
  if (!std::visit(names_tv, command)) {
    co_return Error{ErrorCode::not_found, "no TV of the household has this id"};
  }
  const home::AccessQuestion question{.command = command,
                                      .nonce = home::ChangeId{key_of(draw_secret()).bytes}};
  co_return co_await manage_as(screens, login.id, question);
}

Task<std::string> sign_in_household_tv(ScreenService& screens, const std::string& token,
                                       home::Network from) {
  const auto proof = home::question_for(GrantKind::screen, token);
  if (!proof || from != home::Network::home) {
    co_return Error{ErrorCode::login_needed, ""};
  }
  const home::AccessQuestion verify{.command = *proof, .in_lan = true};
  const auto held = co_await manage_as(screens, home::GrantId{}, verify);
  auto grant = held.at(0);
  grant.secret = proof->secret;
  const auto secret = draw_secret();
  screens.sign_in(key_of(secret), grant, ScreenService::Token::is_known);
  co_return secret;
}

}  // namespace hearth::screen
