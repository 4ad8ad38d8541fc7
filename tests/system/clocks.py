"""Clocks that a test can put forward, so that it need not wait for a long timer of the product."""

import concurrent.futures
import functools
import pathlib
import struct
import subprocess
import tempfile
import time

from cluster import wait_for

SOURCE = pathlib.Path(__file__).parents[1] / "journeys/clock_shift.c"
# A step is far shorter than the silence after which a link gives up its peer.
STEP_MS, PAUSE_S = 200, 0.03


@functools.cache
def clock_shift_library():
    with tempfile.TemporaryDirectory() as folder:
        library = pathlib.Path(folder, "clock_shift.so")
        subprocess.run(["cc", "-shared", "-fPIC", "-Wall", "-Werror", "-o", library, SOURCE],
                       check=True)
        return library.read_bytes()


class Clocks:
    """The clocks of all processes that start with `environment`. It keeps files in `folder`.

    In a hurry they run about eight times as fast. That hastens the timers of actors and of threads
    that read a clock, but not those that the kernel keeps, such as the HTTP server's.
    """

    def __init__(self, folder):
        library, self.file = folder / "clock_shift.so", folder / "offsets"
        library.write_bytes(clock_shift_library())
        self.ahead_ms = 0
        self.file.write_bytes(struct.pack("3q", 0, 0, 0))
        self.environment = {"LD_PRELOAD": str(library), "CLOCK_SHIFT_FILE": str(self.file)}

    def now(self):
        return time.monotonic() + self.ahead_ms / 1000

    def step(self, ms=STEP_MS):
        self.ahead_ms += ms
        with self.file.open("r+b") as offsets:
            offsets.write(struct.pack("3q", *[self.ahead_ms] * 3))
        time.sleep(PAUSE_S)

    def hurry(self, seconds):
        end = self.now() + seconds
        while self.now() < end:
            self.step()

    def hurry_through(self, work):
        """Hurries while another thread calls `work`, and returns its result."""
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            outcome = pool.submit(work)
            while not outcome.done():
                self.step()
            return outcome.result()

    def hurry_until(self, what, condition, seconds):
        """Like `wait_for`, for what a timer begins within `seconds`. Once the clocks have advanced
        so far they run at their usual pace, so that a busy machine can finish it."""
        end = self.now() + seconds
        while self.now() < end:
            if condition():
                return
            self.hurry(2)
        wait_for(what, condition, pause=0.5)
