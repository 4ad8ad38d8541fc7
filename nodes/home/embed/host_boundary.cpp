#include "nodes/home/embed/host_boundary.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <array>
#include <csignal>
#include <hearth/home.h>
#include <new>
#include <pthread.h>
#include <sys/eventfd.h>
#include <system_error>
#include <utility>

namespace hearth::embed {
namespace {

// Codes that no home or join returns, and that stand for errors of the C interface here.
constexpr auto wrong_state_code = ErrorCode::change_under_way;
constexpr auto no_resources_code = ErrorCode::learner_behind;

/// Blocks the asynchronous signals on this thread while it lives.
class SignalMask {
 public:
  SignalMask() {
    sigset_t blocked;
    ::sigfillset(&blocked);
    for (const int fault : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP}) {
      ::sigdelset(&blocked, fault);
    }
    ::pthread_sigmask(SIG_BLOCK, &blocked, &before_);
  }
  SignalMask(const SignalMask&) = delete;
  SignalMask& operator=(const SignalMask&) = delete;
  ~SignalMask() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

 private:
  sigset_t before_{};
};

Error error_of(const std::exception& thrown) {
  const auto* system = dynamic_cast<const std::system_error*>(&thrown);
  const bool ran_out =
      dynamic_cast<const std::bad_alloc*>(&thrown) != nullptr ||
      (system != nullptr && system->code() == std::errc::resource_unavailable_try_again);
  return {ran_out ? no_resources_code : ErrorCode::limit_reached, thrown.what()};
}

}  // namespace

Error wrong_state(std::string detail) {
  return {wrong_state_code, std::move(detail)};
}

Error no_resources(std::string detail) {
  return {no_resources_code, std::move(detail)};
}

int public_code(ErrorCode code) {
  switch (code) {
    case wrong_state_code: return HEARTH_ERROR_STATE;
    case no_resources_code: return HEARTH_ERROR_RESOURCES;
    case ErrorCode::not_readable: return HEARTH_ERROR_DENIED;
    case ErrorCode::timed_out: return HEARTH_ERROR_TIMEOUT;
    case ErrorCode::stopping: return HEARTH_ERROR_FAILED;
    default: break;
  }
  switch (exit_code_of(code)) {
    case ExitCode::usage: return HEARTH_ERROR_INVALID;
    case ExitCode::not_found: return HEARTH_ERROR_NOT_FOUND;
    case ExitCode::conflict: return HEARTH_ERROR_CONFLICT;
    case ExitCode::auth: return HEARTH_ERROR_DENIED;
    case ExitCode::unreachable:
    case ExitCode::try_again: return HEARTH_ERROR_NETWORK;
    default: return kind_of(code) == ErrorKind::fatal ? HEARTH_ERROR_DISK : HEARTH_ERROR_FAILED;
  }
}

std::string public_message(const Error& error) {
  const auto& text = error.detail;
  if (text.empty()) {
    return std::string(explanation_of(error.code));
  }
  return is_utf8(text) ? text : path_text(Bytes(text.begin(), text.end()));
}

Result<void> catching(const std::function<Result<void>()>& work) {
  try {
    return work();
  } catch (const std::exception& thrown) {
    return error_of(thrown);
  }
}

std::jthread start_masked(std::function<void(const std::stop_token&)> work) {
  const SignalMask inherited;
  return std::jthread(std::move(work));
}

Result<void> run_masked(const std::function<Result<void>()>& work) {
  Result<void> outcome;
  start_masked([&](const std::stop_token& /*stop*/) { outcome = catching(work); }).join();
  return outcome;
}

Result<void> check_free_descriptors() {
  std::array<UniqueFd, 96> trial;
  for (auto& each : trial) {
    each = UniqueFd(::eventfd(0, EFD_CLOEXEC));
    if (!each) {
      return Error{no_resources_code,
                   "a home needs " + std::to_string(trial.size()) +
                       " free file descriptors: close some, or raise RLIMIT_NOFILE"};
    }
  }
  return {};
}

}  // namespace hearth::embed
