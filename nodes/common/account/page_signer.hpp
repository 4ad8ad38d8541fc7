#pragma once

#include "nodes/common/account/own_device.hpp"

#include <functional>

namespace hearth::cli {

/// The person's device, behind the page of a gateway, which may not change the account itself.
struct PageSigner {
  std::function<NodeId()> id = [] { return NodeId{}; };  ///< Zero: there is none now.
  /// Blocks until directories have answered, for some ten seconds at most. One call at a time, and
  /// none where there is no device.
  std::function<Result<client::AccountReply>(const client::AccountRequest&)> ask;
};

}  // namespace hearth::cli

namespace hearth::cli::account {

/// Like `session_of`, for a node: it writes nothing to stderr, and its questions end at `stop`.
[[nodiscard]] DirectorySession quiet_session_of(const OwnDevice& own, const std::stop_token& stop);

/// The device in `places` signs what the page of a gateway changes, as it signs what commands do.
/// It is opened for each request, so that commands find it free in between.
[[nodiscard]] PageSigner signer_in(const Places& places);

}  // namespace hearth::cli::account
