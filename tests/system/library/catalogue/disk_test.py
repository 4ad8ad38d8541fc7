"""The library follows the disk: new files, moves, missing drives and what a walk leaves out."""

import functools
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time
import unittest
import urllib.request

from cluster import MEDIA, PROGRAM, Refused, freeze, padded_film, timed, wait_for
from harness import Site
from library.catalogue.content_site import ContentHome, Relayed
from library.catalogue.disks import CAN_MOUNT, enter_mount_namespace
from releases.compat_site import HOUSEHOLDS, MEDIA_PATH, SERVERS, VersionedSite
from suite import PATIENCE, POLL_S, long_only, sweep

GOLDEN = pathlib.Path(__file__).resolve().parents[3] / "golden/folders/87576f2"
SAMPLES = {".jpg": "Photos/2021 Été à Zürich/IMG_0001.jpg", ".mp4": "Films/Upright.mp4",
           ".ogg": "Music/Разное/Песня.ogg"}
# Without sweeps, the home must notice each change as it happens.
NO_SWEEPS = ("--sweep-period", "0")


def put(path, content=None):
    """Writes a file. Every photo gets a content of its own."""
    if content is None:
        content = (MEDIA / SAMPLES[path.suffix]).read_bytes()
        content += os.urandom(8) if path.suffix == ".jpg" else b""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
    return path


def run(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()


def by_path(items):
    paths = {}
    for item in items:
        paths[item["id"]] = paths.get(item.get("parent"), "") + "/" + item["title"]
    return {paths[item["id"]][1:]: item for item in items}


class DiskTest(Site):
    def setUp(self):
        self.media = self.work / "media"
        self.media.mkdir()

    def put(self, *names):
        for name in names:
            put(self.media / name)

    def move(self, old, new):
        (self.media / old).rename(self.media / new)

    def start(self, *folders, options=NO_SWEEPS):
        serving = sweep(ContentHome.serving, functools.partial(Relayed.serving, regions="eu"))
        self.site = serving(self, *(folders or [self.media]), options=options)

    def items(self):
        try:
            return by_path(self.site.items())
        except Refused as refusal:
            folder = re.search(r"\?parent=([^&]+)", refusal.path)
            if refusal.status not in (404, 410) or not folder:
                raise
            # The folder may have vanished between its parent's listing and its own.
            items = self.site.items()
            self.assertNotIn(folder[1], [item["id"] for item in items])
            return by_path(items)

    def ids(self):
        return {path: item["id"] for path, item in self.items().items()}

    def listed(self, path):
        return wait_for(path, lambda: self.items().get(path), pause=0.2)

    def expect(self, actual, expected):
        end = time.monotonic() + PATIENCE
        while (found := actual()) != expected and time.monotonic() < end:
            time.sleep(POLL_S)
        self.assertEqual(found, expected)

    def expect_nothing_missing(self):
        with timed("scan.drive_is_back_s", 20):  # Unreadable folders are retried after 30 s anyway.
            self.expect(self.missing, [])

    def expect_ids(self, expected):
        self.expect(lambda: {k: v for k, v in self.ids().items() if k in expected}, expected)

    def scan(self):
        return self.site.read("scan")

    def missing(self):
        return [(pathlib.Path(each["path"]).name, each["reason"], each["items"])
                for each in self.scan().get("missing", [])]

    def rescan(self):
        counts = json.loads(self.site.printed("library", "rescan", "--json"))
        return counts["added"], counts["changed"], counts["removed"]

    def etag(self, item):
        status, head, _ = self.site.get(item["mediaUrl"], method="HEAD")
        self.assertEqual(status, 200)
        return head["etag"]

    def assert_unavailable(self, item):
        status, _, body = self.site.get(item["mediaUrl"])
        self.assertEqual((status, json.loads(body)["code"]), (503, "item_unavailable"))

    def unpack_golden_site(self):
        """Its media files are moved to `self.media`, where its home does not expect them."""
        site = self.enterContext(VersionedSite(self.work, PROGRAM))
        run("tar", "-xf", f"{GOLDEN}.tar.xz", "--no-same-owner", "-C", self.work)
        (site.folder / "media").rename(self.media)
        return site

    def test_the_walk_skips_counts_and_finds_sidecars(self):
        self.put("#recycle/a.jpg", ".@__thumb/a.jpg", "Hidden/a.jpg", "draft 1.jpg", "Film/Up.mp4",
                 "...And/CD1/a.ogg", os.fsdecode(b"caf\xe9.jpg"))
        put(self.media / "Hidden/.hearthignore", b"")
        put(self.media / ".hearthignore", "Draft*\r\n".encode("utf-16"))
        put(self.media / "Lists/Mix.m3u", b"../...And/CD1/a.ogg\n")
        put(self.media / "notes.txt", b"text")
        (self.media / "Link").symlink_to(put(self.work / "out/a.jpg").parent)
        self.start()
        self.assertEqual({path for path in self.ids() if "/" not in path},
                         {"...And", "Film", "café"})
        self.site.fetch(self.listed("café"))
        lists = self.site.read("views/playlists")["items"]
        self.assertEqual([each["title"] for each in lists], ["Mix"])

        (film,) = (path for path in self.ids() if path.startswith("Film/"))
        for path, picture in (("...And/CD1/Песня", "...And/cover.jpg"),
                              (film, "Film/Up-poster.jpg")):
            self.put(picture)
            url = wait_for("art", lambda path=path: self.listed(path).get("artUrl"))
            self.assertEqual(self.site.get(url)[2], (self.media / picture).read_bytes())
        for name in ("Up.en.srt", "Subs/German.srt"):
            put(self.media / "Film" / name, b"1\n00:00:00,000 --> 00:00:01,000\nHello\n")
        self.expect(lambda: [each["language"] for each in self.listed(film).get("subtitles", [])],
                    ["en", "de"])
        self.expect(lambda: {each["reason"]: each["count"] for each in self.scan()["skipped"]},
                    {"system": 2, "ignored": 2, "not_media": 1, "symlink": 1})
        (self.media / "Hidden/.hearthignore").unlink()
        self.listed("Hidden/a")

    def test_symlinked_folders_are_followed_once_if_allowed(self):
        self.put("a.jpg")
        outside = put(self.work / "out/b.jpg").parent
        (self.media / "Link").symlink_to(outside)
        (outside / "Loop").symlink_to(outside)
        (outside / "Back").symlink_to(self.media)
        (outside / "file.jpg").symlink_to(put(self.work / "secret.jpg"))
        self.start(options=["--follow-symlinks", *NO_SWEEPS])
        self.assertEqual(set(self.ids()), {"a", "Link", "Link/b"})
        put(outside / "c.jpg")
        item = self.listed("Link/c")
        outside.rename(self.work / "away")
        self.assert_unavailable(item)
        self.expect(self.missing, [("Link", "unreadable", 2)])
        (self.work / "away").rename(outside)
        self.expect_nothing_missing()
        self.assertEqual(self.site.fetch(item), (outside / "c.jpg").read_bytes())

    def test_changes_are_noticed_and_counted_by_the_next_rescan(self):
        self.put("old/gone.jpg")
        content = put(self.media / "a.jpg").read_bytes() + bytes(1 << 20)
        photo = put(self.media / "a.jpg", content)
        self.start()
        item = self.listed("a")
        etags = [self.etag(item)]
        photo.chmod(0o600)
        self.assertEqual((self.etag(item), self.rescan(), self.etag(item)),
                         (etags[0], (0, 0, 0), etags[0]))
        for offset in (len(content) - 1, 300_000):  # Inside and outside of the fingerprint.
            before = photo.stat()
            with photo.open("r+b", buffering=0) as file:
                os.pwrite(file.fileno(), b"x", offset)
                os.utime(photo, ns=(before.st_atime_ns, before.st_mtime_ns))
            self.assertEqual(self.rescan(), (0, 1, 0))
            etags.append(self.etag(item))
        self.assertEqual(len(set(etags)), 3)

        with (self.media / "slow.jpg").open("wb", buffering=0) as slow:
            slow.write(content[:-9])
            self.put("new/deep/b.jpg")
            self.listed("new/deep/b")
            self.assertNotIn("slow", self.ids())
            slow.write(content[-9:])
        self.assertEqual(self.listed("slow")["size"], len(content))
        (self.media / "old/gone.jpg").unlink()
        self.expect(lambda: "old" in self.ids(), False)
        self.assertEqual(self.rescan(), (2, 0, 1))
        run("find", self.media, "-mindepth", "1", "-delete")
        self.expect(self.ids, {})

    def test_a_queue_overflow_loses_nothing(self):
        self.put("a.jpg", "b.jpg")
        self.start()
        home = self.site.home_pid()
        os.kill(home, signal.SIGSTOP)
        for i in range(int(pathlib.Path("/proc/sys/fs/inotify/max_queued_events").read_text())):
            os.utime(self.media / f"{'ab'[i % 2]}.jpg")
        self.put("late/c.jpg")
        os.kill(home, signal.SIGCONT)
        self.listed("late/c")

    def test_a_sweep_finds_what_inotify_does_not_report(self):
        photo = put(self.work / "outside.jpg")
        os.link(photo, self.media / "a.jpg")
        self.start(options=["--sweep-period", "1s"])
        put(photo, photo.read_bytes() + b"more")
        self.expect(lambda: self.listed("a")["size"], photo.stat().st_size)

    def test_ids_survive_moves(self):
        self.put("1/a.jpg", "1/b.jpg", "1/Trip/c.jpg", "1/Deep/In/d.jpg", "2/e.jpg")
        shutil.copy2(self.media / "2/e.jpg", self.media / "2/twin.jpg")
        self.start(self.media / "1", self.media / "2")
        first, item = self.ids(), self.listed("1/Trip/c")
        etag = self.etag(item)
        for old, new in (("a.jpg", "x"), ("b.jpg", "a.jpg"), ("x", "b.jpg"), ("Trip", "../2/Tour")):
            self.move(f"1/{old}", f"1/{new}")
        self.put("1/Trip/c.jpg")
        (self.media / "2/e.jpg").unlink()
        self.expect_ids({"1/a": first["1/b"], "1/b": first["1/a"], "2/twin": first["2/twin"],
                         "2/Tour": first["1/Trip"], "2/Tour/c": first["1/Trip/c"]})
        self.assertNotIn(self.listed("1/Trip/c")["id"], first.values())
        self.assertEqual(self.etag(item), etag)

        shutil.copytree(self.media / "1/Deep", self.media / "2/Deep")
        self.listed("2/Deep/In/d")
        shutil.rmtree(self.media / "1/Deep")
        self.expect_ids({"2" + path[1:]: first[path] for path in first if "Deep" in path})
        self.put("2/Tour/f.jpg")
        self.listed("2/Tour/f")

        before = self.ids()
        self.site.stop()
        self.move("2/Tour", "2/Zoo")
        shutil.copytree(self.media / "1", self.media / "3", copy_function=shutil.copy)
        self.start(self.media / "2", self.media / "3")
        self.assertEqual(self.ids(), {path.replace("1", "3").replace("Tour", "Zoo"): value
                                      for path, value in before.items()})

    def test_a_folder_follows_a_copy_of_itself_but_not_of_one_file(self):
        self.put("Album/CD1/a.jpg", "Trip/a.jpg", "Trip/b.jpg", "Trip/c.jpg")
        put(self.media / "Album/All.m3u", b"CD1/a.jpg\n")
        self.start()
        before = self.ids()
        self.site.stop()
        for name in ("Album", "Trip"):
            shutil.copytree(self.media / name, self.media / "Private" / name,
                            ignore=shutil.ignore_patterns("[bc].jpg"))
            shutil.rmtree(self.media / name)
        self.start()
        self.assertEqual({path for path, value in before.items() if value in self.ids().values()},
                         {"Album", "Album/CD1", "Album/CD1/a", "Trip/a"})

    def test_a_blank_ignore_file_at_the_top_hides_nothing_and_a_linked_one_its_folder(self):
        self.put("Trip/a.jpg", "Private/b.jpg")
        put(self.media / ".hearthignore", b"")
        (self.media / "Private/.hearthignore").symlink_to(put(self.work / "rules", b"*.jpg"))
        self.start()
        self.assertIn("Trip/a", self.ids())
        self.assertNotIn("Private/b", self.ids())
        self.assertEqual(self.scan()["problems"],
                         [{"path": str(self.media / "Private"), "reason": "unreadable"}])

    def test_a_drive_may_be_missing_at_the_first_start_after_87576f2(self):
        site = self.unpack_golden_site()
        with self.assertRaisesRegex(AssertionError, "no such folder"):
            site.run("home", "home", *site.places("home"), "--media", MEDIA_PATH + "-mistyped")
        site.sign()
        site.start(*SERVERS, "home", "ann-gateway")
        site.scanned("ann-gateway")
        recorded = json.loads(GOLDEN.with_suffix(".json").read_bytes())["households"]["ann"]

        def availability():
            items = json.loads(site.through("ann-gateway", "library", "ls", "-r", "--json"))
            return {item["id"]: item.get("available", True) for item in items["items"]}

        ids = [item["id"] for item in recorded["library"]["items"]]
        self.assertEqual(availability(), dict.fromkeys(ids, False))
        self.media.rename(site.folder / "media")
        self.expect(availability, dict.fromkeys(ids, True))

    def test_a_missing_media_folder_keeps_its_items(self):
        self.put("Album/a.jpg")
        self.start()
        item = self.listed("Album/a")
        self.media.rename(self.work / "away")
        self.assert_unavailable(item)
        self.expect(self.missing, [("media", "unreadable", 1)])
        self.site.stop()
        self.media.mkdir()
        self.start()
        self.assertEqual((self.rescan(), self.missing()), ((0, 0, 0), [("media", "empty", 1)]))
        self.assertEqual(self.scan()["problems"],
                         [{"path": str(self.media), "reason": "unreadable"}])
        self.assertIs(self.listed("Album/a")["available"], False)
        self.assert_unavailable(item)
        (self.work / "away").rename(self.media)
        self.expect_nothing_missing()
        self.site.fetch(item)

    def unmount_at_end(self, point):
        self.addCleanup(subprocess.run, ["umount", "-l", point], capture_output=True, check=False)

    @unittest.skipUnless(CAN_MOUNT, "needs a mount namespace")
    def test_an_unmounted_drive_inside_a_media_folder_keeps_its_items(self):
        self.put("a.jpg", "usb/stray.jpg")
        drive, point = put(self.work / "drive/b.jpg").parent, self.media / "usb"
        run("mount", "--bind", drive, point)
        self.unmount_at_end(point)
        self.start()
        ids, item = self.ids(), self.listed("usb/b")
        run("umount", "-l", point)
        self.assert_unavailable(item)
        self.expect(self.missing, [("usb", "unmounted", 1)])
        self.site.stop()
        self.start()
        self.assertEqual(self.missing(), [("usb", "unmounted", 1)])
        run("mount", "-t", "tmpfs", "empty", point)
        self.rescan()
        self.assertEqual(self.missing(), [("usb", "unmounted", 1)])
        run("umount", "-l", point)
        run("mount", "--bind", drive, point)
        self.expect_nothing_missing()
        self.assertEqual(self.ids(), ids)
        self.site.fetch(item)

    def mount_exfat(self, device, point):
        daemon = subprocess.Popen(["mount.exfat-fuse", "-d", device, point],
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(daemon.wait)
        self.unmount_at_end(point)
        self.addCleanup(daemon.kill)
        wait_for("the mount", point.is_mount)
        return daemon

    @unittest.skipUnless(CAN_MOUNT and all(map(shutil.which, ("mount.exfat-fuse", "mkfs.exfat")))
                         and all(os.access(f"/dev/{name}", os.W_OK)
                                 for name in ("fuse", "loop-control")),
                         "needs exfat-fuse, exfatprogs and a loop device")
    def test_an_exfat_drive_is_remounted_and_hangs(self):
        image, point = put(self.work / "image", bytes(8 << 20)), self.work / "usb"
        run("mkfs.exfat", image)
        device = run("losetup", "--find", "--show", image)
        self.addCleanup(run, "losetup", "--detach", device)
        point.mkdir()
        daemon = self.mount_exfat(device, point)
        put(point / "z.jpg")
        put(point / "Trip/a.jpg")
        self.start(self.media, point)
        ids, item = self.ids(), self.listed("usb/Trip/a")
        etag = self.etag(item)
        run("umount", "-l", point)
        daemon.wait(PATIENCE)
        self.expect(self.missing, [("usb", "unmounted", 2)])
        daemon = self.mount_exfat(device, point)
        self.expect_nothing_missing()
        self.assertEqual((self.etag(item), self.rescan()), (etag, (0, 0, 0)))
        (point / "Trip").rename(point / "Tour")
        self.expect_ids({path.replace("Trip", "Tour"): value for path, value in ids.items()})

        self.rescan()
        freeze(daemon)
        self.put("b.jpg")
        self.site.fetch(self.listed("media/b"))
        self.assertEqual((self.rescan(), self.missing()),
                         ((1, 0, 0), [("usb", "not_responding", 2)]))
        self.site.stop()
        self.assertEqual(self.site.process.returncode, 0)

    @long_only  # compat_test upgrades a share, and lost_access_test moves its folder.
    def test_a_share_of_87576f2_follows_its_folder_but_not_its_files(self):
        site = self.unpack_golden_site()
        site.sign()
        site.start(*SERVERS)
        site.spawn("home", "home", *site.places("home"), "--name", "Attic", "--media", self.media,
                   "--admin", "127.0.0.1:0")
        site.start(*HOUSEHOLDS[1:])
        homes = {name: site.scanned(f"{name}-gateway")["id"] for name in ("ann", "bob")}

        def seen_by(name):
            listing = site.through(f"{name}-gateway", "library", "ls", "-r", "--json",
                                   "--home", homes[name], check=False)
            return by_path(json.loads(listing)["items"]) if listing else {"failed": {}}

        def stable(items):
            return {path: (item["id"], item["addedAt"]) for path, item in items.items()}

        recorded = json.loads(GOLDEN.with_suffix(".json").read_bytes())["households"]
        for name in homes:
            self.assertEqual(stable(seen_by(name)),
                             stable(by_path(recorded[name]["library"]["items"])))
        self.assertEqual(seen_by("ann")["Music/Песня"]["audioCodec"], "vorbis")

        self.move("Photos", "Pictures")
        self.put("Photos/private.jpg")
        self.expect(lambda: set(seen_by("bob")),
                    {"Pictures", "Pictures/Colours", "Pictures/Été", "Pictures/Été/Skizze"})
        padded_film(self.media / "Pictures/Big.mp4", 64)
        (film,) = wait_for("the film", lambda: [item for item in seen_by("bob").values()
                                                if item.get("kind") == "video"], pause=0.3)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(film["mediaUrl"], timeout=PATIENCE) as stream:
            stream.read(1000)
            (self.media / "Private").mkdir()
            for name in os.listdir(self.media / "Pictures"):
                self.move(f"Pictures/{name}", f"Private/{name}")
            (self.media / "Pictures").rmdir()
            self.expect(lambda: seen_by("bob"), {})
            self.assertRaises((http.client.IncompleteRead, ConnectionError), stream.read)
        self.assertEqual(seen_by("ann")[f"Private/{film['title']}"]["id"], film["id"])


if __name__ == "__main__":
    enter_mount_namespace()
    unittest.main(verbosity=2)
