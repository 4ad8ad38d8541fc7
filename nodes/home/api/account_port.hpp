#pragma once

#include "actors/client/account_wishes.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <functional>
#include <future>

namespace hearth::gateway {

/// Asks the share's home, from any thread. The result is true if the home lacks the shared folder.
using LostFolderCheck = std::function<std::future<bool>(const directory::ShareGranted&)>;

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
