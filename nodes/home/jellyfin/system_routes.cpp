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

Handler always(const char* json) {
  return [json](const CallPtr& call) { call->send_text(json); };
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

void send_system_info(const CallPtr& call) {
  auto info = public_info(*call);
  info.update(input::json_or_null<Json>(system_constants));
  call->send(info);
}

void send_endpoint(const CallPtr& call) {
  const auto& request = call->exchange->request();
  call->send({{"IsLocal", false}, {"IsInNetwork", request.is_lan && !request.is_vpn}});
}

void ask_for_stranger(const CallPtr& call, std::optional<home::AccessCommand> question,
                      const std::function<void(const Grants&)>& then) {
  if (call->refuses_parameters()) {
    return;
  }
  const auto go_on = [call, then](const Result<gateway::Verified>& verified) {
    if (verified) {
      then(verified.value().shown.grants);
    } else {
      call->fail(verified.error());
    }
  };
  call->server.check.ask(std::move(question), call->exchange->request(), go_on);
}

void sign_in(const CallPtr& call, std::optional<home::AccessCommand> question) {
  ask_for_stranger(call, std::move(question), [call](const Grants& grants) {
    if (grants.empty()) {
      call->fail({ErrorCode::login_needed, ""});
      return;
    }
    call->exchange->mark_authenticated();
    call->app = std::make_shared<App>(call->server, grants.front());
    with_user(call, [call](const Json& user) {
      call->send({{"User", user},
                  {"AccessToken", call->server.key.app_token(call->app->grant)},
                  {"ServerId", call->server.id}});
    });
  });
}

void sign_in_by_name(const CallPtr& call) {
  // A TV's keyboard likes to add a capital or a space.
  const auto typed = [&call](const char* name) {
    return ascii_lower(http::trimmed(call->in.text(name).substr(0, limits::password_bytes_max)));
  };
  sign_in(call, home::VerifyPassword{typed("Username"), typed("Pw")});
}

/// Every answer repeats the code, so Quick Connect's secret is the code and the request's token.
std::optional<home::PollApproval> question_about_request(const Call& call) {
  const auto token = home::question_for(GrantKind::request,
                                        call.in.text("Secret").erase(0, limits::pairing_code_size));
  return token ? std::optional(home::PollApproval{token->grant, token->secret}) : std::nullopt;
}

void send_request_state(Call& call, const std::string& secret, bool is_approved) {
  call.send({{"Authenticated", is_approved},
             {"Secret", secret},
             {"Code", secret.substr(0, limits::pairing_code_size)},
             {"DeviceId", call.in.client("deviceid")},
             {"DeviceName", call.in.client("device")},
             {"AppName", call.in.client("client")},
             {"AppVersion", call.in.client("version")},
             {"DateAdded", date_text(wall_now().time_since_epoch().count())}});
}

void request_code(const CallPtr& call) {
  const auto& device = call->in.client("device");
  const home::RequestApproval question{.code = directory::draw_pairing_code(),
                                       .name = check_new_name(device) ? device : "TV",
                                       .is_for_app = true};
  ask_for_stranger(call, question, [call, code = question.code](const Grants& grants) {
    send_request_state(*call, code + home::token_of(grants.at(0)), false);
  });
}

void poll_code(const CallPtr& call) {
  ask_for_stranger(call, question_about_request(*call), [call](const Grants& grants) {
    send_request_state(*call, call->in.text("Secret"), !grants.empty());
  });
}

void sign_in_by_code(const CallPtr& call) {
  const auto poll = question_about_request(*call);
  sign_in(call, poll ? std::optional(home::CollectApproval{poll->request, poll->secret, true})
                     : std::nullopt);
}

void sign_out(const CallPtr& call) {
  const home::AccessQuestion question{
      home::RevokeGrant{GrantKind::app_password, call->app->grant.id}};
  call->app->source.manage(call->server.home, question,
                           [call](const Result<home::AccessShown>& revoked) {
                             if (revoked) {
                               call->send_text("");
                             } else {
                               call->fail(revoked.error());
                             }
                           });
}

/// Writes a piece at a time, so that a client that does not read holds little memory.
void write_zeros(const CallPtr& call, std::size_t bytes) {
  const auto piece = std::min<std::size_t>(bytes, 65'536);
  if (piece != 0) {
    call->exchange->write(Bytes(piece), [call, rest = bytes - piece] { write_zeros(call, rest); });
  }
}

/// Swiftfin times this download before it plays, and fails without it.
void send_bitrate_test(const CallPtr& call) {
  const auto bytes = call->in.count("size", 102'400);
  if (bytes == 0 || bytes > 100'000'000) {
    call->in.reject("size must be from 1 to 100,000,000");
  }
  if (!call->refuses_parameters()) {
    http::Response head;
    head.fields.add("content-type", "application/octet-stream");
    head.fields.add("cache-control", "no-store");
    call->exchange->begin(std::move(head), bytes);
    write_zeros(call, call->exchange->request().method == "HEAD" ? 0 : bytes);
  }
}

}  // namespace

Routes system_routes() {
  const auto no_items = always(R"({"Items":[],"TotalRecordCount":0,"StartIndex":0})");
  return {
      {"GET System/Info/Public", [](const CallPtr& call) { call->send(public_info(*call)); },
       Needs::nothing},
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
