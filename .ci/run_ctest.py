"""Runs ctest, then lists the slowest tests, and every skipped test with its reason.

ctest knows only of the tests that it skips as a whole. The skips inside a test are read from the
output of GoogleTest, of `unittest -v` and of node's test runner.
"""

import argparse
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

from cpu_budget import Times, judge

# A test's name inside its program, which may be empty, and the reason.
Skip = tuple[str, str]

COLOUR = re.compile(r"\[NON-XML-CHAR-0x1B\]\[[\d;]*m")
# The frameworks' own totals. They reveal the skips whose lines were not recognized.
TOTALS = re.compile(
    r"^\[  SKIPPED \] (\d+) tests?\b|YOU HAVE (\d+) DISABLED TEST"
    r"|^(?:OK|FAILED) \(.*?skipped=(\d+)|^[#ℹ] (?:skipped|todo) (\d+)$", re.MULTILINE)
CPU_TIME = re.compile(r"\nCPU time: ([\d.]+) s\s*\Z")  # The last line of run_test.py.
SLOWEST_COUNT = 20


def googletest_skips(output: str) -> Iterator[Skip]:
    """With --gtest_brief no name is printed, so the source line stands in for it."""
    name = ""
    for found in re.finditer(r"^\[ (RUN|DISABLED) +\] (\S+)"
                             r"|(?<![^/\s])([^/\s]+:\d+): Skipped\n(?=(.*))", output, re.MULTILINE):
        if found[1] == "RUN":
            name = found[2]
        elif found[1]:
            yield found[2], "disabled"
        else:
            yield name or found[3], found[4]


def unittest_skips(output: str) -> Iterator[Skip]:
    """A docstring or a test's own output may stand between its name and its result."""
    name = ""
    for found in re.finditer(r"^ *\w+ \((__main__|\w+\.[\w.]+)\)"
                             r"|(?:^|\.\.\. )skipped (['\"])(.*)\2$", output, re.MULTILINE):
        if found[1]:
            name = found[1].removeprefix("__main__").lstrip(".")
        else:
            yield name, found[3]


def node_skips(output: str) -> Iterator[Skip]:
    """Which of the reporters `tap` and `spec` is the default depends on node's version."""
    yield from re.findall(r"^ *(?:not )?ok \d+ - (.*) # (?:SKIP|TODO) ?(.*)", output, re.MULTILINE)
    yield from re.findall(r"^ *﹣ (.*) \([\d.]+ms\) # (.*)", output, re.MULTILINE)


def skips_of(test: ElementTree.Element) -> list[Skip]:
    output = CPU_TIME.sub("", COLOUR.sub("", test.findtext("system-out", "")))
    skips = [*googletest_skips(output), *unittest_skips(output), *node_skips(output)]
    total = sum(int("".join(groups)) for groups in TOTALS.findall(output))
    if total > len(skips):
        skips.append(("", f"{total - len(skips)} skipped or disabled without a name"))
    if not skips and test.get("status") in ("notrun", "disabled"):
        # After exit code 77 the last line is the test's own, otherwise it is ctest's.
        skips.append(("", output.strip().rpartition("\n")[2]))
    return skips


def skipped_lines(tests: list[ElementTree.Element]) -> Iterator[str]:
    for test in tests:
        outer = test.attrib["name"]
        for inner, reason in skips_of(test):
            name = outer if inner in ("", outer) else f"{outer} {inner}"
            yield f"{name}: {reason or 'no reason given'}"


def times_of(tests: list[ElementTree.Element]) -> dict[str, Times]:
    return {test.attrib["name"]: Times(float(found[1]), float(test.attrib["time"]))
            for test in tests if (found := CPU_TIME.search(test.findtext("system-out", "")))}


def print_slowest(measured: dict[str, Times]) -> None:
    rows = [(*times, name) for name, times in measured.items()]
    print(f"\nThe tests used {sum(row[0] for row in rows) / 60:.1f} CPU-minutes. The slowest:")
    for cpu_s, elapsed_s, name in sorted(rows, reverse=True)[:SLOWEST_COUNT]:
        print(f"  {cpu_s:6.1f} CPU-s  {elapsed_s:6.1f} s  {name}")


def run(ctest: list[str], tests: list[ElementTree.Element]) -> int:
    """Returns the exit code, and adds the records of what ran to `tests`."""
    with tempfile.TemporaryDirectory() as folder:
        junit = Path(folder, "junit.xml")
        # A size of 0 keeps ctest from truncating the recorded output.
        status = subprocess.call([*ctest, "--output-junit", junit, "--test-output-size-passed", "0",
                                  "--test-output-size-failed", "0"])
        if status == 0 or junit.exists():
            tests += ElementTree.parse(junit).iter("testcase")
    return status


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--expected", type=Path, help="fail on any skip that this file lacks")
    parser.add_argument("--first", help="run this label first, and the rest only if it passes")
    parser.add_argument("--times", type=Path, nargs=2, metavar=("RECORD", "RENEWED"),
                        help="compare the CPU times with a record, and write a renewed copy")
    parser.add_argument("ctest", nargs=argparse.REMAINDER, help="the ctest command")
    options = parser.parse_args()
    expected = options.expected.read_text().splitlines() if options.expected else None
    tests: list[ElementTree.Element] = []
    if options.first:
        label = f"^{options.first}$"
        status = (run([*options.ctest, "--stop-on-failure", "-L", label], tests)
                  or run([*options.ctest, "-LE", label], tests))
    else:
        status = run(options.ctest, tests)
    print_slowest(times_of(tests))
    if options.times:
        judge(options.times[0], times_of(tests), options.times[1])
    skipped = sorted(skipped_lines(tests))
    print("\nSkipped tests:", *skipped or ["none"], sep="\n  ")
    unexpected = [line for line in skipped if expected is not None and line not in expected]
    if unexpected:
        print(f"\nError: {options.expected} does not expect these skips:", *unexpected, sep="\n  ")
    return status or int(bool(unexpected))


if __name__ == "__main__":
    sys.exit(main())
