"""Makes short films with the faults of real rips and recordings, whose right answer is known.

Every frame shows its number as eleven bars, and a twelfth bar flashes while the sound beeps.
`python3 awkward_films.py FOLDER NAME...` writes the films of seeds or of `CASES` into a folder.
"""

import array
import bisect
import dataclasses
import functools
import hashlib
import math
import random
import struct
import sys
import tempfile
from fractions import Fraction
from pathlib import Path

from ffmpeg_tools import make_once
from library.films.film_padding import PADDED

BARS, WIDTH, HEIGHT = 12, 96, 64
FIRST_NUMBER = 2  # A black picture reads as 0, and the first field of a frame is even.
BEEP_S = 0.08
VARIABLE_GRID = 120  # The frames of a variable rate lie on ticks of 1/120 s.

# The profile tells a copy from a conversion, which is High.
PICTURES = {
    "h264": "libx264 -preset superfast -profile:v main -x264-params "
            "keyint={gop}:scenecut=0:b-adapt=0:bframes={b}:open-gop={open}",
    "hevc": "libx265 -preset ultrafast -x265-params log-level=none:pools=none:frame-threads=1:"
            "keyint={gop}:min-keyint={gop}:scenecut=0:bframes={b}:rc-lookahead=6:open-gop={open}",
    "mpeg2": "mpeg2video -q:v 4 -g {gop} -bf {b} -sc_threshold 1000000000",
    "mpeg4": "mpeg4 -q:v 4 -g {gop} -bf {b} -sc_threshold 1000000000",
    "vp9": "libvpx-vp9 -deadline realtime -cpu-used 8 -crf 30 -b:v 0 -g {gop}",
}
SOUNDS = {"aac": "aac -aac_coder fast", "ac3": "ac3", "eac3": "eac3", "mp2": "mp2",
          "mp3": "libmp3lame -compression_level 9", "opus": "libopus -compression_level 0",
          "flac": "flac", "dts": "dca -strict -2", "pcm": "pcm_s16le"}
# How often each container is drawn, and its picture and sound codecs.
CONTAINERS = {
    "mkv": (7, "h264 h264 h264 hevc mpeg2 vp9", "aac aac ac3 ac3 eac3 dts flac opus mp3"),
    "mp4": (4, "h264 h264 hevc", "aac aac ac3 eac3"),
    "mov": (1, "h264 hevc", "aac pcm"),
    "ts": (4, "h264 h264 hevc mpeg2", "aac ac3 eac3 mp2"),
    "mts": (1, "h264", "ac3"),
    "mpg": (1, "mpeg2", "mp2 ac3"),
    "webm": (1, "vp9", "opus"),
    "avi": (1, "mpeg4", "mp2 ac3 pcm"),
    "flv": (1, "h264", "aac"),
}


@dataclasses.dataclass(frozen=True)
class Film:
    """Times are in seconds from the start of the earlier track, as a viewer counts them."""

    name: str
    container: str = "mkv"
    picture: str = "h264"
    sound: str = "ac3"  # Empty: the film is silent.
    length: float = 20
    rate: str = "25"  # Of the fields, if there are any. It may be "variable".
    fields: str = ""  # "tff" or "bff".
    gop: int = 50
    b_frames: int = 2
    open_gop: bool = False
    sample_rate: int = 48000
    channels: int = 2
    first_timestamp: float = 0  # In MP4, a negative one makes an edit list that hides frames.
    no_picture: tuple = ()  # Pairs of times between which the track has nothing.
    no_sound: tuple = ()
    jumps: tuple = ()  # Pairs of a time, and the timestamp with which the file goes on there.
    is_large: bool = False  # A scan only samples it.

    def __str__(self):
        return " ".join(f"{field.name}={getattr(self, field.name)}"
                        for field in dataclasses.fields(self)
                        if getattr(self, field.name) not in ((), "", False))

    @property
    def file_name(self):
        return f"{self.name}.{self.container}"

    @property
    def hidden(self):
        """How much is stored before the film's start."""
        return max(0, -self.first_timestamp)

    @functools.cached_property
    def tick(self):
        return 1 / Fraction(VARIABLE_GRID if self.rate == "variable" else self.rate)

    @functools.cached_property
    def ticks(self):
        """When each stored frame or field is shown, from the first stored one."""
        chance, kept, tick = random.Random(self.name), [], 0
        count, step = 2 if self.fields else 1, 4
        while (time := float(tick * self.tick) - self.hidden) < self.length - 0.001:
            if not any(start <= time < end for start, end in self.no_picture):
                kept += range(tick, tick + count)
            if self.rate == "variable" and chance.random() < 0.05:
                step = chance.choice([3, 4, 5, 8, 12])
            tick += step + chance.choice([0, 0, 1]) if self.rate == "variable" else count
        return kept

    @functools.cached_property
    def times(self):
        """The time of each number."""
        return {number: float(tick * self.tick) - self.hidden
                for number, tick in enumerate(self.ticks, FIRST_NUMBER)}

    @functools.cached_property
    def beeps(self):
        """They are uneven, so that no shift of the sound makes them fit again."""
        chance, beeps, time = random.Random(self.name), [], 0.3
        edges = [*self.no_sound, *((at, at) for at, _ in self.jumps)]
        while self.sound and time < self.length - 0.3:
            if not any(start - 0.25 < time < end + 0.2 for start, end in edges):
                beeps.append(time)
            time += chance.uniform(0.6, 1.2)
        return beeps

    @property
    def awkwardness(self):
        return (len(self.no_picture) + len(self.no_sound) + 2 * len(self.jumps) + self.open_gop +
                bool(self.fields) + (self.rate == "variable") + (self.first_timestamp != 0))

    def write(self, folder):
        folder.mkdir(parents=True, exist_ok=True)
        starts = [(-self.hidden, self.first_timestamp), *self.jumps]
        ends = [at for at, _ in self.jumps] + [self.length]
        with tempfile.TemporaryDirectory(prefix="hearth-") as work:
            pieces = [encode(self, start, end, timestamp, Path(work))
                      for (start, timestamp), end in zip(starts, ends, strict=True)]
        data = b"".join(pieces)
        if self.is_large:
            data = PADDED[self.container](data)
        (folder / self.file_name).write_bytes(data)
        return folder / self.file_name


def bars_of(number, flashes):
    """In Gray code only one bar changes at a time, which a deinterlacer does not blur."""
    code = number ^ number >> 1
    return [bool(code >> bit & 1) for bit in range(BARS - 1)] + [flashes]


def raw_picture(film, start, end):
    """Grey frames in IVF, which gives each a timestamp."""
    def row(number):
        time = film.times[number]
        before = bisect.bisect(film.beeps, time)
        bars = bars_of(number, before > 0 and time < film.beeps[before - 1] + BEEP_S)
        return b"".join((b"\xff" if bar else b"\0") * (WIDTH // BARS) for bar in bars)

    step = 2 if film.fields else 1
    tick = film.tick * step
    parts = [struct.pack("<4sHH4sHHIIQ", b"DKIF", 0, 32, b"Y800", WIDTH, HEIGHT, tick.denominator,
                         tick.numerator, 0)]
    for number in list(film.times)[::step]:
        if start - 0.001 <= film.times[number] < end - 0.001:
            rows = [row(number), row(number + step - 1)]
            parts += [struct.pack("<IQ", WIDTH * HEIGHT, film.ticks[number - FIRST_NUMBER] // step),
                      b"".join(rows[::-1] if film.fields == "bff" else rows) * (HEIGHT // 2)]
    return b"".join(parts)


def raw_sound(film):
    rate = film.sample_rate
    beep = array.array("h", (int(24000 * math.sin(2 * math.pi * 1000 * at / rate))
                             for at in range(int(BEEP_S * rate))))
    samples = array.array("h", bytes(2 * int((film.hidden + film.length) * rate)))
    for time in film.beeps:
        at = round((film.hidden + time) * rate)
        samples[at:at + len(beep)] = beep
    return samples.tobytes()


def encode(film, start, end, timestamp, work):
    """The bytes of the film from `start` to `end`, with `timestamp` as the first."""
    (work / "picture.ivf").write_bytes(raw_picture(film, start, end))
    inputs = ["-i", work / "picture.ivf"]
    options = "-c:v " + PICTURES[film.picture].format(gop=film.gop, b=film.b_frames,
                                                      open=int(film.open_gop))
    options += (" -pix_fmt yuv420p -threads 1 -fps_mode passthrough"
                f" -enc_time_base:v {film.tick * (2 if film.fields else 1)}")
    flags = "+ildct+ilme" if film.fields else ""
    flags += "+cgop" if film.picture == "mpeg2" and not film.open_gop else ""
    options += f" -flags:v {flags}" if flags else ""
    if film.fields:
        options += f" -vf setfield={film.fields} -top {int(film.fields == 'tff')}"
    if film.sound:
        (work / "sound").write_bytes(raw_sound(film))
        inputs += ["-f", "s16le", "-ar", str(film.sample_rate), "-i", work / "sound"]
        absent = "+".join(f"gte(t,{one + film.hidden})*lt(t,{other + film.hidden})"
                          for one, other in [(-99, start), *film.no_sound, (end, 9999)])
        options += (f" -af asetnsamples=256,aselect='not({absent})' -ac {film.channels}"
                    f" -c:a {SOUNDS[film.sound]}")
    options += f" -output_ts_offset {timestamp - start - film.hidden}"
    if film.container == "mpg":
        # Only the first frame in a packet of 2 KiB has a timestamp, so each is padded to fill one.
        options += " -f vob -b:v 1M -minrate 1M -maxrate 1M -bufsize 100k"
    contents = [hashlib.sha256(word.read_bytes()).hexdigest() if isinstance(word, Path) else word
                for word in inputs]
    return make_once(work / film.file_name, ["-y", "-copyts", *inputs, *options.split()],
                     (contents, options)).read_bytes()


def draw_absences(chance, length, container):
    """Delays, gaps and early ends, as `no_picture` and `no_sound`. One track has each end."""
    tracks = [], []
    if chance.random() < 0.4:
        chance.choice(tracks).append((round(length * chance.uniform(0.5, 0.95), 2), length))
    if container == "avi":  # It has no timestamps.
        return tracks
    if chance.random() < 0.5:
        chance.choice(tracks).append((0, chance.choice([0.1, 0.3, 0.7, 1.5, 2.6])))
    if chance.random() < 0.45:
        start = round(chance.uniform(3.2, length / 2 - 1), 2)
        for track in chance.choice([tracks[:1], tracks[:1], tracks[1:], tracks]):
            # Where neither track has anything for long, a gap cannot be told from a jump.
            is_still = track is tracks[0] and not any(tracks[1]) and chance.random() < 0.6
            end = min(start + (9 if is_still else chance.choice([0.2, 0.9, 2.5])), length - 2)
            track.append((start, round(end, 2)))
    return tracks


def film_of(seed):
    chance = random.Random(seed)
    (container,) = chance.choices(list(CONTAINERS), [each[0] for each in CONTAINERS.values()])
    picture, sound = (chance.choice(names.split()) for names in CONTAINERS[container][1:])
    length = round(chance.uniform(13, 24), 1)
    is_broadcast = container in ("ts", "mts", "mpg")
    fields, rates = "", ["24000/1001", "24", "25", "30000/1001", "50"]
    if picture in ("h264", "mpeg2") and chance.random() < (0.5 if is_broadcast else 0.1):
        fields, rates = chance.choice(["tff", "tff", "bff"]), ["50", "60000/1001"]
    elif picture != "mpeg2" and container != "avi":
        rates += ["variable"] * 2
    no_picture, no_sound = draw_absences(chance, length, container)
    if container == "mov" and any(start > 0 and end < length for start, end in no_sound):
        sound = "aac"  # Its PCM has no timestamps.
    first_timestamp, jumps = 0, ()
    if is_broadcast:
        # MPEG's clock has 33 bits, and starts again after 95,443.7 s.
        first_timestamp = chance.choice([0, 0, 600, 31_000.5, 95_435])
        at = round(chance.uniform(4, length - 4))
        is_whole = not any(start - 1.5 < at < end + 1.5 for start, end in no_picture + no_sound)
        ends_early = any(start < at and end == length for start, end in no_picture + no_sound)
        if chance.random() < 0.6 and is_whole and not ends_early and first_timestamp < 90_000:
            jumps = ((at, chance.choice([0, first_timestamp + 90, first_timestamp + 4000])),)
    elif container in ("mp4", "mov"):
        starts_whole = all(start > 0 for start, _ in no_picture + no_sound)
        first_timestamp = chance.choice([0, 0, 0, -0.5]) if starts_whole else 0
    elif container != "avi":
        first_timestamp = chance.choice([0, 0, 0, 0.5, 7, 3600])
    b_frames = 0 if container == "avi" else chance.choice([0, 2, 3, 5])
    if chance.random() < 0.04:
        sound, no_sound = "", []
        no_picture = [(start, end) for start, end in no_picture if start > 0 and end < length]
    return Film(
        f"Seed{seed}", container, picture, sound, length, chance.choice(rates), fields,
        gop=chance.choice([12, 15] if picture == "mpeg2" else [12, 30, 52, 52, 125, 300, 600]),
        b_frames=min(b_frames, 2) if picture.startswith("mpeg") else b_frames,
        open_gop=b_frames > 0 and picture != "vp9" and chance.random() < 0.4,
        sample_rate=chance.choice([48000, 48000, 48000 if sound == "opus" else 44100]),
        channels=chance.choice([1, 2, 6] if sound in ("aac", "ac3", "eac3") else [1, 2]),
        first_timestamp=first_timestamp, no_picture=tuple(no_picture), no_sound=tuple(no_sound),
        jumps=jumps, is_large=seed % 2 == 0)


CASES = {film.name: film for film in (
    Film("LateSound", no_sound=((0, 1.5),), length=16),
    Film("SlightlyLateSound", no_sound=((0, 0.3),), length=16),
    Film("Pause", sound="aac", no_sound=((4.5, 11),), length=20, is_large=True),
    Film("LargeStill", sound="aac", no_picture=((5, 7),), length=14, is_large=True),
    Film("InterlacedMp4", "mp4", sound="aac", length=4, rate="50", fields="tff"),
    Film("Jump", "ts", sound="aac", length=40, first_timestamp=1000, jumps=((20, 1320),)),
    Film("Still", "mp4", "hevc", "aac", length=40, no_picture=((11, 29),)),
    Film("ShortSound", length=40, no_sound=((20, 40),)),
    Film("ShortPicture", length=30, no_picture=((12, 30),)),
    Film("OpenGop", sound="eac3", length=30, gop=52, b_frames=5, open_gop=True),
    Film("Interlaced", "mpg", "mpeg2", "mp2", length=8, rate="50", fields="tff", gop=12),
)}


if __name__ == "__main__":
    for wanted in sys.argv[2:]:
        chosen = CASES.get(wanted) or film_of(int(wanted))
        print(chosen.write(Path(sys.argv[1])), chosen)
