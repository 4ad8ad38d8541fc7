#pragma once

#include "nodes/cluster/site/package_mirror.hpp"
#include "nodes/common/http/exchange.hpp"

namespace hearth::site {

/// Answers a GET or HEAD for `file` of `repository`, with ranges and conditions.
void send_download(const http::ExchangePtr& exchange, const Repository& repository,
                   const IndexedFile& file);

}  // namespace hearth::site
