#pragma once

#include "nodes/common/http/tls_certificate.hpp"
#include "nodes/common/support/files/file_watch.hpp"
#include "nodes/home/https/https_options.hpp"

#include <memory>
#include <optional>

namespace hearth::https {

/// OwnCertificate follows the certificate and key files of an owner. While they are unusable, as
/// between the replacement of one and the other, the last good certificate stays.
class OwnCertificate final {
 public:
  explicit OwnCertificate(const OwnOptions& options);

  /// Reads the files again if they have changed or were unusable.
  void poll();

  /// Null until the files have been usable.
  [[nodiscard]] const std::shared_ptr<const http::TlsCertificate>& current() const {
    return current_;
  }
  /// Why the files are unusable now. The detail names them.
  [[nodiscard]] const std::optional<Error>& error() const { return error_; }

 private:
  void load();

  std::filesystem::path chain_path_;
  std::filesystem::path key_path_;
  FileWatch chain_watch_;
  FileWatch key_watch_;
  std::shared_ptr<const http::TlsCertificate> current_;
  std::optional<Error> error_;
};

}  // namespace hearth::https
