#pragma once
// The object store of a simulated world, and each server's way to it. The spools are the real
// machines. The events are made up, and objects are not compressed.

#include "actors/events/spool_machine.hpp"
#include "actors/runtime/wiring.hpp"
#include "sim/drill/faults.hpp"
#include "sim/random.hpp"
#include "sim/timers.hpp"
#include "sim/world/post.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace hearth::sim {

/// SpoolHistory is what the spool of one process has been given, and what it has said.
struct SpoolHistory {
  std::string name;  ///< Of the node.
  events::Source source;
  const WallClock* clock = nullptr;
  bool is_running = true;
  bool has_lost_its_disk = false;
  std::uint64_t emitted = 0;
  events::SpoolStatus status = {};
  std::map<std::uint64_t, Instant> accepted_at = {};  ///< By the event's number.
};

/// SimStore holds objects, and fails as a drill says.
class SimStore final {
 public:
  /// `timers` outlive it.
  SimStore(Timers& timers, Random random);

  /// Calls `done` later. The object may be stored even if that is with an error.
  void put(const events::PutObject& object, const std::function<void(ErrorCode)>& done);

  /// Outages may overlap. The latest one decides how puts fail.
  void begin_outage(drill::StoreOutage how) { outages_.push_back(how); }
  void end_outage(drill::StoreOutage how);
  /// Returns false if the store has too few objects for that.
  bool damage(const drill::DamageStore& fault);

  [[nodiscard]] Timers& timers() { return timers_; }
  /// What a reader gets now, by key.
  [[nodiscard]] const std::map<std::string, std::string>& objects() const { return objects_; }
  /// What servers have written, whatever has become of it.
  [[nodiscard]] const std::map<std::string, std::string>& written() const { return written_; }
  [[nodiscard]] std::deque<SpoolHistory>& spools() { return spools_; }

 private:
  Timers& timers_;
  Random random_;
  std::vector<drill::StoreOutage> outages_;
  std::map<std::string, std::string> objects_;
  std::map<std::string, std::string> written_;
  std::deque<SpoolHistory> spools_;
};

/// SimSpool is the event dump of one process. It emits an event every `emit_period`.
class SimSpool final : public std::enable_shared_from_this<SimSpool> {
 public:
  static constexpr Millis emit_period{250};

  /// `store` and the history's clock outlive it.
  SimSpool(SimStore& store, SpoolHistory history);

  /// Call it once.
  [[nodiscard]] NodeActor actor();
  /// The process has died: nothing more gets in or out.
  void die() { history_.is_running = false; }

 private:
  void emit();
  void take(const events::PutObject& object);
  void take(const events::SpoolStatus& status);

  SimStore& store_;
  SpoolHistory& history_;
  Post<events::SpoolMachine::External> machine_;
};

}  // namespace hearth::sim
