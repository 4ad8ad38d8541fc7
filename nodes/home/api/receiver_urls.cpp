#include "nodes/home/api/receiver_urls.hpp"

#include "actors/access/credentials.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/media/grant_source.hpp"
#include "nodes/home/media/library.hpp"

#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr std::size_t login_digits = 2 * home::GrantId::size;
constexpr std::string_view proof_path = "/cast/proof/";

/// A Cast receiver is a web page of Google's, which reads playlists, segments and subtitles by
/// script. Source: "CORS requirements" in the Google Cast documentation.
void allow_any_page(const http::Request& /*request*/, http::Response& response) {
  response.fields.set("access-control-allow-origin", "*");
  response.fields.set("access-control-allow-methods", "GET, HEAD, OPTIONS");
  response.fields.set("access-control-allow-headers",
                      "Content-Type, Accept-Encoding, Range, If-Range");
  response.fields.set("access-control-expose-headers",
                      "Content-Length, Content-Range, Accept-Ranges, ETag");
  response.fields.set("x-robots-tag", "noindex");
}

/// No URL of a login is signed for a cover, so this name is free to stand for all items.
MediaName every_item(const NodeId& home, const home::GrantId& login) {
  return {home, {}, home::StreamPart::art, login};
}

bool is_signed(const ApiContext& context, const MediaRequest& wanted, bool is_lan) {
  const auto opens = [&](const MediaName& name) {
    return context.capabilities.opens(wanted.capability.substr(login_digits), name, context.now());
  };
  return opens(wanted.name) || (is_lan && opens(every_item(wanted.name.home, wanted.name.login)));
}

std::string lan_url_of(const ApiContext& context) {
  return context.lan_url ? context.lan_url() : "";
}

http::Response lan_off() {
  return http::problem(409, "lan_off", "The home has no address in its own network.");
}

http::Response wifi_way(const ApiContext& context, const NodeId& home,
                        const http::Request& request) {
  const auto url = lan_url_of(context);
  if (url.empty()) {
    return ok(nlohmann::ordered_json::object());
  }
  const auto query = http::Query::parse(request.query);
  const auto challenge = query ? query->find("challenge").value_or("") : "";
  const auto key = context.capabilities.make(every_item(home, context.login), context.now());
  return ok({{"url", url},
             {"proof", context.capabilities.proof_of(challenge)},
             {"key", to_text(context.login) + key}});
}

Task<http::Response> invite_to_wifi(const ApiContext& context, const NodeId& home) {
  const auto url = lan_url_of(context);
  if (url.empty()) {
    co_return lan_off();
  }
  const home::AccessQuestion invite{.command = home::CreateInvitation{}, .in_lan = true};
  const auto made = co_await media::Library(context.library, home).manage(invite);
  co_return ok({{"url", url + "/#/signin/" + home::token_of(made.grants.at(0))}});
}

http::ExchangePtr with_cors(const http::ExchangePtr& exchange, std::shared_ptr<void> owner = {}) {
  return std::make_shared<AmendedExchange>(exchange, std::move(owner), allow_any_page);
}

void refuse_receiver(const http::ExchangePtr& exchange) {
  with_cors(exchange)->respond(
      http::problem(403, "capability_invalid", "This URL is over or was never given."));
}

/// The signature of `wanted` is right, but its login may have ended.
Task<> serve_signed(http::EventLoop& loop, media::MediaSource& below, MediaRequest wanted,
                    http::ExchangePtr exchange) {
  const media::Library library(below, wanted.name.home);
  const auto held = co_await library.manage({home::CheckGrant{wanted.name.login}}).result();
  if (!held && held.error().code != ErrorCode::login_needed) {
    co_return held.error();
  }
  if (!held || (held.value().grants.at(0).is_lan_only && !exchange->request().is_lan)) {
    refuse_receiver(exchange);
    co_return {};
  }
  exchange->mark_authenticated();
  const auto source =
      std::make_shared<media::GrantSource>(loop, below, library.home(), held.value().grants.at(0));
  serve_media_request(loop, *source, wanted, with_cors(exchange, source));
  co_return {};
}

}  // namespace

void add_wifi_routes(http::Router& router, const ApiContext& context, const NodeId& home) {
  router.add({"GET", "/api/v1/wifi"},
             [context, home](const auto& exchange, const auto& /*values*/) {
               exchange->respond(wifi_way(context, home, exchange->request()));
             });
  router.add({"POST", "/api/v1/wifi/invitation"},
             [context, home](const auto& /*exchange*/, const auto& /*values*/) {
               return invite_to_wifi(context, home);
             });
}

std::string origin_for_receiver(const ApiContext& context, const http::Request& request) {
  // Of several networks, the one at whose address the phone has arrived is the receiver's too.
  const bool is_numeric = request.host.find_first_not_of("0123456789.:") == std::string::npos;
  const auto url = request.is_lan && (request.is_vpn || !is_numeric) ? lan_url_of(context) : "";
  return url.empty() ? origin_of(request) : url;
}

MediaUrls for_receiver(MediaUrls urls, const home::GrantId& login, const ItemId& item) {
  urls.origin += receiver_path.substr(0, receiver_path.size() - 1);
  urls.capability =
      to_text(login) +
      urls.capabilities.make({urls.home, item, home::StreamPart::media, login}, urls.now);
  return urls;
}

void serve_receiver(http::EventLoop& loop, const ApiContext& context,
                    const http::ExchangePtr& exchange) {
  if (exchange->request().method == "OPTIONS") {
    with_cors(exchange)->respond({.status = 204, .fields = {}, .body = {}});
    return;
  }
  // At the public address, a stranger on another wifi could fetch the proof and pass it on.
  if (const auto& request = exchange->request();
      request.is_lan && request.path.starts_with(proof_path)) {
    const auto challenge = request.path.substr(proof_path.size());
    with_cors(exchange)->respond(ok({{"proof", context.capabilities.proof_of(challenge)}}));
    return;
  }
  auto wanted = media_request(exchange->request(), receiver_path);
  const auto login =
      wanted ? home::GrantId::parse(wanted->capability.substr(0, login_digits)) : std::nullopt;
  if (wanted && login) {
    wanted->name.login = *login;
  }
  // With the login zero, a URL of the local API would pass.
  if (!wanted || !login || login->is_zero() ||
      !is_signed(context, *wanted, exchange->request().is_lan)) {
    refuse_receiver(exchange);
    return;
  }
  http::serve(with_cors(exchange), serve_signed(loop, context.library, *wanted, exchange));
}

}  // namespace hearth::gateway
