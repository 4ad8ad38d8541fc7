#pragma once

#include "nodes/common/acme/challenge_forwarder.hpp"
#include "nodes/common/acme/lego_run.hpp"
#include "nodes/common/http/tls_certificate.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"
#include "nodes/home/https/stored_state.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::https {

/// AcmeCertificate keeps a certificate for one host name: it loads the stored one, and orders a new
/// one when there is none, when renewal is due, or when the owner has changed the ACME directory.
/// Of the service's CAs it asks the first, and the next whenever one fails.
class AcmeCertificate final {
 public:
  /// All of these outlive it. It changes and saves `state`.
  struct Context {
    http::EventLoop& loop;
    Metrics& metrics;
    const AcmeOptions& options;
    const std::filesystem::path& folder;
    StoredState& state;
    const edge::CertificatePolicy& policy;
    const std::function<void(const edge::CertificateOrder&)>& order_ended;
  };

  AcmeCertificate(const Context& context, std::string host);

  /// Finishes an order, or begins one if it is due and `may_order`.
  void poll(WallTime now, bool may_order);
  /// Passes a TLS-ALPN-01 connection to lego. Returns false, and closes it, if lego is not running.
  bool answer_challenge(UniqueFd socket);

  /// Null until there is one for the host. It may have expired.
  [[nodiscard]] const std::shared_ptr<const http::TlsCertificate>& current() const {
    return current_;
  }
  /// It has a certificate that has not expired, from the CA that is set now.
  [[nodiscard]] bool is_ready(WallTime now) const;
  [[nodiscard]] bool is_ordering() const { return run_.has_value(); }

 private:
  [[nodiscard]] bool follows_service() const;
  [[nodiscard]] bool is_issuer_wanted() const;
  void choose_authorities();
  [[nodiscard]] bool is_due(WallTime now) const;
  void install(const std::string& pem, WallTime now);
  void fail(const LegoFailure& failure, WallTime now);
  void report(edge::CertificateOrder::Outcome outcome) const;
  void save() const;

  Context context_;
  std::string host_;
  std::shared_ptr<const http::TlsCertificate> current_;
  std::vector<edge::Authority> authorities_;  ///< They change only between orders.
  bool are_of_service_ = false;
  std::vector<RetrySchedule> schedules_;  ///< One for each. The state has the one that is next.
  std::size_t turn_ = 0;                  ///< The authority of `run_`.
  std::optional<LegoRun> run_;
  std::optional<ChallengeForwarder> forwarder_;  ///< While `run_` is there.
};

}  // namespace hearth::https
