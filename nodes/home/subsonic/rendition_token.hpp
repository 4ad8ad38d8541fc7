#pragma once
// A rendition as one word of a URL. It grants nothing: the home checks every rendition.

#include "messages/home/rendition.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::subsonic {

/// The hexadecimal form of a stream request that names no real item.
[[nodiscard]] std::string rendition_token(const home::Rendition& rendition);
/// Returns only the original or a transcode.
[[nodiscard]] std::optional<home::Rendition> read_rendition_token(std::string_view token);

}  // namespace hearth::subsonic
