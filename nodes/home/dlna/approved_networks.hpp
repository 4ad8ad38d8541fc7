#pragma once

#include "messages/base/types.hpp"
#include "nodes/home/dlna/lan_interface.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hearth::dlna {

/// ApprovedNetworks decides where a service that needs no login may answer. A network is known by
/// its subnet and its router's MAC address, because a café may have the subnet of the home. While
/// the router is silent, the network stays the same until its link goes down, its address changes,
/// the computer sleeps or another router answers.
///
/// Call `choose` at the start and after each change of the service's switch, and `follow` once a
/// second while the service is on.
class ApprovedNetworks final {
 public:
  enum class Occasion : std::uint8_t {
    start,   ///< The computer may be booting, so its network may still be to come.
    request  ///< The owner has used the switch.
  };

  explicit ApprovedNetworks(std::filesystem::path file);

  /// `interfaces` are those of the service, and empty while it is off. If they differ from the last
  /// ones, the owner has turned it on, and `follow` approves where it is. A repeated flag does not.
  void choose(const std::string& interfaces, Occasion occasion);
  void follow(const std::vector<LanInterface>& lans);

  /// Looks at the router again, because a request may come before the next `follow`.
  [[nodiscard]] bool allows(const std::string& own_address) const;
  /// The first addresses of the present subnets that are not approved, as a text. It may be empty.
  [[nodiscard]] std::string waiting() const;

  /// Approves the present networks. Errors: `unreachable` for a silent router, and of writing.
  [[nodiscard]] Result<void> approve();
  /// Withdraws every approval at once. Errors: those of writing.
  [[nodiscard]] Result<void> forget();

 private:
  struct Network {
    LanInterface lan;
    std::string id;  ///< Empty until its router has answered.
    WallTime seen_at;
    std::uint32_t link_changes = 0;  ///< At `seen_at`.
    bool is_chosen = false;  ///< The owner turned the service on here, and its id is to come.
  };

  [[nodiscard]] Network look_at(const LanInterface& lan, bool probes) const;
  [[nodiscard]] bool is_approved(const Network& network) const;
  [[nodiscard]] bool knows_all_routers() const;
  void approve_chosen_networks(WallTime now);
  [[nodiscard]] Result<void> save(const std::vector<std::string>& approved) const;

  std::filesystem::path file_;
  std::string interfaces_;
  std::vector<std::string> approved_;  ///< The oldest first.
  std::vector<Network> present_;
  /// It is a time of day, because the steady clock stands still while a laptop travels asleep.
  WallTime approves_until_{};
  WallTime followed_at_{};  ///< Likewise.
  bool awaits_network_ = false;
  bool was_waiting_ = false;
  unsigned looks_ = 0;
};

}  // namespace hearth::dlna
