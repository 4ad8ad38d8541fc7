#include "nodes/home/api/personal_routes.hpp"

#include "actors/library/marks/personal_data.hpp"
#include "messages/base/names.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

namespace hearth::gateway {

namespace {

using home::PersonalAction;

struct PersonalRoute {
  std::string method;
  std::string path;  ///< Below /api/v1/homes/{home}/.
  PersonalAction action;
  std::vector<JsonMember> members;
};

std::vector<PersonalRoute> personal_routes() {
  using Type = JsonMember::Type;
  return {
      {"PUT", "items/{item}/favourite", PersonalAction::favourite, {{"favouriteAt"}}},
      {"DELETE", "items/{item}/favourite", PersonalAction::unfavourite, {}},
      {"POST", "items/{item}/plays", PersonalAction::count_play, {{"playedAt", Type::text}}},
      {"PUT", "items/{item}/rating", PersonalAction::set_rating, {{"rating", Type::number, true}}},
      {"PUT", "items/{item}/watched", PersonalAction::set_watched, {}},
      {"DELETE", "items/{item}/watched", PersonalAction::set_unwatched, {}},
      {"PUT",
       "items/{item}/progress",
       PersonalAction::set_unwatched,
       {{"files", Type::objects, true}}},
      {"PUT", "items/{item}/hidden", PersonalAction::hide_series, {}},
      {"DELETE", "items/{item}/hidden", PersonalAction::unhide_series, {}},
      {"PUT", "languages", PersonalAction::set_languages, {{"sound"}, {"subtitles"}}},
      {"PUT",
       "items/{item}/position",
       PersonalAction::set_position,
       {{"positionMs", Type::number, true}}},
      {"POST",
       "playlists",
       PersonalAction::create_playlist,
       {{"name", Type::text, true},
        {"items", Type::texts},
        {"comment"},
        {"shared", Type::flag},
        {"rules", Type::object}}},
      {"PATCH",
       "playlists/{item}",
       PersonalAction::rename_playlist,
       {{"name"}, {"comment"}, {"shared", Type::flag}, {"rules", Type::object}}},
      {"DELETE", "playlists/{item}", PersonalAction::delete_playlist, {}},
      {"PUT",
       "playlists/{item}/items",
       PersonalAction::replace_playlist,
       {{"items", Type::texts, true}, {"revision", Type::number}}},
      {"POST",
       "playlists/{item}/items",
       PersonalAction::extend_playlist,
       {{"items", Type::texts, true}}},
      {"PUT",
       "queue",
       PersonalAction::set_queue,
       {{"items", Type::texts, true}, {"index", Type::number}, {"positionMs", Type::number}}},
  };
}

/// Zero if `body` lacks the member.
Result<std::int64_t> time_member(const nlohmann::json& body, const std::string& name) {
  const std::int64_t ms = time_ms_of(body.value(name, "")).value_or(0);
  if (body.contains(name) && ms <= 0) {
    return Error{ErrorCode::value_invalid, name + " must be a time such as 2026-01-31T18:30:00Z"};
  }
  return ms;
}

Result<std::vector<home::Item>> progress_in(const nlohmann::json& files) {
  using Type = JsonMember::Type;
  const std::vector<JsonMember> members{{"id", Type::text, true},
                                        {"playCount", Type::number},
                                        {"playedAt"},
                                        {"positionMs", Type::number}};
  if (files.empty() || files.size() > home::imported_items_max) {
    return Error{ErrorCode::value_invalid, "files takes 1 to 200 entries: send more in parts"};
  }
  std::vector<home::Item> stated;
  for (const auto& file : files) {
    const auto checked = check_members(file, members);
    const auto id = checked ? item_of(file.value("id", "")) : checked.error();
    const auto played_at_ms = id ? time_member(file, "playedAt") : id.error();
    if (!played_at_ms) {
      return played_at_ms.error();
    }
    auto& item = stated.emplace_back();
    item.id = id.value();
    item.context.marks = {.play_count = file.value("playCount", 0U),
                          .played_at_ms = played_at_ms.value(),
                          .position_ms = file.value("positionMs", 0U)};
  }
  return stated;
}

/// A remote home sends error codes without their details, so what can be checked here is.
Result<home::ChangePersonal> change_in(const nlohmann::json& body) {
  home::ChangePersonal change;
  change.with_missing = true;
  change.name = body.value("name", "");
  change.index = body.value("index", body.value("rating", 0U));
  change.position_ms = body.value("positionMs", 0U);
  change.revision = body.value("revision", 0U);
  change.languages = {body.value("sound", ""), body.value("subtitles", "")};
  const auto played_at_ms = time_member(body, "playedAt");
  const auto favourite_at_ms = played_at_ms ? time_member(body, "favouriteAt") : played_at_ms;
  if (!favourite_at_ms) {
    return favourite_at_ms.error();
  }
  change.at_ms = played_at_ms.value();
  if (favourite_at_ms.value() != 0) {
    change.imported.emplace_back().context.marks.favourite_at_ms = favourite_at_ms.value();
  }
  if (const auto rated = home::check_rating(body.value("rating", 0U)); !rated) {
    return rated.error();
  }
  if (const auto spoken = home::check_languages(change.languages); !spoken) {
    return spoken.error();
  }
  if (const auto named = check_new_name(change.name); !named && body.contains("name")) {
    return named.error();
  }
  if (body.contains("files")) {
    auto stated = progress_in(body["files"]);
    if (!stated) {
      return stated.error();
    }
    change.imported = std::move(stated.value());
  }
  change.edit.sets_sharing = body.contains("shared");
  change.edit.is_shared = body.value("shared", false);
  if (body.contains("comment")) {
    change.edit.comment = body.value("comment", "");
  }
  if (body.contains("rules")) {
    change.edit.rules = body["rules"].dump();
  }
  if (const auto edited = home::check_edit(change.edit); !edited) {
    return edited.error();
  }
  for (const auto& text : body.value("items", std::vector<std::string>{})) {
    const auto item = item_of(text);
    if (!item) {
      return item.error();
    }
    change.items.push_back(item.value());
  }
  if (change.items.size() > home::playlist_items_max) {
    return Error{ErrorCode::value_invalid, "a list holds at most 10000 items: give fewer"};
  }
  return change;
}

/// An app that sends a change again, or late, gives its id and age. An age needs no right clock.
Result<home::ChangePersonal> with_id_and_time(home::ChangePersonal change,
                                              const http::Request& request, WallTime now) {
  const auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not percent-encoded properly"};
  }
  if (const auto text = query->find("changeId")) {
    change.id = home::ChangeId::parse(*text).value_or(home::ChangeId{});
    if (change.id.is_zero()) {
      return Error{ErrorCode::value_invalid, "changeId must be 32 random hexadecimal digits"};
    }
  }
  const auto age_ms = number_in(*query, "ageMs", 0, std::numeric_limits<std::uint32_t>::max());
  if (!age_ms) {
    return age_ms.error();
  }
  if (query->find("ageMs")) {
    change.at_ms = std::max<std::int64_t>(now.time_since_epoch().count() - age_ms.value(), 1);
    if (change.action == PersonalAction::count_play) {
      change.index = static_cast<std::uint32_t>(home::PlayTime::counted);
    }
  }
  return change;
}

http::Response change_response(const Result<home::ItemsPage>& page, PersonalAction action,
                               const MediaUrls& urls) {
  if (!page && page.error().code == ErrorCode::item_changed) {
    return http::problem(409, name_of(ErrorCode::item_changed),
                         "the playlist has changed: fetch it, and make the change again");
  }
  if (!page) {
    return http::problem_of(with_personal_limits(page.error()));
  }
  http::Response response;
  response.status = 204;
  if (!page.value().items.empty()) {
    response = ok(item_json(page.value().items.front(), urls));
    response.status = action == PersonalAction::create_playlist ? 201 : 200;
  }
  return response;
}

void record_change(const ApiContext& context, const PersonalRoute& route,
                   const http::ExchangePtr& exchange, const http::PathValues& values) {
  const auto home = home_of(values);
  const auto item = values.contains("item") ? item_of(values.at("item")) : ItemId{};
  const auto body = json_body(exchange->request(), route.members);
  auto change = body ? change_in(body.value()) : body.error();
  if (change) {
    change.value().action = route.action;
    change = with_id_and_time(std::move(change.value()), exchange->request(), context.now());
  }
  if (!home || !item || !change) {
    exchange->respond(http::problem_of(!home   ? home.error()
                                       : !item ? item.error()
                                               : change.error()));
    return;
  }
  change.value().item = item.value();
  const auto urls = urls_for(context, exchange->request(), home.value());
  context.library.record(home.value(), std::move(change.value()),
                         [exchange, urls, action = route.action](const auto& page) {
                           exchange->respond(change_response(page, action, urls));
                         });
}

}  // namespace

Error with_personal_limits(const Error& error) {
  if (error.code != ErrorCode::value_invalid || error.detail != explanation_of(error.code)) {
    return error;
  }
  return {error.code,
          "the index is past the end, or a limit is reached: 10000 items in a list, 1000 "
          "playlists, 250000 entries or marks and 64 MiB in all"};
}

void add_personal_routes(http::Router& router, const ApiContext& context) {
  for (const auto& route : personal_routes()) {
    router.add({route.method, "/api/v1/homes/{home}/" + route.path},
               [context, route](const auto& exchange, const auto& values) {
                 record_change(context, route, exchange, values);
               });
  }
}

}  // namespace hearth::gateway
