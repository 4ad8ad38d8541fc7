#pragma once

#include "nodes/common/acme/challenge_forwarder.hpp"
#include "nodes/common/acme/lego_run.hpp"
#include "nodes/common/http/tls_certificate.hpp"
#include "nodes/common/support/network/resolver.hpp"

#include <functional>
#include <set>
#include <vector>

namespace hearth::site {

/// SiteCertificate gets and renews the certificate of the bare domain by TLS-ALPN-01. It asks a CA
/// only while the domain has an address, because an operator creates the DNS records after the
/// first start, and CAs limit failed validations. Use it on the loop's thread, or while the loop
/// does not run.
class SiteCertificate final {
 public:
  using Certificate = std::shared_ptr<const http::TlsCertificate>;

  struct Options {
    std::string domain;
    std::filesystem::path folder;  ///< For the certificate and the ACME account.
    /// The service's CAs, which are asked in turn. Without any, it asks Let's Encrypt.
    std::function<Result<edge::CertificatePolicy>()> policy;
    std::function<void(Certificate)> use;
    /// Hears after every step what is wrong, with a remedy, or an empty text.
    std::function<void(const std::string&)> report;
  };

  /// `challenges` listens on loopback, where the edge passes the CA's connections.
  SiteCertificate(http::EventLoop& loop, UniqueFd challenges, Options options);

 private:
  void step();
  [[nodiscard]] bool is_due() const;
  void look_up_domain();
  void order(const std::vector<SocketAddress>& addresses);
  void finish(const https::LegoRun::Outcome& outcome);
  [[nodiscard]] bool take(const std::string& pem);

  http::EventLoop& loop_;
  UniqueFd challenges_;
  Options options_;
  Certificate current_;
  WallTime obtained_at_{};
  std::vector<edge::Authority> authorities_;
  std::vector<https::RetrySchedule> retries_;  ///< One for each authority.
  std::set<std::string> addresses_;            ///< Of the domain, when it was last looked up.
  std::optional<https::LegoRun> run_;
  std::optional<https::ChallengeForwarder> forwarder_;  ///< While `run_` is there.
  std::string problem_;
  bool is_looking_up_ = false;
  std::shared_ptr<void> timer_;
  Resolver resolver_;
};

}  // namespace hearth::site
