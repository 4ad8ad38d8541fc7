#pragma once
// /tv: the page of a screen, and all that it may ask. docs/dev/formats/screens.md has the protocol.

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/screen/screen_service.hpp"

namespace hearth::screen {

/// Returns false for a request that is not for a screen.
[[nodiscard]] bool handle_screen(ScreenService& screens, const http::ExchangePtr& exchange);

}  // namespace hearth::screen
