"""A home whose files a test adds, marks and replaces."""

import json
import re
import urllib.parse

from ffmpeg_tools import make
from home.backup_site import HomeTest

RECORDING = "0b7e2c1a-5d34-4e0f-9a61-3c8d7f2e4b90"


def name_of(path):
    return path.rsplit("/", 1)[1]


class WorksSite(HomeTest):
    """`add` and `move` do not wait for the tiles, because many tests serve files in between."""

    def setUp(self):
        super().setUp()
        self.made = 0
        self.pc.up("--standalone", "--media", self.music).settle()

    def write(self, path, rate=1, **tags):
        """No two files have the same picture or sound."""
        self.made += 1
        picture = f"color=#{self.made:x}00000:s=32x32:r={rate}:d=4"
        source = f"anoisesrc=r=8000:d=1:seed={self.made}" if tags else picture
        options = " ".join(f"-metadata {key}={value}" for key, value in tags.items())
        made = make(self.work / name_of(path), [source], options)
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        made.rename(self.music / path)

    def add(self, *paths, **tags):
        for path in paths:
            self.write(path, **tags)
        self.pc.rescan(tiles=False)
        return self.item(paths[0])

    def add_song(self, path, album="Shore", **tags):
        usual = {"title": "Anchor", "artist": "Ann", "album": album, "track": 1,
                 "MUSICBRAINZ_TRACKID": RECORDING}
        return self.add(path, **usual | tags)

    def move(self, path, to="../away"):
        (self.music / path).rename(self.music / to)
        self.pc.rescan(tiles=False)

    def item(self, path):
        item = None
        for name in path.split("/"):
            listed = self.pc.call("GET", f"items?parent={item['id']}" if item else "items")["items"]
            (item,) = (each for each in listed if each.get("fileName", each["title"]) == name)
        return item

    def children(self, parent):
        return self.pc.call("GET", f"items?parent={parent}")["items"]

    def titles(self, view):
        return [each["title"] for each in self.pc.view(view)]

    def mark(self, item, what, body=None):
        return self.pc.call("POST" if what == "plays" else "PUT", f"items/{item}/{what}", body)

    def playlist(self, *items):
        wish = {"name": "List", "items": [each["id"] for each in items]}
        return self.pc.call("POST", "playlists", wish, 201)["id"]

    def link(self, item, **options):
        return self.pc.call("POST", "links", {"item": item, **options}, 201)

    def as_guest(self, link, path=""):
        return json.loads(self.pc.at_public(f"/api/v1/shared/{name_of(link['url'])}{path}")[2])

    def assert_gives(self, link, *paths, in_order=False):
        """The link lists these files and serves them, and no others of the library."""
        items = [each for each in [self.as_guest(link).get("item")] if each]
        for item in items:
            if item["kind"] == "container":
                items += self.as_guest(link, f"/items?parent={item['id']}")["items"]
        compare = self.assertEqual if in_order else self.assertCountEqual
        compare([each["id"] for each in items if "mediaUrl" in each],
                [self.item(path)["id"] for path in paths])
        served = []
        for file in self.music.glob("*/**/*.*"):
            if file.is_file() and file.suffix != ".m3u":
                path = str(file.relative_to(self.music))
                steps = urllib.parse.urlsplit(self.item(path)["mediaUrl"]).path.split("/")
                steps[2] = name_of(link["url"])
                served += [path] if self.pc.at_public("/".join(steps))[0] == 200 else []
        self.assertCountEqual(served, paths)

    def cookie_of(self, person):
        """Signs the person in at the public address."""
        url = self.pc.call("POST", "logins/invitations", {"person": person}, 201)["url"]
        head = self.pc.at_public("/api/v1/session", body={"invitation": name_of(url)})[1]
        return re.search(r"=(\w+);", head["set-cookie"])[1]

    def limit_ben(self, *folders):
        """Returns a function that asks as Ben."""
        ids = [self.item(each)["id"] for each in folders]
        self.pc.call("POST", "persons", {"name": "Ben", "folders": ids}, 201)
        cookie = self.cookie_of("Ben")
        return lambda path, body=None: json.loads(
            self.pc.at_public(f"/api/v1/{self.pc.base}/{path}", cookie, body)[2] or "null"
        )
