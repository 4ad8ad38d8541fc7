#pragma once
// The ways into an account: pairing, creating one, and enrolment by a manager on the same machine.
// Nothing here prints, so commands and embedded homes share it.

#include "actors/client/account_wishes.hpp"
#include "nodes/common/account/directory_session.hpp"
#include "nodes/common/account/own_device.hpp"

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>

namespace hearth::cli::account {

/// Where the page of a gateway usually is, for whoever sits at the same PC.
inline constexpr const char* usual_page = "http://127.0.0.1:24371";

struct Joiner {
  seal::Identity identity;
  Role role = Role::client;  ///< Or home.
  directory::DeviceKind kind = directory::DeviceKind::player;
  std::string name;
  std::string page = usual_page;  ///< Of a manager's gateway: the link leads there.
  ChainMemory memory = {};
};

struct Joined {
  client::DevicesListed account;
  bool was_in = false;  ///< Already: nothing was offered.
};

/// What a person needs in order to approve a device.
struct PairingPrompt {
  std::string code;
  std::string words;  ///< Of the device's keys. The manager must show the same ones.
  std::string link;
  Millis life;
};

/// Offers the device, calls `show`, and blocks until a manager has decided or `stop` is requested.
/// Errors: `pairing_refused`, `timed_out`, `not_allowed` (it was revoked), `limit_reached`,
/// `value_invalid`, and those of `client::AccountCommand::budget`.
[[nodiscard]] Result<Joined> pair_with_account(
    const Joiner& joiner, const seal::NodeList& nodes,
    const std::function<void(const PairingPrompt&)>& show, const std::stop_token& stop = {});

struct NewAccount {
  std::string name;
  directory::Device manager;
  /// Makes the recovery key and gives it to the person, before the account exists.
  std::function<Result<seal::SecretKey>()> hand_out_key;
  /// Called after that if the account has certainly not been created.
  std::function<void()> take_back_key;
};

/// Creates an account that `own` manages. It succeeds too if `own` has created it before.
[[nodiscard]] Result<directory::EventAppended> open_new_account(DirectorySession& session,
                                                                const OwnDevice& own,
                                                                const NewAccount& wish);

/// Adds the home or gateway with the data folder `data` to the account of the manager `own`.
[[nodiscard]] Result<void> enrol_local_node(DirectorySession& session, const OwnDevice& own,
                                            const Joiner& node, const std::filesystem::path& data);

}  // namespace hearth::cli::account
