#include "nodes/home/subsonic/rendition_token.hpp"

#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/stream_messages.hpp"
#include "nodes/home/media/encoding.hpp"

namespace hearth::subsonic {

std::string rendition_token(const home::Rendition& rendition) {
  home::StreamRequest request;
  request.item.bytes.fill(1);
  request.rendition = rendition;
  return to_hex(encode(request));
}

std::optional<home::Rendition> read_rendition_token(std::string_view token) {
  const auto request = decode<home::StreamRequest>(from_hex(token).value_or(Bytes()));
  if (!request) {
    return std::nullopt;
  }
  const auto& rendition = request.value().rendition;
  const bool is_sound_or_film =
      rendition.format == home::RenditionFormat::original || media::is_transcoded(rendition.format);
  return is_sound_or_film ? std::optional(rendition) : std::nullopt;
}

}  // namespace hearth::subsonic
