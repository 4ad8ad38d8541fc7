"""Decodes what a player got of a film of awkward_films.py, and says what is wrong with it."""

import bisect
import dataclasses
import functools
import hashlib
import itertools
import math
import re
import subprocess
import tempfile
from fractions import Fraction
from pathlib import Path

from library.films.awkward_films import BARS, FIRST_NUMBER, bars_of
from suite import PATIENCE

IN_STEP_S = 0.045
# For positions and lengths: a variable rate's longest frame, and the reordering of B-frames.
NEAR_S = 0.3
HEARD_RATE = 8000
READ_BARS = f"field=top,scale={BARS}:1:flags=area,format=gray,lut=y='255*gt(val,128)'"


@dataclasses.dataclass
class Decoded:
    """Times are the stream's own timestamps."""

    error: str = ""
    is_copy: bool = False
    frames: list = dataclasses.field(default_factory=list)  # Pairs of a time and a number.
    sound: list = dataclasses.field(default_factory=list)  # Pairs of a packet's start and length.
    beeps: list = dataclasses.field(default_factory=list)

    @property
    def start(self):
        return min(track[0][0] for track in (self.frames, self.sound) if track)

    @property
    def end(self):
        return max([time for time, _ in self.frames] + [sum(packet) for packet in self.sound])


@functools.cache
def numbers_by_hash():
    return {hashlib.md5(bytes(255 * bar for bar in bars_of(number, flashes))).hexdigest(): number
            for number in range(2 ** (BARS - 1)) for flashes in (False, True)}


def listed(path):
    """The time, size and hash of each packet in a file of FFmpeg's framemd5 format."""
    text = path.read_text()
    unit = float(Fraction(re.search(r"#tb 0: (.*)", text)[1])) if "#tb" in text else 0
    rows = [line.split(",") for line in text.splitlines() if line[0] != "#"]
    return [(int(row[2]) * unit, int(row[4]), row[5].strip()) for row in rows]


def read_sound(stem, decoded):
    decoded.sound = [(time, size / HEARD_RATE) for time, size, _ in listed(Path(f"{stem}.sound"))]
    samples = Path(f"{stem}.samples").read_bytes()
    firsts = list(itertools.accumulate((round(length * HEARD_RATE) for _, length in decoded.sound),
                                       initial=0))
    # A downmix changes the level. Silence is 128, and a beep's peaks are 1 ms apart.
    loud = re.escape(bytes([128 + max(6, (max(samples, default=0) - 128) // 2)]))
    for beep in re.finditer(b"[%b-\xff](?:.{0,400}[%b-\xff])*" % (loud, loud), samples, re.DOTALL):
        packet = bisect.bisect(firsts, beep.start()) - 1
        decoded.beeps.append(decoded.sound[packet][0] +
                             (beep.start() - firsts[packet]) / HEARD_RATE)


def decode_tracks(streams, tracks, keeps_timestamps):
    """One process decodes them all, because starting FFmpeg costs more than decoding."""
    with tempfile.TemporaryDirectory(prefix="hearth-") as work:
        inputs, outputs = "", ""
        for index, data in enumerate(streams):
            Path(work, str(index)).write_bytes(data)
            inputs += f" -threads 1 -analyzeduration 60M -i {index}"
            if "picture" in tracks:
                outputs += (f" -map {index}:v:0 -fps_mode passthrough -enc_time_base 1/90000 -vf"
                            f" {READ_BARS} -threads 1 -f framemd5 {index}.frames")
            if "sound" in tracks:
                outputs += (f" -map {index}:a:0 -ac 1 -ar {HEARD_RATE} -c:a pcm_u8 -f tee"
                            f" [f=framemd5]{index}.sound|[f=u8]{index}.samples")
        command = f"ffmpeg -nostdin -hide_banner -nostats -filter_threads 1{inputs}{outputs}"
        ended = subprocess.run(command.split() + ["-copyts"] * keeps_timestamps, cwd=work,
                               capture_output=True, text=True, errors="replace", timeout=PATIENCE,
                               check=False)
        if ended.returncode != 0:
            return [Decoded(" ".join(ended.stderr.splitlines()[-2:]))]
        found = [Decoded(is_copy="Video: h264 (High)" not in described) for described in
                 ended.stderr.partition("Stream mapping:")[0].split("Input #")[1:]]
        for index, decoded in enumerate(found):
            if "picture" in tracks:
                decoded.frames = [(time, numbers_by_hash()[digest])
                                  for time, _, digest in listed(Path(work, f"{index}.frames"))]
            if "sound" in tracks:
                read_sound(Path(work, str(index)), decoded)
        return found


def decode_all(film, streams, keeps_timestamps=True):
    """FFmpeg fails on an empty track. Whether it may be empty is for the checks to say."""
    found = decode_tracks(streams, ["picture"] + ["sound"] * bool(film.sound), keeps_timestamps)
    if found[0].error and len(streams) > 1:
        return [decode_all(film, [data], keeps_timestamps)[0] for data in streams]
    for track in ("picture", "sound"):
        if found[0].error and film.sound:
            found = decode_tracks(streams, [track], keeps_timestamps)
    return found


def without_copied_keys(frames):
    """A segment that ends in an open GOP shows the next key frame 0.5 ms before its time."""
    return [frame for frame, after in itertools.zip_longest(frames, frames[1:])
            if not (after and after[1] == frame[1] and 0.0004 < after[0] - frame[0] < 0.0006)]


def spans(times):
    return f"{len(times)} from {min(times):.2f} s to {max(times):.2f} s"


class Viewing:
    """What was decoded, compared with the part of the film from `start` to `end`.

    Each method whose name ends in `_faults` yields sentences.
    """

    def __init__(self, film, decoded, start=0, end=None):
        self.film, self.decoded = film, decoded
        self.start, self.end = start, film.length if end is None else end
        self.is_woven = bool(film.fields) and decoded.is_copy
        # A conversion may show black while the film has no picture yet.
        self.frames = [(time, number - number % 2 if self.is_woven else number)
                       for time, number in without_copied_keys(decoded.frames)
                       if number >= FIRST_NUMBER or decoded.is_copy]
        # A frame that stays is first shown at its own time, unless it was there from the start.
        shown = {}
        for time, number in self.frames:
            if number in film.times:
                shown.setdefault(number, time)
        if shown and not decoded.is_copy and film.times[min(shown)] < start + NEAR_S + self.delay:
            shown = {number: time for number, time in sorted(shown.items())[1:]
                     if film.times[number] >= start}
        self.offsets = {film.times[number]: time - film.times[number]
                        for number, time in sorted(shown.items())}

    @property
    def delay(self):
        """A conversion may also show the first frame before its time."""
        return self.film.times[FIRST_NUMBER] if self.start < self.film.times[FIRST_NUMBER] else 0

    def is_due(self, time):
        """Whether it lies in the part, and not so near a cut that it may be on the other side."""
        return (time >= (self.start + NEAR_S if self.start else 0) and
                time < self.end - (NEAR_S if self.end < self.film.length else 0))

    def offset_at(self, time):
        """What the stream adds to the time of the frame that is nearest, without a jump between."""
        def distance(other):
            crossed = sum((time < at) != (other < at - 0.001) for at, _ in self.film.jumps)
            return crossed, abs(other - time)
        return self.offsets[min(self.offsets, key=distance)]

    def faults(self):
        if self.decoded.error:
            return [f"it does not decode: {self.decoded.error}"]
        return [*self.picture_faults(), *self.step_faults()]

    def picture_faults(self):
        numbers = [number for _, number in self.frames]
        if strange := [number for number in numbers if number not in self.film.times]:
            yield f"frames show numbers that the film lacks: {strange[:5]}"
        for one, other in itertools.pairwise(numbers):
            if other < one or (other == one and self.decoded.is_copy):
                yield f"frame {other} follows frame {one}, at {self.film.times.get(one, 0):.2f} s"
                break
        due = [number for number, time in self.film.times.items()
               if self.is_due(time) and not (self.is_woven and number % 2)]
        missing = sorted(set(due) - set(numbers))
        # A conversion may drop single frames, but not every other field.
        is_thin = len(missing) > 2 + len(due) / 10 and self.film.rate != "variable"
        has_hole = any(last - first == 3 for first, last in zip(missing, missing[3:], strict=False))
        if missing and (self.decoded.is_copy or is_thin or has_hole):
            yield f"frames are missing: {spans([self.film.times[each] for each in missing])}"

    def step_faults(self):
        if not self.offsets:
            return
        heard, wrong = list(self.decoded.beeps), []
        for beep in self.film.beeps:
            expected = beep + self.offset_at(beep)
            nearest = min([math.inf, *self.decoded.beeps], key=lambda time: abs(time - expected))
            if abs(nearest - expected) <= IN_STEP_S and nearest in heard:
                heard.remove(nearest)
            elif self.is_due(beep):
                wrong.append((beep, nearest - expected))
        if wrong:
            yield (f"beeps are missing or out of step: {spans([beep for beep, _ in wrong])}, and "
                   f"the nearest to the first is {wrong[0][1] * 1000:+.0f} ms from its flash")
        # A stream may begin in the middle of a beep.
        elif extra := [time for time in heard if time > self.decoded.sound[0][0] + NEAR_S]:
            yield f"beeps have no flash: {spans(extra)} in the stream's time"

    def position_faults(self, zero):
        """`zero` is the timestamp that a player shows as 0:00."""
        if off := [time for time, offset in self.offsets.items() if abs(offset - zero) > NEAR_S]:
            yield (f"frames are not at their position: {spans(off)}, the first by "
                   f"{self.offsets[off[0]] - zero:+.2f} s")

    def end_faults(self, zero):
        if abs(self.decoded.end - zero - self.end) > NEAR_S:
            yield f"it ends at {self.decoded.end - zero:.2f} s, not at {self.end:.2f} s"

    def stall_faults(self, zero, cuts):
        """A browser waits where a segment lacks a track, and plays sound without its holes."""
        times = [time - zero for time, _ in self.decoded.frames]
        for start, end in itertools.pairwise(cuts):
            if not any(start - NEAR_S <= time < end for time in times):
                yield f"the segment from {start:.2f} s to {end:.2f} s has no picture"
                break
        if not self.film.sound:
            return
        sound = self.decoded.sound or [(zero - 1, 0)]
        if sound[0][0] - zero > cuts[0] + NEAR_S or sum(sound[-1]) - zero < cuts[-1] - NEAR_S:
            yield (f"the sound covers only {sound[0][0] - zero:.2f} s to "
                   f"{sum(sound[-1]) - zero:.2f} s of {cuts[0]:.2f} s to {cuts[-1]:.2f} s")
        played = itertools.accumulate((length for _, length in sound), initial=sound[0][0])
        for (time, _), counted in zip(sound, played, strict=False):
            if abs(time - counted) > IN_STEP_S:
                yield f"the sound has a hole of {time - counted:+.3f} s by {time - zero:.2f} s"
                break


def length_faults(film, stated):
    if abs(stated - film.length) > NEAR_S:
        yield f"its stated length is {stated:.2f} s, not {film.length} s"


def stream_faults(film, decoded, stated_start=0, wanted_start=0):
    """For a file, or a stream that says that it begins at `stated_start`."""
    viewing = Viewing(film, decoded, wanted_start)
    faults = viewing.faults()
    if not viewing.offsets:
        return faults
    zero = decoded.start - stated_start
    # Where neither track has anything, a stream begins with what comes next.
    tracks = (film.no_picture, film.no_sound if film.sound else [(0, film.length)])
    resumes = min(max([stated_start] + [end for start, end in absences
                                        if start - NEAR_S <= stated_start < end])
                  for absences in tracks)
    zero = min(max(viewing.offset_at(stated_start), decoded.start - resumes), zero)
    return [*faults, *viewing.position_faults(zero), *viewing.end_faults(zero)]


def segment_faults(film, decoded, cuts, zero):
    """For consecutive HLS segments, which the playlist places between the times `cuts`."""
    is_last = cuts[-1] > film.length - NEAR_S
    viewing = Viewing(film, decoded, cuts[0], None if is_last else cuts[-1])
    if decoded.error or not (decoded.frames or decoded.sound):
        return viewing.faults() or ["it is empty"]
    return [*viewing.faults(), *viewing.position_faults(zero), *viewing.stall_faults(zero, cuts),
            *(viewing.end_faults(zero) if is_last else [])]
