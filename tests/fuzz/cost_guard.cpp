#include "cost_guard.hpp"

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <malloc.h>
#include <string_view>
#include <sys/time.h>
#include <unistd.h>

namespace hearth::fuzz {
namespace {

// The fixed parts pay for what libraries set up at their first use.
constexpr std::int64_t cpu_us_fixed = 500'000;
constexpr std::int64_t cpu_us_per_byte = 4;
constexpr std::int64_t held_bytes_fixed = std::int64_t{16} << 20U;
constexpr std::int64_t held_bytes_per_byte = 256;
/// All allocations together may be so many times what may be held. Needless copies show here.
constexpr std::int64_t turnover_max = 16;

std::atomic<std::int64_t> may_hold{0};  // Zero: no guard lives.
std::atomic<std::int64_t> held{0};
std::atomic<std::int64_t> allocated{0};

[[noreturn]] void fail(std::string_view why) {
  may_hold = 0;
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, why.data(), why.size());
  std::abort();
}

void on_time_used(int /*signal*/) {
  fail("this input takes too much processor time for its size\n");
}

void set_cpu_timer(std::int64_t us) {
  const itimerval timer{{}, {us / 1'000'000, us % 1'000'000}};
  ::setitimer(ITIMER_PROF, &timer, nullptr);
}

[[maybe_unused]] void* count_allocated(void* block) {
  if (const std::int64_t most = may_hold; most != 0) {
    const auto bytes = static_cast<std::int64_t>(::malloc_usable_size(block));
    if ((held += bytes) > most) {
      fail("this input holds too much memory for its size\n");
    }
    if ((allocated += bytes) > turnover_max * most) {
      fail("this input allocates too much for its size\n");
    }
  }
  return block;
}

[[maybe_unused]] void* count_freed(void* block) {
  if (may_hold != 0) {
    held -= static_cast<std::int64_t>(::malloc_usable_size(block));
  }
  return block;
}

}  // namespace

CostGuard::CostGuard(std::size_t input_bytes) {
  const auto size = static_cast<std::int64_t>(input_bytes);
  held = 0;
  allocated = 0;
  may_hold = held_bytes_fixed + held_bytes_per_byte * size;
  std::signal(SIGPROF, on_time_used);
  set_cpu_timer((cpu_us_fixed + cpu_us_per_byte * size) * HEARTH_FUZZ_SLOWDOWN);
}

CostGuard::~CostGuard() {
  set_cpu_timer(0);
  may_hold = 0;
}

}  // namespace hearth::fuzz

// The program's own malloc also counts for libxml2, ICU and FFmpeg. A sanitizer brings its own.
#if defined(__GLIBC__) && !defined(HEARTH_FUZZ_SANITIZED)
// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" {

void* __libc_malloc(std::size_t size);
void* __libc_calloc(std::size_t count, std::size_t size);
void* __libc_realloc(void* block, std::size_t size);
void* __libc_memalign(std::size_t alignment, std::size_t size);
void __libc_free(void* block);

void* malloc(std::size_t size) noexcept {
  return hearth::fuzz::count_allocated(__libc_malloc(size));
}

void* calloc(std::size_t count, std::size_t size) noexcept {
  return hearth::fuzz::count_allocated(__libc_calloc(count, size));
}

void* realloc(void* block, std::size_t size) noexcept {
  return hearth::fuzz::count_allocated(__libc_realloc(hearth::fuzz::count_freed(block), size));
}

void* aligned_alloc(std::size_t alignment, std::size_t size) noexcept {
  return hearth::fuzz::count_allocated(__libc_memalign(alignment, size));
}

int posix_memalign(void** block, std::size_t alignment, std::size_t size) noexcept {
  *block = aligned_alloc(alignment, size);
  return *block == nullptr ? ENOMEM : 0;
}

void free(void* block) noexcept {
  __libc_free(hearth::fuzz::count_freed(block));
}
}
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
#endif
