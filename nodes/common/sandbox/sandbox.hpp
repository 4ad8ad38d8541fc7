#pragma once

#include "messages/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sandbox {

/// The exit statuses of `hearth-sandbox` when it does not get to run its program.
inline constexpr int exit_not_confined = 126;
inline constexpr int exit_not_executed = 127;

/// A last argument of this text and a descriptor's number makes a program of `hearth-sandbox` load
/// itself and wait for its arguments, as late_arguments.c describes. A static one just gets it.
inline constexpr std::string_view late_arguments_option = "-arguments-from=";
inline constexpr std::size_t late_arguments_bytes_max = 100'000;

struct Policy {
  /// Files and folders that stay readable besides the system's libraries. They need not exist.
  std::vector<std::string> readable = {};
  /// A program that the process may execute. Empty: `execve` is forbidden.
  std::string program = {};
  /// Of address space. It does not apply under a sanitizer, which maps terabytes.
  std::uint64_t memory_bytes_max = std::uint64_t{1} << 30U;
  std::uint64_t cpu_s_max = 0;  ///< Zero: unlimited.
  std::uint64_t descriptors_max = 64;
  int niceness = 10;
};

/// Confines the calling process for good. It can still compute, start threads, use the descriptors
/// that it has or is sent, and read what `policy` allows. It cannot write or create files, open
/// sockets, start processes, or signal or trace another process. No privilege is needed.
///
/// Call it before starting any thread, and leave with `std::_Exit`, because LeakSanitizer needs
/// ptrace. After an error the process must not parse untrusted data.
[[nodiscard]] Result<void> confine(const Policy& policy);

/// Without Landlock, a confined process can open no file at all, so it must load its modules first.
/// The exception is a process with a `Policy::program`, which must preload no_opening.c into that.
[[nodiscard]] bool has_landlock();

}  // namespace hearth::sandbox
