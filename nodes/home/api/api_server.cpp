#include "nodes/home/api/api_server.hpp"

#include "messages/base/text.hpp"
#include "messages/home/access_commands.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/account_routes.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/audience.hpp"
#include "nodes/home/api/grant_front.hpp"
#include "nodes/home/api/grant_routes.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/api/page/manual.hpp"
#include "nodes/home/api/page_routes.hpp"
#include "nodes/home/api/session_routes.hpp"
#include "nodes/home/auth/access.hpp"
#include "nodes/home/media/library.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <functional>
#include <future>
#include <optional>
#include <string_view>
#include <utility>

namespace hearth::gateway {

namespace {

bool starts_with(std::string_view text, std::string_view prefix) {
  return text.substr(0, prefix.size()) == prefix;
}

/// Paths that ask for no token: they hold a capability, take the token, or tell nothing.
bool is_open(std::string_view path) {
  constexpr std::array paths{"/healthz", "/readyz", "/login"};
  return is_open_page_file(path) || starts_with(path, "/media/") || starts_with(path, "/art/") ||
         std::find(paths.begin(), paths.end(), path) != paths.end();
}

}  // namespace

class ApiServer::Impl {
 public:
  Impl(http::EventLoop& loop, media::MediaSource& source, ApiOptions options)
      : options_(std::move(options)),
        loop_(loop),
        capabilities_(options_.capability_secret),
        library_(source),
        front_(loop,
               {library_, capabilities_, wall_now, {}, options_.lan_url, options_.remote_play},
               options_.is_home, options_.home) {}

  Result<void> listen() {
    auto server = http::Server::listen(
        loop_, {options_.host,
                options_.port,
                [this](const http::ExchangePtr& exchange) { handle(exchange, *access_); },
                {.body_bytes_max = api_body_bytes_max, .long_query_path = "/rest/"},
                options_.observer,
                options_.aliases});
    HEARTH_TRY(server);
    server_ = std::move(server.value());
    access_.emplace(options_.token, options_.capability_secret, server_->port());
    ApiContext context{library_, capabilities_, wall_now, {}, options_.lan_url};
    context.find_path = options_.find_path;
    add_api_routes(router_, context);
    if (options_.account) {
      add_account_routes(router_, {account_.emplace(loop_), *options_.account, wall_now,
                                   [this](const auto& share) { return has_lost_folder(share); },
                                   std::bind_front(&Impl::choose_originals, this)});
    }
    add_grant_routes(router_, context);
    add_media_routes(router_, loop_, context);
    add_page_routes(router_, *access_);
    add_health_routes();
    add_local_session_routes(router_, *access_, options_.is_home);
    return options_.extend ? options_.extend(loop_, library_, router_, capabilities_)
                           : Result<void>();
  }

  void serve() {
    server_->serve();
    started_ = true;
  }

  void stop() {
    if (account_) {
      account_->stop();
    }
    if (std::exchange(started_, false)) {
      std::promise<void> closed;
      loop_.post([this, &closed] {
        server_->close();
        closed.set_value();
      });
      closed.get_future().wait();
    }
  }

  [[nodiscard]] const http::Server& server() const { return *server_; }

  void handle_public(const http::ExchangePtr& exchange) {
    if (page::serve_manual(exchange)) {
      return;
    }
    if (!options_.handle_tv_app || !options_.handle_tv_app(exchange)) {
      front_.handle_public(with_record_note(exchange));
    }
  }

  [[nodiscard]] std::string login_url() const {
    const bool is_v6 = options_.host.find(':') != std::string::npos;
    return fmt::format("http://{}{}{}:{}/login?token={}", is_v6 ? "[" : "", options_.host,
                       is_v6 ? "]" : "", server_->port(),
                       percent_encoded(options_.token, {}, HexCase::lower));
  }

  void handle_lan(const http::ExchangePtr& exchange, const LanAdmission& admission) {
    const auto& request = exchange->request();
    std::optional<Access> setup;
    if (!admission.setup_token.empty()) {
      setup.emplace(admission.setup_token, options_.capability_secret, admission.port);
    }
    if (setup && request.path == "/login") {
      log_in(*setup, exchange);
    } else if (setup && setup->judge_page_file(request) == AccessVerdict::allowed) {
      exchange->mark_authenticated();
      handle(exchange, *setup);
    } else if (request.path == "/login") {
      exchange->respond(refuse_access(request, AccessVerdict::wrong));
    } else if (admission.serves_grants || is_open_page_file(request.path)) {
      handle_public(exchange);
    } else {
      exchange->respond(http::problem(503, "lan_off", "This home does not serve its network now."));
    }
  }

 private:
  std::future<bool> has_lost_folder(const directory::ShareGranted& share) {
    const auto lost = std::make_shared<std::promise<bool>>();
    auto answer = lost->get_future();
    loop_.post([this, share, lost] {
      media::Library(library_, share.home)
          .find_folder({{}, share.folder})
          .then([lost](const Result<home::FolderFound>& found) {
            lost->set_value(!found && found.error().code == ErrorCode::folder_unknown);
          });
    });
    return answer;
  }

  std::future<std::optional<bool>> choose_originals(const NodeId& id, std::uint64_t share,
                                                    std::optional<bool> originals) {
    const auto holds = std::make_shared<std::promise<std::optional<bool>>>();
    auto answer = holds->get_future();
    loop_.post([this, id, holds, command = home::share_choice(share, originals)] {
      media::Library(library_, id)
          .manage({command})
          .then([holds](const Result<home::AccessShown>& shown) {
            holds->set_value(shown ? home::gives_originals(shown.value()) : std::nullopt);
          });
    });
    return answer;
  }

  /// A revocation takes effect while a disk hangs or is away, and its answer then says so.
  [[nodiscard]] http::ExchangePtr with_record_note(const http::ExchangePtr& exchange) const {
    if (!options_.unrecorded || exchange->request().method == "GET") {
      return exchange;
    }
    const auto amend = [this, since = steady_now()](const auto& /*request*/, auto& response) {
      if (const auto folders = options_.unrecorded(since); !folders.empty()) {
        response.fields.set("hearth-unrecorded", folders);
      }
    };
    return std::make_shared<AmendedExchange>(exchange, nullptr, amend);
  }

  void handle(const http::ExchangePtr& exchange, const Access& access) {
    if (page::serve_manual(exchange) || front_.handle_link_or_app(exchange)) {
      return;
    }
    const auto& request = exchange->request();
    const auto verdict = is_open(request.path)        ? AccessVerdict::allowed
                         : is_page_file(request.path) ? access.judge_page_file(request)
                                                      : access.judge(request);
    if (verdict == AccessVerdict::allowed) {
      router_.handle(with_record_note(exchange));
      return;
    }
    if (options_.observer.refused) {
      options_.observer.refused(verdict == AccessVerdict::wrong ? "token_wrong" : "token_missing");
    }
    exchange->respond(refuse_access(request, verdict));
  }

  void add_health_routes() {
    router_.add({"GET", "/healthz"},
                [](const http::ExchangePtr& exchange, const http::PathValues& /*values*/) {
                  exchange->respond(json_response(200, R"({"status":"ok"})"));
                });
    router_.add({"GET", "/readyz"}, [this](const http::ExchangePtr& exchange,
                                           const http::PathValues& /*values*/) {
      const bool ready = !options_.ready || options_.ready();
      exchange->respond(ready
                            ? json_response(200, R"({"status":"ready"})")
                            : http::problem(503, "not_ready", "The gateway is not connected yet."));
    });
  }

  ApiOptions options_;
  http::EventLoop& loop_;
  Capabilities capabilities_;
  media::MediaSource& library_;
  GrantFront front_;
  std::optional<AccountThread> account_;
  std::optional<Access> access_;
  http::Router router_{audience_guard(home::rights_of(home::local_token()))};
  std::unique_ptr<http::Server> server_;
  bool started_ = false;
};

Result<std::unique_ptr<ApiServer>> ApiServer::listen(http::EventLoop& loop,
                                                     media::MediaSource& source,
                                                     ApiOptions options) {
  auto impl = std::make_unique<Impl>(loop, source, std::move(options));
  HEARTH_TRY(impl->listen());
  return std::unique_ptr<ApiServer>(new ApiServer{std::move(impl)});
}

ApiServer::ApiServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
ApiServer::~ApiServer() = default;

void ApiServer::serve() {
  impl_->serve();
}
void ApiServer::stop() {
  impl_->stop();
}
http::Handler ApiServer::public_handler() {
  return [this](const http::ExchangePtr& exchange) { impl_->handle_public(exchange); };
}
void ApiServer::handle_lan(const http::ExchangePtr& exchange, const LanAdmission& admission) {
  impl_->handle_lan(exchange, admission);
}
std::uint16_t ApiServer::port() const {
  return impl_->server().port();
}
std::vector<std::string> ApiServer::listening() const {
  return impl_->server().listening();
}
std::string ApiServer::login_url() const {
  return impl_->login_url();
}

}  // namespace hearth::gateway
