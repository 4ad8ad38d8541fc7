"""What .ci/run_ctest.py reports for a scratch project with a real skip of each kind."""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from suite import PATIENCE

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / ".ci/run_ctest.py"
RUN_TEST = SCRIPT.with_name("run_test.py")
PROJECT = {
    "CMakeLists.txt": """
cmake_minimum_required(VERSION 4.4)
project(skips CXX)
enable_testing()
find_package(GTest REQUIRED)
include(GoogleTest)
add_executable(unit unit.cpp)
target_link_libraries(unit GTest::gtest_main)
gtest_discover_tests(unit DISCOVERY_TIMEOUT 60)
add_test(NAME whole COMMAND unit --gtest_color=yes)
add_test(NAME brief COMMAND unit --gtest_brief=1)
add_test(NAME python COMMAND ${PYTHON} ../cases.py -v)
add_test(NAME quiet COMMAND ${PYTHON} ../cases.py)
add_test(NAME module COMMAND ${PYTHON} ../module.py -v)
add_test(NAME tap COMMAND node --test-reporter=tap ../steps.mjs)
add_test(NAME spec COMMAND node --test-reporter=spec ../steps.mjs)
add_test(NAME code COMMAND sh -c "seq 100000; echo needs root; exit 77")
set_tests_properties(code PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME off COMMAND true)
set_tests_properties(off PROPERTIES DISABLED ON)
add_test(NAME passes COMMAND echo "the scan skipped 3 files")
add_test(NAME fails COMMAND false)
set_tests_properties(fails PROPERTIES FIXTURES_SETUP broken)
add_test(NAME dependent COMMAND true)
add_test(NAME burns COMMAND ${PYTHON} ${RUN_TEST} ${PYTHON} ../burn.py)
set_tests_properties(passes PROPERTIES LABELS good)
set_tests_properties(fails PROPERTIES LABELS bad)
set_tests_properties(dependent PROPERTIES FIXTURES_REQUIRED broken)
""",
    "unit.cpp": """#include <gtest/gtest.h>
TEST(Unit, Skips) { GTEST_SKIP() << "no IPv6"; }
TEST(Unit, Passes) {}
TEST(Unit, DISABLED_Rests) {}
""",
    "cases.py": """
import unittest
class Cases(unittest.TestCase):
    @unittest.skip("it's decorated")
    def test_decorated(self):
        "A docstring."
    def test_noisy(self):
        print("noise\\n" * 100000, flush=True)
        self.skipTest("after much output")
    def test_part(self):
        with self.subTest("one"):
            self.skipTest("a subtest")
    def test_passes(self):
        pass
class Fixture(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        raise unittest.SkipTest("a class")
    def test_never(self):
        pass
unittest.main()
""",
    "module.py": """
import unittest
def setUpModule():
    raise unittest.SkipTest("a module")
class Cases(unittest.TestCase):
    def test_never(self):
        pass
unittest.main()
""",
    # The work is done by an orphan, which its test never waits for.
    "burn.py": """
import os, time
done, working = os.pipe()
if os.fork() == 0:
    if os.fork() == 0:
        while time.process_time() < 0.5:
            pass
    os._exit(0)
os.close(working)
os.read(done, 1)
""",
    "steps.mjs": """
import { test } from "node:test";
test("a step", { skip: "no browser" }, () => {});
test("another step", () => {});
""",
}


class SkipsTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for name, text in PROJECT.items():
            (cls.work / name).write_text(text)
        for words in (["-GNinja", "-Bbuild", f"-DPYTHON={sys.executable}",
                       f"-DRUN_TEST={RUN_TEST}"], ["--build", "build"]):
            subprocess.run(["cmake", *words], cwd=cls.work, check=True)

    def ctest(self, tests, code, expected=None, flags=()):
        """The lines that follow ctest's summary, which is kept as `summary`."""
        if expected is not None:
            (self.work / "expected").write_text(expected)
            flags = ["--expected=expected"]
        done = subprocess.run([sys.executable, SCRIPT, *flags, "ctest", "--test-dir", "build",
                               "-R", tests], cwd=self.work, env={"PATH": os.environ["PATH"]},
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.summary, _, listed = done.stdout.partition("\nSkipped tests:\n")
        self.assertIn("% tests passed", self.summary)
        return [line.strip() for line in listed.splitlines()]

    def test_googletest_as_single_tests_and_as_whole_programs(self):
        self.assertEqual(self.ctest("Unit|whole|brief", 0), [
            "Unit.Rests: Disabled",
            "Unit.Skips: no IPv6",
            "brief unit.cpp:2: no IPv6",
            "brief: 1 skipped or disabled without a name",
            "whole Unit.DISABLED_Rests: disabled",
            "whole Unit.Skips: no IPv6"])

    def test_unittest_in_files_that_ctest_counts_as_passed(self):
        self.assertEqual(self.ctest("python|module|quiet", 0), [
            "module: a module",
            "python Cases.test_decorated: it's decorated",
            "python Cases.test_noisy: after much output",
            "python Cases.test_part: a subtest",
            "python Fixture: a class",
            "quiet: 4 skipped or disabled without a name"])

    def test_both_reporters_of_node(self):
        self.assertEqual(self.ctest("tap|spec", 0),
                         ["spec a step: no browser", "tap a step: no browser"])

    def test_what_ctest_did_not_run(self):
        self.assertEqual(self.ctest("code|off|dependent", 8), [
            "code: needs root", "dependent: Failed test dependencies: fails", "off: Disabled"])

    def test_only_a_skip_with_the_expected_name_and_reason_is_accepted(self):
        self.ctest("code", 0, expected="# A comment.\ncode: needs root\n")
        self.ctest("code", 1, expected="code: another reason\n")
        self.assertEqual(self.ctest("code|module", 1, expected="code: needs root\n")[-2:],
                         ["Error: expected does not expect these skips:", "module: a module"])

    def test_without_skips_the_status_is_that_of_ctest(self):
        self.assertEqual(self.ctest("passes", 0, expected=""), ["none"])
        self.assertEqual(self.ctest("fails", 8, expected=""), ["none"])

    def test_only_a_first_stage_that_passes_is_followed_by_the_rest(self):
        self.assertEqual(self.ctest("passes|code", 0, flags=["--first=good"]), ["code: needs root"])
        self.assertEqual(self.ctest("fails|code", 8, flags=["--first=bad"]), ["none"])

    def test_the_cpu_time_of_a_test_includes_its_orphans(self):
        self.ctest("burns", 0)
        self.assertGreaterEqual(float(re.search(r"([\d.]+) CPU-s .* burns", self.summary)[1]), 0.5)

    def test_the_run_says_when_the_suite_has_outgrown_its_budget(self):
        for budget_min, is_outgrown in (("2", False), ("1", True)):
            head = f"# A comment.\nbudget {budget_min}\n\n"
            (self.work / "times").write_text(f"{head}burns 0.1 1\nelsewhere 59.8 70\n")
            self.ctest("burns", 0, flags=["--times", "times", "renewed"])
            self.assertEqual(bool(re.search(r"outgrown.*\n +\+[\d.]+ CPU-s  burns", self.summary)),
                             is_outgrown, self.summary)
            self.assertRegex((self.work / "renewed").read_text(),
                             rf"^{head}burns (?!0\.[0-4])[\d.]+ \d+\nelsewhere 59.8 70\n$")


class DeadlineTest(unittest.TestCase):
    def run_test(self, script, patience):
        return subprocess.run([sys.executable, RUN_TEST, "sh", "-c", script], capture_output=True,
                              text=True, env={**os.environ, "HEARTH_PATIENCE": patience})

    def test_a_case_that_hangs_is_ended_although_it_prints(self):
        done = self.run_test("echo '[ RUN ] Unit.Hangs'; while sleep 0.1; do echo; done", "0.4")
        self.assertEqual(done.returncode, 1)
        self.assertIn("did not end in 2 s", done.stdout)

    def test_a_test_has_a_session_of_its_own(self):
        process, session = self.run_test("echo $$; ps -o sid= $$", str(PATIENCE)).stdout.split()[:2]
        self.assertEqual(session, process)

    def test_what_a_test_leaves_running_is_ended(self):
        done = self.run_test("sleep 1000 & echo $!; exit 77", str(PATIENCE))
        self.assertEqual(done.returncode, 77)
        self.assertFalse(pathlib.Path("/proc", done.stdout.split()[0]).exists())


if __name__ == "__main__":
    unittest.main()
