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

/// Turns the answer to a question into the answer to a request.
template <class Expected>
using Show = std::function<http::Response(const Expected&)>;

template <class Expected>
media::Reply<Expected> answering(ExchangePtr exchange, Show<Expected> show) {
  return [asker = std::move(exchange), shown = std::move(show)](const Result<Expected>& answer) {
    asker->respond(answer ? shown(answer.value()) : http::problem_of(answer.error()));
  };
}

/// What a search finds only among all files, because no view lists it.
home::ItemsPage folders_and_extras_in(home::ItemsPage page) {
  std::erase_if(page.items, [](const home::Item& item) {
    return item.kind == home::ItemKind::container
               ? item.collection != home::Collection::folder
               : item.details.film.role != home::VideoRole::extra;
  });
  return page;
}

/// A route below /homes/{home} whose question is made of the request.
template <class Question, class Operation>
http::RouteHandler page_route(const ApiContext& context,
                              Result<Question> (*make)(const http::Request&, const PathValues&),
                              Operation operation) {
  return [context, make, operation](const ExchangePtr& exchange, const PathValues& values) {
    const auto home = home_of(values);
    const auto question = home ? make(exchange->request(), values) : home.error();
    const auto query = http::Query::parse(exchange->request().query);
    const auto narrows = question ? flag_in(query.value(), "foldersAndExtras") : question.error();
    if (!narrows) {
      exchange->respond(http::problem_of(narrows.error()));
      return;
    }
    const auto show = [urls = urls_for(context, exchange->request(), home.value()),
                       counts = question.value().options.counts,
                       is_narrowed = narrows.value()](const home::ItemsPage& page) {
      auto json =
          is_narrowed ? page_json(folders_and_extras_in(page), urls) : page_json(page, urls);
      if (counts) {
        json["total"] = page.total;
      }
      return ok(json);
    };
    (context.library.*operation)(home.value(), question.value(),
                                 answering<home::ItemsPage>(exchange, show));
  };
}

void show_item(const ApiContext& context, const ExchangePtr& exchange, const PathValues& values) {
  const auto home = home_of(values);
  const auto item = item_of(values.at("item"));
  const auto query = http::Query::parse(exchange->request().query);
  const auto follows_heirs = query ? flag_in(*query, "followHeirs") : false;
  if (!home || !item) {
    exchange->respond(http::problem_of(home ? item.error() : home.error()));
    return;
  }
  if (!follows_heirs) {
    exchange->respond(http::problem_of(follows_heirs.error()));
    return;
  }
  const auto show = [exchange, find_path = context.find_path,
                     urls = urls_for(context, exchange->request(), home.value())](
                        const Result<home::Item>& found) {
    if (!found || !find_path || found.value().kind == home::ItemKind::container) {
      exchange->respond(found ? ok(item_json(found.value(), urls))
                              : http::problem_of(found.error()));
      return;
    }
    find_path(found.value().id,
              [exchange, json = item_json(found.value(), urls)](const std::string& path) mutable {
                if (!path.empty()) {
                  json["path"] = path_text(Bytes(path.begin(), path.end()));
                }
                exchange->respond(ok(json));
              });
  };
  context.library.show(home.value(), item.value(), show, follows_heirs.value());
}

http::RouteHandler view_route(const ApiContext& context, home::View view) {
  return [context, view](const ExchangePtr& exchange, PathValues values) {
    values["item"] = to_text(home::view_id(view));
    show_item(context, exchange, values);
  };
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

void show_folder(const ApiContext& context, const ExchangePtr& exchange, const PathValues& values) {
  const auto home = home_of(values);
  const auto question = home ? folder_question(exchange->request()) : home.error();
  if (!question) {
    exchange->respond(http::problem_of(question.error()));
    return;
  }
  const auto show = [](const home::FolderFound& found) {
    return ok({{"id", to_text(found.folder)}, {"path", found.path}, {"item", to_text(found.item)}});
  };
  context.library.find_folder(home.value(), question.value(),
                              answering<home::FolderFound>(exchange, show));
}

void ask_for_scan(const ApiContext& context, const ExchangePtr& exchange, const PathValues& values,
                  bool start) {
  const auto home = home_of(values);
  if (!home) {
    exchange->respond(http::problem_of(home.error()));
    return;
  }
  auto reply = answering<home::ScanShown>(exchange, [start](const home::ScanShown& shown) {
    auto response = ok(scan_json(shown));
    response.status = start ? 202 : 200;
    return response;
  });
  if (start) {
    context.library.start_scan(home.value(), std::move(reply));
  } else {
    context.library.show_scan(home.value(), std::move(reply));
  }
}

void show_path(const ApiContext& context, const ExchangePtr& exchange, const PathValues& values) {
  const auto home = home_of(values);
  if (!home) {
    exchange->respond(http::problem_of(home.error()));
    return;
  }
  const auto show = [id = home.value()](const client::PathView& view) {
    return ok(path_json(id, view));
  };
  context.library.path(home.value(), answering<client::PathView>(exchange, show));
}

}  // namespace

std::string origin_of(const http::Request& request) {
  return (request.is_secure ? "https://" : "http://") + request.host;
}

MediaUrls urls_for(const ApiContext& context, const http::Request& request, const NodeId& home) {
  return {context.capabilities, origin_of(request), home, context.now(), context.capability};
}

http::RouteHandler browse_route(const ApiContext& context) {
  return page_route(context, browse_question, &media::MediaSource::browse);
}

http::RouteHandler item_route(const ApiContext& context) {
  return [context](const ExchangePtr& exchange, const PathValues& values) {
    show_item(context, exchange, values);
  };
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
  router.add({"GET", "/api/v1/homes"},
             [context](const ExchangePtr& exchange, const PathValues& /*values*/) {
               context.library.homes(answering<client::HomesView>(
                   exchange, [](const client::HomesView& view) { return ok(homes_json(view)); }));
             });
  router.add({"GET", "/api/v1/homes/{home}/items"}, browse_route(context));
  router.add({"GET", "/api/v1/homes/{home}/views"}, list_views);
  router.add({"GET", "/api/v1/homes/{home}/views/{view}"}, browse_route(context));
  router.add({"GET", "/api/v1/homes/{home}/queue"}, view_route(context, home::View::queue));
  router.add({"GET", "/api/v1/homes/{home}/languages"}, view_route(context, home::View::films));
  router.add({"GET", "/api/v1/homes/{home}/history"}, history_route(context));
  add_personal_routes(router, context);
  add_transfer_routes(router, context);
  router.add({"GET", "/api/v1/homes/{home}/search"},
             page_route(context, search_question, &media::MediaSource::search));
  router.add({"GET", "/api/v1/homes/{home}/items/{item}"}, item_route(context));
  router.add({"GET", "/api/v1/homes/{home}/items/{item}/queue"}, queue_route(context));
  router.add({"POST", "/api/v1/homes/{home}/items/{item}/playback"}, playback_route(context));
  router.add({"POST", "/api/v1/homes/{home}/digests"}, digest_route(context));
  router.add({"GET", "/api/v1/homes/{home}/folder"},
             [context](const ExchangePtr& exchange, const PathValues& values) {
               show_folder(context, exchange, values);
             });
  router.add({"POST", "/api/v1/homes/{home}/rescan"},
             [context](const ExchangePtr& exchange, const PathValues& values) {
               ask_for_scan(context, exchange, values, true);
             });
  router.add({"GET", "/api/v1/homes/{home}/scan"},
             [context](const ExchangePtr& exchange, const PathValues& values) {
               ask_for_scan(context, exchange, values, false);
             });
  router.add({"GET", "/api/v1/homes/{home}/path"},
             [context](const ExchangePtr& exchange, const PathValues& values) {
               show_path(context, exchange, values);
             });
  router.add({"GET", "/api/v1/openapi.json"},
             [](const ExchangePtr& exchange, const PathValues& /*values*/) {
               exchange->respond(json_response(200, std::string{embedded_file("openapi.json")}));
             });
}

}  // namespace hearth::gateway
