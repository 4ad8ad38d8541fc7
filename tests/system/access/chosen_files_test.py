"""Single cases of the rule that a link gives only what its owner chose."""

import json
import shutil
import unittest
import urllib.parse

from access.link_model_disk import Disk, wav
from harness import Site
from home.backup_site import PublicHome

WEDDING, ORIGINAL = "Wedding (2019).mkv", "Wedding (2019) original.mkv"
FOX, BETTER_FOX = (f"Fox (2015) {{tmdb-7}} - {size}p.mkv" for size in (720, 1080))


class ChosenFilesTest(Site):
    def setUp(self):
        self.disk, self.pc = Disk(self.work), self.machine("pc", PublicHome)
        self.start()

    def start(self):
        self.pc.up("--standalone", "--media", self.disk.root).settle()

    def items(self):
        """The owner's, by their content, after a scan."""
        self.pc.rescan(tiles=False)
        return {
            self.disk.at.get((folder["title"], item.get("fileName"))): item
            for folder in self.pc.call("GET", "items")["items"]
            for item in self.pc.call("GET", f"items?parent={folder['id']}")["items"]
        }

    def share(self, *contents):
        """Links to an album of them, and to the first by itself."""
        ids = [self.items()[each]["id"] for each in contents]
        album = self.pc.call("POST", "playlists", {"name": "Album", "items": ids}, 201)["id"]
        self.links = [
            self.pc.call("POST", "links", {"item": x, "originals": True}, 201)
            for x in (album, ids[0])
        ]

    def fetch(self, link, url):
        steps = urllib.parse.urlsplit(url).path.split("/")
        steps[2] = link["url"].rsplit("/", 1)[1]
        status, _, body = self.pc.at_public("/".join(steps))
        return body if status == 200 else None

    def listed(self, link):
        links = self.pc.call("GET", "links")["links"]
        return next(each for each in links if each["id"] == link["id"])

    def assert_gives(self, *contents, withheld=()):
        items = self.items()
        for link in self.links:
            got = filter(None, (self.fetch(link, each["mediaUrl"]) for each in items.values()))
            self.assertCountEqual(map(self.disk.by_bytes.get, got), contents)
            self.assertCountEqual(
                self.listed(link).get("withheld", []), [items[each]["id"] for each in withheld]
            )

    def confirm(self):
        for link in self.links:
            wish = {"check": self.listed(link)["check"]}
            self.pc.call("POST", f"links/{link['id']}/confirm", wish)

    def test_other_content_under_a_name_waits_for_the_owner(self):
        for name in ("Scan.jpg", "C0001.MP4", WEDDING):
            self.share(self.disk.write("Camera", name))
            private = self.disk.write("Camera", name)
            self.assert_gives(withheld=[private])
            self.confirm()
            self.assert_gives(private)

    def test_silence_proves_nothing_but_a_song_that_ends_in_it_can_be_retagged(self):
        def save(content, silent, album=b"Shore"):
            data = wav(content.number, content.title).replace(b"Shore", album)
            self.disk.by_bytes[data := data[:-silent] + bytes(silent)] = content
            self.disk.path(content).write_bytes(data)
            return content

        for silent in (2000, 12000):
            self.share(save(self.disk.write("Shore", "Memo.wav"), silent))
            self.assert_gives(withheld=[save(self.disk.write("Shore", "Memo.wav"), silent)])
        self.share(song := save(self.disk.write("Shore", "1.wav"), 2000))
        self.assert_gives(save(song, 2000, album=b"Shord"))

    def test_a_confirmation_allows_only_what_was_shown(self):
        self.share(self.disk.write("Camera", "Scan.jpg"))
        self.assert_gives(withheld=[self.disk.write("Camera", "Scan.jpg")])
        checks = [self.listed(link)["check"] for link in self.links]
        later = self.disk.write("Camera", "Scan.jpg")
        self.pc.rescan(tiles=False)
        for link, check in zip(self.links, checks, strict=True):
            self.pc.call("POST", f"links/{link['id']}/confirm", {"check": check}, 409)
            self.pc.call("POST", f"links/{link['id']}/confirm", {"check": "all"}, 400)
        self.assert_gives(withheld=[later])

    def test_a_confirmation_without_a_check_may_have_any_body(self):
        self.share(self.disk.write("Camera", "Scan.jpg"))
        self.assert_gives(withheld=[later := self.disk.write("Camera", "Scan.jpg")])
        for link in self.links:
            self.pc.call("POST", f"links/{link['id']}/confirm", {"reason": "mine"})
        self.assert_gives(later)

    def test_an_export_does_not_give_way_to_its_original(self):
        original = self.disk.write("Camera", "IMG_1.jpeg")
        self.share(export := self.disk.write("Camera", "IMG_1.jpg"))
        self.disk.delete(export, keeps_inode=True)
        del self.links[1]  # Nothing stands in for a single photo.
        self.assert_gives(withheld=[original])

    def test_a_neighbour_that_was_there_is_no_better_copy(self):
        for name, other in ((WEDDING, ORIGINAL), (FOX, BETTER_FOX)):
            neighbour = self.disk.write("Films", other)
            self.share(film := self.disk.write("Films", name))
            self.disk.delete(film, keeps_inode=True)
            self.assert_gives(withheld=[neighbour])

    def test_nor_is_one_that_was_elsewhere_or_a_copy_of_that(self):
        for bring in (shutil.move, shutil.copy):
            private = self.disk.write("Private", BETTER_FOX)
            self.share(film := self.disk.write("Films", FOX))
            self.disk.delete(film, keeps_inode=False)
            bring(self.disk.path(private), self.disk.root / "Films")
            items = self.items()
            for link in self.links:
                self.assertFalse(any(self.fetch(link, x["mediaUrl"]) for x in items.values()))
            (self.disk.root / "Films" / BETTER_FOX).unlink()

    def test_a_later_copy_needs_an_id_and_not_only_a_title_and_a_year(self):
        self.share(film := self.disk.write("Films", WEDDING))
        self.disk.delete(film, keeps_inode=False)
        self.assert_gives(withheld=[self.disk.write("Films", ORIGINAL)])
        self.share(film := self.disk.write("Films", FOX))
        better = self.disk.write("Films", BETTER_FOX)
        self.assert_gives(film)
        self.start()
        self.disk.delete(film, keeps_inode=False)
        self.assert_gives(better)

    def test_what_a_restore_finds_again_is_no_better_copy(self):
        self.share(film := self.disk.write("Films", FOX))
        backup, private = self.pc.back_up(), self.disk.write("Private", BETTER_FOX)
        self.assert_gives(film)
        self.pc.stop()
        self.pc.operate("backup", "restore", backup)
        self.disk.delete(film, keeps_inode=False)
        self.disk.move(private, "Films", BETTER_FOX)
        self.start()
        self.assert_gives(withheld=[private])

    def test_the_video_of_a_live_photo_is_checked_too(self):
        still, video = (self.disk.write("Camera", name) for name in ("IMG_2.jpg", "IMG_2.MOV"))
        self.share(still)
        self.assert_gives(still, video)
        self.assert_gives(still, withheld=[self.disk.write("Camera", "IMG_2.MOV")])

    def test_another_picture_does_not_become_a_cover(self):
        self.disk.write("Shore", "cover.jpg")
        self.share(song := self.disk.write("Shore", "1.wav"))
        url = self.items()[song]["artUrl"]
        self.assertTrue(all(self.fetch(link, url) for link in self.links))
        self.disk.write("Shore", "cover.jpg")
        self.assert_gives(song)
        self.assertFalse(any(self.fetch(link, url) for link in self.links))

    def test_a_song_that_is_retagged_on_its_way_to_another_disk_needs_no_check(self):
        self.share(song := self.disk.write("Shore", "1.wav"))
        self.pc.stop()
        self.disk.delete(song, keeps_inode=True)
        song.folder, song.name = "Private", "One.wav"
        self.disk.occupy(song)
        self.disk.path(song).write_bytes(data := song.data.replace(b"Shore\0", b"Shord\0"))
        self.disk.by_bytes[data] = song
        self.start()
        self.assert_gives(song)

    def test_an_album_may_have_more_than_a_thousand_folders(self):
        def add(number, folder):
            (self.disk.root / folder).mkdir(exist_ok=True)
            (self.disk.root / folder / f"{number}.wav").write_bytes(wav(number, f"Part {number}"))

        self.pc.stop()
        for number in range(1002):
            add(number, f"Shore/{number}")
        self.start()
        link = self.pc.call("POST", "links", {"item": self.pc.view("albums")[0]["id"]}, 201)
        self.pc.stop()
        for number in range(1002):
            add(2000 + number, f"Shore/{number}")
        self.start()
        shown = json.loads(self.pc.at_public(f"/api/v1/shared/{link['url'].rsplit('/', 1)[1]}")[2])
        self.assertEqual(shown["item"]["childCount"], 2004)
        self.assertNotIn("needsCheck", self.listed(link))


if __name__ == "__main__":
    unittest.main()
