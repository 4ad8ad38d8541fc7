"""Drives a real home through random steps, and judges each link by the bytes that its guest gets.

HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of seeds.
"""

import io
import json
import os
import pathlib
import re
import struct
import tempfile
import unittest
import urllib.parse
import zipfile

from access.link_model_disk import family_of
from access.link_model_owner import Owner
from access.link_model_privacy import PrivateOwner, size_of
from access.placed_media import streamed, tells_place, unzipped, urls_in
from suite import sweep

STEPS = 30


class LinkModelTest(unittest.TestCase):
    def test_a_guest_gets_what_the_owner_chose_and_nothing_else(self):
        first = int(os.environ.get("HEARTH_SEED", "1"))
        drawn = range(first, first + int(os.environ.get("HEARTH_ROUNDS", sweep(2, 20))))
        has_found_a_leak = [] if "HEARTH_SEED" in os.environ else [2096]
        for seed in [*drawn, *has_found_a_leak]:
            model = PrivateOwner if seed in drawn else Owner
            print(f"seed {seed} ... ", flush=True)  # The runner's deadline begins anew.
            with self.subTest(seed=seed), tempfile.TemporaryDirectory(prefix="hearth-") as work:
                self.owner, self.played, story = model(pathlib.Path(work), seed), set(), []
                try:
                    self.owner.start()
                    self.owner.note_scan()
                    for _ in range(STEPS):
                        story.append(f"{self.owner.clock}: {self.owner.step()}")
                        self.check()
                except Exception as failure:
                    failure.add_note("\n".join(["After:", *story]))
                    raise
                finally:
                    self.owner.pc.stop()

    def check(self):
        listed = {each["id"]: each for each in self.owner.pc.call("GET", "links")["links"]}
        for link in self.owner.links:
            if link.hides_place:
                got = set(self.renditions(link))
            else:
                got = {self.owner.disk.by_bytes[each] for each in self.downloads(link)}
            self.assertEqual(got - link.allowed, set(), f"{link} gives these, which nobody chose")
            self.assertEqual(link.owed - got, set(), f"{link} has lost these")
            self.check_report(link, listed[link.id], got)

    def check_report(self, link, report, got):
        """The owner is told of exactly that which they see in an album and its guest lacks."""
        withheld = {self.owner.content_with(each) for each in report.get("withheld", ())}
        self.assertEqual(withheld & got, set(), f"{link} is said to withhold these")
        if link.kind == "file":
            self.assertEqual(report.get("lost", False), not got, f"whether {link} is lost")
        elif link.kind == "album" and not report.get("lost"):
            seen = self.owner.entries(link)
            self.assertEqual(seen - got - withheld, set(), f"{link} withholds these unreported")

    def fetch(self, url):
        status, _, body = self.owner.pc.at_public(url)
        self.assertLess(status, 500, url)
        return body if status == 200 else None

    def downloads(self, link):
        """The guest takes all that is offered, and guesses the URLs of what has just changed."""
        base = f"/api/v1/shared/{link.secret}"
        items = [json.loads(shown)["item"]] if (shown := self.fetch(base)) else []
        files = []
        if items and items[0]["kind"] == "container":
            if archive := self.fetch(items[0]["zipUrl"]):
                with zipfile.ZipFile(io.BytesIO(archive)) as opened:
                    files = [opened.read(name) for name in opened.namelist()]
            items = json.loads(self.fetch(f"{base}/items?limit=500"))["items"]
        ids = {each["id"] for each in items} | {each.get("motionId") for each in items}
        names = {name for each in self.owner.touched for name in family_of(each.name)}
        for content, item in self.owner.items.items():
            if item["id"] in ids or content.name in names:
                steps = urllib.parse.urlsplit(item["mediaUrl"]).path.split("/")
                steps[2] = link.secret
                files.append(self.fetch("/".join(steps)))
        return filter(None, files)

    def renditions(self, link):
        """The guest asks for every item, and finds no place in anything that it leads to."""
        base = f"/api/v1/shared/{link.secret}"
        top = json.loads(self.fetch(base) or "{}").get("item", {})
        if archive := "zipUrl" in top and self.fetch(top["zipUrl"]):
            files = unzipped(archive)
            self.assertFalse(any(map(tells_place, files.values())), link)
            told = "\n".join(files) + files.get("Left out.txt", b"").decode()
            for item in json.loads(self.fetch(f"{base}/items?limit=500"))["items"]:
                self.assertIn(item["fileName"].rsplit(".", 1)[0], told, "the archive is silent")
        for content, owned in self.owner.items.items():
            if not (shown := self.fetch(f"{base}/items/{owned['id']}")):
                continue
            yield content
            self.assertFalse(tells_place(shown), shown)
            item = json.loads(shown)
            if item["kind"] == "image":
                jpeg = self.fetch(item["mediaUrl"])
                self.assertFalse(tells_place(jpeg), content)
                frame = re.search(rb"\xff[\xc0\xc2]", jpeg).start()
                size = struct.unpack_from(">HH", jpeg, frame + 5)[::-1]
                self.assertEqual(size, size_of(self.owner.disk.look_of(content)[0]), content)
            elif item["kind"] == "audio" or item["role"] in ("film", "episode"):
                self.assertEqual(self.fetch(item["mediaUrl"]), content.data)
            elif content.name not in self.played:  # Converting takes long.
                self.played.add(content.name)
                for url in urls_in(item):
                    self.assertFalse(tells_place(streamed(self.fetch, url)), url)


if __name__ == "__main__":
    unittest.main()
