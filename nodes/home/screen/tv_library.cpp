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
#include <variant>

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
void list_for_tv(media::MediaSource& library, const NodeId& home, const Result<Question>& question,
                 const std::string& pictures_url, const http::ExchangePtr& exchange) {
  if (!question) {
    exchange->respond(http::problem_of(question.error()));
    return;
  }
  const auto answer = [home, pictures_url, exchange,
                       asked = question.value()](const Result<home::LibraryAnswer>& answered) {
    if (!answered) {
      exchange->respond(http::problem_of(answered.error()));
      return;
    }
    const auto& page = std::get<home::ItemsPage>(answered.value());
    nlohmann::ordered_json json{{"id", to_text(asked.parent)},
                                {"items", nlohmann::ordered_json::array()}};
    for (const auto& item : page.items) {
      json["items"].push_back(tv_item_json(item, home, pictures_url));
    }
    if (!page.next.empty()) {
      json["next"] = page.next;
    }
    if (asked.options.counts) {
      json["total"] = page.total;
    }
    exchange->respond(gateway::ok(json));
  };
  auto present = question.value();
  present.options.with_missing = false;  // What a viewer has imported lies in no folder.
  library.ask(home, present, answer);
}

void list_history_for_tv(media::MediaSource& library, const NodeId& home,
                         const std::string& pictures_url, const http::ExchangePtr& exchange) {
  const auto answer = [home, pictures_url, exchange](const Result<home::ItemsPage>& page) {
    const auto describe = [&](auto& item) { return tv_item_json(item, home, pictures_url); };
    exchange->respond(page ? gateway::ok(gateway::history_json(page.value(), describe))
                           : http::problem_of(page.error()));
  };
  if (const auto question = gateway::history_question(exchange->request())) {
    library.browse(home, question.value(), answer);
  } else {
    answer(question.error());
  }
}

Result<home::UndoChange> read_tv_undo(const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"item"}, {"change"}}));
  HEARTH_TRY_VALUE(item, gateway::item_of(body.value("item", "")));
  HEARTH_TRY_VALUE(change, gateway::undone_change_in(body));
  return home::UndoChange{item, change};
}

void undo_for_tv(media::MediaSource& library, const NodeId& home,
                 const http::ExchangePtr& exchange) {
  const auto answer = [exchange](const Result<home::ItemsPage>& done) {
    exchange->respond(done ? gateway::json_response(200, "{}") : http::problem_of(done.error()));
  };
  if (const auto undo = read_tv_undo(exchange->request())) {
    library.record(home, {undo.value()}, answer);
  } else {
    answer(undo.error());
  }
}

/// `tv.login` is the TV's own grant, or that of a viewer.
void answer_tv(ScreenService& screens, const home::Screen& tv, const std::vector<std::string>& path,
               const http::ExchangePtr& exchange) {
  const auto& context = screens.context();
  const auto& request = exchange->request();
  const auto route = fmt::format("{} {}{}", request.method, path.at(1), path.size() > 2 ? "/" : "");
  const auto id = ItemId::parse(path.back());
  const auto library =
      std::make_shared<media::GrantSource>(context.loop, context.source, context.home, tv.login);
  const auto pictures_url =
      fmt::format("{}{}{}/pictures/", gateway::origin_of(request), screen_path, path.front());
  if (route == "GET items") {
    list_for_tv(*library, context.home, gateway::browse_question(request, {}), pictures_url,
                exchange);
  } else if (route == "GET search") {
    list_for_tv(*library, context.home, gateway::search_question(request, {}), pictures_url,
                exchange);
  } else if (route == "GET history") {
    list_history_for_tv(*library, context.home, pictures_url, exchange);
  } else if (route == "POST undo") {
    undo_for_tv(*library, context.home, exchange);
  } else if (route == "GET items/" && id) {
    library->show(
        context.home, *id,
        [home = context.home, pictures_url, exchange](const Result<home::Item>& item) {
          exchange->respond(item ? gateway::ok(tv_item_json(item.value(), home, pictures_url))
                                 : http::problem_of(item.error()));
        });
  } else if (route == "GET pictures/" && id) {
    const auto keep_own = [](const http::Request& /*request*/, http::Response& response) {
      response.fields.set("cross-origin-resource-policy", "same-origin");
    };
    gateway::serve_media_request(
        context.loop, *library, {{}, {context.home, *id, home::StreamPart::art}, "thumbnail.jpg"},
        std::make_shared<gateway::AmendedExchange>(exchange, library, keep_own));
  } else if (route == "POST play") {
    const auto answer = [exchange](const Result<void>& done) {
      exchange->respond(done ? gateway::json_response(200, "{}") : http::problem_of(done.error()));
    };
    if (const auto wish = renderer::read_play_request(request, {context.home, tv.login})) {
      screens.parts_of(tv.id).player->play(wish.value(), answer);
    } else {
      answer(wish.error());
    }
  } else {
    exchange->respond(http::problem(404, "not_found", "There is nothing at this path."));
  }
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

void handle_tv_library(ScreenService& screens, const home::Screen& tv,
                       const std::vector<std::string>& path, const http::ExchangePtr& exchange) {
  const auto query = http::Query::parse(exchange->request().query);
  const auto chosen = query ? query->find("viewer").value_or("") : "";
  const bool lists = exchange->request().method == "GET" && path.at(1) == "viewers";
  if (chosen.empty() && !lists) {
    answer_tv(screens, tv, path, exchange);
    return;
  }
  const auto answer = [&screens, tv, path, exchange, chosen,
                       lists](const Result<std::vector<home::Grant>>& viewers) {
    if (!viewers || lists) {
      exchange->respond(viewers ? gateway::ok(viewers_json(tv.login, viewers.value()))
                                : http::problem_of(viewers.error()));
      return;
    }
    const auto viewer = std::ranges::find(viewers.value(), chosen,
                                          [](const home::Grant& each) { return to_text(each.id); });
    if (viewer == viewers.value().end() || screens.policy().find(tv.id) == nullptr) {
      exchange->respond(
          http::problem_of({ErrorCode::not_allowed, "this person does not watch on this TV"}));
      return;
    }
    auto watched = tv;
    watched.login = *viewer;
    answer_tv(screens, watched, path, exchange);
  };
  ask_about_viewers(screens, home::local_token(), home::ListViewers{tv.id}, answer);
}

}  // namespace hearth::screen
