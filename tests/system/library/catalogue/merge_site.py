"""What the tests of hard links and of look-alike punctuation share."""

import json
import os
import urllib.parse

from access.family_site import make_song
from library.personal.works_site import WorksSite, name_of

SEEDED = "TV/Quay.S01E0{0}.1080p.WEB.x264-GRP/Quay.S01E0{0}.1080p.WEB.x264-GRP.mkv"
FILED = "TV/Quay (2019)/Season 01/Quay (2019) - S01E0{0}.mkv"


class MergeSite(WorksSite):
    def song(self, path: str, **tags: object) -> None:
        self.made += 1
        made = make_song(self.work / name_of(path), 200 + 37 * self.made, seconds=1,
                         title=name_of(path).rsplit(".", 1)[0], **tags)
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        made.rename(self.music / path)

    def hard_link(self, old: str, new: str) -> None:
        (self.music / new).parent.mkdir(parents=True, exist_ok=True)
        os.link(self.music / old, self.music / new)

    def titled(self, view: str, start: str) -> list[dict]:
        return [each for each in self.pc.view(view) if each["title"].startswith(start)]

    def names(self, view: str) -> list[str]:
        return sorted(each["fileName"] for each in self.pc.view(view))

    def children(self, parent: str) -> list[dict]:
        return self.pc.call("GET", f"items?parent={parent}")["items"]

    def mark(self, item: str, what: str, body: dict | None = None) -> None:
        self.pc.call("POST" if what == "plays" else "PUT", f"items/{item}/{what}", body)

    def link(self, item: str) -> dict:
        return self.pc.call("POST", "links", {"item": item}, 201)

    def assert_gives(self, link: dict, *paths: str) -> None:
        """The link lists these files and serves them, and no others of the library."""
        secret = name_of(link["url"])

        def ask(path: str) -> dict:
            return json.loads(self.pc.at_public(f"/api/v1/shared/{secret}{path}")[2])

        items = [each for each in [ask("").get("item")] if each]
        for item in items:
            if item["kind"] == "container":
                items += ask(f"/items?parent={item['id']}")["items"]
        self.assertCountEqual([each["id"] for each in items if "mediaUrl" in each],
                              [self.item(path)["id"] for path in paths])
        served = []
        for file in self.music.glob("*/**/*.*"):
            if file.is_file() and file.suffix != ".m3u":
                path = str(file.relative_to(self.music))
                steps = urllib.parse.urlsplit(self.item(path)["mediaUrl"]).path.split("/")
                steps[2] = secret
                served += [path] if self.pc.at_public("/".join(steps))[0] == 200 else []
        self.assertCountEqual(served, paths)
