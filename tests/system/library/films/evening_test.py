"""Chapters, credits and filters of films, and the order and the files of photos."""

import unittest
import urllib.parse

from access.family_site import FamilySite, titles
from cluster import wait_for
from ffmpeg_tools import make, probe
from library.catalogue.media_bytes import with_app1
from library.films.evening_library import CHAPTERS, QUICK, XMP, Photos, make_videos, put
from outputs.friends_lan import lan_phone


class EveningTest(FamilySite):
    def sign_in(self):
        self.start()
        self.owner = self.phone()

    def get(self, path, phone=None):
        return (phone or self.owner).at_home("GET", path)

    def listed(self, view, phone=None, **query):
        return self.get(f"views/{view}?{urllib.parse.urlencode(query)}", phone)["items"]

    def test_films_have_chapters_credits_and_filters(self):
        make_videos(self.media, self.pc.folder)
        self.sign_in()
        self.sign_in()  # All of it is stored.
        salt, sand, _ = self.listed("films")
        for film in (salt, sand):
            self.assertEqual({each["startMs"] // 1000: each["title"] for each in film["chapters"]},
                             CHAPTERS)
        self.assertEqual([(each.get("skip"), each.get("skipToMs")) for each in salt["chapters"]],
                         [(None, None), ("intro", 40_000), (None, None),
                          ("credits", salt["durationMs"])])
        credited = {"cast": [{"name": "Ann Lee", "role": "Guide"}], "directors": ["Bo Berg"],
                    "ratings": [{"source": "imdb", "value": 7.8, "max": 10}], "ageRating": "PG-13"}
        for item in (salt, *self.listed("series")):
            self.assertEqual({name: item.get(name) for name in credited}, credited)

        views = {view["name"]: view["id"] for view in self.get("views")["views"]}
        self.assertEqual(self.get(f"items/{views['films']}")["filters"], {
            "genres": [{"name": "Drama", "count": 2}, {"name": "Mystery", "count": 1},
                       {"name": "Western", "count": 1}],
            "collections": [{"name": "Deserts", "count": 2}]})
        self.assertEqual(titles(self.listed("films", genre=" DRAMA")), ["Salt", "Snow"])
        self.assertEqual(titles(self.listed("films", collection="deserts", sort="-date")),
                         ["Sand", "Salt"])
        self.assertEqual(titles(self.listed("series", genre="Drama", unwatched="true")), ["Tides"])
        self.assertEqual(self.listed("series", genre="Western"), [])
        self.assertEqual(titles(self.get("search?q=s&view=films&genre=Western")["items"]), ["Sand"])
        self.assertEqual(len(self.listed("films", unwatched="true")), 3)
        self.owner.send("PUT", f"/api/v1/{self.owner.home}/items/{salt['id']}/watched")
        self.assertEqual(titles(self.listed("films", unwatched="true", genre="Drama")), ["Snow"])
        self.assertEqual(titles(self.listed("films", unwatched="true")), ["Sand", "Snow"])
        self.pc.run("person", "add", "Kim", "--everything")
        child = self.phone("--person", "Kim")
        self.assertEqual(len(self.listed("films", child, unwatched="true")), 3)
        for query in ("albums?genre=Drama", "films?unwatched=maybe", "films?genre=" + "x" * 300):
            self.owner.at_home("GET", f"views/{query}", status=400)
        put(self.media / "Films/Sand (2012).nfo", "<movie><genre>Drama</genre></movie>")
        wait_for("the new genre", lambda: len(self.listed("films", genre="Drama")) == 3, pause=0.3)

    def test_a_shot_is_one_entry_in_the_order_of_taking(self):
        photos = Photos(self.pc.folder)
        for name, content in {
            "West/IMG_20200810_100000.jpg": photos.taken("2020:08:10 10:00:00"),
            "West/IMG_20200810_120000.jpg": photos.taken("2020:08:10 12:00:00"),
            "Camera/DSC_0042.JPG": photos.taken("2020:09:01 11:00:00"),
            "Camera/DSC_0042.DNG": photos.raw("2020:09:01 11:00:00"),
            "Camera/DSC_0043.DNG": photos.raw("2020:09:01 13:00:00"),
            "Camera/DSC_0043.JPG": photos.taken("2020:09:05 13:00:00"),
            "Phone/IMG_0300.JPG": photos.taken("2020:09:01 12:00:00", "+09:00"),
            "Phone/IMG_E0300.JPG": photos.taken("2020:09:01 12:00:00", "+09:00"),
        }.items():
            put(self.media / name, content)
        make(self.media / "West/VID_20200810_110000.mp4", ["testsrc=s=64x36:r=2:d=2"],
             f"{QUICK} -metadata creation_time=2020-08-10T18:00:02Z")
        self.sign_in()
        september, august = (self.get(f"items?parent={month['id']}")["items"]
                             for month in self.listed("months"))
        self.assertEqual(titles(august),
                         ["IMG_20200810_100000", "VID_20200810_110000", "IMG_20200810_120000"])
        self.assertEqual([item["fileName"] for item in september],
                         ["DSC_0042.JPG", "IMG_E0300.JPG", "DSC_0043.DNG", "DSC_0043.JPG"])
        shot, edit = september[:2]
        self.assertEqual((shot["takenAt"], shot["takenOffsetMinutes"]),
                         ("2020-09-01T02:00:00Z", 540))
        (raw,) = (self.get(f"items/{each}") for each in shot["otherFileIds"])
        self.assertEqual((raw["fileName"], raw["shotId"]), ("DSC_0042.DNG", shot["id"]))
        self.assertEqual(len(self.get(f"items/{shot['parent']}/queue")["items"]), 3)
        self.assertNotIn("otherFileIds", self.through_link(edit, edit["id"]))

    def through_link(self, root, wanted):
        wish = {"item": root["id"], "originals": True}
        link = self.owner.at_home("POST", "links", wish)
        return lan_phone().call("GET", f"shared/{link['url'].rsplit('/', 1)[1]}/items/{wanted}")

    def test_motion_photos_play_like_live_photos(self):
        photos = Photos(self.pc.folder)
        for name, content in photos.moving().items():
            put(self.media / f"{name}.jpg", content)
        put(self.media / "Cut.jpg", photos.moving()["Bare"][:-500])
        put(self.media / "Stale.jpg", with_app1(photos.jpeg, XMP + b'<a GCamera:MotionPhoto="1"/>'))
        self.sign_in()
        self.sign_in()
        listed = self.listed("photos")
        moving = [photo for photo in listed if "motionId" in photo]
        self.assertEqual((len(listed), sorted(titles(moving))), (6, list(photos.moving())))
        self.assertEqual(self.listed("clips"), [])
        for photo in moving:
            video = self.get(f"items/{photo['motionId']}")
            self.assertEqual((video["role"], video["videoCodec"], video["width"]),
                             ("motion", "h264", 96))
            self.assertEqual(self.owner.send("GET", video["mediaUrl"])[2], photos.video)
        self.assertEqual(self.owner.send("GET", video["mediaUrl"], Range="bytes=4-7")[2], b"ftyp")
        self.assertIn("video", probe(self.owner.send("GET", video["transcodeUrl"])[2]))
        segment = self.owner.send("GET", video["hlsUrl"])[2].decode().split()[-2]
        self.assertIn("audio", probe(
            self.owner.send("GET", urllib.parse.urljoin(video["hlsUrl"], segment))[2]))
        shared = self.through_link(photo, video["id"])
        self.assertEqual(lan_phone().send("GET", shared["mediaUrl"])[2], photos.video)
        with self.assertRaises(AssertionError):
            self.through_link(moving[0], video["id"])


if __name__ == "__main__":
    unittest.main()
