#pragma once

#include "nodes/home/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// Sets the capture time and its UTC offset, unless `answer` has one or `text` holds none.
/// Accepts EXIF and ISO 8601 notation. A time without an offset is read as UTC.
void offer_capture_time(std::string_view text, ProbeAnswer& answer);

}  // namespace hearth::home
