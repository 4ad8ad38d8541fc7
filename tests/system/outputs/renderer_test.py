"""`hearth play` and `hearth renderer` against gmediarender, which plays in real time."""

import os
import signal
import subprocess
import unittest

from cluster import Cluster, wait_for
from outputs import busy_tv
from outputs import upnp
from outputs.friends_lan import PHONE, TV, LanTest, end
from people import NOT_FOUND, TRY_AGAIN, UNREACHABLE, USAGE
from suite import long_only

TRACKS = [("Short", "One.mp3", 0.2), ("Short", "Two.flac", 1), ("Short", "Intro.mp3", 1),
          ("Long", "Intro.mp3", 100), ("Long", "Ballad.wma", 100),
          ("Pruned", "First.mp3", 60), ("Pruned", "Deleted.mp3", 1), ("Pruned", "Last.mp3", 60),
          ("Alias", "Lossless.flac", 20),
          ("Joined", "Head.flac", 6), ("Joined", "Body.flac", 6), ("Joined", "Tail.flac", 3)]
COMMAND_PAUSE_S = 1  # Between polls that start a process.
PROFILE = """[[profile]]
name = "kitchen"
match = ["Radio"]
audio = [{ mime = ["audio/mpeg", "audio/x-flac"] }]
"""


class GmediarenderTest(LanTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        command = ["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "sine=r=16000"]
        for number, (album, name, seconds) in enumerate(TRACKS, 1):
            path = cls.work / "media" / album / name
            path.parent.mkdir(parents=True, exist_ok=True)
            command += ["-t", str(seconds), "-b:a", "32k", "-metadata", f"album={album}",
                        "-metadata", f"track={number}", path]
        subprocess.run(command, check=True)
        profiles = cls.work / "profiles.toml"
        profiles.write_text(PROFILE)
        cls.cluster = Cluster([cls.work / "media"], regions="eu",
                              options=["--dlna-profiles", profiles])
        cls.addClassCleanup(cls.cluster.close)
        cls.environment = cls.cluster.start().scanned(len(TRACKS)).environment

    def setUp(self):
        """Each test has a new process, which Hearth knows as the same renderer."""
        self.enterContext(self.as_device())
        self.log = self.work / "renderer.log"
        with self.log.open("w") as out:
            self.process = subprocess.Popen(
                ["gmediarender", "-I", "eth0", "-f", "Kitchen\nRadio", "--logfile", "stdout",
                 "--gstout-audiopipe", "fakesink sync=true"], stdout=out, stderr=out,
                env={"PATH": os.environ["PATH"], "HOME": str(self.work)})
        self.addCleanup(end, self.process)
        wait_for("the renderer", lambda: "Ready for rendering" in self.log.read_text()
                 or self.process.poll() is not None)
        self.assertIsNone(self.process.poll(), self.log.read_text())
        with upnp.Ssdp(TV) as ssdp:
            ssdp.search("urn:schemas-upnp-org:device:MediaRenderer:1")
            self.device = upnp.Server(ssdp.receive()["location"])

    def transport(self, action, **arguments):
        return self.device.call(action, "AVTransport", InstanceID=0, **arguments)

    def view(self, name):
        with self.namespace(self.laptop):
            return self.cluster.pages(f"homes/{self.cluster.home()['id']}/views/{name}")

    def reaches(self, state, position_ms=0):
        def status():
            now = self.hearth("renderer", "status")
            return now["state"] == state and now["positionMs"] >= position_ms and now
        return wait_for(state, status, pause=COMMAND_PAUSE_S)

    def device_reaches(self, clock):
        wait_for(clock, lambda: self.transport("GetPositionInfo")["RelTime"] >= clock, pause=0.3)


class RendererTest(GmediarenderTest):
    def test_an_album_of_short_tracks_plays_through_and_is_counted(self):
        self.assertRegex(self.run_hearth("renderer", "ls").stdout, rf"^Kitchen\?Radio +{TV}")
        self.assertEqual(self.hearth("play", "short", "--on", "KITCHEN")["length"], 3)
        self.assertNotIn("error", self.reaches("finished"))
        played = sorted((item for item in self.view("most-played") if item["album"] == "Short"),
                        key=lambda item: item["playedAt"])
        self.assertEqual([(item["title"], item["playCount"]) for item in played],
                         [("One", 1), ("Two", 1), ("Intro", 1)])

    def test_the_controls_reach_the_device_and_the_home_keeps_the_position(self):
        self.assertFalse(self.hearth("play", "Long", "--on", TV)["transcoded"])
        self.hearth("renderer", "seek", "0:40")
        self.device_reaches("0:00:41")
        for command, state in (("pause", "PAUSED_PLAYBACK"), ("resume", "PLAYING"),
                               ("stop", "STOPPED")):
            self.hearth("renderer", command)
            self.assertEqual(self.transport("GetTransportInfo")["CurrentTransportState"], state)
        self.assertGreaterEqual(self.hearth("play", "--resume")["positionMs"], 40_000)
        self.device_reaches("0:00:42")
        self.assertEqual(self.hearth("renderer", "volume", "40%"), {"volume": 40})
        self.assertEqual(self.hearth("renderer", "volume", "-5"), {"volume": 35})

        self.assertTrue(self.hearth("renderer", "next")["transcoded"])
        self.hearth("renderer", "seek", "1:00")
        self.device_reaches("0:00:01")
        self.reaches("playing", 61_000)
        self.fails(NOT_FOUND, "last track", "renderer", "next")
        self.fails(USAGE, "past the end", "renderer", "seek", "+5:00")
        self.assertEqual(self.hearth("renderer", "previous")["index"], 0)

    @long_only  # renderer_habits_test.py measures a converted film after a seek.
    def test_a_seek_in_a_converted_track_gives_the_device_its_rest(self):
        self.addCleanup(self.run_hearth, "renderer", "stop")
        self.hearth("play", "Long", "--on", TV)
        self.assertTrue(self.hearth("renderer", "next")["transcoded"])
        whole = upnp.request(self.transport("GetPositionInfo")["TrackURI"]).body
        self.hearth("renderer", "seek", "1:00")
        rest = upnp.request(self.transport("GetPositionInfo")["TrackURI"]).body
        self.assertAlmostEqual(len(rest) / len(whole), 0.4, delta=0.02)

    def test_the_queue_halts_when_somebody_else_uses_the_device(self):
        self.hearth("play", "Long/", "--on", TV)
        self.reaches("playing")
        url = self.transport("GetPositionInfo")["TrackURI"]
        self.assertEqual(upnp.request(url, source=PHONE).status, 403)
        self.transport("Stop")
        self.assertEqual(self.reaches("stopped")["index"], 0)
        self.assertRaises(ConnectionRefusedError, upnp.request, url)
        self.hearth("renderer", "resume")
        self.reaches("playing")
        self.transport("Stop")
        self.transport("SetAVTransportURI", CurrentURIMetaData="",
                       CurrentURI=(self.work / "media/Long/Intro.mp3").as_uri())
        self.transport("Play", Speed=1)
        self.assertIn(self.hearth("renderer", "stop")["state"], ("taken_over", "stopped"))
        self.assertEqual(self.transport("GetTransportInfo")["CurrentTransportState"], "PLAYING")

    def listed(self, title):
        return next((item for item in self.view("tracks") if item["title"] == title), None)

    def test_the_queue_is_still_saved_after_one_of_its_tracks_was_deleted(self):
        self.hearth("play", "Pruned", "--on", TV)
        (self.work / "media/Pruned/Deleted.mp3").unlink()
        wait_for("the deletion", lambda: not self.listed("Deleted"))
        self.assertEqual(self.hearth("renderer", "next")["item"]["title"], "Last")
        self.hearth("renderer", "stop")
        resumed = self.hearth("play", "--resume")
        self.assertEqual((resumed["item"]["title"], resumed["length"]), ("Last", 2))

    def test_a_track_plays_once_its_drive_is_back(self):
        track = self.listed("First")["id"]
        away = (self.work / "media").rename(self.work / "away")
        try:
            wait_for("the loss", lambda: self.listed("First").get("available") is False)
            self.assertIn("cannot play", self.run_hearth("play", track, "--on", TV).stderr)
        finally:
            away.rename(self.work / "media")
        wait_for("the drive", lambda: self.listed("First").get("available", True))
        self.hearth("renderer", "resume")
        self.reaches("playing")

    def test_a_profile_may_name_a_format_by_an_alias(self):
        self.assertFalse(self.hearth("play", "Alias/Lossless.flac", "--on", TV)["transcoded"])
        self.hearth("renderer", "stop")

    def test_mistakes_and_absences_are_explained(self):
        self.fails(USAGE, r"several items.*(\n.*Intro \(Intro.mp3\)){2}", "play", "intro",
                   "--on", TV)
        self.assertIn("For the folder", self.run_hearth("m3u", "Long").stderr)
        self.assertEqual(self.hearth("renderer", "ls", "--interface", "lo")["renderers"], [])
        self.fails(NOT_FOUND, "found Kitchen", "play", "Long", "--on", "Bath")
        self.fails(USAGE, "like 90", "renderer", "seek", "1:75")
        self.fails(USAGE, "0 to 100", "renderer", "volume", "101")
        self.hearth("play", "long/intro.mp3", "--on", TV)
        self.process.send_signal(signal.SIGSTOP)
        self.fails(UNREACHABLE, "Radio .* does not answer", "renderer", "stop")


class BusyRendererTest(GmediarenderTest):
    def setUp(self):
        super().setUp()
        self.tv = self.enterContext(busy_tv.BusyTv(self.device))
        self.addCleanup(self.run_hearth, "renderer", "stop")

    def play(self, title):
        return self.hearth("play", title, "--on", busy_tv.NAME)

    def assert_plays(self, playback, index):
        self.assertEqual((playback["index"], playback.get("error")), (index, None))
        self.assertEqual(self.transport("GetTransportInfo")["CurrentTransportState"], "PLAYING")

    def test_short_tracks_play_although_the_device_forgets_the_uri_before_play(self):
        # After a track's end, gmediarender reads the next URI at once, and then drops it.
        self.tv.delays["Play"] = 0.3
        self.play("Short")
        ended = wait_for("the end", lambda: (now := self.hearth("renderer", "status"))["state"]
                         in ("finished", "failed") and now, pause=COMMAND_PAUSE_S)
        self.assertEqual((ended["state"], ended.get("error")), ("finished", None))

    def test_play_waits_for_a_device_that_is_busy_after_the_uri(self):
        self.tv.busy_after["SetAVTransportURI"] = 3
        self.assert_plays(self.play("Long"), 0)
        self.assertEqual(self.tv.calls["SetAVTransportURI"], 1)

    def test_the_uri_waits_for_a_device_that_is_busy_after_stop(self):
        self.play("Long")
        self.tv.busy_after["Stop"] = 1
        self.assert_plays(self.hearth("renderer", "next"), 1)

    def test_the_queue_waits_for_a_home_that_is_offline(self):
        self.tv.faults["SetNextAVTransportURI"] = [401]
        self.play("Long")
        self.hearth("renderer", "seek", "1:30")
        self.device_reaches("0:01:31")
        home = self.cluster.one("home")["pid"]
        os.kill(home, signal.SIGSTOP)
        try:
            self.fails(UNREACHABLE, "is offline", "play", "Short")
            wait_for("the error", lambda: "home does not answer"
                     in self.run_hearth("renderer", "status").stdout, pause=COMMAND_PAUSE_S)
        finally:
            os.kill(home, signal.SIGCONT)
        wait_for("the next track", lambda: self.hearth("renderer", "status")["index"] == 1,
                 pause=COMMAND_PAUSE_S)
        self.reaches("playing")

    def test_the_next_track_follows_without_a_stop(self):
        self.play("Joined")
        ended = self.reaches("finished")
        self.assertEqual((ended["index"], ended.get("error")), (2, None))
        self.assertEqual((self.tv.calls["SetAVTransportURI"], self.tv.calls["Play"]), (1, 1))
        tracks = self.view("most-played")
        self.assertEqual([item["playCount"] for item in tracks if item["album"] == "Joined"],
                         [1, 1, 1])

    def test_passing_refusals_skip_no_track(self):
        self.tv.faults.update(SetAVTransportURI=[705, 715], Play=[501])
        self.assert_plays(self.play("Long"), 0)

    def test_seek_and_pause_are_repeated(self):
        self.play("Long")
        self.reaches("playing", 3000)
        self.tv.faults.update(Seek=[701], Pause=[701])
        self.hearth("renderer", "seek", "0:40")
        self.device_reaches("0:00:40")
        self.hearth("renderer", "pause")
        self.assertEqual(self.transport("GetTransportInfo")["CurrentTransportState"],
                         "PAUSED_PLAYBACK")

    def test_a_device_may_start_by_itself_and_refuse_play(self):
        self.tv.starts_by_itself = True
        self.tv.busy_after["SetAVTransportURI"] = 1
        self.tv.faults["Play"] = [701] * 100
        self.assert_plays(self.play("Long"), 0)

    def test_a_refused_format_is_skipped_at_once(self):
        self.tv.faults["SetAVTransportURI"] = [714]
        playback = self.play("Long")
        self.assertEqual((playback["index"], self.tv.calls["SetAVTransportURI"]), (1, 2))
        self.assertRegex(playback["error"], r"Intro.*illegal MIME type \(error 714\)")

    def test_a_track_that_always_fails_is_skipped(self):
        self.tv.faults["Play"] = [501] * 100
        self.fails(1, r"Ballad.*action failed \(error 501\)", "play", "Long", "--on", busy_tv.NAME)

    def test_a_device_that_stays_busy_keeps_the_queue(self):
        self.tv.busy_after["SetAVTransportURI"] = 1000
        self.fails(TRY_AGAIN, r"First.*transition not available \(error 701\), and stays busy",
                   "play", "Pruned", "--on", busy_tv.NAME)
        self.tv.busy_after.clear()
        self.tv.be_busy(0)
        self.assert_plays(self.hearth("renderer", "resume"), 0)


if __name__ == "__main__":
    unittest.main()
