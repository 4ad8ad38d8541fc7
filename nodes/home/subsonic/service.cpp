#include "nodes/home/subsonic/service.hpp"

#include "nodes/home/subsonic/call.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/music_folders.hpp"

#include <algorithm>
#include <utility>

namespace hearth::subsonic {

namespace {

constexpr std::string_view path_prefix = "/rest/";

std::string_view method_name(std::string_view path) {
  constexpr std::string_view suffix = ".view";
  path.remove_prefix(std::min(path.size(), path_prefix.size()));
  return path.ends_with(suffix) ? path.substr(0, path.size() - suffix.size()) : path;
}

void answer_preflight(const Call& call) {
  http::Response response{204, call.common_fields(), {}};
  response.fields.add("allow", "GET, HEAD, POST, OPTIONS");
  if (const auto& request = call.exchange()->request(); request.is_secure || request.is_lan) {
    response.fields.add("access-control-allow-headers", "*");
    response.fields.add("access-control-max-age", "86400");
  }
  call.exchange()->respond(std::move(response));
}

Failure login_failure(FailureCode code) {
  const std::string cause =
      code == FailureCode::wrong_api_key ? "Wrong API key" : "Wrong user name or password";
  return {code, cause +
                    ", or the app password was revoked, or the share that it was for has ended. "
                    "Use an app password, which `hearth app-password create NAME` makes."};
}

void authenticate_and_run(const ServiceState& service, const CallPtr& call, const Method& method) {
  auto credentials = call->parameters().credentials();
  credentials.peer = call->exchange()->request().peer;
  credentials.is_lan = call->exchange()->request().is_lan;
  call->parameters().check_client();
  if (!call->check_parameters()) {
    return;
  }
  const auto refusal =
      credentials.api_key.empty() ? FailureCode::wrong_credentials : FailureCode::wrong_api_key;
  call->watch_client();
  service.authenticate(credentials, [call, method, refusal](const Result<Caller>& caller) {
    if (!caller && caller.error().code == ErrorCode::login_failed) {
      call->fail(login_failure(refusal));
    } else if (!caller) {
      call->fail(caller.error());
    } else if (!call->is_over()) {
      call->exchange()->mark_authenticated();
      call->admit(caller.value());
      const auto run = [call, method](const std::vector<MusicFolder>& chosen) {
        std::vector<ItemId> ids(chosen.size());
        std::ranges::transform(chosen, ids.begin(), &MusicFolder::folder);
        call->narrow_to(std::move(ids));
        method(call);
      };
      find_music_folders(call, call->parameters().texts("musicFolderId"), run);
    }
  });
}

Methods all_methods() {
  Methods methods;
  add_system_methods(methods);
  add_browsing_methods(methods);
  add_list_methods(methods);
  add_playlist_methods(methods);
  add_personal_methods(methods);
  add_media_methods(methods);
  add_discovery_methods(methods);
  add_lyrics_methods(methods);
  add_share_methods(methods);
  add_transcoding_methods(methods);
  add_video_methods(methods);
  add_unsupported_methods(methods);
  return methods;
}

}  // namespace

bool is_subsonic_path(std::string_view path) {
  return path == "/rest" || path.starts_with(path_prefix);
}

http::Handler make_handler(http::EventLoop& loop, Authenticator authenticate,
                           std::string server_version) {
  const auto service = std::make_shared<ServiceState>(
      ServiceState{loop, std::move(authenticate), std::move(server_version)});
  return [service, methods = all_methods()](const http::ExchangePtr& exchange) {
    const auto call = std::make_shared<Call>(service, exchange);
    const auto& verb = exchange->request().method;
    const auto name = method_name(exchange->request().path);
    if (name == "getTranscodeStream") {
      call->fail_by_status();
    }
    if (verb == "OPTIONS") {
      answer_preflight(*call);
    } else if (verb != "GET" && verb != "HEAD" && verb != "POST") {
      call->fail(Failure{FailureCode::generic, "Use GET, or POST with a form.", 405});
    } else if (name == "getOpenSubsonicExtensions") {
      get_extensions(call);
    } else if (const auto method = methods.find(name); method != methods.end()) {
      authenticate_and_run(*service, call, method->second);
    } else {
      call->fail(Failure{FailureCode::not_found,
                         "There is no such method. Give the app the server's address without "
                         "/rest at its end.",
                         404});
    }
  };
}

}  // namespace hearth::subsonic
