#include "nodes/cluster/roles/edge_site.hpp"

#include "nodes/cluster/roles/certificate_file.hpp"

#include <mutex>
#include <utility>

namespace hearth::cli {
namespace {

class SiteHealth final : public HealthSource {
 public:
  explicit SiteHealth(std::weak_ptr<site::Site> site) : site_(std::move(site)) {}

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    return {{"site", problems_}};
  }
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant /*now*/) override {
    const auto site = site_.lock();
    const std::lock_guard lock(mutex_);
    problems_ = site ? site->problems() : std::vector<std::string>();
  }

 private:
  std::weak_ptr<site::Site> site_;
  mutable std::mutex mutex_;
  std::vector<std::string> problems_;
};

}  // namespace

Result<std::shared_ptr<site::Site>> start_edge_site(
    NodeProcess& process, const EdgeOptions& options, const edge::EdgeService& service,
    std::function<void(edge::NameWanted)> find_name) {
  std::function<Result<edge::CertificatePolicy>()> policy;
  if (options.site_gets_certificate) {
    policy = [cluster = options.node.cluster] { return certificate_policy_beside(cluster); };
  }
  auto started = site::Site::start({.service = service,
                                    .store = options.node.store,
                                    .mirror = process.data() / "packages",
                                    .certificate = options.site_certificate,
                                    .key = options.site_key,
                                    .is_ready = [&process] { return process.is_ready(); },
                                    .find_name = std::move(find_name),
                                    .acme_thumbprint = options.site_acme_thumbprint,
                                    .acme_policy = std::move(policy),
                                    .acme_folder = process.data() / "site"});
  HEARTH_TRY(started);
  std::shared_ptr<site::Site> site = std::move(started.value());
  process.watch(std::make_shared<SiteHealth>(site));
  return site;
}

}  // namespace hearth::cli
