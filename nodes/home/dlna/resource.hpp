#pragma once
// The forms in which an item is offered, with their DLNA profile names and flags.

#include "nodes/home/dlna/device_profile.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::dlna {

/// The letters appear in URLs.
enum class Form : char {
  main = 'm',      ///< What the device's profile asks for.
  fallback = 'f',  ///< What nearly every device plays: MP3, H.264 with AAC, or JPEG.
  picture = 'j',
  subtitle = 's',
};

struct Variant {
  Form form = Form::main;
  /// The start of a transcode in milliseconds, the width of a picture, or a subtitle track.
  std::uint64_t number = 0;
  std::uint64_t subtitle_start_ms = 0;  ///< Of the transcode that a subtitle track belongs to.
  // A person's choices for a film, as in `media::PlaybackChoices`.
  std::optional<std::uint32_t> sound = {};
  std::optional<std::uint32_t> subtitle = {};
  bool wants_forced_only = false;

  [[nodiscard]] bool chooses_subtitles() const { return subtitle || wants_forced_only; }
};

inline constexpr Variant thumbnail_picture{Form::picture, 160};
inline constexpr Variant small_picture{Form::picture, 640};
inline constexpr Variant medium_picture{Form::picture, 1024};

struct Resource {
  Variant variant = {};
  home::Rendition rendition = {};
  std::string mime = {};
  std::string extension = {};
  std::string features = {};      ///< The fourth field of protocolInfo.
  std::uint64_t duration_ms = 0;  ///< From the start of the rendition.
  bool is_streamed = false;       ///< It is audio or video.
  /// The file name of a subtitle track, such as "de.forced", from which Kodi takes its language.
  std::string label = {};
  /// The tracks of a film that the device starts with, counted as in `media::PlaybackChoices`.
  std::optional<std::uint32_t> sound = {};
  std::optional<std::uint32_t> subtitle = {};
};

/// Pictures do not depend on `item`. The result's texts need no XML escaping.
[[nodiscard]] Resource resource_of(const home::Item& item, const DeviceProfile& profile,
                                   Variant variant = {});

/// The subtitle file for devices that take only one, in step with the resource of the `film`.
[[nodiscard]] std::optional<Variant> preferred_subtitle(const home::Item& item,
                                                        const Resource& film);

/// Whether `text` is TYPE/SUBTYPE without characters that XML or protocolInfo would have to escape.
[[nodiscard]] bool is_mime_type(std::string_view text);

/// The Source list of ConnectionManager.
[[nodiscard]] std::string source_protocols();

}  // namespace hearth::dlna
