#pragma once
// Showing something in the desktop's browser.
//
// Every user can read a process's arguments, and a confined browser, such as a snap, cannot read a
// private file. So the browser gets a URL on loopback, where a forked process answers once, and
// only to a socket of this user. Call these functions only while the process has one thread.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/client/connection.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

/// Errors: `not_found`, without a display or a working xdg-open.
[[nodiscard]] Result<void> open_in_browser(const std::string& link, const Environment& environment);
/// Likewise for a plain text.
[[nodiscard]] Result<void> show_in_browser(const std::string& text, const Environment& environment);

/// Starts a program that outlives this command, and returns its pidfd. It gets neither our terminal
/// nor our pipes, and appends its standard error to the file `errors`. Errors: `not_found`.
[[nodiscard]] Result<UniqueFd> start_detached(std::vector<std::string> command,
                                              const std::string& errors = "/dev/null");
/// Waits for at most `patience`, and returns false if that program runs or has succeeded.
[[nodiscard]] bool has_failed(const UniqueFd& process, Millis patience);

}  // namespace hearth::cli
