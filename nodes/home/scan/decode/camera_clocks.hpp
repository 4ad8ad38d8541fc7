#pragma once
// The times that cameras write into a clip's streams. Each function returns a text for
// `offer_capture_time`, which is empty if its input states none.

#include <string>
#include <string_view>

namespace hearth::home {

/// Whether an H.264 frame has the SEI message in which AVCHD logs the time and the place.
[[nodiscard]] bool has_avchd_log(std::string_view frame);
/// The camera's clock. Makers disagree on whether its zone includes summer time, so that is left
/// out.
[[nodiscard]] std::string avchd_time(std::string_view frame);
/// The camera's clock, from a frame of a DV tape.
[[nodiscard]] std::string dv_time(std::string_view frame);
/// UTC, from a packet of a GoPro's telemetry, if its receiver had a fix.
[[nodiscard]] std::string gopro_gps_time(std::string_view packet);

}  // namespace hearth::home
