#pragma once

#include "sim/run/people.hpp"
#include "sim/run/ticket_trials.hpp"

#include <cstdint>

namespace hearth::sim {

/// ShareWorkload grants the folders of every friendship, for good or for a while, and revokes some.
/// Its guests ask for what is shared and for what is not, and try what only owners and managers
/// may.
class ShareWorkload final {
 public:
  /// The first `managers` clients of each household are its managers.
  ShareWorkload(People& people, std::size_t managers)
      : people_(people), tickets_(people), managers_(managers) {}

  void begin();
  /// One request of a guest, or rarely a change.
  void act();
  void stop() { tickets_.stop(); }

 private:
  void grant(const Friendship& friendship, const ItemId& folder);
  void revoke(const Household& owners, const directory::ShareGranted& share);
  void look(SimNode& client, SimNode& home, const home::LibraryQuestion& question);
  void judge(const SimNode& client, SimNode& home, const client::Answer& answer, Instant asked);
  void play(SimNode& guest, SimNode& home);
  void ask_as_owner(SimNode& guest, SimNode& home);
  void overstep(SimNode& client);

  People& people_;
  TicketTrials tickets_;
  std::size_t managers_;
  std::uint64_t forbidden_last_ = forbidden_commands_from;
};

}  // namespace hearth::sim
