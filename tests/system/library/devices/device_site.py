"""A home whose files the cases of a class look at as a browser does."""

import datetime
import json
import urllib.parse

from ffmpeg_tools import decode
from harness import Site
from library.films.film_streams import BROWSER, playlist_urls


def mean_colours(picture, columns=1, rows=1):
    """The mean RGB in each cell of a grid. FFmpeg's scaler is too far off to do the averaging."""
    ppm = decode(picture, "-frames 1 -pix_fmt rgb24 -c:v ppm -f image2pipe")
    _, size, _, pixels = ppm.split(b"\n", 3)
    width, height = map(int, size.split())

    def mean(column, row):
        left, right = (3 * (edge * width // columns) for edge in (column, column + 1))
        lines = range(row * height // rows, (row + 1) * height // rows)
        cell = b"".join(pixels[3 * width * y + left:3 * width * y + right] for y in lines)
        return tuple(round(3 * sum(cell[band::3]) / len(cell)) for band in range(3))

    return [mean(column, row) for row in range(rows) for column in range(columns)]


def local_time(item):
    """The time that a person sees, without its zone."""
    offset = datetime.timedelta(minutes=item.get("takenOffsetMinutes", 0))
    return (datetime.datetime.fromisoformat(item["takenAt"]) + offset).isoformat()[:19]


class DeviceSite(Site):
    @classmethod
    def start_home(cls, media, zone):
        cls.pc = cls.home("pc")
        cls.pc.environment["TZ"] = zone
        cls.pc.up("--standalone", "--media", media).settle()
        cls.items = cls.files_below("")

    @classmethod
    def files_below(cls, query):
        """By their names. Of namesakes, the last counts."""
        found = {}
        for item in cls.pc.call("GET", f"items?limit=500{query}")["items"]:
            if item["kind"] == "container":
                found |= cls.files_below(f"&parent={item['id']}")
            else:
                found[item["fileName"]] = item
        return found

    def get(self, url):
        status, _, body = self.pc.page.send("GET", url)
        self.assertEqual(status, 200, body[:300])
        return body

    def found(self, word):
        answer = self.pc.call("GET", f"search?q={urllib.parse.quote(word)}")
        return [each.get("fileName") for each in answer["items"]]

    def plan(self, item, status=200, **choices):
        """For a browser without HEVC and HDR."""
        return self.pc.call("POST", f"items/{item['id']}/playback", BROWSER | choices, status)

    def played(self, item, segments=slice(None), **choices):
        """The bytes that such a browser gets of a video."""
        plan = self.plan(item, **choices)
        if not plan["hls"]:
            return self.get(plan["url"])
        variant = playlist_urls(self.get, plan["url"])[0]
        self.assertNotIn(b"#EXT-X-MAP", self.get(variant), json.dumps(plan))
        return b"".join(map(self.get, playlist_urls(self.get, variant)[segments]))
