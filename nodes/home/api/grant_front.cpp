#include "nodes/home/api/grant_front.hpp"

#include "actors/access/credentials.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/password.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/home/api/audience.hpp"
#include "nodes/home/api/page_routes.hpp"
#include "nodes/home/api/receiver_urls.hpp"
#include "nodes/home/api/session_routes.hpp"
#include "nodes/home/subsonic/service.hpp"

#include <optional>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr std::size_t cached_apis_max = 256;

/// Returns the segment of `path` that follows `prefix`.
std::optional<std::string> segment_after(std::string_view prefix, std::string_view path) {
  if (!path.starts_with(prefix)) {
    return std::nullopt;
  }
  path.remove_prefix(prefix.size());
  return std::string(path.substr(0, path.find('/')));
}

bool is_media_path(std::string_view path) {
  return path.starts_with("/media/") || path.starts_with("/art/");
}

/// In a media URL, only the length tells a link's token from other capabilities.
std::optional<std::string> link_token_in(std::string_view path) {
  for (const auto* prefix : {"/media/", "/art/"}) {
    auto token = segment_after(prefix, path);
    if (token && home::question_for(home::GrantKind::link, *token)) {
      return token;
    }
  }
  auto token = segment_after("/s/", path);
  return token ? token : segment_after("/api/v1/shared/", path);
}

http::Response link_problem(const Error& why) {
  return why.code == ErrorCode::login_needed
             ? http::problem(404, "not_found", "This link is incomplete, or has been revoked.")
             : http::problem_of(why);
}

/// Homes under one domain are the same site, so SameSite does not keep their pages apart. A page
/// cannot add a header to a request for another origin, because the home sends no CORS headers.
std::optional<http::Response> refusal_of_other_pages(const http::Request& request) {
  const auto site = request.fields.find("sec-fetch-site").value_or("none");
  const auto origin = request.fields.find("origin");
  if ((site != "none" && site != "same-origin") ||
      (origin && ascii_lower(*origin) != ascii_lower(origin_of(request)))) {
    return http::problem(403, "origin_foreign", "Another site's page cannot use this home.");
  }
  if (request.method != "GET" && request.method != "HEAD" && !request.fields.find("hearth-page")) {
    return http::problem(403, "header_missing", "Send the header Hearth-Page: 1.");
  }
  return std::nullopt;
}

/// Returns nothing for credentials that no home would take.
std::optional<home::VerifyPassword> app_question(const subsonic::Credentials& given) {
  home::VerifyPassword question{
      .user = ascii_lower(given.user),
      .secret = std::string(http::trimmed(given.password + given.token + given.api_key)),
      .salt = given.token.empty() ? "" : given.salt};
  for (const auto* text : {&question.user, &question.secret, &question.salt}) {
    if (text->size() > limits::password_bytes_max || !is_utf8(*text) ||
        text->find('\0') != std::string::npos) {
      return std::nullopt;
    }
  }
  return question;
}

subsonic::Authenticator app_authenticator(http::EventLoop& loop, media::MediaSource& source,
                                          CredentialCheck& check) {
  return [&loop, &source, &check](const subsonic::Credentials& given,
                                  media::Reply<subsonic::Caller> reply) {
    const auto answer = [&loop, &source,
                         done = std::move(reply)](const Result<Verified>& verified) {
      if (!verified && verified.error().code != ErrorCode::login_needed) {
        done(verified.error());
      } else if (!verified || verified.value().shown.grants.empty()) {
        done(Error{ErrorCode::login_failed, "wrong user or app password"});
      } else {
        const auto& id = verified.value().home;
        const auto& grant = verified.value().shown.grants.front();
        done(subsonic::Caller{id, std::make_shared<media::GrantSource>(loop, source, id, grant),
                              home::user_of(grant.id), home::rights_of(grant).is_owner()});
      }
    };
    http::Request sender;
    sender.peer = given.peer;
    sender.is_lan = given.is_lan;
    check.ask(app_question(given), sender).then(answer);
  };
}

}  // namespace

GrantFront::GrantFront(http::EventLoop& loop, ApiContext context, bool is_home, const NodeId& home)
    : loop_(loop),
      context_(std::move(context)),
      home_(home),
      check_(loop, context_.library, is_home),
      subsonic_(subsonic::make_handler(loop, app_authenticator(loop, context_.library, check_),
                                       cli::version)),
      open_routes_(audience_guard({})) {
  add_app_routes(open_routes_);
  // The app asks this while another of its requests is slow. Strangers on the internet get nothing.
  open_routes_.add({"GET", "/healthz"}, [](const http::ExchangePtr& exchange,
                                           const http::PathValues& /*values*/) {
    exchange->respond(exchange->request().is_lan ? json_response(200, R"({"status":"ok"})")
                                                 : http::problem_of({ErrorCode::not_found, ""}));
  });
  add_sign_in_routes(open_routes_, check_, [this](const Verified& login) {
    return api_for(login, to_text(login.shown.grants.at(0).id)).session();
  });
}

bool GrantFront::handle_link_or_app(const http::ExchangePtr& exchange) {
  const auto& path = exchange->request().path;
  if (subsonic::is_subsonic_path(path)) {
    subsonic_(exchange);
    return true;
  }
  if (context_.remote_play != nullptr && context_.remote_play->handle_screen(exchange)) {
    return true;
  }
  const auto token = link_token_in(path);
  if (token) {
    http::serve(exchange, open_link(*token, exchange));
  }
  return token.has_value();
}

void GrantFront::handle_public(const http::ExchangePtr& exchange) {
  if (handle_link_or_app(exchange)) {
    return;
  }
  const auto& request = exchange->request();
  const bool needs_login = request.path.starts_with("/api/") || is_media_path(request.path);
  const bool signs_in = request.method == "POST" && request.path.starts_with("/api/v1/session");
  if (request.path.starts_with(receiver_path)) {
    serve_receiver(loop_, context_, exchange);
  } else if (auto refusal = needs_login ? refusal_of_other_pages(request) : std::nullopt) {
    exchange->respond(std::move(*refusal));
  } else if (needs_login && !signs_in) {
    http::serve(exchange, open_login(exchange));
  } else {
    open_routes_.handle(exchange);
  }
}

Task<> GrantFront::open_link(std::string token, http::ExchangePtr exchange) {
  const auto& request = exchange->request();
  const auto question = home::question_for(home::GrantKind::link, token);
  auto link = co_await check_.ask(question, request).result();
  if (link && !link.value().shown.grants.empty() &&
      waiting_query(request, "/api/v1/shared/" + token)) {
    exchange->mark_authenticated();
    const media::Library library(context_.library, link.value().home);
    co_await watch_grant(loop_, library, link.value().shown.grants.front());
    link = co_await check_.ask(question, request).result();
  }
  if (request.path.starts_with("/s/") && (request.method == "GET" || request.method == "HEAD")) {
    if (link) {
      exchange->mark_authenticated();
    }
    auto page = app_page(request, link ? 200 : link_problem(link.error()).status);
    page.fields.set("x-robots-tag", "noindex");
    exchange->respond(std::move(page));
  } else if (!link) {
    exchange->respond(link_problem(link.error()));
  } else if (link.value().shown.grants.empty()) {
    co_return Error{ErrorCode::message_malformed, ""};
  } else {
    exchange->mark_authenticated();
    api_for(link.value(), token).handle(exchange);
  }
  co_return {};
}

Task<> GrantFront::open_login(http::ExchangePtr exchange) {
  const auto& request = exchange->request();
  Result<Verified> login = Error{ErrorCode::login_needed, ""};
  if (const auto token = login_cookie(request, home_)) {
    const auto question = home::question_for(home::GrantKind::login, *token);
    login = co_await check_.ask(question, request).result();
  }
  if (!login) {
    exchange->respond(signed_out_response(request, home_, login.error()));
    co_return {};
  }
  exchange->mark_authenticated();
  const auto& grant = login.value().shown.grants.at(0);
  if (const auto query = waiting_query(request, session_path)) {
    const media::Library library(context_.library, login.value().home);
    exchange->respond(co_await watch_grant(loop_, library, grant, query->find("scope")));
  } else {
    // The URLs hold only the login's id. They are useless without the cookie, and never change.
    api_for(login.value(), to_text(grant.id)).handle(exchange);
  }
  co_return {};
}

GrantApi& GrantFront::api_for(const Verified& verified, const std::string& capability) {
  if (apis_.size() >= cached_apis_max) {
    apis_.clear();
  }
  // A link gets another item when its file is upgraded.
  auto& api = apis_[{verified.home, capability + to_text(verified.shown.grants.front().item)}];
  if (!api) {
    api = std::make_shared<GrantApi>(loop_, context_, verified.home, verified.shown.grants.front(),
                                     capability);
  }
  return *api;
}

}  // namespace hearth::gateway
