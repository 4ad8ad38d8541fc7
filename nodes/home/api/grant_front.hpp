#pragma once

#include "nodes/home/api/api.hpp"
#include "nodes/home/api/grant_api.hpp"
#include "nodes/home/auth/credential_check.hpp"

#include <map>
#include <memory>
#include <string>

namespace hearth::gateway {

/// GrantFront answers the requests that carry a login, a share link or an app password instead of
/// the local token. Use it on the loop's thread, and destroy it after the loop has stopped.
class GrantFront {
 public:
  /// `context` is that of the local API. `is_home`: its source is that of `home` itself.
  GrantFront(http::EventLoop& loop, ApiContext context, bool is_home, const NodeId& home);

  /// Answers a request for a share link, the Subsonic API or a screen. False for any other.
  [[nodiscard]] bool handle_link_or_app(const http::ExchangePtr& exchange);
  /// Answers any request from the internet, or from the home's own network.
  void handle_public(const http::ExchangePtr& exchange);

 private:
  // These hand the exchange to a router after their last wait, and its handler then takes over
  // `Exchange::on_client_gone`.
  Task<> open_link(std::string token, http::ExchangePtr exchange);
  Task<> open_login(http::ExchangePtr exchange);
  [[nodiscard]] GrantApi& api_for(const Verified& verified, const std::string& capability);

  http::EventLoop& loop_;
  ApiContext context_;
  NodeId home_;
  CredentialCheck check_;
  http::Handler subsonic_;
  http::Router open_routes_;
  std::map<std::pair<NodeId, std::string>, std::shared_ptr<GrantApi>> apis_;  ///< A bounded cache.
};

}  // namespace hearth::gateway
