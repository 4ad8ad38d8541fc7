#include "actors/events/spool_machine.hpp"

#include "actors/events/event_object.hpp"
#include "messages/base/little_endian.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::events {

namespace {

constexpr const char* state_key = "s";
constexpr std::uint8_t spool_format = 1;
constexpr std::size_t number_bytes = 8;
constexpr std::size_t state_bytes = 1 + 5 * number_bytes;
constexpr std::size_t row_head_bytes = 2 * number_bytes + 1;
/// How long a due upload waits before it checks again whether its first event has reached the disk.
constexpr Millis disk_pause{20};

struct SpooledEvent {
  WallTime at;
  std::uint64_t boot = 0;
  std::string region;
  std::string line;
};

std::string row_key_of(std::uint64_t number) {
  return fmt::format("e{:016x}", number);
}

void append_number(Bytes& bytes, std::uint64_t number) {
  bytes.resize(bytes.size() + number_bytes);
  put_le(&bytes[bytes.size() - number_bytes], number);
}

Bytes row_of(const SpooledEvent& event) {
  Bytes row;
  append_number(row, static_cast<std::uint64_t>(event.at.time_since_epoch().count()));
  append_number(row, event.boot);
  row.push_back(static_cast<std::uint8_t>(event.region.size()));
  row.insert(row.end(), event.region.begin(), event.region.end());
  row.insert(row.end(), event.line.begin(), event.line.end());
  return row;
}

Error spool_damaged() {
  return {ErrorCode::log_corrupt, "the spool of the event dump is damaged"};
}

Result<std::optional<SpooledEvent>> read_spooled(const storage::LogReader& log,
                                                 std::uint64_t number) {
  HEARTH_TRY_VALUE(row, log.row(SpoolMachine::stream, row_key_of(number)));
  if (!row) {
    return std::optional<SpooledEvent>();
  }
  const auto& bytes = *row;
  if (bytes.size() < row_head_bytes || bytes.size() - row_head_bytes < bytes[row_head_bytes - 1]) {
    return spool_damaged();
  }
  const auto region = bytes.begin() + row_head_bytes;
  const auto line = region + bytes[row_head_bytes - 1];
  return std::optional(SpooledEvent{WallTime(Millis(get_le<std::int64_t>(bytes.data()))),
                                    get_le<std::uint64_t>(&bytes[number_bytes]),
                                    {region, line},
                                    {line, bytes.end()}});
}

}  // namespace

SpoolMachine::SpoolMachine(Source source, const WallClock& clock, SpoolLimits limits)
    : source_(std::move(source)), clock_(clock), limits_(limits) {}

Result<void> SpoolMachine::recover(const storage::LogReader& log) {
  log_ = &log;
  HEARTH_TRY_VALUE(row, log.row(stream, state_key));
  if (!row) {
    return {};
  }
  const auto& bytes = *row;
  if (!bytes.empty() && bytes.front() > spool_format) {
    return Error{ErrorCode::format_newer, "a newer Hearth has written the event dump's spool"};
  }
  if (bytes.size() != state_bytes) {
    return spool_damaged();
  }
  std::size_t at = 1;
  for (auto* number : {&status_.boot, &status_.head, &status_.next, &status_.bytes, &sealed_end_}) {
    *number = get_le<std::uint64_t>(&bytes[at]);
    at += number_bytes;
  }
  return status_.head > status_.next ? spool_damaged() : find_oldest();
}

/// Picks the boot number, which tags this run's events. It is at least the Unix time in ms, so it
/// does not repeat even if the log is new or was copied.
SpoolMachine::Effects SpoolMachine::start(Instant now) {
  Effects out;
  const auto clock_ms = std::max<std::int64_t>(clock_.now().time_since_epoch().count(), 0);
  status_.boot = std::max(status_.boot + 1, static_cast<std::uint64_t>(clock_ms));
  write({}, out);
  put_due_ = now;
  ship(now, out);
  out.commands.emplace_back(status_);
  return out;
}

SpoolMachine::Effects SpoolMachine::step(const External& input, Instant now) {
  Effects out;
  std::visit([&](const auto& what) { on(what, now, out); }, input);
  ship(now, out);
  if (status_.head >= flush_end_) {
    status_.flush_ended = flush_id_;
  }
  out.commands.emplace_back(status_);
  return out;
}

SpoolMachine::Effects SpoolMachine::step(const TimerFired& fired, Instant now) {
  Effects out;
  if (fired.timer == timer_) {
    timer_at_.reset();
    ship(now, out);
  }
  return out;
}

/// Whether to refuse a new event because the backlog is too large or too old. Age counts only once
/// this process has tried an upload, since downtime makes all waiting events old.
bool SpoolMachine::is_full(std::size_t line_bytes) const {
  const bool has_tried = status_.shipped + status_.failed_puts > 0;
  const bool is_old = status_.events() > 0 && clock_.now() - status_.oldest >= limits_.age;
  return status_.bytes + line_bytes > limits_.bytes || (has_tried && is_old);
}

void SpoolMachine::on(const TelemetryEvent& event, Instant now, Effects& out) {
  const Stamp stamp{clock_.now(), status_.boot, status_.next};
  const SpooledEvent spooled{stamp.at, stamp.boot, source_.region, line_of(event, source_, stamp)};
  status_.is_refusing = is_full(spooled.line.size());
  if (status_.is_refusing) {
    ++status_.refused;
    return;
  }
  if (status_.events() == 0) {
    status_.oldest = stamp.at;
    put_due_ = next_due(now);
  }
  ++status_.next;
  ++status_.accepted;
  status_.bytes += spooled.line.size();
  write({{row_key_of(stamp.number), row_of(spooled)}}, out);
}

void SpoolMachine::on(const Flush& flush, Instant now, Effects& /*out*/) {
  flush_id_ = flush.id;
  flush_end_ = due_end_ = status_.next;
  put_due_ = now;
}

void SpoolMachine::on(const PutEnded& ended, Instant now, Effects& out) {
  if (!std::exchange(is_putting_, false)) {
    return;
  }
  status_.last_error = ended.error;
  if (ended.error != ErrorCode::none) {
    ++status_.failed_puts;
    status_.flush_ended = flush_id_;
    put_due_ = now + retry_pause_;
    retry_pause_ = std::min(2 * retry_pause_, retry_last);
    return;
  }
  std::vector<storage::Row> shipped;
  for (; status_.head < sealed_end_; ++status_.head) {
    shipped.push_back({row_key_of(status_.head), std::nullopt});
  }
  status_.shipped += shipped.size();
  status_.bytes -= sealed_bytes_;
  status_.is_refusing = false;
  sealed_end_ = 0;
  write(std::move(shipped), out);
  // Takes a token from the upload rate limiter. Flushes and backlogs do not wait for one, so the
  // debt is capped: they delay later events by at most one `object_spacing`.
  burst_refilled_at_ = std::min(std::max(burst_refilled_at_, now) + limits_.object_spacing,
                                now + burst_objects * limits_.object_spacing);
  // After an outage the backlog goes out at once.
  if (std::exchange(retry_pause_, retry_first) != retry_first) {
    due_end_ = status_.next;
  }
  put_due_ = status_.head < due_end_ ? now : next_due(now);
  if (const auto found = find_oldest(); !found) {
    out.stop = found.error();
  }
}

Instant SpoolMachine::next_due(Instant now) const {
  return std::max(now + limits_.flush_interval,
                  burst_refilled_at_ - (burst_objects - 1) * limits_.object_spacing);
}

void SpoolMachine::ship(Instant now, Effects& out) {
  if (is_putting_ || status_.events() == 0) {
    return;
  }
  if (now >= put_due_) {
    const bool was_sealed = sealed_end_ != 0;
    auto object = gather();
    if (!object) {
      out.stop = object.error();
      return;
    }
    if (object.value()) {
      if (!was_sealed) {
        write({}, out);
      }
      if (status_.head >= due_end_) {
        due_end_ = status_.next;
      }
      is_putting_ = true;
      out.commands.emplace_back(std::move(*object.value()));
      return;
    }
    put_due_ = now + disk_pause;
  }
  if (!timer_at_ || put_due_ < *timer_at_) {
    timer_at_ = put_due_;
    out.timers.push_back({++timer_, std::chrono::ceil<Millis>(put_due_ - now)});
  }
}

/// An object holds events of one UTC day and one process run, up to the size limit. A retry takes
/// exactly the same events, so that it writes the same key.
Result<std::optional<PutObject>> SpoolMachine::gather() {
  const bool is_sealed = sealed_end_ != 0;
  ObjectName object;
  std::string lines;
  auto number = status_.head;
  for (; number < (is_sealed ? sealed_end_ : status_.next); ++number) {
    const auto read = read_spooled(*log_, number);
    if (!read || (is_sealed && !read.value())) {
      return read ? spool_damaged() : read.error();
    }
    if (!read.value()) {
      break;
    }
    const auto& event = *read.value();
    if (lines.empty()) {
      object = {day_of(event.at), event.region, source_.node, event.boot, number, number, {}};
    } else if (!is_sealed && (event.boot != object.boot || day_of(event.at) != object.day ||
                              lines.size() + event.line.size() > object_bytes_max)) {
      break;
    }
    lines += event.line;
  }
  if (lines.empty()) {
    return std::optional<PutObject>();
  }
  object.last = number - 1;
  object.hash = hash_of_lines(lines);
  sealed_end_ = number;
  sealed_bytes_ = lines.size();
  return std::optional(PutObject{key_of(object), std::move(lines)});
}

Result<void> SpoolMachine::find_oldest() {
  HEARTH_TRY_VALUE(read, read_spooled(*log_, status_.head));
  status_.oldest = read ? read->at : clock_.now();
  return {};
}

void SpoolMachine::write(std::vector<storage::Row> rows, Effects& out) const {
  Bytes state{spool_format};
  for (const auto number : {status_.boot, status_.head, status_.next, status_.bytes, sealed_end_}) {
    append_number(state, number);
  }
  rows.push_back({state_key, std::move(state)});
  out.appends.push_back({stream, 0, {}, std::move(rows), {}, 0});
}

}  // namespace hearth::events
