#pragma once
// The parts of HLS that are text: playlists, and subtitles with their timestamp map.

#include "nodes/common/http/exchange.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/media/media_source.hpp"

#include <string_view>

namespace hearth::gateway {

[[nodiscard]] bool is_hls_text(std::string_view file);

struct HlsText {
  const NodeId& home;
  const home::Item& item;
  std::string_view file;
  const http::Query& query;
  /// What `rendition_named` made of `file` and `query`.
  const home::Rendition& rendition;
};

void serve_hls_text(media::MediaSource& library, const HlsText& wanted,
                    const http::ExchangePtr& exchange);

}  // namespace hearth::gateway
