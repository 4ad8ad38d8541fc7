#include "nodes/home/gateway/gateway.hpp"

#include "nodes/home/gateway/beacon_listener.hpp"
#include "nodes/home/gateway/session_source.hpp"

#include <optional>
#include <utility>

namespace hearth::gateway {

class Gateway::Impl {
 public:
  explicit Impl(const GatewayOptions& options)
      : library_(loop_,
                 [this, post = options.post](client::UiQuestion question) {
                   if (beacons_) {
                     beacons_->watch_subnets();
                   }
                   post(std::move(question));
                 }),
        source_(loop_, pool_, library_, options.is_direct) {
    if (options.searches_lan) {
      beacons_.emplace(loop_, options.post);
    }
  }

  ~Impl() { stop(); }

  Result<void> listen(ApiOptions options) {
    options.is_home = false;
    auto server = ApiServer::listen(loop_, source_, std::move(options));
    if (!server) {
      return server.error();
    }
    server_ = std::move(server.value());
    return {};
  }

  void serve() {
    server_->serve();
    loop_.start();
  }

  void stop() {
    if (server_) {
      server_->stop();
    }
    pool_.stop();
    loop_.stop();
  }

  void on_answer(client::UiAnswer answer) {
    auto* wish = answer.answer ? std::get_if<link::ParkingWish>(&answer.answer.value()) : nullptr;
    wish != nullptr ? pool_.want(std::move(*wish)) : library_.on_answer(std::move(answer));
  }
  [[nodiscard]] const DataPool& pool() const { return pool_; }
  [[nodiscard]] const SessionSource& source() const { return source_; }
  [[nodiscard]] const ApiServer& server() const { return *server_; }

 private:
  DataPool pool_{Role::client};  // before all that refers to them
  http::EventLoop loop_;
  std::optional<BeaconListener> beacons_;
  LibraryClient library_;
  SessionSource source_;
  std::unique_ptr<ApiServer> server_;
};

Result<std::unique_ptr<Gateway>> Gateway::listen(GatewayOptions options) {
  auto impl = std::make_unique<Impl>(options);
  if (auto listening = impl->listen(options); !listening) {
    return listening.error();
  }
  return std::unique_ptr<Gateway>(new Gateway{std::move(impl)});
}

Gateway::Gateway(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Gateway::~Gateway() = default;

void Gateway::serve() {
  impl_->serve();
}
void Gateway::stop() {
  impl_->stop();
}
void Gateway::on_answer(client::UiAnswer answer) {
  impl_->on_answer(std::move(answer));
}
void Gateway::show(Metrics& metrics) const {
  show_parking(metrics, impl_->pool().counts());
  impl_->source().show_paths(metrics);
}
std::uint16_t Gateway::port() const {
  return impl_->server().port();
}
std::vector<std::string> Gateway::listening() const {
  return impl_->server().listening();
}
std::string Gateway::login_url() const {
  return impl_->server().login_url();
}

}  // namespace hearth::gateway
