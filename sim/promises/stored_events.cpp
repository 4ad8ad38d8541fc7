// P12: every accepted event is stored exactly once, and a full spool refuses and counts.

#include "sim/promises/checkers.hpp"
#include "sim/world/sim_store.hpp"

#include <fmt/format.h>
#include <set>
#include <sstream>

namespace hearth::sim {

namespace {

/// From acceptance to the store, with a restart and the longest pause between two puts.
constexpr Millis shipping_time{25'000};
/// Emitted in the last two seconds, and so perhaps not answered yet.
constexpr std::uint64_t events_in_flight = Millis{2000} / SimSpool::emit_period;

class StoredEvents final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P12"; }

  void second_passed() override {
    if (const auto& store = scene_.world().store()) {
      for (const auto& spool : store->spools()) {
        check_bound(spool);
      }
    }
  }

  void finished() override {
    const auto& store = scene_.world().store();
    if (!store) {
      return;
    }
    const auto stored = identities_in(*store);
    std::uint64_t checked = 0;
    for (const auto& spool : store->spools()) {
      std::uint64_t lost = 0;
      for (const auto& [number, at] : spool.accepted_at) {
        const auto identity = fmt::format(R"("node":"{}","boot":{},"number":{})", spool.source.node,
                                          spool.status.boot, number);
        const bool is_due = scene_.now() - at > shipping_time;
        checked += is_due ? 1U : 0U;
        lost += is_due && !spool.has_lost_its_disk && !stored.contains(identity) ? 1U : 0U;
      }
      if (lost > 0) {
        violate(spool.name, fmt::format("{} accepted events never reached the store", lost));
      }
      const auto answered = spool.status.accepted + spool.status.refused;
      if (spool.is_running && answered + events_in_flight < spool.emitted) {
        violate(spool.name, fmt::format("{} events were neither accepted nor counted as refused",
                                        spool.emitted - answered));
      }
    }
    if (checked == 0) {
      violate("store", "no event was accepted");
    }
  }

 private:
  /// The text from `node` to `number` of every line that was written. None may be there twice.
  std::set<std::string> identities_in(const SimStore& store) {
    std::set<std::string> identities;
    std::uint64_t repeated = 0;
    for (const auto& [key, lines] : store.written()) {
      std::istringstream text(lines);
      for (std::string line; std::getline(text, line);) {
        const auto from = line.find(R"("node":)");
        const auto to = line.find(R"(,"serial":)");
        repeated += identities.insert(line.substr(from, to - from)).second ? 0U : 1U;
      }
    }
    if (repeated > 0) {
      violate("store", fmt::format("{} events are stored more than once", repeated));
    }
    return identities;
  }

  /// What was on its way when the spool became full may still be accepted in the second after.
  void check_bound(const SpoolHistory& spool) {
    const auto& status = spool.status;
    const bool is_full = spool.is_running && status.last_error != ErrorCode::none &&
                         spool.clock->now() - status.oldest >= events::SpoolLimits().age;
    auto& watch = watches_[&spool];
    watch.seconds_full = is_full ? watch.seconds_full + 1 : 0;
    if (watch.seconds_full == 4 && status.accepted > watch.accepted) {
      violate(spool.name, "a spool that holds 48 hours of events accepts more");
    }
    watch.accepted = status.accepted;
  }

  struct Watch {
    unsigned seconds_full = 0;
    std::uint64_t accepted = 0;
  };
  std::map<const SpoolHistory*, Watch> watches_;
};

}  // namespace

std::unique_ptr<Checker> stored_event_checker(Scene& scene) {
  return std::make_unique<StoredEvents>(scene);
}

}  // namespace hearth::sim
