#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/common/support/network/outside_port.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/scan/film_lookup.hpp"

namespace hearth::gateway {
class AccountThread;
}

namespace hearth::outside {

class TmdbService;

/// What these name outlives the routes.
struct TmdbContext {
  media::MediaSource& library;
  /// Tells where the file of an item is.
  std::function<void(const ItemId&, media::Reply<home::VideoPlace>)> locate;
  TmdbService& service;
  AskOutside ask;
  gateway::AccountThread& thread;
  std::stop_token stop;
};

/// Adds /api/v1/manage/tmdb, and the routes of an item's match.
void add_tmdb_routes(http::Router& router, const TmdbContext& context);

}  // namespace hearth::outside
