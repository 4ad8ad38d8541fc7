#include "nodes/home/outside/tmdb_routes.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/home/list_messages.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/outside/tmdb_service.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hearth::outside {

namespace {

using ShownJson = nlohmann::ordered_json;
using gateway::JsonMember;

/// Somebody waits for these requests.
constexpr Millis owner_patience{5000};
constexpr std::size_t unmatched_shown_max = 200;
constexpr std::array match_state_names{"off",     "notWanted", "waiting",
                                       "matched", "unmatched", "undone"};

TmdbClient client_for_owner(const TmdbContext& context, TmdbAccess access) {
  return {context.ask, std::move(access), context.stop, owner_patience};
}

ShownJson title_json(const TmdbTitle& title) {
  ShownJson json{{"tmdbId", title.id}, {"title", title.title}};
  if (title.year != 0) {
    json["year"] = title.year;
  }
  if (!title.original_title.empty() && title.original_title != title.title) {
    json["originalTitle"] = title.original_title;
  }
  if (!title.plot.empty()) {
    json["plot"] = title.plot;
  }
  return json;
}

ShownJson query_json(const home::FilmQuery& query) {
  ShownJson json{{"kind", query.is_series ? "series" : "film"}, {"title", query.title}};
  if (query.year != 0) {
    json["year"] = query.year;
  }
  return json;
}

http::Response tmdb_response(const TmdbService& service) {
  const auto status = service.status();
  ShownJson json{{"enabled", service.is_on()}, {"language", service.access().language}};
  for (const auto state :
       {MatchState::matched, MatchState::waiting, MatchState::unmatched, MatchState::undone}) {
    json[match_state_names.at(static_cast<std::size_t>(state))] =
        std::ranges::count(status.titles, state, &MatchStatus::state);
  }
  auto names = ShownJson::array();
  for (const auto& each : status.titles) {
    if (each.state == MatchState::unmatched && names.size() < unmatched_shown_max) {
      names.push_back(query_json(each.query));
    }
  }
  json["unmatchedNames"] = std::move(names);
  if (!status.problem.empty()) {
    json["problem"] = status.problem;
  }
  return setup::fresh_json(json);
}

/// A key that TMDB cannot be asked about just now is accepted.
Result<void> change_access(const TmdbContext& context, const http::Request& request) {
  auto access = context.service.access();
  if (request.method == "DELETE") {
    return context.service.set_access({"", access.language});
  }
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"key"}, {"language"}}));
  const bool has_key = body.contains("key");
  const auto key = has_key ? read_credential(text_in(body, "key"), "TMDB key") : access.key;
  const auto language = read_tmdb_language(body.value("language", access.language));
  HEARTH_TRY(key);
  HEARTH_TRY(language);
  if (key.value().empty()) {
    return Error{ErrorCode::value_invalid, "the lookup is off: give your TMDB key to turn it on"};
  }
  access = {key.value(), language.value()};
  if (has_key) {
    const auto tried = client_for_owner(context, access).get("configuration");
    if (!tried && tried.error().code == ErrorCode::not_allowed) {
      return Error{ErrorCode::value_invalid, tried.error().detail};
    }
  }
  return context.service.set_access(access);
}

/// The video that stands for a film or a series.
struct MatchedVideo {
  ItemId id;
  home::VideoPlace place;
};

/// A series or a season goes by its first episode.
Task<MatchedVideo> find_video(const TmdbContext& context, media::Library library, ItemId id) {
  auto item = co_await library.show(id);
  while (item.kind != home::ItemKind::video) {
    if (item.collection != home::Collection::series &&
        item.collection != home::Collection::season) {
      co_return Error{ErrorCode::value_invalid, "only a film or a series has a match at TMDB"};
    }
    auto page = co_await library.browse({item.id, "", 1});
    if (page.items.empty()) {
      co_return Error{ErrorCode::item_gone, "it has no episodes"};
    }
    item = std::move(page.items.front());
  }
  auto place = co_await Task<home::VideoPlace>::of_reply(
      [&](auto reply) { context.locate(item.id, std::move(reply)); });
  co_return MatchedVideo{item.id, std::move(place)};
}

http::Response match_response(const TmdbContext& context, const MatchedVideo& video) {
  const auto status = context.service.status_of(video.place);
  ShownJson json{{"state", match_state_names.at(static_cast<std::size_t>(status.state))},
                 {"videoId", to_text(video.id)},
                 {"picked", status.is_picked}};
  if (!status.query.title.empty()) {
    json["name"] = query_json(status.query);
  }
  if (status.match.id != 0) {
    json["match"] = title_json(status.match);
  }
  return setup::fresh_json(json);
}

Result<home::FilmQuery> wanted_query(const TmdbContext& context, const MatchedVideo& video) {
  const auto status = context.service.status_of(video.place);
  if (status.state == MatchState::off) {
    return Error{ErrorCode::value_invalid, "the lookup is off: give your TMDB key to turn it on"};
  }
  if (status.state == MatchState::not_wanted) {
    return Error{ErrorCode::value_invalid,
                 "this video has an NFO file, which always wins, or it is no film or episode, or "
                 "the scan has not come to it yet"};
  }
  return status.query;
}

Result<http::Response> change_match(const TmdbContext& context, const MatchedVideo& video,
                                    const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"tmdbId", JsonMember::Type::number}}));
  HEARTH_TRY_VALUE(query, wanted_query(context, video));
  std::optional<std::uint32_t> id;
  if (request.method == "DELETE") {
    id = 0;
  } else if (body.contains("tmdbId")) {
    id = body.at("tmdbId").get<std::uint32_t>();
    const auto tried =
        client_for_owner(context, context.service.access()).get(tmdb_path(query.is_series, *id));
    if (*id == 0 || (!tried && tried.error().code == ErrorCode::not_found)) {
      return Error{ErrorCode::value_invalid, "TMDB has nothing with this id: search for the title"};
    }
  }
  HEARTH_TRY(context.service.pick(query, id));
  return match_response(context, video);
}

Result<http::Response> list_candidates(const TmdbContext& context, const MatchedVideo& video,
                                       const http::Request& request) {
  const auto parameters = http::Query::parse(request.query);
  const auto typed = parameters ? parameters->find("q").value_or("") : "";
  if (!parameters || !is_utf8(typed) || typed.size() > limits::title_bytes_max) {
    return Error{ErrorCode::value_invalid, "q is too long, or is not UTF-8"};
  }
  HEARTH_TRY_VALUE(query, wanted_query(context, video));
  auto tmdb = client_for_owner(context, context.service.access());
  HEARTH_TRY_VALUE(found, find_candidates(tmdb, query, normalize_typed(typed)));
  auto candidates = ShownJson::array();
  std::ranges::transform(found, std::back_inserter(candidates), title_json);
  return setup::fresh_json({{"candidates", std::move(candidates)}});
}

using MatchWork = Result<http::Response> (*)(const TmdbContext&, const MatchedVideo&,
                                             const http::Request&);

/// TMDB's refusals must not look like the home's own.
http::Response tmdb_problem(const Error& error) {
  const bool is_tmdbs =
      error.code == ErrorCode::not_allowed || error.code == ErrorCode::certificate_invalid;
  return http::problem_of({is_tmdbs ? ErrorCode::unreachable : error.code, error.detail});
}

/// `work` may block. Without it, the answer is the match as it is.
Task<> answer_about_match(const TmdbContext& context, MatchWork work,
                          const http::ExchangePtr& exchange, const http::PathValues& values) {
  const auto home_id = NodeId::parse(values.at("home"));
  const auto item = ItemId::parse(values.at("item"));
  if (!home_id || !item) {
    co_return Error{home_id ? ErrorCode::item_unknown : ErrorCode::home_unknown, ""};
  }
  const auto video = co_await find_video(context, {context.library, *home_id}, *item);
  if (work == nullptr) {
    exchange->respond(match_response(context, video));
    co_return {};
  }
  context.thread.answer(exchange, [context, work, video, request = exchange->request()] {
    const auto response = work(context, video, request);
    return response ? response.value() : tmdb_problem(response.error());
  });
  co_return {};
}

http::RouteHandler match_handler(const TmdbContext& context, MatchWork work) {
  return http::serving(std::bind_front(answer_about_match, context, work));
}

}  // namespace

void add_tmdb_routes(http::Router& router, const TmdbContext& context) {
  const std::string settings = "/api/v1/manage/tmdb";
  const std::string match = "/api/v1/homes/{home}/items/{item}/match";
  router.add({"GET", settings}, [&service = context.service](const auto& exchange, const auto&) {
    exchange->respond(tmdb_response(service));
  });
  router.add({"GET", match}, match_handler(context, nullptr));
  router.add({"GET", match + "/candidates"}, match_handler(context, list_candidates));
  for (const auto* method : {"PUT", "DELETE"}) {
    router.add({method, match}, match_handler(context, change_match));
    router.add({method, settings}, [context](const auto& exchange, const auto& /*values*/) {
      context.thread.answer(exchange, [context, request = exchange->request()] {
        const auto done = change_access(context, request);
        return done ? tmdb_response(context.service) : http::problem_of(done.error());
      });
    });
  }
}

}  // namespace hearth::outside
