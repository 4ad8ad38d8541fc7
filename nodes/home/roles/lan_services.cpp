#include "nodes/home/roles/lan_services.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/renderer/renderer_routes.hpp"
#include "nodes/home/setup/dlna_routes.hpp"
#include "nodes/home/visit/visit_routes.hpp"

#include <optional>
#include <string_view>
#include <utility>

namespace hearth::cli {

namespace {

/// It is derived from the node's keys, so that the presets of a radio survive a restart.
std::string dlna_url_secret(const seal::Identity& identity) {
  constexpr std::string_view purpose = "hearth dlna urls 1";
  return to_text(seal::mac(identity.signing_seed, Bytes(purpose.begin(), purpose.end())));
}

}  // namespace

gateway::ApiExtension LanServices::extension(std::unique_ptr<LanServices>& started,
                                             const LanOptions& options,
                                             const seal::Identity& identity,
                                             const std::string& name,
                                             const std::filesystem::path& data) {
  const dlna::MediaServerOptions serving{.interface = options.dlna,
                                         .port = dlna::usual_port,
                                         .name = name,
                                         .identity = to_text(identity.id),
                                         .url_secret = dlna_url_secret(identity),
                                         .profiles_file = options.dlna_profiles};
  dlna::SettingSource setting{options.dlna_file, options.dlna_fixed_by, options.is_dlna_flag};
  if (setting.file.empty() && setting.fixed_by.empty()) {
    setting.fixed_by = "--dlna";
  }
  return [&started, serving, setting, data](http::EventLoop& loop, media::MediaSource& source,
                                            http::Router& router,
                                            const gateway::Capabilities& capabilities) {
    auto services = std::make_unique<LanServices>();
    auto outcome = services->start(loop, source, serving, setting, data);
    if (outcome) {
      // A home that remembers its switch has these among the routes by which it is looked after.
      if (setting.file.empty() && services->server_->is_on()) {
        setup::add_dlna_routes(router, *services->server_);
      }
      visit::add_visit_routes(router, *services->visits_);
      renderer::add_renderer_routes(router, *services->renderers_, {.login = home::local_token()},
                                    &capabilities);
      started = std::move(services);
    }
    return outcome;
  };
}

Result<void> LanServices::start(http::EventLoop& loop, media::MediaSource& source,
                                const dlna::MediaServerOptions& options,
                                const dlna::SettingSource& setting,
                                const std::filesystem::path& data) {
  networks_.emplace(data / "dlna_networks.json");
  household_.emplace(loop, source, data / "dlna_folders.json", [this] {
    if (auto* serving = server_->server()) {
      serving->end_streams();
      serving->refresh();
    }
  });
  shown_.emplace(loop, source, *household_);
  server_.emplace(dlna::PermanentServer::Parts{loop, glib_, *shown_, *household_, *networks_},
                  options, [this] { return visits_->current() != nullptr; });
  HEARTH_TRY(server_->start(setting));
  renderers_ = std::make_unique<renderer::RendererService>(
      renderer::PlayerContext{loop, glib_, source, options.profiles_file});
  auto& renderers = *renderers_;
  auto& discovery = renderers.discovery();
  const auto usual_interface = server_->server() == nullptr ? "auto" : server_->interface();
  discovery.use_interface(usual_interface);

  visit::VisitService::Options visiting;
  visiting.profiles_file = options.profiles_file;
  visiting.permanent = [this] { return server_->server(); };
  visiting.permanent_source = &*shown_;
  // The search names the devices that wait, and spares the first `hearth play` its wait.
  visiting.on_started = [&discovery](const std::string& interface) {
    discovery.use_interface(interface);
    discovery.list([](const auto& /*found*/) {});
  };
  visiting.on_ended = [&renderers, usual_interface] {
    renderers.stop_all();
    renderers.discovery().use_interface(usual_interface);
  };
  visiting.announced_name = [&discovery](const auto& address) {
    return discovery.name_at(address);
  };
  visits_.emplace(loop, glib_, source, std::move(visiting));
  return {};
}

}  // namespace hearth::cli
