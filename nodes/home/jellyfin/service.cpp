#include "nodes/home/jellyfin/service.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/public_site.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"

#include <algorithm>
#include <set>

namespace hearth::jellyfin {
namespace {

using CallPtr = std::shared_ptr<Call>;
using AppPtr = std::shared_ptr<App>;
using Apps = std::vector<AppPtr>;

/// Both tables are caches, which start anew when they are full.
constexpr std::size_t cached_max = 1024;
/// Each costs a wrong id one question to the library. Few houses have more TVs on at once.
constexpr std::size_t apps_per_address_max = 4;
constexpr std::size_t logged_routes_max = 100;

bool is_id(std::string segment) {
  std::erase(segment, '-');
  return ItemId::parse(segment).has_value();
}

/// The method and the path's segments, in lower case. Older apps put "Users/ID/" before routes
/// that stand alone today, some of them with "User" before their name.
Words route_words(const http::Request& request) {
  auto words = split_at_any(ascii_lower(request.path), "/");
  if (words.size() > 2 && words[0] == "users") {
    words.erase(words.begin(), words.begin() + 2);
    const bool stays =
        words[0] == "playingitems" || (words[0] == "items" && words.back() != "resume");
    words[0].insert(0, stays ? "" : "user");
  }
  words.insert(words.begin(), request.method == "HEAD" ? "get" : ascii_lower(request.method));
  return words;
}

bool fits_segment(const std::string& pattern, const std::string& segment) {
  const auto brace = pattern.find('{');
  if (brace == std::string::npos) {
    return pattern == segment;
  }
  return pattern == "{id}" ? is_id(segment) : segment.starts_with(pattern.substr(0, brace));
}

/// A route for the log, without anything that may be an id or a name.
std::string route_shape(const Words& words) {
  constexpr std::size_t words_max = 8;
  constexpr std::size_t letters_max = 24;
  static const Words named{"artists", "genres", "musicgenres", "persons", "studios"};
  std::string shape;
  for (std::size_t at = 0; at < std::min(words.size(), words_max); ++at) {
    const auto& word = words[at];
    const bool is_keyword =
        word.size() <= letters_max &&
        word.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string::npos &&
        (at == 0 || !has_word(named, words[at - 1]));
    shape.append(at == 0 ? "" : "/").append(is_keyword ? word : "*").append(at == 0 ? " " : "");
  }
  return shape;
}

/// The routes with their patterns, by their first segment.
using RouteTable = std::map<std::string, std::vector<std::pair<Words, Route>>>;

const RouteTable& route_table() {
  static const auto table = [] {
    RouteTable all;
    for (const auto& routes : {media_routes(), library_routes(), progress_routes(),
                               playlist_routes(), settings_routes(), system_routes()}) {
      for (const auto& route : routes) {
        const auto pattern = split_at_any(ascii_lower(route.pattern), " /");
        all[pattern.at(1)].emplace_back(pattern, route);
      }
    }
    return all;
  }();
  return table;
}

/// Samsung's app is a page in a file. No answer allows credentials, which would be cookies.
void allow_local_page(const http::Request& request, http::Response& response) {
  response.fields.add("vary", "Origin");
  if (request.fields.find("origin") != http::local_page_origin) {
    return;
  }
  response.fields.set("access-control-allow-origin", std::string(http::local_page_origin));
  if (request.method == "OPTIONS") {
    response.fields.set("access-control-allow-methods", "GET, HEAD, POST, DELETE");
    response.fields.set("access-control-allow-headers",
                        "Authorization, Cache-Control, Content-Type, Range, "
                        "X-Emby-Authorization, X-Emby-Token, X-MediaBrowser-Token");
    response.fields.set("access-control-allow-private-network", "true");
    response.fields.set("access-control-max-age", "7200");
  }
}

/// Whether `app` was given this id. If so, its item becomes that of the call.
Task<bool> open_item(Call& call, App& app, const ItemId& sealed_id) {
  if (app.grant.is_lan_only && !call.exchange->request().is_lan) {
    co_return false;
  }
  const auto id = app.opened(sealed_id);
  auto item = co_await media::Library(app.source, call.server.home).show(id).result();
  // A former id must not open its heir, for which it was never given.
  if (item && item.value().id == id) {
    call.item = std::move(item.value());
    co_return true;
  }
  // Apps ask for the picture of every actor, which is no wrong guess.
  if (is_only_named(id)) {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return false;
}

Task<> run_route(const Route& route, CallPtr call) {
  call->finish(co_await route.run(*call).result());
  co_return {};
}

/// Service finds the route of a request, and checks what that route needs. Destroy it after the
/// loop has stopped.
class Service {
 public:
  Service(http::EventLoop& loop, media::MediaSource& library, const seal::Identity& home,
          http::ServerObserver observer, Options options)
      : server_{loop, library, home.id, home::CredentialKey(home), std::move(options)},
        observer_(std::move(observer)) {}

  bool handle(const http::ExchangePtr& asked) {
    const auto& request = asked->request();
    const auto words = route_words(request);
    if (!is_api_request(request)) {
      const auto header = request.fields.find("authorization").value_or("");
      if (words.size() == 1 || read_authorization(header).empty()) {
        return false;
      }
      refuse_unknown(*asked, words);
      return true;
    }
    const auto exchange =
        std::make_shared<gateway::AmendedExchange>(asked, nullptr, allow_local_page);
    if (request.method == "OPTIONS" && request.fields.find("origin") == http::local_page_origin) {
      exchange->respond({204, {}, ""});
      return true;
    }
    for (const auto& [pattern, route] : route_table().at(words[1])) {
      if (std::ranges::equal(pattern, words, fits_segment)) {
        run(route, call_for(exchange, pattern, words)).detach();
        return true;
      }
    }
    refuse_unknown(*exchange, words);
    return true;
  }

 private:
  CallPtr call_for(const http::ExchangePtr& exchange, const Words& pattern, const Words& words) {
    auto call = std::make_shared<Call>(server_, exchange);
    for (std::size_t at = 0; at < pattern.size(); ++at) {
      if (const auto brace = pattern[at].find('{'); brace != std::string::npos) {
        call->in.set(pattern[at].substr(brace + 1, pattern[at].size() - brace - 2),
                     words[at].substr(brace));
      }
    }
    return call;
  }

  /// A client that leaves cancels only the route, so that each of its wrong guesses is counted.
  Task<> run(const Route& route, CallPtr call) {
    if (const auto admitted = co_await admit(route.needs, *call).result(); admitted) {
      http::serve(call->exchange, run_route(route, call));
    } else {
      call->finish(admitted.error());
    }
    co_return {};
  }

  Task<> admit(Needs needs, Call& call) {
    if (needs == Needs::nothing) {
      co_return {};
    }
    auto finding = needs == Needs::token ? app_of_token(call) : app_of_item(call);
    call.app = co_await std::move(finding);
    remember(call.exchange->request().peer, call.app);
    call.exchange->mark_authenticated();
    co_return call.check_parameters();
  }

  Task<AppPtr> app_of_token(Call& call) {
    const auto& token = call.in.client("token");
    if (token.empty()) {
      co_return Error{ErrorCode::login_needed, ""};
    }
    co_return app_for(
        co_await call.verify(home::question_for(home::GrantKind::app_password, token)));
  }

  /// Tries the keys of the apps at this address, the latest first, and then has the home try all.
  Task<AppPtr> app_of_item(Call& call) {
    // A 401 for a stale poster would sign the app out.
    const Error unknown{ErrorCode::item_unknown, ""};
    // A version's id is a capability by itself, so the film's id beside it does not matter.
    const auto ids =
        call.sealed_ids(call.in.text("mediaSourceId").empty() ? "id" : "mediaSourceId");
    if (ids.empty()) {
      co_return call.in.error().value_or(unknown);
    }
    const auto recent = recent_.find(call.exchange->request().peer);
    for (auto apps = recent == recent_.end() ? Apps() : recent->second; !apps.empty();
         apps.pop_back()) {
      if (co_await open_item(call, *apps.back(), ids.front())) {
        co_return apps.back();
      }
    }
    const auto verified = co_await call.verify(home::VerifyItemId{ids.front()}).result();
    if (!verified) {
      co_return verified.error().code == ErrorCode::login_needed ? unknown : verified.error();
    }
    const auto app = app_for(verified.value());
    if (co_await open_item(call, *app, ids.front())) {
      co_return app;
    }
    co_return unknown;
  }

  AppPtr app_for(const gateway::Verified& verified) {
    const auto& grant = verified.shown.grants.at(0);
    if (apps_.size() >= cached_max) {
      apps_.clear();
    }
    auto& app = apps_[grant.id];
    if (!app || app->grant.created_at_ms != grant.created_at_ms) {
      app = std::make_shared<App>(server_, grant);
    }
    return app;
  }

  void remember(const std::string& peer, const AppPtr& app) {
    if (recent_.size() >= cached_max) {
      recent_.clear();
    }
    auto& apps = recent_[peer];
    std::erase_if(apps, [&app](const auto& each) { return each->grant.id == app->grant.id; });
    if (apps.size() == apps_per_address_max) {
      apps.erase(apps.begin());
    }
    apps.push_back(app);
  }

  /// Only the addresses of signed-in apps are logged, so that scanners do not use up the lines.
  void refuse_unknown(http::Exchange& exchange, const Words& words) {
    observer_.refused("jellyfin_route_unknown");
    if (const auto shape = route_shape(words); recent_.contains(exchange.request().peer) &&
                                               logged_.size() < logged_routes_max &&
                                               logged_.insert(shape).second) {
      logs::info("jellyfin.route_unknown",
                 "an app asked for a route that Hearth lacks: report this line if the app fails",
                 {{"route", shape}});
    }
    exchange.respond(http::problem(404, "not_found", "Hearth lacks this part of Jellyfin's API."));
  }

  Server server_;
  http::ServerObserver observer_;
  std::map<home::GrantId, AppPtr> apps_;
  std::map<std::string, Apps> recent_;  ///< By address, the latest last.
  std::set<std::string> logged_;
};

}  // namespace

std::function<bool(const http::ExchangePtr&)> make_handler(http::EventLoop& loop,
                                                           media::MediaSource& library,
                                                           const seal::Identity& home,
                                                           http::ServerObserver observer,
                                                           Options options) {
  const auto service =
      std::make_shared<Service>(loop, library, home, std::move(observer), std::move(options));
  return [service](const http::ExchangePtr& exchange) { return service->handle(exchange); };
}

bool is_api_request(const http::Request& request) {
  const auto words = route_words(request);
  return words.size() > 1 && route_table().contains(words[1]);
}

std::string server_id(const seal::Identity& home) {
  return home::CredentialKey(home).server_id();
}

}  // namespace hearth::jellyfin
