#include "nodes/home/screen/screen_front.hpp"

#include "messages/base/address_range.hpp"
#include "messages/base/split.hpp"
#include "messages/base/text.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/api/page/static_files.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::screen {

namespace {

http::Response screen_over() {
  return http::problem(403, "capability_invalid", "This screen or URL is over or was never given.");
}

http::Response knock(ScreenService& screens, const http::Request& request) {
  const auto secret = draw_secret();
  const auto code = directory::draw_pairing_code();
  const auto peer = AddressRange::parse(request.peer);
  const auto waits =
      screens.policy().knock(key_of(secret), code, peer ? peer->source().address() : "",
                             request.is_lan, http::EventLoop::now());
  return waits ? gateway::ok({{"secret", secret}, {"code", code}})
               : http::problem_of(waits.error());
}

Result<void> introduce(ScreenDevice& device, const http::Request& request) {
  const auto told = gateway::playback_request(request);
  if (told) {
    device.introduce({gateway::origin_of(request), told.value().device});
  }
  return told ? Result<void>() : told.error();
}

/// The TV's own remote control moves within the queue, and no further.
void obey(renderer::Player& player, const std::string& key, Millis target) {
  const renderer::Done ignore = [](const Result<void>& /*done*/) {};
  if (key == "next") {
    player.next(ignore);
  } else if (key == "previous") {
    player.previous(ignore);
  } else if (key == "stop") {
    player.halt(ignore);
  } else if (key == "seek") {
    player.seek(target, ignore);
  } else {
    player.poll_soon();
  }
}

Result<void> take_report(const ScreenService::Parts& screen, const http::Request& request) {
  using Type = gateway::JsonMember::Type;
  // The first four are in the order of `renderer::Transport`.
  constexpr auto states = std::to_array<std::string_view>(
      {"ended", "loading", "playing", "paused", "failed", "blocked"});
  const auto body = gateway::json_body(request, {{"version", Type::number, true},
                                                 {"state", Type::text, true},
                                                 {"url"},
                                                 {"positionMs", Type::number},
                                                 {"key"},
                                                 {"targetMs", Type::number}});
  if (!body) {
    return body.error();
  }
  const auto& json = body.value();
  const auto state = json.value("state", "");
  const auto* known = std::ranges::find(states, state);
  if (known == states.end()) {
    return Error{ErrorCode::value_invalid, "this state is unknown: load the page again"};
  }
  screen.device->take({json.value("version", 0U),
                       {.transport = static_cast<renderer::Transport>((known - states.begin()) % 4),
                        .uri = json.value("url", ""),
                        .position = Millis(json.value("positionMs", 0U)),
                        .has_error = state == "failed"},
                       state == "blocked"});
  obey(*screen.player, json.value("key", ""), Millis(json.value("targetMs", 0U)));
  return {};
}

void answer_page(ScreenService& screens, const std::string& secret, const std::string& verb,
                 const http::ExchangePtr& exchange) {
  const auto& request = exchange->request();
  const auto id = key_of(secret);
  if (screens.policy().admit(id, request.is_lan) == nullptr) {
    exchange->respond(screens.policy().is_waiting(id) ? gateway::json_response(202, "{}")
                                                      : screen_over());
    return;
  }
  exchange->mark_authenticated();
  const auto screen = screens.parts_of(id);
  if (request.method == "GET" && verb == "events") {
    screen.device->listen(exchange);
  } else if (request.method == "POST" && (verb == "abilities" || verb == "report")) {
    const auto taken =
        verb == "report" ? take_report(screen, request) : introduce(*screen.device, request);
    exchange->respond(taken ? gateway::json_response(200, "{}") : http::problem_of(taken.error()));
  } else {
    exchange->respond(http::problem(404, "not_found", "There is nothing at this path."));
  }
}

void answer_player(ScreenService& screens, const gateway::MediaRequest& wanted,
                   const http::ExchangePtr& exchange) {
  const auto* screen = screens.policy().admit(key_of(wanted.capability), wanted.name.item,
                                              exchange->request().is_lan);
  if (screen == nullptr) {
    exchange->respond(screen_over());
    return;
  }
  exchange->mark_authenticated();
  const auto source = screens.parts_of(screen->id).source;
  const auto keep_private = [](const http::Request& /*request*/, http::Response& response) {
    response.fields.set("cache-control", "no-store");  // The TV is somebody else's.
    response.fields.set("cross-origin-resource-policy", "same-origin");
  };
  serve_media_request(screens.context().loop, *source, wanted,
                      std::make_shared<gateway::AmendedExchange>(exchange, source, keep_private));
}

}  // namespace

bool handle_screen(ScreenService& screens, const http::ExchangePtr& exchange) {
  const auto& request = exchange->request();
  // The keyboards of TVs begin words with a capital.
  if (const auto typed = ascii_lower(request.path.substr(0, screen_path.size() + 1));
      typed == "/tv" || typed == screen_path) {
    exchange->respond(request.method == "POST"
                          ? knock(screens, request)
                          : page::html_response(200, std::string(page::html("/tv.html"))));
    return true;
  }
  if (!request.path.starts_with(screen_path)) {
    return false;
  }
  const auto parts = split_at_any(request.path.substr(screen_path.size()), "/");
  if (const auto wanted = gateway::media_request(request, screen_path)) {
    answer_player(screens, *wanted, exchange);
  } else if (parts.size() == 2) {
    answer_page(screens, parts[0], parts[1], exchange);
  } else {
    exchange->respond(screen_over());
  }
  return true;
}

}  // namespace hearth::screen
