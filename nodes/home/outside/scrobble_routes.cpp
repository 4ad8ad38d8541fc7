#include "nodes/home/outside/scrobble_routes.hpp"

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/outside/scrobbler.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <algorithm>

namespace hearth::outside {

namespace {

using ScrobbleChange = std::function<Result<void>(const AccountId&, const http::Request&)>;

http::Response scrobble_response(const ScrobbleStatus& status) {
  nlohmann::ordered_json json{
      {"enabled", status.is_on}, {"server", status.server}, {"waiting", status.waiting}};
  for (const auto& [name, text] : {std::pair{"user", status.user}, {"problem", status.problem}}) {
    if (!text.empty()) {
      json[name] = text;
    }
  }
  return setup::fresh_json(json);
}

/// Finds the account of the caller, or of the person whom the owner names in the query.
Task<AccountId> find_listener(const ScrobbleContext& context, const home::AccessCaller& caller,
                              const http::Request& request) {
  const auto query = http::Query::parse(request.query);
  const auto person = query ? query->find("person") : std::optional<std::string>("");
  if (!person) {
    co_return caller.personal_account();
  }
  if (!caller.rights.is_owner()) {
    co_return Error{ErrorCode::not_allowed, "only the owner may name a person"};
  }
  const media::Library library(context.library, context.home);
  const auto persons = co_await library.manage({home::ListGrants{home::GrantKind::person}});
  co_await home::person_named(*person, persons.grants);
  co_return home::account_of_person(*person);
}

/// Without a `change`, the answer does not wait for those that others make.
Task<> answer_listener(const ScrobbleContext& context, const home::AccessCaller& caller,
                       const ScrobbleChange& change, const http::ExchangePtr& exchange) {
  const auto account = co_await find_listener(context, caller, exchange->request());
  if (!change) {
    exchange->respond(scrobble_response(context.scrobbler.status(account)));
    co_return {};
  }
  context.thread.answer(
      exchange, [&scrobbler = context.scrobbler, change, account, request = exchange->request()] {
        const auto done = change(account, request);
        return done ? scrobble_response(scrobbler.status(account)) : http::problem_of(done.error());
      });
  co_return {};
}

Result<std::string> sole_text(const http::Request& request, const char* name) {
  HEARTH_TRY_VALUE(body,
                   gateway::json_body(request, {{name, gateway::JsonMember::Type::text, true}}));
  return text_in(body, name);
}

}  // namespace

void add_scrobble_routes(http::Router& router, const ScrobbleContext& context,
                         const home::Grant& login) {
  auto& scrobbler = context.scrobbler;
  const auto add = [&](const char* method, const char* path, const ScrobbleChange& change) {
    router.add({method, path},
               [context, caller = home::AccessCaller::of(login), change](
                   const http::ExchangePtr& exchange, const http::PathValues& /*values*/) {
                 return answer_listener(context, caller, change, exchange);
               });
  };
  add("GET", "/api/v1/scrobbling", {});
  add("PUT", "/api/v1/scrobbling",
      [&scrobbler, stop = context.stop](const AccountId& account, const http::Request& request) {
        const auto token = sole_text(request, "token");
        return token ? scrobbler.give_token(account, token.value(), stop) : token.error();
      });
  add("DELETE", "/api/v1/scrobbling",
      [&scrobbler](const AccountId& account, const http::Request& /*request*/) {
        return scrobbler.remove_token(account);
      });
  add("PUT", "/api/v1/manage/scrobbling",
      [&scrobbler](const AccountId& /*account*/, const http::Request& request) {
        const auto server = sole_text(request, "server");
        return server ? scrobbler.name_server(server.value()) : server.error();
      });
}

}  // namespace hearth::outside
