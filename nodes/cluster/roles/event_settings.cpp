#include "nodes/cluster/roles/event_settings.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <chrono>

namespace hearth::cli {
namespace {

constexpr std::uint64_t spool_bytes_least = 1000;

Result<Millis> event_duration(const Settings& settings, const std::string& name, Millis least,
                              Millis most) {
  const auto seconds = duration_seconds("the value", settings.text(name));
  if (!seconds) {
    return setting_error(settings, name, seconds.error().detail);
  }
  const Millis duration = std::chrono::seconds(seconds.value());
  if (duration < least || duration > most) {
    return setting_error(settings, name, duration < least ? "at least 1d" : "at most 1h");
  }
  return duration;
}

}  // namespace

void add_event_settings(Schema& schema) {
  const auto add = [&schema](const char* key, const char* flag, const char* fallback,
                             const char* help) {
    schema.push_back({"events", key, flag, false, {fallback}, help});
  };
  add("retention", "event-retention", "90d", "How long events stay in the store");
  add("flush_interval", "event-flush-interval", "5s", "How long an event waits to be shipped");
  add("spool_size", "event-spool-size", "4GiB", "The most that waits for the store");
}

Result<EventOptions> event_options(const Settings& settings) {
  const auto retention =
      event_duration(settings, "events.retention", std::chrono::hours(24), Millis::max());
  const auto interval =
      event_duration(settings, "events.flush_interval", Millis{0}, std::chrono::hours(1));
  HEARTH_TRY(retention);
  HEARTH_TRY(interval);
  const auto bytes = parse_bytes(settings.text("events.spool_size"));
  if (!bytes || *bytes < spool_bytes_least) {
    return setting_error(settings, "events.spool_size",
                         "write a size of at least 1 kB, such as 500MB or 4GiB");
  }
  return EventOptions{retention.value(), interval.value(), *bytes,
                      settings.origin("events.flush_interval") != "default",
                      settings.origin("events.retention") != "default"};
}

}  // namespace hearth::cli
