#include "nodes/home/https/https_service.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/descriptors.hpp"

#include <algorithm>
#include <utility>

namespace hearth::https {

namespace {

using namespace std::chrono_literals;
using State = HttpsStatus::State;

constexpr const char* refusals_metric = "hearth_https_refused_total";
constexpr const char* connections_metric = "hearth_https_connections";

std::vector<AddressRange> proxies_of(const OwnOptions& own) {
  auto texts = own.proxies;
  // In front of a TLS port, a process on this machine may be passing on a stranger's bytes.
  if (own.certificate.empty()) {
    texts.insert(texts.end(), {"127.0.0.0/8", "::1"});
  }
  std::vector<AddressRange> ranges;
  for (const auto& text : texts) {
    if (const auto range = AddressRange::parse(text)) {
      ranges.push_back(*range);
    }
  }
  return ranges;
}

Problem problem_of_own(const OwnCertificate& own, const std::string& host, WallTime now) {
  if (own.error()) {
    return {"the files of home.tls_certificate and home.tls_key cannot be used; correct them",
            own.error()->detail};
  }
  if (now >= own.current()->not_after()) {
    return {"the certificate of home.tls_certificate has expired; replace the file"};
  }
  if (!own.current()->covers(host)) {
    return {
        "the certificate of home.tls_certificate is not for the host of home.public_url; "
        "browsers will refuse it"};
  }
  return {};
}

}  // namespace

HttpsService::HttpsService(http::EventLoop& loop, Metrics& metrics, HttpsOptions options,
                           std::filesystem::path folder, Ports ports)
    : loop_(loop),
      metrics_(metrics),
      options_(std::move(options)),
      folder_(std::move(folder)),
      ports_(std::move(ports)) {
  metrics_.describe(refusals_metric, "Public requests and connections turned away or ended.");
  metrics_.describe(connections_metric, "Open connections of the public server.");
}

Result<void> HttpsService::start(http::Handler site) {
  site_ = std::move(site);
  if (auto stored = load_state(folder_)) {
    state_ = std::move(stored.value());
  } else {
    state_error_ = stored.error();
  }
  // Else the old choice would come back to life if the setting were changed back.
  if (state_.choice && state_.choice->setting != options_.is_enabled) {
    state_.choice.reset();
    HEARTH_TRY(save_state(folder_, state_));
  }
  update();
  if (own_ && own_->error()) {
    return Error{ErrorCode::value_invalid, "home.tls_certificate: " + own_->error()->detail};
  }
  if (listen_error_) {
    return Error{listen_error_->code,
                 listen_error_->detail + "; choose another address with home.public_listen"};
  }
  return {};
}

Result<void> HttpsService::choose(bool is_enabled) {
  auto chosen = state_;
  chosen.choice = {is_enabled, options_.is_enabled};
  if (is_enabled && !chosen.retry.is_rate_limited) {
    chosen.retry.retry_at = {};
  }
  HEARTH_TRY(save_state(folder_, chosen));
  state_ = std::move(chosen);
  state_error_.reset();
  logs::info(is_enabled ? "https.enabled" : "https.disabled", "the owner has switched HTTPS");
  update();
  return {};
}

Result<void> HttpsService::renew() {
  if (!acme_) {
    return Error{ErrorCode::value_invalid,
                 is_own() ? "this home uses your own certificate or proxy: renew it there"
                          : "this home has no certificate yet: run `hearth https on`"};
  }
  auto asked = state_;
  asked.is_renewal_asked = true;
  if (!asked.retry.is_rate_limited) {
    asked.retry.retry_at = {};
  }
  HEARTH_TRY(save_state(folder_, asked));
  state_ = std::move(asked);
  update();
  return {};
}

void HttpsService::on_edge_url(const std::string& url) {
  if (!status_.is_enabled || is_own()) {
    return;
  }
  edge_ = url.empty() ? Edge::absent : Edge::present;
  if (!url.empty() && std::exchange(state_.url, url) != url) {
    acme_.reset();
    server_.reset();
    if (const auto saved = save_state(folder_, state_); !saved) {
      logs::warning("https.not_saved", "the home's URL will be lost at a restart",
                    {{"cause", saved.error().detail}});
    }
  }
  update();
}

http::WindDown HttpsService::on_browser(UniqueFd socket, const std::string& address,
                                        std::function<void()> vouch) {
  if (server_ && !is_own()) {
    return server_->adopt(socket.release(), address, std::move(vouch));
  }
  count_refusal("no_certificate");
  return {};
}

void HttpsService::on_challenge(UniqueFd socket) {
  if (!acme_ || !acme_->answer_challenge(std::move(socket))) {
    count_refusal("no_challenge");
  }
}

void HttpsService::update() {
  HttpsStatus status{!state_error_ && state_.is_enabled(options_.is_enabled), is_own()};
  if (status.is_enabled != status_.is_enabled && !is_own() && ports_.want_edge) {
    edge_ = Edge::unknown;
    ports_.want_edge(status.is_enabled);
  }
  if (!status.is_enabled) {
    server_.reset();
    acme_.reset();
    own_.reset();
    listen_error_.reset();
  } else if (is_own()) {
    update_own(status);
  } else {
    update_edge(status);
  }
  if (state_error_) {
    const char* remedy = state_error_->code == ErrorCode::format_newer ||
                                 state_error_->code == ErrorCode::not_readable
                             ? "`hearth doctor` names the remedy"
                             : "run `hearth https on` or `hearth https off` to write it anew";
    status.problem = {
        std::string("HTTPS is off because https/state.json in the data folder cannot be read; ") +
            remedy,
        state_error_->detail};
  }
  const Millis pause = acme_ && acme_->is_ordering() ? 100ms : 1s;
  timer_ = status.is_enabled ? loop_.after(pause, [this] { update(); }) : nullptr;
  publish(std::move(status));
}

bool HttpsService::is_cut_off() {
  if (ports_.has_super_peer()) {
    connecting_until_ = {};
    return false;
  }
  return http::EventLoop::now() >= connecting_until_;
}

void HttpsService::update_own(HttpsStatus& status) {
  const auto& own = options_.own;
  const auto url = http::PublicUrl::parse(own.url).value();
  status.url = own.url;
  if (own_) {
    own_->poll();
  } else if (!own.certificate.empty()) {
    own_.emplace(own);
  }
  const auto certificate = own_ ? own_->current() : nullptr;
  if (server_) {
    server_->replace_certificate(certificate);
  } else if (certificate || !own_) {
    open_server(url, certificate);
    const auto bound = server_->listen(own.listen_host, own.listen_port);
    listen_error_ = bound ? std::nullopt : std::optional(bound.error());
  }
  if (certificate) {
    status.expires_at = certificate->not_after();
  }
  if (listen_error_) {
    server_.reset();
    status.problem = {"the public address cannot be opened; free it or change home.public_listen",
                      listen_error_->detail};
  } else if (own_) {
    status.problem = problem_of_own(*own_, url.host, ports_.now());
  }
  status.state = status.problem.summary.empty() ? State::ready : State::failing;
}

void HttpsService::update_edge(HttpsStatus& status) {
  const auto now = ports_.now();
  status.state = State::waiting;
  if (const auto url = http::PublicUrl::parse(state_.url); url && ports_.want_edge) {
    if (!acme_) {
      acme_.emplace(AcmeCertificate::Context{loop_, metrics_, options_.acme, folder_, state_,
                                             policy_, ports_.order_ended},
                    url.value().host);
    }
    // Without an edge the CA could not reach the home, and would count that against it.
    acme_->poll(now, edge_ == Edge::present);
    if (server_) {
      server_->replace_certificate(acme_->current());
    } else if (acme_->current()) {
      open_server(url.value(), acme_->current());
    }
    status.url = state_.url;
    status.expires_at = server_ ? std::optional(acme_->current()->not_after()) : std::nullopt;
    status.problem = state_.problem;
    if (!state_.problem.summary.empty()) {
      status.retry_at =
          std::max(state_.retry.retry_at, std::chrono::floor<std::chrono::seconds>(now) + 0ms);
    }
    status.state = acme_->is_ready(now)   ? State::ready
                   : acme_->is_ordering() ? State::requesting
                                          : State::waiting;
  }
  if (!ports_.want_edge) {
    status.problem = {
        "this home has joined no service, so no edge leads to it; join one, or set "
        "home.public_url for a reverse proxy or certificate of your own"};
  } else if (is_cut_off()) {
    status.retry_at.reset();
    status.problem = {
        "the home is connected to no server, so its public address leads nowhere; check the "
        "network and that the server runs, which `hearth doctor` tests"};
  } else if (edge_ == Edge::absent) {
    status.retry_at.reset();
    status.problem = {
        "the service runs no edge at present; its operator can start one with "
        "`hearth serve --domain`, or you can set home.public_url"};
  }
  status.state = status.problem.summary.empty() ? status.state : State::failing;
}

void HttpsService::open_server(const http::PublicUrl& url,
                               std::shared_ptr<const http::TlsCertificate> tls) {
  http::PublicServerOptions server{{url}, site_, std::move(tls)};
  server.site.proxies = is_own() ? proxies_of(options_.own) : server.site.proxies;
  server.site.cross_origin_paths = {"/rest/", "/cast/"};
  server.site.is_open_to_local_pages = ports_.is_open_to_local_pages;
  server.limits.body_bytes_max = 512U << 10U;  // Subsonic apps send a playlist as a form.
  server.limits.long_query_path = "/rest/";    // Or in the URL.
  server.limits.idle_deadline = 3min;          // A new connection costs several round trips.
  // The link and the local API must not run out of descriptors.
  const auto share = std::max<std::size_t>(descriptor_limit() / 8, 2);
  server.limits.connections_max = std::min(server.limits.connections_max, share);
  server.strangers.total_max = std::min(server.strangers.total_max, share);
  server.observer.refused = [this](std::string_view reason) { count_refusal(reason); };
  server_.emplace(loop_, std::move(server));
}

void HttpsService::publish(HttpsStatus status) {
  const auto counts = server_ ? server_->connections() : http::PublicServer::Counts();
  metrics_.set_gauge(connections_metric, {{"kind", "stranger"}},
                     static_cast<double>(counts.strangers));
  metrics_.set_gauge(connections_metric, {{"kind", "authenticated"}},
                     static_cast<double>(counts.authenticated));
  if (const auto url = server_ ? status.url : ""; url != announced_url_) {
    announced_url_ = url;
    ports_.url_changed(url);
  }
  if (status != status_) {
    status_ = std::move(status);
    ports_.status_changed(status_);
  }
}

void HttpsService::count_refusal(std::string_view reason) {
  metrics_.count(refusals_metric, {{"reason", std::string(reason)}});
}

}  // namespace hearth::https
