#include "nodes/common/sandbox/program_run.hpp"

#include "nodes/common/sandbox/work_timer.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <csignal>
#include <sys/wait.h>

namespace hearth::sandbox {
namespace {

TEST(ProgramRun, CapturesBothStreamsAndTheStatus) {
  const auto run =
      run_program({"/bin/sh", "-c", "printf $WORD; printf complaint >&2; exit 3"}, {"WORD=hello"});
  ASSERT_TRUE(run);
  EXPECT_EQ(run.value().wait(suite::patience()), 3);
  EXPECT_EQ(last_bytes(run.value().output, 100), "hello");
  EXPECT_EQ(last_bytes(run.value().errors, 5), "laint");
}

TEST(WorkTimer, TellsAStoppedChildFromOneThatWorks) {
  const auto child = ChildProcess::spawn({"/bin/sleep", "3600"}, {});
  ASSERT_TRUE(child);
  const auto pid = child.value()->pid();
  ASSERT_EQ(::kill(pid, SIGSTOP), 0);
  ASSERT_EQ(::waitpid(pid, nullptr, WUNTRACED), pid);
  const Millis limit{1000};
  WorkTimer stopped(pid, Instant{});
  EXPECT_FALSE(stopped.has_worked(limit, Instant{} + 10 * limit));
  EXPECT_FALSE(stopped.has_stalled(limit, Instant{} + limit / 2));
  // The first call may see the CPU time of the stop itself.
  EXPECT_TRUE(stopped.has_stalled(limit, Instant{} + 10 * limit) ||
              stopped.has_stalled(limit, Instant{} + 15 * limit));

  WorkTimer own(0, Instant{});
  while (!own.has_worked(Millis{20}, Instant{} + limit)) {
  }
  EXPECT_FALSE(own.has_worked(Millis{20}, Instant{})) << "real time must have passed too";
  EXPECT_FALSE(own.has_stalled(limit, Instant{} + 19 * limit));
  EXPECT_TRUE(own.has_stalled(limit, Instant{} + 20 * limit));
}

TEST(ChildProcess, StaysInOurProcessGroupOnlyIfItSharesSignals) {
  const auto own = ChildProcess::spawn({"/bin/sleep", "60"}, {});
  const auto shared = ChildProcess::spawn({"/bin/sleep", "60"}, {}, {}, ChildSignals::shared);
  ASSERT_TRUE(own && shared);
  EXPECT_EQ(::getpgid(own.value()->pid()), own.value()->pid());
  EXPECT_EQ(::getpgid(shared.value()->pid()), ::getpgrp());
}

}  // namespace
}  // namespace hearth::sandbox
