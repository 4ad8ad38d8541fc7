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
  /// New events are refused while the spool holds so many bytes, or one event of that age.
  std::uint64_t bytes = std::uint64_t{4} << 30U;
  Millis age = std::chrono::hours(48);
  Millis flush_interval{5000};  ///< How long an event waits for others to share its object.
  /// After a burst of `SpoolMachine::burst_objects`, events wait longer, so that there is one
  /// object in this time on average. Zero: they never do.
  Millis object_spacing{0};
};

/// Asks to ship everything now. `SpoolStatus::flush_ended` answers it.
struct Flush {
  std::uint64_t id = 0;  ///< Counts up from 1.
};

/// The outcome of the last `PutObject`. After any error the object may be stored or not.
struct PutEnded {
  ErrorCode error = ErrorCode::none;
};

/// Asks the node to compress and store an object. One is under way at a time.
struct PutObject {
  std::string key;
  std::string lines;
};

/// SpoolStatus follows every change, once that is durable.
struct SpoolStatus {
  std::uint64_t boot = 0;
  std::uint64_t head = 1;  ///< The number of the oldest event that is not known to be stored.
  std::uint64_t next = 1;  ///< The number that the next event gets.
  std::uint64_t bytes = 0;
  WallTime oldest = {};  ///< When `head` was accepted, if the spool is not empty.
  // Since this start:
  std::uint64_t accepted = 0;
  std::uint64_t refused = 0;
  std::uint64_t shipped = 0;
  std::uint64_t failed_puts = 0;
  bool is_refusing = false;                ///< No event was accepted or shipped since a refusal.
  ErrorCode last_error = ErrorCode::none;  ///< Of the last put.
  /// The last flush whose events are all stored, or during which a put has failed.
  std::uint64_t flush_ended = 0;

  [[nodiscard]] std::uint64_t events() const { return next - head; }
};

/// SpoolMachine keeps a server's events in its event log until they are in the object store (P12).
///
/// Each event is a row. To ship, the machine first makes durable which events the next object
/// holds, and then orders the put. The key depends only on those rows, so a put that is repeated
/// after a crash or an unknown outcome writes the same object again. The rows go when a put has
/// succeeded. docs/dev/formats/events.md has the rows. It is pure but for reading them.
class SpoolMachine {
 public:
  using External = std::variant<TelemetryEvent, Flush, PutEnded>;
  using Command = std::variant<PutObject, SpoolStatus>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "events";
  static constexpr storage::StreamId stream{0x6576656e7473};  // "events"

  /// The pause after a failed put doubles from the first to the last.
  static constexpr Millis retry_first{1000};
  static constexpr Millis retry_last{15'000};
  static constexpr int burst_objects = 60;

  /// `clock` and the log outlive the machine.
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
  /// When an object is due that begins now.
  [[nodiscard]] Instant next_due(Instant now) const;
  /// Orders a put if one is due, or sets the timer for it.
  void ship(Instant now, Effects& out);
  /// Nothing while the oldest event is still on its way to the disk.
  [[nodiscard]] Result<std::optional<PutObject>> gather();
  [[nodiscard]] Result<void> find_oldest();
  /// Appends the state row together with `rows`.
  void write(std::vector<storage::Row> rows, Effects& out) const;

  Source source_;
  const WallClock& clock_;
  SpoolLimits limits_;
  const storage::LogReader* log_ = nullptr;
  SpoolStatus status_;
  std::uint64_t sealed_end_ = 0;    ///< The next object holds `head` up to before this; 0: open.
  std::uint64_t sealed_bytes_ = 0;  ///< Of the put that is under way.
  std::uint64_t due_end_ = 0;       ///< Events below this are shipped without a further wait.
  std::uint64_t flush_id_ = 0;
  std::uint64_t flush_end_ = 0;
  bool is_putting_ = false;
  Instant put_due_{};
  Instant burst_refilled_at_{};  ///< A token bucket: each object puts it off by `object_spacing`.
  Millis retry_pause_ = retry_first;
  std::optional<Instant> timer_at_;
  std::uint32_t timer_ = 0;  ///< Earlier timers are ignored.
};

}  // namespace hearth::events
