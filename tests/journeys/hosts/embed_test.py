"""The promises of hearth/home.h, seen from C programs that are built against an installation."""

import contextlib
import http.client
import os
import re
import resource
import shutil
import signal
import socket
import subprocess
import unittest
import wave
from pathlib import Path

import host_program as c
from cluster import timed
from home_api import OPENER, download
from host_site import HostTest
from household import MEDIA, TRACK, digest, fetch
from machine import eventually, run
from outputs import upnp

FILMS = MEDIA / "Films"


def process_state(home):
    """What a library must leave as it found it."""
    proc = Path(f"/proc/{home.pid}")
    return {"locale and signals": home.call("process"),
            "limits": (proc / "limits").read_text(),
            "umask": re.search(r"Umask:.*", (proc / "status").read_text())[0],
            "folder": (proc / "cwd").readlink()}


def resources(home):
    proc = Path(f"/proc/{home.pid}")
    return {"threads": len(os.listdir(proc / "task")), "descriptors": os.listdir(proc / "fd"),
            "children": run("ps", "-o", "comm=", "--pid", home.pid, "--ppid", home.pid)}


def network_ports(home):
    """The sockets on which the host's process listens beyond loopback."""
    return [line for line in run("ss", "-Htlnp").splitlines()
            if f"pid={home.pid}," in line and "127.0.0.1:" not in line]


class EmbedTest(HostTest):
    def stop(self, home):
        with timed("embed.stop_s", 1):
            home.call("stop")

    def test_it_exports_the_functions_of_the_header_and_brings_no_allocator(self):
        library = self.prefix / "lib/libhearth-home.so"
        header = (self.prefix / "include/hearth/home.h").read_text()
        exported = re.findall(r" [^A] (\w+)", run("nm", "--dynamic", "--defined-only", library))
        self.assertCountEqual(exported, re.findall(r"\b(hearth_\w+)\(", header))
        self.assertIn("soname: [libhearth-home.so.1]", run("readelf", "--dynamic", library))
        self.assertNotIn("malloc", run("ldd", library))

    def test_the_example_builds_with_cmake_and_runs_twice(self):
        command = [*self.pc.as_user,
                   c.build_with_cmake(self.prefix / c.EXAMPLE, self.work, self.prefix)]
        with (c.running_example(*command, "one", self.music) as first,
              c.running_example(*command, "two", self.music) as second):
            for track in eventually(lambda: (first.find("dawn"), second.find("dawn"))):
                self.assertEqual(download(track["mediaUrl"]), TRACK.read_bytes())
            run(*command, "one", self.music, code=1)

    def test_folders_that_no_start_has_recorded_are_read_from_the_library(self):
        track = self.home.start().find("dawn")
        self.home.call("stop")
        (self.pc.folder / "data/media_folders").unlink()
        self.other.call("create", "data")
        self.assertEqual(self.other.start().find("dawn")["id"], track["id"])
        self.assertEqual(self.other.status().folders, [self.music])

    def start_managed(self, home):
        home.call("set", "home.manage", "true")
        home.call("set", "home.media_roots", self.work)
        return home.start()

    def test_an_option_turns_the_owners_pages_on(self):
        def offered(api):
            can = api.request("session")["can"]
            return [name for name in ("manage", "lan", "setup", "scrobbling") if can[name]]

        self.assertEqual(offered(self.home.start()), [])
        self.home.call("stop")
        self.home.call("set", "home.manage", "perhaps", result=c.INVALID)
        api = self.start_managed(self.home)
        self.assertEqual(offered(api), ["manage", "lan"])
        self.assertEqual(api.request("manage/doctor", "POST")["findings"], [])
        self.assertEqual(network_ports(self.home), [])
        self.assertTrue(api.request("lan", "PUT", {"enabled": True})["enabled"])

    def test_the_owner_and_the_host_keep_each_others_folders(self):
        api, added = self.start_managed(self.home), self.work / "Added"
        added.mkdir()
        self.home.call("add", FILMS)
        api.request("manage/folders", "POST", {"path": str(added)})
        self.assertEqual(self.home.status().folders, [self.music, FILMS, added])
        self.home.call("stop")
        self.other.create("data", self.music)
        self.start_managed(self.other)
        self.assertEqual(self.other.status().folders, [self.music, added])

    def test_the_owner_restores_a_backup(self):
        def is_restored():
            with contextlib.suppress(OSError, http.client.HTTPException):  # The home restarts.
                return api.request("manage/restore")["state"] == "done"

        api, backup = self.start_managed(self.home), self.work / "backup"
        item = f"items/{api.find('dawn')['id']}"
        api.call(f"{item}/favourite", "PUT")
        self.pc.hearth("backup", "create", "--data", "data", backup)
        api.call(f"{item}/favourite", "DELETE")
        api.request("manage/restore", "POST", {"path": str(backup)})
        eventually(lambda: self.assertTrue(is_restored()))
        self.assertTrue(api.call(item)["favouriteAt"])

    def test_a_removed_or_replaced_installation_is_only_reported(self):
        api, prober = self.home.start(), self.prefix / "bin/hearth-prober"
        moved = prober.rename(self.work / prober.name)
        try:
            self.assertIn(f"{prober} is missing", self.home.wait_for("warning").message)
        finally:
            shutil.copy(moved, prober)
        self.assertIn("restart the program that runs", self.home.wait_for("warning").message)
        self.assertEqual(download(api.find("dawn")["mediaUrl"]), TRACK.read_bytes())

    def test_null_and_wrong_order_are_errors(self):
        for verb in ("set", "add", "remove", "start", "stop", "join", "cancel", "status", "event",
                     "readable"):
            self.assertIn("NULL", self.other.call(verb, "0", result=c.INVALID)[0])
        self.other.call("create", result=c.INVALID)
        for verb in ("set", "add", "remove", "join"):
            self.home.call(verb, result=c.INVALID)
        self.home.call("stop", result=c.STATE)
        self.home.call("cancel", result=c.STATE)
        self.home.call("start")
        self.home.call("start", result=c.STATE)
        self.home.call("set", "home.name", "Attic", result=c.STATE)

    def test_bad_input_is_explained_and_changes_nothing(self):
        self.assertIn("'home.name'", self.home.call("set", "nmae", "x", result=c.INVALID)[0])
        self.home.call("set", "home.name", "Attic")
        for key in ("home.name", "home.http", "home.media", "home.transcode_jobs"):
            self.assertIn(key, self.home.call("set", key, "\udcff", result=c.INVALID)[0])
        for path in ("Musik", TRACK, "é" * 2000):
            self.home.call("add", path, result=c.NOT_FOUND)
        self.home.call("remove", FILMS, result=c.NOT_FOUND)
        self.home.call("join", "hearth://", result=c.INVALID)
        with socket.create_server(("127.0.0.1", 0)) as taken:
            self.home.call("set", "home.http", f"127.0.0.1:{taken.getsockname()[1]}")
            self.home.call("start", result=c.CONFLICT)
            self.home.call("set", "home.http")
            self.assertEqual(self.home.start().request("homes")["homes"][0]["name"], "Attic")

    def test_two_homes_restart_and_leave_the_process_as_it_was(self):
        self.other.create("other", FILMS)
        before, held = process_state(self.home), resources(self.home)
        self.assertEqual(before["locale and signals"], ["C"])
        music, films = self.home.start(), self.other.start()
        track = music.find("dawn")
        self.assertEqual((films.search("dawn"), self.other.status().files), ([], 2))
        for task in Path(f"/proc/{self.home.pid}/task").iterdir():
            with contextlib.suppress(OSError):  # The thread may have ended.
                mask = int(re.search(r"SigBlk:\t(\w+)", (task / "status").read_text())[1], 16)
                for number in (signal.SIGPIPE, signal.SIGTERM, signal.SIGCHLD):
                    self.assertEqual(mask >> (number - 1) & 1, task.name != str(self.home.pid))
        self.home.call("stop")
        self.assertTrue(download(films.find("upright")["thumbnailUrl"]).startswith(b"\xff\xd8"))
        self.assertEqual(self.home.start().find("dawn")["id"], track["id"])
        self.assertEqual(process_state(self.home), before)
        self.home.call("stop")
        self.other.call("stop")
        eventually(lambda: self.assertEqual(resources(self.home), held))

    @unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
    def test_dlna_changes_no_signal_and_leaves_no_thread(self):
        def serve_once():
            self.home.start()
            self.assertIn(b"MediaServer", download(upnp.discover()))
            self.assertEqual(process_state(self.home), before)
            self.stop(self.home)

        def is_released():
            left = resources(self.home)
            # GLib keeps the eventfd of its default main context for the life of the process.
            self.assertLessEqual(len(left["descriptors"]), len(held["descriptors"]) + 1)
            self.assertEqual(left["threads"], held["threads"])

        before, held = process_state(self.home), resources(self.home)
        self.home.call("set", "home.dlna", "lo")
        for _ in range(2):
            serve_once()
            eventually(is_released)

    def test_folders_change_while_it_runs_and_are_remembered(self):
        api = self.home.start()
        self.home.call("add", f"{FILMS}/")
        self.home.call("add", FILMS)
        eventually(lambda: api.find("upright"))
        self.home.call("remove", f"{self.music}/")
        eventually(lambda: self.assertEqual(api.search("dawn"), []))
        self.home.call("destroy")
        self.home.call("create", "data")
        self.assertEqual(self.home.status().folders, [FILMS])
        self.home.call("add", self.music)
        self.assertEqual(self.home.status().folders, [self.music])

    def test_events_follow_the_disk(self):
        self.assertEqual(self.home.call("readable"), ["0"])
        self.home.call("event", 10, result=c.TIMEOUT)
        self.home.start()
        shutil.copy(FILMS / "Upright.mp4", self.music)
        self.home.wait_for("library_changed")
        away = self.music.rename(self.work / "away")
        self.assertEqual(self.home.wait_for("folder_missing").value, str(self.music))
        away.rename(self.music)
        self.home.wait_for("folder_back")
        self.home.call("stop")
        self.assertEqual(self.home.call("readable"), ["1"])
        self.home.wait_for("stopped")
        self.assertEqual(self.home.call("readable"), ["0"])

    def test_the_queue_keeps_the_newest_events(self):
        events = self.overflow_and_stop(self.home.start())
        self.assertGreater(events[0].lost, 0)
        self.assertEqual((events[-1].type, events[-1].lost), ("stopped", 0))

    def test_stop_waits_for_no_reader_and_leaves_nothing(self):
        with wave.open(str(self.music / "silence.wav"), "wb") as sound:
            sound.setparams((2, 2, 44100, 0, "NONE", ""))
            sound.writeframes(bytes(32 << 20))
        many = self.work / "Many"
        many.mkdir()
        for number in range(3000):
            os.link(self.music / TRACK.name, many / f"{number}.mp3")
        held = resources(self.home)
        item = self.home.start().find("silence")
        for url in [item["mediaUrl"]] * 8 + [item["transcodeUrl"] + "?format=lpcm"]:
            OPENER.open(url).close()  # A write to this socket raises SIGPIPE.
            self.enterContext(OPENER.open(url)).read(1000)
        self.home.call("add", many)
        eventually(lambda: self.assertGreater(self.home.status().files, 2))
        self.stop(self.home)
        eventually(lambda: self.assertEqual(resources(self.home), held))

    def assert_survives_disk(self, home, spoil, mend):
        api = home.start()
        track = api.find("dawn")["id"]
        spoil()
        with self.assertRaises((OSError, http.client.HTTPException)):
            for _ in range(1000):
                api.call(f"items/{track}/plays", "POST")
        self.assertEqual(home.wait_for("error").error, c.DISK)
        self.assertEqual(home.status().state, "failed")
        home.call("start", result=c.DISK)
        mend()
        self.assertEqual(home.start().find("dawn")["id"], track)

    def test_failing_writes_are_an_error_event(self):
        def limit(size):
            resource.prlimit(self.home.pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))

        self.assert_survives_disk(self.home, lambda: limit(1),
                                  lambda: limit(resource.RLIM_INFINITY))

    def test_a_full_disk_is_a_warning_and_passes(self):
        unshare = ("unshare", "--mount", "--map-root-user")
        if subprocess.call([*unshare, "true"]) != 0:
            self.skipTest("a small disk needs a mount namespace of its own")
        home, _ = self.run_host(*unshare, "sh", "-ec",
                                'mount --mkdir -t tmpfs -o size=2m tmpfs small; exec "$0"')
        home.create("small/data", self.music)
        filler = Path(f"/proc/{home.pid}/cwd/small/filler")
        api = home.start()
        track = api.find("dawn")
        self.assertRaises(OSError, filler.write_bytes, bytes(2 << 20))
        home.wait_for("warning")
        self.assertRaises(OSError, api.call, f"items/{track['id']}/plays", "POST")
        home.call("stop")
        home.call("start")
        self.assertTrue(download(track["mediaUrl"]))
        filler.unlink()

        def play():
            try:
                api.call(f"items/{track['id']}/plays", "POST")
            except (OSError, http.client.HTTPException) as error:
                self.fail(error)

        eventually(play)
        self.assertEqual(home.status().state, "running")

    def test_a_host_may_ignore_sigchld_or_run_out_of_descriptors(self):
        home, _ = self.run_host("--ignore-signal=CHLD")
        home.create("data", self.music)
        limits = resource.prlimit(home.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(home.pid, resource.RLIMIT_NOFILE, (16, limits[1]))
        home.call("start", result=c.RESOURCES)
        resource.prlimit(home.pid, resource.RLIMIT_NOFILE, limits)
        self.assertTrue(download(home.start().find("dawn")["transcodeUrl"] + "?format=lpcm"))

    def test_a_running_home_creates_an_account_and_a_stopped_one_pairs(self):
        invitation = self.machine("server").start(
            "serve", "--data", "data", "--public", "127.0.0.1", until=r"(hearth://\S+)\n")[1]
        manager = ("--data", "data/manager")
        self.other.create("other", FILMS)
        before, held = process_state(self.home), resources(self.home)
        self.home.call("set", "home.http", "127.0.0.1:0")
        api = self.home.start()
        track = api.find("dawn")
        with socket.create_server(("127.0.0.1", 0)) as mute:
            address = f"127.0.0.1:{mute.getsockname()[1]}"
            elsewhere = re.sub(r"127\.0\.0\.1(:\d+)?", address, invitation)
            self.other.call("start")
            self.other.call("join", elsewhere)
            self.stop(self.other)
            self.assertEqual(self.other.wait_for("join_failed").error, c.CANCELLED)
        self.home.call("join", elsewhere)
        self.assertEqual(self.home.wait_for("join_failed").error, c.NETWORK)

        self.home.call("join", invitation, "ann")
        self.assertEqual(os.stat(self.home.wait_for("recovery_key").value).st_mode & 0o777, 0o600)
        joined = self.home.wait_for("joined")
        self.home.wait_for("online")
        self.home.call("join", invitation, result=c.STATE)
        self.assertEqual(self.home.status()[:3], ("running", "joined", True))
        self.assertEqual(download(track["mediaUrl"]), TRACK.read_bytes())
        eventually(lambda: self.pc.hearth("get", track["id"], "-o", "relayed", *manager))
        self.assertEqual(digest(self.pc.folder / "relayed"), fetch(self.pc, track["id"]))

        self.other.call("join", invitation, "ann")
        self.assertEqual(self.other.wait_for("join_failed").error, c.CONFLICT)
        self.other.call("join", invitation)
        self.other.wait_for("pairing_code")
        self.other.call("cancel")
        self.assertEqual(self.other.wait_for("join_failed").error, c.CANCELLED)
        self.other.call("join", invitation)
        self.pc.hearth("pair", self.other.wait_for("pairing_code").value, "--yes", *manager)
        self.assertEqual(self.other.wait_for("joined"), joined)
        self.assertEqual(network_ports(self.home), [])
        self.other.call("set", "home.direct", "lan")
        self.other.call("start")
        self.other.wait_for("online")
        self.assertEqual(len(network_ports(self.other)), 1)
        self.stop(self.home)
        self.stop(self.other)
        self.assertEqual(process_state(self.home), before)
        eventually(lambda: self.assertEqual(resources(self.home), held))


if __name__ == "__main__":
    unittest.main()
