#pragma once
// What only the household's TV may ask. All of it is answered as the TV's own grant or as the
// viewer whom it names, whoever has started what it plays: docs/dev/formats/screens.md.

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/screen/screen_service.hpp"

#include <string>
#include <vector>

namespace hearth::screen {

/// `path` is what follows /tv/, and begins with the secret by which `tv` was admitted.
Task<> handle_tv_library(ScreenService& screens, home::Screen tv, std::vector<std::string> path,
                         http::ExchangePtr exchange);

}  // namespace hearth::screen
