"""Files that only look alike stay apart, and marks stay with a work whose file or name changes."""

import random
import shutil
import struct
import unittest

from access.link_model_disk import exif
from cluster import wait_for
from ffmpeg_tools import make
from library.catalogue.heif_bytes import HEVC
from library.catalogue.media_bytes import heic_from, tiff
from library.personal.works_site import RECORDING, WorksSite


class IdentitySite(WorksSite):
    def write_film(self, path, minutes):
        self.made += 1
        made = make(self.work / "film.mkv", [f"color=s=32x32:r=1/60:d={60 * minutes}"], "-y")
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        (self.music / path).write_bytes(made.read_bytes() + b"\xec\x81" + bytes([self.made]))

    def favourites(self, field):
        return [each.get(field) for each in self.pc.view("favourites")]


class VideosTest(IdentitySite):
    def test_a_height_is_no_episode_number(self):
        forms = ("[576]", "[2160]", "{720}", "(480)", "- 1080")
        expected = {}
        for at, form in enumerate(forms):
            expected |= {f"TV/Quay{'s' * at}/Quay 0{n} {form}.mkv": n for n in (1, 2, 3)}
        expected |= {f"Anime/Quay/[Group] Quay [{n}][1080].mkv": n for n in (575, 576, 577)}
        for path in expected:
            self.write_film(path, 20)
        self.pc.rescan()
        self.assertEqual({path: self.item(path).get("episode") for path in expected}, expected)

    def test_words_after_the_quality_tell_two_works_apart(self):
        for folder in ("Sport", "Rally (2023)"):
            with self.subTest(folder):
                italy, spain = (
                    f"{folder}/Rally.2023.1080p.WEB.{land}.Race.mkv" for land in ("Italy", "Spain")
                )
                self.write_film(italy, 95)
                self.write_film(spain, 100)
                self.pc.rescan()
                self.assertEqual(len(self.pc.view("films")), 2)
                self.mark(self.item(italy)["id"], "favourite")
                self.move(italy)
                self.assertNotIn("favouriteAt", self.item(spain))
                self.move(spain)

    def test_a_film_keeps_its_marks_when_a_copy_states_the_neighbouring_year(self):
        old, new = (
            f"Films/Fox (2015)/Fox.{each}.mkv" for each in ("2014.720p.WEB-DL", "2015.1080p.BluRay")
        )
        self.mark(self.add(old)["id"], "favourite")
        (self.music / old).unlink()
        film = self.add(new)
        self.assertEqual(self.favourites("id"), [film["id"]])

    def test_season_folders_of_two_series_are_two_series_for_a_child(self):
        seasons = ("Quay/Season 01", "Quay/Season 02", "Reef/Season 01")
        self.add(*(f"{each}/S{each[-2:]}E01.mkv" for each in seasons))
        series = self.limit_ben(*seasons[::2])("views/series")["items"]
        self.assertEqual([each["episodeCount"] for each in series], [1, 1])
        series = self.limit_ben(*seasons)("views/series")["items"]
        self.assertCountEqual([each["episodeCount"] for each in series], [2, 1])
        self.assertNotRegex(str(series), "Quay|Reef")

    def test_such_series_have_two_titles_and_ids_that_hidden_files_do_not_change(self):
        seasons = ("Quay/Season 01", "Reef/Season 01")
        self.add(*(f"{each}/S01E01.mkv" for each in seasons))
        (self.music / "Reef/tvshow.nfo").write_text("<tvshow><title>Coral</title></tvshow>")
        self.pc.rescan()
        as_ben = self.limit_ben(*seasons)

        def titles():
            return {each["id"]: each["title"] for each in as_ben("views/series")["items"]}

        before = titles()
        self.assertCountEqual(before.values(), ["Season 01", "Season 01 (2)"])
        self.move("Reef/tvshow.nfo")
        self.assertEqual(titles(), before)

    def test_an_export_keeps_the_place_in_a_series_whose_watched_episodes_were_deleted(self):
        paths = [f"TV/{title}/Season 1/S01E0{n}.mkv" for title in ("Quay", "Reef") for n in "123"]
        self.add(*paths)
        (self.music / "TV/Reef/tvshow.nfo").write_text("<tvshow><title>Coral</title></tvshow>")
        for path in (paths[0], paths[4]):
            self.pc.call("POST", f"items/{self.item(path)['id']}/plays")
            (self.music / path).unlink()
        self.pc.rescan()
        exported = self.pc.call("GET", "personal")
        self.music = shutil.copytree(self.music, self.work / "Other")
        self.pc = self.home("other").up("--standalone", "--media", self.music).settle()
        self.pc.call("POST", "personal", exported)
        for _ in range(2):
            self.assertCountEqual(
                [(each["series"], each["episode"]) for each in self.pc.view("next-up")],
                [("Quay", 2), ("Coral", 3)],
            )
            self.pc.up().settle()

    def test_hidden_folders_keep_two_series_of_one_title_apart(self):
        seasons = [f"TV/Quay ({year})/Season 1" for year in (2001, 2005)]
        first = self.add(*(f"{each}/Quay S01E01.mkv" for each in seasons))
        as_ben = self.limit_ben(*seasons)
        self.assertEqual(len(as_ben("views/series")["items"]), 2)
        as_ben(f"items/{first['id']}/plays", {"playedAt": "2020-01-02T03:04:05Z"})
        self.move(f"{seasons[0]}/Quay S01E01.mkv")
        (other,) = as_ben("views/episodes")["items"]
        self.assertFalse(other.get("playCount"))

    def test_a_copy_gets_the_marks_however_late_the_original_is_deleted(self):
        self.mark(self.add("Videos/beach.mkv")["id"], "favourite")
        shutil.copytree(self.music / "Videos", self.music / "Copies")
        self.pc.up().settle()
        self.move("Videos")
        self.assertEqual(self.favourites("id"), [self.item("Copies/beach.mkv")["id"]])


class AlbumsTest(IdentitySite):
    def add_album(self, folder, **tags):
        for track, title in enumerate(("Intro", f"{folder}Two", f"{folder}Three"), 1):
            path = f"Ann/{folder}/{track}.flac"
            self.write(path, title=title, artist="Ann", album="Live", track=track, **tags)
        self.pc.rescan()
        return self.item(path)["albumId"]

    def favourite_albums(self, ask):
        """The title of the last song of each."""
        albums = ask("views/favourites")["items"]
        return [ask(f"items?parent={each['id']}")["items"][-1]["title"] for each in albums]

    def as_owner(self, path, body=None):
        return self.pc.call("POST" if body else "GET", path, body)

    def check_namesakes(self, is_limited=False, **tags):
        first = self.add_album("Oslo", **tags)
        self.add_album("Rome", **tags)
        ask = self.limit_ben("Ann") if is_limited else self.as_owner
        ask("personal", {"marks": [{"id": first, "collection": "album", "favourite": True}]})
        self.assertEqual(self.favourite_albums(ask), ["OsloThree"])
        self.move("Ann/Oslo")
        self.assertEqual(self.favourite_albums(ask), [])
        self.move("../away", "Ann/Oslo")
        self.assertEqual(self.favourite_albums(ask), ["OsloThree"])

    def test_a_namesake_without_a_year_takes_no_mark(self):
        self.check_namesakes()

    def test_nor_does_one_of_the_same_year(self):
        self.check_namesakes(date=1999)

    def test_nor_for_a_limited_person(self):
        self.check_namesakes(is_limited=True, date=1999)

    def test_nor_does_another_release_in_the_same_folder(self):
        for number, name in enumerate(("Oslo", "Rome")):
            for track in (1, 2):
                self.write(f"Ann/{name}{track}.flac", title=f"{name}{track}", artist="Ann",
                           album="Live", track=track,
                           MUSICBRAINZ_ALBUMID=f"{RECORDING[:-1]}{number}")
            self.pc.rescan(tiles=False)
        self.mark(self.item("Ann/Oslo1.flac")["albumId"], "favourite")
        self.mark(self.item("Ann/Rome2.flac")["id"], "plays")
        for track in (1, 2):
            (self.music / f"Ann/Oslo{track}.flac").rename(self.work / f"Oslo{track}.flac")
        self.pc.rescan(tiles=False)
        self.assertEqual(self.favourite_albums(self.as_owner), [])
        for track in (1, 2):
            (self.work / f"Oslo{track}.flac").rename(self.music / f"Ann/Oslo{track}.flac")
        self.pc.rescan(tiles=False)
        self.assertEqual(self.favourite_albums(self.as_owner), ["Oslo2"])

    def test_a_childs_favourite_stays_with_its_album_whichever_folders_the_child_sees(self):
        first = self.add_album("Oslo")
        self.add_album("Rome")
        self.mark(first, "rating", {"rating": 3})
        as_ben = self.limit_ben("Ann/Rome")
        as_ben("personal", {"marks": [{"id": first, "collection": "album", "favourite": True}]})
        self.pc.up().settle()
        for folder in ("Ann", "Ann/Oslo", "Ann/Rome", "Ann/Oslo", "Ann"):
            as_ben = self.limit_ben(folder)
            expected = [] if folder == "Ann/Oslo" else ["RomeThree"]
            self.assertEqual(self.favourite_albums(as_ben), expected, folder)
        self.move("Ann/Oslo", "Oslo")
        as_ben = self.limit_ben("Oslo", "Ann")
        as_ben("personal", {"marks": [{"id": first, "collection": "album", "favourite": True}]})
        self.move("Oslo", "Bergen")
        self.assertCountEqual(self.favourite_albums(as_ben), ["OsloThree", "RomeThree"])


class PhotosTest(IdentitySite):
    def save(self, path, picture, day=None, keywords=0):
        """Saves as a photo program does, into a new file. `keywords` is their size in bytes."""
        data = make(self.work / "a.jpg", [f"color=#{picture:x}00000:s=64x48"], "-frames:v 1 -y")
        segments = [(0xFFE1, exif(day))] if day else []
        segments += [(0xFFFE, b"k" * keywords)] if keywords else []
        head = b"".join(struct.pack(">HH", kind, len(each) + 2) + each for kind, each in segments)
        (self.work / "saved").write_bytes(b"\xff\xd8" + head + data.read_bytes()[2:])
        (self.music / path).parent.mkdir(parents=True, exist_ok=True)
        (self.work / "saved").replace(self.music / path)

    def choose(self, path):
        """Saves picture 1 there, and makes it a favourite and the entry of an album."""
        self.save(path, 1, day=1)
        self.pc.rescan()
        self.mark(self.item(path)["id"], "favourite")
        self.album = self.playlist(self.item(path))

    def listed(self):
        entries = self.children(self.album)
        both = entries + self.pc.view("favourites")
        return [each["fileName"] for each in both if not each.get("missing")]

    def test_a_photo_stays_in_its_albums_whatever_happens_to_its_metadata_and_name(self):
        chance, path = random.Random(20), "Photos/IMG_0.jpg"
        self.save("Photos/Other.jpg", 9, day=1)
        self.choose(path)
        self.pc.rescan()
        for step in range(1, 17):
            day, way = chance.choice([None, 1, 2, 3]), step % 4
            former, path = path, path if way == 0 else f"Photos/{step % 3}/Beach {step}.jpg"
            inode = (self.music / former).rename(self.work / "former") if way == 1 else None
            self.save(path, 1, day, keywords=step % 2 * 20_000 + step)
            if inode:  # It is edited in place, and then renamed.
                inode.write_bytes((self.music / path).read_bytes())
                inode.replace(self.music / path)
            elif way == 2:  # The original goes in a later scan.
                self.pc.rescan()
            if way > 1:
                (self.music / former).unlink()
            self.pc.rescan()
            self.assertEqual(self.listed(), [path.rsplit("/", 1)[1]] * 2, (step, day))

    def test_a_photo_stays_when_its_date_and_keywords_change_right_after_it_was_chosen(self):
        self.choose("Photos/IMG_1.jpg")
        self.save("Photos/IMG_1.jpg", 1, day=2, keywords=9000)
        self.pc.rescan()
        self.assertEqual(self.listed(), ["IMG_1.jpg"] * 2)

    def test_the_watcher_finds_a_tagged_and_renamed_photo(self):
        self.choose("Photos/IMG_1.jpg")
        self.pc.rescan()
        self.save("Photos/Beach.jpg", 1, day=1, keywords=100)
        (self.music / "Photos/IMG_1.jpg").unlink()
        wait_for("the photo", lambda: self.listed() == ["Beach.jpg"] * 2)

    def test_a_tagged_and_renamed_heic_photo_stays_and_another_inherits_nothing(self):
        def save(name, colour, caption):
            frame = make(self.work / f"{name}.mp4", [f"color={colour}:s=96x64:r=1:d=1"], HEVC)
            tags = tiff({270: caption.encode(), 36867: b"2023:08:01 10:00:00"})
            (self.music / f"{name}.heic").write_bytes(heic_from(frame.read_bytes(), tags))

        save("IMG_1", "red", "Untitled")
        self.pc.rescan()
        self.mark(self.item("IMG_1.heic")["id"], "favourite")
        self.album = self.playlist(self.item("IMG_1.heic"))
        self.pc.rescan()
        save("Beach", "red", "At the beach")
        self.move("IMG_1.heic")
        self.assertEqual(self.listed(), ["Beach.heic"] * 2)
        save("Cliff", "blue", "At the beach")
        self.move("Beach.heic")
        self.assertEqual(self.listed(), [])

    def test_a_slide_show_merges_the_folders_of_a_trip_by_time(self):
        for day in (1, 2, 3, 4):
            self.save(f"Trip/{'Phone' if day % 2 else 'Camera'}/IMG_{day}.jpg", day, day=day)
        self.save("Trip/Aunt/Scan.jpg", 5)
        self.pc.rescan()
        queue = self.pc.call("GET", f"items/{self.item('Trip')['id']}/queue")["items"]
        self.assertEqual([each["title"] for each in queue],
                         ["IMG_1", "IMG_2", "IMG_3", "IMG_4", "Scan"])

    def test_another_picture_of_the_same_moment_and_size_inherits_nothing(self):
        self.choose("Photos/IMG_1.jpg")
        self.pc.rescan()
        self.save("Photos/IMG_2.jpg", 9, day=1)
        self.move("Photos/IMG_1.jpg")
        self.assertEqual(self.listed(), [])

    def test_nor_does_another_picture_that_is_saved_over_it(self):
        self.choose("Photos/IMG_1.jpg")
        self.pc.rescan()
        self.save("Photos/IMG_1.jpg", 9, day=2, keywords=9000)
        self.pc.rescan()
        self.assertEqual(self.listed(), [])


if __name__ == "__main__":
    unittest.main()
