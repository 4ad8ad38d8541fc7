#pragma once
// Devices that command directories without rest, for live drills: throw-away accounts in as many
// groups of accounts as there are, each with a manager near every region. Any of them gives the
// account's first device another name, or asks for the one that it has.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/support/text/account_line.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace hearth::cli {

/// One thread.
class AccountProber final {
 public:
  static constexpr std::size_t accounts_max = 16;
  /// Hears of what is sent and answered, one line after the other, on any thread.
  using Tell = std::function<void(const AccountLine&)>;

  /// Of a cluster with `groups` groups. Precondition: `nodes` has a directory.
  AccountProber(const seal::NodeList& nodes, std::uint32_t groups, Tell tell);
  AccountProber(const AccountProber&) = delete;
  AccountProber& operator=(const AccountProber&) = delete;
  ~AccountProber();  ///< Waits until its actors have ended.

  /// Makes the accounts. Blocks. Errors: `timed_out`, and what a directory refuses.
  [[nodiscard]] Result<void> open(Millis budget);
  /// Somebody renames or reads. Precondition: `open`.
  void ask();
  /// Waits for answers that are due, hears none of those that are late, and tells every event that
  /// the directories have of every account, which it then deletes. Blocks. Nobody may `ask` any
  /// more. Error: `timed_out`: of some accounts not all was told.
  [[nodiscard]] Result<void> read_all(Millis budget);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
