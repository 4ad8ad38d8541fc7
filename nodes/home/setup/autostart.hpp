#pragma once
// Starting a home with the computer, by a systemd unit: the user's own, or the system's for root.

#include "messages/base/result.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::setup {

enum class Autostart : std::uint8_t {
  unavailable,  ///< The machine does not run systemd.
  off,
  at_login,  ///< The user's services run only while the user is logged in.
  on,
};

[[nodiscard]] const char* name_of(Autostart state);
[[nodiscard]] Autostart autostart_state();

/// The names of those variables of this process that tell it how to reach the internet, such as
/// `https_proxy`. The unit keeps them.
[[nodiscard]] std::vector<std::string> kept_variables();

/// Has this program run as `hearth home ARGUMENTS` from the next boot on. It blocks for seconds.
/// Errors: `not_found` without systemd, `in_use` if somebody else wrote the unit, and those
/// of writing.
[[nodiscard]] Result<void> enable_autostart(const std::vector<std::string>& arguments);
[[nodiscard]] Result<void> disable_autostart();
/// Keeps a unit of release 0.5 or earlier from trying a removed program every few seconds.
void end_autostart_retries();

}  // namespace hearth::setup
