// A preload library that shifts the clocks of a process, also while it runs. The file named by
// CLOCK_SHIFT_FILE holds the offsets. Unlike libfaketime it allocates nothing when a clock is read,
// so it does not deadlock with jemalloc, and it shifts each clock separately, as a suspend does.
#define _GNU_SOURCE  // NOLINT(bugprone-reserved-identifier,readability-identifier-naming)
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

struct Offsets {
  int64_t wall_ms, monotonic_ms, boottime_ms;
};

static const volatile struct Offsets* offsets;
static int (*real_clockwait)(pthread_cond_t*, pthread_mutex_t*, clockid_t, const struct timespec*);

__attribute__((constructor)) static void map_offsets(void) {
  const char* path = getenv("CLOCK_SHIFT_FILE");
  const int file = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
  offsets = mmap(NULL, sizeof *offsets, PROT_READ, MAP_SHARED, file, 0);
  real_clockwait = dlsym(RTLD_NEXT, "pthread_cond_clockwait");
  if (offsets == MAP_FAILED || real_clockwait == NULL) {
    abort();
  }
  close(file);
}

static int64_t offset_ms(clockid_t clock) {
  if (offsets == NULL) {
    return 0;
  }
  switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE: return offsets->wall_ms;
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_COARSE: return offsets->monotonic_ms;
    case CLOCK_BOOTTIME: return offsets->boottime_ms;
    default: return 0;
  }
}

static struct timespec shifted(struct timespec at, int64_t ms) {
  const int64_t second_ns = 1000000000;
  const int64_t ns = at.tv_nsec + ms % 1000 * 1000000 + second_ns;
  return (struct timespec){at.tv_sec + ms / 1000 + ns / second_ns - 1, ns % second_ns};
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  int64_t ms = 0;
  do {  // The process may be stopped between the two readings.
    ms = offset_ms(clock);
    if (syscall(SYS_clock_gettime, clock, now) != 0) {
      return -1;
    }
  } while (ms != offset_ms(clock));
  *now = shifted(*now, ms);
  return 0;
}

int gettimeofday(struct timeval* out, __attribute__((unused)) void* zone) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(out, &now);
  return 0;
}

time_t time(time_t* out) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (out != NULL) {
    *out = now.tv_sec;
  }
  return now.tv_sec;
}

// The kernel needs absolute deadlines in its own time. A later shift may bring the deadline nearer,
// so a long wait ends with a spurious wake-up, after which the caller waits again.
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* deadline) {
  const struct timespec real = shifted(*deadline, -offset_ms(clock));
  struct timespec soon = {0, 0};
  syscall(SYS_clock_gettime, clock, &soon);
  soon = shifted(soon, 25);
  if (real.tv_sec < soon.tv_sec || (real.tv_sec == soon.tv_sec && real.tv_nsec <= soon.tv_nsec)) {
    return real_clockwait(condition, mutex, clock, &real);
  }
  const int result = real_clockwait(condition, mutex, clock, &soon);
  return result == ETIMEDOUT ? 0 : result;
}

// A condition variable does not tell its clock, but no machine has been up for 30 years.
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const struct timespec* deadline) {
  const clockid_t clock = deadline->tv_sec > 1000000000 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  return pthread_cond_clockwait(condition, mutex, clock, deadline);
}
