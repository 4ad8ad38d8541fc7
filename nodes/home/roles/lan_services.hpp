#pragma once

#include "messages/seal/identity.hpp"
#include "nodes/home/api/api_server.hpp"
#include "nodes/home/dlna/permanent_server.hpp"
#include "nodes/home/renderer/renderer_service.hpp"
#include "nodes/home/roles/lan_options.hpp"
#include "nodes/home/visit/household_source.hpp"
#include "nodes/home/visit/visit_service.hpp"

#include <memory>
#include <optional>
#include <string>

namespace hearth::cli {

/// LanServices is what a home or a gateway offers to TVs and radios: the permanent DLNA server,
/// visits and playing to renderers. None of them opens a socket until it is asked for.
///
/// Destroy it after the loop has stopped, and before the loop and the source.
class LanServices final {
 public:
  /// The extension starts the services and puts them into `started`. Devices show the permanent
  /// server as `name`, and its choices are kept in `data`. Errors: as `PermanentServer::start`.
  [[nodiscard]] static gateway::ApiExtension extension(std::unique_ptr<LanServices>& started,
                                                       const LanOptions& options,
                                                       const seal::Identity& identity,
                                                       const std::string& name,
                                                       const std::filesystem::path& data);
  [[nodiscard]] renderer::RendererService& renderers() { return *renderers_; }
  [[nodiscard]] dlna::PermanentServer& dlna_server() { return *server_; }

 private:
  [[nodiscard]] Result<void> start(http::EventLoop& loop, media::MediaSource& source,
                                   const dlna::MediaServerOptions& options,
                                   const dlna::SettingSource& setting,
                                   const std::filesystem::path& data);

  dlna::GlibThread glib_;
  std::optional<dlna::ApprovedNetworks> networks_;
  std::optional<dlna::Household> household_;
  std::optional<visit::HouseholdSource> shown_;
  std::optional<dlna::PermanentServer> server_;
  std::unique_ptr<renderer::RendererService> renderers_;
  std::optional<visit::VisitService> visits_;
};

}  // namespace hearth::cli
