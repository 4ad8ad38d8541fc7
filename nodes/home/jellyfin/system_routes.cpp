// Signing in, and what apps ask about the server and the user.

#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/directory/pairing_code.hpp"
#include "messages/seal/password.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::jellyfin {
namespace {

using home::GrantKind;
using Grants = std::vector<home::Grant>;

constexpr const char* system_constants = R"({
  "HasPendingRestart": false, "IsShuttingDown": false, "SupportsLibraryMonitor": false,
  "WebSocketPortNumber": 0, "CanSelfRestart": false, "CanLaunchWebBrowser": false,
  "HasUpdateAvailable": false})";

constexpr const char* no_themes = R"({"ThemeSongsResult": {"Items": [], "TotalRecordCount": 0,
  "StartIndex": 0, "OwnerId": "00000000000000000000000000000000"}})";

Task<Answer> send_constant(const char* json) {
  co_return Answer(json);
}

Handler always(const char* json) {
  return [json](Call& /*call*/) { return send_constant(json); };
}

/// Anybody may ask, so it names neither the home nor its owner. Apps insist on the product's name.
Json public_info(const Call& call) {
  return {{"Id", call.server.id},
          {"ServerName", "Hearth"},
          {"ProductName", "Jellyfin Server"},
          {"Version", call.server.options.version},
          {"OperatingSystem", ""},
          {"LocalAddress", gateway::origin_of(call.exchange->request())},
          {"StartupWizardCompleted", true}};
}

Task<Answer> send_public_info(Call& call) {
  co_return json_answer(public_info(call));
}

Task<Answer> send_system_info(Call& call) {
  auto info = public_info(call);
  info.update(input::json_or_null<Json>(system_constants));
  co_return json_answer(info);
}

Task<Answer> send_endpoint(Call& call) {
  const auto& request = call.exchange->request();
  co_return json_answer({{"IsLocal", false}, {"IsInNetwork", request.is_lan && !request.is_vpn}});
}

Task<Grants> ask_for_stranger(const Call& call, std::optional<home::AccessCommand> question) {
  co_await call.check_parameters();
  auto verified = co_await call.verify(std::move(question));
  co_return std::move(verified.shown.grants);
}

Task<Answer> sign_in(Call& call, std::optional<home::AccessCommand> question) {
  const auto grants = co_await ask_for_stranger(call, std::move(question));
  if (grants.empty()) {
    co_return Error{ErrorCode::login_needed, ""};
  }
  call.exchange->mark_authenticated();
  call.app = std::make_shared<App>(call.server, grants.front());
  const auto user = co_await describe_user(call);
  co_return json_answer({{"User", user},
                         {"AccessToken", call.server.key.app_token(call.app->grant)},
                         {"ServerId", call.server.id}});
}

Task<Answer> sign_in_by_name(Call& call) {
  // A TV's keyboard likes to add a capital or a space.
  const auto typed = [&call](const char* name) {
    return ascii_lower(http::trimmed(call.in.text(name).substr(0, limits::password_bytes_max)));
  };
  return sign_in(call, home::VerifyPassword{typed("Username"), typed("Pw")});
}

/// Every answer repeats the code, so Quick Connect's secret is the code and the request's token.
std::optional<home::PollApproval> question_about_request(const Call& call) {
  const auto token = home::question_for(GrantKind::request,
                                        call.in.text("Secret").erase(0, limits::pairing_code_size));
  return token ? std::optional(home::PollApproval{token->grant, token->secret}) : std::nullopt;
}

Answer request_state(Call& call, const std::string& secret, bool is_approved) {
  return json_answer({{"Authenticated", is_approved},
                      {"Secret", secret},
                      {"Code", secret.substr(0, limits::pairing_code_size)},
                      {"DeviceId", call.in.client("deviceid")},
                      {"DeviceName", call.in.client("device")},
                      {"AppName", call.in.client("client")},
                      {"AppVersion", call.in.client("version")},
                      {"DateAdded", date_text(wall_now().time_since_epoch().count())}});
}

Task<Answer> request_code(Call& call) {
  const auto& device = call.in.client("device");
  const home::RequestApproval question{.code = directory::draw_pairing_code(),
                                       .name = check_new_name(device) ? device : "TV",
                                       .is_for_app = true};
  const auto grants = co_await ask_for_stranger(call, question);
  co_return request_state(call, question.code + home::token_of(grants.at(0)), false);
}

Task<Answer> poll_code(Call& call) {
  const auto grants = co_await ask_for_stranger(call, question_about_request(call));
  co_return request_state(call, call.in.text("Secret"), !grants.empty());
}

Task<Answer> sign_in_by_code(Call& call) {
  const auto poll = question_about_request(call);
  return sign_in(call, poll
                           ? std::optional(home::CollectApproval{poll->request, poll->secret, true})
                           : std::nullopt);
}

Task<Answer> sign_out(Call& call) {
  const home::AccessQuestion question{
      home::RevokeGrant{GrantKind::app_password, call.app->grant.id}};
  co_await call.library().manage(question);
  co_return no_content();
}

/// Writes a piece at a time, so that a client that does not read holds little memory.
void write_zeros(const http::ExchangePtr& exchange, std::size_t bytes) {
  const auto piece = std::min<std::size_t>(bytes, 65'536);
  if (piece != 0) {
    exchange->write(Bytes(piece),
                    [exchange, rest = bytes - piece] { write_zeros(exchange, rest); });
  }
}

/// Swiftfin times this download before it plays, and fails without it.
Task<Answer> send_bitrate_test(Call& call) {
  const auto bytes = call.in.count("size", 102'400);
  if (bytes == 0 || bytes > 100'000'000) {
    call.in.reject("size must be from 1 to 100,000,000");
  }
  co_await call.check_parameters();
  http::Response head;
  head.fields.add("content-type", "application/octet-stream");
  head.fields.add("cache-control", "no-store");
  call.exchange->begin(std::move(head), bytes);
  write_zeros(call.exchange, call.exchange->request().method == "HEAD" ? 0 : bytes);
  co_return Answer();
}

}  // namespace

Routes system_routes() {
  const auto no_items = always(R"({"Items":[],"TotalRecordCount":0,"StartIndex":0})");
  return {
      {"GET System/Info/Public", send_public_info, Needs::nothing},
      {"GET System/Ping", always(R"("Jellyfin Server")"), Needs::nothing},
      {"POST System/Ping", always(R"("Jellyfin Server")"), Needs::nothing},
      {"GET Branding/Configuration", always(R"({"SplashscreenEnabled":false})"), Needs::nothing},
      {"GET Users/Public", always("[]"), Needs::nothing},
      {"GET QuickConnect/Enabled", always("true"), Needs::nothing},
      {"POST QuickConnect/Initiate", request_code, Needs::nothing},
      {"GET QuickConnect/Initiate", request_code, Needs::nothing},
      {"GET QuickConnect/Connect", poll_code, Needs::nothing},
      {"POST Users/AuthenticateWithQuickConnect", sign_in_by_code, Needs::nothing},
      {"POST Users/AuthenticateByName", sign_in_by_name, Needs::nothing},
      {"POST Sessions/Logout", sign_out},
      {"GET System/Info", send_system_info},
      {"GET System/Endpoint", send_endpoint},
      {"GET Playback/BitrateTest", send_bitrate_test},
      // Hearth has none of what follows, but apps show an error or stop if they get a 404.
      {"GET System/Configuration/Encoding", always(R"({"EnableFallbackFont":false})")},
      {"POST Sessions/Capabilities", always("")},
      {"POST Sessions/Capabilities/Full", always("")},
      {"POST Sessions/Playing/Ping", always("")},
      {"DELETE Videos/ActiveEncodings", always("")},
      {"GET Sessions", always("[]")},
      {"GET Movies/Recommendations", always("[]")},
      {"GET Items/{id}/LocalTrailers", always("[]")},
      {"GET Items/{id}/Intros", no_items},
      {"GET Items/{id}/Collections", no_items},
      {"GET Items/{id}/ThemeMedia", always(no_themes)},
      {"GET Items/{id}/Similar", no_items},
      {"GET Artists/{id}/Similar", no_items},
      {"GET Items/Suggestions", no_items},
      {"GET Shows/Upcoming", no_items},
      {"GET Persons", no_items},
      {"GET Studios", no_items},
      {"GET LiveTv/Channels", no_items},
      {"GET LiveTv/Recordings", no_items},
      {"GET LiveTv/Programs", no_items},
      {"GET LiveTv/Programs/Recommended", no_items},
  };
}

}  // namespace hearth::jellyfin
