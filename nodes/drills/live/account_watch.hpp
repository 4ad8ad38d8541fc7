#pragma once
// The devices that command accounts in a live run: a process of `hearth`, because a node needs
// CAF's sockets, which must not be where the simulator is.

#include "messages/base/result.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/drills/live/account_history.hpp"

#include <atomic>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>

namespace hearth::drill {

/// The `hearth` beside this program, or else the one on PATH. Empty if there is none.
[[nodiscard]] std::string hearth_program();

/// One thread, but for the history.
class AccountWatch final {
 public:
  /// Commands the cluster whose cluster.toml, node_list and invitation (if it needs one) are in
  /// `data` so often, and tells `history`, which outlives the watch. The program is the one beside
  /// this one, else that on PATH. Errors: `not_found` (no program), `overloaded` (no processes or
  /// descriptors left).
  [[nodiscard]] static Result<std::unique_ptr<AccountWatch>> start(
      const std::filesystem::path& data, double commands_per_s, AccountHistory& history);
  AccountWatch(const AccountWatch&) = delete;
  AccountWatch& operator=(const AccountWatch&) = delete;
  ~AccountWatch();  ///< As `finish`.

  /// It has ended, and said why on stderr if it should not have.
  [[nodiscard]] bool has_ended() const { return has_ended_; }
  /// Ends the commands and waits until all accounts have been read, or for most of a minute.
  void finish();

 private:
  AccountWatch(std::unique_ptr<sandbox::ChildProcess> child, UniqueFd input, UniqueFd output,
               AccountHistory& history);
  void listen(AccountHistory& history);

  std::unique_ptr<sandbox::ChildProcess> child_;
  UniqueFd input_;   ///< Closed, it asks for the end.
  UniqueFd output_;  ///< Its lines.
  std::atomic<bool> has_ended_{false};
  std::thread listener_;
};

}  // namespace hearth::drill
