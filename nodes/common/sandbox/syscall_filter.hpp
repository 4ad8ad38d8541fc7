#pragma once

namespace hearth::sandbox {

/// Installs the seccomp allowlist in every thread. Any other system call fails with ENOSYS, which
/// makes the C library fall back from `clone3` to `clone`. Returns an error number, or zero.
[[nodiscard]] int filter_syscalls(bool allows_exec);

}  // namespace hearth::sandbox
