#pragma once

#include "messages/edge/home_name.hpp"
#include "nodes/cluster/site/package_mirror.hpp"
#include "nodes/cluster/site/site_page.hpp"
#include "nodes/common/http/exchange.hpp"

#include <memory>

namespace hearth::site {

/// What the site knows at the moment of a request.
struct SiteView {
  edge::EdgeService service;
  bool has_tls = false;
  bool is_ready = false;  ///< The edge is, as its /readyz says.
  Regions regions;
  std::shared_ptr<const Repository> repository;
};

/// Serves /, /status.json, /healthz and /apt/. docs/operating/site.md describes them.
void answer(const http::ExchangePtr& exchange, const SiteView& view, bool came_by_tls);

}  // namespace hearth::site
