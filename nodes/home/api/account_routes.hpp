#pragma once
// The routes of /api/v1 about the account of the gateway: its devices, its shares, what happened on
// it, and devices that wait to be paired. docs/dev/decisions/0019.

#include "messages/base/types.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/home/api/account_port.hpp"
#include "nodes/home/api/account_thread.hpp"

#include <functional>

namespace hearth::gateway {

/// What the routes need. All of it outlives the router.
struct AccountContext {
  AccountThread& thread;
  const AccountPort& port;
  std::function<WallTime()> now;
  LostFolderCheck has_lost_folder = {};
  OriginalsChoice choose_originals = {};
};

void add_account_routes(http::Router& router, const AccountContext& context);

}  // namespace hearth::gateway
