#pragma once
// What keeps the errors, exceptions and signals of a home away from the host program.

#include "messages/base/result.hpp"

#include <functional>
#include <stop_token>
#include <string>
#include <thread>

namespace hearth::embed {

/// The error of a call that does not fit the state of the home.
[[nodiscard]] Error wrong_state(std::string detail);

/// The error of a process that is out of memory, threads or descriptors.
[[nodiscard]] Error no_resources(std::string detail);

/// The HEARTH_ERROR_* for `code`.
[[nodiscard]] int public_code(ErrorCode code);

/// Valid UTF-8 that is never empty.
[[nodiscard]] std::string public_message(const Error& error);

/// Calls `work`, and returns what it throws as an error.
[[nodiscard]] Result<void> catching(const std::function<Result<void>()>& work);

/// Starts a thread that blocks all asynchronous signals, as will the threads that it starts. So
/// none of them takes a signal from the host, and SIGPIPE and SIGXFSZ are plain errors of a write.
[[nodiscard]] std::jthread start_masked(std::function<void(const std::stop_token&)> work);

/// Runs `work` on such a thread, and waits for it. The host's threads must not write files.
[[nodiscard]] Result<void> run_masked(const std::function<Result<void>()>& work);

/// CAF ends the process if it cannot open its descriptors, so call this before starting a node.
[[nodiscard]] Result<void> check_free_descriptors();

}  // namespace hearth::embed
