#include "nodes/home/renderer/playback_json.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::renderer {

namespace {

using PlaybackJson = nlohmann::ordered_json;

std::string text_for(const Listener& listener, const std::string& text) {
  return home::rights_of(listener.login).is_owner() ? text : without_title(text);
}

/// All but what describes the current track.
PlaybackJson summary_json(Player& player, const Listener& listener) {
  const auto version = player.version();
  const auto& list = player.queue().list();
  PlaybackJson json{{"renderer", renderer_json(player.renderer())},
                    {"state", state_name(player)},
                    {"length", list.ids.size()},
                    {"version", version},
                    {"revision", player.queue().revision()},
                    {"repeat", repeat_names.at(static_cast<std::size_t>(list.repeat))},
                    {"shuffle", list.unshuffled.has_value()}};
  if (!list.ids.empty()) {
    json["home"] = to_text(player.home_id());
    json["own"] = player.listener().login.id == listener.login.id;
    json["index"] = list.index;
    json["positionMs"] = player.position().count();
    json["transcoded"] = player.queue().is_transcoded();
    json["collecting"] = player.is_collecting();
  }
  if (const auto& sleep = player.sleep_timer(); sleep.is_after_track) {
    json["sleep"][sleep.is_after_chapter ? "afterChapter" : "afterTrack"] = true;
  } else if (const auto now = http::EventLoop::now(); sleep.at > now) {
    json["sleep"]["afterMs"] = std::chrono::ceil<Millis>(sleep.at.value_or(now) - now).count();
  }
  if (player.asks_if_watching()) {
    json["asksIfWatching"] = true;
  }
  if (const auto* style = player.subtitle_style()) {
    json["subtitleStyle"] = {{"sizePercent", style->size_percent},
                             {"delayMs", style->delay.count()}};
  }
  if (!player.problem().empty()) {
    json["error"] = text_for(listener, player.problem());
  }
  return json;
}

http::Response playback_response(const PlaybackJson& playback, const Result<void>& outcome) {
  if (outcome) {
    return gateway::ok(playback);
  }
  auto response = http::problem_of(outcome.error());
  auto problem = input::json_or_null<PlaybackJson>(response.body);
  problem["playback"] = playback;
  response.body = gateway::ok(problem).body;
  return response;
}

Task<> refuse_on_error(Caller caller, Task<> handler) {
  if (const auto handled = co_await std::move(handler).result(); !handled) {
    caller.refuse(handled.error());
  }
  co_return {};
}

}  // namespace

PlaybackJson renderer_json(const Renderer& shown) {
  return {{"id", shown.id},
          {"name", shown.name},
          {"model", shown.model},
          {"address", shown.address},
          {"kind", shown.address.empty() ? "screen" : "renderer"}};
}

const char* state_name(const Player& player) {
  constexpr std::array states{"idle",    "starting", "playing",    "paused",
                              "stopped", "finished", "taken_over", "failed"};
  return player.is_gone() ? "gone" : states.at(static_cast<std::size_t>(player.queue().state()));
}

void add_track_names(PlaybackJson& json, const home::Item& item, const dlna::Offer& offer) {
  if (item.kind != home::ItemKind::video) {
    return;
  }
  const auto sounds = sound_names(item);
  const auto subtitles = subtitle_names(item);
  if (offer.sound && *offer.sound < sounds.size() && sounds.size() > 1) {
    json["sound"] = sounds[*offer.sound];
  }
  if (offer.subtitle && *offer.subtitle < subtitles.size()) {
    json["subtitles"] = subtitles[*offer.subtitle];
  }
  json["soundTracks"] = sounds;
  json["subtitleTracks"] = subtitles;
  json["soundNumber"] = offer.sound ? *offer.sound + 1 : 0;
  json["subtitleNumber"] = offer.subtitle ? *offer.subtitle + 1 : 0;
}

std::function<PlaybackJson(const home::Item&)> Caller::describer(const NodeId& home) const {
  static const gateway::Capabilities unused{{}};
  const gateway::MediaUrls urls{capabilities != nullptr ? *capabilities : unused,
                                gateway::origin_of(exchange->request()), home, wall_now(),
                                capabilities != nullptr ? "" : to_text(listener.login.id)};
  return [urls](const home::Item& item) { return gateway::item_json(item, urls); };
}

void Caller::refuse(Error why) const {
  why.detail = text_for(listener, why.detail);
  exchange->respond(http::problem_of(why));
}

void Caller::serve(Task<> handler) const {
  http::serve(exchange, refuse_on_error(*this, std::move(handler)));
}

void Caller::answer(Player& player, const Result<void>& outcome) const {
  if (!outcome && is_stale_revision(outcome.error())) {
    exchange->respond(http::problem(409, "queue_changed", outcome.error().detail));
    return;
  }
  if (!outcome && !player.is_gone()) {
    refuse(outcome.error());
    return;
  }
  const auto& queue = player.queue();
  const auto told =
      outcome ? outcome : Error{outcome.error().code, text_for(listener, outcome.error().detail)};
  // The player may have ended before the home answers, so everything is copied.
  const auto send = [asker = exchange, told, summary = summary_json(player, listener),
                     describe = describer(player.home_id()), offer = player.offer(),
                     duration = queue.duration()](const Result<home::Item>& item) {
    auto json = summary;
    if (item) {
      json["item"] = describe(item.value());
      json["item"]["artist"] = item.value().artist;
      json["item"]["durationMs"] = item.value().duration_ms;
      json["durationMs"] = duration.count();
      add_track_names(json, media::version_named(item.value(), offer.version), offer);
    }
    asker->respond(playback_response(json, told));
  };
  if (queue.list().ids.empty()) {
    send(Error{ErrorCode::not_found, ""});
  } else if (listener.is_local() && player.listener().is_local()) {
    // A gateway must answer at once, also while the home is offline.
    const bool is_described = queue.current().kind != home::ItemKind::container;
    send(is_described ? Result<home::Item>(queue.current()) : Error{ErrorCode::item_unknown, ""});
  } else {
    const auto source = player.source().view_of({player.home_id(), listener.login});
    media::Library(*source, player.home_id()).show(queue.current().id).then(send);
  }
}

}  // namespace hearth::renderer
