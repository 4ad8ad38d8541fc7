"""Runs drawn_host.cpp for some seeds. HEARTH_SEED is the first, and HEARTH_ROUNDS their number.

The host is that of the build of HEARTH_PROGRAM, so it has the sanitizers of that build.
"""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from household import TRACK
from suite import PATIENCE, sweep

HOST = Path(os.environ["HEARTH_PROGRAM"]).with_name("drawn-host")
FIRST = int(os.environ.get("HEARTH_SEED", "1"))
ROUNDS = int(os.environ.get("HEARTH_ROUNDS", sweep(12, 200)))


def run_host(folder, argument, invitation=""):
    """Returns the exit code and the output. A worker that the host has forked ends with it."""
    environment = {**os.environ, "HOME": str(folder), "XDG_RUNTIME_DIR": str(folder / "run"),
                   "XDG_STATE_HOME": str(folder / "state"), "DRAWN_INVITATION": invitation}
    with (tempfile.TemporaryFile("w+") as output,
          subprocess.Popen([HOST, argument], cwd=folder, env=environment, stdout=output,
                           stderr=output, start_new_session=True) as host):
        try:
            host.wait(PATIENCE * 2)  # The host itself waits PATIENCE for a child.
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(host.pid, signal.SIGKILL)
        output.seek(0)
        return host.returncode, output.read()


class DrawnHostTest(unittest.TestCase):
    def test_the_library_survives_any_host_and_keeps_what_it_acknowledged(self):
        mute = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        invitation = f"hearth://127.0.0.1:{mute.getsockname()[1]}/{'1' * 32}/{'2' * 32}"
        for seed in range(FIRST, FIRST + ROUNDS):
            with self.subTest(seed=seed), tempfile.TemporaryDirectory(prefix="hearth-") as work:
                for name in "ABC":
                    Path(work, name).mkdir()
                shutil.copy(TRACK, Path(work, "C"))
                self.assertEqual(run_host(Path(work), str(seed), invitation), (7, "ended"))
                self.assertEqual(run_host(Path(work), "check"), (0, ""))


if __name__ == "__main__":
    unittest.main()
