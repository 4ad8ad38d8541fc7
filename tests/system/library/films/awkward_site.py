"""A home with awkward films, and the players that fetch them."""

import dataclasses
import itertools
import os
import random
import re
import urllib.parse

from library.films.awkward_check import decode_all, length_faults, segment_faults, stream_faults
from outputs import upnp
from outputs.screen_site import ScreenSite

FIRST_SEED = int(os.environ.get("HEARTH_SEED", "1"))
DECODED = ["hevc", "vp9", "ac3", "eac3"]
APPLE = {"mimes": [], "hlsCodecs": DECODED, "atLeast": "remux",
         "codecs": [{"codec": name} for name in ["h264", "aac", *DECODED]]}
# None stands for `hlsUrl`.
HLS_PLAYERS = {"hlsUrl": None, "HLS with all codecs": APPLE,
               "converted HLS": {**APPLE, "atLeast": "convert"}}
TVS = {"PS3": "PLAYSTATION 3", "Samsung": "DLNADOC/1.50 SEC_HHP_[TV] UE40D7000/1.0"}
WAYS = ("player", "screen", "tv")


def seconds_of(clock):
    return sum(float(part) * 60 ** power for power, part in enumerate(clock.split(":")[::-1]))


@dataclasses.dataclass
class Fetched:
    """`judge` takes what `data` decodes to, and returns its faults."""

    name: str
    data: bytes
    judge: object


class AwkwardSite(ScreenSite):
    """A home with `films`, and the three ways to play them.

    A way that is left out still draws its random numbers, so that the others seek where they would.
    """

    films = ()
    ways = WAYS

    @classmethod
    def make_media(cls, media):
        cls.paths = {film: film.write(media) for film in cls.films}
        return len(cls.films)

    def setUp(self):
        super().setUp()
        self.page, self.dlna = self.add_screen(), upnp.discover()

    def get(self, url):
        with self.open(url, self.phone) as answer:
            body = answer.read()
        self.assertEqual(answer.status, 200, f"{url.rpartition('/')[2]}: {body[:300]}")
        return body

    def find(self, film):
        found = self.library(f"search?q={film.name}&limit=500")["items"]
        return next(item for item in found if item.get("fileName") == film.file_name)

    def plan(self, item, player):
        return self.library(f"items/{item['id']}/playback", "POST", player)

    def playlist(self, url):
        """The header, the times between the segments, and their URLs, of the first variant."""
        text = self.get(url).decode()
        urls = [urllib.parse.urljoin(url, line) for line in re.findall(r"(?m)^[^#\n].*", text)]
        if "#EXT-X-STREAM-INF" in text:
            return self.playlist(urls[0])
        header = re.search(r'#EXT-X-MAP:URI="(.*?)"', text)
        lengths = map(float, re.findall(r"#EXTINF:([\d.]+)", text))
        return (self.get(urllib.parse.urljoin(url, header[1])) if header else b"",
                list(itertools.accumulate(lengths, initial=0)), urls)

    def fetch_hls(self, film, way, name, url, chance):
        header, cuts, urls = self.playlist(url)
        if faults := list(length_faults(film, cuts[-1])):
            return [Fetched(name, header + self.get(urls[0]), lambda _: faults)]
        # The seek comes first, so that the home has nothing that it made on the way there.
        first = chance.randrange(1, len(urls)) if len(urls) > 1 else 0
        if way not in self.ways:
            return []
        sought = [self.get(each) for each in urls[first:first + 2]]
        whole = [self.get(each) for each in urls]
        after = first + len(sought)
        zeros = []

        def judge(part):
            def faults_of(decoded):
                if not zeros and (decoded.frames or decoded.sound):
                    zeros.append(decoded.start)
                return segment_faults(film, decoded, part, zeros[0] if zeros else 0)
            return faults_of

        fetched = [Fetched(name, header + b"".join(whole), judge(cuts))]
        if first:
            fetched.append(Fetched(f"{name}, after a seek to {cuts[first]:.2f} s",
                                   header + b"".join(sought), judge(cuts[first:after + 1])))
        if sought != whole[first:after]:  # A player keeps what it has, and plays through it later.
            fetched.append(Fetched(f"{name}, through what a seek to {cuts[first]:.2f} s fetched",
                                   header + b"".join(whole[:first] + sought + whole[after:]),
                                   judge(cuts)))
        return fetched

    def fetch_for_player(self, film, item, name, chance):
        player = HLS_PLAYERS[name]
        url = self.plan(item, player)["url"] if player else item["hlsUrl"]
        return self.fetch_hls(film, "player", name, url, chance)

    def fetch_for_screen(self, film, item, chance):
        """A screen that gets the file as it is falls back to a conversion if it fails on it."""
        self.order(self.page, "play", home=self.home_id, item=item["id"])
        track = self.page.orders["track"]
        if ".m3u8" in track["url"]:
            return self.fetch_hls(film, "screen", "a screen", track["url"], chance)
        self.assertEqual(self.get(track["url"]), self.paths[film].read_bytes())
        return self.fetch_hls(film, "screen", "a screen's fallback", track["spareUrl"], chance)

    def fetch_for_tv(self, film, item, chance):
        """If the TV is offered only the file, `transcodeUrl` stands in for its stream."""
        if "tv" not in self.ways:
            return []
        name = chance.choice(list(TVS))
        tv = upnp.Server(self.dlna, {"User-Agent": TVS[name]})
        streams = [each for each in tv.item(item["title"]).resources
                   if "CI=1" in each["protocolInfo"] and each["mime"].startswith("video/")]
        if not streams:
            return [Fetched("transcodeUrl", self.get(item["transcodeUrl"]),
                            lambda decoded: stream_faults(film, decoded))]
        url, length = streams[0]["url"], seconds_of(streams[0]["duration"])
        wanted = round(chance.uniform(1, min(length, film.length) - 2), 1)
        whole = tv.request(url)
        sought = tv.request(url, {"TimeSeekRange.dlna.org": f"npt={wanted}-"})
        self.assertEqual((whole.status, sought.status), (200, 200), f"{name} at {wanted} s")
        stated = seconds_of(re.match(r"npt=([\d:.]+)", sought.headers["TimeSeekRange.dlna.org"])[1])
        return [Fetched(f"DLNA for {name}", whole.body, lambda decoded: [
                    *length_faults(film, length), *stream_faults(film, decoded)]),
                Fetched(f"DLNA for {name}, after a seek to {wanted} s that gave {stated} s",
                        sought.body, lambda decoded: stream_faults(film, decoded, stated, wanted))]

    def check(self, film, player=None):
        """Returns what each way decoded to, by its name."""
        chance, item = random.Random(film.name), self.find(film)
        try:
            fetched = [
                *self.fetch_for_player(film, item, player or chance.choice(list(HLS_PLAYERS)),
                                       chance),
                *self.fetch_for_screen(film, item, chance), *self.fetch_for_tv(film, item, chance)]
        except Exception as failure:
            failure.add_note(str(film))
            raise
        decoded = decode_all(film, [each.data for each in fetched])
        faults = [f"the item: {fault}" for fault in length_faults(film, item["durationMs"] / 1000)]
        for each, found in zip(fetched, decoded, strict=True):
            how = "copied" if found.is_copy else "converted"
            faults += [f"{each.name} ({how}): {fault}" for fault in each.judge(found)]
        if faults:
            faults += [f"THE FILE ITSELF: {fault}" for fault in file_faults(film, self.paths[film])]
            self.fail("\n  ".join([str(film), *faults]))
        return {each.name: found for each, found in zip(fetched, decoded, strict=True)}


def file_faults(film, path):
    """FFmpeg closes the jumps, unless it is told to keep the timestamps."""
    (decoded,) = decode_all(film, [path.read_bytes()], keeps_timestamps=not film.jumps)
    return stream_faults(film, decoded)
