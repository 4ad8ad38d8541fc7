#include "nodes/home/dlna/media_server.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/dlna/approved_networks.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/embedded_files.hpp"
#include "nodes/home/dlna/lan_listeners.hpp"
#include "nodes/home/dlna/m3u_lists.hpp"
#include "nodes/home/dlna/media_transfers.hpp"
#include "nodes/home/dlna/subscriptions.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_versions.hpp"

#include <chrono>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::dlna {

class MediaServer::Impl {
 public:
  Impl(http::EventLoop& loop, GlibThread& glib, media::MediaSource& source,
       MediaServerOptions options, DeviceProfiles profiles)
      : loop_(loop),
        options_(std::move(options)),
        profiles_(std::move(profiles)),
        uuid_(make_uuid(options_.identity)),
        signer_(options_.url_secret),
        library_(loop, source),
        directory_(library_, signer_, options_.name, options_.has_personal_data),
        control_(library_, directory_, options_.has_personal_data),
        subscriptions_(
            loop, library_, control_,
            [this](const auto& address, const auto& agent) { return admits(address, agent); }),
        transfers_(library_, signer_, profiles_),
        lists_(library_, signer_, !options_.url_secret.empty()),
        listeners_(loop, glib, options_, uuid_,
                   [this](const auto& exchange, const auto& at) { handle(exchange, at); }) {
    if (!options_.announces) {
      transfers_.remember_fetches();
    }
    tick();
  }

  [[nodiscard]] std::vector<ServedInterface> interfaces() const { return listeners_.interfaces(); }

  Result<Offer> offer(const NodeId& home, home::Item item, const RendererFacts& renderer,
                      Variant variant) {
    const auto* at = listeners_.facing(renderer.address);
    if (at == nullptr) {
      return Error{ErrorCode::unreachable, "the renderer is in none of this computer's networks"};
    }
    auto profile = profiles_.of_renderer(renderer.address, renderer.description, renderer.sink);
    if (item.kind == home::ItemKind::container || profile.missing_kinds.contains(item.kind)) {
      return Error{ErrorCode::not_convertible, "the renderer does not play this kind of media"};
    }
    profile.offers_fallback = false;
    // A renderer would show any subtitles that it is given, and resume from a bookmark by itself.
    profile.reads_embedded_subtitles = true;
    item = media::choose_version(item, profile.abilities,
                                 {.bitrate_max_kbps = profile.bitrate_max_kbps});
    item.context.marks.position_ms = 0;
    library_.homes().remember(home);
    const DidlWriter writer(signer_, profile, at->url);
    const auto resource = resource_of(item, profile, variant);
    return Offer{writer.url(home, item.id, resource),
                 writer.document({home, false, "folders", {item.id}}, item, variant),
                 media::is_transcoded(resource.rendition.format),
                 resource.rendition,
                 resource.sound,
                 resource.subtitle,
                 item.id};
  }

  [[nodiscard]] bool was_fetched(const ItemId& item) const { return transfers_.was_fetched(item); }

  Result<std::string> m3u_url(const NodeId& home, const ItemId& container) {
    const auto all = interfaces();
    if (all.empty()) {
      return Error{
          ErrorCode::unreachable,
          "this computer is in no approved network: connect it, or run `hearth network approve`"};
    }
    HEARTH_TRY_VALUE(path, lists_.add(home, container));
    return all.front().url + path;
  }

  void refresh() {
    library_.reset();
    // The byebye would tell a device that is playing that its server has gone.
    if (!transfers_.has_served()) {
      listeners_.announce_again();
    }
  }

  void follow_networks() { listeners_.tick(); }
  void end_streams() { transfers_.abort_all(); }

 private:
  void tick() {
    listeners_.tick();
    library_.tick(!subscriptions_.empty());
    subscriptions_.tick();
    timer_ = loop_.after(std::chrono::seconds(1), [this] { tick(); });
  }

  [[nodiscard]] bool admits(const std::string& address, const std::string& agent) const {
    return listeners_.facing(address) != nullptr &&
           (!options_.admit || options_.admit(address, agent));
  }

  void handle(const http::ExchangePtr& exchange, const ServedInterface& at) {
    const auto& request = exchange->request();
    if (!at.interface.contains(request.peer) ||
        (options_.networks != nullptr && !options_.networks->allows(at.interface.address))) {
      exchange->respond(http::problem(403, "not_allowed", "Only this subnet is served."));
      return;
    }
    const DeviceRequest device{exchange, profiles_.of_request(request), at.url};
    const auto agent = request.fields.find("user-agent").value_or("");
    logs::debug("dlna.request", request.method,
                {{"agent", agent}, {"profile", device.profile.name}});
    const bool reads = request.method == "GET" || request.method == "HEAD";
    if (auto file = reads && options_.announces ? public_file(device) : std::nullopt) {
      exchange->respond(std::move(*file));
    } else if (!admits(request.peer, agent)) {
      auto refusal = soap_fault(UpnpError::not_authorized, "This device has not been allowed.");
      refusal.status = 403;
      exchange->respond(std::move(refusal));
    } else if (reads && request.path.starts_with("/m/")) {
      http::serve(exchange, library_.tasks().bind(transfers_.handle(device)));
    } else if (reads && ascii_lower(request.path).ends_with(".m3u")) {
      http::serve(exchange, library_.tasks().bind(lists_.handle(device)));
    } else if (!options_.announces || !call_service(device)) {
      exchange->respond(http::problem(404, "not_found", "Nothing answers this method and path."));
    }
  }

  [[nodiscard]] std::optional<http::Response> public_file(const DeviceRequest& device) const {
    const auto name = device.exchange->request().path.substr(1);
    if (name == "description.xml") {
      return xml_response(device_description(options_.name, uuid_, device.profile));
    }
    for (const auto* service : services) {
      if (name == fmt::format("{}.xml", service->name)) {
        return xml_response(std::string(embedded_file(name)));
      }
    }
    for (const auto& icon : icons) {
      if (name == icon.file) {
        http::Response response{200, {}, std::string(embedded_file(name))};
        response.fields.add("Content-Type", std::string(icon.mime));
        return response;
      }
    }
    return std::nullopt;
  }

  bool call_service(const DeviceRequest& device) {
    const auto& request = device.exchange->request();
    const bool is_eventing = request.method == "SUBSCRIBE" || request.method == "UNSUBSCRIBE";
    for (const auto* service : services) {
      if (request.method == "POST" && request.path == fmt::format("/{}/control", service->name)) {
        control_.handle(*service, device);
        return true;
      }
      if (is_eventing && request.path == fmt::format("/{}/events", service->name)) {
        device.exchange->respond(subscriptions_.handle(*service, request));
        return true;
      }
    }
    return false;
  }

  http::EventLoop& loop_;
  MediaServerOptions options_;
  DeviceProfiles profiles_;
  std::string uuid_;
  UrlSigner signer_;
  LibraryAccess library_;
  ContentDirectory directory_;
  ServiceControl control_;
  Subscriptions subscriptions_;
  MediaTransfers transfers_;
  M3uLists lists_;
  LanListeners listeners_;  ///< It is destroyed before the parts that its requests use.
  std::shared_ptr<void> timer_;
};

Result<std::unique_ptr<MediaServer>> MediaServer::start(http::EventLoop& loop, GlibThread& glib,
                                                        media::MediaSource& source,
                                                        MediaServerOptions options) {
  HEARTH_TRY(check_interface(options.interface));
  HEARTH_TRY_VALUE(profiles, DeviceProfiles::load(options.profiles_file));
  return std::unique_ptr<MediaServer>(new MediaServer(
      std::make_unique<Impl>(loop, glib, source, std::move(options), std::move(profiles))));
}

MediaServer::MediaServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

MediaServer::~MediaServer() = default;

std::vector<ServedInterface> MediaServer::interfaces() const {
  return impl_->interfaces();
}

Result<Offer> MediaServer::offer(const NodeId& home, const home::Item& item,
                                 const RendererFacts& renderer,
                                 const media::PlaybackChoices& choices, std::uint64_t start_ms) {
  return impl_->offer(
      home, item, renderer,
      {Form::main, start_ms, 0, choices.sound, choices.subtitle, choices.wants_forced_only});
}

bool MediaServer::was_fetched(const ItemId& item) const {
  return impl_->was_fetched(item);
}

Result<std::string> MediaServer::m3u_url(const NodeId& home, const ItemId& container) {
  return impl_->m3u_url(home, container);
}

void MediaServer::follow_networks() {
  impl_->follow_networks();
}

void MediaServer::end_streams() {
  impl_->end_streams();
}

void MediaServer::refresh() {
  impl_->refresh();
}

}  // namespace hearth::dlna
