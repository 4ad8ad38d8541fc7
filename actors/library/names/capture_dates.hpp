#pragma once
// Works out when a photo or video was taken, from its metadata, sidecar files and path.

#include "messages/home/item_details.hpp"

#include <cstdint>
#include <optional>
#include <string_view>

namespace hearth::home {

struct CaptureTime {
  std::int64_t at_s = 0;  ///< Unix time. A time without a zone counts as UTC.
  std::int32_t utc_offset_min = 0;
  ClockKind clock = ClockKind::local;
  friend bool operator==(const CaptureTime&, const CaptureTime&) = default;
};

struct DateEvidence {
  std::optional<CaptureTime> own = {};  ///< The time in the file's own metadata.
  /// A camera made the file, so the time in its metadata is preferred to a date in its name.
  bool is_from_camera = false;
  std::optional<CaptureTime> xmp = {};         ///< The time in an XMP sidecar file.
  std::optional<std::int64_t> takeout_s = {};  ///< From a Google Takeout sidecar, in UTC.
  std::string_view name = {};                  ///< The file name without its extension.
  std::string_view folder = {};                ///< The name of the file's own folder.
  std::uint64_t duration_ms = 0;
};

[[nodiscard]] std::optional<CaptureTime> best_capture_time(const DateEvidence& evidence);

/// The time in a file or folder name, as Unix seconds with no zone applied. A bare date means noon.
[[nodiscard]] std::optional<std::int64_t> time_in_name(std::string_view name);

/// The UTC offset in minutes (whole quarter hours, up to 14 hours either way) that makes `local_s`
/// and `utc_s` the same moment, give or take `slack_s`. Returns nothing if there is none.
[[nodiscard]] std::optional<std::int32_t> offset_between(std::int64_t local_s, std::int64_t utc_s,
                                                         std::int64_t slack_s);

}  // namespace hearth::home
