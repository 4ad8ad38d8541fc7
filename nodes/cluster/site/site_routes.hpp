#pragma once

#include "messages/edge/home_name.hpp"
#include "nodes/cluster/site/package_mirror.hpp"
#include "nodes/cluster/site/site_page.hpp"
#include "nodes/common/http/exchange.hpp"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::site {

/// What the site knows at the moment of a request.
struct SiteView {
  edge::EdgeService service;
  bool has_tls = false;
  bool is_ready = false;  ///< The edge is, as its /readyz says.
  edge::EdgeStatus status;
  std::shared_ptr<const Repository> repository;
  std::string acme_thumbprint = {};
};

/// Whether `text` is base64url without padding, as ACME's tokens and thumbprints are.
[[nodiscard]] bool is_acme_token(std::string_view text);

/// Serves /, /status.json, /healthz and /apt/. docs/operating/edge.md describes them.
void answer(const http::ExchangePtr& exchange, const SiteView& view, bool came_by_tls);

/// The account's name, if the request is for the short address DOMAIN/NAME.
[[nodiscard]] std::optional<std::string> name_in(const http::Request& request,
                                                 const edge::EdgeService& service);
/// Leads to the screen page of `home`. Without one, it is the answer for any unknown page.
[[nodiscard]] http::Response short_address_response(const http::Request& request,
                                                    const std::optional<NodeId>& home,
                                                    const edge::EdgeService& service);

}  // namespace hearth::site
