"""What TVs, consoles and Kodi get of films when they browse."""

import unittest

from ffmpeg_tools import decode, make, pitch_of, probe, samples_of, tone
from harness import Home
from outputs import upnp
from outputs.dlna_site import DlnaTest, scanned_server, titles
from outputs.tv_site import ENGLISH_HZ, FILES, make_library

KODI_FILTER = ("res,upnp:lastPlaybackPosition,upnp:playbackCount,upnp:episodeNumber,"
               "upnp:episodeSeason,upnp:episodeCount,upnp:seriesTitle,xbmc:rating")
# A file as the releases read it. Its change must reach every model year.
OWN_PROFILES = """
[[profile]]
name = "lg"
addresses = ["127.0.0.3"]
mime_names = { "video/x-matroska" = "video/x-own" }

[[profile]]
name = "monitor"
like = "samsung"
match = ["Monitor"]
video_bit_depth_max = 8
"""


def sony(model):
    return {"X-AV-Client-Info": f'av=5.0; cn="Sony Corporation"; mn="BRAVIA {model}"; mv="1.7";'}


def samsung(model):
    return {"User-Agent": f"DLNADOC/1.50 SEC_HHP_[TV] {model}/1.0"}


def lg(model):
    return {"User-Agent": "Linux/3.10.19 UPnP/1.0 LGE WebOS TV LGE_DLNA_SDK/1.6.0 DLNADOC/1.50",
            "DLNADeviceName.lge.com": f"%5bLG%5d%20webOS%20TV%20{model}"}


class Films(DlnaTest):
    @classmethod
    def setUpClass(cls):
        make_library(cls.work / "Media")
        (cls.work / "own.toml").write_text(OWN_PROFILES)
        cls.start_home(FILES, "--dlna-profiles", cls.work / "own.toml")

    def device(self, headers):
        return upnp.Server(self.server.location, headers)

    def test_each_model_year_gets_unchanged_what_it_decodes(self):
        # Rip has DTS, Deep has 10-bit HEVC with AC-3 5.1, and Anime has 10-bit H.264.
        for headers, profile, unchanged in (
                (sony("KDL-32CX520"), "bravia", ""),
                (sony("KDL-48W600B"), "bravia-2013", "Old"),
                (sony("XBR-55X900A"), "bravia-2013", "Old"),
                (sony("KD-65XD7505"), "bravia-2015", "Rip Deep Old Studio"),
                (sony("XR-55X90K"), "bravia-2015", "Rip Deep Old Studio"),
                (samsung("UE40D7000"), "samsung-2010", "Old Studio"),
                (samsung("UE55KS8002"), "samsung-2015", "Rip Deep Old Studio"),
                (samsung("UE43RU7179"), "samsung-2018", "Deep Old Studio"),
                (samsung("UA65DU8000"), "samsung-2020", "Deep Old Studio"),
                (samsung("Living Room"), "samsung", "Deep Old Studio"),
                (lg("42LA6200"), "lg-2011", "Old Studio"),
                (lg("OLED65C9PUA"), "lg-2014", "Rip Deep Old Studio"),
                (lg("OLED55C1"), "lg-2020", "Deep Old Studio"),
                (lg("UR73003LA"), "lg-2023", "Rip Deep Old Studio"),
                ({"User-Agent": "libhttp/2.51 (PlayStation 4)"}, "ps4", "Studio"),
                ({"User-Agent": "Roku/DVP-10.5"}, "roku", "Deep Studio"),
                ({"User-Agent": "Monitor"}, "monitor", "Old Studio")):
            with self.subTest(headers=headers):
                device = self.device(headers)
                first = {title: device.item(title).resources[0]
                         for title in ("Rip", "Deep", "Anime", "Old", "Studio")}
                self.assertIn(f"/{profile}/", first["Rip"]["url"])
                self.assertEqual([title for title, each in first.items()
                                  if "CI=0" in each["protocolInfo"]], unchanged.split())

    def test_a_users_change_of_a_brand_reaches_its_model_years(self):
        for device in (self.device(lg("OLED55C1")),
                       upnp.Server(self.server.location, source="127.0.0.3")):
            self.assertEqual(device.item("Deep").resources[0]["mime"], "video/x-own")

    def test_a_converted_film_keeps_its_default_language_and_its_surround_sound(self):
        tv = self.device(samsung("Living Room"))
        film = tv.request(tv.item("Rip").url).body
        first = decode(film, "-map 0:a:0 -c copy -f ac3")
        self.assertEqual(probe(first)["audio"]["channels"], 6)
        self.assertEqual(pitch_of(samples_of(first)[4800:48000]), ENGLISH_HZ)
        self.assertEqual(probe(film)["audio"]["tags"]["language"], "ger")

    def test_a_converted_film_continues_at_a_byte_and_seeks_to_a_key_frame(self):
        tv = self.device(samsung("Living Room"))
        for title in ("Rip", "Anime"):
            url = tv.item(title).url
            rest = tv.request(url, {"Range": "bytes=1880-"})
            self.assertEqual((rest.status, rest.body), (206, tv.request(url).body[1880:]))
            self.assertRegex(rest.headers["Content-Range"], r"^bytes 1880-\d+/\*$")
        self.assertEqual(tv.request(url, {"Range": "bytes=-100"}).status, 406)
        sought = tv.request(tv.item("Rip").url, {"TimeSeekRange.dlna.org": "npt=24-"})
        self.assertRegex(sought.headers["TimeSeekRange.dlna.org"], r"^npt=0:00:20\.0")
        self.assertEqual(len(probe(sought.body)["video"]["times"]), 50)

    def test_films_series_and_clips_have_their_own_places(self):
        server = self.server
        self.assertEqual(titles(server.browse(server.find("Films").id)),
                         ["Anime", "Deep", "Old", "Rip"])
        season = server.find("Series", "Shore", "Season 1")
        self.assertEqual(titles(server.browse(season.id, SortCriteria="+dc:title")),
                         ["S01E01 - Zero", "S01E02 - Arrival"])
        self.assertEqual(server.browse(server.find("Photos", "Clips").id).total, 1)
        videos = 'upnp:class derivedfrom "object.item.videoItem"'
        self.assertEqual([server.search(videos).total, server.browse("15").total,
                          server.search(videos, server.find("Series").id).total], [7, 7, 2])
        upnp.validate(server.seen)

    def test_kodi_gets_the_languages_of_subtitles(self):
        film = self.server.metadata(self.server.item("Rip").id, Filter=KODI_FILTER)
        self.assertIn("/kodi/", film.url)
        files = {each["url"].split("/")[-1]: each["url"] for each in film.resources[2:]}
        self.assertEqual(sorted(files), ["de.srt", "en.forced.srt", "en.srt"])
        self.assertIn(b"Hallo", upnp.request(files["de.srt"]).body)
        self.assertEqual(upnp.request(files["de.srt"].replace("/s", "/m")).status, 404)

    def test_kodi_saves_positions_and_watched_marks(self):
        def after(tags):
            self.server.call("UpdateObject", ObjectID=episode + "/", CurrentTagValue="",
                             NewTagValue=tags)
            shown = self.server.metadata(episode, Filter=KODI_FILTER)
            return shown.text("lastPlaybackPosition"), shown.text("playbackCount")

        episode = self.server.find("Series", "Shore", "Season 1", "S01E01 - Zero").id
        position = "<upnp:lastPlaybackPosition>{}</upnp:lastPlaybackPosition>"
        self.assertEqual(after(position.format(1)), ("0:00:01", "0"))
        self.assertEqual(after(position.format(0) + ",<upnp:playCount>1</upnp:playCount>"),
                         (None, "1"))
        self.assertEqual(titles(self.server.browse(self.server.find("Next up").id)),
                         ["Shore S01E02 - Arrival"])
        series = self.server.metadata(self.server.find("Series", "Shore").id, Filter=KODI_FILTER)
        self.assertEqual((series.text("episodeCount"), series.text("playbackCount")), ("2", "1"))
        self.assertEqual(after("<upnp:playCount>0</upnp:playCount>"), (None, "0"))
        self.assertEqual(after("<upnp:playCount>1</upnp:playCount>"), (None, "1"))
        self.assert_fault(705, after, "<dc:title>Other</dc:title>")


class OneFilm(DlnaTest):
    def test_a_tv_gets_its_version_all_parts_and_the_sound_file(self):
        quick = "-preset ultrafast -pix_fmt yuv420p"
        for name, size, pitch, options in (
                ("Up (2009) - DVD.mkv", "160x90", 400, f"{quick} -c:a dts -strict -2"),
                ("Up (2009) - HD.mkv", "320x180", 400, "-c:v ffv1 -c:a aac"),
                ("Day (2004) cd1.mkv", "64x36", 600, f"{quick} -c:a aac"),
                ("Day (2004) cd2.mkv", "64x36", 800, f"{quick} -c:a aac")):
            make(self.work / "Media" / name, [f"testsrc=s={size}:r=5:d=2", tone(pitch, 2)],
                 options)
        make(self.work / "Media/Up (2009).de.ac3", [tone(1200, 2)])
        home = self.enterContext(Home.standalone(self.work, "--dlna", "lo"))
        assert home.settle().call("GET", "search?q=Day")["items"]
        tv = upnp.Server(scanned_server(2).location, samsung("Living Room"))
        self.assertEqual(titles(tv.browse(tv.find("Films").id)), ["Day", "Up"])
        day = samples_of(tv.request(tv.find("Films", "Day").url).body)
        self.assertEqual([pitch_of(day[at:at + 24000]) for at in (24000, 120_000)], [600, 800])
        up = tv.request(tv.find("Films", "Up").url).body
        self.assertEqual(probe(up)["video"]["height"], 90)
        self.assertEqual(pitch_of(samples_of(decode(up, "-map 0:a:1 -f wav"))[4800:48000]), 1200)


if __name__ == "__main__":
    unittest.main()
