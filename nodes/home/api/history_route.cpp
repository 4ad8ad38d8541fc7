#include "nodes/home/api/history_route.hpp"

#include "messages/base/result.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/page_arguments.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

/// In the order of `home::HistoryKind`.
constexpr std::array history_kind_names{
    "start",     "jump",        "queue",  "watched", "unwatched",
    "favourite", "unfavourite", "rating", "hide",    "unhide",
};

nlohmann::ordered_json history_entry_json(const home::HistoryStep& step,
                                          const std::vector<home::Item>& items,
                                          const DescribeItem& describe) {
  nlohmann::ordered_json json{{"id", to_text(step.id)},
                              {"at", time_text(step.at_ms)},
                              {"kind", history_kind_names.at(static_cast<std::size_t>(step.kind))}};
  if (step.is_undo) {
    json["isUndo"] = true;
  }
  if (step.others != 0) {
    json["others"] = step.others;
  }
  for (const auto& [name, id] :
       {std::pair("item", step.item), {"list", step.list}, {"file", step.file}}) {
    if (const auto found = std::ranges::find(items, id, &home::Item::id); found != items.end()) {
      json[name] = describe(*found);
    }
  }
  if (json.contains("file")) {
    json["positionMs"] = step.position_ms;
  }
  return json;
}

Task<http::Response> show_history(const HomeRequest& asked) {
  const auto question = co_await history_question(asked.request);
  const auto page = co_await asked.library.browse(question);
  const auto describe = [&asked](const home::Item& item) { return item_json(item, asked.urls); };
  co_return ok(history_json(page, describe));
}

}  // namespace

Result<home::BrowseItems> history_question(const http::Request& request) {
  HEARTH_TRY_VALUE(given, page_arguments(request));
  const auto text = given.query.find("item");
  HEARTH_TRY_VALUE(item, text ? item_of(*text) : ItemId{});
  return home::BrowseItems{home::view_id(home::View::history),
                           given.cursor,
                           given.limit,
                           {.lists_history = true, .history_of = item}};
}

nlohmann::ordered_json history_json(const home::ItemsPage& page, const DescribeItem& describe) {
  nlohmann::ordered_json json{{"entries", nlohmann::ordered_json::array()}};
  for (const auto& step : page.history) {
    if (static_cast<std::size_t>(step.kind) < history_kind_names.size()) {
      json["entries"].push_back(history_entry_json(step, page.items, describe));
    }
  }
  if (!page.history.empty() && !page.next.empty()) {
    json["next"] = page.next;
  }
  return json;
}

http::RouteHandler history_route(const ApiContext& context) {
  return home_route(context, show_history);
}

Result<home::ChangeId> undone_change_in(const nlohmann::json& body) {
  if (const auto id = home::ChangeId::parse(body.value("change", ""))) {
    return *id;
  }
  return Error{ErrorCode::value_invalid, "change must be the id of an entry of the history"};
}

}  // namespace hearth::gateway
