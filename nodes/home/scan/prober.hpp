#pragma once
// What a probe worker runs in its own process: libraries that parse whatever people have lying
// around. Never call these in the home's process. `file` is read from its start and stays open.

#include "messages/base/types.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/media_tags.hpp"
#include "nodes/home/scan/decode/pixels.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <cstdint>
#include <string>

namespace hearth::home {

/// The prober for `type`, and where it does not know the content another one that does.
[[nodiscard]] ProbeAnswer probe(const ByteSource& file, const MediaType& type);
/// The cover inside the file, unchanged; empty for none.
[[nodiscard]] Bytes embedded_art(const ByteSource& file, const MediaType& type);
/// See `ProbeTask::lyrics`.
[[nodiscard]] Bytes read_lyrics(const ByteSource& file, const MediaType* type);
/// Whether a RAW file that cannot be decoded is shown by the largest JPEG inside it.
enum class StandIn : std::uint8_t { refused, allowed };
/// See `ProbeTask::jpeg`.
[[nodiscard]] Bytes make_jpeg(const ByteSource& file, const MediaType& type, PictureSize box,
                              StandIn stand_in = StandIn::refused);

/// What one library found in an audio file or a film.
struct ProbeFindings {
  ProbeAnswer answer;  ///< Without the fields that come from `tags` and `art`.
  MediaTags tags;
  std::string art;
  std::uint64_t art_bytes_left_out = 0;
  bool may_have_chapters = false;  ///< Which only FFmpeg reads.
};

/// The type of a cover follows from its first bytes.
enum class ArtNeed : std::uint8_t { type, whole };

/// TagLib. It names the codec only where its answer needs no second opinion from FFmpeg.
[[nodiscard]] ProbeFindings probe_tags(const ByteSource& file, ArtNeed art_need = ArtNeed::type);
/// MPEG audio or ADTS that starts after other data.
[[nodiscard]] ProbeFindings probe_untidy_mpeg(const ByteSource& file);
/// libavformat.
[[nodiscard]] ProbeFindings probe_streams(const ByteSource& file);
/// The tags that libavformat finds in an audio file without decoding any of it.
[[nodiscard]] MediaTags probe_header_tags(const ByteSource& file);
/// libvips, LibRaw or libavcodec.
[[nodiscard]] ProbeAnswer probe_picture(const ByteSource& file, const MediaType& type);
/// A hash of the picture data and the orientation. Zero unless it is a JPEG, PNG or WebP file.
[[nodiscard]] std::uint32_t picture_proof(const ByteSource& file, const MediaType& type);
[[nodiscard]] Bytes picture_jpeg(const ByteSource& file, const MediaType& type, PictureSize box,
                                 StandIn stand_in = StandIn::refused);

}  // namespace hearth::home
