#pragma once
// What `hearth home` and `hearth gateway` do before their first start: join a cluster and an
// account.

#include "nodes/common/support/config/config.hpp"

#include <optional>
#include <string>

namespace hearth::cli {

struct JoinFlags {
  std::optional<std::string> invitation;
  std::string account;            ///< Created if need be. Empty: show a pairing code.
  std::string recovery_key_file;  ///< Of a new account.
  bool pair = false;
  bool standalone = false;  ///< A home runs without a cluster.
  std::string page;         ///< Where the link beside the code leads.
};

/// Does what `flags` ask for, which may be nothing. A folder that has joined needs no network, so
/// the same command line works for every later start. Blocks while a code waits for approval.
[[nodiscard]] Result<void> join_role(const std::string& role, const Settings& settings,
                                     const JoinFlags& flags);

}  // namespace hearth::cli
