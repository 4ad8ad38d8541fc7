#include "nodes/cluster/site/site_routes.hpp"

#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/edge/tunnel.hpp"
#include "nodes/cluster/site/file_download.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/http/uri.hpp"

#include <utility>

namespace hearth::site {
namespace {

/// A Jellyfin app asks for this first, and some apps adopt the address to which it is redirected.
constexpr std::string_view tv_app_path = "/System/Info/Public";

bool is_from_tv_app(std::string_view path) {
  return ascii_lower(path).ends_with(ascii_lower(tv_app_path));
}

http::Response site_response(unsigned status, const char* type, std::string body) {
  http::Response response{status, {}, std::move(body)};
  response.fields.set("Content-Type", std::string(type) + "; charset=utf-8");
  response.fields.set("Cache-Control", "no-store");
  response.fields.set("X-Content-Type-Options", "nosniff");
  response.fields.set("Content-Security-Policy",
                      "default-src 'none'; style-src 'unsafe-inline'; img-src data:; "
                      "script-src 'self'; frame-ancestors 'none'");
  return response;
}

http::Response unknown_page() {
  return http::problem(404, "not_found",
                       "There is no such page or package. A short address works while its home is "
                       "online and has it turned on, with `hearth screen address on`.");
}

http::Response health_of(const http::Request& request, const SiteView& view) {
  const auto query = http::Query::parse(request.query);
  const auto name = query ? query->find("region") : std::nullopt;
  if (!view.is_ready && !view.status.is_withdrawn) {
    return site_response(503, "text/plain", "This edge is not ready.\n");
  }
  if (const auto objection = view.status.objection(name); !objection.empty()) {
    return site_response(503, "text/plain", std::string(objection) + "\n");
  }
  return site_response(200, "text/plain", "ok\n");
}

/// apt asks a flat repository for "/apt/./InRelease".
const IndexedFile* download_at(std::string_view path, const Repository& repository) {
  constexpr std::string_view root = "/apt/";
  if (!path.starts_with(root)) {
    return nullptr;
  }
  path.remove_prefix(root.size());
  path.remove_prefix(path.starts_with("./") ? 2 : 0);
  const auto found = repository.files.find(percent_decoded(path).value_or(""));
  return found == repository.files.end() ? nullptr : &found->second;
}

http::Response page_for(const http::Request& request, const SiteView& view, bool came_by_tls) {
  const auto& [domain, port] = view.service;
  const auto authority = ascii_lower(request.host);
  const auto host = authority.substr(0, authority.rfind(':'));
  const bool is_own = host == domain || host == "www." + domain;
  const auto secure = http::PublicUrl{domain, port}.text();
  // `hearth cluster check` of 0.9 asks here when TLS has failed, and must not pass by this answer.
  if (request.path == "/healthz" && (is_own || !host.starts_with(edge::check_label))) {
    return health_of(request, view);
  }
  if (!is_own && host.ends_with("." + domain)) {
    return site_response(400, "text/plain",
                         "Homes speak HTTPS. Begin the address with https://.\n");
  }
  // The answer needs no state (RFC 8555, 8.3), so every edge can give it.
  if (constexpr std::string_view challenges = "/.well-known/acme-challenge/";
      is_own && !view.acme_thumbprint.empty() && request.path.starts_with(challenges)) {
    const auto token = request.path.substr(challenges.size());
    return is_acme_token(token)
               ? site_response(200, "text/plain", token + "." + view.acme_thumbprint)
               : unknown_page();
  }
  if (request.path == "/status.json") {
    return site_response(200, "application/json", status_json(view.status.regions));
  }
  if (request.path == "/site/join.js") {
    return site_response(200, "text/javascript", std::string(join_script()));
  }
  if (request.path != "/") {
    return unknown_page();
  }
  if (is_own && view.has_tls && !came_by_tls) {
    auto moved = site_response(307, "text/plain", secure + "/\n");
    moved.fields.set("Location", secure + "/");
    return moved;
  }
  const bool is_safe =
      authority.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-:[]") == std::string::npos;
  const auto origin = view.has_tls ? secure : "http://" + (is_safe ? authority : domain);
  // Chromium's User-Agent says x86_64 on every processor. It repeats the request with this hint.
  const auto browser = ascii_lower(request.fields.find("user-agent").value_or("") +
                                   request.fields.find("sec-ch-ua-arch").value_or(""));
  auto page = site_response(
      200, "text/html", site_page(origin, view.status.regions, view.repository->packages, browser));
  page.fields.set("Accept-CH", "Sec-CH-UA-Arch");
  page.fields.set("Critical-CH", "Sec-CH-UA-Arch");
  return page;
}

}  // namespace

bool is_acme_token(std::string_view text) {
  return !text.empty() && text.find_first_not_of(
                              "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") ==
                              std::string_view::npos;
}

void answer(const http::ExchangePtr& exchange, const SiteView& view, bool came_by_tls) {
  const auto& request = exchange->request();
  if (request.method != "GET" && request.method != "HEAD") {
    auto refusal = http::problem(405, "method_not_allowed", "This site can only be read.");
    refusal.fields.set("Allow", "GET, HEAD");
    exchange->respond(std::move(refusal));
  } else if (const auto* file = download_at(request.path, *view.repository)) {
    send_download(exchange, *view.repository, *file);
  } else {
    exchange->respond(page_for(request, view, came_by_tls));
  }
}

std::optional<std::string> name_in(const http::Request& request, const edge::EdgeService& service) {
  const auto authority = ascii_lower(request.host);
  const auto host = authority.substr(0, authority.rfind(':'));
  auto path = std::string_view(request.path).substr(request.path.empty() ? 0 : 1);
  path.remove_suffix(is_from_tv_app(path) ? tv_app_path.size() : 0);
  path.remove_suffix(path.ends_with('/') ? 1 : 0);
  const auto name = percent_decoded(path);
  const bool is_name = (request.method == "GET" || request.method == "HEAD") &&
                       (host == service.domain || host == "www." + service.domain) &&
                       path.find('/') == std::string_view::npos && path != "healthz" &&
                       path != "status.json" && name && check_new_name(*name);
  return is_name ? name : std::nullopt;
}

http::Response short_address_response(const http::Request& request,
                                      const std::optional<NodeId>& home,
                                      const edge::EdgeService& service) {
  if (!home) {
    return unknown_page();
  }
  const auto screen =
      edge::url_of(*home, service).append(is_from_tv_app(request.path) ? tv_app_path : "/tv");
  auto moved = site_response(302, "text/plain", screen + "\n");
  moved.fields.set("Location", screen);
  return moved;
}

}  // namespace hearth::site
