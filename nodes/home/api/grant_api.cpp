#include "nodes/home/api/grant_api.hpp"

#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/audience.hpp"
#include "nodes/home/api/grant_routes.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/api/receiver_urls.hpp"
#include "nodes/home/api/session_routes.hpp"
#include "nodes/home/api/shared_routes.hpp"

#include <utility>

namespace hearth::gateway {

namespace {

void amend_for_link(const http::Request& /*request*/, http::Response& response) {
  response.fields.set("x-robots-tag", "noindex");
}

void amend_for_login(const http::Request& request, http::Response& response) {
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
  context.hides_originals = grant.hides_originals;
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
