#include "nodes/home/api/shared_routes.hpp"

#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/playback_route.hpp"
#include "nodes/home/api/queue_route.hpp"
#include "nodes/home/media/library.hpp"

#include <nlohmann/json.hpp>

namespace hearth::gateway {

namespace {

Task<http::Response> show_link(media::Library library, const home::Grant& link, MediaUrls urls) {
  const auto item = co_await library.show(link.item);
  nlohmann::ordered_json json{{"item", item_json(item, urls)}};
  if (link.expires_at_ms != 0) {
    json["expiresAt"] = time_text(link.expires_at_ms);
  }
  co_return ok(json);
}

}  // namespace

void add_shared_routes(http::Router& router, const ApiContext& context, const NodeId& home,
                       const home::Grant& link) {
  router.add({"GET", "/api/v1/shared/{secret}"}, [context, home, link](
                                                     const http::ExchangePtr& exchange,
                                                     const http::PathValues& /*values*/) {
    return show_link({context.library, home}, link, urls_for(context, exchange->request(), home));
  });
  const auto at_home = [home](const http::RouteHandler& handler) {
    return [handler, home](const http::ExchangePtr& exchange, http::PathValues values) {
      values["home"] = to_text(home);
      handler(exchange, values);
    };
  };
  router.add({"GET", "/api/v1/shared/{secret}/items"}, at_home(browse_route(context)));
  router.add({"GET", "/api/v1/shared/{secret}/items/{item}"}, at_home(item_route(context)));
  router.add({"GET", "/api/v1/shared/{secret}/items/{item}/queue"}, at_home(queue_route(context)));
  router.add({"POST", "/api/v1/shared/{secret}/items/{item}/playback"},
             at_home(playback_route(context)));
}

}  // namespace hearth::gateway
