#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/home/setup/autostart.hpp"
#include "nodes/home/setup/folder_picker.hpp"

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace hearth::setup {

struct JoinWish {
  Invitation invitation;
  std::optional<std::string> new_account;  ///< Without it, the home pairs.
};

/// What the person needs in order to approve this home on a manager.
struct Pairing {
  std::string code;
  std::string words;
  std::string link;
  WallTime expires_at;
};

struct Joined {
  std::string account;       ///< Its name. Empty if an earlier process joined.
  std::string recovery_key;  ///< Empty if the person has confirmed it, or has paired.
};

enum class JoinState : std::uint8_t { idle, working, pairing, done, failed };
enum class RestoreState : std::uint8_t { idle, working, done, failed };

struct SetupStatus {
  bool is_first_run = false;
  Folders folders;
  Folders fixed_folders;         ///< Those of `folders` that cannot be removed.
  std::string folders_fixed_by;  ///< The file or variable that sets those, if one does.
  Folders roots;                 ///< Below which an owner's login may add and remove folders.
  std::string roots_fixed_by;
  std::string backup_folder_fixed_by;
  std::filesystem::path data;
  RestoreState restore_state = RestoreState::idle;
  std::vector<std::string> restore_report;  ///< What the last restore did, or why it failed.
  bool can_create_account = true;
  Autostart autostart = Autostart::unavailable;
  JoinState state = JoinState::idle;
  Pairing pairing;               ///< In the state `pairing`.
  Joined joined;                 ///< In the state `done`.
  std::optional<Error> problem;  ///< In the state `failed`.

  /// Whether a join or a restore is under way, which nothing may interrupt.
  [[nodiscard]] bool is_busy() const {
    return restore_state == RestoreState::working || state == JoinState::working ||
           state == JoinState::pairing;
  }
};

/// What the setup does to the home. All of these block, and what they report as done is durable.
struct SetupPorts {
  using ShowPairing = std::function<void(const Pairing&)>;

  std::function<Result<void>(const Folders&)> set_folders;
  std::function<Result<void>(const Folders&)> set_roots;
  /// Returns at once. The home stops, is restored, calls `HomeSetup::on_restored`, and starts.
  std::function<void(const std::filesystem::path& backup)> restore;
  /// Returns soon after the stop request.
  std::function<Result<Joined>(const JoinWish&, const ShowPairing&, const std::stop_token&)> join;
  /// Restarts the home as a member, which then calls `HomeSetup::on_serving_as_member`.
  std::function<void()> restart;
  std::function<Result<void>()> erase_recovery_key;
  std::function<Result<void>()> end_first_run;
  std::function<Result<Autostart>(bool is_on)> set_autostart;
  /// Returns at once.
  std::function<void()> stop;
};

/// HomeSetup is the state of a home's setup. It outlives the restart that follows a join. `status`
/// never waits and may be called on any thread; the changes are made one at a time, off the loop.
class HomeSetup final {
 public:
  HomeSetup(SetupStatus status, SetupPorts ports);
  HomeSetup(const HomeSetup&) = delete;
  HomeSetup& operator=(const HomeSetup&) = delete;
  ~HomeSetup() = default;

  [[nodiscard]] SetupStatus status() const;

  /// Precondition: `folders` has the fixed ones.
  [[nodiscard]] Result<void> set_folders(const Folders& folders);
  /// Adds or removes one folder. Errors: also `value_invalid` for the last one, or too many.
  [[nodiscard]] Result<void> set_served(const std::filesystem::path& folder, bool is_served);
  /// Precondition: the roots are not fixed.
  [[nodiscard]] Result<void> set_roots(const Folders& roots);
  /// Does not block. Errors: `in_use` during a restore or a join.
  [[nodiscard]] Result<void> restore(const std::filesystem::path& backup);
  /// Starts the join on a thread of its own. Errors: `change_under_way`, `already_exists` (it has
  /// joined), `not_allowed` (no account may be created here), `in_use` (during a restore).
  [[nodiscard]] Result<void> join(JoinWish wish);
  /// A join that has got through by then stays.
  void cancel_join();
  [[nodiscard]] Result<void> confirm_recovery_key();
  [[nodiscard]] Result<void> set_autostart(bool is_on);
  /// Errors: also `value_invalid` while there is no folder.
  [[nodiscard]] Result<void> finish();
  void stop() const { ports_.stop(); }

  void on_serving_as_member();
  /// The home serves these now.
  void on_folders(const Folders& folders);
  void on_restored(const Result<std::vector<std::string>>& report);
  /// Takes what the data folder has after a restore, or after it has learnt of withdrawals.
  void on_reloaded(Folders folders, Folders roots, bool is_first_run);

 private:
  void run_join(const JoinWish& wish, const std::stop_token& stop);

  SetupPorts ports_;
  std::recursive_mutex folders_mutex_;  ///< Held during a change of the folders.
  mutable std::mutex mutex_;            ///< Never held while waiting.
  SetupStatus status_;
  std::jthread join_;  ///< Last, because its thread uses the others.
};

}  // namespace hearth::setup
