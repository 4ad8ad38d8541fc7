"""Clocks that a test can put forward, so that it need not wait for a long timer of the product."""

import concurrent.futures
import pathlib
import struct
import subprocess
import time

from cluster import wait_for

SOURCE = pathlib.Path(__file__).parents[1] / "journeys/clock_shift.c"
# A step is far shorter than the silence after which a link gives up its peer.
STEP_MS, PAUSE_S = 200, 0.03


class Clocks:
    """The clocks of all processes that start with `environment`. It keeps files in `folder`.

    In a hurry they run about eight times as fast. That hastens the timers of actors and of threads
    that read a clock, but not those that the kernel keeps, such as the HTTP server's.
    """

    def __init__(self, folder):
        library, self.file = folder / "clock_shift.so", folder / "offsets"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, SOURCE], check=True)
        self.ahead_ms = 0
        self.file.write_bytes(struct.pack("3q", 0, 0, 0))
        self.environment = {"LD_PRELOAD": str(library), "CLOCK_SHIFT_FILE": str(self.file)}

    def now(self):
        return time.monotonic() + self.ahead_ms / 1000

    def step(self):
        self.ahead_ms += STEP_MS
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

    def hurry_until(self, what, condition, patience):
        """Like `wait_for`, with `patience` counted on these clocks. Its last third passes in real
        time, so that a busy machine can finish what the timers have begun."""
        begin = self.now()
        while self.now() < begin + patience * 2 / 3:
            if condition():
                return
            self.hurry(2)
        wait_for(what, condition, begin + patience - self.now(), 0.5)
