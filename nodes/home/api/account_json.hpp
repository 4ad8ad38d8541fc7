#pragma once
// What the API shows of an account, as JSON. Fields that do not apply are absent.

#include "actors/client/account_wishes.hpp"
#include "nodes/common/account/device_text.hpp"

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace hearth::gateway {

/// `self` is the gateway's device; `manages`: the account can be changed from here.
[[nodiscard]] nlohmann::ordered_json account_json(const client::DevicesListed& account,
                                                  const NodeId& self, bool manages);
[[nodiscard]] nlohmann::ordered_json device_json(const directory::Device& device,
                                                 const NodeId& self);
[[nodiscard]] nlohmann::ordered_json profile_json(const directory::AccountShown& account);
[[nodiscard]] nlohmann::ordered_json usage_json(const directory::UsageShown& usage);
/// Here and below, a name may be empty: it is not known now.
[[nodiscard]] nlohmann::ordered_json other_account_json(const AccountId& account,
                                                        const std::string& name);
[[nodiscard]] nlohmann::ordered_json share_json(const directory::Share& share,
                                                const std::string& grantee);
[[nodiscard]] nlohmann::ordered_json event_json(const cli::account::Told& event);
[[nodiscard]] nlohmann::ordered_json pairing_json(const std::string& code,
                                                  const directory::PairingShown& shown,
                                                  const NodeId& self);

}  // namespace hearth::gateway
