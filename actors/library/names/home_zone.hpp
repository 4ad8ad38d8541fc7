#pragma once

#include <cstdint>
#include <functional>

namespace hearth::home {

/// HomeZone gives the offset from UTC, in minutes, that the home's time zone had at a time in Unix
/// seconds. With `is_local`, that time is what a clock at home showed. Empty: the zone is unknown.
using HomeZone = std::function<std::int32_t(std::int64_t at_s, bool is_local)>;

}  // namespace hearth::home
