#include "nodes/home/roles/host_zone.hpp"

#include <memory>
#include <unicode/timezone.h>
#include <unicode/unistr.h>

namespace hearth::cli {

HostZone host_zone() {
  const std::shared_ptr<const icu::TimeZone> zone(icu::TimeZone::detectHostTimeZone());
  if (!zone || (zone->getRawOffset() == 0 && zone->useDaylightTime() == 0)) {
    return {};
  }
  HostZone host;
  icu::UnicodeString id;
  zone->getID(id).toUTF8String(host.name);
  host.offset = [zone](std::int64_t at_s, bool is_local) {
    std::int32_t standard_ms = 0;
    std::int32_t summer_ms = 0;
    auto status = U_ZERO_ERROR;  // A time beyond ICU's calendar keeps the offset zero.
    zone->getOffset(static_cast<UDate>(at_s) * 1000, static_cast<UBool>(is_local), standard_ms,
                    summer_ms, status);
    return (standard_ms + summer_ms) / 60'000;
  };
  return host;
}

}  // namespace hearth::cli
