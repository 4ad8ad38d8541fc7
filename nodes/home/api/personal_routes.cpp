#include "nodes/home/api/personal_routes.hpp"

#include "actors/library/marks/personal_checks.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

namespace hearth::gateway {

namespace {

using Body = nlohmann::json;
using ReadCommand = Result<home::PersonalCommand>;

// A remote home sends error codes without their details, so what can be checked here is.

/// Zero if `body` lacks the member.
Result<std::int64_t> time_member(const nlohmann::json& body, const std::string& name) {
  const std::int64_t ms = time_ms_of(body.value(name, "")).value_or(0);
  if (body.contains(name) && ms <= 0) {
    return Error{ErrorCode::value_invalid, name + " must be a time such as 2026-01-31T18:30:00Z"};
  }
  return ms;
}

ReadCommand read_progress(const ItemId& item, const Body& body) {
  const auto& files = body["files"];
  using Type = JsonMember::Type;
  const std::vector<JsonMember> members{{"id", Type::text, true},
                                        {"playCount", Type::number},
                                        {"playedAt"},
                                        {"positionMs", Type::number}};
  if (files.empty() || files.size() > home::imported_items_max) {
    return Error{ErrorCode::value_invalid, "files takes 1 to 200 entries: send more in parts"};
  }
  home::RestoreProgress command{item};
  for (const auto& file : files) {
    HEARTH_TRY(check_members(file, members));
    HEARTH_TRY_VALUE(id, item_of(file.value("id", "")));
    HEARTH_TRY_VALUE(played_at_ms, time_member(file, "playedAt"));
    command.files.push_back(
        {id, file.value("playCount", 0U), played_at_ms, file.value("positionMs", 0U)});
  }
  return {std::move(command)};
}

template <class Command>
ReadCommand without_body(const ItemId& item, const Body& /*body*/) {
  return {Command{item}};
}

ReadCommand read_favourite(const ItemId& item, const Body& body) {
  HEARTH_TRY_VALUE(since_ms, time_member(body, "favouriteAt"));
  return {home::AddFavourite{item, since_ms != 0 ? std::optional(since_ms) : std::nullopt}};
}

ReadCommand read_rating(const ItemId& item, const Body& body) {
  const home::SetRating command{item, body.value("rating", 0U)};
  HEARTH_TRY(home::check_rating(command.stars));
  return {command};
}

ReadCommand read_position(const ItemId& item, const Body& body) {
  return {home::SetPosition{item, body.value("positionMs", 0U)}};
}

ReadCommand read_undo(const ItemId& item, const Body& body) {
  HEARTH_TRY_VALUE(change, undone_change_in(body));
  return {home::UndoChange{item, change}};
}

ReadCommand read_forgotten(const ItemId& /*item*/, const Body& body) {
  home::ForgetHistory command;
  for (const auto& text : body.value("changes", std::vector<std::string>{})) {
    const auto id = home::ChangeId::parse(text);
    if (!id || command.changes.size() == home::history_steps_max) {
      return Error{ErrorCode::value_invalid,
                   "changes takes up to 200 ids of the history's entries"};
    }
    command.changes.push_back(*id);
  }
  return {std::move(command)};
}

ReadCommand read_clearing(const ItemId& /*item*/, const Body& /*body*/) {
  return {home::ForgetHistory{.is_all = true}};
}

ReadCommand read_languages(const ItemId& /*item*/, const Body& body) {
  const home::SetLanguages command{{body.value("sound", ""), body.value("subtitles", "")}};
  HEARTH_TRY(home::check_languages(command.languages));
  return {command};
}

Result<std::vector<ItemId>> entries_in(const Body& body) {
  std::vector<ItemId> entries;
  for (const auto& text : body.value("items", std::vector<std::string>{})) {
    HEARTH_TRY_VALUE(item, item_of(text));
    entries.push_back(item);
  }
  if (entries.size() > home::playlist_items_max) {
    return Error{ErrorCode::value_invalid, "a list holds at most 10000 items: give fewer"};
  }
  return entries;
}

Result<home::EditPlaylist> playlist_edit_in(const ItemId& playlist, const Body& body) {
  home::EditPlaylist command{playlist, body.value("name", "")};
  if (body.contains("name")) {
    HEARTH_TRY(check_new_name(command.name));
  }
  command.edit.sets_sharing = body.contains("shared");
  command.edit.is_shared = body.value("shared", false);
  if (body.contains("comment")) {
    command.edit.comment = body.value("comment", "");
  }
  if (body.contains("rules")) {
    command.edit.rules = input::dump_json(body["rules"]);
  }
  HEARTH_TRY(home::check_edit(command.edit));
  return command;
}

ReadCommand read_playlist_edit(const ItemId& playlist, const Body& body) {
  HEARTH_TRY_VALUE(command, playlist_edit_in(playlist, body));
  return {std::move(command)};
}

ReadCommand read_new_playlist(const ItemId& /*item*/, const Body& body) {
  HEARTH_TRY_VALUE(head, playlist_edit_in({}, body));
  HEARTH_TRY_VALUE(entries, entries_in(body));
  return {home::CreatePlaylist{head.name, entries, head.edit}};
}

ReadCommand read_replacement(const ItemId& playlist, const Body& body) {
  HEARTH_TRY_VALUE(entries, entries_in(body));
  return {home::ReplaceEntries{.playlist = playlist,
                               .items = entries,
                               .with_missing = true,
                               .revision = body.value("revision", 0U)}};
}

ReadCommand read_further_entries(const ItemId& playlist, const Body& body) {
  HEARTH_TRY_VALUE(entries, entries_in(body));
  return {home::AppendEntries{playlist, entries}};
}

ReadCommand read_queue(const ItemId& /*item*/, const Body& body) {
  HEARTH_TRY_VALUE(entries, entries_in(body));
  return {home::SaveQueue{entries, body.value("index", 0U), body.value("positionMs", 0U)}};
}

struct PersonalRoute {
  std::string method;
  std::string path;  ///< Below /api/v1/homes/{home}/.
  /// `item` is that of the path, or zero. The body has been checked against `members`.
  ReadCommand (*read)(const ItemId& item, const Body& body);
  std::vector<JsonMember> members;
};

std::vector<PersonalRoute> personal_routes() {
  using Type = JsonMember::Type;
  const JsonMember entries{"items", Type::texts, true};
  const JsonMember shared{"shared", Type::flag};
  const JsonMember rules{"rules", Type::object};
  return {
      {"PUT", "items/{item}/favourite", read_favourite, {{"favouriteAt"}}},
      {"DELETE", "items/{item}/favourite", without_body<home::RemoveFavourite>, {}},
      {"POST", "items/{item}/plays", without_body<home::CountPlay>, {{"playedAt", Type::text}}},
      {"PUT", "items/{item}/rating", read_rating, {{"rating", Type::number, true}}},
      {"PUT", "items/{item}/watched", without_body<home::SetWatched>, {}},
      {"DELETE", "items/{item}/watched", without_body<home::SetUnwatched>, {}},
      {"PUT", "items/{item}/progress", read_progress, {{"files", Type::objects, true}}},
      {"PUT", "items/{item}/hidden", without_body<home::HideSeries>, {}},
      {"DELETE", "items/{item}/hidden", without_body<home::UnhideSeries>, {}},
      {"POST", "items/{item}/undo", read_undo, {{"change", Type::text, true}}},
      {"POST", "history/remove", read_forgotten, {{"changes", Type::texts, true}}},
      {"DELETE", "history", read_clearing, {}},
      {"PUT", "languages", read_languages, {{"sound"}, {"subtitles"}}},
      {"PUT", "items/{item}/position", read_position, {{"positionMs", Type::number, true}}},
      {"POST",
       "playlists",
       read_new_playlist,
       {{"name", Type::text, true}, {"items", Type::texts}, {"comment"}, shared, rules}},
      {"PATCH", "playlists/{item}", read_playlist_edit, {{"name"}, {"comment"}, shared, rules}},
      {"DELETE", "playlists/{item}", without_body<home::DeletePlaylist>, {}},
      {"PUT", "playlists/{item}/items", read_replacement, {entries, {"revision", Type::number}}},
      {"POST", "playlists/{item}/items", read_further_entries, {entries}},
      {"PUT",
       "queue",
       read_queue,
       {entries, {"index", Type::number}, {"positionMs", Type::number}}},
  };
}

Result<home::PersonalChange> change_in(const HomeRequest& asked, const PersonalRoute& route) {
  const auto& values = asked.values;
  HEARTH_TRY_VALUE(item, values.contains("item") ? item_of(values.at("item")) : ItemId{});
  HEARTH_TRY_VALUE(body, json_body(asked.request, route.members));
  HEARTH_TRY_VALUE(played_at_ms, time_member(body, "playedAt"));
  HEARTH_TRY_VALUE(command, route.read(item, body));
  return home::PersonalChange{.command = std::move(command), .made_at_ms = played_at_ms};
}

/// An app that sends a change again, or late, gives its id and age. An age needs no right clock.
/// A queue's list is in the query too.
Result<home::PersonalChange> with_query(home::PersonalChange change, const http::Request& request,
                                        WallTime now) {
  const auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not percent-encoded properly"};
  }
  HEARTH_TRY_VALUE(id, change_id_in(*query));
  change.id = id;
  if (auto* queue = std::get_if<home::SaveQueue>(&change.command);
      queue != nullptr && query->find("list")) {
    HEARTH_TRY_VALUE(list, item_of(*query->find("list")));
    queue->list = list;
  }
  HEARTH_TRY_VALUE(age_ms,
                   number_in(*query, "ageMs", 0, std::numeric_limits<std::uint32_t>::max()));
  if (query->find("ageMs")) {
    change.made_at_ms = std::max<std::int64_t>(now.time_since_epoch().count() - age_ms, 1);
    if (auto* play = std::get_if<home::CountPlay>(&change.command)) {
      play->time = home::PlayTime::counted;
    }
  }
  return change;
}

http::Response change_response(const Result<home::ItemsPage>& page, bool creates,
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
    response.status = creates ? 201 : 200;
  }
  return response;
}

Task<http::Response> record_change(const PersonalRoute& route, const HomeRequest& asked) {
  auto from_body = co_await change_in(asked, route);
  auto change = co_await with_query(std::move(from_body), asked.request, asked.context.now());
  const bool creates = change.is<home::CreatePlaylist>();
  const auto page = co_await asked.library.record(std::move(change)).result();
  co_return change_response(page, creates, asked.urls);
}

Result<home::Languages> read_tracks(const Result<home::Item>& shown, const Body& body) {
  HEARTH_TRY(shown);
  const auto& details = shown.value().details;
  const auto index = [&body](const char* name) {
    return body.contains(name) ? std::optional(body.value(name, 0U)) : std::nullopt;
  };
  const media::PlaybackChoices choices{.sound = index("sound"),
                                       .subtitle = index("subtitle"),
                                       .wants_forced_only = body.value("forcedOnly", false)};
  if (shown.value().kind != home::ItemKind::video || choices.sound >= details.sounds.size() ||
      choices.subtitle >= details.subtitles.size() + details.picture_subtitles.size()) {
    return Error{ErrorCode::value_invalid,
                 "this item has no such track: count a video's sounds and subtitles from 0"};
  }
  return media::languages_choosing(shown.value(), choices);
}

Task<http::Response> record_tracks(const HomeRequest& asked) {
  using Type = JsonMember::Type;
  const std::vector<JsonMember> members{
      {"sound", Type::number}, {"subtitle", Type::number}, {"forcedOnly", Type::flag}};
  const auto item = co_await item_of(asked.values.at("item"));
  const auto body = co_await json_body(asked.request, members);
  auto change = co_await with_query({}, asked.request, asked.context.now());
  const auto languages = read_tracks(co_await asked.library.show(item).result(), body);
  if (!languages) {
    co_return change_response(languages.error(), false, asked.urls);
  }
  change.command = home::SetLanguages{languages.value()};
  const auto page = co_await asked.library.record(std::move(change)).result();
  co_return change_response(page, false, asked.urls);
}

}  // namespace

Result<home::ChangeId> change_id_in(const http::Query& query) {
  const auto text = query.find("changeId");
  const auto id = home::ChangeId::parse(text.value_or("")).value_or(home::ChangeId{});
  if (text && id.is_zero()) {
    return Error{ErrorCode::value_invalid, "changeId must be 32 random hexadecimal digits"};
  }
  return id;
}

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
               home_route(context, std::bind_front(record_change, route)));
  }
  router.add({"PUT", "/api/v1/homes/{home}/items/{item}/tracks"},
             home_route(context, record_tracks));
}

}  // namespace hearth::gateway
