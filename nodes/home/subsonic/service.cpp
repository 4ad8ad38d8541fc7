#include "nodes/home/subsonic/service.hpp"

#include "nodes/common/http/serve.hpp"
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

/// The protocol also changes things by GET, so only a method's name tells.
bool only_reads(std::string_view name) {
  return name.starts_with("get") || name.starts_with("search") || name.starts_with("hls") ||
         name == "stream" || name == "download";
}

Task<> admit(const ServiceState& service, Call& call) {
  auto credentials = call.parameters().credentials();
  credentials.peer = call.exchange()->request().peer;
  credentials.is_lan = call.exchange()->request().is_lan;
  call.parameters().check_client();
  co_await call.check_parameters();
  const auto check = [&](media::Reply<Caller> reply) {
    service.authenticate(credentials, std::move(reply));
  };
  const auto caller = co_await Task<Caller>::of_reply(check).result();
  if (!caller && caller.error().code == ErrorCode::login_failed) {
    const bool has_key = !credentials.api_key.empty();
    co_return call.refuse(
        has_key ? FailureCode::wrong_api_key : FailureCode::wrong_credentials,
        std::string(has_key ? "Wrong API key" : "Wrong user name or password") +
            ", or the app password was revoked, or the share that it was for has ended. "
            "Use an app password, which `hearth app-password create NAME` makes.");
  }
  call.admit(co_await caller);
  call.exchange()->mark_authenticated();
  const auto chosen = co_await find_music_folders(call, call.parameters().texts("musicFolderId"));
  std::vector<ItemId> ids(chosen.size());
  std::ranges::transform(chosen, ids.begin(), &MusicFolder::folder);
  call.narrow_to(std::move(ids));
  co_return {};
}

Task<Answer> run_method(const ServiceState& service, const Methods& methods, Call& call) {
  const auto& verb = call.exchange()->request().method;
  const auto name = method_name(call.exchange()->request().path);
  if (name == "getTranscodeStream") {
    call.fail_by_status();
  }
  if (verb == "OPTIONS") {
    answer_preflight(call);
    co_return Answer{};
  }
  if (verb != "GET" && verb != "HEAD" && verb != "POST") {
    co_return call.refuse(FailureCode::generic, "Use GET, or POST with a form.", 405);
  }
  if (name == "getOpenSubsonicExtensions") {
    co_return co_await get_extensions(call);
  }
  const auto method = methods.find(name);
  if (method == methods.end()) {
    co_return call.refuse(FailureCode::not_found,
                          "There is no such method. Give the app the server's address without "
                          "/rest at its end.",
                          404);
  }
  co_await admit(service, call);
  co_return co_await method->second(call);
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

Task<> handle(std::shared_ptr<ServiceState> service, std::shared_ptr<const Methods> methods,
              http::ExchangePtr exchange) {
  const auto call = std::make_shared<Call>(service, std::move(exchange));
  call->finish(co_await run_method(*service, *methods, *call).result());
  co_return {};
}

}  // namespace

bool is_subsonic_path(std::string_view path) {
  return path == "/rest" || path.starts_with(path_prefix);
}

http::Handler make_handler(http::EventLoop& loop, Authenticator authenticate,
                           std::string server_version) {
  const auto service = std::make_shared<ServiceState>(
      ServiceState{loop, std::move(authenticate), std::move(server_version)});
  return [service, methods = std::make_shared<const Methods>(all_methods())](
             const http::ExchangePtr& exchange) {
    http::serve(exchange, handle(service, methods, exchange),
                only_reads(method_name(exchange->request().path)));
  };
}

}  // namespace hearth::subsonic
