"""`hearth play` on scripted renderers with the habits that owners report."""

import unittest

from cluster import wait_for
from ffmpeg_tools import decode, pitch_of, probe, samples_of
from harness import Home
from outputs import upnp
from outputs.dlna_site import DlnaTest, write_track
from outputs.friends_lan import LanTest, ip
from outputs.tv_site import FILES, GERMAN_HZ, ScriptedRenderer, make_library

SAMSUNG = "Samsung Electronics QE55Q80AATXXC"


class Habits(DlnaTest):
    @classmethod
    def setUpClass(cls):
        make_library(cls.work / "Media")
        cls.start_home(FILES)

    def renderer(self, *arguments, **named):
        self.device = self.enterContext(ScriptedRenderer(*arguments, **named))
        self.addCleanup(self.attempt, "renderer", "stop")
        return self.device

    def hearth(self, *arguments):
        return self.home.ask(*arguments, "--on", self.device.udn[5:], "--interface", "lo")

    def attempt(self, *arguments):
        return self.home.attempt(*arguments, "--on", self.device.udn[5:], "--interface", "lo")

    def fails(self, message, *arguments):
        done = self.attempt(*arguments)
        self.assertNotEqual(done.returncode, 0)
        self.assertRegex(done.stderr, message)

    def test_a_renderer_that_only_claims_to_play_fails_the_command(self):
        self.renderer("Walled").fetches = False
        self.fails("Walled did not fetch it.*firewall", "play", "Anime")

    def test_an_answer_beyond_the_limit_counts_as_none(self):
        talker = self.renderer("Talker")
        talker.volume = " " * 200_000 + "7"
        self.assertEqual(self.hearth("renderer", "volume"), {"volume": 7})
        talker.volume = " " * 300_000 + "7"
        self.fails("Talker.*does not answer", "renderer", "volume")
        talker.volume = 8
        self.assertEqual(self.hearth("renderer", "volume"), {"volume": 8})

    def test_a_renderer_with_too_long_a_description_is_not_found(self):
        self.renderer("Wordy", "Box" + " " * 300_000)
        self.fails("no renderer is called", "renderer", "volume")

    def test_a_play_that_was_ignored_is_repeated(self):
        self.renderer("Sleepy").plays_to_ignore = 1
        self.assertEqual(self.hearth("play", "Rip")["state"], "playing")

    def test_a_slow_device_is_asked_in_its_own_scale_and_units(self):
        receiver = self.renderer("Receiver")
        receiver.volume_max, receiver.seek_units, receiver.delay = 30, ["ABS_TIME"], 3
        self.assertEqual((self.hearth("renderer", "volume", "50"), receiver.volume),
                         ({"volume": 50}, 15))
        receiver.delay = 0
        self.assertEqual((self.hearth("renderer", "volume", "+1"), receiver.volume),
                         ({"volume": 53}, 16))
        receiver.faults["SetVolume"] = 606
        self.fails(r"action not authorized.*\(error 606\)", "renderer", "volume", "1")
        self.hearth("play", "Rip")
        self.hearth("renderer", "seek", "0:12")
        self.assertEqual(receiver.sought, "0:00:12")

    def test_picture_subtitles_and_status_agree_after_a_seek(self):
        tv = self.renderer("TV", SAMSUNG)
        self.assertEqual(self.hearth("play", "Rip", "--subtitles", "eng")["subtitles"], "English")
        playback = self.hearth("renderer", "seek", "0:24")
        self.assertEqual(len(probe(tv.body)["video"]["times"]), 50)
        self.assertEqual(playback["positionMs"] // 1000, 21)
        self.assertIn(b"00:00:05,000 --> 00:00:06,000\nHello",
                      upnp.request(tv.item.text("CaptionInfoEx")).body.replace(b"\r", b""))
        self.assertIsNone(tv.item.text("dcmInfo"))

    def test_sound_and_subtitles_are_chosen_by_language_or_number(self):
        tv = self.renderer("Chooser", SAMSUNG)
        self.fails("no sound track \"fr\": choose from 1 German.*, 2 English",
                   "play", "Rip", "--sound", "fr")
        self.assertRegex(self.hearth("play", "Rip", "--subtitles", "off")["subtitles"], "forced")
        self.assertRegex(self.hearth("renderer", "sound", "1")["sound"], "^German")
        first = decode(tv.body, "-map 0:a:0 -c copy -f ac3")
        self.assertEqual(pitch_of(samples_of(first)[4800:48000]), GERMAN_HZ)
        self.assertEqual(self.hearth("renderer", "subtitles", "de")["subtitles"], "German")
        self.assertEqual([each["url"].split("/")[-1] for each in tv.item.resources
                          if each["mime"] == "text/srt"], ["de.srt"])

    def test_what_a_renderer_lists_beats_its_brand(self):
        for name, model, mimes, title, expected in (
                ("Box", "Box", ["video/mp4", "video/vnd.dlna.mpeg-tts"], "Old",
                 "video/vnd.dlna.mpeg-tts"),
                ("Bar", SAMSUNG, ["audio/mpeg"], "Plain", "audio/mpeg"),
                ("Set", "BRAVIA KDL-32CX520", ["audio/mpeg", "audio/x-flac"], "Plain",
                 "audio/x-flac")):
            with ScriptedRenderer(name, model, mimes) as self.device:
                self.hearth("play", title)
                self.assertEqual(self.device.item.resources[0]["mime"], expected)
                self.hearth("renderer", "stop")

    def test_a_group_of_speakers_is_one_and_gets_what_it_decodes(self):
        mimes = ["audio/mpeg", "audio/flac", "audio/ogg"]
        member = self.enterContext(ScriptedRenderer(
            "Hall - Sonos One Media Renderer - RINCON_2", "Sonos One", mimes, "RINCON_2_MR"))
        member.uri = "x-rincon:RINCON_1"
        leader = self.renderer("Den - Sonos One Media Renderer - RINCON_1", "Sonos One", mimes,
                               "RINCON_1_MR")
        leader.services.append("GroupRenderingControl")
        listed = self.home.ask("renderer", "ls", "--interface", "lo")["renderers"]
        self.assertEqual([each["name"] for each in listed], ["Den + Hall"])
        for title in ("Studio", "Voice"):
            self.home.ask("play", title, "--on", "hall", "--interface", "lo")
            sound = probe(leader.body)["audio"]
            self.assertEqual((sound["codec_name"], sound["sample_rate"]), ("flac", "48000"))
        self.hearth("renderer", "volume", "20")
        self.assertEqual((leader.calls["SetGroupVolume"], member.item), (1, None))

    def test_a_slide_show_goes_on_although_the_renderer_reports_a_stop(self):
        frame = self.renderer("Frame")
        self.assertEqual(self.hearth("play", "Trip")["state"], "playing")
        wait_for("the second photo", lambda: frame.item.title == "red", pause=0.2)
        self.assertNotIn("error", self.hearth("renderer", "status"))

    def test_a_series_plays_from_its_first_episode(self):
        self.renderer("Player")
        self.assertEqual(self.hearth("play", "Shore")["length"], 2)
        self.assertRegex(self.device.item.title, "^Shore S01E0")


class TwoNetworks(LanTest):
    def test_m3u_names_the_lan_and_not_an_older_container_bridge(self):
        with self.namespace(self.laptop):
            ip("link add docker0 type veth peer name inner", "addr add 172.17.0.1/16 dev docker0",
               "link set inner up", "link set docker0 up", "link add lan0 type veth peer name peer",
               "addr add 192.168.7.2/24 dev lan0", "link set peer up", "link set lan0 up",
               "link set wlan0 down")
            write_track(self.work / "Media/One.mp3", TALB="Bridges")
            home = self.enterContext(Home.standalone(self.work, "--dlna", "auto")).settle()
            self.assertRegex(home.ask("m3u", "Bridges")["url"], r"^http://192\.168\.7\.2:")


if __name__ == "__main__":
    unittest.main()
