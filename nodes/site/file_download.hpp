#pragma once

#include "nodes/http/exchange.hpp"
#include "nodes/site/package_mirror.hpp"

namespace hearth::site {

/// Answers a GET or HEAD for `file` of `repository`, with ranges and conditions.
void send_download(const http::ExchangePtr& exchange, const Repository& repository,
                   const IndexedFile& file);

}  // namespace hearth::site
