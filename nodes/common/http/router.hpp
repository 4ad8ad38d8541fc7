#pragma once

#include "nodes/common/http/exchange.hpp"
#include "nodes/common/http/task.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace hearth::http {

/// Values of the "{names}" in a route's path, decoded.
using PathValues = std::map<std::string, std::string, std::less<>>;
using RouteHandler = std::function<void(ExchangePtr, const PathValues&)>;
/// A coroutine that runs as in `serve`. Its arguments and its own captures outlive its task.
template <class Value>
using TaskHandler = std::function<Task<Value>(const ExchangePtr&, const PathValues&)>;

[[nodiscard]] RouteHandler serving(TaskHandler<Response> handler);
[[nodiscard]] RouteHandler serving(TaskHandler<void> handler);

struct Route {
  std::string method;  ///< GET serves HEAD, too.
  std::string path;    ///< Like "/api/v1/homes/{home}/items".
};

/// Finds the handler of a request; answers 404 and, with Allow, 405 where there is none.
class Router {
 public:
  /// Returns the handler that stands in for a route's own, or an empty one to leave the route out.
  using Guard = std::function<RouteHandler(const Route&, RouteHandler)>;

  Router() = default;
  /// Every route that is added passes `guard`.
  explicit Router(Guard guard) : guard_(std::move(guard)) {}

  void add(Route route, RouteHandler handler);
  template <class Coroutine>
  requires(!std::is_void_v<std::invoke_result_t<Coroutine, ExchangePtr,
                                                const PathValues&>>) void add(Route route,
                                                                              Coroutine handler) {
    add(std::move(route), serving(std::move(handler)));
  }
  void handle(const ExchangePtr& exchange) const;
  [[nodiscard]] std::vector<Route> routes() const;

 private:
  struct Entry {
    Route route;
    std::vector<std::string> segments;
    RouteHandler handler;
  };
  Guard guard_;
  std::vector<Entry> entries_;
};

}  // namespace hearth::http
