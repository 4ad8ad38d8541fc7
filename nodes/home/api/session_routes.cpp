#include "nodes/home/api/session_routes.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/audience.hpp"
#include "nodes/home/api/digest_route.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

using SessionJson = nlohmann::ordered_json;

constexpr Millis grant_watch_period{1000};
/// Reverse proxies give a request 60 s by default.
constexpr Millis grant_watch_max{50'000};

/// Browsers send a cookie to every port of a host, so two homes of one host need two names.
std::string login_cookie_name(const http::Request& request, const NodeId& home) {
  const auto colon = request.host.rfind(':');
  const bool has_port = colon != std::string::npos && !request.host.ends_with(']');
  // Browsers take that prefix only with the attribute Secure, which needs HTTPS.
  const auto usual = (request.is_lan ? "hearth-lan" : "__Host-hearth") +
                     (has_port ? "-" + request.host.substr(colon + 1) : "");
  // A LAN address may pass to another home and back, so that home's cookie is left alone.
  const auto own = usual + "-" + short_digest(to_text(home));
  const auto held = cookies_named(request, usual);
  const bool is_taken = !held.empty() && home::question_for(home::GrantKind::login, held.front()) &&
                        !home::may_be_from(home, held.front());
  return request.is_lan && (is_taken || !cookies_named(request, own).empty()) ? own : usual;
}

/// An empty token deletes the cookie.
http::Response with_cookie(http::Response response, const http::Request& request,
                           const NodeId& home, const std::string& token) {
  const auto life = token.empty() ? Millis{0} : home::login_idle_max;
  response.fields.add("set-cookie",
                      fmt::format("{}={}; Path=/; Max-Age={}; {}HttpOnly; SameSite=Strict",
                                  login_cookie_name(request, home), token, life.count() / 1000,
                                  request.is_lan ? "" : "Secure; "));
  return response;
}

http::Response no_content() {
  return {.status = 204, .fields = {}, .body = {}};
}

Result<std::string> browser_name(const nlohmann::json& body) {
  auto name = trimmed_name(body.value("name", ""));
  name = name.empty() ? "Browser" : name;
  HEARTH_TRY(check_new_name(name));
  return name;
}

/// Returns nothing for a malformed credential.
Result<std::optional<home::AccessCommand>> sign_in_question(const http::Request& request) {
  HEARTH_TRY_VALUE(body, json_body(request, {{"invitation"}, {"request"}, {"name"}}));
  HEARTH_TRY_VALUE(name, browser_name(body));
  if (body.contains("invitation") == body.contains("request")) {
    return Error{ErrorCode::value_invalid, R"(the body needs either "invitation" or "request")"};
  }
  const bool is_invited = body.contains("invitation");
  const auto token =
      home::question_for(is_invited ? home::GrantKind::invitation : home::GrantKind::request,
                         body.value(is_invited ? "invitation" : "request", ""));
  std::optional<home::AccessCommand> question;
  if (token && is_invited) {
    question = home::RedeemInvitation{token->grant, token->secret, name};
  } else if (token) {
    question = home::CollectApproval{token->grant, token->secret};
  }
  return question;
}

Task<http::Response> sign_in(CredentialCheck& check, http::Exchange& exchange,
                             const DescribeLogin& describe) {
  const auto& request = exchange.request();
  const auto question = co_await sign_in_question(request);
  const auto checked = co_await check.ask(question, request).result();
  if (!checked && checked.error().code == ErrorCode::login_needed) {
    co_return http::problem(401, "login_needed",
                            "This code has been used or has expired. Get a new one on a "
                            "device that is signed in, or with `hearth login invite`.");
  }
  if (!checked && checked.error().code == ErrorCode::limit_reached) {
    co_return Error{ErrorCode::limit_reached,
                    "Too many browsers are signed in. Revoke a login first."};
  }
  const auto login = co_await checked;
  if (login.shown.grants.empty()) {
    co_return json_response(202, R"({"signedIn":false})");
  }
  exchange.mark_authenticated();
  co_return with_cookie(describe(login), request, login.home,
                        home::token_of(login.shown.grants.front()));
}

Task<http::Response> request_code(CredentialCheck& check, const http::Request& request) {
  const std::array members{JsonMember{"name"}};
  const auto body = co_await json_body(request, members);
  const auto name = co_await browser_name(body);
  const auto code = directory::draw_pairing_code();
  const home::RequestApproval command{code, name};
  const auto verified = co_await check.ask(command, request);
  const auto& made = verified.shown.grants.at(0);
  auto response = ok({{"code", code},
                      {"request", home::token_of(made)},
                      {"expiresAt", time_text(made.expires_at_ms)}});
  response.status = 201;
  co_return response;
}

/// A browser erases what it has kept only on this word. It may have lost its cookie by now, so it
/// names the login, whose id nobody can guess.
Task<http::Response> tell_revocation(CredentialCheck& check, const http::Request& request) {
  const auto body = json_body(request, {JsonMember{"login"}});
  const auto login = body ? home::GrantId::parse(body.value().value("login", "")) : std::nullopt;
  if (!login) {
    co_return Error{ErrorCode::value_invalid, R"(the body needs the id of a "login")"};
  }
  const auto held = co_await check.ask(home::CheckGrant{*login}, request).result();
  if (!held && held.error().code != ErrorCode::login_needed &&
      held.error().code != ErrorCode::too_many_attempts) {
    co_return held.error();
  }
  co_return ok({{"revoked", !held && home::is_revocation(held.error())}});
}

Task<http::Response> sign_out(media::Library library, home::GrantId login,
                              const http::Request& request) {
  co_await library.manage({home::RevokeGrant{home::GrantKind::login, login}});
  co_return with_cookie(no_content(), request, library.home(), "");
}

std::string scope_of(const std::string& person, const std::vector<home::Grant>& persons) {
  const auto found = std::ranges::find(persons, person, &home::Grant::name);
  if (found == persons.end()) {
    return {};
  }
  std::string text;
  for (const auto& ids : {found->folders, found->lost}) {
    for (const auto& id : ids) {
      text += to_text(id);
    }
  }
  return short_digest(text);
}

}  // namespace

http::Response login_session(const http::Router& router, const NodeId& home,
                             const home::Grant& login, const RemotePlay* remote_play) {
  const auto rights = home::rights_of(login);
  const auto account = login.person.empty() ? login.account : home::account_of_person(login.person);
  SessionJson shown{{"id", to_text(login.id)},
                    {"name", login.name},
                    {"user", short_digest(to_text(home) + to_text(account))}};
  if (rights.kind == home::UserKind::person) {
    shown["person"] = login.person;
  }
  auto can = abilities_of(router, rights);
  // Every login may list renderers, to find its screens. This flag is about those of the LAN.
  if (remote_play != nullptr && !remote_play->may_use_lan(login)) {
    can["renderers"] = false;
  }
  return ok({{"signedIn", true},
             {"kind", audience_name(rights.kind)},
             {"role", "home"},
             {"login", std::move(shown)},
             {"can", std::move(can)}});
}

void add_local_session_routes(http::Router& router, const Access& access, bool is_home) {
  router.add({"GET", session_path},
             [&router, is_home](const auto& exchange, const auto& /*values*/) {
               const auto rights = home::rights_of(home::local_token());
               exchange->respond(ok({{"signedIn", true},
                                     {"kind", audience_name(rights.kind)},
                                     {"role", is_home ? "home" : "gateway"},
                                     {"can", abilities_of(router, rights)}}));
             });
  router.add({"DELETE", session_path}, [&access](const auto& exchange, const auto& /*values*/) {
    auto response = no_content();
    response.fields.add("set-cookie", access.delete_cookie());
    exchange->respond(std::move(response));
  });
}

void add_login_session_routes(http::Router& router, const ApiContext& context, const NodeId& home,
                              const home::Grant& login) {
  // Each start of the app renews the cookie, which would otherwise expire while it is in use.
  router.add({"GET", session_path}, [&router, context, home, login](const auto& exchange,
                                                                    const auto& /*values*/) {
    const auto& request = exchange->request();
    exchange->respond(with_cookie(login_session(router, home, login, context.remote_play), request,
                                  home, login_cookie(request, home).value_or("")));
  });
  router.add({"DELETE", session_path},
             [context, home, id = login.id](const auto& exchange, const auto& /*values*/) {
               return sign_out({context.library, home}, id, exchange->request());
             });
}

void add_sign_in_routes(http::Router& router, CredentialCheck& check,
                        const DescribeLogin& describe) {
  router.add({"POST", session_path},
             [&check, describe](const auto& exchange, const auto& /*values*/) {
               return sign_in(check, *exchange, describe);
             });
  router.add({"POST", "/api/v1/session/requests"},
             [&check](const auto& exchange, const auto& /*values*/) {
               return request_code(check, exchange->request());
             });
  router.add({"POST", "/api/v1/session/revocation"},
             [&check](const auto& exchange, const auto& /*values*/) {
               return tell_revocation(check, exchange->request());
             });
}

std::optional<http::Query> waiting_query(const http::Request& request, const std::string& path) {
  auto query = request.path == path ? http::Query::parse(request.query) : std::nullopt;
  return request.method == "GET" && query && query->find("wait") == "1" ? query : std::nullopt;
}

Task<http::Response> watch_grant(http::EventLoop& loop, media::Library library, home::Grant grant,
                                 std::optional<std::string> scope) {
  const auto deadline = http::EventLoop::now() + grant_watch_max;
  const auto known = scope.value_or("");
  auto current = known;
  bool has_ended = false;
  while (!has_ended && current == known && http::EventLoop::now() < deadline) {
    co_await Task<>::after(loop, grant_watch_period);
    const auto held = co_await library.manage({home::CheckGrant{grant.id}}).result();
    const auto code = held ? ErrorCode::none : held.error().code;
    has_ended = code == ErrorCode::login_needed || code == ErrorCode::item_gone;
    if (held && scope && !grant.person.empty()) {
      const auto persons =
          co_await library.manage({home::ListGrants{home::GrantKind::person}}).result();
      current = persons ? scope_of(grant.person, persons.value().grants) : known;
    }
  }
  SessionJson json{{"signedIn", !has_ended}};
  if (!current.empty() && is_utf8(current)) {
    json["scope"] = current;
  }
  co_return ok(json);
}

std::optional<std::string> login_cookie(const http::Request& request, const NodeId& home) {
  const auto values = cookies_named(request, login_cookie_name(request, home));
  return values.empty() ? std::nullopt : std::optional(values.front());
}

http::Response signed_out_response(const http::Request& request, const NodeId& home,
                                   const Error& why) {
  const bool is_wrong =
      why.code == ErrorCode::login_needed || why.code == ErrorCode::too_many_attempts;
  if (is_wrong && request.path == session_path) {
    auto response = request.method == "DELETE" ? no_content() : ok({{"signedIn", false}});
    return login_cookie(request, home) ? with_cookie(std::move(response), request, home, "")
                                       : response;
  }
  return why.code == ErrorCode::login_needed
             ? http::problem(401, "login_needed", "This browser is not signed in, or no longer.")
             : http::problem_of(why);
}

}  // namespace hearth::gateway
