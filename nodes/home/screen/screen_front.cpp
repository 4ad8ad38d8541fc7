#include "nodes/home/screen/screen_front.hpp"

#include "messages/base/address_range.hpp"
#include "messages/base/text.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/account/qr_text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/api/page/static_files.hpp"
#include "nodes/home/renderer/subtitle_style.hpp"
#include "nodes/home/screen/household_tvs.hpp"
#include "nodes/home/screen/tv_library.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace hearth::screen {

namespace {

http::Response screen_over() {
  return http::problem(403, "capability_invalid", "This screen or URL is over or was never given.");
}

home::Network network_of(const http::Request& request) {
  if (!request.is_lan) {
    return home::Network::outside;
  }
  return request.is_vpn ? home::Network::vpn : home::Network::home;
}

http::Response knock(ScreenService& screens, const http::Request& request) {
  const auto secret = draw_secret();
  const auto code = directory::draw_pairing_code();
  const auto peer = AddressRange::parse(request.peer);
  const auto waits =
      screens.policy().knock(key_of(secret), code, peer ? peer->source().address() : "",
                             network_of(request), http::EventLoop::now());
  if (!waits) {
    return http::problem_of(waits.error());
  }
  const auto qr = cli::account::qr_rows(gateway::origin_of(request) + "/#/screens/" + code);
  return gateway::ok({{"secret", secret}, {"code", code}, {"qr", qr}});
}

/// A browser without a token gets a code to show.
Task<http::Response> open_screen(ScreenService& screens, http::ExchangePtr exchange) {
  const auto& request = exchange->request();
  const auto body = gateway::json_body(request, {{"token"}});
  if (!body || !body.value().contains("token")) {
    co_return knock(screens, request);
  }
  const auto token = body.value().value("token", "");
  const auto secret = co_await sign_in_household_tv(screens, token, network_of(request)).result();
  if (!secret) {
    const bool is_over = secret.error().code == ErrorCode::login_needed;
    co_return is_over ? screen_over() : http::problem_of(secret.error());
  }
  exchange->mark_authenticated();
  co_return gateway::ok({{"secret", secret.value()}});
}

http::Response introduce(const ScreenService::Parts& screen, bool is_household,
                         const http::Request& request) {
  const auto told = gateway::playback_request(request);
  if (!told) {
    return http::problem_of(told.error());
  }
  screen.device->introduce({gateway::origin_of(request), told.value().device, is_household});
  return screen.new_token->empty() ? gateway::json_response(200, "{}")
                                   : gateway::ok({{"token", *screen.new_token}});
}

/// The TV's own remote control moves within the queue, and no further.
void obey(renderer::Player& player, bool is_household, const nlohmann::json& report) {
  // Whoever sits at the household's TV tomorrow must not replay what a phone has played today.
  const auto key = is_household && !player.queue().is_loaded() ? "" : report.value("key", "");
  const renderer::Done ignore = [](const Result<void>& /*done*/) {};
  if (!key.empty()) {
    player.note_touch();
  }
  if (key == "next") {
    player.next(ignore);
  } else if (key == "previous") {
    player.previous(renderer::PreviousBy::key, ignore);
  } else if (key == "stop") {
    player.halt(ignore);
  } else if (key == "seek") {
    player.seek(Millis(report.value("targetMs", 0U)), ignore);
  } else if (key == "tracks" && is_household) {
    player.choose_tracks({report.value("sound", ""), report.value("subtitles", "")}, ignore);
  } else if (key == "cancel") {
    player.set_sleep({player.sleep_timer().at, true}, ignore);
  } else if (const auto style = changed_subtitle_style(player, report); key == "style" && style) {
    player.set_subtitle_style(style.value(), ignore);
  } else {
    player.poll_soon();
  }
}

Result<void> take_report(const ScreenService::Parts& screen, bool is_household,
                         const http::Request& request) {
  using Type = gateway::JsonMember::Type;
  // The first four are in the order of `renderer::Transport`.
  constexpr auto states = std::to_array<std::string_view>(
      {"ended", "loading", "playing", "paused", "failed", "blocked"});
  HEARTH_TRY_VALUE(json, gateway::json_body(request, {{"version", Type::number, true},
                                                      {"state", Type::text, true},
                                                      {"url"},
                                                      {"positionMs", Type::number},
                                                      {"key"},
                                                      {"targetMs", Type::number},
                                                      {"sound"},
                                                      {"subtitles"},
                                                      {"sizePercent", Type::number},
                                                      {"delayMs", Type::integer}}));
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
  obey(*screen.player, is_household, json);
  return {};
}

/// `path` is the secret, a verb, and for the household's TV perhaps an item.
void answer_page(ScreenService& screens, const std::vector<std::string>& path,
                 const http::ExchangePtr& exchange) {
  const auto& request = exchange->request();
  const auto key = key_of(path.front());
  const auto* admitted = screens.policy().admit(key, network_of(request));
  if (admitted == nullptr) {
    exchange->respond(screens.policy().is_waiting(key) ? gateway::json_response(202, "{}")
                                                       : screen_over());
    return;
  }
  exchange->mark_authenticated();
  const auto screen = screens.parts_of(admitted->id);
  const bool is_household = admitted->is_household();
  const auto route = path.size() == 2 ? request.method + ' ' + path[1] : "";
  if (route == "GET events") {
    screen.new_token->clear();
    screen.device->listen(exchange);
  } else if (route == "POST abilities") {
    exchange->respond(introduce(screen, is_household, request));
  } else if (route == "POST report") {
    const auto taken = take_report(screen, is_household, request);
    exchange->respond(taken ? gateway::json_response(200, "{}") : http::problem_of(taken.error()));
  } else if (is_household) {
    http::serve(exchange, handle_tv_library(screens, *admitted, path, exchange));
  } else {
    exchange->respond(http::problem(404, "not_found", "There is nothing at this path."));
  }
}

void answer_player(ScreenService& screens, const gateway::MediaRequest& wanted,
                   const http::ExchangePtr& exchange) {
  const auto* screen = screens.policy().admit(key_of(wanted.capability), wanted.name.item,
                                              network_of(exchange->request()));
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
    if (request.method == "POST") {
      http::serve(exchange, open_screen(screens, exchange));
    } else {
      exchange->respond(page::html_response(200, std::string(page::html("/tv.html"))));
    }
    return true;
  }
  if (!request.path.starts_with(screen_path)) {
    return false;
  }
  const auto parts = split_at_any(request.path.substr(screen_path.size()), "/");
  if (const auto wanted = gateway::media_request(request, screen_path)) {
    answer_player(screens, *wanted, exchange);
  } else if (parts.size() == 2 || parts.size() == 3) {
    answer_page(screens, parts, exchange);
  } else {
    exchange->respond(screen_over());
  }
  return true;
}

}  // namespace hearth::screen
