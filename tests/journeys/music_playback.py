"""Records what Chromium plays of albums that are one continuous tone, and measures the sound."""

import array
import contextlib
import itertools
import math
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import browsers
from machine import eventually
from sound_card import RATE_HZ, SoundCard, sound_card

TONE_HZ = 1000
AMPLITUDE = 0.5
# No length is a whole number of any codec's frames. Each leaves time to convert the next track.
TRACKS_S = (3.21, 3.33, 1.07)
TITLES = [f"Part {number}" for number in range(1, len(TRACKS_S) + 1)]
GAP_MAX_MS = 10
# The album "Control" has a silence of this length in its sound, at the first joint.
CONTROL_GAP_MS = 30
ALBUM_GAIN_DB = -6
TRACK_GAINS_DB = (-3, -12, -8)
# The home converts Vorbis, and cuts the disc image by its cue sheet. The app takes the other
# formats as they are.
FORMATS = {"Lossless": "flac", "Layer Three": "mp3", "Advanced": "m4a", "Opus": "opus",
           "Vorbis": "ogg", "Disc Image": "cue"}


def make_album(media: Path, title: str, extension: str) -> None:
    folder = media / "Tone Generator" / title
    folder.mkdir(parents=True)
    tone = f"{AMPLITUDE}*sin(2*PI*{TONE_HZ}*t)"
    if title == "Control":
        tone += f"*not(between(t,{TRACKS_S[0]},{TRACKS_S[0] + CONTROL_GAP_MS / 1000}))"
    command = ["ffmpeg", "-v", "error", "-f", "lavfi", "-i", f"aevalsrc='{tone}|{tone}':s=44100"]
    joints = itertools.pairwise(itertools.accumulate(TRACKS_S, initial=0.0))
    if extension == "cue":
        (folder / "Image.cue").write_text(
            f'PERFORMER "Tone Generator"\nTITLE "{title}"\nFILE "Image.flac" WAVE\n' + "".join(
                f'TRACK {index + 1:02} AUDIO\nTITLE "{TITLES[index]}"\n'
                f"INDEX 01 00:{int(start):02}:{int(start % 1 * 75):02}\n"
                for index, (start, _) in enumerate(joints)))
        subprocess.run([*command, "-t", f"{sum(TRACKS_S):.2f}", folder / "Image.flac"], check=True)
        return
    for index, (start, end) in enumerate(joints):
        tags = [f"title={TITLES[index]}", f"album={title}", "artist=Tone Generator",
                f"track={index + 1}"]
        if title == "Levelled":
            tags += [f"REPLAYGAIN_ALBUM_GAIN={ALBUM_GAIN_DB:.2f} dB",
                     f"REPLAYGAIN_TRACK_GAIN={TRACK_GAINS_DB[index]:.2f} dB"]
        command += ["-af", f"atrim={start:.2f}:{end:.2f},asetpts=N/SR/TB", "-b:a", "160k",
                    *(word for tag in tags for word in ("-metadata", tag)),
                    str(folder / f"{TITLES[index]}.{extension}")]
    subprocess.run(command, check=True, timeout=120)


def make_albums(media: Path) -> None:
    for title, extension in {**FORMATS, "Control": "flac", "Levelled": "flac"}.items():
        make_album(media, title, extension)


class Recording(NamedTuple):
    """The samples from the first sound to the last."""
    samples: "array.array[int]"

    def gap_ms(self) -> float:
        """The longest silence, or the time that was added or lost in all, if that is more."""
        loud = [at for at, sample in enumerate(self.samples) if abs(sample) > 1000]
        silence = max(later - earlier - 1 for earlier, later in itertools.pairwise(loud))
        return max(silence, abs(len(self.samples) - sum(TRACKS_S) * RATE_HZ)) * 1000 / RATE_HZ

    def levels_db(self) -> list[float]:
        """Of each track, shortly after its beginning, against the level in the file."""
        def level_db(start_s: float) -> float:
            part = self.samples[int((start_s + 0.5) * RATE_HZ):][:RATE_HZ // 4]
            power = sum(sample * sample for sample in part) / len(part)
            return 10 * math.log10(2 * power / (AMPLITUDE * 32768) ** 2)

        return [level_db(start) for start in itertools.accumulate(TRACKS_S[:-1], initial=0.0)]


class Listener(NamedTuple):
    do: Callable[..., Any]
    card: SoundCard

    def record(self, album: str) -> Recording:
        def until_silence() -> "array.array[int]":
            samples = self.card.samples_from(start)
            assert any(samples) and not any(samples[-RATE_HZ // 2:]), "the sound has not ended"
            return samples

        self.do("openAlbum", album)
        start = self.card.sample_count()
        titles = self.do("playToEnd")
        assert titles == TITLES, titles
        samples = eventually(until_silence)
        loud = [at for at, sample in enumerate(samples) if abs(sample) > 1000]
        return Recording(samples[loud[0]:loud[-1] + 1])


@contextlib.contextmanager
def listening(login_url: str, work: Path) -> Iterator[Listener]:
    """Chromium, signed in, with a sound card whose output is recorded."""
    work, steps = work / "listener", Path(__file__).with_name("music_steps.mjs")
    with sound_card(work) as card, browsers.chromium(None, work, steps, None, card.server) as do:
        do("logIn", login_url)
        yield Listener(do, card)


def longest_gap_ms(listener: Listener) -> float:
    """Over all formats. It first makes sure that the recording shows a gap of known length."""
    control = listener.record("Control").gap_ms()
    assert abs(control - CONTROL_GAP_MS) < 2, f"{CONTROL_GAP_MS} ms were recorded as {control}"
    return max(listener.record(album).gap_ms() for album in FORMATS)


def check(login_url: str, work: Path) -> str:
    def assert_levels(expected_db: tuple[float, ...]) -> None:
        recording = listener.record("Levelled")
        levels = recording.levels_db()
        assert all(abs(level - wanted) < 0.3
                   for level, wanted in zip(levels, expected_db, strict=True)), levels
        assert recording.gap_ms() < GAP_MAX_MS, recording.gap_ms()

    with listening(login_url, work) as listener:
        gap_ms = longest_gap_ms(listener)
        assert gap_ms < GAP_MAX_MS, f"a gap of {gap_ms:.1f} ms"
        assert_levels((ALBUM_GAIN_DB,) * len(TRACKS_S))
        listener.do("chooseLevelling", "By track")
        assert_levels(TRACK_GAINS_DB)
    return f"the longest gap is {gap_ms:.1f} ms"
