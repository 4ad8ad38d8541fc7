#include "nodes/cluster/events/event_dump.hpp"

#include "actors/health/metric_names.hpp"
#include "actors/health/server_checks.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/version.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace hearth::cli {

namespace {

/// The folder of the dump's socket, in the data folder.
constexpr const char* socket_folder = "events";
/// Events that may wait in memory for the disk.
constexpr std::uint64_t undecided_max = 50'000;
constexpr std::size_t tallies_max = 256;

/// A flush gives up when nothing has been shipped for so long.
constexpr Millis stall_patience{3000};
constexpr Millis order_flush_patience{5000};
constexpr Millis stop_flush_patience{20'000};

/// An object in a folder takes two inodes. At this pace, a busy server's three processes add 2,160
/// files a day, and a default ext4 file system of 25 GB holds eight times their retention.
constexpr Millis folder_object_spacing = std::chrono::minutes(4);

/// The spool shares its disk with the event log, whose node stops when that is full.
events::SpoolLimits spool_limits_of(const NodeOptions& options) {
  events::SpoolLimits limits;
  std::error_code error;
  const auto space = std::filesystem::space(options.data, error);
  limits.bytes = error ? options.events.spool_bytes
                       : std::min<std::uint64_t>(options.events.spool_bytes, space.available / 2);
  limits.flush_interval = options.events.flush_interval;
  if (options.store->location().starts_with('/') && !options.events.is_interval_chosen) {
    limits.object_spacing = folder_object_spacing;
  }
  return limits;
}

events::Source source_of(const NodeProcess& process, const std::string& role) {
  const auto region = process.membership().region;
  return {events::server_name(process.identity().id), role, region.empty() ? "unknown" : region};
}

events::Retention retention_of(const NodeProcess& process, const EventOptions& options) {
  events::Retention retention{options.retention, options.is_retention_chosen};
  const auto membership = process.membership();
  for (const auto& node : membership.nodes.nodes) {
    retention.listed.push_back(events::server_name(node.id()));
    if (node.id() == process.identity().id) {
      retention.self = retention.listed.back();
    }
  }
  return retention;
}

/// Only the stable names of a log line: its message and other fields may hold anything.
TelemetryEvent event_of_log(logs::Level level, std::string_view name,
                            std::initializer_list<logs::Field> fields) {
  TelemetryEvent event{
      "error",
      {{"kind", level == logs::Level::error ? "error" : "warning"}, {"code", std::string(name)}}};
  for (const auto& field : fields) {
    if (name == "health.failed" && field.key == "check") {
      event.fields.emplace_back("reason", field.value);
    }
  }
  return event;
}

}  // namespace

Result<std::shared_ptr<EventDump>> EventDump::open(NodeProcess& process, const NodeOptions& options,
                                                   const std::string& role) {
  if (!options.store) {
    return Error{ErrorCode::value_invalid, "a server needs a store: set `store.location`"};
  }
  const auto folder = process.data() / socket_folder;
  HEARTH_TRY(make_folder(folder));
  auto dump = std::make_shared<EventDump>(process, options, role);
  const auto obey = [&self = *dump](std::uint64_t, std::string_view order) {
    return Result<std::optional<std::string>>(std::optional(self.obey(order)));
  };
  auto desk = OrderDesk::serve(folder, {obey, [](const Error& why) { return why.detail; }});
  HEARTH_TRY(desk);
  dump->desk_ = std::move(desk.value());
  process.watch(dump);
  logs::listen([&self = *dump](logs::Level level, std::string_view name,
                               std::initializer_list<logs::Field> fields) {
    self.tally(event_of_log(level, name, fields));
  });
  dump->emit({"server", {{"action", "start"}, {"version", cli::version}}});
  return dump;
}

EventDump::EventDump(NodeProcess& process, const NodeOptions& options, const std::string& role)
    : clock_(process.clock()),
      source_(source_of(process, role)),
      limits_(spool_limits_of(options)),
      location_(options.store->location()),
      uploader_(
          options.store, retention_of(process, options.events),
          {[this](const Result<void>& outcome) { on_put_ended(outcome); },
           [this] { return clock_.trusted() ? std::optional(clock_.now()) : std::nullopt; }}) {}

EventDump::~EventDump() {
  logs::listen({});
}

NodeActor EventDump::actor() {
  return node_actor<events::SpoolMachine>(
      std::make_shared<events::SpoolMachine>(source_, clock_, limits_),
      [this](events::SpoolMachine::Command command) {
        if (auto* object = std::get_if<events::PutObject>(&command)) {
          uploader_.put(std::move(*object));
        } else {
          take(std::get<events::SpoolStatus>(command));
        }
      },
      input_.spawned());
}

void EventDump::emit(TelemetryEvent event) {
  const std::lock_guard lock(mutex_);
  emit_locked(std::move(event));
}

void EventDump::emit_locked(TelemetryEvent event) {
  if (posted_ - status_.accepted - status_.refused >= undecided_max) {
    ++dropped_;
    return;
  }
  ++posted_;
  input_.post(std::move(event));
}

void EventDump::tally(TelemetryEvent event) {
  const std::lock_guard lock(mutex_);
  const auto found = std::find_if(tallies_.begin(), tallies_.end(),
                                  [&event](const auto& each) { return each.first == event; });
  if (found != tallies_.end()) {
    ++found->second;
    return;
  }
  if (tallies_.size() == tallies_max) {
    emit_tallies_locked();
  }
  tallies_.emplace_back(std::move(event), 1);
}

void EventDump::emit_tallies_locked() {
  for (auto& [event, count] : std::exchange(tallies_, {})) {
    event.fields.emplace_back("count", count);
    emit_locked(std::move(event));
  }
}

void EventDump::poll(Instant now) {
  const std::lock_guard lock(mutex_);
  if (now >= tallies_due_ && !tallies_.empty()) {
    tallies_due_ = now + tally_period;
    emit_tallies_locked();
  }
}

void EventDump::take(const events::SpoolStatus& status) {
  const std::lock_guard lock(mutex_);
  status_ = status;
  changed_.notify_all();
}

void EventDump::on_put_ended(const Result<void>& outcome) {
  const auto error = outcome ? ErrorCode::none : outcome.error().code;
  if (std::exchange(error_logged_, error) != error && !outcome) {
    logs::warning("events.upload_failed", "events wait in the spool",
                  {{"why", outcome.error().detail}});
  }
  input_.post(events::PutEnded{error});
}

std::uint64_t EventDump::begin_flush() {
  const std::lock_guard lock(mutex_);
  emit_tallies_locked();
  input_.post(events::Flush{++flush_last_});
  return flush_last_;
}

bool EventDump::flush(Millis patience) {
  const auto id = begin_flush();
  const auto deadline = std::chrono::steady_clock::now() + patience;
  std::unique_lock lock(mutex_);
  while (status_.flush_ended < id) {
    const auto until = std::min(deadline, std::chrono::steady_clock::now() + stall_patience);
    const auto has_moved = [this, id, head = status_.head] {
      return status_.flush_ended >= id || status_.head != head;
    };
    if (!changed_.wait_until(lock, until, has_moved)) {
      return false;
    }
  }
  return status_.last_error == ErrorCode::none;
}

std::string EventDump::obey(std::string_view order) {
  if (order == "flush") {
    return flush(order_flush_patience) ? "shipped" : "waiting";
  }
  return order == "store" ? location_ : "the orders are flush and store";
}

void EventDump::finish(const Result<void>& outcome) {
  logs::listen({});
  if (outcome) {
    emit({"server", {{"action", "stop"}, {"version", cli::version}}});
    if (!flush(stop_flush_patience)) {
      logs::warning("events.left_in_spool",
                    "the store has not taken all events: keep the data folder, and start this "
                    "server again to ship them");
    }
  }
  desk_.reset();
  uploader_.stop();
  input_.close();
}

HealthChecks EventDump::checks() const {
  const std::lock_guard lock(mutex_);
  return {health::events_check(status_)};
}

void EventDump::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  const auto publish_counter = [&metrics](const char* name, const char* help, std::uint64_t count) {
    metrics.describe(name, help);
    metrics.set_counter(name, {}, static_cast<double>(count));
  };
  publish_counter("hearth_events_accepted_total", "Events that were synced to the spool.",
                  status_.accepted);
  publish_counter(health::metric::events_refused, "Events that were lost to a full spool.",
                  status_.refused + dropped_);
  publish_counter("hearth_events_shipped_total", "Events that the store has taken.",
                  status_.shipped);
  publish_counter("hearth_events_upload_failures_total", "Uploads of events that failed.",
                  status_.failed_puts);
  publish_gauge(metrics, "hearth_events_spool_events", "Events that wait for the store.",
                status_.events());
  publish_gauge(metrics, "hearth_events_spool_bytes", "Their size.", status_.bytes);
  publish_gauge(metrics, "hearth_events_spool_limit_bytes", "The most that the spool holds.",
                limits_.bytes);
  const std::chrono::duration<double> age = clock_.now() - status_.oldest;
  publish_gauge(metrics, "hearth_events_spool_oldest_age_seconds",
                "Age of the oldest event in the spool; 0 if it is empty.",
                status_.events() > 0 ? std::max(age.count(), 0.0) : 0.0);
  publish_gauge(metrics, "hearth_events_store_up", "0 if the last upload of events failed.",
                status_.last_error == ErrorCode::none ? 1 : 0);
}

Result<std::string> ask_event_store(const std::filesystem::path& data) {
  return give_order(data / socket_folder / OrderDesk::socket_name, "store",
                    2 * order_flush_patience);
}

Result<void> ask_event_flush(const std::filesystem::path& data) {
  HEARTH_TRY_VALUE(answer, give_order(data / socket_folder / OrderDesk::socket_name, "flush",
                                      2 * order_flush_patience));
  return answer == "shipped"
             ? Result<void>()
             : Error{ErrorCode::store_unavailable, "its store has not taken all of its events"};
}

}  // namespace hearth::cli
