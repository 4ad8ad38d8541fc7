"""Runs one test program for ctest: ends it if a case hangs, and prints the CPU time that it used.

    run_test.py COMMAND...

The time includes every process that the test started, also those that outlived their parent.
"""

import contextlib
import ctypes
import os
import re
import resource
import signal
import sys
import tempfile
import time

# A case may wait for several things, and one wait that fails says more than this deadline.
CASE_LIMIT_S = 5 * float(os.environ.get("HEARTH_PATIENCE", "120"))
PR_SET_CHILD_SUBREAPER = 36
# What GoogleTest, `unittest -v`, node's test runner and a journey's `step` print between two cases.
NEXT_CASE = re.compile(rb"\[ RUN |\.\.\. |^ *(not )?ok \d|^ *(\xe2\x9c\x94|\xe2\x9c\x96)", re.M)
SILENT_PASS = re.compile(rb"^\[ RUN +\] .*\n\[ +OK \] .*\n", re.M)


def children() -> list[int]:
    found = []
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{name}/stat", "rb") as stat:
            if int(stat.read().rpartition(b")")[2].split()[1]) == os.getpid():
                found.append(int(name))
    return found


def end_leftovers() -> None:
    """The children of a killed process become ours, so this takes a round for each generation."""
    while leftovers := children():
        for pid in leftovers:
            os.kill(pid, signal.SIGKILL)
        os.wait()


def supervise(test: int, output: int) -> int | None:
    """Returns the test's exit code, or None once a case has taken too long."""
    read_bytes, deadline = 0, time.monotonic() + CASE_LIMIT_S
    while time.monotonic() < deadline:
        pid, status = os.waitpid(-1, os.WNOHANG)
        if pid == test:
            return os.waitstatus_to_exitcode(status)
        if pid == 0:
            signal.sigtimedwait([signal.SIGCHLD], 1)
        news = os.pread(output, os.fstat(output).st_size - read_bytes, read_bytes)
        read_bytes += len(news)
        if NEXT_CASE.search(news):
            deadline = time.monotonic() + CASE_LIMIT_S
    return None


def main(command: list[str]) -> int:
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGCHLD])
    os.environ.setdefault("HEARTH_INVARIANTS", "abort")  # For the programs that a test starts.
    output = os.memfd_create("output")
    # Several processes write, and only appending keeps them from overwriting each other.
    appending = (os.POSIX_SPAWN_OPEN, 1, f"/proc/self/fd/{output}", os.O_WRONLY | os.O_APPEND, 0)
    # Linux shares the processors evenly among sessions (its autogroups). The product lowers the
    # priority of FFmpeg and the prober, which would otherwise starve beside another test's browser.
    test = os.posix_spawnp(command[0], command, os.environ, setsid=True, setsigmask=[],
                           setsigdef=[signal.SIGPIPE, signal.SIGXFSZ],  # Python ignores these.
                           file_actions=[appending, (os.POSIX_SPAWN_DUP2, 1, 2)])
    try:
        code = supervise(test, output)
    finally:
        end_leftovers()
    with open(output, "rb") as printed:
        sys.stdout.buffer.write(SILENT_PASS.sub(b"", printed.read()))
    if code is None:
        print(f"\nError: the last case above did not end in {CASE_LIMIT_S:.0f} s. If it was slow "
              "and did not hang, raise HEARTH_PATIENCE, which is a fifth of that.")
    elif code < 0:
        print(f"\nError: the test ended by signal {-code}.")
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(f"\nCPU time: {used.ru_utime + used.ru_stime:.2f} s")
    return 1 if code is None or code < 0 else code


if __name__ == "__main__":
    # A home keeps a record in the user's state folder, which tests must neither share nor litter.
    with tempfile.TemporaryDirectory(prefix="hearth-state-") as os.environ["XDG_STATE_HOME"]:
        sys.exit(main(sys.argv[1:]))
