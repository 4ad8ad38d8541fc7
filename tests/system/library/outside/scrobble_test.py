"""Plays on their way to the stand-in for ListenBrainz."""

import json
import shutil
import time
import unittest

from access.family_site import make_song
from harness import NOT_FOUND, USAGE
from library.outside.outside_services import ANN, BEN
from library.outside.outside_site import OutsideSite

SERVER = "api.listenbrainz.org"
RECORDING = "98255a8c-017a-4bc7-8dd6-1fa36124572b"
NOON = 1_700_000_000


class ScrobbleTest(OutsideSite):
    def setUp(self):
        super().setUp()
        make_song(self.media / "Music/1.flac", 300, artist="Band", title="One", album="Both",
                  MUSICBRAINZ_TRACKID=RECORDING, MUSICBRAINZ_ALBUMID="none")
        make_song(self.media / "Music/2.flac", 400, artist="Band", title="Two")
        make_song(self.media / "Memo.flac", 500)
        self.start()
        self.songs, self.subsonic = self.ids(), self.app()

    def turn_on(self, token=ANN, *flags):
        return self.ask("scrobble", "on", "--user-token-file", self.secret(token), *flags)

    def play(self, title, second):
        self.subsonic("scrobble", id=self.songs[title], time=second * 1000)

    def arrived(self, user, *plays):
        self.until(plays, lambda: len(self.services.heard(user)) >= len(plays))
        self.assertEqual(self.services.heard(user), list(plays))

    def test_each_persons_songs_arrive_with_their_times(self):
        self.play("Two", NOON - 9)
        history = self.pc.folder / "history.json"
        exported = self.pc.run("personal", "export", "-")
        history.write_text(exported.replace('"playCount":1', '"playCount":7'))
        self.assertIn("does not know this token", self.pc.run(
            "scrobble", "on", "--user-token-file", self.secret("wrong"), code=USAGE))
        answers = [self.turn_on(), self.ask("scrobble", "status")]
        self.assertEqual(answers[0]["user"], "ann")
        self.pc.run("personal", "import", history)
        ben, cy = self.person("Ben", "Music"), self.person("Cy", "Music")
        answers.append(ben.call("PUT", "scrobbling", {"token": f" {BEN}\n"}))
        self.assertEqual(ben.send("GET", "/api/v1/scrobbling?person=Cy")[0], 403)
        self.pc.run("scrobble", "status", "--person", "Nobody", code=NOT_FOUND)
        for phone in (cy, ben):
            phone.at_home("POST", f"items/{self.songs['Two']}/plays",
                          {"playedAt": "2023-11-14T22:13:25Z"})
        self.subsonic("scrobble", id=self.songs["Two"], submission="false")
        self.play("Memo", NOON - 1)
        self.play("One", NOON)
        self.arrived("ben", ("Two", NOON + 5))
        self.arrived("ann", ("One", NOON))
        track = dict(self.services.listens)["ann"]["track_metadata"]
        self.assertEqual((track["release_name"], track["additional_info"]["recording_mbid"]),
                         ("Both", RECORDING))
        self.assert_kept_secret(ANN, answers)
        self.pc.run("person", "erase", "Ben")
        self.assertNotIn(BEN, (self.pc.data / "outside/listenbrainz.json").read_text())

    def test_the_next_holder_of_a_name_gets_no_token(self):
        self.person("Guest", "Music")
        self.turn_on(BEN, "--person", "Guest")
        self.pc.run("person", "limit", "Guest", "--everything")
        self.assertTrue(self.ask("scrobble", "status", "--person", "Guest")["enabled"])
        self.pc.run("person", "remove", "Guest")
        self.pc.run("person", "add", "Guest", "--folder", "Music")
        self.assertFalse(self.ask("scrobble", "status", "--person", "Guest")["enabled"])

    def test_plays_wait_through_an_outage_and_a_crash(self):
        self.turn_on()
        self.services.faults[SERVER] = lambda _: (503, b"")
        for title, second in (("Two", NOON + 200), ("One", 1000), ("One", NOON)):
            self.play(title, second)
        self.pc.process.kill()
        self.pc.process.wait()
        self.services.faults[SERVER] = lambda _: (200, b"<html>Welcome</html>")
        self.start()
        self.until("a problem", lambda: "problem" in self.pc.page.get("scrobbling"))
        self.assertEqual(self.ask("scrobble", "status")["waiting"], 3)
        self.services.faults.clear()
        # The play of 1970 fails the batch, and must not hold back the others.
        self.arrived("ann", ("One", NOON), ("Two", NOON + 200))
        self.until("an empty queue", lambda: self.pc.page.get("scrobbling")["waiting"] == 0)

    def test_a_rate_limit_is_waited_for(self):
        self.turn_on()
        asked = []
        self.services.faults[SERVER] = lambda _: asked.append(time.monotonic()) or (
            (429, {"code": 429}, ("X-RateLimit-Reset-In", 3)) if len(asked) == 1 else None)
        self.play("One", NOON)
        self.arrived("ann", ("One", NOON))
        self.assertGreaterEqual(asked[1] - asked[0], 3)

    def test_a_token_goes_only_to_its_own_server(self):
        self.turn_on()
        self.pc.run("scrobble", "server", "https://ann:secret@scrobble.hearth.test", code=USAGE)
        self.pc.run("scrobble", "server", "scrobble.hearth.test/apis/lb/1/")
        self.services.reset()
        self.play("One", NOON)
        self.assertIn("another server", json.dumps(self.ask("scrobble", "status")))
        self.assertEqual(self.services.tunnels, [])
        self.turn_on(BEN)
        self.arrived("ben", ("One", NOON))
        self.assertEqual(self.services.requests[-1],
                         "scrobble.hearth.test/apis/lb/1/submit-listens")

    def test_maloja_gets_each_play_once(self):
        self.pc.run("scrobble", "server", "scrobble.hearth.test/apis/maloja")
        self.turn_on()
        self.services.faults["scrobble.hearth.test"] = lambda _: (200, {"error": "Invalid Method"})
        plays = [("One", NOON), ("One", NOON + 200), ("Two", NOON + 400)]
        for title, second in plays:
            self.play(title, second)
        # It has the first from an attempt whose answer was lost, and another song in a second.
        self.services.maloja([{"listened_at": second, "track_metadata": {"track_name": title}}
                              for title, second in (plays[0], ("Other", NOON + 200))])
        self.services.faults.clear()
        self.arrived("ann", plays[0], ("Other", NOON + 200), ("One", NOON + 201), plays[2])

    def test_a_listen_has_the_length_and_the_beginning_of_its_song(self):
        make_song(self.media / "Music/3.mp3", 300, 60, artist="Band", title="Long")
        self.rescan()
        self.turn_on()
        phone, before = self.phone(), time.time()
        phone.at_home("POST", f"items/{self.ids()['Long']}/plays?ageMs=100000")
        after = time.time()
        self.until("the play", lambda: self.services.listens)
        [(_, listen)] = self.services.listens
        self.assertTrue(before - 132 < listen["listened_at"] < after - 129, (listen, before))
        self.assertEqual(listen["track_metadata"]["additional_info"]["duration"], 60)

    def test_a_restore_into_a_new_folder_keeps_the_server(self):
        self.pc.run("scrobble", "server", "scrobble.hearth.test/apis/lb")
        (self.pc.data / "scrobble_server.json").unlink()  # As an earlier release left it.
        self.start()
        self.pc.run("backup", "create", "kept.hearth-backup")
        self.pc.stop()
        shutil.rmtree(self.pc.data)
        self.pc.run("backup", "restore", "kept.hearth-backup", "--data", self.pc.data)
        self.start()
        self.assertEqual(self.ask("scrobble", "status")["server"],
                         "https://scrobble.hearth.test/apis/lb")

    def test_no_proxy_is_honoured(self):
        # The stand-in's own port speaks no TLS, so a direct request fails and opens no tunnel.
        self.pc.environment["no_proxy"] = "localhost"
        self.start()
        self.pc.run("scrobble", "server", f"https://localhost:{self.services.server_port}")
        self.assertIn("cannot be reached", self.turn_on()["problem"])
        self.assertEqual(self.services.tunnels, [])


if __name__ == "__main__":
    unittest.main()
