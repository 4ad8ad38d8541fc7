#pragma once
// A world with people in it: founds the households' accounts, and keeps them browsing, playing and
// managing as a drill's workload says.

#include "sim/drill/plan.hpp"
#include "sim/random.hpp"
#include "sim/run/record.hpp"
#include "sim/world/world.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace hearth::sim {

class AccessWorkloads;
class People;

/// Calls from outside of actors only.
class Town final {
 public:
  explicit Town(const WorldOptions& options);
  Town(const Town&) = delete;
  Town& operator=(const Town&) = delete;
  ~Town();

  [[nodiscard]] World& world() { return world_; }
  [[nodiscard]] Record& record() { return record_; }

  /// Starts every node, creates the accounts and enrols all devices: of each household `managers`
  /// as such, the others to look and play. Dormant homes stay off. False: not by `patience`.
  bool found(Millis patience, std::size_t managers = 1);
  /// Those whose account nobody has closed, or wants to.
  [[nodiscard]] std::vector<const Household*> open_households();
  /// Who looks after the account now: the first of its devices that nobody has revoked.
  [[nodiscard]] SimNode& manager_of(const Household& household);

  /// Every client asks its household's homes for pages until all come. False: not by `patience`.
  bool everybody_browses(Millis patience);

  /// Every client begins another track of each of its homes. False: not all begin by `patience`.
  bool everybody_plays(Millis patience);
  /// Every home knows all its files.
  void rescan_everything(Millis patience);

  /// From now on; called once.
  void begin(const drill::Workload& workload);
  /// Adds its share of `workload`, for as long as the scene has `surge`.
  void begin_surge(const drill::Workload& workload, const std::shared_ptr<Surge>& surge);
  void stop();
  /// Precondition: `begin` was called.
  [[nodiscard]] People& people();
  /// `client` plays something of `home` at `rate_mbit`: from a drawn place, or its `last_bytes`.
  void play(SimNode& client, SimNode& home, double rate_mbit, std::uint64_t last_bytes = 0);
  /// Every manager lists its devices and looks at its account; the record compares. False: not all
  /// answered by `patience`.
  bool list_devices(Millis patience);

  /// Adds the requests without which the steady state would see the end of an outage late, or not
  /// at all: docs/drills/report.md. Call after `begin`. `drill` outlives the town.
  void begin_probing(const drill::Drill& drill);
  /// Sends a command and opens a stream, if the steady state watches them. Call when a fault has
  /// begun: they then wait for as long as the outage lasts.
  void probe_fault(const drill::Drill& drill);

  /// Shares the first album of `home` with all other households. Time passes.
  void share_album(SimNode& home);
  /// `client` plays a track of that album: its last `lasts`, or all of it if that is 0.
  void join_storm(SimNode& client, SimNode& home, double rate_mbit, Millis lasts);
  /// Whether somebody joined a storm, and each who did got a first byte.
  [[nodiscard]] bool did_all_join_storm() const;

 private:
  template <class Request>
  void command(SimNode& manager, Request request) {
    if (manager.client() != nullptr) {
      manager.client()->send({++command_last_, std::move(request)});
    }
  }
  /// As its account knows it.
  [[nodiscard]] directory::Device device_of(const SimNode& node) const;
  void approve_offers();
  void try_used_codes();
  void covet_neighbours_devices();
  /// Some of the households. Empty: all.
  using Crowd = std::vector<const Household*>;
  void every(double per_second, const std::function<void()>& act);
  void every(double per_second, const std::function<void()>& act, const std::weak_ptr<void>& alive);
  void browse(const Crowd& among = {});
  void count_users(const drill::Drill& drill);
  void retry_failed_pages();
  void probe_pages(std::size_t turn);
  void probe_opening(const drill::Drill& drill);
  void replace_failed_streams(const drill::Drill& drill, std::uint64_t failed_before);
  void manage(const Crowd& among = {});
  void rescan();
  void revoke();
  void leave();
  void quarrel(const Household& household);
  void steal(const Household& household);
  void recover(const Household& household, SimNode& device, const SimNode& rival);
  void give_up(const Household& household);
  void later(std::uint64_t least_s, std::uint64_t most_s, const std::function<void()>& act);
  void change_profile();
  void rename_account(const Household& household, SimNode& manager, std::size_t at_once);
  void top_up_streams(const drill::Workload& workload);
  void top_up(double streams, double rate_mbit, const Crowd& among);
  [[nodiscard]] double share_of(const Crowd& crowd);
  [[nodiscard]] const Household& drawn_household(const Crowd& among);
  [[nodiscard]] SimNode* drawn_client(const Crowd& among = {});

  std::shared_ptr<AccessWorkloads> access_;  // The world answers them until it ends.
  Record record_;                            // outlives the world, which tells it
  World world_;
  Random random_;
  std::size_t managers_ = 1;  ///< Of each household.
  std::uint64_t command_last_ = 0;
  PlaybackId playback_last_ = 0;
  std::uint64_t spare_last_ = 0;
  std::vector<std::pair<NodeId, NodeId>> spares_;  ///< Devices that may be revoked, by founder.
  std::map<NodeId, std::vector<std::uint64_t>> renaming_;  ///< Commands, by manager.
  std::uint64_t account_name_last_ = 0;
  std::set<NodeId> renamed_;  ///< Of the spares: once is enough to tell old names from new ones.
  std::vector<PlaybackId> storm_;
  std::shared_ptr<int> going_;
};

}  // namespace hearth::sim
