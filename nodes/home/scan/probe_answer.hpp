#pragma once
// What a probe worker says of a file, and the bytes that it says it with. Pure.

#include "actors/library/names/text_tags.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/cue_sheet.hpp"
#include "nodes/home/scan/media_type.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Raise it when the prober reads or converts better: cached renditions are then made again.
inline constexpr std::uint32_t decoder_version = 7;
/// The last `decoder_version` that changed what is known of a song, of which a home has many.
inline constexpr std::uint32_t song_decoder_version = 2;
/// Likewise of a photo, and of any thumbnail.
inline constexpr std::uint32_t picture_decoder_version = 3;

/// Files that a lower version described or rejected are probed again. It must never fall, so raise
/// all versions above by two when a text tag is removed.
[[nodiscard]] constexpr std::uint32_t probe_version_of(const MediaType& type) {
  const auto seen = type.mime.starts_with("image/") ? picture_decoder_version : decoder_version;
  // The tag "caption" is for pictures, so it is no reason to read all songs again.
  return (type.mime.starts_with("audio/") ? song_decoder_version - 1 : seen) +
         static_cast<std::uint32_t>(std::size(text_tags));
}

/// Likewise, but only for rejected files. Older probers rejected a playlist for one damaged line.
[[nodiscard]] constexpr std::uint32_t rejection_version_of(const MediaType& type) {
  return probe_version_of(type) + (type.prober == Prober::playlist ? 1U : 0U);
}

/// A larger picture is listed, but not decoded.
inline constexpr std::int64_t decoded_pixels_max = std::int64_t{1} << 28U;

struct ProbeAnswer {
  bool readable = false;  ///< False: no prober can open the file; all else is empty.
  ItemKind kind = ItemKind::audio;
  std::string title;
  std::string artist;
  std::string album;
  std::uint32_t track = 0;
  std::uint64_t duration_ms = 0;
  std::uint32_t width = 0;  ///< As shown: rotation is applied.
  std::uint32_t height = 0;
  std::optional<std::int64_t> taken_at_s;
  std::string art_extension;  ///< Of the cover inside, as `picture_type_of`; empty: none.
  /// Its subtitles are the embedded ones. The role `clip` says that a camera made the file, and
  /// a photo may have it too.
  ItemDetails details = {};
  std::string keywords = {};  ///< The text of all other tags, for search.
  /// The entries of a playlist file, as `parse_playlist` returns them.
  std::vector<std::string> playlist = {};
  /// The extension that the content should have, if the file has that of another format.
  std::string true_extension = {};
  std::uint32_t sound = 0;  ///< As in `CatalogueEntry`.
  CueSheet cue = {};        ///< The one inside the file.
  std::uint32_t proof =
      0;  ///< As in `CatalogueEntry`. Zero also if the file has nothing that proves.
  bool is_hidden = false;  ///< Of a description: its file is in a bin or a locked folder.

  friend bool operator==(const ProbeAnswer&, const ProbeAnswer&) = default;
};

inline constexpr std::size_t keywords_bytes_max = 1024;
inline constexpr std::size_t playlist_bytes_max = std::size_t{2} << 20U;  ///< All entries together.
inline constexpr std::size_t probe_answer_bytes_max = playlist_bytes_max + (512U << 10U);
inline constexpr std::size_t art_bytes_max = std::size_t{16} << 20U;

/// The MIME type of a probed file. The content decides where it contradicts the extension.
[[nodiscard]] std::string_view mime_of(const MediaType& type, const ProbeAnswer& answer);

/// A `CatalogueSnapshot` with one entry, or with none for a file that is not readable. The entry's
/// extension is `true_extension`. With `is_hidden`, it also has one rejected file.
[[nodiscard]] Bytes encode_probe_answer(ProbeAnswer answer);

/// Numbers that make no sense become 0, texts are cleaned: what comes out may be shown to anyone.
/// Errors: `message_malformed`.
[[nodiscard]] Result<ProbeAnswer> decode_probe_answer(BytesView bytes);

/// UTF-8 (what is not is replaced), NFC, without control characters and outer spaces, at most
/// `bytes_max` long.
[[nodiscard]] std::string clean_text(std::string_view text, std::size_t bytes_max);

}  // namespace hearth::home
