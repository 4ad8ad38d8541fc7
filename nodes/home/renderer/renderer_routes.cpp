#include "nodes/home/renderer/renderer_routes.hpp"

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/renderer/queue_routes.hpp"
#include "nodes/home/renderer/subtitle_style.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::renderer {

namespace {

using Type = gateway::JsonMember::Type;

/// What an order needs of its output.
enum class Needs : std::uint8_t {
  device,
  device_if_there,  ///< The device is searched for, but the order also holds without it.
  player,
};

/// What a checked request does to its player.
struct Order {
  std::function<void(Player&, const Caller&)> carry_out;
  Needs needs = Needs::device;
};
using ReadOrder = std::function<Result<Order>(const Caller&)>;

/// Calls a command of `Player`, and answers with the playback as it is afterwards.
template <class Command, class... Arguments>
Order order_to(Command command, const Arguments&... arguments) {
  return {[command, arguments...](Player& player, const Caller& caller) {
    const auto starter = player.listener();
    const bool is_order = caller.exchange->request().method != "GET";
    if (is_order) {
      player.hand_over(caller.listener);
    }
    const Done answer = [&player, caller, starter, is_order,
                         revision = player.queue().revision()](const Result<void>& done) {
      if (is_order && !done && player.queue().revision() == revision) {
        player.hand_over(starter);  // A refused order leaves the queue with whom it was.
      }
      caller.answer(player, done);
    };
    player.on_behalf_of(caller.listener, [&] { (player.*command)(arguments..., answer); });
  }};
}

http::Query query_of(const Caller& caller) {
  return http::Query::parse(caller.exchange->request().query).value_or(http::Query{});
}

Result<Order> read_status(RendererService& renderers, const Caller& asker) {
  const auto query = query_of(asker);
  if (!query.find("after")) {
    return order_to(&Player::refresh);
  }
  HEARTH_TRY_VALUE(after, gateway::number_in(query, "after", 0, UINT32_MAX));
  const auto await = [&renderers, known = after](Player& player, const Caller& caller) {
    if (player.is_gone()) {
      // A renderer that was switched off may come back at another port, which only a search finds.
      renderers.search_again(caller.listener, player.renderer().id);
    }
    player.await_change(known, [&player, caller] { caller.answer(player); });
  };
  return Order{await, Needs::player};
}

Result<Order> read_play(const Caller& asker) {
  HEARTH_TRY_VALUE(request, read_play_request(asker.exchange->request(), asker.listener));
  if (!request.is_for_starter) {
    return order_to(&Player::play, request);
  }
  return Order{[asked = request](Player& player, const Caller& caller) {
    player.former_queues().find_starter(asked).then([&player, caller, asked](const auto& starter) {
      auto given_back = asked;
      given_back.listener = starter.value();
      order_to(&Player::play, given_back).carry_out(player, caller);
    });
  }};
}

/// After Stop, the queue that it emptied is played anew, in the caller's own scope.
void resume_or_replay(Player& player, const Caller& caller) {
  auto stopped = player.stopped_queue();
  if (stopped) {
    stopped->listener = caller.listener;
  }
  (stopped ? order_to(&Player::play, *stopped) : order_to(&Player::resume))
      .carry_out(player, caller);
}

Result<Order> read_tracks(const Caller& caller) {
  HEARTH_TRY_VALUE(body,
                   gateway::json_body(caller.exchange->request(), {{"sound"}, {"subtitles"}}));
  return order_to(&Player::choose_tracks,
                  TrackWishes{body.value("sound", ""), body.value("subtitles", "")});
}

Result<Order> read_seek(const Caller& caller) {
  HEARTH_TRY_VALUE(
      body, gateway::json_body(caller.exchange->request(), {{"positionMs", Type::number, true}}));
  return order_to(&Player::seek, Millis(body.value("positionMs", 0U)));
}

Result<Order> read_sleep(const Caller& caller) {
  HEARTH_TRY_VALUE(body,
                   gateway::json_body(caller.exchange->request(), {{"afterMs", Type::number},
                                                                   {"afterTrack", Type::flag},
                                                                   {"afterChapter", Type::flag}}));
  const Millis after(body.value("afterMs", 0U));
  if (body.size() > 1 || after > std::chrono::hours(24)) {
    return Error{ErrorCode::value_invalid,
                 "give afterMs of at most 24 hours, afterTrack or afterChapter"};
  }
  const bool is_after_chapter = body.value("afterChapter", false);
  Sleep sleep{.is_after_track = is_after_chapter || body.value("afterTrack", false),
              .is_after_chapter = is_after_chapter};
  if (body.contains("afterMs")) {
    sleep.at = http::EventLoop::now() + after;
  }
  return order_to(&Player::set_sleep, sleep);
}

Result<Order> read_subtitle_style(const Caller& asker) {
  HEARTH_TRY_VALUE(body,
                   gateway::json_body(asker.exchange->request(),
                                      {{"sizePercent", Type::number}, {"delayMs", Type::integer}}));
  return Order{[changes = body](Player& player, const Caller& caller) {
    if (const auto style = changed_subtitle_style(player, changes)) {
      player.set_subtitle_style(style.value(), [&player, caller](const Result<void>& done) {
        caller.answer(player, done);
      });
    } else {
      caller.refuse(style.error());
    }
  }};
}

Result<Order> read_volume(const Caller& asker) {
  const auto& request = asker.exchange->request();
  std::optional<unsigned> level;
  if (request.method == "PUT") {
    HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"volume", Type::number, true}}));
    level = body.value("volume", 0U);
  }
  if (level > 100U) {
    return Error{ErrorCode::value_invalid, "the volume is a number from 0 to 100"};
  }
  return Order{[level](Player& player, const Caller& caller) {
    player.volume(level, [caller](const Result<unsigned>& reported) {
      if (reported) {
        caller.exchange->respond(gateway::ok({{"volume", reported.value()}}));
      } else {
        caller.refuse(reported.error());
      }
    });
  }};
}

/// Only the holder of the local token chooses the network.
Result<void> take_interface(Discovery& discovery, const Caller& caller) {
  const auto query = http::Query::parse(caller.exchange->request().query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not correctly percent-encoded"};
  }
  const auto choice = caller.listener.is_local() ? query->find("interface") : std::nullopt;
  auto exists = choice ? dlna::check_interface(*choice) : Result<void>();
  if (choice && exists) {
    discovery.use_interface(*choice);
  }
  return exists;
}

Task<> list_renderers(RendererService& renderers, Caller caller) {
  auto& discovery = renderers.discovery();
  const auto usual = discovery.interface();
  co_await take_interface(discovery, caller);
  auto listing = renderers.list(caller.listener, query_of(caller).find("search") != "false");
  discovery.use_interface(usual);  // The choice holds only for the search that has just begun.
  const auto found = co_await std::move(listing);
  auto shown = nlohmann::ordered_json::array();
  for (const auto& each : found) {
    const auto* player = renderers.known_player(caller.listener, each.id);
    shown.push_back(renderer_json(each));
    shown.back()["state"] = player != nullptr ? state_name(*player) : "idle";
  }
  caller.exchange->respond(gateway::ok({{"renderers", std::move(shown)}}));
  co_return {};
}

Task<> give_order(RendererService& renderers, Caller caller, std::string typed,
                  const ReadOrder& read) {
  co_await take_interface(renderers.discovery(), caller);
  const auto order = co_await read(caller);
  const bool is_get = caller.exchange->request().method == "GET";
  Result<Player*> found = renderers.known_player(caller.listener, typed);
  if (found.value() == nullptr || order.needs != Needs::player) {
    found = co_await renderers.find_player(caller.listener, typed).result();
  }
  const bool has_gone = !found && found.error().code == ErrorCode::unreachable;
  auto* absent = has_gone ? renderers.known_player(caller.listener, typed) : nullptr;
  if (found || (absent != nullptr && order.needs != Needs::device)) {
    auto& player = found ? *found.value() : *absent;
    if (!is_get) {
      player.note_touch();
      player.former_queues().note_order(caller.listener);
    }
    order.carry_out(player, caller);
  } else if (absent != nullptr) {
    caller.answer(*absent, found.error());
  } else if (is_get && query_of(caller).find("optional") == "true") {
    http::Response none;
    none.status = 204;
    caller.exchange->respond(std::move(none));
  } else {
    co_return found.error();
  }
  co_return {};
}

}  // namespace

void add_renderer_routes(http::Router& router, RendererService& renderers, const Listener& listener,
                         const gateway::Capabilities* capabilities) {
  router.add({"GET", "/api/v1/renderers"},
             [&renderers, listener](const http::ExchangePtr& exchange, const auto& /*values*/) {
               const Caller caller{listener, nullptr, exchange};
               caller.serve(list_renderers(renderers, caller));
             });
  const auto add = [&](const char* method, const std::string& tail, const ReadOrder& read) {
    router.add({method, "/api/v1/renderers/{renderer}" + tail},
               [&renderers, listener, capabilities, read](const http::ExchangePtr& exchange,
                                                          const http::PathValues& values) {
                 const Caller caller{listener, capabilities, exchange};
                 caller.serve(give_order(renderers, caller, values.at("renderer"), read));
               });
  };
  const auto always = [](const Order& order) {
    return [order](const Caller& /*caller*/) { return order; };
  };
  const auto change = [&renderers](Player& player, const Caller& caller) {
    caller.serve(change_queue(player, caller, renderers));
  };
  const auto show = [](Player& player, const Caller& caller) {
    caller.serve(show_queue(player, caller));
  };
  add("GET", "", [&renderers](const Caller& caller) { return read_status(renderers, caller); });
  add("POST", "/play", read_play);
  add("POST", "/pause", always(order_to(&Player::pause)));
  add("POST", "/resume", always({resume_or_replay}));
  add("POST", "/next", always(order_to(&Player::next)));
  add("POST", "/previous", always(order_to(&Player::previous, PreviousBy::request)));
  add("POST", "/stop", always({order_to(&Player::stop).carry_out, Needs::device_if_there}));
  add("POST", "/seek", read_seek);
  add("POST", "/tracks", read_tracks);
  add("GET", "/queue", always({show, Needs::player}));
  add("PUT", "/queue", always({change}));
  add("PUT", "/sleep", read_sleep);
  add("PUT", "/subtitle-style", read_subtitle_style);
  add("GET", "/volume", read_volume);
  add("PUT", "/volume", read_volume);
}

}  // namespace hearth::renderer
