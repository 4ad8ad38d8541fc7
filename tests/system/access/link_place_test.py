"""A link tells no guest where a photo or a clip was taken, unless it asks for the originals."""

import json
import shutil
import unittest
import urllib.request

from access.placed_media import (PHOTOS, PLACE, PLAYER, SUBTITLES, XMP, exif_with_place, make_trip,
                                 make_works, streamed, tells_place, unzipped, urls_in)
from ffmpeg_tools import make
from harness import Site
from harness.site import OfCaseOrClass
from home.backup_site import ALBUM, PublicHome
from library.catalogue.media_bytes import with_app1
from suite import PATIENCE


class TripSite(Site):
    @OfCaseOrClass
    def start_with_trip(self):
        self.music = shutil.copytree(ALBUM, self.work / "Music")
        self.trip = self.music / "Trip"
        make_trip(self.trip, self.work)
        self.pc = self.machine("pc", PublicHome).up("--standalone", "--media", self.music).settle()

    def setUp(self):
        self.folder = self.child("Trip")

    def child(self, name, parent=None):
        query = f"?parent={parent['id']}" if parent else ""
        listed = self.pc.call("GET", f"items{query}")["items"]
        (found,) = (each for each in listed if each.get("fileName", each["title"]) == name)
        return found

    def link(self, item, **wishes):
        """Returns the path of the link's API."""
        url = self.pc.call("POST", "links", {"item": item["id"], **wishes}, 201)["url"]
        return url.replace("/s/", "/api/v1/shared/")

    def fetch(self, url, body=None):
        status, _, data = self.pc.at_public(url, body=body)
        self.assertEqual(status, 200, (url, data))
        return data

    def items_of(self, link):
        """All that a guest is shown, with the videos of Live Photos."""
        items = [json.loads(self.fetch(link))["item"]]
        for item in items:
            if item["kind"] == "container":
                items += json.loads(self.fetch(f"{link}/items?parent={item['id']}"))["items"]
            elif "motionId" in item:
                items.append(json.loads(self.fetch(f"{link}/items/{item['motionId']}")))
        return items

    def assert_hides_place(self, link, item):
        """Tries the URLs that the guest is given, and those that a link to originals would have."""
        self.assertFalse(tells_place(json.dumps(item).encode()), item)
        token, home = link.rsplit("/", 1)[1], self.pc.base.split("/")[1]
        if item["kind"] == "container":
            return
        for part in ("media", "art"):
            for suffix in ("", ".jpg", "?size=4096"):
                url = f"/{part}/{token}/{home}/{item['id']}{suffix}"
                self.assertIn(self.pc.at_public(url)[0], (403, 410), url)
        urls = [url for name, url in item.items() if name.endswith("Url")]
        if item["kind"] == "video":
            self.assertNotIn("mediaUrl", item)
            plan = json.loads(self.fetch(f"{link}/items/{item['id']}/playback", PLAYER))
            self.assertEqual(plan["picture"]["action"], "remux")
            urls += [plan["url"], item["hlsUrl"] + "?container=mp4"]
        else:
            self.assertEqual(self.fetch(item["mediaUrl"])[:2], b"\xff\xd8")
            self.assertRegex(item["fileName"], r"\.jpg$")
        for url in urls:
            data = streamed(self.fetch, url)
            self.assertGreater(len(data), 100, url)
            self.assertFalse(tells_place(data), url)


class UnchangedTripTest(TripSite):
    @classmethod
    def setUpClass(cls):
        cls.start_with_trip()

    def test_no_route_of_any_kind_of_link_tells_the_place(self):
        files = self.pc.call("GET", f"items?parent={self.folder['id']}")["items"]
        wish = {"name": "Album", "items": [each["id"] for each in files]}
        album = self.pc.call("POST", "playlists", wish, 201)
        before = {file: file.read_bytes() for file in self.trip.iterdir()}
        self.assertTrue(all(map(tells_place, before.values())))
        roles = set()
        for target in (self.folder, album, *files):
            link = self.link(target)
            for item in self.items_of(link):
                with self.subTest(link=target["title"], item=item["title"]):
                    self.assert_hides_place(link, item)
                roles.add((item["kind"], item.get("role"), "motionId" in item))
        self.assertLessEqual(
            {("image", None, True), ("video", "motion", False), ("video", "clip", False)}, roles
        )
        self.assertEqual({file: file.read_bytes() for file in self.trip.iterdir()}, before)

    def test_the_archive_has_rendered_photos_and_names_the_clips_that_it_lacks(self):
        link = self.link(self.folder)
        files = unzipped(self.fetch(self.items_of(link)[0]["zipUrl"]))
        self.assertRegex(files.pop("Left out.txt").decode(), r"(?s)IMG_1.mov.*Waves.mp4")
        self.assertEqual(sorted(files), [name.replace(".heic", ".jpg") for name in PHOTOS])
        for name, data in files.items():
            self.assertEqual(data[:2], b"\xff\xd8", name)
            self.assertFalse(tells_place(data), name)

    def test_the_archive_of_an_album_has_the_video_of_a_live_photo_or_names_it(self):
        photos = [self.child(name, self.folder)["id"] for name in ("Moving.jpg", "IMG_1.jpg")]
        album = self.pc.call("POST", "playlists", {"name": "Live", "items": photos}, 201)
        whole, hiding = (
            unzipped(self.fetch(self.items_of(self.link(album, originals=each))[0]["zipUrl"]))
            for each in (True, False)
        )
        names = ("01 - Moving.jpg", "02 - IMG_1.jpg", "02 - IMG_1.mov")
        self.assertEqual(whole, {name: (self.trip / name[5:]).read_bytes() for name in names})
        self.assertIn(b"IMG_1.mov", hiding.pop("Left out.txt"))
        self.assertCountEqual(hiding, names[:2])

    def test_a_folder_of_stills_lists_a_live_photo_once(self):
        path = f"items?parent={self.folder['id']}&stills=true"
        owners = self.pc.call("GET", path)["items"]
        guests = json.loads(self.fetch(f"{self.link(self.folder, originals=True)}/{path}"))["items"]
        for listed in (owners, guests):
            self.assertCountEqual([each["fileName"] for each in listed], [*PHOTOS, "Waves.mp4"])

    def test_the_command_and_a_subsonic_app_hide_the_place(self):
        app = self.pc.call("POST", "app-passwords", {"name": "Car"}, 201)
        query = f"apiKey={app['password']}&v=1.16.1&c=t&f=json&id={self.folder['id']}"
        answer = json.loads(self.fetch(f"/rest/createShare?{query}"))["subsonic-response"]
        for made in (answer["shares"]["share"][0], self.pc.ask("link", "create", "Trip")):
            link = made["url"].replace("/s/", "/api/v1/shared/")
            for item in self.items_of(link):
                self.assert_hides_place(link, item)

    def test_the_wish_must_be_a_boolean(self):
        self.pc.call("POST", "links", {"item": self.folder["id"], "originals": "no"}, 400)


class ChangedTripTest(TripSite):
    def setUp(self):
        self.start_with_trip()
        super().setUp()

    def test_the_archive_names_a_photo_that_cannot_be_rendered_and_has_the_others(self):
        whole = (self.trip / "Cliff.heic").read_bytes()
        head = whole[: whole.index(b"mdat") + 4]
        for at, name in enumerate(("Awry.heic", "Torn.heic")):  # The first and the last.
            (self.trip / name).write_bytes(head.ljust(len(whole), bytes([at])))
        self.pc.rescan(tiles=False)
        link = self.link(self.folder)
        files = unzipped(self.fetch(self.items_of(link)[0]["zipUrl"]))
        self.assertRegex(files.pop("Left out.txt").decode(), r"Awry.jpg\s+.*Torn.jpg")
        self.assertEqual(sorted(files), [name.replace(".heic", ".jpg") for name in PHOTOS])

    def test_a_clip_has_no_subtitles_and_no_comment_but_a_film_keeps_its_subtitles(self):
        tags = f"-metadata comment={PLACE.decode()} -metadata title={PLACE.decode()}"
        for name in ("DJI_0001", "Fox (2015) {tmdb-7}"):
            make(self.trip / f"{name}.MP4", ["color=s=32x32:r=1:d=8"], tags * name.isupper())
            (self.trip / f"{name}.SRT").write_bytes(SUBTITLES)
        self.pc.rescan(tiles=False)

        def shown(name, originals):
            link = self.link(self.child(f"{name}.MP4", self.folder), originals=originals)
            (item,) = self.items_of(link)
            return link.rsplit("/", 1)[1], json.loads(self.fetch(f"{link}/items/{item['id']}"))

        open_token, open_clip = shown("DJI_0001", originals=True)
        token, clip = shown("DJI_0001", originals=False)
        (url,) = urls_in(open_clip["subtitles"])
        self.assertTrue(tells_place(self.fetch(url)))
        self.assertFalse(tells_place(json.dumps(clip).encode()) or clip.get("subtitles"), clip)
        self.assertEqual(self.pc.at_public(url.replace(open_token, token))[0], 403)
        (url,) = urls_in(shown("Fox (2015) {tmdb-7}", originals=False)[1]["subtitles"])
        self.assertIn(b"latitude", self.fetch(url))

    def test_a_rating_keeps_a_photo_in_a_link_only_if_that_is_rendered(self):
        bay = self.child("Bay.jpg", self.folder)
        album = self.pc.call("POST", "playlists", {"name": "Bay", "items": [bay["id"]]}, 201)
        rendered, original = (self.link(album, originals=each) for each in (False, True))
        self.pc.rescan(tiles=False)
        for stars in b"35":
            rating = XMP + b'<rdf:Description xmp:Rating="%c"/>' % stars
            (self.trip / "Bay.jpg").write_bytes(
                with_app1((self.trip / "Bay.jpg").read_bytes(), rating)
            )
            self.pc.rescan(tiles=False)
            self.assertEqual([len(self.items_of(each)) for each in (rendered, original)], [2, 1])
            self.pc.up().settle()

    def test_a_song_stays_whole_and_its_cover_is_rendered(self):
        song = make(self.trip / "Song.mp3", ["sine=d=1"], "-metadata title=Song")
        (self.trip / "Bay.jpg").rename(self.trip / "cover.jpg")
        self.pc.rescan(tiles=False)
        link = self.link(self.child("Song.mp3", self.folder))
        (item,) = self.items_of(link)
        self.assertEqual(self.fetch(item["mediaUrl"]), song.read_bytes())
        self.assertFalse(tells_place(self.fetch(item["thumbnailUrl"])))
        self.assertEqual(self.pc.at_public(item["mediaUrl"].replace("/media/", "/art/"))[0], 403)

    def test_the_choice_outlasts_a_confirmation_and_a_restart(self):
        link = self.link(self.folder)
        (listed,) = self.pc.call("GET", "links")["links"]
        self.pc.call("POST", f"links/{listed['id']}/confirm")
        self.pc.up().settle()
        self.assertIs(self.pc.call("GET", "links")["links"][0]["originals"], False)
        self.assert_hides_place(link, self.items_of(link)[1])

    def test_a_link_that_asks_for_the_originals_gives_the_files_as_they_are(self):
        on_disk = {file.name: file.read_bytes() for file in self.trip.iterdir()}
        typed = self.pc.ask("link", "create", "Trip", "--originals")["url"]
        links = self.link(self.folder, originals=True), typed.replace("/s/", "/api/v1/shared/")
        self.pc.up().settle()
        for link in links:
            folder, *items = self.items_of(link)
            files = items[: len(on_disk)]
            given = {each["fileName"]: self.fetch(each["mediaUrl"]) for each in files}
            self.assertEqual(given, on_disk)
            self.assertEqual(unzipped(self.fetch(folder["zipUrl"])), on_disk)

    def test_songs_and_films_download_whole_and_a_later_photo_hides_its_place(self):
        works = {file.name: file.read_bytes() for file in make_works(self.music / "Works")}
        self.pc.rescan(tiles=False)
        link = self.link(self.child("Works"))
        folder, *items = self.items_of(link)
        self.assertEqual({each["fileName"]: self.fetch(each["mediaUrl"]) for each in items}, works)
        self.assertEqual(unzipped(self.fetch(folder["zipUrl"])), works)
        (self.trip / "Bay.jpg").rename(self.music / "Works/Bay.jpg")
        self.pc.rescan(tiles=False)
        (bay,) = (each for each in self.items_of(link) if each["title"] == "Bay")
        self.assert_hides_place(link, bay)
        files = unzipped(self.fetch(folder["zipUrl"]))
        self.assertFalse(tells_place(files.pop("Bay.jpg")))
        self.assertEqual(files, works)

    def test_the_name_of_a_cover_or_an_episode_gives_no_place_away(self):
        undated = exif_with_place().replace(b"2023:08:01 10:00:00", bytes(19))
        plain = make(self.work / "plain.jpg", ["color=s=32x32"], "-frames 1").read_bytes()
        (self.trip / "poster.jpg").write_bytes(with_app1(plain, b"Exif\0\0" + undated))
        (self.trip / "Waves.mp4").rename(self.trip / "Trip S01E01.mp4")
        self.pc.rescan(tiles=False)
        link = self.link(self.folder)
        for item in self.items_of(link):
            self.assert_hides_place(link, item)

    def test_the_archive_of_a_playlist_has_all_parts_of_a_film_and_counts_what_is_gone(self):
        names = [f"Long Day (2004) cd{part}.mkv" for part in (1, 2)]
        for seconds, name in enumerate(names, 4):
            make(self.music / "Films" / name, [f"color=s=32x32:r=1:d={seconds}"])
        self.pc.rescan(tiles=False)
        items = self.child(names[0], self.child("Films")), self.child("Bay.jpg", self.folder)
        wish = {"name": "Evening", "items": [each["id"] for each in items]}
        playlist = self.pc.call("POST", "playlists", wish, 201)
        (self.trip / "Bay.jpg").unlink()
        self.pc.rescan(tiles=False)
        with urllib.request.urlopen(playlist["zipUrl"], timeout=PATIENCE) as answer:
            files = unzipped(answer.read())
        self.assertIn(b"gone: 1", files.pop("Left out.txt"))
        self.assertEqual([name[5:] for name in files], names)
        shared = unzipped(self.fetch(self.items_of(self.link(playlist))[0]["zipUrl"]))
        self.assertEqual(shared, files)


if __name__ == "__main__":
    unittest.main(verbosity=2)
