#pragma once

#include "nodes/home/reach/address_list.hpp"
#include "nodes/home/reach/lease_thread.hpp"

#include <functional>
#include <optional>
#include <stop_token>
#include <thread>
#include <vector>

namespace hearth::reach {

struct Reach {
  home::AddressesShown shown;
  std::vector<AddressRange> subnets;  ///< The networks that this machine is in.
  friend bool operator==(const Reach&, const Reach&) = default;
};

/// AddressWatcher finds out where a home can be reached without a relay. It reads the interfaces
/// every two seconds. It sends nothing to the network unless `allows_internet` is set; then it
/// holds a port mapping and an IPv6 pinhole until it is destroyed, which takes at most 400 ms.
class AddressWatcher final {
 public:
  /// Called by the constructor, and then on the watcher's thread at each change. It must not block.
  using Changed = std::function<void(const Reach&)>;

  AddressWatcher(ReachOptions options, Changed changed);

 private:
  void run(const std::stop_token& stop);
  void look();
  void follow(const OwnAddresses& own);

  ReachOptions options_;
  Changed changed_;
  OwnAddresses own_;
  Reach reported_;
  std::optional<LeaseThread> mapping_;
  std::optional<LeaseThread> pinhole_;
  std::jthread thread_;  ///< Last, because it uses the others.
};

}  // namespace hearth::reach
