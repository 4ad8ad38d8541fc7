#pragma once

#include "actors/edge/edge_engine_machine.hpp"
#include "actors/edge/name_lookups.hpp"
#include "messages/edge/certificate_policy.hpp"
#include "messages/edge/home_name.hpp"
#include "nodes/cluster/site/site_page.hpp"
#include "nodes/common/store/object_store.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::site {

struct SiteOptions {
  edge::EdgeService service;
  std::shared_ptr<store::ObjectStore> store;
  std::filesystem::path mirror;  ///< The folder for its copy of the packages.
  /// PEM files, which may be one. Until it has a certificate, the site speaks plain HTTP only.
  std::filesystem::path certificate = {};
  std::filesystem::path key = {};
  std::function<bool()> is_ready;  ///< Whether the edge is. It is called on the site's thread.
  /// Asks for the home behind DOMAIN/NAME, on the site's thread. `Site::take` gets the answer.
  std::function<void(edge::NameWanted)> find_name = {};
  std::string acme_thumbprint = {};  ///< Of the account whose HTTP-01 challenges it answers.
  /// If it is set and `certificate` is not, the site gets its own, and keeps it in `acme_folder`.
  std::function<Result<edge::CertificatePolicy>()> acme_policy = {};
  std::filesystem::path acme_folder = {};
};

/// Site serves the service's web site on loopback, where the edge passes its visitors. It has one
/// thread for HTTP, and one that follows the store and the certificate. Any thread may use it.
class Site final {
 public:
  /// Errors: those of listening. Trouble with the certificate is only one of its `problems`.
  [[nodiscard]] static Result<std::unique_ptr<Site>> start(SiteOptions options);
  Site(const Site&) = delete;
  Site& operator=(const Site&) = delete;
  ~Site();

  [[nodiscard]] edge::SitePorts ports() const;
  void show(const edge::EdgeStatus& status);
  void take(const edge::NameFound& found);
  /// Why the packages or the certificate are out of date, each with a remedy.
  [[nodiscard]] std::vector<std::string> problems() const;

 private:
  class Impl;
  explicit Site(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::site
