"""Replays the requests of each device family.

The requests are written from what minidlna, Gerbera and Universal Media Server document about the
devices. They are not captures.
"""

import http.client
import itertools
import os
import re
import signal
import unittest
from xml.etree import ElementTree

from ffmpeg_tools import streams_of
from library.films.film_streams import ffmpeg_children, remux
from library.music.audio_files import write_wave
from outputs import upnp
from outputs.dlna_site import TRACKS, DlnaTest, open_stream, titles
from suite import sweep

SONY = 'av=5.0; cn="Sony Corporation"; mn="{}"; mv="1.0";'
DEVICES = {
    "default": {"User-Agent": "UPnP/1.0 DLNADOC/1.50"},
    "ps3": {"User-Agent": "UPnP/1.0", "X-AV-Client-Info": SONY.format("PLAYSTATION 3")},
    "bravia": {"X-AV-Client-Info": SONY.format("BRAVIA KDL-32CX520")},
    "xbox": {"User-Agent": "Xbox/2.0.17559.0 UPnP/1.0 Xbox/2.0.17559.0"},
    "xbox-one": {"User-Agent": "NSPlayer/12.00.9600", "FriendlyName.DLNA.ORG": "Xbox-SystemOS"},
    "samsung": {"User-Agent": "DLNADOC/1.50 SEC_HHP_[TV] Living Room/1.0"},
    "samsung-2010": {"User-Agent": "DLNADOC/1.50 SEC_HHP_[TV]UE40D7000/1.0"},
    "samsung-q": {"User-Agent": "DLNADOC/1.50 SEC_HHP_[TV] Samsung Q7 Series (49)/1.0"},
    "samsung-2020": {"User-Agent": "DLNADOC/1.50 SEC_HHP_Samsung Q68CA 43/1.0 UPnP/1.0"},
    "lg": {"User-Agent": "Linux/3.10.19 UPnP/1.0 LGE WebOS TV LGE_DLNA_SDK/1.6.0 DLNADOC/1.50"},
    "frontier-silicon": {"User-Agent": "FSL DLNADOC/1.50 UPnP Stack/1.0"},
    "vlc": {"User-Agent": "VLC/3.0.18 LibVLC/3.0.18"},
    "kodi": {"User-Agent": "UPnP/1.0 DLNADOC/1.50 Kodi"},
    "amplifier": {"User-Agent": "Old Amplifier/1.0"},
}
OWN_PROFILES = """
[[profile]]
name = "amplifier"
like = "ps3"
match = "old amplifier"
audio_target = "lpcm"

[[profile]]
name = "ps3"
addresses = ["127.0.0.3"]
"""


class Replay(DlnaTest):
    @classmethod
    def setUpClass(cls):
        cls.copy_demo()
        remux("-c copy -map_metadata -1", cls.media / "Films/Colours in Motion.mp4",
              cls.media / "Talk.mkv")
        (cls.media / "Talk.srt").write_text("1\n00:00:00,500 --> 00:00:02,000\nGood evening\n")
        profiles = cls.work / "profiles.toml"
        profiles.write_text(OWN_PROFILES, encoding="utf-8-sig", newline="\r\n")
        cls.start_home(cls.demo_files + 1, "--dlna-profiles", profiles)

    def device(self, name, version="1.1"):
        return upnp.Server(self.server.location, DEVICES[name], version=version)

    def test_each_device_browses_and_plays_in_both_http_versions(self):
        dawn = next(self.media.rglob("01 - Dawn.mp3")).read_bytes()
        documents = []
        versions = ("1.0", "1.1")
        for name, version in sweep(zip(DEVICES, itertools.cycle(versions)),
                                   itertools.product(DEVICES, versions)):
            with self.subTest(name=name, version=version):
                device = self.device(name, version)
                track = device.find("Music", "Albums", "First Light", "Dawn")
                self.assertIn(f"/{name}/", track.url)
                self.assertEqual(device.request(track.url).body, dawn)
                for title in ("Été", "Talk", "IMG_0001"):
                    offered = device.item(title).resources[0]
                    head = upnp.request(offered["url"], {}, "HEAD", version=version).headers
                    self.assertEqual(
                        f"http-get:*:{head['Content-Type']}:{head['contentFeatures.dlna.org']}",
                        offered["protocolInfo"])
                # The schema has no place for the extensions that Samsung TVs need.
                extensions = r'<sec:(\w+).*?</sec:\1>| (pv|dlna):\w+="[^"]*"'
                documents += [re.sub(extensions, "", each) if "samsung" in name else each
                              for each in device.seen]
        upnp.validate(documents)

    def test_ps3_gets_flac_as_mp3_and_mkv_as_mpegts(self):
        ps3 = self.device("ps3")
        for title, codecs in (("Été", ["mp3"]), ("Talk", ["h264", "aac"])):
            answer = ps3.request(ps3.item(title).url, {"transferMode.dlna.org": "Streaming"})
            self.assertEqual([each["codec_name"] for each in streams_of(answer.body)], codecs)
            self.assertIn("OP=10;DLNA.ORG_CI=1", answer.headers["contentFeatures.dlna.org"])
            self.assertNotIn("Transfer-Encoding", answer.headers)
        self.assertEqual(set(answer.body[::188]), {0x47})
        self.assertEqual(ps3.item("Upright").resources[0]["mime"], "video/mp4")

    def test_an_own_profile_gets_lpcm_and_seeks_by_time(self):
        amplifier = self.device("amplifier", "1.0")
        offered = amplifier.item("Été").resources[0]
        self.assertIn("DLNA.ORG_PN=LPCM", offered["protocolInfo"])
        seek = "TimeSeekRange.dlna.org"
        part = amplifier.request(offered["url"], {seek: "npt=0:00:01-2.5"})
        self.assertEqual(part.headers[seek], f"npt=0:00:01.000-0:00:02.500/{offered['duration']}")
        self.assertAlmostEqual(len(part.body) / int(offered["bitrate"]), 1.5, delta=0.05)
        rest = amplifier.request(offered["url"], {"Range": "bytes=9-"})
        self.assertEqual((rest.status, rest.body), (206, upnp.request(offered["url"]).body[9:]))
        for headers, status in (({seek: "npt=9999-"}, 416), ({seek: "npt=x"}, 400),
                                ({"Range": "bytes=0-"}, 200),
                                ({"transferMode.dlna.org": "Interactive"}, 406)):
            self.assertEqual(amplifier.request(offered["url"], headers, "HEAD").status, status)

    def test_an_address_selects_a_profile(self):
        device = upnp.Server(self.server.location, DEVICES["kodi"], source="127.0.0.3")
        self.assertEqual(device.item("Été").resources[0]["mime"], "audio/mpeg")

    def test_xbox_uses_the_registrar_and_fixed_ids(self):
        xbox = self.device("xbox")
        self.assertIn(":", xbox.name)
        self.assertIn("Windows Media Connect", xbox.description.findtext(".//{*}modelName"))
        for action in ("IsAuthorized", "IsValidated"):
            self.assertEqual(xbox.call(action, "Registrar", DeviceID=""), {"Result": "1"})
        albums = xbox.search('(upnp:class = "object.container.album.musicAlbum")', "7",
                             Filter="dc:title,upnp:artist", SortCriteria="+dc:title")
        album = albums.objects[titles(albums).index("First Light")]
        tracks = xbox.search(f"({TRACKS})", album.id, SortCriteria="+upnp:originalTrackNumber")
        self.assertEqual(titles(tracks), ["Dawn", "Sunrise & Dew", "Noon <live>"])
        cover = xbox.request(tracks.objects[0].url + "?albumArt=true")
        self.assertEqual(cover.body[:2], b"\xff\xd8")
        self.assertIn("Talk", titles(
            xbox.listing("Browse", ContainerID="15", BrowseFlag="BrowseDirectChildren")))

    def test_samsung_gets_subtitles_in_four_conventions(self):
        samsung = self.device("samsung")
        self.assertIn("getCaptionInfo.sec", samsung.description.findtext(".//{*}ProductCap"))
        features = ElementTree.fromstring(samsung.call("X_GetFeatureList")["FeatureList"])
        self.assertIn("Films", titles(samsung.browse(features[0][1].get("id"))))
        film = samsung.item("Talk")
        head = samsung.request(film.url, {"getCaptionInfo.sec": 1, "getMediaInfo.sec": 1},
                               "HEAD").headers
        self.assertEqual(head["Content-Type"], "video/x-mkv")
        self.assertRegex(head["MediaInfo.sec"], r"^SEC_Duration=\d{4,};$")
        url, = {head["CaptionInfo.sec"], film.text("CaptionInfoEx"), film.resources[-1]["url"],
                film.resources[0]["{http://www.pv.com/pvns/}subtitleFileUri"]}
        self.assertIn(b"Good evening", samsung.request(url).body)

    def test_samsung_bookmarks_are_in_the_unit_of_the_series(self):
        older, newer = self.device("samsung"), self.device("samsung-q")
        older.call("X_SetBookmark", ObjectID=older.item("Talk").id, PosSecond=2)
        self.assertRegex(newer.item("Talk").text("dcmInfo"), "BM=2000$")
        newer.call("X_SetBookmark", ObjectID=newer.item("Talk").id, PosSecond=3000)
        self.assertRegex(older.find("Continue playing", "Talk").text("dcmInfo"), "BM=3$")

    def test_newer_and_renamed_samsungs_count_milliseconds(self):
        newer, renamed = self.device("samsung-2020"), self.device("samsung")
        for device, position in ((newer, 2500), (renamed, 300_000)):
            device.call("X_SetBookmark", ObjectID=device.item("Talk").id, PosSecond=position)
            self.assertRegex(newer.item("Talk").text("dcmInfo"), f"BM={position}$")

    def test_lg_gets_a_dot_in_the_title_of_a_film_with_subtitles(self):
        film = self.device("lg").find("Films", "Talk.")
        self.assertEqual([each["mime"] for each in film.resources],
                         ["video/x-matroska", "image/jpeg", "text/srt"])

    def test_bravia_gets_profile_names_and_the_cover_as_a_resource(self):
        bravia = self.device("bravia")
        self.assertIn("DLNA.ORG_PN=AVC_TS_", bravia.item("Talk").resources[0]["protocolInfo"])
        cover = bravia.item("Dawn").resources[1]
        self.assertIn("JPEG_TN", cover["protocolInfo"])
        self.assertEqual(streams_of(bravia.request(cover["url"]).body)[0]["width"], 160)

    def test_frontier_silicon_gets_mp3_and_dates_without_a_time(self):
        radio = self.device("frontier-silicon", "1.0")
        tracks = radio.find("Music", "Tracks").id
        listing = radio.browse(tracks, RequestedCount=100, Filter="dc:title",
                               SortCriteria="+upnp:originalTrackNumber")
        self.assertEqual(titles(listing), titles(radio.browse(tracks)))
        self.assertEqual({each.resources[0]["mime"] for each in listing.objects},
                         {"audio/mpeg", "audio/mp4"})
        self.assertEqual(radio.item("IMG_0001").text("date"), "2021-07-04")

    def test_vlc_and_kodi_get_originals_and_large_covers(self):
        for player in (self.device("vlc"), self.device("kodi")):
            track = player.item("Été")
            self.assertEqual([each["mime"] for each in track.resources], ["audio/flac"])
            subtitle = player.request(player.item("Talk").resources[-1]["url"])
            self.assertIn(b"Good evening", subtitle.body)
            cover, = streams_of(player.request(track.text("albumArtURI")).body)
            self.assertGreater(cover["width"], 160)

    def test_any_device_gets_the_extensions_that_its_filter_names(self):
        device = self.device("default")
        film = device.metadata(device.item("Talk").id,
                               Filter="res@pv:subtitleFileUri,sec:CaptionInfoEx")
        self.assertEqual(film.text("CaptionInfoEx"),
                         film.resources[0]["{http://www.pv.com/pvns/}subtitleFileUri"])

    def test_an_unknown_device_can_choose_a_fallback(self):
        self.assertEqual([each["mime"] for each in self.device("default").item("Été").resources],
                         ["audio/flac", "audio/mpeg"])


class Transfers(DlnaTest):
    """Conflicting seek headers, and a transcode that breaks off."""

    @classmethod
    def setUpClass(cls):
        cls.copy_demo()
        for name, seconds in (("Brief", 1), ("Lengthy", 1200)):
            write_wave(cls.media / f"{name}.wav", (1, 1, 8000), bytes(8000 * seconds))
        # The home inherits this, so it never learns the exit status of a child.
        before = signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        try:
            cls.start_home(cls.demo_files + 2)
        finally:
            signal.signal(signal.SIGCHLD, before)
        cls.console = upnp.Server(cls.server.location, {"User-Agent": "PLAYSTATION 3"})

    def test_a_byte_range_takes_precedence_in_a_file_and_a_time_range_in_a_transcode(self):
        url = self.console.item("Dawn").url
        whole = upnp.request(url).body
        for other in ({"TimeSeekRange.dlna.org": "npt=0-"}, {"PlaySpeed.dlna.org": "speed=2"}):
            self.assertEqual(self.console.request(url, other).status, 406)
            status, _, body = self.console.request(url, {"Range": "bytes=100-", **other})
            self.assertEqual((status, body), (206, whole[100:]))
        url = self.console.item("Brief").url
        half = self.console.request(url, {"Range": "bytes=0-",
                                          "TimeSeekRange.dlna.org": "npt=0.5-"})
        self.assertAlmostEqual(len(half.body) / len(upnp.request(url).body), 0.5, delta=0.1)

    def test_a_killed_transcode_does_not_look_complete(self):
        stream = self.enterContext(open_stream(self.console.item("Lengthy").url))
        self.assertEqual(stream.status, 200)
        (job,) = ffmpeg_children(self.home.process.pid)
        os.kill(job, signal.SIGKILL)
        self.assertRaises((ConnectionResetError, http.client.IncompleteRead), stream.read)


class BadProfiles(DlnaTest):
    def test_errors_name_the_file_and_line(self):
        (self.work / "Media").mkdir()
        file = self.work / "bad.toml"
        for line, message in (('mach = "x"', "did you mean 'match'"), ("match = [1]", "strings"),
                              ('like = "ps9"', "one of: .*ps3"), ("width_max = -1", "between 0"),
                              ('audio = [{mime = "mp3"}]', "MIME"), ("video = [1]", "table"),
                              ("sample_rate_max_hz = 48", "at least 8000"),
                              ("bitrate_max_kbps = 1", "at least 32"), ("match = []", "addresses"),
                              ('addresses = "tv"', "IPv4"), ("= 1", ""),
                              ("codecs = [{ width_max = 640 }]", "`codec` is required"),
                              ('models = "ue*"', "need each other")):
            file.write_text(f'[[profile]]\nname = "mine"\n{line}\n')
            self.assertRegex(self.failed_start("--dlna", "lo", "--dlna-profiles", file),
                             f"bad.toml:3: .*{message}")


if __name__ == "__main__":
    unittest.main()
