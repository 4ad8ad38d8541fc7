#include "actors/library/names/capture_dates.hpp"

#include "actors/library/names/name_pattern.hpp"
#include "messages/base/text.hpp"

#include <chrono>
#include <cstdlib>

namespace hearth::home {

namespace {

constexpr std::int64_t capture_hour_s = 3600;
constexpr std::int64_t capture_noon_s = 12 * capture_hour_s;
/// Exceeds the gap between any two time zones, so times further apart are different moments.
constexpr std::int64_t zones_apart_s = 27 * capture_hour_s;

std::optional<std::int64_t> start_of_day_s(std::uint32_t year, std::uint32_t month,
                                           std::uint32_t day) {
  const auto date =
      std::chrono::year(static_cast<int>(year)) / std::chrono::month(month) / std::chrono::day(day);
  const std::chrono::sys_seconds start = std::chrono::sys_days(date);
  return date.ok() ? std::optional<std::int64_t>(start.time_since_epoch().count()) : std::nullopt;
}

/// Reads a time of day from `text`, which follows a date, as seconds since midnight. Default: noon.
std::int64_t time_of_day_s(std::string_view text) {
  static const NamePattern clock(
      R"(^(?:[ _T.-]|[ _]\p{L}{1,2}[ _]|,? - |, )?(\d\d|\d(?=[.:]))[._:h-]?([0-5]\d)[._:m-]?)"
      R"(([0-5]\d)(?:\d{3})?(?!\d)\s?(?:([ap])m)?)");
  const auto found = clock.find(text);
  if (!found || found->number(1) > 23) {
    return capture_noon_s;
  }
  std::int64_t hour = found->number(1);
  if (const auto half = found->groups[4]; !half.empty()) {
    hour = hour % 12 + (ascii_lower(half) == "p" ? 12 : 0);
  }
  return (hour * 60 + found->number(2)) * 60 + found->number(3);
}

std::optional<std::int64_t> time_in_folder_name(std::string_view folder) {
  static const NamePattern month(R"(^(19\d\d|20[0-3]\d)[._-](\d\d)(?!\d))");
  if (const auto day = time_in_name(folder)) {
    return day;
  }
  const auto found = month.find(folder);
  const auto start = found ? start_of_day_s(found->number(1), found->number(2), 1) : std::nullopt;
  return start ? std::optional(*start + capture_noon_s) : std::nullopt;
}

/// Whether the time in `name` is UTC, as in names from Pixel phones and names in Unix time.
bool is_named_in_utc(std::string_view name) {
  static const NamePattern in_utc(R"(^(?:pxl_|(?:fb_img_|mmexport|wx_camera_)?\d{13}$))");
  return in_utc.find(name).has_value();
}

/// If `time` has no UTC offset, tries to infer one from the local time in the file's name.
CaptureTime with_zone_of_name(CaptureTime time, const DateEvidence& evidence) {
  constexpr std::int64_t slack_s = 60;
  const auto named = time.utc_offset_min == 0 ? time_in_name(evidence.name) : std::nullopt;
  if (named && *named % (2 * capture_noon_s) != capture_noon_s) {
    // Android puts a recording's start time in the file name, and its end time in the metadata.
    const auto start_s = time.at_s - static_cast<std::int64_t>(evidence.duration_ms / 1000);
    auto offset_min = offset_between(*named, time.at_s, slack_s);
    offset_min = offset_min ? offset_min : offset_between(*named, start_s, slack_s);
    if (offset_min.value_or(0) != 0) {
      time = {time.at_s, *offset_min, ClockKind::zoned};
    } else if (offset_min && time.clock == ClockKind::utc && !is_named_in_utc(evidence.name)) {
      time.clock = ClockKind::local;  // Many cameras write their own clock's time as UTC.
    }
  }
  return time;
}

}  // namespace

std::optional<std::int64_t> time_in_name(std::string_view name) {
  static const NamePattern year_first(
      R"((?<!\d)((?:19|20(?=[0-3]))\d\d)([ ._-]?)([01]\d)\2([0-3]\d))"
      R"((?=$|\D|\d{6}(?:\d{3})?(?!\d)))");
  static const NamePattern day_first(R"((?<![\d.])(\d\d?)\.(\d\d?)\.(19\d\d|20[0-3]\d)(?!\d))");
  static const NamePattern unix_ms(R"(^(?:fb_img_|mmexport|wx_camera_)?(1[2-9]\d{8})\d{3}$)");
  // Hashes, UUIDs and the names that Facebook gives have digits that only look like a date.
  static const NamePattern random(R"(^[\da-f-]{32,}|^\d+_\d{9,}_\d+_[no]$)");
  if (name.find_first_of("12") == std::string_view::npos) {
    return std::nullopt;
  }
  std::optional<std::int64_t> day;
  auto found = year_first.find(name);
  if (found) {
    day = start_of_day_s(found->number(1), found->number(3), found->number(4));
  } else if (found = day_first.find(name); found) {
    day = start_of_day_s(found->number(3), found->number(2), found->number(1));
  }
  if (found && day) {
    return random.find(name) ? std::nullopt : std::optional(*day + time_of_day_s(found->after));
  }
  found = unix_ms.find(name);
  return found ? std::optional<std::int64_t>(found->number(1)) : std::nullopt;
}

std::optional<std::int32_t> offset_between(std::int64_t local_s, std::int64_t utc_s,
                                           std::int64_t slack_s) {
  constexpr std::int64_t step_s = capture_hour_s / 4;
  const auto gap_s = local_s - utc_s;
  const auto offset_s = (gap_s + (gap_s < 0 ? -step_s : step_s) / 2) / step_s * step_s;
  if (std::abs(offset_s) > 14 * capture_hour_s || std::abs(gap_s - offset_s) > slack_s) {
    return std::nullopt;
  }
  return static_cast<std::int32_t>(offset_s / 60);
}

std::optional<CaptureTime> best_capture_time(const DateEvidence& evidence) {
  const auto& own = evidence.own;
  if (const auto& xmp = evidence.xmp) {
    // The sidecar overrides the file, unless it has the same local time without the file's zone.
    const bool repeats = own && xmp->utc_offset_min == 0 &&
                         xmp->at_s == own->at_s + std::int64_t{60} * own->utc_offset_min;
    return repeats ? own : xmp;
  }
  if (const auto& takeout_s = evidence.takeout_s;
      takeout_s && (!own || std::abs(own->at_s - *takeout_s) > zones_apart_s)) {
    return with_zone_of_name({*takeout_s, 0, ClockKind::utc}, evidence);
  }
  const bool is_trusted = own && (evidence.is_from_camera || evidence.takeout_s);
  const auto named = is_trusted ? std::nullopt : time_in_name(evidence.name);
  // Copying can move the embedded time only forward, so a much earlier time in the name beats it.
  if (own && (!named || *named > own->at_s - zones_apart_s)) {
    return evidence.duration_ms == 0 ? *own : with_zone_of_name(*own, evidence);
  }
  const auto local_s = named ? named : time_in_folder_name(evidence.folder);
  const auto clock = named && is_named_in_utc(evidence.name) ? ClockKind::utc : ClockKind::local;
  return local_s ? std::optional(CaptureTime{*local_s, 0, clock}) : std::nullopt;
}

}  // namespace hearth::home
