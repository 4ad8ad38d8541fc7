#include "nodes/home/api/api.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/home/api/digest_route.hpp"
#include "nodes/home/api/embedded_files.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/page_arguments.hpp"
#include "nodes/home/api/path_route.hpp"
#include "nodes/home/api/personal_routes.hpp"
#include "nodes/home/api/playback_route.hpp"
#include "nodes/home/api/queue_route.hpp"
#include "nodes/home/api/transfer_routes.hpp"
#include "storage/input/bounded_json.hpp"

#include <array>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

using http::ExchangePtr;
using http::PathValues;
using Json = nlohmann::ordered_json;

/// What a search finds only among all files, because no view lists it.
home::ItemsPage folders_and_extras_in(home::ItemsPage page) {
  std::erase_if(page.items, [](const home::Item& item) {
    return item.kind == home::ItemKind::container
               ? item.collection != home::Collection::folder
               : item.details.film.role != home::VideoRole::extra;
  });
  return page;
}

http::Response page_response(home::ItemsPage page, const home::ListOptions& options, bool narrows,
                             const MediaUrls& urls) {
  if (narrows) {
    page = folders_and_extras_in(std::move(page));
  }
  auto json = page_json(page, urls);
  if (options.counts) {
    json["total"] = page.total;
  }
  return ok(json);
}

Task<http::Response> browse_items(const HomeRequest& asked) {
  const auto question = co_await browse_question(asked.request, asked.values);
  const bool narrows = co_await flag_in(asked.query, "foldersAndExtras");
  auto page = co_await asked.library.browse(question);
  co_return page_response(std::move(page), question.options, narrows, asked.urls);
}

Task<http::Response> search_items(const HomeRequest& asked) {
  const auto question = co_await search_question(asked.request, asked.values);
  const bool narrows = co_await flag_in(asked.query, "foldersAndExtras");
  auto page = co_await asked.library.search(question);
  co_return page_response(std::move(page), question.options, narrows, asked.urls);
}

Task<http::Response> show_item(const HomeRequest& asked, Result<ItemId> named) {
  const auto id = co_await named;
  const bool follows_heirs = co_await flag_in(asked.query, "followHeirs");
  const auto item = co_await asked.library.show(id, follows_heirs);
  auto json = item_json(item, asked.urls);
  if (asked.context.find_path && item.kind != home::ItemKind::container) {
    const auto find = [&](media::Reply<std::string> reply) {
      asked.context.find_path(item.id, std::move(reply));
    };
    const auto path = co_await Task<std::string>::of_reply(find);
    if (!path.empty()) {
      json["path"] = path_text(Bytes(path.begin(), path.end()));
    }
  }
  co_return ok(json);
}

http::RouteHandler view_route(const ApiContext& context, home::View view) {
  return home_route(
      context, [view](const HomeRequest& asked) { return show_item(asked, home::view_id(view)); });
}

void list_views(const ExchangePtr& exchange, const PathValues& values) {
  const auto home = home_of(values);
  exchange->respond(home ? ok(views_json()) : http::problem_of(home.error()));
}

/// By the path that people see, or by the id that shares have.
Result<home::FindFolder> folder_question(const http::Request& request) {
  const auto query = http::Query::parse(request.query);
  const auto path = query ? query->find("path") : std::nullopt;
  const auto id = query ? query->find("id") : std::nullopt;
  const auto folder = id ? FolderId::parse(*id) : std::optional(FolderId{});
  if (path.has_value() == id.has_value() || !folder || (id && folder->is_zero())) {
    return Error{ErrorCode::value_invalid, "give the path of a folder, or its id"};
  }
  if (path && (path->empty() || path->size() > limits::path_bytes_max || !is_utf8(*path))) {
    return Error{ErrorCode::value_invalid, "path is empty, too long or not UTF-8"};
  }
  return home::FindFolder{path.value_or(""), *folder};
}

Task<http::Response> show_folder(const HomeRequest& asked) {
  const auto question = co_await folder_question(asked.request);
  const auto found = co_await asked.library.find_folder(question);
  co_return ok(
      {{"id", to_text(found.folder)}, {"path", found.path}, {"item", to_text(found.item)}});
}

Task<http::Response> start_scan(const HomeRequest& asked) {
  auto response = ok(scan_json(co_await asked.library.start_scan()));
  response.status = 202;
  co_return response;
}

Task<http::Response> show_scan(const HomeRequest& asked) {
  co_return ok(scan_json(co_await asked.library.show_scan()));
}

Task<http::Response> show_path(const HomeRequest& asked) {
  const auto view = co_await asked.library.path();
  co_return ok(path_json(asked.library.home(), view));
}

Task<http::Response> list_homes(media::MediaSource& source) {
  co_return ok(homes_json(co_await media::homes_of(source)));
}

}  // namespace

std::string origin_of(const http::Request& request) {
  return (request.is_secure ? "https://" : "http://") + request.host;
}

MediaUrls urls_for(const ApiContext& context, const http::Request& request, const NodeId& home) {
  return {context.capabilities, origin_of(request), home, context.now(), context.capability};
}

http::RouteHandler browse_route(const ApiContext& context) {
  return home_route(context, browse_items);
}

http::RouteHandler item_route(const ApiContext& context) {
  return home_route(context, [](const HomeRequest& asked) {
    return show_item(asked, item_of(asked.values.at("item")));
  });
}

http::Response json_response(unsigned status, std::string body) {
  http::Response response;
  response.status = status;
  response.fields.add("content-type", "application/json");
  response.fields.add("cache-control", "no-store");
  response.body = std::move(body);
  return response;
}

http::Response ok(const Json& json) {
  return json_response(200, input::dump_json(json));
}

void add_api_routes(http::Router& router, const ApiContext& context) {
  router.add({"GET", "/api/v1/homes"}, [&source = context.library](const ExchangePtr& /*exchange*/,
                                                                   const PathValues& /*values*/) {
    return list_homes(source);
  });
  router.add({"GET", "/api/v1/homes/{home}/items"}, browse_route(context));
  router.add({"GET", "/api/v1/homes/{home}/views"}, list_views);
  router.add({"GET", "/api/v1/homes/{home}/views/{view}"}, browse_route(context));
  router.add({"GET", "/api/v1/homes/{home}/queue"}, view_route(context, home::View::queue));
  router.add({"GET", "/api/v1/homes/{home}/languages"}, view_route(context, home::View::films));
  router.add({"GET", "/api/v1/homes/{home}/history"}, history_route(context));
  add_personal_routes(router, context);
  add_transfer_routes(router, context);
  router.add({"GET", "/api/v1/homes/{home}/search"}, home_route(context, search_items));
  router.add({"GET", "/api/v1/homes/{home}/items/{item}"}, item_route(context));
  router.add({"GET", "/api/v1/homes/{home}/items/{item}/queue"}, queue_route(context));
  router.add({"POST", "/api/v1/homes/{home}/items/{item}/playback"}, playback_route(context));
  router.add({"POST", "/api/v1/homes/{home}/digests"}, digest_route(context));
  router.add({"GET", "/api/v1/homes/{home}/folder"}, home_route(context, show_folder));
  router.add({"POST", "/api/v1/homes/{home}/rescan"}, home_route(context, start_scan));
  router.add({"GET", "/api/v1/homes/{home}/scan"}, home_route(context, show_scan));
  router.add({"GET", "/api/v1/homes/{home}/path"}, home_route(context, show_path));
  router.add({"GET", "/api/v1/openapi.json"},
             [](const ExchangePtr& exchange, const PathValues& /*values*/) {
               exchange->respond(json_response(200, std::string{embedded_file("openapi.json")}));
             });
}

}  // namespace hearth::gateway
