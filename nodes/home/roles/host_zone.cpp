#include "nodes/home/roles/host_zone.hpp"

#include <ctime>
#include <memory>
#include <unicode/timezone.h>
#include <unicode/unistr.h>

namespace hearth::cli {

namespace {

/// The C library reads the system's tzdata, which is kept up to date. ICU's copy is not.
std::int64_t system_offset_s(std::time_t at_s) {
  std::tm local{};
  return ::localtime_r(&at_s, &local) != nullptr ? local.tm_gmtoff : 0;
}

}  // namespace

HostZone host_zone() {
  const std::unique_ptr<const icu::TimeZone> zone(icu::TimeZone::detectHostTimeZone());
  if (!zone || (zone->getRawOffset() == 0 && zone->useDaylightTime() == 0)) {
    return {};
  }
  ::tzset();
  HostZone host;
  icu::UnicodeString id;
  zone->getID(id).toUTF8String(host.name);
  host.offset = [](std::int64_t at_s, bool is_local) {
    const auto utc_s = is_local ? at_s - system_offset_s(at_s - system_offset_s(at_s)) : at_s;
    return static_cast<std::int32_t>(system_offset_s(utc_s) / 60);
  };
  return host;
}

}  // namespace hearth::cli
