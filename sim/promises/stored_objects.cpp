// P11: a spool lets go of events only when their object is in the store, a reader takes no damaged
// object for good and notices a lost one, and no server stops because of the store. That the store
// delays nothing is for the drill's objectives to judge.

#include "actors/events/event_object.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/world/sim_store.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::sim {

namespace {

class StoredObjects final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P11"; }

  void node_failed(const std::string& node, const Error& why) override {
    // A full disk of its own may stop a node, so `disk_full` proves nothing.
    const bool is_of_a_put = why.code == ErrorCode::unreachable ||
                             why.code == ErrorCode::timed_out || why.code == ErrorCode::not_allowed;
    if (scene_.world().store() && is_of_a_put) {
      violate(node, "stopped because of the store: " + why.detail);
    }
  }

  void second_passed() override {
    if (const auto& store = scene_.world().store(); store && !has_released_early_) {
      check_releases(*store);
    }
  }

  /// Reads the store as `hearth event query` does.
  void finished() override {
    const auto& store = scene_.world().store();
    if (!store) {
      return;
    }
    std::vector<events::ObjectName> listed;
    for (const auto& [key, lines] : store->objects()) {
      const auto name = events::name_in(key);
      const auto original = store->written().find(key);
      const bool is_whole = original != store->written().end() && original->second == lines;
      const bool is_taken = name && events::verify_lines(*name, lines);
      if (is_taken != is_whole) {
        violate("store", key + (is_whole ? " is whole and was refused"
                                         : " is damaged and was read as good"));
      }
      if (name) {
        listed.push_back(*name);
      }
    }
    std::uint64_t lost = 0;
    for (const auto& [key, lines] : store->written()) {
      const auto count = static_cast<std::uint64_t>(std::count(lines.begin(), lines.end(), '\n'));
      lost += store->objects().contains(key) ? 0 : count;
    }
    if (const auto reported = events::coverage_of(listed).missing; reported < lost) {
      violate("store", fmt::format("{} events are gone, and a reader misses {}", lost, reported));
    }
  }

 private:
  void check_releases(SimStore& store) {
    std::map<std::string, std::uint64_t> stored;  // The highest number, by node.
    for (const auto& [key, lines] : store.written()) {
      if (const auto name = events::name_in(key)) {
        stored[name->node] = std::max(stored[name->node], name->last);
      }
    }
    for (const auto& spool : store.spools()) {
      if (const auto released = spool.status.head - 1; released > stored[spool.source.node]) {
        has_released_early_ = true;
        violate(spool.name, fmt::format("dropped event {} before it was in the store", released));
      }
    }
  }

  bool has_released_early_ = false;
};

}  // namespace

std::unique_ptr<Checker> stored_object_checker(Scene& scene) {
  return std::make_unique<StoredObjects>(scene);
}

}  // namespace hearth::sim
