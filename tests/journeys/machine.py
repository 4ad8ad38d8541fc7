"""One computer of a journey: a user, their commands, one long-running process and its clocks."""

import contextlib
import json
import re
import signal
import struct
import subprocess
import time
from pathlib import Path

from clocks import clock_shift_library
from cluster import work_pending
from suite import PATIENCE, POLL_S
from terminal_log import TerminalProcess

SOURCE = Path(__file__).resolve().parents[2]
# Root keeps its data in /var/lib/hearth, which the machines of a journey would share.
AS_USER = ["unshare", "--map-user=1000", "--map-group=1000"]


def run(*command, code=0, **options):
    """The standard output of a command that must end with `code`."""
    ended = subprocess.run([*map(str, command)], stdin=subprocess.DEVNULL, capture_output=True,
                           text=True, check=False, **options)
    assert ended.returncode == code, (
        f"{ended.args}: exit code {ended.returncode}\n{ended.stdout[-3000:]}{ended.stderr[-3000:]}")
    return ended.stdout


def eventually(check):
    """Repeats `check` until its assertions hold, and returns its result."""
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        with contextlib.suppress(AssertionError):
            return check()
        time.sleep(POLL_S)
    return check()


@contextlib.contextmanager
def step(title):
    print(f"{title} ... ", end="", flush=True)
    began = time.monotonic()
    yield
    print(f"ok ({time.monotonic() - began:.1f} s)", flush=True)


class Machine:
    """`home` is the user's folder inside `root`, and `enter` the command that leads there."""

    def __init__(self, home, root=Path("/"), enter=(), path="/usr/bin:/bin"):
        self.folder = root / home.relative_to("/")
        self.folder.mkdir(exist_ok=True)
        self.log = self.folder / "log"
        self.process = None
        self.offsets_ms = [0, 0, 0]
        (self.folder / "clocks").write_bytes(struct.pack("3q", *self.offsets_ms))
        (self.folder / "clock_shift.so").write_bytes(clock_shift_library())
        self.as_user = [*enter, "env", "-i", "-C", home, f"HOME={home}", f"PATH={path}",
                        f"XDG_RUNTIME_DIR={home}/run"]
        self.shifting = [f"LD_PRELOAD={home}/clock_shift.so", f"CLOCK_SHIFT_FILE={home}/clocks"]

    def command(self, *arguments):
        shifting = self.shifting if any(self.offsets_ms) else []
        return [*self.as_user, *shifting, "hearth", *arguments]

    def hearth(self, *arguments, code=0):
        return run(*self.command(*arguments), code=code, timeout=PATIENCE)

    def json(self, *arguments, code=0):
        return json.loads(self.hearth(*arguments, "--json", code=code))

    def start(self, *arguments, until="node.ready"):
        """Starts the long-running process, and returns the match of `until` in its output."""
        offset = self.log.stat().st_size if self.log.exists() else 0
        # In our process group it would get SIGHUP if the shell ended while it is suspended.
        self.process = TerminalProcess(self.command(*arguments), self.log, start_new_session=True)

        def printed():
            text = self.log.read_bytes()[offset:].decode(errors="replace")
            if self.process.poll() is not None:
                raise RuntimeError(f"hearth {arguments[0]} has ended: {text}")
            found = re.search(until, text)
            assert found, f"hearth {arguments[0]} did not print {until}"
            return found

        return eventually(printed)

    def work_pending(self):
        """The gauge for `cluster.settle`. The caller must be in the network of this home."""
        return work_pending((self.folder / ".local/share/hearth/home/admin").read_text())

    def stop(self):
        self.process.terminate()
        code = self.process.wait(timeout=PATIENCE)
        assert code == 0, f"{self.folder.name} ended with {code}"

    def close(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def shift_clocks(self, wall=0, monotonic=0, boottime=0):
        """Adds seconds to the clocks. The first shift must come while no process runs."""
        assert any(self.offsets_ms) or not self.process or self.process.poll() is not None
        for index, seconds in enumerate((wall, monotonic, boottime)):
            self.offsets_ms[index] += round(seconds * 1000)
        with (self.folder / "clocks").open("r+b") as clocks:
            clocks.write(struct.pack("3q", *self.offsets_ms))

    @contextlib.contextmanager
    def suspended(self):
        """Stops the process. As in a real suspend, CLOCK_MONOTONIC does not count the time."""
        def has_stopped():
            for status in Path(f"/proc/{self.process.pid}/task").glob("*/status"):
                assert "(stopped)" in status.read_text()

        self.process.send_signal(signal.SIGSTOP)
        eventually(has_stopped)
        began = time.monotonic()
        yield
        assert self.process.poll() is None, f"it ended with {self.process.returncode} while stopped"
        self.shift_clocks(monotonic=began - time.monotonic())
        self.process.send_signal(signal.SIGCONT)
