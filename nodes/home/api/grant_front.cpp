#include "nodes/home/api/grant_front.hpp"

#include "actors/access/credentials.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/password.hpp"
#include "nodes/common/http/problem.hpp"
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
    check.ask(app_question(given), sender, answer);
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
    open_link(*token, exchange);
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
    open_login(exchange);
  } else {
    open_routes_.handle(exchange);
  }
}

void GrantFront::open_link(const std::string& token, const http::ExchangePtr& exchange,
                           bool has_waited) {
  const auto answer = [this, token, exchange, has_waited](const Result<Verified>& verified) {
    const auto& request = exchange->request();
    if (request.path.starts_with("/s/") && (request.method == "GET" || request.method == "HEAD")) {
      if (verified) {
        exchange->mark_authenticated();
      }
      auto page = app_page(request, verified ? 200 : link_problem(verified.error()).status);
      page.fields.set("x-robots-tag", "noindex");
      exchange->respond(std::move(page));
    } else if (!verified) {
      exchange->respond(link_problem(verified.error()));
    } else if (has_waited || exchange->request().path != "/api/v1/shared/" + token ||
               !watch_link(loop_, context_.library, verified.value(), exchange,
                           [this, token, exchange] { open_link(token, exchange, true); })) {
      serve(verified.value(), token, exchange);
    }
  };
  check_.ask(home::question_for(home::GrantKind::link, token), exchange->request(), answer);
}

void GrantFront::open_login(const http::ExchangePtr& exchange) {
  const auto token = login_cookie(exchange->request(), home_);
  if (!token) {
    exchange->respond(
        signed_out_response(exchange->request(), home_, {ErrorCode::login_needed, ""}));
    return;
  }
  // The URLs hold only the login's id. They are useless without the cookie, and never change.
  const auto answer = [this, exchange](const Result<Verified>& verified) {
    if (verified) {
      serve(verified.value(), to_text(verified.value().shown.grants.at(0).id), exchange);
    } else {
      exchange->respond(signed_out_response(exchange->request(), home_, verified.error()));
    }
  };
  check_.ask(home::question_for(home::GrantKind::login, *token), exchange->request(), answer);
}

void GrantFront::serve(const Verified& verified, const std::string& capability,
                       const http::ExchangePtr& exchange) {
  if (verified.shown.grants.empty()) {
    exchange->respond(http::problem_of({ErrorCode::message_malformed, ""}));
    return;
  }
  exchange->mark_authenticated();
  if (!watch_login(loop_, context_.library, verified, exchange)) {
    api_for(verified, capability).handle(exchange);
  }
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
