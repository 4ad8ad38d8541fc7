#include "nodes/home/renderer/renderer_routes.hpp"

#include "messages/home/views.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::renderer {

namespace {

using Json = nlohmann::ordered_json;
using Type = gateway::JsonMember::Type;
using http::ExchangePtr;

/// What a checked request does to its player.
using Order = std::function<void(Player&, const ExchangePtr&)>;
using ReadOrder = std::function<Result<Order>(const http::Request&)>;

Json renderer_json(const Renderer& shown) {
  return {
      {"id", shown.id}, {"name", shown.name}, {"model", shown.model}, {"address", shown.address}};
}

Json playback_json(const Player& player) {
  constexpr std::array states{"idle",    "starting", "playing",    "paused",
                              "stopped", "finished", "taken_over", "failed"};
  const auto& queue = player.queue();
  Json json{{"renderer", renderer_json(player.renderer())},
            {"state", states.at(static_cast<std::size_t>(queue.state()))},
            {"length", queue.tracks().size()}};
  if (!queue.tracks().empty()) {
    const auto& item = queue.current();
    json["home"] = to_text(player.home_id());
    json["index"] = queue.index();
    json["item"] = {{"id", to_text(item.id)},
                    {"title", item.title},
                    {"artist", item.artist},
                    {"durationMs", item.duration_ms}};
    json["positionMs"] = queue.position().count();
    json["transcoded"] = queue.is_transcoded();
    if (const auto sounds = sound_names(item);
        sounds.size() > 1 && player.offer().sound.value_or(UINT32_MAX) < sounds.size()) {
      json["sound"] = sounds[*player.offer().sound];
    }
    if (const auto names = subtitle_names(item);
        player.offer().subtitle.value_or(UINT32_MAX) < names.size()) {
      json["subtitles"] = names[*player.offer().subtitle];
    }
    if (item.kind == home::ItemKind::video) {
      json["soundTracks"] = sound_names(item);
      json["subtitleTracks"] = subtitle_names(item);
      json["soundNumber"] = player.offer().sound ? *player.offer().sound + 1 : 0;
      json["subtitleNumber"] = player.offer().subtitle ? *player.offer().subtitle + 1 : 0;
    }
    json["collecting"] = player.is_collecting();
  }
  if (!player.problem().empty()) {
    json["error"] = player.problem();
  }
  return json;
}

/// Calls a command of `Player`, and answers with the playback as it is afterwards.
template <class Command, class... Arguments>
Order order_to(Command command, const Arguments&... arguments) {
  return [command, arguments...](Player& player, const ExchangePtr& exchange) {
    (player.*command)(arguments..., [&player, exchange](const Result<void>& done) {
      exchange->respond(done ? gateway::ok(playback_json(player)) : http::problem_of(done.error()));
    });
  };
}

TrackWishes wishes_in(const nlohmann::json& body) {
  return {body.value("sound", ""), body.value("subtitles", "")};
}

Result<Order> read_play(const http::Request& request) {
  const auto parsed = gateway::json_body(
      request,
      {{"home", Type::text, true}, {"item"}, {"resume", Type::flag}, {"sound"}, {"subtitles"}});
  if (!parsed) {
    return parsed.error();
  }
  const auto& body = parsed.value();
  const bool resumes = body.value("resume", false);
  if (!resumes && !body.contains("item")) {
    return Error{ErrorCode::value_invalid, "give an item, or resume for the saved queue"};
  }
  const auto item = gateway::item_of(body.value("item", to_text(home::view_id(home::View::queue))));
  const auto home = item ? gateway::home_of({{"home", body.value("home", "")}}) : item.error();
  if (!home) {
    return home.error();
  }
  return order_to(&Player::play, PlayRequest{home.value(), item.value(), resumes, wishes_in(body)});
}

Result<Order> read_tracks(const http::Request& request) {
  const auto body = gateway::json_body(request, {{"sound"}, {"subtitles"}});
  if (!body) {
    return body.error();
  }
  return order_to(&Player::choose_tracks, wishes_in(body.value()));
}

Result<Order> read_seek(const http::Request& request) {
  const auto body = gateway::json_body(request, {{"positionMs", Type::number, true}});
  if (!body) {
    return body.error();
  }
  return order_to(&Player::seek, Millis(body.value().value("positionMs", 0U)));
}

Result<Order> read_volume(const http::Request& request) {
  std::optional<unsigned> level;
  if (request.method == "PUT") {
    const auto body = gateway::json_body(request, {{"volume", Type::number, true}});
    if (!body) {
      return body.error();
    }
    level = body.value().value("volume", 0U);
  }
  if (level > 100U) {
    return Error{ErrorCode::value_invalid, "the volume is a number from 0 to 100"};
  }
  return Order([level](Player& player, const ExchangePtr& exchange) {
    player.volume(level, [exchange](const Result<unsigned>& reported) {
      exchange->respond(reported ? gateway::ok({{"volume", reported.value()}})
                                 : http::problem_of(reported.error()));
    });
  });
}

/// Only the holder of the local token chooses the network.
Result<void> take_interface(Discovery& discovery, const Listener& listener,
                            const http::Request& request) {
  const auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not correctly percent-encoded"};
  }
  const bool is_local = home::rights_of(listener.login).kind == home::UserKind::local;
  const auto choice = is_local ? query->find("interface") : std::nullopt;
  auto exists = choice ? dlna::check_interface(*choice) : Result<void>();
  if (choice && exists) {
    discovery.use_interface(*choice);
  }
  return exists;
}

void list_renderers(RendererService& renderers, const Listener& listener,
                    const ExchangePtr& exchange) {
  auto& discovery = renderers.discovery();
  const auto answer = [exchange](const Result<std::vector<Renderer>>& found) {
    if (!found) {
      exchange->respond(http::problem_of(found.error()));
      return;
    }
    auto shown = Json::array();
    for (const auto& each : found.value()) {
      shown.push_back(renderer_json(each));
    }
    exchange->respond(gateway::ok({{"renderers", std::move(shown)}}));
  };
  const auto usual = discovery.interface();
  const auto chosen = take_interface(discovery, listener, exchange->request());
  chosen ? renderers.list(listener, answer) : answer(chosen.error());
  discovery.use_interface(usual);
}

http::RouteHandler player_route(RendererService& renderers, const Listener& listener,
                                const ReadOrder& read) {
  return [&renderers, listener, read](const ExchangePtr& exchange, const http::PathValues& values) {
    const auto chosen = take_interface(renderers.discovery(), listener, exchange->request());
    const auto order = chosen ? read(exchange->request()) : chosen.error();
    const auto carry_out = [exchange, order](const Result<Player*>& player) {
      player ? order.value()(*player.value(), exchange)
             : exchange->respond(http::problem_of(player.error()));
    };
    order ? renderers.find_player(listener, values.at("renderer"), carry_out)
          : carry_out(order.error());
  };
}

}  // namespace

void add_renderer_routes(http::Router& router, RendererService& renderers,
                         const Listener& listener) {
  router.add({"GET", "/api/v1/renderers"},
             [&renderers, listener](const ExchangePtr& exchange, const auto& /*values*/) {
               list_renderers(renderers, listener, exchange);
             });
  const auto add = [&](const char* method, const std::string& tail, const ReadOrder& read) {
    router.add({method, "/api/v1/renderers/{renderer}" + tail},
               player_route(renderers, listener, read));
  };
  const auto plain = [](void (Player::*command)(const Done&)) {
    return [command](const http::Request& /*request*/) { return order_to(command); };
  };
  add("GET", "", plain(&Player::refresh));
  add("POST", "/play", read_play);
  add("POST", "/pause", plain(&Player::pause));
  add("POST", "/resume", plain(&Player::resume));
  add("POST", "/next", plain(&Player::next));
  add("POST", "/previous", plain(&Player::previous));
  add("POST", "/stop", plain(&Player::stop));
  add("POST", "/seek", read_seek);
  add("POST", "/tracks", read_tracks);
  add("GET", "/volume", read_volume);
  add("PUT", "/volume", read_volume);
}

}  // namespace hearth::renderer
