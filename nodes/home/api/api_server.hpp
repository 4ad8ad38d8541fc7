#pragma once

#include "messages/seal/identity.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/http/server.hpp"
#include "nodes/home/api/account_port.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/auth/capability.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::gateway {

/// The ids of the longest playlist fit into one request.
inline constexpr std::size_t api_body_bytes_max = 512U << 10U;

/// Starts further services on the loop and adds their routes, which need the token.
using ApiExtension = std::function<Result<void>(http::EventLoop&, media::MediaSource&,
                                                http::Router&, const Capabilities&)>;

struct ApiOptions {
  std::string host = "127.0.0.1";
  std::uint16_t port = 24371;
  std::string token;                   ///< Opens the API. Not empty.
  seal::SecretKey capability_secret;   ///< Keep it over restarts: URLs live for 12 h.
  std::optional<AccountPort> account;  ///< Without it there are no account routes.
  std::function<bool()> ready;         ///< For /readyz. Called on the loop's thread.
  http::ServerObserver observer;
  http::HostAliases aliases;
  ApiExtension extend = {};  ///< Is called last by `listen`, which fails with its error.
  bool is_home = true;       ///< False if the source is a gateway's.
  std::function<std::string()> lan_url = {};  ///< As in `ApiContext`.
  const RemotePlay* remote_play = nullptr;    ///< Likewise. It outlives the server's last request.
  /// Is offered each request at the public and LAN addresses, and returns whether it answers it.
  std::function<bool(const http::ExchangePtr&)> handle_tv_app = {};
  NodeId home = {};  ///< Tells the home's own logins at the LAN address from those of another.
  FindPath find_path = {};
  /// Names the folders whose record lacks a revocation that was made after `since`.
  std::function<std::string(Instant since)> unrecorded = {};
};

/// Whom a home's address in its own network serves.
struct LanAdmission {
  bool serves_grants = false;  ///< Logins, links and apps, as at the public address.
  std::string setup_token;     ///< If not empty, it opens the whole API like the local token.
  std::uint16_t port = 0;      ///< Of that address.
};

/// ApiServer serves the JSON API, media URLs and the page of one `MediaSource` over HTTP.
/// Call `listen` and `serve`, and start the loop. To end, call `stop` while the loop runs, then
/// stop the loop, and only then destroy the server.
class ApiServer final {
 public:
  /// `loop` and `source` must outlive the server. Errors: as `http::Server::listen`.
  [[nodiscard]] static Result<std::unique_ptr<ApiServer>> listen(http::EventLoop& loop,
                                                                 media::MediaSource& source,
                                                                 ApiOptions options);
  ApiServer(const ApiServer&) = delete;
  ApiServer& operator=(const ApiServer&) = delete;
  ~ApiServer();

  void serve();
  /// Waits for an account request in progress and closes all connections. Not on the loop's thread.
  void stop();

  /// Answers requests from the internet. Call the handler on the loop's thread.
  [[nodiscard]] http::Handler public_handler();
  /// Answers a request from the home's own network. On the loop's thread.
  void handle_lan(const http::ExchangePtr& exchange, const LanAdmission& admission);

  [[nodiscard]] std::uint16_t port() const;
  [[nodiscard]] std::vector<std::string> listening() const;  ///< "HOST:PORT" each.
  /// The link that logs a browser in. It contains the token.
  [[nodiscard]] std::string login_url() const;

 private:
  class Impl;
  explicit ApiServer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::gateway
