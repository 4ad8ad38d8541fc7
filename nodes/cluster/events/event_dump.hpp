#pragma once

#include "actors/events/spool_machine.hpp"
#include "nodes/cluster/events/event_uploader.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/process/order_desk.hpp"

#include <condition_variable>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {

/// EventDump is a server's event dump: it feeds the spool's actor, gives it an uploader, and shows
/// how both are doing. It also turns the process's warnings and errors into events.
///
/// Call `open`, give `actor` to `NodeProcess::start`, and call `finish` before `NodeProcess::stop`.
class EventDump final : public HealthSource {
 public:
  /// Errors: `value_invalid` (`options` has no store), those of `OrderDesk::serve`.
  [[nodiscard]] static Result<std::shared_ptr<EventDump>> open(NodeProcess& process,
                                                               const NodeOptions& options,
                                                               const std::string& role);
  EventDump(NodeProcess& process, const NodeOptions& options, const std::string& role);
  EventDump(const EventDump&) = delete;
  EventDump& operator=(const EventDump&) = delete;
  ~EventDump() override;

  [[nodiscard]] NodeActor actor();

  /// Any thread; never blocks.
  void emit(TelemetryEvent event);
  /// For what others can make happen at any rate. Equal events within `tally_period` become one,
  /// with a field `count`. Any thread; never blocks.
  void tally(TelemetryEvent event);
  /// Has everything shipped now, without waiting for that. Any thread.
  std::uint64_t begin_flush();

  /// Ends the dump. After a clean `outcome` it first ships what is left, for as long as that makes
  /// progress. What stays in the spool is shipped at the next start.
  void finish(const Result<void>& outcome);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  static constexpr Millis tally_period{10'000};

  void emit_locked(TelemetryEvent event);
  void emit_tallies_locked();
  void take(const events::SpoolStatus& status);
  void on_put_ended(const Result<void>& outcome);
  /// Whether all that was emitted before is in the store. Blocks.
  bool flush(Millis patience);
  [[nodiscard]] std::string obey(std::string_view order);

  const WallClock& clock_;
  events::Source source_;
  events::SpoolLimits limits_;
  std::string location_;
  ActorInput<events::SpoolMachine::External> input_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  events::SpoolStatus status_;
  std::uint64_t posted_ = 0;
  std::uint64_t dropped_ = 0;  ///< Refused before the spool, because the disk is behind.
  std::uint64_t flush_last_ = 0;
  std::vector<std::pair<TelemetryEvent, std::int64_t>> tallies_;
  Instant tallies_due_{};

  ErrorCode error_logged_ = ErrorCode::none;  ///< The uploader's thread alone uses it.
  events::EventUploader uploader_;
  std::unique_ptr<OrderDesk> desk_;
};

/// Where the running server with the data folder `data` stores its events.
/// Errors: those of `give_order`.
[[nodiscard]] Result<std::string> ask_event_store(const std::filesystem::path& data);

/// Has that server ship its spool, and waits for that. Errors: those of `give_order`, and
/// `store_unavailable`.
[[nodiscard]] Result<void> ask_event_flush(const std::filesystem::path& data);

}  // namespace hearth::cli
