#include "nodes/common/sandbox/program_run.hpp"

#include <gtest/gtest.h>

namespace hearth::sandbox {
namespace {

TEST(ProgramRun, CapturesBothStreamsAndTheStatus) {
  const auto run =
      run_program({"/bin/sh", "-c", "printf $WORD; printf complaint >&2; exit 3"}, {"WORD=hello"});
  ASSERT_TRUE(run);
  EXPECT_EQ(run.value().wait(Millis{30'000}), 3);
  EXPECT_EQ(last_bytes(run.value().output, 100), "hello");
  EXPECT_EQ(last_bytes(run.value().errors, 5), "laint");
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
