#pragma once

#include "nodes/common/account/ask_account.hpp"

#include <functional>

namespace hearth::cli::account {

/// How a device that waits to be paired reaches the directories and its user.
struct PairingPorts {
  AskAccount ask;
  std::function<void(const directory::PairingOffered&)> show;  ///< Called at most once.
  std::function<bool()> pause;  ///< Waits between two polls. Returns false when the time is up.
};

/// Offers a device and polls until it is in an account, which is returned.
/// Errors: `pairing_unknown` (the code expired), and those of `directory::OfferPairing`.
[[nodiscard]] Result<client::DevicesListed> wait_for_pairing(const directory::OfferPairing& offer,
                                                             const PairingPorts& ports);

}  // namespace hearth::cli::account
