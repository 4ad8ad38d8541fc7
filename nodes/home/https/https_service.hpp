#pragma once

#include "nodes/common/http/public_server.hpp"
#include "nodes/home/https/acme_certificate.hpp"
#include "nodes/home/https/own_certificate.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace hearth::https {

/// HttpsService runs a home's public server while the owner wants it and it has a certificate.
/// Use it on the loop's thread, or while the loop does not run.
class HttpsService final {
 public:
  struct Ports {
    std::function<WallTime()> now;
    /// Asks for the service's domain and for browsers from its edges, or no longer. Empty if the
    /// home belongs to no service.
    std::function<void(bool is_wanted)> want_edge;
    /// The URL that is being served, or an empty one.
    std::function<void(const std::string& url)> url_changed;
    std::function<void(const HttpsStatus&)> status_changed;
    /// Whether the home is connected to a super-peer, through which edges reach it.
    std::function<bool()> has_super_peer = [] { return true; };
    std::function<void(const edge::CertificateOrder&)> order_ended = [](const auto&) {};
    std::function<bool(const http::Request&)> is_open_to_local_pages = {};
  };

  /// It keeps its files in `folder`, which it makes when it first needs it.
  HttpsService(http::EventLoop& loop, Metrics& metrics, HttpsOptions options,
               std::filesystem::path folder, Ports ports);

  /// Errors: the owner's certificate or listening address is unusable.
  [[nodiscard]] Result<void> start(http::Handler site);
  /// Returns after the choice is on disk. Turning it on also retries at once, unless the CA has
  /// asked the home to wait. Errors: those of `write_file`.
  [[nodiscard]] Result<void> choose(bool is_enabled);
  /// Orders a new certificate now, or when a pause that the CA asked for has ended.
  /// Errors: `value_invalid` unless HTTPS is on and goes through an edge.
  [[nodiscard]] Result<void> renew();
  [[nodiscard]] const HttpsStatus& status() const { return status_; }
  /// Brings `status` up to date. While HTTPS is on, that also happens every second.
  void update();

  /// The home's URL at the edge, as a directory has just told it. Empty: there is no edge.
  void on_edge_url(const std::string& url);
  void on_policy(const edge::CertificatePolicy& policy) { policy_ = policy; }
  http::WindDown on_browser(UniqueFd socket, const std::string& address,
                            std::function<void()> vouch);
  void on_challenge(UniqueFd socket);

 private:
  enum class Edge { unknown, absent, present };

  [[nodiscard]] bool is_own() const { return !options_.own.url.empty(); }
  [[nodiscard]] bool is_cut_off();
  void update_own(HttpsStatus& status);
  void update_edge(HttpsStatus& status);
  void open_server(const http::PublicUrl& url, std::shared_ptr<const http::TlsCertificate> tls);
  void publish(HttpsStatus status);
  void count_refusal(std::string_view reason);

  http::EventLoop& loop_;
  Metrics& metrics_;
  HttpsOptions options_;
  std::filesystem::path folder_;
  Ports ports_;
  http::Handler site_;
  StoredState state_;
  edge::CertificatePolicy policy_;
  std::optional<Error> state_error_;  ///< The owner's choice is unknown, so HTTPS stays off.
  std::optional<Error> listen_error_;
  Edge edge_ = Edge::unknown;
  /// A home that has just started may be without a super-peer until then.
  Instant connecting_until_ = http::EventLoop::now() + std::chrono::seconds(5);
  std::optional<OwnCertificate> own_;
  std::optional<AcmeCertificate> acme_;
  std::optional<http::PublicServer> server_;
  std::string announced_url_;
  HttpsStatus status_;
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::https
