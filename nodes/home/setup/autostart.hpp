#pragma once
// Starting a home with the computer, by a systemd unit: the user's own, or the system's for root.

#include "messages/base/result.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hearth::setup {

enum class Autostart : std::uint8_t {
  unavailable,  ///< The machine does not run systemd.
  off,
  at_login,  ///< The user's services run only while the user is logged in, or see below.
  on,
};

[[nodiscard]] const char* name_of(Autostart state);
[[nodiscard]] Autostart autostart_state();
/// Whether the user's home folder, and so the unit, can be read only after they have logged in.
[[nodiscard]] bool is_home_opened_at_login();

/// What the unit that Hearth has written runs, and its data folder. Empty unless it is enabled.
[[nodiscard]] std::vector<std::string> unit_command();
[[nodiscard]] std::filesystem::path unit_data();
[[nodiscard]] bool is_unit_of(const std::filesystem::path& data);
[[nodiscard]] bool is_run_by_unit();

// These ask systemd, and block for moments. They also serve a unit that Hearth has not written.
[[nodiscard]] bool has_enabled_unit();
[[nodiscard]] bool has_unit_ended();
/// How often systemd has started the unit again by itself.
[[nodiscard]] std::string unit_restarts();
/// If the unit's program has been moved away, the unit runs this one from now on.
void start_unit();
void stop_unit();
/// The last words of the unit's home, from the journal, or else where to look for them.
[[nodiscard]] std::string unit_failure();

/// The names of those variables of this process that tell it how to reach the internet, such as
/// `https_proxy`. The unit keeps them.
[[nodiscard]] std::vector<std::string> kept_variables();

/// `word` in quotes, so that a shell takes it as it is.
[[nodiscard]] std::string shell_word(const std::string& word);

/// Has this program run as `hearth home ARGUMENTS` from the next boot on. If that home runs now,
/// the unit waits for its end and then takes over. It blocks for seconds.
/// Errors: `not_found` without systemd, `in_use` if somebody else wrote the unit, `value_invalid`
/// for an argument that names a pipe, and those of writing.
[[nodiscard]] Result<void> enable_autostart(const std::vector<std::string>& arguments);
[[nodiscard]] Result<void> disable_autostart();
/// Keeps a unit of release 0.5 or earlier from trying a removed program every few seconds.
void end_autostart_retries();

}  // namespace hearth::setup
