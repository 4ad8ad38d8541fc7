"""Small films whose encoder settings are drawn from a seed."""

import dataclasses
import itertools
import random

from ffmpeg_tools import make

# The message that x264 writes, and that of broadcasters.
RECOVERY_POINTS = {"exact": bytes.fromhex("060601c480"), "inexact": bytes.fromhex("0606018480")}


@dataclasses.dataclass(frozen=True)
class GopFilm:
    name: str
    settings: str
    container: str = "mkv"
    encoder: str = "x264"
    sound: str = ""
    key_times: str = ""  # Of further key frames.
    length: int = 36
    recovery_point: str = "exact"

    @property
    def file_name(self):
        return f"{self.name}.{self.container}"

    def write(self, folder):
        quiet = "threads=1" if self.encoder == "x264" else "log-level=none:pools=none"
        sources = [f"testsrc2=s=96x64:r=24:d={self.length}"]
        options = (f"-c:v lib{self.encoder} -preset veryfast -crf 32 "
                   f"-{self.encoder}-params {quiet}:{self.settings}")
        if self.sound:
            sources.append(f"anullsrc=r=48000:cl=mono:d={self.length}")
            options += f" -c:a {self.sound}"
        if self.key_times:
            options += f" -force_key_frames {self.key_times}"
        path = make(folder / self.file_name, sources, options)
        if self.encoder == "x264":
            path.write_bytes(path.read_bytes().replace(RECOVERY_POINTS["exact"],
                                                       RECOVERY_POINTS[self.recovery_point]))
        return path


def gop_film_of(seed):
    chance = random.Random(seed)
    pick = chance.choice
    encoder = pick(["x264"] * 4 + ["x265"])
    settings = {"open-gop": pick([0, 1, 1, 1]), "keyint": pick([12, 24, 32, 48, 61, 250]),
                "bframes": pick([0, 1, 2, 3, 3, 5, 8]), "b-adapt": pick([0, 0, 1, 2]),
                "ref": pick([1, 2, 3, 4, 6]), "scenecut": pick([0, 40])}
    if encoder == "x264":
        settings |= {"b-pyramid": pick(["none", "strict", "normal", "normal"]),
                     "weightp": pick([0, 1, 2]), "cabac": pick([0, 1, 1]),
                     "direct": pick(["spatial", "temporal"]), "slices": pick([1, 1, 4])}
        settings |= pick([{}, {}, {}, {"ref": 16}, {"fake-interlaced": 1}, {"cqm": "jvt"},
                          {"bluray-compat": 1, "keyint": 24, "nal-hrd": "vbr", "vbv-maxrate": 900,
                           "vbv-bufsize": 900}])
    else:
        settings |= {"b-pyramid": pick([0, 1]), "rc-lookahead": 10}
    gaps = [pick([0.1, 0.4, 1, 3, 7]) * chance.uniform(1, 1.5) for _ in range(pick([0, 0, 14]))]
    return GopFilm(f"Gop{seed}", ":".join(f"{key}={value}" for key, value in settings.items()),
                   pick(["mkv", "mp4"]), encoder, pick(["", "aac", "ac3", "ac3"]),
                   ",".join(f"{time:.2f}" for time in itertools.accumulate(gaps)),
                   recovery_point=pick(list(RECOVERY_POINTS)))


CASES = (
    GopFilm("Household", "open-gop=1:keyint=48:ref=3:bframes=3", sound="ac3"),
    GopFilm("BluRay", "open-gop=1:bluray-compat=1:keyint=24:ref=3:bframes=3", "mp4"),
    GopFilm("Broadcast", "open-gop=1:keyint=48:ref=3:bframes=3", "mp4", recovery_point="inexact"),
    # Each key frame has frame_num 0, so a decoder that begins there makes up no earlier frames.
    GopFilm("Wrapping", "open-gop=1:keyint=32:ref=3:bframes=3:b-adapt=0:scenecut=0:cabac=0"),
    # Its key frames are no places to begin, and later frames need those before them.
    GopFilm("Refreshing", "intra-refresh=1:keyint=48:bframes=0:ref=1"),
)
