#include "nodes/cluster/site/site.hpp"

#include "nodes/cluster/site/site_certificate.hpp"
#include "nodes/cluster/site/site_routes.hpp"
#include "nodes/common/http/public_server.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <fmt/format.h>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace hearth::site {
namespace {

constexpr Millis refresh_interval{5000};
constexpr Millis download_timeout{120'000};
constexpr std::size_t pem_bytes_max = 256U << 10U;

/// ACME clients renew when a third of the lifetime is left, so by then a renewal has failed.
constexpr Millis ends_soon_max = std::chrono::days(14);
constexpr int ends_soon_part = 4;

using Certificate = std::shared_ptr<const http::TlsCertificate>;

/// A cause and a remedy, if the operator's certificate in `file` has ended or ends soon.
std::optional<std::string> certificate_end_problem(const http::TlsCertificate& certificate,
                                                   const std::filesystem::path& file) {
  const auto now = wall_now();
  const auto end = certificate.not_after();
  const auto lifetime = std::chrono::duration_cast<Millis>(end - certificate.not_before());
  if (end - now > std::min<Millis>(ends_soon_max, lifetime / ends_soon_part)) {
    return std::nullopt;
  }
  const bool has_ended = now >= end;
  return fmt::format(
      "the site's certificate {} {} at {}, so the link of `hearth invite` {}: renew it, and "
      "replace the files on every server",
      file.string(), has_ended ? "expired" : "expires", time_text(end),
      has_ended ? "does not open" : "will stop opening");
}

}  // namespace

class Site::Impl {
 public:
  explicit Impl(SiteOptions options)
      : options_(std::move(options)), mirror_(options_.store, options_.mirror) {
    view_.service = options_.service;
    view_.acme_thumbprint = options_.acme_thumbprint;
    view_.repository = mirror_.repository();
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  ~Impl() {
    follower_ = {};
    loop_.stop();
  }

  Result<void> start() {
    const bool has_files = !options_.certificate.empty();
    HEARTH_TRY_VALUE(plain_port, listen(plain_, /*is_tls=*/false));
    ports_.plain = plain_port;
    if (has_files || options_.acme_policy) {
      HEARTH_TRY_VALUE(tls_port, listen(secure_, /*is_tls=*/true));
      ports_.tls = tls_port;
    }
    if (!has_files && options_.acme_policy) {
      HEARTH_TRY_VALUE(acme_port, start_acme());
      ports_.acme = acme_port;
    }
    if (const auto first = has_files ? changed_certificate() : Certificate(); first) {
      use(first.value());
    }
    loop_.start();
    follower_ = std::jthread([this](const std::stop_token& stop) { follow(stop); });
    return {};
  }

  [[nodiscard]] edge::SitePorts ports() const { return ports_; }

  void show(const edge::EdgeStatus& status) {
    loop_.post([this, status] {
      view_.status = status;
      view_.service = status.service.domain.empty() ? options_.service : status.service;
    });
  }

  void take(const edge::NameFound& found) {
    loop_.post([this, found] {
      if (const auto visitor = visitors_.extract(found.visitor)) {
        visitor.mapped()->respond(
            short_address_response(visitor.mapped()->request(), found.home, view_.service));
      }
    });
  }

  [[nodiscard]] std::vector<std::string> problems() const {
    const std::lock_guard lock(mutex_);
    auto all = problems_;
    if (!acme_problem_.empty()) {
      all.push_back(acme_problem_);
    }
    return all;
  }

 private:
  /// Returns the port for the CA's challenges.
  Result<std::uint16_t> start_acme() {
    HEARTH_TRY_VALUE(listener, listen_on("127.0.0.1", 0));
    HEARTH_TRY_VALUE(bound, local_endpoint(listener.get()));
    acme_.emplace(loop_, std::move(listener),
                  SiteCertificate::Options{options_.service.domain, options_.acme_folder,
                                           options_.acme_policy,
                                           [this](const Certificate& issued) { use(issued); },
                                           [this](const std::string& problem) {
                                             const std::lock_guard lock(mutex_);
                                             acme_problem_ = problem;
                                           }});
    return bound.port;
  }

  void use(const Certificate& certificate) {
    if (certificate) {
      secure_->replace_certificate(certificate);
      tls_ends_ = certificate->not_after();
    }
  }

  /// Until `use`, the server for TLS answers a hello as a bad request, which fails the handshake.
  Result<std::uint16_t> listen(std::unique_ptr<http::PublicServer>& server, bool is_tls) {
    http::PublicServerOptions options;
    // The edge is the only peer, and has limited each source already.
    options.site = {
        .url = {}, .proxies = {AddressRange::parse("127.0.0.1").value()}, .is_open_to_all = true};
    options.limits.stall_deadline = Millis{60'000};
    options.handler = [this, is_tls](const http::ExchangePtr& exchange) {
      view_.is_ready = options_.is_ready();
      view_.has_tls =
          wall_now() < tls_ends_;  // No browser opens a site whose certificate has expired.
      if (auto name = name_in(exchange->request(), view_.service); name && options_.find_name) {
        visitors_.emplace(++last_visitor_, exchange);
        options_.find_name({last_visitor_, std::move(*name)});
      } else {
        answer(exchange, view_, is_tls);
      }
    };
    server = std::make_unique<http::PublicServer>(loop_, std::move(options));
    return server->listen("127.0.0.1", 0);
  }

  /// Null if the files have the text that was taken last.
  Result<Certificate> changed_certificate() {
    HEARTH_TRY_VALUE(chain, read_text_file(options_.certificate, pem_bytes_max));
    HEARTH_TRY_VALUE(
        key, options_.key.empty() ? std::string() : read_text_file(options_.key, pem_bytes_max));
    const auto pem = chain + "\n" + key;
    auto parsed = pem == pem_ ? Certificate() : http::TlsCertificate::parse(pem);
    if (!parsed) {
      return Error{parsed.error().code,
                   fmt::format("{}: {}", options_.certificate.string(), parsed.error().detail)};
    }
    if (parsed.value() && !parsed.value()->covers(options_.service.domain)) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("{} is not a certificate for {}", options_.certificate.string(),
                               options_.service.domain)};
    }
    pem_ = pem;
    if (parsed.value()) {
      from_files_ = parsed.value();
    }
    return parsed;
  }

  std::vector<std::string> refresh(const std::stop_token& stop) {
    std::vector<std::string> found;
    if (const auto copied = mirror_.refresh({download_timeout, stop}); !copied) {
      found.push_back(fmt::format(
          "the packages cannot be copied from the store, so the last copy is served ({}): check "
          "the store, and run `hearth release publish` again if an object is missing or damaged",
          copied.error().detail));
    }
    loop_.post([this, repository = mirror_.repository()] { view_.repository = repository; });
    const auto certificate = options_.certificate.empty() ? Certificate() : changed_certificate();
    if (!certificate) {
      found.push_back(fmt::format("the site {} certificate ({}): replace the files",
                                  pem_.empty() ? "has no" : "keeps its last",
                                  certificate.error().detail));
    } else if (certificate.value()) {
      loop_.post([this, renewed = certificate.value()] { use(renewed); });
    }
    if (from_files_) {
      if (auto problem = certificate_end_problem(*from_files_, options_.certificate)) {
        found.push_back(std::move(*problem));
      }
    }
    return found;
  }

  void follow(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      auto found = refresh(stop);
      std::unique_lock lock(mutex_);
      problems_ = std::move(found);
      wake_.wait_for(lock, stop, refresh_interval, [] { return false; });
    }
  }

  SiteOptions options_;
  PackageMirror mirror_;
  std::string pem_;
  Certificate from_files_;  ///< That of `pem_`.
  http::EventLoop loop_;
  SiteView view_;        ///< Belongs to the loop's thread.
  WallTime tls_ends_{};  ///< Likewise.
  std::unique_ptr<http::PublicServer> plain_;
  std::unique_ptr<http::PublicServer> secure_;
  std::map<std::uint64_t, http::ExchangePtr> visitors_;  ///< That wait for a name, on that thread.
  std::uint64_t last_visitor_ = 0;
  edge::SitePorts ports_;
  mutable std::mutex mutex_;
  std::condition_variable_any wake_;
  std::vector<std::string> problems_;
  std::string acme_problem_;
  std::optional<SiteCertificate> acme_;
  std::jthread follower_;
};

Site::Site(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

Site::~Site() = default;

Result<std::unique_ptr<Site>> Site::start(SiteOptions options) {
  auto impl = std::make_unique<Impl>(std::move(options));
  HEARTH_TRY(impl->start());
  return std::unique_ptr<Site>(new Site(std::move(impl)));
}

edge::SitePorts Site::ports() const {
  return impl_->ports();
}

void Site::show(const edge::EdgeStatus& status) {
  impl_->show(status);
}

void Site::take(const edge::NameFound& found) {
  impl_->take(found);
}

std::vector<std::string> Site::problems() const {
  return impl_->problems();
}

}  // namespace hearth::site
