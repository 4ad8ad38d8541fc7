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
#include "nodes/home/api/library_arguments.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

using SessionJson = nlohmann::ordered_json;

constexpr const char* session_path = "/api/v1/session";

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
  const auto checked = check_new_name(name);
  return checked ? Result<std::string>(std::move(name)) : checked.error();
}

void finish_sign_in(const http::ExchangePtr& exchange, const Result<Verified>& verified,
                    const DescribeLogin& describe) {
  if (!verified && verified.error().code == ErrorCode::login_needed) {
    exchange->respond(http::problem(401, "login_needed",
                                    "This code has been used or has expired. Get a new one on a "
                                    "device that is signed in, or with `hearth login invite`."));
  } else if (!verified && verified.error().code == ErrorCode::limit_reached) {
    exchange->respond(http::problem_of(
        {ErrorCode::limit_reached, "Too many browsers are signed in. Revoke a login first."}));
  } else if (!verified) {
    exchange->respond(http::problem_of(verified.error()));
  } else if (const auto& grants = verified.value().shown.grants; grants.empty()) {
    exchange->respond(json_response(202, R"({"signedIn":false})"));
  } else {
    exchange->mark_authenticated();
    exchange->respond(with_cookie(describe(verified.value()), exchange->request(),
                                  verified.value().home, home::token_of(grants.front())));
  }
}

Result<void> sign_in(CredentialCheck& check, const http::ExchangePtr& exchange,
                     const DescribeLogin& describe) {
  HEARTH_TRY_VALUE(body, json_body(exchange->request(), {{"invitation"}, {"request"}, {"name"}}));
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
  check.ask(std::move(question), exchange->request(),
            [exchange, describe](const Result<Verified>& verified) {
              finish_sign_in(exchange, verified, describe);
            });
  return {};
}

Result<void> request_code(CredentialCheck& check, const http::ExchangePtr& exchange) {
  HEARTH_TRY_VALUE(body, json_body(exchange->request(), {JsonMember{"name"}}));
  HEARTH_TRY_VALUE(name, browser_name(body));
  const auto code = directory::draw_pairing_code();
  const auto answer = [exchange, code](const Result<Verified>& verified) {
    if (!verified) {
      exchange->respond(http::problem_of(verified.error()));
      return;
    }
    const auto& request = verified.value().shown.grants.at(0);
    auto response = ok({{"code", code},
                        {"request", home::token_of(request)},
                        {"expiresAt", time_text(request.expires_at_ms)}});
    response.status = 201;
    exchange->respond(std::move(response));
  };
  check.ask(home::RequestApproval{code, name}, exchange->request(), answer);
  return {};
}

/// A browser erases what it has kept only on this word. It may have lost its cookie by now, so it
/// names the login, whose id nobody can guess.
void tell_revocation(CredentialCheck& check, const http::ExchangePtr& exchange) {
  const auto body = json_body(exchange->request(), {JsonMember{"login"}});
  const auto login = body ? home::GrantId::parse(body.value().value("login", "")) : std::nullopt;
  if (!login) {
    exchange->respond(
        http::problem_of({ErrorCode::value_invalid, R"(the body needs the id of a "login")"}));
    return;
  }
  check.ask(home::CheckGrant{*login}, exchange->request(),
            [exchange](const Result<Verified>& held) {
              if (held || held.error().code == ErrorCode::login_needed ||
                  held.error().code == ErrorCode::too_many_attempts) {
                exchange->respond(ok({{"revoked", !held && home::is_revocation(held.error())}}));
              } else {
                exchange->respond(http::problem_of(held.error()));
              }
            });
}

/// GrantWatch is a long poll that ends as soon as its login or link does, or its person's folders
/// change. Its timer or its question keeps it alive.
struct GrantWatch {
  static constexpr Millis check_period{1000};
  /// Reverse proxies give a request 60 s by default.
  static constexpr Millis wait_max{50'000};

  http::EventLoop& loop;
  media::MediaSource& library;
  NodeId home;
  home::GrantId grant;
  std::string person = {};  ///< Empty: no folders are watched.
  std::string scope = {};   ///< The digest of the person's folders that the browser knows.
  std::function<void(bool has_ended, const std::string& scope)> end = {};
  Instant deadline = http::EventLoop::now() + wait_max;
  std::shared_ptr<void> timer = {};
};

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

void check_grant_later(const std::shared_ptr<GrantWatch>& watch) {
  const auto conclude = [watch](bool has_ended, const std::string& scope) {
    if (has_ended || scope != watch->scope || http::EventLoop::now() >= watch->deadline) {
      watch->end(has_ended, scope);
    } else {
      check_grant_later(watch);
    }
  };
  const auto compare_folders = [watch, conclude](const Result<home::AccessShown>& persons) {
    conclude(false, persons ? scope_of(watch->person, persons.value().grants) : watch->scope);
  };
  const auto answer = [watch, conclude, compare_folders](const Result<home::AccessShown>& held) {
    if (held && !watch->person.empty()) {
      watch->library.manage(watch->home, {home::ListGrants{home::GrantKind::person}},
                            compare_folders);
      return;
    }
    const auto code = held ? ErrorCode::none : held.error().code;
    conclude(code == ErrorCode::login_needed || code == ErrorCode::item_gone, watch->scope);
  };
  watch->timer = watch->loop.after(GrantWatch::check_period, [watch, answer] {
    const auto running = std::move(watch->timer);
    watch->library.manage(watch->home, {home::CheckGrant{watch->grant}}, answer);
  });
}

void begin_watch(GrantWatch wanted, const http::ExchangePtr& exchange) {
  const auto watch = std::make_shared<GrantWatch>(std::move(wanted));
  exchange->on_client_gone([weak = std::weak_ptr(watch)] {
    if (const auto abandoned = weak.lock()) {
      abandoned->deadline = {};
      abandoned->timer.reset();
    }
  });
  check_grant_later(watch);
}

/// The query of a GET of `path` that asks to wait.
std::optional<http::Query> waiting_query(const http::Request& request, const std::string& path) {
  auto query = request.path == path ? http::Query::parse(request.query) : std::nullopt;
  return request.method == "GET" && query && query->find("wait") == "1" ? query : std::nullopt;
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
  router.add({"DELETE", session_path}, [context, home, id = login.id](const auto& exchange,
                                                                      const auto& /*values*/) {
    context.library.manage(
        home, {home::RevokeGrant{home::GrantKind::login, id}},
        [exchange, home](const Result<home::AccessShown>& revoked) {
          exchange->respond(revoked ? with_cookie(no_content(), exchange->request(), home, "")
                                    : http::problem_of(revoked.error()));
        });
  });
}

void add_sign_in_routes(http::Router& router, CredentialCheck& check,
                        const DescribeLogin& describe) {
  router.add({"POST", session_path},
             answering_errors([&check, describe](const auto& exchange, const auto& /*values*/) {
               return sign_in(check, exchange, describe);
             }));
  router.add({"POST", "/api/v1/session/requests"},
             answering_errors([&check](const auto& exchange, const auto& /*values*/) {
               return request_code(check, exchange);
             }));
  router.add(
      {"POST", "/api/v1/session/revocation"},
      [&check](const auto& exchange, const auto& /*values*/) { tell_revocation(check, exchange); });
}

bool watch_login(http::EventLoop& loop, media::MediaSource& library, const Verified& login,
                 const http::ExchangePtr& exchange) {
  const auto query = waiting_query(exchange->request(), session_path);
  if (!query) {
    return false;
  }
  const auto& grant = login.shown.grants.at(0);
  const auto scope = query->find("scope");
  const auto end = [exchange](bool has_ended, const std::string& now) {
    SessionJson json{{"signedIn", !has_ended}};
    if (!now.empty() && is_utf8(now)) {
      json["scope"] = now;
    }
    exchange->respond(ok(json));
  };
  begin_watch(
      {loop, library, login.home, grant.id, scope ? grant.person : "", scope.value_or(""), end},
      exchange);
  return true;
}

bool watch_link(http::EventLoop& loop, media::MediaSource& library, const Verified& link,
                const http::ExchangePtr& exchange, const std::function<void()>& then) {
  const auto& request = exchange->request();
  if (link.shown.grants.empty() || !waiting_query(request, request.path)) {
    return false;
  }
  exchange->mark_authenticated();
  begin_watch({loop, library, link.home, link.shown.grants.front().id, "", "",
               [then](bool /*has_ended*/, const std::string& /*scope*/) { then(); }},
              exchange);
  return true;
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
