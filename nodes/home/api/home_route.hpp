#pragma once
// What the routes below /api/v1/homes/{home} have in common.

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/media/library.hpp"

#include <functional>

namespace hearth::gateway {

/// HomeRequest is a request whose path names a home. It outlives the task of its handler.
struct HomeRequest {
  const ApiContext& context;
  const http::Request& request;
  const http::PathValues& values;
  http::Query query;  ///< Empty if it is malformed.
  media::Library library;
  MediaUrls urls;
};

using HomeHandler = std::function<Task<http::Response>(const HomeRequest&)>;

/// Runs `handler` as `http::serve` does, unless the home's id is malformed. `only_reads` is for a
/// POST that changes nothing, so that it too ends when its client leaves.
[[nodiscard]] http::RouteHandler home_route(const ApiContext& context, HomeHandler handler,
                                            bool only_reads = false);

}  // namespace hearth::gateway
