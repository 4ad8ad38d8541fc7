"""A sound server whose output is recorded, so that a test hears what a player puts out."""

import array
import contextlib
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from browsers import started
from machine import eventually

RATE_HZ = 48_000


class SoundCard(NamedTuple):
    server: str  # The value for PULSE_SERVER.
    tape: Path

    def sample_count(self) -> int:
        return self.tape.stat().st_size // 2

    def samples_from(self, start: int) -> "array.array[int]":
        with self.tape.open("rb") as tape:
            tape.seek(max(start, 0) * 2)
            data = tape.read()
        return array.array("h", data[:len(data) // 2 * 2])


@contextlib.contextmanager
def sound_card(folder: Path) -> Iterator[SoundCard]:
    def has_begun(path: Path) -> None:
        assert path.exists(), f"{path} is missing; see {folder / 'log'}"

    socket, tape = folder / "sound.sock", folder / "tape.raw"
    with started(None, folder, "pulseaudio", "-n", "--exit-idle-time=-1", "--use-pid-file=no",
                 "-L", f"module-null-sink rate={RATE_HZ} norewinds=1",
                 "-L", f"module-native-protocol-unix socket={socket}"):
        eventually(lambda: has_begun(socket))
        with started(None, folder, "parec", f"--server=unix:{socket}", "--device=null.monitor",
                     "--raw", "--format=s16le", f"--rate={RATE_HZ}", "--channels=1",
                     "--latency-msec=100", tape):
            eventually(lambda: has_begun(tape))
            yield SoundCard(f"unix:{socket}", tape)
