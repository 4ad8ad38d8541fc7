"""Covers, thumbnails and subtitles travel on a gateway's session with the home."""

import concurrent.futures
import json
import pathlib
import random
import shutil
import tempfile
import unittest

from cluster import MEDIA, Cluster, free_port, metrics_at, settle, wait_for, work_pending
from people import Person
from relay.streaming import pair_gateway, paired, path_of
from suite import long_only, sweep

KIBIBYTE = 1024
ALBUMS = sweep(20, 200)
SMALL_MAX = 256 * KIBIBYTE
SIZES = {"Largest": SMALL_MAX, "Too large": SMALL_MAX + 1, "Huge": 1500 * KIBIBYTE,
         "Deleted": 20 * KIBIBYTE}


def add_album(folder, cover_size):
    """Makes a folder with one track and a cover of its own, and returns the cover."""
    picture = (MEDIA / "Music/Åsa Söder/Årstider/cover.jpg").read_bytes()
    cover = picture + random.Random(folder.name).randbytes(cover_size - len(picture))
    folder.mkdir(parents=True)
    shutil.copy(MEDIA / "Music/Разное/Песня.ogg", folder / "track.ogg")
    (folder / "cover.jpg").write_bytes(cover)
    return cover


class SmallObjectsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.media = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        sizes = {f"Album {n}": (16 + n % 48) * KIBIBYTE for n in range(ALBUMS)} | SIZES
        cls.covers = {name: add_album(cls.media / name, size) for name, size in sizes.items()}
        shutil.copy(MEDIA / "Films/Upright.mp4", cls.media)
        (cls.media / "Upright.en.srt").write_text("1\n00:00:00,000 --> 00:00:01,000\nHello\n")
        cls.cluster = Cluster([cls.media], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(sizes) + 1)
        items = cls.cluster.items()
        titles = {item["id"]: item["title"] for item in items}
        cls.tracks = {titles[item["parent"]]: item for item in items if item["kind"] == "audio"}
        cls.film = next(item for item in items if item["kind"] == "video")

    def counts(self):
        """The home's streams, ended or not, and the objects that it has sent on sessions."""
        metrics = metrics_at(self.cluster.home_admin())
        return (metrics["hearth_streams_total"] + metrics["hearth_streams_open"],
                metrics["hearth_small_objects_total"])

    def cover(self, album, headers=None, method="GET"):
        return self.cluster.request(self.tracks[album]["artUrl"], headers, method)

    def test_a_page_of_covers_needs_no_stream(self):
        streams, objects = self.counts()
        albums = [f"Album {n}" for n in range(ALBUMS)]
        with concurrent.futures.ThreadPoolExecutor(50) as pool:
            for album, (status, head, body) in zip(albums, pool.map(self.cover, albums),
                                                   strict=True):
                self.assertEqual((status, head["content-type"]), (200, "image/jpeg"), album)
                self.assertEqual(body, self.covers[album], album)
        self.assertEqual(self.counts(), (streams, objects + ALBUMS))

    def test_thumbnails_and_subtitles_need_no_stream(self):
        urls = {self.film["thumbnailUrl"]: b"\xff\xd8", self.film["subtitles"][0]["url"]: b"WEBVTT"}
        for url in urls:  # One that takes the home long to make is left to a stream.
            self.cluster.request(url)
        streams, objects = self.counts()
        for url, magic in urls.items():
            self.assertTrue(self.cluster.request(url)[2].startswith(magic), url)
        self.assertEqual(self.counts(), (streams, objects + 2))

    def test_a_picture_beyond_256_kib_takes_a_stream(self):
        for album, needed in (("Largest", (0, 1)), ("Too large", (1, 0)), ("Huge", (1, 0))):
            streams, objects = self.counts()
            self.assertEqual(self.cover(album)[::2], (200, self.covers[album]), album)
            self.assertEqual(self.counts(), (streams + needed[0], objects + needed[1]), album)

    def test_ranges_and_conditions_work_on_either_way(self):
        for album in ("Album 7", "Too large"):
            cover = self.covers[album]
            status, head, body = self.cover(album, method="HEAD")
            self.assertEqual((status, int(head["content-length"]), body), (200, len(cover), b""))
            self.assertEqual(self.cover(album, {"If-None-Match": head["etag"]})[0], 304)
            self.assertEqual(self.cover(album, {"Range": "bytes=10-19"})[::2], (206, cover[10:20]))
            self.assertEqual(self.cover(album, {"Range": f"bytes={len(cover)}-"})[0], 416)

    def test_a_cover_that_was_deleted_is_gone(self):
        (self.media / "Deleted/cover.jpg").unlink()
        status, _, body = self.cover("Deleted")
        self.assertEqual((status, json.loads(body)["code"]), (410, "item_gone"))

    @long_only  # The unit tests of small objects check who gets them.
    def test_a_guest_gets_a_cover_only_while_its_folder_is_shared(self):
        media = self.cluster.work / "attic-media"
        covers = {name: add_album(media / name, 20 * KIBIBYTE) for name in ("Kept", "Withdrawn")}
        ann, bob = (Person(self.cluster, self.cluster.work, name) for name in ("ann", "bob"))
        ann.create("ann", "desk")
        bob.create("bob", "laptop")
        admin = f"127.0.0.1:{free_port()}"
        paired(self, self.cluster, ann, "attic", "home", "--name", "Attic", "--media", media,
               "--admin", admin, "--http", "127.0.0.1:0", "--direct", "off")
        wait_for("the home", lambda: ann.json("homes")["homes"][0]["online"], pause=0.5)
        settle(lambda: ann.json("homes")["homes"][0].get("scan"), run=0,
               gauge=lambda: work_pending(admin))
        for name in covers:
            ann.json("share", "create", f"Attic:{name}", "--to", "bob", "--yes")
        gateway = pair_gateway(self, self.cluster, bob)

        def get(url):
            return gateway.request(path_of(url))[::2]

        def listed(path, key="items"):
            return json.loads(get(f"/api/v1/{path}")[1]).get(key, [])

        home = wait_for("the shared home", lambda: listed("homes", "homes"), pause=0.5)[0]
        items = f"homes/{home['id']}/items"
        wait_for("both folders", lambda: len(listed(items)) == 2, pause=0.5)
        urls = {folder["title"]: item["artUrl"] for folder in listed(items)
                for item in listed(f"{items}?parent={folder['id']}") if item["kind"] == "audio"}
        self.assertEqual({name: get(url)[1] for name, url in urls.items()}, covers)

        (share,) = (each for each in ann.json("share", "ls")["given"]
                    if each["folder"] == "Withdrawn")
        ann.json("share", "revoke", share["number"])
        wait_for("the share to end", lambda: len(listed(items)) == 1, pause=0.5)
        self.assertEqual(get(urls["Withdrawn"])[0], 404)
        self.assertEqual(get(urls["Kept"]), (200, covers["Kept"]))


if __name__ == "__main__":
    unittest.main(verbosity=2)
