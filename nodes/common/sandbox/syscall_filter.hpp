#pragma once

namespace hearth::sandbox {

/// Installs the seccomp allowlist in every thread. Any other system call fails with ENOSYS, which
/// makes the C library fall back from `clone3` to `clone`. Returns an error number, or zero.
/// Unless Landlock limits which files are read, none can be opened. A program that is executed
/// needs its libraries, though, so it may open files until it adds the filter of no_opening.c.
[[nodiscard]] int filter_syscalls(bool allows_exec, bool is_under_landlock);

}  // namespace hearth::sandbox
