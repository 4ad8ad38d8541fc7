#pragma once

#include <gtest/gtest.h>

#include <cstdio>
#include <functional>
#include <sys/wait.h>
#include <unistd.h>

namespace hearth::test {

/// Runs `body` in a forked process, which has no other threads and takes its signal masks and
/// handlers with it. The case fails if `body` does.
inline void in_child(const std::function<void()>& body) {
  static_cast<void>(std::fflush(nullptr));
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    [&]() noexcept { body(); }();  // An exception must not return to the remaining cases.
    static_cast<void>(std::fflush(nullptr));
    ::_exit(::testing::Test::HasFailure() ? 1 : 0);
  }
  int status = -1;
  EXPECT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0) << "the case failed in its child process";
}

}  // namespace hearth::test
