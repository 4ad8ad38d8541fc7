#include "nodes/home/api/queue_route.hpp"

#include "messages/base/result.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/media/track_collector.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr std::size_t usual_queue_limit = 2000;

Result<media::PlayWish> play_wish_in(const http::Request& request, const http::PathValues& values) {
  const auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not correctly percent-encoded"};
  }
  HEARTH_TRY_VALUE(home, home_of(values));
  HEARTH_TRY_VALUE(item, item_of(values.at("item")));
  HEARTH_TRY_VALUE(from, query->find("from") ? item_of(*query->find("from")) : ItemId{});
  HEARTH_TRY_VALUE(limit, number_in(*query, "limit", 1, home::playlist_items_max));
  HEARTH_TRY_VALUE(sort, sort_keys_of(query->find("sort").value_or("")));
  const auto day = query->find("day").value_or("");
  HEARTH_TRY(check_day(day));
  media::PlayWish wish{.home = home,
                       .item = item,
                       .from = from,
                       .day = day,
                       .sort = sort,
                       .limit = limit == 0 ? usual_queue_limit : limit,
                       .wants_one_batch = true};
  if (const auto resume = query->find("resume")) {
    if (resume != "true" && resume != "false") {
      return Error{ErrorCode::value_invalid, "resume is true or false"};
    }
    wish.resumes = resume == "true";
  }
  if (const auto kind = query->find("kind")) {
    const auto* named = std::find(kind_names.begin() + 1, kind_names.end(), *kind);
    if (named == kind_names.end()) {
      return Error{ErrorCode::value_invalid, "kind is audio, video or image"};
    }
    wish.kind = static_cast<home::ItemKind>(named - kind_names.begin());
  }
  return wish;
}

Task<http::Response> show_queue(const ApiContext& context, const http::ExchangePtr& exchange,
                                const http::PathValues& values) {
  const auto wish = co_await play_wish_in(exchange->request(), values);
  const auto urls = urls_for(context, exchange->request(), wish.home);
  media::TrackCollector collector(context.library, wish);
  auto batch = co_await collector.first();
  auto json = page_json({std::move(batch.tracks), ""}, urls);
  json["index"] = batch.index;
  json["positionMs"] = batch.start.count();
  if (batch.is_truncated) {
    json["truncated"] = true;
  }
  co_return ok(json);
}

}  // namespace

Result<void> check_day(const std::string& day) {
  if (day.empty() || (day.size() == 10 && time_ms_of(day + "T00:00:00Z"))) {
    return {};
  }
  return Error{ErrorCode::value_invalid, "day must be a date such as 2026-01-31"};
}

http::RouteHandler queue_route(const ApiContext& context) {
  return http::serving(std::bind_front(show_queue, context));
}

}  // namespace hearth::gateway
