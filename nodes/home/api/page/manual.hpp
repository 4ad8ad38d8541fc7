#pragma once

#include "nodes/common/http/exchange.hpp"

namespace hearth::page {

/// Serves the installed manual below /manual/, and returns false for any other request. Like the
/// app's own files, the manual is the same for everybody, and needs no login.
[[nodiscard]] bool serve_manual(const http::ExchangePtr& exchange);

}  // namespace hearth::page
