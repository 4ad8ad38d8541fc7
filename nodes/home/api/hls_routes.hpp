#pragma once
// The parts of HLS that are text: playlists, and subtitles with their timestamp map.

#include "nodes/common/http/message.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/media/library.hpp"

#include <string_view>

namespace hearth::gateway {

[[nodiscard]] bool is_hls_text(std::string_view file);

struct HlsText {
  const home::Item& item;
  std::string_view file;
  const http::Query& query;
  /// What `rendition_named` made of `file` and `query`.
  const home::Rendition& rendition;
};

/// `wanted` must outlive the task.
Task<http::Response> hls_text(media::Library library, const HlsText& wanted);

}  // namespace hearth::gateway
