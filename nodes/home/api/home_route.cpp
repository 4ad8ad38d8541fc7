#include "nodes/home/api/home_route.hpp"

#include "nodes/common/http/serve.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <memory>
#include <utility>

namespace hearth::gateway {

namespace {

struct HomeRoute {
  ApiContext context;
  HomeHandler handler;
};

Task<> answer_at_home(std::shared_ptr<HomeRoute> route, http::ExchangePtr exchange,
                      http::PathValues values) {
  const auto& request = exchange->request();
  const auto home = co_await home_of(values);
  const HomeRequest asked{route->context,
                          request,
                          values,
                          http::Query::parse(request.query).value_or(http::Query{}),
                          {route->context.library, home},
                          urls_for(route->context, request, home)};
  exchange->respond(co_await route->handler(asked));
  co_return {};
}

}  // namespace

http::RouteHandler home_route(const ApiContext& context, HomeHandler handler, bool only_reads) {
  return [route = std::make_shared<HomeRoute>(context, std::move(handler)), only_reads](
             const http::ExchangePtr& exchange, const http::PathValues& values) {
    if (only_reads) {
      http::serve(exchange, answer_at_home(route, exchange, values), true);
    } else {
      http::serve(exchange, answer_at_home(route, exchange, values));
    }
  };
}

}  // namespace hearth::gateway
