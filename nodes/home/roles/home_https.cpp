#include "nodes/home/roles/home_https.hpp"

#include "nodes/home/https/browser_dialler.hpp"
#include "nodes/home/https/https_routes.hpp"
#include "nodes/home/jellyfin/service.hpp"
#include "nodes/home/roles/https_settings.hpp"

#include <future>
#include <mutex>
#include <optional>
#include <utility>

namespace hearth::cli {

namespace {

/// Shows the latest status to the admin port's thread.
class HttpsHealth final : public HealthSource {
 public:
  void take(const https::HttpsStatus& status) {
    const std::lock_guard lock(mutex_);
    status_ = status;
  }

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    was_shown_ = was_shown_ || status_.is_enabled || !status_.problem.summary.empty();
    if (!was_shown_) {
      return {};
    }
    HealthCheck check{"https"};
    if (!status_.problem.summary.empty()) {
      check.problems.push_back(status_.problem.summary);
    }
    return {check};
  }

  void publish(Metrics& metrics) const override {
    const std::lock_guard lock(mutex_);
    const auto expiry = status_.expires_at.value_or(WallTime()).time_since_epoch();
    publish_gauge(metrics, "hearth_https_enabled", "1 if the owner has turned HTTPS on.",
                  status_.is_enabled);
    publish_gauge(metrics, "hearth_https_certificate_expiry_timestamp_seconds",
                  "When the certificate in use expires; 0 without one.", expiry.count() / 1000);
  }

 private:
  mutable std::mutex mutex_;
  https::HttpsStatus status_;
  mutable bool was_shown_ = false;  ///< A check that has failed must be seen to recover.
};

}  // namespace

class HomeHttps::Impl {
 public:
  Impl(http::EventLoop& loop, NodeProcess& process, DataPool& pool, const HomeOptions& options,
       UrlChanged url_changed)
      : loop_(loop), process_(process), fits_(check_https_options(options.https)) {
    const auto health = std::make_shared<HttpsHealth>();
    process.watch(health);
    https::HttpsService::Ports ports;
    ports.is_open_to_local_pages = jellyfin::is_api_request;
    ports.now = [&process] { return process.clock().now(); };
    ports.url_changed = [&loop, tell = std::move(url_changed)](const std::string& url) {
      loop.post([tell, url] { tell(url); });
    };
    ports.status_changed = [health](const https::HttpsStatus& status) { health->take(status); };
    ports.has_super_peer = [&process] { return process.is_connected_to(Role::super_peer); };
    if (!options.node.is_standalone) {
      dialler_.emplace(loop, pool, dialler_ports());
      ports.want_edge = [this](bool is_wanted) { dialler_->set_enabled(is_wanted); };
      ports.order_ended = [this](const edge::CertificateOrder& order) { dialler_->report(order); };
    }
    service_.emplace(loop, process.metrics(), options.https, options.node.data / "https",
                     std::move(ports));
  }

  std::vector<NodeActor> actors() {
    std::vector<NodeActor> actors;
    if (dialler_) {
      actors.push_back(dialler_->actor(process_.membership()));
    }
    return actors;
  }

  void add_routes(http::Router& router) { https::add_https_routes(router, service_); }

  Result<void> start(http::Handler site) {
    auto started = fits_ ? service_->start(std::move(site)) : fits_;
    if (!started) {
      shut_down();  // The loop will not run, so `stop` will not be called.
    }
    return started;
  }

  void take_name(bool is_on) {
    if (dialler_) {
      dialler_->take_name(is_on);
    }
  }

  void stop() {
    std::promise<void> stopped;
    loop_.post([this, &stopped] {
      shut_down();
      stopped.set_value();
    });
    stopped.get_future().wait();
  }

 private:
  edge::BrowserDialler::Ports dialler_ports() {
    const auto on_service = [this](const edge::EdgeService& edges) {
      if (service_) {
        service_->on_edge_url(edges.domain.empty() ? ""
                                                   : edge::url_of(process_.identity().id, edges));
      }
    };
    const auto on_accepted = [this](edge::BrowserConnection connection) -> http::WindDown {
      if (service_ && connection.is_acme) {
        service_->on_challenge(std::move(connection.socket));
      } else if (service_) {
        return service_->on_browser(std::move(connection.socket), connection.address,
                                    std::move(connection.vouch));
      }
      return {};
    };
    const auto on_policy = [this](const edge::CertificatePolicy& policy) {
      if (service_) {
        service_->on_policy(policy);
      }
    };
    return {on_service, on_accepted, on_policy};
  }

  void shut_down() {
    service_.reset();
    if (dialler_) {
      dialler_->stop();
    }
  }

  http::EventLoop& loop_;
  NodeProcess& process_;
  Result<void> fits_;  ///< A host program sets values one at a time, so nobody has checked this.
  std::optional<edge::BrowserDialler> dialler_;
  std::optional<https::HttpsService> service_;
};

HomeHttps::HomeHttps(http::EventLoop& loop, NodeProcess& process, DataPool& pool,
                     const HomeOptions& options, UrlChanged url_changed)
    : impl_(std::make_unique<Impl>(loop, process, pool, options, std::move(url_changed))) {}

HomeHttps::~HomeHttps() = default;

std::vector<NodeActor> HomeHttps::actors() {
  return impl_->actors();
}

void HomeHttps::add_routes(http::Router& router) {
  impl_->add_routes(router);
}

Result<void> HomeHttps::start(http::Handler site) {
  return impl_->start(std::move(site));
}

void HomeHttps::take_name(bool is_on) {
  impl_->take_name(is_on);
}

void HomeHttps::stop() {
  impl_->stop();
}

}  // namespace hearth::cli
