#include "nodes/common/account/other_devices.hpp"

#include "actors/chain/account_chain.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace hearth::cli::account {

namespace {

/// Managers first: a thief who has one could revoke this device, or let others in.
std::vector<directory::Device> others_in(const client::DevicesListed& account,
                                         const std::vector<NodeId>& kept) {
  std::vector<directory::Device> others;
  std::copy_if(account.devices.begin(), account.devices.end(), std::back_inserter(others),
               [&kept](const auto& device) {
                 return device.kind != directory::DeviceKind::home &&
                        std::find(kept.begin(), kept.end(), chain::id_of(device)) == kept.end();
               });
  std::stable_partition(others.begin(), others.end(), [](const auto& device) {
    return device.kind == directory::DeviceKind::manager;
  });
  return others;
}

}  // namespace

/// Looks again after each round: somebody may have come in during it.
OthersRevoked revoke_others(const AskAccount& ask, const std::vector<NodeId>& kept) {
  OthersRevoked revoked{{}, client::DevicesListed{}};
  while (true) {
    revoked.account = client::answer_in<client::DevicesListed>(ask(client::ListDevices{}));
    const auto others = revoked.account ? others_in(revoked.account.value(), kept)
                                        : std::vector<directory::Device>{};
    if (others.empty()) {
      return revoked;
    }
    for (const auto& device : others) {
      const auto done = client::answer_in<directory::EventAppended>(
          ask(client::RevokeDevice{chain::id_of(device)}));
      if (!done) {
        revoked.account = done.error();
        return revoked;
      }
      revoked.devices.push_back(device);
    }
  }
}

std::string progress_text(const OthersRevoked& revoked) {
  std::string names;
  for (const auto& device : revoked.devices) {
    names += fmt::format("{}{}", names.empty() ? "" : ", ", printable(device.name));
  }
  return names.empty() ? names
                       : fmt::format(
                             "; revoked before that: {}; the same again goes on with the "
                             "rest",
                             names);
}

}  // namespace hearth::cli::account
