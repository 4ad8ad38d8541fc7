#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/drills/live/inventory.hpp"

#include <optional>
#include <string>

namespace hearth::drill {

/// ServerCommand is one running command of an inventory. It has this process's environment, but no
/// shell and no terminal. The destructor kills it. Use it from one thread.
class ServerCommand final {
 public:
  /// A command that takes longer has failed.
  static constexpr Millis patience{15'000};
  static constexpr Millis upgrade_patience{600'000};

  [[nodiscard]] static bool changes_version(const std::string& action) {
    return action == "upgrade" || action == "downgrade";
  }

  /// Starts it. If that fails, `result` says so.
  ServerCommand(const Inventory& inventory, const std::string& action,
                const InventoryServer& server, Millis lasts = Millis{0});

  /// Nothing while it runs, and then its standard output. It does not block. Errors name the action
  /// and the server, and quote the command's last words.
  [[nodiscard]] std::optional<Result<std::string>> result();
  /// Blocks until there is a result.
  [[nodiscard]] Result<std::string> wait();

 private:
  [[nodiscard]] Error failure(ErrorCode code, const std::string& why) const;

  std::string label_;
  Millis patience_;
  Instant deadline_;
  Result<sandbox::ProgramRun> run_;
};

}  // namespace hearth::drill
