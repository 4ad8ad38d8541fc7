"""A share that hangs, returns and fills slowly costs only its own files. It is a FUSE file system,
and its daemon is stopped. `HEARTH_SEED` and `HEARTH_ROUNDS` choose the runs of the seeded test."""

import functools
import http.client
import json
import os
import random
import re
import resource
import signal
import subprocess
import threading
import time
import unittest
import urllib.parse

from access.model_media import wav
from cluster import freeze, in_background, timed, wait_for
from harness import plain_request
from library.catalogue.disks import mount_share
from library.films.evening_library import put
from library.personal.works_site import WorksSite, name_of
from suite import POLL_S, long_only, sweep

SPIN_UP_S = sweep(7, 13)  # How long a sleeping disk stays silent.
COPY_PAUSE_S = 1  # Between two pieces of a slow copy.
HANG_NOTICED_S = 30


class ShareSite(WorksSite):
    """The share is mounted at Music/Attic. Other computers write to `self.server`."""

    def setUp(self):
        super().setUp()
        self.server, self.point = self.work / "server", self.music / "Attic"
        self.songs = {}
        for path in (self.server / "Old/a.wav", self.server / "Old/b.wav", self.music / "c.wav"):
            self.put_song(path)
        self.daemon = mount_share(self, self.server, self.point)

    def start(self, *flags, hangs=False):
        self.pc.up("--standalone", "--sweep-period", "2s", *(flags or ["--media", self.music]))
        self.pc.settle(gauge=not hangs)

    def put_song(self, path):
        self.songs[path.name] = wav(len(self.songs) + 1)
        put(path, self.songs[path.name])

    def tracks(self):
        return {each["fileName"]: each for each in self.pc.view("tracks")
                if each["fileName"] in self.songs}

    def play(self, track):
        """The status, and the song or the problem."""
        status, _, body = plain_request(self.pc.port, urllib.parse.urlsplit(track["mediaUrl"]).path)
        return status, body if status == 200 else json.loads(body)

    def assert_plays(self, name):
        self.assertEqual(self.play(self.tracks()[name]), (200, self.songs[name]))

    def out_of_reach(self):
        return {name for name, each in self.tracks().items() if each.get("available") is False}

    def missing(self):
        return [(name_of(each["path"]), each["reason"])
                for each in self.pc.call("GET", "scan").get("missing", [])]

    def await_hang(self, name):
        wait_for("the hang", lambda: self.missing() == [(name, "not_responding")], pause=POLL_S)

    def await_return(self):
        wait_for("the share", lambda: not self.missing() and not self.out_of_reach(), pause=POLL_S)


class SeededShareTest(ShareSite):
    def visit(self, chance, is_over):
        """Somebody browses and plays. Only a hang may cost a song, and only one on the share."""
        while not is_over.wait(POLL_S):
            hangs_before = self.hangs
            tracks = self.tracks()
            for name, track in tracks.items():
                self.assertEqual(track["size"], len(self.songs[name]), f"{name} is listed in part")
            name = chance.choice(sorted(tracks))
            try:
                status, body = self.play(tracks[name])
            except (http.client.IncompleteRead, ConnectionError):
                status, body = 503, {"code": "item_unavailable"}
            may_fail = (self.hangs % 2 or self.hangs != hangs_before) and name in self.on_share()
            if status != 200 and may_fail:
                self.assertEqual((status, body["code"]), (503, "item_unavailable"))
            else:
                self.assertEqual((name, status, body), (name, 200, self.songs[name]))

    def on_share(self):
        return {each.name for each in self.server.rglob("*.wav")}

    def spin_up(self, _):
        freeze(self.daemon)
        playing = in_background(lambda: self.assert_plays("a.wav"))
        time.sleep(SPIN_UP_S)
        self.assertEqual((self.missing(), self.out_of_reach()), ([], set()))
        self.daemon.send_signal(signal.SIGCONT)
        playing()

    def fill_slowly(self, chance):
        name = f"slow {len(self.songs)}.wav"
        song = self.songs[name] = wav(len(self.songs) + 1)
        cuts = sorted(chance.sample(range(100, len(song)), chance.randint(5, 8)))
        scan_at = chance.choice(cuts)
        with (self.server / name).open("wb", buffering=0) as file:
            for start, end in zip([0, *cuts], [*cuts, len(song)], strict=True):
                file.write(song[start:end])
                if end == scan_at:
                    self.pc.call("POST", "rescan", status=202)
                time.sleep(COPY_PAUSE_S)
        wait_for(name, lambda: name in self.tracks(), pause=POLL_S)
        self.assert_plays(name)

    def hang(self, _):
        before = {name: each["id"] for name, each in self.tracks().items()}
        self.hangs += 1
        freeze(self.daemon)
        self.put_song(self.music / (local := f"local {len(self.songs)}.wav"))
        with timed("share.hang_is_noticed_s", HANG_NOTICED_S):
            first = self.play(self.tracks()["b.wav"])
        self.await_hang("Attic")
        for status, problem in (first, self.play(self.tracks()["a.wav"])):
            self.assertEqual((status, problem["code"]), (503, "item_unavailable"))
            self.assertIn("'Attic'", problem["detail"])
        cookie = self.cookie_of("Ben")
        seen = json.loads(self.pc.at_public(f"/api/v1/{self.pc.base}/views/tracks", cookie)[2])
        status, _, body = self.pc.at_public(seen["items"][0]["mediaUrl"], cookie)
        self.assertEqual((status, b"Attic" in body), (503, False), "Ben sees only Attic/Old")
        self.assertEqual(self.out_of_reach(), self.on_share())
        wait_for(local, lambda: local in self.tracks(), pause=POLL_S)
        self.pc.rescan(gauge=False)  # The share still hangs.
        self.assertEqual(self.out_of_reach(), self.on_share())
        self.daemon.send_signal(signal.SIGCONT)
        self.await_return()
        self.hangs += 1
        self.pc.rescan(tiles=False)
        self.assertLessEqual(before.items(), {n: x["id"] for n, x in self.tracks().items()}.items())

    def test_people_browse_and_play_whatever_the_share_does(self):
        self.start()
        self.limit_ben("Attic/Old")
        self.hangs = 0
        first = int(os.environ.get("HEARTH_SEED", "1"))
        for seed in range(first, first + int(os.environ.get("HEARTH_ROUNDS", sweep(1, 4)))):
            chance, is_over = random.Random(seed), threading.Event()
            steps = chance.sample([self.spin_up, self.fill_slowly, self.hang], 3)
            print(f"seed {seed}: {[each.__name__ for each in steps]}", flush=True)
            people = [in_background(functools.partial(self.visit, random.Random(chance.random()),
                                                      is_over)) for _ in range(2)]
            try:
                for step in steps:
                    step(chance)
            finally:
                is_over.set()
                self.daemon.send_signal(signal.SIGCONT)
            for person in people:
                person()


@long_only
class OtherHangsTest(ShareSite):
    def test_a_share_that_hangs_at_the_start_and_is_mounted_anew(self):
        self.start()
        self.pc.stop()
        freeze(self.daemon)
        self.put_song(self.music / "d.wav")
        self.start(hangs=True)
        self.assertEqual(self.out_of_reach(), {"a.wav", "b.wav"})
        self.assert_plays("d.wav")
        subprocess.run(["fusermount", "-uz", self.point], check=True)
        self.daemon = mount_share(self, self.server, self.point)
        self.await_return()
        self.assert_plays("a.wav")

    def test_a_media_folder_that_hangs_as_a_whole(self):
        self.start("--media", self.point / "Old")
        freeze(self.daemon)
        self.await_hang("Old")
        self.assertEqual(self.out_of_reach(), {"a.wav", "b.wav"})
        self.pc.rescan(gauge=False)  # The folder still hangs.
        self.daemon.send_signal(signal.SIGCONT)
        self.await_return()
        self.assert_plays("a.wav")

    def test_a_linked_folder_that_hangs(self):
        top = self.work / "top"
        self.put_song(top / "d.wav")
        (top / "Link").symlink_to(self.point / "Old")
        self.start("--media", top, "--follow-symlinks")
        freeze(self.daemon)
        waiting = [in_background(lambda: self.play(self.tracks()["a.wav"])[0]) for _ in range(12)]
        self.put_song(top / "e.wav")
        self.await_hang("Link")
        self.assertEqual({result() for result in waiting}, {503})
        wait_for("the new song", lambda: "e.wav" in self.tracks(), pause=POLL_S)
        self.assert_plays("e.wav")


class LocalDiskTest(WorksSite):
    def test_a_scan_on_request_leaves_out_a_file_that_is_being_copied(self):
        song = wav(1)
        with (self.music / "slow.wav").open("wb", buffering=0) as file:
            file.write(song[:-900])
            self.pc.rescan(gauge=False)  # The open file keeps the gauge up.
            self.assertNotIn("slow.wav", [each["fileName"] for each in self.pc.view("tracks")])
            file.write(song[-900:])
        self.pc.rescan()
        self.assertEqual(self.item("slow.wav")["size"], len(song))

    def test_a_lack_of_descriptors_is_named_and_changes_no_item(self):
        before = self.pc.view("tracks")
        token = {"Authorization": f"Bearer {(self.pc.data / 'token').read_text().strip()}"}
        connection = self.pc.page.connection()
        self.addCleanup(connection.close)

        def ask(method, path):
            connection.request(method, path, headers=token)
            return json.loads(connection.getresponse().read())

        def get(path):
            return ask("GET", f"/api/v1/{self.pc.base}/{path}")

        get("scan")
        limits = resource.prlimit(self.pc.process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(self.pc.process.pid, resource.RLIMIT_NOFILE, (8, limits[1]))
        problem = ask("GET", urllib.parse.urlsplit(before[0]["mediaUrl"]).path)
        self.assertIn("too many open files", problem["detail"])
        ask("POST", f"/api/v1/{self.pc.base}/rescan")
        wait_for("the scan's try", lambda: get("scan")["state"] == "idle" or
                 re.search("scan.no_descriptors", self.pc.log()))
        self.assertEqual(get("views/tracks")["items"], before)
        self.assertEqual(get("scan").get("missing", []), [])
        resource.prlimit(self.pc.process.pid, resource.RLIMIT_NOFILE, limits)
        self.pc.settle(tiles=False)
        self.assertEqual((self.pc.view("tracks"), self.pc.call("GET", "scan")["problems"]),
                         (before, []))


if __name__ == "__main__":
    unittest.main()
