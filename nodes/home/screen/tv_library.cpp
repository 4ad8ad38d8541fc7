#include "nodes/home/screen/tv_library.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "messages/base/result.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/media/grant_source.hpp"
#include "nodes/home/renderer/play_request.hpp"
#include "nodes/home/screen/household_tvs.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::screen {

namespace {

/// Keeps the fields that the page shows, and points its pictures below the screen's own path. The
/// URLs of files are left out, because the TV gets those only from its player. So is the time of
/// the last play, which may have been on the viewer's phone.
nlohmann::ordered_json tv_item_json(const home::Item& item, const NodeId& home,
                                    const std::string& pictures_url) {
  const gateway::Capabilities unused{{}};
  auto json = gateway::item_json(item, {unused, "", home, {}, "-"});
  for (const auto* name :
       {"mediaUrl", "artUrl", "zipUrl", "transcodeUrl", "hlsUrl", "lyricsUrl", "subtitles",
        "thumbnailUrl", "posterUrl", "backdropUrl", "rules", "problem", "playedAt"}) {
    json.erase(name);
  }
  for (const auto& [name, id] : {std::pair("thumbnailUrl", item.context.picture),
                                 {"posterUrl", item.context.film.poster},
                                 {"backdropUrl", item.context.film.backdrop}}) {
    if (!id.is_zero()) {
      json[name] = pictures_url + to_text(id);
    }
  }
  json["sortName"] = home::sort_name_of(item);  // The jump to a letter needs it of films too.
  return json;
}

/// `question` is a `BrowseItems` or a `SearchItems`.
template <class Question>
Task<http::Response> list_for_tv(media::Library library, Result<Question> read,
                                 const std::string& pictures_url) {
  auto question = co_await std::move(read);
  question.options.with_missing = false;  // What a viewer has imported lies in no folder.
  const auto page = co_await library.ask(question);
  nlohmann::ordered_json json{{"id", to_text(question.parent)},
                              {"items", nlohmann::ordered_json::array()}};
  for (const auto& item : page.items) {
    json["items"].push_back(tv_item_json(item, library.home(), pictures_url));
  }
  if (!page.next.empty()) {
    json["next"] = page.next;
  }
  if (question.options.counts) {
    json["total"] = page.total;
  }
  co_return gateway::ok(json);
}

std::string route_of_tv(const http::Request& request, const std::vector<std::string>& path) {
  return fmt::format("{} {}{}", request.method, path.at(1), path.size() > 2 ? "/" : "");
}

Result<home::UndoChange> read_tv_undo(const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"item"}, {"change"}}));
  HEARTH_TRY_VALUE(item, gateway::item_of(body.value("item", "")));
  HEARTH_TRY_VALUE(change, gateway::undone_change_in(body));
  return home::UndoChange{item, change};
}

/// `tv.login` is the TV's own grant, or that of a viewer, and `library` is bound to it.
Task<http::Response> answer_tv(ScreenService& screens, const home::Screen& tv,
                               media::Library library, const std::vector<std::string>& path,
                               const http::Request& request) {
  const auto route = route_of_tv(request, path);
  const auto pictures_url =
      fmt::format("{}{}{}/pictures/", gateway::origin_of(request), screen_path, path.front());
  const auto describe = [&](const home::Item& item) {
    return tv_item_json(item, library.home(), pictures_url);
  };
  if (route == "GET items") {
    co_return co_await list_for_tv(library, gateway::browse_question(request, {}), pictures_url);
  }
  if (route == "GET search") {
    co_return co_await list_for_tv(library, gateway::search_question(request, {}), pictures_url);
  }
  if (route == "GET history") {
    const auto question = co_await gateway::history_question(request);
    const auto page = co_await library.browse(question);
    co_return gateway::ok(gateway::history_json(page, describe));
  }
  if (const auto id = ItemId::parse(path.back()); route == "GET items/" && id) {
    const auto item = co_await library.show(*id);
    co_return gateway::ok(describe(item));
  }
  if (route == "POST undo") {
    const auto undo = co_await read_tv_undo(request);
    const home::PersonalChange change{undo};
    co_await library.record(change);
  } else if (route == "POST play") {
    const renderer::Listener listener{library.home(), tv.login};
    const auto wish = co_await renderer::read_play_request(request, listener);
    const auto play = [&](const auto& done) { screens.parts_of(tv.id).player->play(wish, done); };
    co_await Task<>::of_reply(play);
  } else {
    co_return http::problem(404, "not_found", "There is nothing at this path.");
  }
  co_return gateway::json_response(200, "{}");
}

/// The TV's own person comes last, and has no id.
nlohmann::ordered_json viewers_json(const home::Grant& tv,
                                    const std::vector<home::Grant>& viewers) {
  auto listed = nlohmann::ordered_json::array();
  for (const auto& viewer : viewers) {
    listed.push_back({{"id", to_text(viewer.id)}, {"name", viewer.person}});
  }
  if (std::ranges::count(viewers, tv.person, &home::Grant::person) == 0) {
    listed.push_back({{"id", ""}, {"name", tv.person}});
  }
  return {{"viewers", listed}};
}

}  // namespace

Task<> handle_tv_library(ScreenService& screens, home::Screen tv, std::vector<std::string> path,
                         http::ExchangePtr exchange) {
  const auto& request = exchange->request();
  const auto query = http::Query::parse(request.query);
  const auto chosen = query ? query->find("viewer").value_or("") : "";
  const bool lists = request.method == "GET" && path.at(1) == "viewers";
  if (lists || !chosen.empty()) {
    const home::AccessCommand command = home::ListViewers{tv.id};
    const auto viewers = co_await ask_about_viewers(screens, home::local_token(), command);
    if (lists) {
      exchange->respond(gateway::ok(viewers_json(tv.login, viewers)));
      co_return {};
    }
    const auto viewer = std::ranges::find(viewers, chosen,
                                          [](const home::Grant& each) { return to_text(each.id); });
    if (viewer == viewers.end() || screens.policy().find(tv.id) == nullptr) {
      co_return Error{ErrorCode::not_allowed, "this person does not watch on this TV"};
    }
    tv.login = *viewer;
  }
  const auto& context = screens.context();
  const auto source =
      std::make_shared<media::GrantSource>(context.loop, context.source, context.home, tv.login);
  if (const auto id = ItemId::parse(path.back());
      id && route_of_tv(request, path) == "GET pictures/") {
    const auto keep_own = [](const http::Request& /*request*/, http::Response& response) {
      response.fields.set("cross-origin-resource-policy", "same-origin");
    };
    gateway::serve_media_request(
        context.loop, *source, {{}, {context.home, *id, home::StreamPart::art}, "thumbnail.jpg"},
        std::make_shared<gateway::AmendedExchange>(exchange, source, keep_own));
    co_return {};
  }
  const media::Library library(*source, context.home);
  auto response = co_await answer_tv(screens, tv, library, path, request);
  exchange->respond(std::move(response));
  co_return {};
}

}  // namespace hearth::screen
