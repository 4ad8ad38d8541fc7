#pragma once

#include "actors/directory/service_view.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/support/files/file_watch.hpp"

#include <filesystem>
#include <memory>
#include <mutex>

namespace hearth::cli {

/// What certificates.toml beside `cluster_file` says. Without that file, the policy is empty.
[[nodiscard]] Result<edge::CertificatePolicy> certificate_policy_beside(
    const std::filesystem::path& cluster_file);

/// CertificateFile follows certificates.toml, in which the operator names the homes' CAs. It is
/// this directory's vote in `service`. While the file cannot be used, the last good policy stays
/// its vote, and a health check fails.
class CertificateFile final : public HealthSource {
 public:
  /// The file is beside `cluster_file`, and need not exist.
  CertificateFile(const std::filesystem::path& cluster_file,
                  std::shared_ptr<directory::ServiceView> service);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  void read();

  std::filesystem::path path_;
  FileWatch watch_;
  std::shared_ptr<directory::ServiceView> service_;
  bool is_there_ = false;
  mutable std::mutex mutex_;  ///< For `checks_`.
  HealthChecks checks_;       ///< Empty until there has been a file.
};

}  // namespace hearth::cli
