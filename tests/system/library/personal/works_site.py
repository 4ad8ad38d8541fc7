"""A home whose files a test adds, marks and replaces."""

import json
import re

from ffmpeg_tools import make
from home.backup_site import HomeTest

RECORDING = "0b7e2c1a-5d34-4e0f-9a61-3c8d7f2e4b90"


def name_of(path):
    return path.rsplit("/", 1)[1]


class WorksSite(HomeTest):
    def setUp(self):
        super().setUp()
        self.made = 0
        self.pc.up("--standalone", "--media", self.music).settle()

    def write(self, path, rate=1, **tags):
        """No two files have the same picture or sound."""
        self.made += 1
        source = (
            f"anoisesrc=r=8000:d=1:seed={self.made}"
            if tags
            else f"color=#{self.made:x}00000:s=32x32:r={rate}:d=4"
        )
        made = make(
            self.work / name_of(path),
            [source],
            " ".join(f"-metadata {key}={value}" for key, value in tags.items()),
        )
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        made.rename(self.music / path)

    def add(self, *paths, **tags):
        for path in paths:
            self.write(path, **tags)
        self.pc.rescan()
        return self.item(paths[0])

    def add_song(self, path, album="Shore", **tags):
        return self.add(
            path,
            **{
                "title": "Anchor",
                "artist": "Ann",
                "album": album,
                "track": 1,
                "MUSICBRAINZ_TRACKID": RECORDING,
            }
            | tags,
        )

    def move(self, path, to="../away"):
        (self.music / path).rename(self.music / to)
        self.pc.rescan()

    def item(self, path):
        item = None
        for name in path.split("/"):
            listed = self.pc.call("GET", f"items?parent={item['id']}" if item else "items")["items"]
            (item,) = (each for each in listed if each.get("fileName", each["title"]) == name)
        return item

    def playlist(self, *items):
        wish = {"name": "List", "items": [each["id"] for each in items]}
        return self.pc.call("POST", "playlists", wish, 201)["id"]

    def limit_ben(self, *folders):
        """Returns a function that asks as Ben."""
        ids = [self.item(each)["id"] for each in folders]
        self.pc.call("POST", "persons", {"name": "Ben", "folders": ids}, 201)
        url = self.pc.call("POST", "logins/invitations", {"person": "Ben"}, 201)["url"]
        head = self.pc.at_public("/api/v1/session", body={"invitation": name_of(url)})[1]
        cookie = re.search(r"=(\w+);", head["set-cookie"])[1]
        return lambda path, body=None: json.loads(
            self.pc.at_public(f"/api/v1/{self.pc.base}/{path}", cookie, body)[2] or "null"
        )
