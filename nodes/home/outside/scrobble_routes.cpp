#include "nodes/home/outside/scrobble_routes.hpp"

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/media/media_source.hpp"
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
void find_listener(const ScrobbleContext& context, const home::AccessCaller& caller,
                   const http::Request& request, const media::Reply<AccountId>& reply) {
  const auto query = http::Query::parse(request.query);
  const auto person = query ? query->find("person") : std::optional<std::string>("");
  if (!person) {
    reply(caller.personal_account());
    return;
  }
  if (!caller.rights.is_owner()) {
    reply(Error{ErrorCode::not_allowed, "only the owner may name a person"});
    return;
  }
  const auto find = [reply, name = *person](const Result<home::AccessShown>& shown) {
    if (!shown) {
      reply(shown.error());
    } else if (const auto known = home::person_named(name, shown.value().grants)) {
      reply(home::account_of_person(name));
    } else {
      reply(known.error());
    }
  };
  context.library.manage(context.home, {home::ListGrants{home::GrantKind::person}}, find);
}

void answer_change(const ScrobbleContext& context, const http::ExchangePtr& exchange,
                   const ScrobbleChange& change, const AccountId& account) {
  context.thread.answer(
      exchange, [&scrobbler = context.scrobbler, change, account, request = exchange->request()] {
        const auto done = change(account, request);
        return done ? scrobble_response(scrobbler.status(account)) : http::problem_of(done.error());
      });
}

/// Without a `change`, the answer does not wait for those that others make.
http::RouteHandler scrobble_handler(const ScrobbleContext& context,
                                    const home::AccessCaller& caller,
                                    const ScrobbleChange& change) {
  return [context, caller, change](const http::ExchangePtr& exchange, const auto& /*values*/) {
    const auto answer = [context, change, exchange](const Result<AccountId>& account) {
      if (!account) {
        exchange->respond(http::problem_of(account.error()));
      } else if (!change) {
        exchange->respond(scrobble_response(context.scrobbler.status(account.value())));
      } else {
        answer_change(context, exchange, change, account.value());
      }
    };
    find_listener(context, caller, exchange->request(), answer);
  };
}

Result<std::string> sole_text(const http::Request& request, const char* name) {
  const auto body = gateway::json_body(request, {{name, gateway::JsonMember::Type::text, true}});
  return body ? Result<std::string>(text_in(body.value(), name)) : body.error();
}

}  // namespace

void add_scrobble_routes(http::Router& router, const ScrobbleContext& context,
                         const home::Grant& login) {
  auto& scrobbler = context.scrobbler;
  const auto add = [&](const char* method, const char* path, const ScrobbleChange& change) {
    router.add({method, path}, scrobble_handler(context, home::AccessCaller::of(login), change));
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
