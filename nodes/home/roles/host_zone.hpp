#pragma once

#include "actors/library/names/home_zone.hpp"

#include <string>

namespace hearth::cli {

struct HostZone {
  std::string name;
  home::HomeZone offset;
};

/// The time zone that `TZ` or /etc/localtime names. It is empty for UTC, which is what servers and
/// containers have wherever they stand.
[[nodiscard]] HostZone host_zone();

}  // namespace hearth::cli
