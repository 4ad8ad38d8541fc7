#pragma once

#include "actors/client/account_wishes.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <cstdint>
#include <functional>
#include <future>
#include <optional>

namespace hearth::gateway {

/// Asks the share's home, from any thread. The result is true if the home lacks the shared folder.
using LostFolderCheck = std::function<std::future<bool>(const directory::ShareGranted&)>;

/// Tells the home of a share whether that gives the originals, or only asks if `originals` is
/// empty. Any thread may call it. The result is what holds now, or empty if the home has not
/// answered.
using OriginalsChoice = std::function<std::future<std::optional<bool>>(
    const NodeId& home, std::uint64_t share, std::optional<bool> originals)>;

/// How the API reaches the directories. A gateway may look at its account; what changes it is
/// signed by the device of the person, if there is one on the same machine.
struct AccountPort {
  /// Blocks until directories have answered, for some ten seconds at most. One call at a time.
  using Ask = std::function<Result<client::AccountReply>(const client::AccountRequest&)>;

  NodeId self;                     ///< The gateway's device.
  Ask look;                        ///< As that one.
  std::function<NodeId()> signer;  ///< The person's device; zero: there is none now.
  Ask sign;                        ///< As that one.
};

}  // namespace hearth::gateway
