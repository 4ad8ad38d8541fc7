"""One film is one card: its versions, its parts, and the sound and subtitle files beside it."""

import io
import json
import struct
import unittest
import urllib.parse
import zipfile

from access.family_site import FamilySite, ffmpeg, titles
from cluster import wait_for
from ffmpeg_tools import decode, pitch_of, probe, samples_of, tone
from library.films.film_streams import playlist_urls
from outputs.friends_lan import ORIGIN
from suite import long_only, sweep

BROWSER = {"mimes": ["video/mp4"], "codecs": [{"codec": "h264"}, {"codec": "aac"}]}
CUE = "1\n00:00:01,000 --> 00:00:02,000\n{}\n"


def disc_playlist(*clips):
    """An MPLS file of clips, each given by its name and its seconds."""
    items = b"".join(struct.pack(">H5s4sHBII12x", 32, name.encode(), b"M2TS", 1, 0, 0, 45000 * end)
                     for name, end in clips)
    return (b"MPLS0200" + struct.pack(">III20x", 40, 0, 0)
            + struct.pack(">IHHH", len(items) + 6, 0, len(clips), 0) + items)


class FilmCardsTest(FamilySite):
    def film(self, name, pitch, size="64x36", codecs="libx264 aac", seconds=6):
        picture, sound = codecs.split()
        ffmpeg(self.media / name, "-f", "lavfi", "-i", f"testsrc2=s={size}:r=10:d={seconds}",
               "-f", "lavfi", "-i", tone(pitch, seconds), "-g", 10,
               "-c:v", picture, "-c:a", sound)

    def start(self):
        super().start()
        self.owner = self.phone()

    def get(self, url):
        status, _, body = self.owner.send("GET", urllib.parse.urljoin(ORIGIN, url))
        self.assertEqual(status, 200, body[:300])
        return body

    def films(self):
        return self.owner.at_home("GET", "views/films")["items"]

    def plan(self, film, phone=None, **choices):
        url = f"/api/v1/{self.owner.home}/items/{film['id']}/playback"
        return json.loads((phone or self.owner).send("POST", url, {**BROWSER, **choices})[2])

    def segments(self, url, first=0):
        urls = playlist_urls(self.get, url)
        if ".m3u8" in urls[0]:
            return self.segments(urls[0], first)
        return b"".join(map(self.get, urls[first:]))

    def pitches(self, stream, step_s=6):
        """The tone in the middle of every `step_s` seconds."""
        samples, step = samples_of(stream), 48000 * step_s
        return [pitch_of(samples[at:at + 24000]) for at in range(step // 2, len(samples), step)]

    def test_the_home_picks_a_version_and_the_person_may_choose(self):
        self.film("HD/Two Cuts (2016) - 360p.mp4", 400, "640x360", seconds=2)
        self.film("HD/Two Cuts (2016) - 90p.mp4", 800, "160x90", seconds=2)
        self.film("UHD/Two Cuts (2016) - 720p.mkv", 1200, "1280x720", "mpeg4 ac3", seconds=2)
        (self.media / "HD/Two Cuts (2016).en.srt").write_text(CUE.format("Hello"))
        self.start()
        (film,) = self.films()
        ids = {each["height"]: each["id"] for each in film["versions"]}
        self.assertEqual({each["height"]: len(each.get("subtitles", []))
                          for each in film["versions"]}, {90: 1, 360: 1, 720: 0})
        self.assertEqual(self.plan(film)["version"], ids[360])
        self.assertEqual(self.plan(film, maxHeight=100)["version"], ids[90])
        self.assertEqual(self.plan(film, maxBitrateKbps=400)["version"], ids[90])
        chosen = self.plan(film, version=ids[720])
        self.assertEqual(self.pitches(self.segments(chosen["url"]), 2), [1200])
        self.assertEqual(self.plan(film, version="0" * 31 + "1")["status"], 400)
        self.assertEqual(len(self.app()("getVideos")["videos"]["video"]), 1)

    def test_a_limited_person_has_only_the_versions_in_their_folders(self):
        self.film("HD/Up (2009) - Small.mp4", 400, seconds=1)
        self.film("UHD/Up (2009) - Large.mp4", 800, "320x180", seconds=1)
        self.start()
        large = self.plan(self.films()[0])["version"]
        self.pc.run("person", "add", "Ben", "--folder", "HD")
        ben = self.phone("--person", "Ben")
        (film,) = ben.at_home("GET", "views/films")["items"]
        self.assertNotIn(large, json.dumps([film, self.plan(film, ben)]))
        self.assertEqual(self.plan(film, ben, version=large)["status"], 400)
        (self.media / "UHD").rename(self.media / "HD/More")
        self.rescan()
        self.assertEqual(self.plan(ben.at_home("GET", "views/films")["items"][0], ben)["version"],
                         large)

    def test_parts_play_as_one_film(self):
        for disc, pitch in ((1, 400), (2, 800)):
            self.film(f"Long Day (2004)/CD{disc}/a.avi", pitch, codecs="mpeg4 ac3")
            (self.media / f"Long Day (2004)/CD{disc}/a.srt").write_text(CUE.format(disc))
            for name in sweep((), ("Short Day (2005) part{}.mkv", "Third Day (2006) part{}.mp4")):
                self.film(name.format(disc), pitch)
        self.start()
        films = self.films()
        self.assertEqual(titles(films), ["Long Day", *sweep((), ("Short Day", "Third Day"))])
        self.assertRegex(self.get(films[0]["subtitles"][0]["url"]).decode(),
                         r"(?s)00:01\.000 --> .*\n1\n.*00:07\.0\d\d --> .*\n2\n")
        for film in films:
            with self.subTest(film["title"]):
                self.assertAlmostEqual(film["durationMs"], 12_000, delta=300)
                url = self.plan(film)["url"]
                for stream in (self.segments(url), self.get(film["transcodeUrl"])):
                    self.assertEqual(self.pitches(stream), [400, 800])
                    self.assertAlmostEqual(len(probe(stream)["video"]["times"]), 120, delta=2)
                sought = self.get(film["transcodeUrl"] + "?startMs=8500")
                for late in (self.segments(url, -1), sought):
                    self.assertEqual(set(self.pitches(late, 1)[-2:-1]), {800})
                    self.assertGreater(len(decode(late, "-map v -f framecrc").splitlines()), 15)

    def test_the_sound_alone_is_that_of_all_parts(self):
        films = (("Long Day (2004) cd{}.avi", "mpeg4 libmp3lame"),
                 ("Short Day (2005) part{}.mkv", "libx264 aac"),
                 ("Third Day (2006) part{}.ts", "libx264 ac3"))
        for name, codecs in sweep(films[:1], films):
            for disc, pitch in ((1, 400), (2, 800)):
                self.film(name.format(disc), pitch, codecs=codecs)
        self.start()
        for film in self.films():
            for form in sweep(("mp3",), ("mp3", "aac", "flac")):
                with self.subTest(film["title"], form=form):
                    url = f"{film['transcodeUrl']}?format={form}"
                    self.assertEqual(self.pitches(self.get(url)), [400, 800])
                    self.assertEqual(self.pitches(self.get(f"{url}&startMs=8000"), 2)[0], 800)

    def test_a_link_to_a_film_gives_all_its_parts(self):
        for disc, pitch in ((1, 400), (2, 800)):
            self.film(f"Short Day (2005) part{disc}.mkv", pitch)
        self.start()
        (film,) = self.films()
        link = self.owner.at_home("POST", "links", {"item": film["id"]})
        shared = f"/api/v1/shared/{link['url'].rsplit('/', 1)[1]}/items"
        first, second = (json.loads(self.get(f"{shared}/{each['id']}")) for each in film["parts"])
        self.assertEqual(self.pitches(self.get(first["transcodeUrl"])), [400, 800])
        self.assertEqual(self.get(second["mediaUrl"]),
                         (self.media / "Short Day (2005) part2.mkv").read_bytes())

    def test_a_discs_playlist_orders_its_clips(self):
        disc = "Blue Quay (2012)/BDMV"
        for clip, pitch, seconds in ((1, 400, 6), (2, 800, 6), (3, 1200, 6), (4, 1600, 2)):
            self.film(f"{disc}/STREAM/0000{clip}.m2ts", pitch, "64x36", "libx264 ac3", seconds)
        (self.media / disc / "PLAYLIST").mkdir()
        playlists = (disc_playlist(*[("00004", 2)] * 50), b"MPLS0200\xff",
                     disc_playlist(("00003", 6), ("00001", 6), ("00002", 6)),
                     disc_playlist(("00009", 600)), disc_playlist(("00001", 6)))
        self.start()
        for number, content in enumerate(playlists):
            (self.media / disc / f"PLAYLIST/0000{number}.mpls").write_bytes(content)
        wait_for("the playlist",
                 lambda: [len(each.get("parts", [])) for each in self.films()] == [3], pause=0.3)
        (film,) = self.films()
        self.assertEqual((film["title"], film["year"]), ("Blue Quay", 2012))
        url = self.plan(film)["url"]
        self.assertEqual(self.pitches(self.segments(url)), [1200, 400, 800])
        self.assertEqual(self.pitches(self.get(film["transcodeUrl"] + "?startMs=9000"), 2)[-3:-1],
                         [800, 800])
        self.assertEqual(len(self.view("extras")), 1)

    @long_only  # The quick command plays a sound file that is replaced, and one on a TV.
    def test_a_sound_file_plays_with_its_film(self):
        self.film("Low Tide (2015)/Low Tide (2015).mp4", 400, seconds=12)
        dub = ("-f", "lavfi", "-i", tone("if(lt(t,6),800,1200)", 12))
        for name in ("Low Tide (2015).de.ac3", "Low Tide (2015).French.m4a", "theme.mp3"):
            ffmpeg(self.media / "Low Tide (2015)" / name, *dub)
        self.start()
        (film,) = self.films()
        self.assertEqual([each.get("language") for each in film["sounds"]][1:], ["fr", "de"])
        self.assertEqual(self.view("albums"), [])
        self.assertFalse(self.plan(film)["hls"])
        for sound in sweep((2,), (1, 2)):
            url = self.plan(film, sound=sound)["url"]
            self.assertEqual(self.pitches(self.segments(url)), [800, 1200])
            late = self.get(f"{film['transcodeUrl']}?sound={sound}&startMs=4000")
            self.assertEqual(self.pitches(late, 2)[:3], [800, 1200, 1200])
        self.owner.at_home("PUT", "languages", {"sound": "de"})
        self.assertEqual(self.plan(film)["sound"]["track"], 2)

    def queue(self, item, query=""):
        answer = self.owner.at_home("GET", f"items/{item}/queue{query}")
        return [each["fileName"] for each in answer["items"][answer["index"]:]]

    def test_a_playing_film_goes_on_with_a_replaced_sound_file(self):
        self.film("Low Tide (2015).mp4", 400, seconds=16)
        dub = self.media / "Low Tide (2015).de.ac3"
        ffmpeg(dub, "-f", "lavfi", "-i", tone(800, 16))
        self.start()
        first, second, *_ = playlist_urls(self.get, self.films()[0]["hlsUrl"] + "?sound=1")
        self.assertEqual(self.pitches(self.get(first), 2)[0], 800)
        ffmpeg(dub, "-f", "lavfi", "-i", tone(1200, 16))
        self.rescan()
        self.assertEqual(self.pitches(self.get(second), 2)[0], 1200)

    def test_the_urls_of_a_playing_film_end_when_its_files_are_others(self):
        def late_segment(title, query=""):
            (film,) = (each for each in self.films() if each["title"] == title)
            first, *_, last = playlist_urls(self.get, film["hlsUrl"] + query)
            self.get(first)
            return last

        for name in ("Low Tide (2015)", "Dub (2016)", "Long Day (2004) cd1", "Long Day (2004) cd2"):
            self.film(f"{name}.mp4", 400, seconds=12)
        ffmpeg(self.media / "Dub (2016).de.ac3", "-f", "lavfi", "-i", tone(800, 12))
        self.start()
        urls = [late_segment("Low Tide"), late_segment("Dub", "?sound=1"), late_segment("Long Day")]
        (self.media / "Low Tide (2015).mp4").touch()
        self.rescan()
        self.get(urls[0])
        self.film("Low Tide (2015).mp4", 800, "128x72", seconds=12)
        for name in ("Dub (2016).de.ac3", "Long Day (2004) cd2.mp4"):
            (self.media / name).unlink()
        for when in ("before a scan", "after it"):
            for url in urls:
                status, _, body = self.owner.send("GET", urllib.parse.urljoin(ORIGIN, url))
                self.assertEqual((status, b"item_changed" in body), (409, True), (when, url))
            self.rescan()
        self.assertEqual(self.pitches(self.get(late_segment("Low Tide")), 1)[0], 800)

    def test_queues_and_archives_have_each_film_once_and_whole(self):
        for name in ("S01E01 - 1080p", "S01E01 - 720p", "S01E02 part1", "S01E02 part2",
                     "S01E03 part1", "S01E04"):
            self.film(f"TV/Sea/{name}.mkv", 400, seconds=1)
        self.film("TV/Sea/S01E03 part2.mkv", 400, codecs="mpeg4 ac3", seconds=1)
        (self.media / "Both.m3u").write_text("TV/Sea/S01E02 part1.mkv\nTV/Sea/S01E02 part2.mkv\n")
        self.start()
        first, second, *_ = self.view("episodes")
        rest = ["S01E02 part1.mkv", "S01E03 part1.mkv", "S01E03 part2.mkv", "S01E04.mkv"]
        for version in first["versions"]:
            self.assertEqual(self.queue(version["id"]), [version["fileName"], *rest])
        self.assertEqual(self.queue(second["parent"], f"?from={second['id']}"), rest)
        self.assertEqual(self.queue(second["parts"][1]["id"]), ["S01E02 part2.mkv"])
        self.assertEqual(self.queue(self.view("playlists")[0]["id"]), ["S01E02 part1.mkv"])
        season = self.owner.at_home("GET", f"items/{first['seasonId']}")
        with zipfile.ZipFile(io.BytesIO(self.get(season["zipUrl"]))) as archive:
            self.assertIn("Season 1/S01E02 part2.mkv", archive.namelist())

    def test_subsonics_variants_are_of_one_version(self):
        self.film("Two Cuts (2016) - 360p.mp4", 400, "640x360", seconds=2)
        self.film("Two Cuts (2016) - 90p.mp4", 800, "160x90", seconds=2)
        self.start()
        made = self.ask("app-password", "create", "App")
        url = (f"{ORIGIN}/rest/hls.m3u8?u={made['user']}&p={made['password']}&c=test&v=1.16.1"
               f"&id={self.films()[0]['id']}&bitRate=300&bitRate=8000")
        self.assertEqual([self.pitches(self.segments(variant), 2)
                          for variant in playlist_urls(self.get, url)], [[400], [400]])


if __name__ == "__main__":
    unittest.main()
