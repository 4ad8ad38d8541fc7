"""Third-party UPnP software, each run on a host of its own, and the sound that it puts out.

All sound is recorded as 16-bit mono. A `path` is a server's name followed by the titles that lead
to a track.
"""

import array
import contextlib
import itertools
import os
import subprocess
from pathlib import Path

from ffmpeg_tools import pitch_of
from machine import eventually, run
from suite import PATIENCE

RATE_HZ = 48000
WINDOW = RATE_HZ // 10
CLIENTS = Path(__file__).with_name("control_points")


def tones_in(recording):
    """The tones of a recording in order, as pairs of pitch and seconds. Transitions are skipped."""
    data = recording.read_bytes() if recording.exists() else b""
    samples = array.array("h", data[:len(data) // 2 * 2])
    pitches = [pitch_of(samples[at:at + WINDOW], RATE_HZ)
               for at in range(0, len(samples) - WINDOW + 1, WINDOW)]
    runs = [(pitch, len(list(windows))) for pitch, windows in itertools.groupby(pitches)]
    return [(pitch, count * WINDOW / RATE_HZ) for pitch, count in runs if pitch and count > 1]


def assert_heard(recording, expected):
    heard = tones_in(recording)
    assert [pitch for pitch, _ in heard] == [pitch for pitch, _ in expected], heard
    assert all(abs(one[1] - other[1]) < 0.35 for one, other in zip(heard, expected, strict=True)), (
        heard)


def isolated(enter, folder):
    """A command prefix that keeps the user's settings and proxies away from a program."""
    return [*enter, "env", "-i", f"HOME={folder}", "PATH=/usr/bin:/bin", "LANG=C.UTF-8"]


@contextlib.contextmanager
def running(command, log):
    with log.open("ab") as output, subprocess.Popen(command, stdin=subprocess.DEVNULL,
                                                    stdout=output, stderr=output) as process:
        try:
            yield
        finally:
            process.kill()


@contextlib.contextmanager
def gmediarender(enter, folder, name, *flags):
    """Runs a renderer that plays in real time, and yields the path of its recording."""
    recording, log = folder / f"{name}.pcm", folder / f"{name}.log"
    recording.touch()
    sink = (f"audioconvert ! audioresample ! audio/x-raw,format=S16LE,channels=1,rate={RATE_HZ} ! "
            f"filesink location={recording} append=true sync=true buffer-mode=unbuffered")

    def is_ready():
        assert "Ready for rendering" in log.read_text(errors="replace")

    with running([*isolated(enter, folder), "gmediarender", "--friendly-name", name, "--uuid", name,
                  "--logfile", "stdout", "--gstout-audiopipe", sink, *flags], log):
        eventually(is_ready)
        yield recording


def erase(recording):
    os.truncate(recording, 0)


def play_in_vlc(enter, folder, path):
    recording = folder / "vlc.pcm"
    run(*isolated(enter, folder), "python3", CLIENTS / "play_in_vlc.py", recording, *path,
        timeout=PATIENCE)
    return recording


def play_in_mpd(enter, folder, path):
    recording, config, control = folder / "mpd.pcm", folder / "mpd.conf", folder / "mpd.socket"
    config.write_text(f"""
        bind_to_address "{control}"
        zeroconf_enabled "no"
        database {{
          plugin "upnp"
        }}
        audio_output {{
          type "pipe"
          name "recording"
          command "cat >>{recording}"
          format "{RATE_HZ}:16:1"
        }}
        """)

    def mpc(*words):
        return run("mpc", "--host", control, *words, timeout=PATIENCE)

    def has_finished():
        assert "[playing]" not in mpc("status")

    with running([*isolated(enter, folder), "mpd", "--no-daemon", config], folder / "mpd.log"):
        eventually(lambda: mpc("ls", path[0]))
        mpc("add", "/".join(path))
        mpc("play")
        eventually(has_finished)
    return recording


def play_with_net_upnp(enter, folder, path, renderer):
    """Net::UPnP has no player of its own, so it tells a renderer to play the track."""
    run(*isolated(enter, folder), "perl", CLIENTS / "play_with_net_upnp.pl", renderer, *path,
        timeout=PATIENCE)
