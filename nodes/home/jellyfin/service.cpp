#include "nodes/home/jellyfin/service.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/public_site.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"

#include <algorithm>
#include <set>

namespace hearth::jellyfin {
namespace {

using Apps = std::vector<std::shared_ptr<App>>;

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

/// Service finds the route of a request, and checks what that route needs.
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
        run(route, call_for(exchange, pattern, words));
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

  void run(const Route& route, const CallPtr& call) {
    if (route.needs == Needs::token) {
      check_token(route, call);
      return;
    }
    if (route.needs == Needs::nothing) {
      route.run(call);
      return;
    }
    // A version's id is a capability by itself, so the film's id beside it does not matter.
    const auto ids =
        call->sealed_ids(call->in.text("mediaSourceId").empty() ? "id" : "mediaSourceId");
    if (ids.empty()) {
      call->fail(call->in.error().value_or(Error{ErrorCode::item_unknown, ""}));
      return;
    }
    const auto recent = recent_.find(call->exchange->request().peer);
    try_apps(route, call, ids.front(), recent == recent_.end() ? Apps() : recent->second);
  }

  void check_token(const Route& route, const CallPtr& call) {
    const auto& token = call->in.client("token");
    if (token.empty()) {
      call->fail({ErrorCode::login_needed, ""});
      return;
    }
    const auto go_on = [this, &route, call](const Result<gateway::Verified>& verified) {
      if (verified) {
        admit(route, call, app_for(verified.value()));
      } else {
        call->fail(verified.error());
      }
    };
    server_.check.ask(home::question_for(home::GrantKind::app_password, token),
                      call->exchange->request(), go_on);
  }

  /// Tries the keys of `apps` from the last to the first, and then has the home try all keys.
  void try_apps(const Route& route, const CallPtr& call, const ItemId& sealed_id, Apps apps) {
    if (!apps.empty()) {
      const auto app = apps.back();
      apps.pop_back();
      try_app(route, call, sealed_id, app,
              [this, &route, call, sealed_id, apps] { try_apps(route, call, sealed_id, apps); });
      return;
    }
    // A 401 for a stale poster would sign the app out.
    const auto refuse = [call] { call->fail({ErrorCode::item_unknown, ""}); };
    const auto go_on = [this, &route, call, sealed_id,
                        refuse](const Result<gateway::Verified>& verified) {
      if (verified) {
        try_app(route, call, sealed_id, app_for(verified.value()), refuse);
      } else if (verified.error().code == ErrorCode::login_needed) {
        refuse();
      } else {
        call->fail(verified.error());
      }
    };
    server_.check.ask(home::VerifyItemId{sealed_id}, call->exchange->request(), go_on);
  }

  void try_app(const Route& route, const CallPtr& call, const ItemId& sealed_id,
               const std::shared_ptr<App>& app, const std::function<void()>& otherwise) {
    if (app->grant.is_lan_only && !call->exchange->request().is_lan) {
      otherwise();
      return;
    }
    const auto id = app->opened(sealed_id);
    app->source.show(server_.home, id,
                     [this, &route, call, app, id, otherwise](const Result<home::Item>& item) {
                       // A former id must not open its heir, for which it was never given.
                       if (item && item.value().id == id) {
                         call->item = item.value();
                         admit(route, call, app);
                       } else if (is_only_named(id)) {
                         // Apps ask for the picture of every actor, which is no wrong guess.
                         call->fail({ErrorCode::item_unknown, ""});
                       } else {
                         otherwise();
                       }
                     });
  }

  std::shared_ptr<App> app_for(const gateway::Verified& verified) {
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

  void admit(const Route& route, const CallPtr& call, const std::shared_ptr<App>& app) {
    if (recent_.size() >= cached_max) {
      recent_.clear();
    }
    auto& apps = recent_[call->exchange->request().peer];
    std::erase_if(apps, [&app](const auto& each) { return each->grant.id == app->grant.id; });
    if (apps.size() == apps_per_address_max) {
      apps.erase(apps.begin());
    }
    apps.push_back(app);
    call->app = app;
    call->exchange->mark_authenticated();
    if (!call->refuses_parameters()) {
      route.run(call);
    }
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
  std::map<home::GrantId, std::shared_ptr<App>> apps_;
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
