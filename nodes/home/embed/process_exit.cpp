#include "nodes/home/embed/process_exit.hpp"

#include "nodes/home/embed/embedded_home.hpp"
#include "nodes/home/embed/host_boundary.hpp"
#include "storage/rocks_statics.hpp"

#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <future>
#include <mutex>
#include <openssl/crypto.h>
#include <set>
#include <unistd.h>

// NOLINTBEGIN(*-reserved-identifier,cert-dcl*,readability-identifier-naming): the ABI names them.
extern "C" {
extern void* __dso_handle;
int __real___cxa_atexit(void (*handler)(void*), void* argument, void* library);

/// The linker sends the registration of each static object's destructor here, which drops it. A
/// thread that hangs on a media drive may use such an object until the process is gone.
int __wrap___cxa_atexit(void (* /*handler*/)(void*), void* /*argument*/, void* /*library*/) {
  return 0;
}
}
// NOLINTEND(*-reserved-identifier,cert-dcl*,readability-identifier-naming)

namespace hearth::embed {
namespace {

/// A home stops within a second, unless it is loading a large library or its disk hangs.
constexpr std::chrono::seconds exit_timeout{10};

std::mutex homes_mutex;
std::set<EmbeddedHome*> open_homes;    ///< Under `homes_mutex`.
std::atomic<pid_t> homes_process = 0;  ///< Zero while there is no home.
std::atomic<bool> is_exiting = false;
std::atomic<int> exit_status = 0;

bool close_homes_in_time() {
  const auto closed = std::make_shared<std::promise<void>>();
  auto done = closed->get_future();
  const auto started = catching([&closed] {
    start_masked([closed](const std::stop_token& /*stop*/) {
      const std::lock_guard lock(homes_mutex);
      for (auto* home : open_homes) {
        home->close();
      }
      closed->set_value();
    }).detach();
    return Result<void>();
  });
  return started && done.wait_for(exit_timeout) == std::future_status::ready;
}

/// RocksDB's destructors come next. They would crash a home that runs, and in a forked child they
/// would wait for ever for a thread that it lacks. In both cases the process ends here instead.
void before_statics_end(void* /*unused*/) {
  is_exiting = true;
  if (has_inherited_homes() || (homes_process != 0 && !close_homes_in_time())) {
    static_cast<void>(std::fflush(nullptr));
    ::_exit(exit_status);
  }
}

/// `exit` runs its handlers in the reverse order of their registration. This one is registered as
/// the library is loaded, so a host's own handlers and destructors still find their homes running.
const int exit_registration = []() noexcept {
  storage::create_rocks_statics();
  ::OPENSSL_init_crypto(OPENSSL_INIT_LOAD_CRYPTO_STRINGS, nullptr);
  return __real___cxa_atexit(before_statics_end, nullptr, &__dso_handle);
}();

}  // namespace

bool has_inherited_homes() {
  const pid_t process = homes_process;
  return process != 0 && process != ::getpid();
}

Result<void> close_at_exit(EmbeddedHome& home) {
  // Only `on_exit` tells the status. At load time it would come after `before_statics_end`.
  [[maybe_unused]] static const int hears_status =
      ::on_exit([](int status, void* /*unused*/) { exit_status = status; }, nullptr);
  const std::lock_guard lock(homes_mutex);
  homes_process = ::getpid();
  if (is_exiting) {
    return wrong_state("the process is exiting");
  }
  open_homes.insert(&home);
  return {};
}

void forget_at_exit(EmbeddedHome& home) {
  const std::lock_guard lock(homes_mutex);
  open_homes.erase(&home);
  if (open_homes.empty()) {
    homes_process = 0;
  }
}

}  // namespace hearth::embed
