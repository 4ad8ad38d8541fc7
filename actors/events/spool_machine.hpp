#pragma once

#include "actors/events/event_line.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/step.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace hearth::events {

struct SpoolLimits {
  /// A new event is refused if it does not fit in `bytes`, or if one older than `age` still waits
  /// after this process has tried an upload.
  std::uint64_t bytes = std::uint64_t{4} << 30U;
  Millis age = std::chrono::hours(48);
  Millis flush_interval{5000};  ///< How long events are batched before an upload.
  /// After a burst of `SpoolMachine::burst_objects` uploads, this is the average interval between
  /// objects. Zero turns the rate limit off.
  Millis object_spacing{0};
};

/// Asks to upload all spooled events now. `SpoolStatus::flush_ended` reports completion.
struct Flush {
  std::uint64_t id = 0;  ///< The sender's number for this request, from 1. The status echoes it.
};

/// The outcome of the last `PutObject`. After an error the object may or may not be stored.
struct PutEnded {
  ErrorCode error = ErrorCode::none;
};

/// Asks the node to compress and store an object. At most one is in flight.
struct PutObject {
  std::string key;
  std::string lines;
};

/// The state of the on-disk queue of telemetry events to upload, emitted once a change is durable.
struct SpoolStatus {
  std::uint64_t boot = 0;
  std::uint64_t head = 1;  ///< The number of the oldest event not known to be uploaded.
  std::uint64_t next = 1;  ///< The number that the next event gets.
  std::uint64_t bytes = 0;
  WallTime oldest = {};  ///< When the oldest waiting event was accepted, if there is one.
  /// Counts since process start: events queued, dropped and uploaded, and failed uploads.
  std::uint64_t accepted = 0;
  std::uint64_t refused = 0;
  std::uint64_t shipped = 0;
  std::uint64_t failed_puts = 0;
  /// The spool is full: an event was refused, and none has been accepted or uploaded since.
  bool is_refusing = false;
  ErrorCode last_error = ErrorCode::none;  ///< The outcome of the last `PutObject`.
  /// The id of the last `Flush` whose events are all stored, or during which an upload failed.
  std::uint64_t flush_ended = 0;

  [[nodiscard]] std::uint64_t events() const { return next - head; }
};

/// SpoolMachine decides when a server's telemetry events are uploaded to the object store, and
/// keeps each as a row of the event log until then (promise P12, docs/dev/formats/events.md).
///
/// It relies on its appends being durable before its commands run: it records which events the next
/// object holds, and then emits `PutObject`. The key depends only on those rows, so a put repeated
/// after a crash or an unknown outcome writes the same object. A successful put deletes the rows.
class SpoolMachine {
 public:
  using External = std::variant<TelemetryEvent, Flush, PutEnded>;
  using Command = std::variant<PutObject, SpoolStatus>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "events";
  static constexpr storage::StreamId stream{0x6576656e7473};  // "events"

  /// The backoff after a failed upload doubles from `retry_first` up to `retry_last`.
  static constexpr Millis retry_first{1000};
  static constexpr Millis retry_last{15'000};
  static constexpr int burst_objects = 60;

  /// Keeps references to `clock` and to the log later passed to `recover`: both must outlive it.
  SpoolMachine(Source source, const WallClock& clock, SpoolLimits limits = {});

  /// Errors: `log_corrupt`, `format_newer`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const External& input, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  [[nodiscard]] static Effects step(const Delivered&, Instant) { return {}; }
  [[nodiscard]] static Effects step(const Answered&, Instant) { return {}; }
  [[nodiscard]] static Effects step(const PeerUp&, Instant) { return {}; }
  [[nodiscard]] static Effects step(const PeerDown&, Instant) { return {}; }

 private:
  void on(const TelemetryEvent& event, Instant now, Effects& out);
  void on(const Flush& flush, Instant now, Effects& out);
  void on(const PutEnded& ended, Instant now, Effects& out);

  [[nodiscard]] bool is_full(std::size_t line_bytes) const;
  /// When to upload a batch that starts `now`: after the batching delay, as the rate limit allows.
  [[nodiscard]] Instant next_due(Instant now) const;
  /// Emits a `PutObject` if one is due, or sets the timer for it, unless an upload is in flight.
  void ship(Instant now, Effects& out);
  /// Batches queued events into one file to upload. Returns nothing until the oldest is on disk.
  [[nodiscard]] Result<std::optional<PutObject>> gather();
  [[nodiscard]] Result<void> find_oldest();
  void write(std::vector<storage::Row> rows, Effects& out) const;

  Source source_;
  const WallClock& clock_;
  SpoolLimits limits_;
  const storage::LogReader* log_ = nullptr;
  SpoolStatus status_;
  std::uint64_t sealed_end_ = 0;  ///< One past the last event of the pending upload, or 0 if none.
  std::uint64_t sealed_bytes_ = 0;  ///< The uncompressed size of the upload in flight.
  std::uint64_t due_end_ = 0;       ///< Events below this number are uploaded without delay.
  std::uint64_t flush_id_ = 0;
  std::uint64_t flush_end_ = 0;
  bool is_putting_ = false;
  Instant put_due_{};
  Instant burst_refilled_at_{};  ///< When the token bucket that limits uploads is full again.
  Millis retry_pause_ = retry_first;
  std::optional<Instant> timer_at_;
  std::uint32_t timer_ = 0;  ///< The id of the latest timer. Earlier timers are ignored.
};

}  // namespace hearth::events
