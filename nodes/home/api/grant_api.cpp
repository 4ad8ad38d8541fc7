#include "nodes/home/api/grant_api.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/common/support/text/gzip.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/audience.hpp"
#include "nodes/home/api/grant_routes.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/api/receiver_urls.hpp"
#include "nodes/home/api/session_routes.hpp"
#include "nodes/home/api/shared_routes.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hearth::gateway {

namespace {

/// A smaller answer fits into one packet as it is.
constexpr std::size_t compressed_bytes_min = 1200;

/// Whether this is a whole answer about items. Its only secrets can be in the URLs of its media.
bool tells_of_items(const http::Request& request, const http::Response& response) {
  constexpr std::array<std::string_view, 5> routes{"items", "views", "search", "queue", "history"};
  if (request.method != "GET" || response.status != 200 || response.body.empty() ||
      !(request.path.starts_with("/api/v1/homes/") ||
        request.path.starts_with("/api/v1/shared/"))) {
    return false;
  }
  const auto segments = split_at_any(request.path, "/");  // The fourth names the home or the link.
  return segments.size() > 4 && std::ranges::count(routes, segments[4]) != 0;
}

/// The app asks for each list on its screen again and again, and mostly has the answer already.
/// The tag is weak, because it also stands for the compressed answer.
void omit_known_body(const http::Request& request, http::Response& response) {
  const auto digest = seal::digest_as<ItemId>(Bytes(response.body.begin(), response.body.end()));
  const auto etag = '"' + to_text(digest) + '"';
  response.fields.set("etag", "W/" + etag);
  if (http::evaluate_conditions(request.fields, etag) == http::Condition::not_modified) {
    response.status = 304;
    response.body.clear();
  }
}

void compress(const http::Request& request, http::Response& response) {
  response.fields.set("vary", "accept-encoding");
  if (response.body.size() < compressed_bytes_min || !http::accepts_gzip(request.fields)) {
    return;
  }
  if (const auto packed = gzip(response.body)) {
    response.body.assign(packed.value().begin(), packed.value().end());
    response.fields.set("content-encoding", "gzip");
  }
}

/// A link's secret is in every URL, beside names that others can choose. The length of a compressed
/// answer would tell them how much of it they have guessed (BREACH), so none is compressed.
void amend_for_link(const http::Request& request, http::Response& response) {
  response.fields.set("x-robots-tag", "noindex");
  if (tells_of_items(request, response)) {
    omit_known_body(request, response);
  }
}

/// A login's URLs work only with its cookie, so they are no secret.
void amend_for_login(const http::Request& request, http::Response& response) {
  if (tells_of_items(request, response)) {
    omit_known_body(request, response);
    compress(request, response);
  }
  response.fields.set("cross-origin-resource-policy", "same-origin");
  if (response.status < 400 && request.path.starts_with("/art/")) {
    response.fields.set("cache-control", "private, max-age=3600, stale-while-revalidate=604800");
  }
}

}  // namespace

GrantApi::GrantApi(http::EventLoop& loop, const ApiContext& base, const NodeId& home,
                   const home::Grant& grant, std::string capability)
    : source_(loop, base.library, home, grant),
      home_(home),
      grant_(grant),
      remote_play_(base.remote_play),
      router_(audience_guard(home::rights_of(grant))) {
  ApiContext context{source_, base.capabilities, base.now, std::move(capability), base.lan_url};
  add_media_routes(router_, loop, context);
  if (grant.kind == home::GrantKind::link) {
    add_shared_routes(router_, context, home, grant);
    return;
  }
  context.remote_play = base.remote_play;
  context.login = grant.id;
  if (base.remote_play != nullptr) {
    base.remote_play->add_login_routes(router_, grant);
  }
  add_api_routes(router_, context);
  add_grant_routes(router_, context, grant.id);
  add_login_session_routes(router_, context, home, grant);
  add_wifi_routes(router_, context, home);
}

http::Response GrantApi::session() const {
  return login_session(router_, home_, grant_, remote_play_);
}

void GrantApi::handle(http::ExchangePtr exchange) {
  const bool is_link = grant_.kind == home::GrantKind::link;
  router_.handle(std::make_shared<AmendedExchange>(std::move(exchange), shared_from_this(),
                                                   is_link ? amend_for_link : amend_for_login));
}

}  // namespace hearth::gateway
