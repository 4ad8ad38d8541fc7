#include "nodes/home/scan/decode/recording_time.hpp"

#include "actors/library/names/capture_dates.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/camera_clocks.hpp"
#include "nodes/home/scan/decode/capture_time.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <span>

namespace hearth::home {

namespace {

/// How far a camera's clock may be from GPS time, and still tell its zone.
constexpr std::int64_t camera_clock_slack_s = 120;

std::optional<std::int64_t> seconds_in(std::string_view time) {
  ProbeAnswer read;
  offer_capture_time(time, read);
  return read.taken_at_s;
}

/// Phones state the local time in a tag of their own, which also survives an export.
void take_tagged_time(const AVDictionary* tags, ProbeAnswer& answer) {
  offer_capture_time(tag_of(tags, "com.apple.quicktime.creationdate"), answer);
  if (const auto date = tag_of(tags, "date"); date.find(':') != std::string::npos) {
    offer_capture_time(date, answer);
  }
  for (const auto* key : {"date_recorded", "creation_time", "date"}) {
    offer_capture_time(tag_of(tags, key), answer);
  }
}

/// Sets the time on the camera's clock. It gets a zone if `utc_s` is the same moment.
void set_camera_clock(std::int64_t local_s, std::optional<std::int64_t> utc_s,
                      ProbeAnswer& answer) {
  auto offset_min = utc_s ? offset_between(local_s, *utc_s, camera_clock_slack_s).value_or(0) : 0;
  offset_min = offset_min % 30 == 0 ? offset_min : 0;
  answer.taken_at_s = local_s - std::int64_t{60} * offset_min;
  answer.details.utc_offset_min = offset_min;
  answer.details.clock = offset_min == 0 ? ClockKind::local : ClockKind::zoned;
}

/// When the clip began, by its last telemetry, which is the likeliest to have a fix.
std::optional<std::int64_t> gopro_start_s(const ByteSource& file, const AvInput& film) {
  constexpr int packet_bytes_max = 64 << 10;
  const std::span streams(film.get()->streams, film.get()->nb_streams);
  const auto log = std::ranges::find(streams, "gpmd", [](auto* each) { return fourcc_of(*each); });
  const auto* last = log == streams.end() ? nullptr
                                          : avformat_index_get_entry(
                                                *log, avformat_index_get_entries_count(*log) - 1);
  if (last == nullptr) {
    return std::nullopt;
  }
  const auto packet =
      file.read(static_cast<std::uint64_t>(last->pos),
                static_cast<std::size_t>(std::clamp(int{last->size}, 0, packet_bytes_max)));
  return seconds_in(gopro_gps_time(packet)).transform([&](std::int64_t at_s) {
    return at_s - bounded_time_ms(last->timestamp, (*log)->time_base) / 1000;
  });
}

/// GoPros label their local clock as UTC. From the HERO11 on, whose firmware is named "H22", it may
/// really be UTC.
void correct_gopro_time(const ByteSource& file, const AvInput& film, ProbeAnswer& answer) {
  // Each chapter of a long recording may state the time of the first.
  constexpr std::int64_t same_clock_s = std::int64_t{25} * 60;
  const auto stated_s = answer.taken_at_s.value_or(0);
  const auto gps_s = gopro_start_s(file, film);
  const auto firmware = tag_of(film.get()->metadata, "firmware");
  const bool is_recent = firmware.starts_with('H') && leading_number(firmware.substr(1)) >= 22;
  if (gps_s ? std::abs(*gps_s - stated_s) > same_clock_s : !is_recent) {
    set_camera_clock(stated_s, gps_s, answer);
  }
}

}  // namespace

void take_recording_time(const ByteSource& file, const AvInput& film, const AVPacket* key_frame,
                         ProbeAnswer& answer) {
  take_tagged_time(film.get()->metadata, answer);
  const auto& video = *film.first_stream(AVMEDIA_TYPE_VIDEO);
  const bool is_utc = answer.details.clock == ClockKind::utc;
  // The container of a tape has the day on which it was captured.
  if (video.codecpar->codec_id == AV_CODEC_ID_DVVIDEO) {
    if (const auto local_s = seconds_in(dv_time(bytes_of(key_frame)));
        local_s && answer.details.clock != ClockKind::zoned) {
      set_camera_clock(*local_s, std::nullopt, answer);
    }
  } else if (const auto local_s = seconds_in(avchd_time(bytes_of(key_frame)))) {
    // A tag with another day is somebody's correction.
    if (!answer.taken_at_s ||
        (is_utc && offset_between(*local_s, *answer.taken_at_s, camera_clock_slack_s))) {
      set_camera_clock(*local_s, answer.taken_at_s, answer);
    }
  } else if (is_utc && tag_of(video.metadata, "encoder").starts_with("GoPro")) {
    correct_gopro_time(file, film, answer);
  }
}

}  // namespace hearth::home
