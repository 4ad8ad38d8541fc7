#include "nodes/home/api/personal_routes.hpp"

#include "actors/library/marks/personal_checks.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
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
  const auto since_ms = time_member(body, "favouriteAt");
  if (!since_ms) {
    return since_ms.error();
  }
  return {home::AddFavourite{
      item, since_ms.value() != 0 ? std::optional(since_ms.value()) : std::nullopt}};
}

ReadCommand read_rating(const ItemId& item, const Body& body) {
  const home::SetRating command{item, body.value("rating", 0U)};
  const auto checked = home::check_rating(command.stars);
  return checked ? ReadCommand(command) : checked.error();
}

ReadCommand read_position(const ItemId& item, const Body& body) {
  return {home::SetPosition{item, body.value("positionMs", 0U)}};
}

ReadCommand read_undo(const ItemId& item, const Body& body) {
  const auto change = undone_change_in(body);
  return change ? ReadCommand(home::UndoChange{item, change.value()}) : change.error();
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
  const auto checked = home::check_languages(command.languages);
  return checked ? ReadCommand(command) : checked.error();
}

Result<std::vector<ItemId>> entries_in(const Body& body) {
  std::vector<ItemId> entries;
  for (const auto& text : body.value("items", std::vector<std::string>{})) {
    const auto item = item_of(text);
    if (!item) {
      return item.error();
    }
    entries.push_back(item.value());
  }
  if (entries.size() > home::playlist_items_max) {
    return Error{ErrorCode::value_invalid, "a list holds at most 10000 items: give fewer"};
  }
  return entries;
}

Result<home::EditPlaylist> playlist_edit_in(const ItemId& playlist, const Body& body) {
  home::EditPlaylist command{playlist, body.value("name", "")};
  if (const auto named = check_new_name(command.name); !named && body.contains("name")) {
    return named.error();
  }
  command.edit.sets_sharing = body.contains("shared");
  command.edit.is_shared = body.value("shared", false);
  if (body.contains("comment")) {
    command.edit.comment = body.value("comment", "");
  }
  if (body.contains("rules")) {
    command.edit.rules = input::dump_json(body["rules"]);
  }
  if (const auto edited = home::check_edit(command.edit); !edited) {
    return edited.error();
  }
  return command;
}

ReadCommand read_playlist_edit(const ItemId& playlist, const Body& body) {
  const auto command = playlist_edit_in(playlist, body);
  return command ? ReadCommand(command.value()) : command.error();
}

ReadCommand read_new_playlist(const ItemId& /*item*/, const Body& body) {
  HEARTH_TRY_VALUE(head, playlist_edit_in({}, body));
  HEARTH_TRY_VALUE(entries, entries_in(body));
  return {home::CreatePlaylist{head.name, entries, head.edit}};
}

ReadCommand read_replacement(const ItemId& playlist, const Body& body) {
  const auto entries = entries_in(body);
  if (!entries) {
    return entries.error();
  }
  return {home::ReplaceEntries{.playlist = playlist,
                               .items = entries.value(),
                               .with_missing = true,
                               .revision = body.value("revision", 0U)}};
}

ReadCommand read_further_entries(const ItemId& playlist, const Body& body) {
  const auto entries = entries_in(body);
  return entries ? ReadCommand(home::AppendEntries{playlist, entries.value()}) : entries.error();
}

ReadCommand read_queue(const ItemId& /*item*/, const Body& body) {
  const auto entries = entries_in(body);
  if (!entries) {
    return entries.error();
  }
  return {home::SaveQueue{entries.value(), body.value("index", 0U), body.value("positionMs", 0U)}};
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

Result<home::PersonalChange> change_in(const http::Request& request, const PersonalRoute& route,
                                       const ItemId& item) {
  HEARTH_TRY_VALUE(body, json_body(request, route.members));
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
    const auto list = item_of(*query->find("list"));
    if (!list) {
      return list.error();
    }
    queue->list = list.value();
  }
  const auto age_ms = number_in(*query, "ageMs", 0, std::numeric_limits<std::uint32_t>::max());
  if (!age_ms) {
    return age_ms.error();
  }
  if (query->find("ageMs")) {
    change.made_at_ms = std::max<std::int64_t>(now.time_since_epoch().count() - age_ms.value(), 1);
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

Result<void> record_change(const ApiContext& context, const PersonalRoute& route,
                           const http::ExchangePtr& exchange, const http::PathValues& values) {
  HEARTH_TRY_VALUE(home, home_of(values));
  HEARTH_TRY_VALUE(item, values.contains("item") ? item_of(values.at("item")) : ItemId{});
  HEARTH_TRY_VALUE(from_body, change_in(exchange->request(), route, item));
  HEARTH_TRY_VALUE(change, with_query(std::move(from_body), exchange->request(), context.now()));
  const bool creates = change.is<home::CreatePlaylist>();
  const auto urls = urls_for(context, exchange->request(), home);
  context.library.record(home, std::move(change), [exchange, urls, creates](const auto& page) {
    exchange->respond(change_response(page, creates, urls));
  });
  return {};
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

Result<void> record_tracks(const ApiContext& context, const http::ExchangePtr& exchange,
                           const http::PathValues& values) {
  using Type = JsonMember::Type;
  const auto& request = exchange->request();
  HEARTH_TRY_VALUE(home, home_of(values));
  HEARTH_TRY_VALUE(item, item_of(values.at("item")));
  const std::vector<JsonMember> members{
      {"sound", Type::number}, {"subtitle", Type::number}, {"forcedOnly", Type::flag}};
  HEARTH_TRY_VALUE(body, json_body(request, members));
  HEARTH_TRY_VALUE(queried, with_query({}, request, context.now()));
  const auto answer =
      [exchange, urls = urls_for(context, request, home)](const Result<home::ItemsPage>& page) {
        exchange->respond(change_response(page, false, urls));
      };
  const auto record = [&library = context.library, home, body, queried,
                       answer](const Result<home::Item>& shown) {
    if (const auto languages = read_tracks(shown, body)) {
      library.record(home, {home::SetLanguages{languages.value()}, queried.id, queried.made_at_ms},
                     answer);
    } else {
      answer(languages.error());
    }
  };
  context.library.show(home, item, record);
  return {};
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
               answering_errors([context, route](const auto& exchange, const auto& values) {
                 return record_change(context, route, exchange, values);
               }));
  }
  router.add({"PUT", "/api/v1/homes/{home}/items/{item}/tracks"},
             answering_errors([context](const auto& exchange, const auto& values) {
               return record_tracks(context, exchange, values);
             }));
}

}  // namespace hearth::gateway
