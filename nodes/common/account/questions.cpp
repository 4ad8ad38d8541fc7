#include "nodes/common/account/questions.hpp"

#include "actors/health/node_list_expiry.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <fmt/format.h>
#include <mutex>

namespace hearth::cli::account {

Error explained(const Error& error, std::string_view what) {
  if (error.code == ErrorCode::unreachable || error.code == ErrorCode::timed_out) {
    return {error.code,
            fmt::format("{}: no directory answered within {} s: is the network there, and does "
                        "the node list name directories that run?",
                        what, patience.count() / 1000)};
  }
  if (error.code == ErrorCode::account_closed) {
    return {
        error.code,
        fmt::format("{}: directories say that the account of this device was deleted; then its "
                    "keys are good for nothing: remove their folder, or give --data another one",
                    what)};
  }
  // Peers send codes alone. What this device has refused by itself names the rule; of another
  // history people need to hear more than how it was noticed.
  const bool is_own = kind_of(error.code) == ErrorKind::refused && !error.detail.empty() &&
                      error.code != ErrorCode::chain_forked;
  return {error.code,
          fmt::format("{}: {}", what, is_own ? error.detail : explanation_of(error.code))};
}

DirectorySession session_of(const OwnDevice& own) {
  static std::once_flag warned;
  if (const auto warning = expiry_warning(own.nodes, SystemClock().now())) {
    std::call_once(warned, [&warning] { write_stderr("warning: " + *warning + "\n"); });
  }
  return DirectorySession(own.identity, Role::client, own.nodes, own.memory);
}

Error explained_to_member(const Error& error, std::string_view what) {
  return error.code == ErrorCode::device_unknown
             ? Error{ErrorCode::not_allowed,
                     "this device is in no account: make one with `hearth account create`, or have "
                     "a manager admit it with `hearth pair --new`; one that was revoked needs new "
                     "keys"}
             : explained(error, what);
}

Result<client::DevicesListed> own_account(DirectorySession& session) {
  auto listed = session.ask<client::DevicesListed>(client::ListDevices{}, patience);
  return listed ? std::move(listed) : explained_to_member(listed.error(), "own account");
}

}  // namespace hearth::cli::account
