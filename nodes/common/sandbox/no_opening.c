/* hearth-sandbox preloads this on a kernel without Landlock. The dynamic loader must open the
 * program's libraries, so the first seccomp filter allows that. This adds a second filter when all
 * of them are loaded, and before `main` runs. inherited_input.c then provides the inputs. */

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { exit_not_confined = 126 };

#define DENY(call)                                 \
  BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1), \
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES)

/* The first filter still holds. It refuses the calls of other architectures, whose numbers differ,
 * and all other calls that open a file. */
__attribute__((constructor)) static void forbid_opening(void) {
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
#ifdef SYS_open /* arm64 has only openat. */
      DENY(SYS_open),
#endif
      DENY(SYS_openat),
      DENY(SYS_execve),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  const struct sock_fprog filter = {sizeof rules / sizeof rules[0], rules};
  if (syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, &filter) != 0) {
    _exit(exit_not_confined);
  }
}
