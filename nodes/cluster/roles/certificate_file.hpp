#pragma once

#include "messages/edge/certificate_policy.hpp"
#include "nodes/common/process/health_monitor.hpp"
#include "nodes/common/support/file_watch.hpp"

#include <filesystem>
#include <mutex>

namespace hearth::cli {

/// CertificateFile follows certificates.toml, in which the operator names the homes' CAs. While
/// the file cannot be used, the last good policy stays in force and a health check fails.
class CertificateFile final : public HealthSource {
 public:
  /// The file is beside `cluster_file`, and need not exist.
  explicit CertificateFile(const std::filesystem::path& cluster_file);

  /// Any thread.
  [[nodiscard]] edge::CertificatePolicy policy() const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  void read();

  std::filesystem::path path_;
  FileWatch watch_;
  bool is_there_ = false;
  mutable std::mutex mutex_;  ///< For the members below.
  edge::CertificatePolicy policy_;
  HealthChecks checks_;  ///< Empty until there has been a file.
};

}  // namespace hearth::cli
