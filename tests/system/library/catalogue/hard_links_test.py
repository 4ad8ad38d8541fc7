"""One file is one item, however many names it has, and every name keeps what it had."""

import os
import random
import shutil
import subprocess
import unittest

from cluster import wait_for
from library.catalogue.disks import CAN_MOUNT, enter_mount_namespace, mount_share
from library.catalogue.merge_site import FILED, SEEDED, MergeSite
from library.films.evening_library import Photos, put
from library.personal.works_site import name_of
from suite import POLL_S, sweep

DOWNLOADED, SORTED = "Downloads/Ann-Shore-2020/{}.flac", "Ripped/Ann/Shore/{}.flac"


class EpisodesTest(MergeSite):
    def setUp(self):
        super().setUp()
        self.seeded = self.add(SEEDED.format(1), SEEDED.format(2))

    def file_them(self, *numbers):
        for number in numbers:
            self.hard_link(SEEDED.format(number), FILED.format(number))
        self.pc.rescan(tiles=False)
        return self.item(FILED.format(numbers[0]))

    def test_a_new_link_is_one_episode_under_its_best_name_without_a_rescan(self):
        for number in (1, 2):
            self.hard_link(SEEDED.format(number), FILED.format(number))
        filed = [name_of(FILED.format(number)) for number in (1, 2)]
        wait_for("the filed names", lambda: self.names("episodes") == filed, pause=POLL_S)
        for _ in ("before", "after a restart"):
            self.assertEqual([(x["year"], x["episodeCount"]) for x in self.pc.view("series")],
                             [(2019, 2)])
            self.assertNotIn("versions", self.item(FILED.format(1)))
            self.assertEqual(self.item(SEEDED.format(1))["id"], self.seeded["id"])
            self.pc.up().settle()

    def test_marks_and_entries_of_both_names_stay_and_outlast_either(self):
        self.mark(self.seeded["id"], "position", {"positionMs": 1500})
        self.mark(self.seeded["seriesId"], "favourite")
        self.mark(self.item(SEEDED.format(2))["id"], "rating", {"rating": 4})
        playlist = self.playlist(self.seeded, self.item(SEEDED.format(2)))
        self.file_them(1, 2)
        self.mark(self.item(FILED.format(2))["id"], "position", {"positionMs": 2500})
        self.assertEqual([each["year"] for each in self.pc.view("favourites")], [2019])
        for gone in (None, SEEDED.format(1), FILED.format(2)):
            if gone:
                (self.music / gone).unlink()
                self.pc.rescan()
            for items in (self.pc.view("episodes"), self.children(playlist)):
                self.assertCountEqual(
                    [(x["episode"], x.get("positionMs"), x.get("rating"), x.get("missing"))
                     for x in items], [(1, 1500, None, None), (2, 2500, 4, None)], gone)

    def test_a_person_sees_the_name_in_their_own_folder_and_no_other(self):
        as_ben = self.limit_ben(SEEDED.format(1).rsplit("/", 1)[0])
        filed = self.file_them(1)
        (seen,) = as_ben("views/episodes")["items"]
        self.assertEqual(seen["id"], self.seeded["id"])
        shown = str([seen, as_ben("views/series"), as_ben(f"items/{seen['id']}")])
        for secret in ("2019", filed["id"], filed["seriesId"]):
            self.assertNotIn(secret, shown)
        self.assertEqual(as_ben(f"items/{filed['id']}")["status"], 404)

    def test_links_give_the_files_that_they_gave(self):
        self.add(FILED.format(3))
        links = [self.link(item) for item in (self.seeded["id"], self.seeded["seriesId"],
                                              self.seeded["seasonId"])]
        to_filed = self.link(self.item(FILED.format(3))["seriesId"])
        for count in (1, 2):
            self.file_them(count)
            self.assert_gives(links[0], SEEDED.format(1))
            for link in links[1:]:
                self.assert_gives(link, SEEDED.format(1), SEEDED.format(2))
            self.assert_gives(to_filed, FILED.format(3),
                              *(FILED.format(each + 1) for each in range(count)))

    def test_a_link_outlasts_the_name_that_it_was_made_for(self):
        self.file_them(1, 2)
        self.pc.up().settle()  # Within an hour, a deleted name would count as moved.
        links = [self.link(self.item(path)["id"]) for path in (SEEDED.format(1), FILED.format(2))]
        for path in (SEEDED.format(1), FILED.format(2)):
            (self.music / path).unlink()
        self.pc.rescan()
        self.assert_gives(links[0], FILED.format(1))
        self.assert_gives(links[1], SEEDED.format(2))


class OtherFilesTest(MergeSite):
    def songs(self):
        return [each for each in self.pc.view("tracks") if each.get("album") == "Shore"]

    def test_an_album_is_listed_once_and_its_plays_are_not_doubled(self):
        for track in (1, 2):
            self.song(DOWNLOADED.format(track), artist="Ann", album="Shore", track=track)
        self.pc.rescan()
        first = self.item(DOWNLOADED.format(1))
        link = self.link(first["albumId"])
        self.mark(first["id"], "favourite")
        self.mark(first["id"], "plays")
        for track in (1, 2):
            self.hard_link(DOWNLOADED.format(track), SORTED.format(track))
        self.pc.up().settle()
        best = self.item(SORTED.format(1))["id"]
        (album,) = self.titled("albums", "Shore")
        self.assertEqual((album["childCount"], album["playCount"]), (2, 1))
        self.assertEqual(self.item(DOWNLOADED.format(1))["albumId"], album["id"])
        rules = {"name": "Loved", "rules": {"all": [{"is": {"loved": True}}]}}
        loved = self.pc.call("POST", "playlists", rules, 201)["id"]
        for listed in (self.children(loved), self.pc.view("favourites")):
            self.assertEqual([each["id"] for each in listed], [best])
        self.assert_gives(link, DOWNLOADED.format(1), DOWNLOADED.format(2))
        self.mark(best, "plays")
        shutil.rmtree(self.music / "Downloads")
        self.pc.rescan(tiles=False)
        self.assertEqual([each.get("playCount") for each in self.songs()], [2, None])
        self.assert_gives(link, SORTED.format(1), SORTED.format(2))

    def test_a_film_in_two_parts_and_a_photo_that_is_also_a_cover(self):
        for part in (1, 2):
            self.write(seeded := f"Seeding/Fox.2015.DVDRip-GRP/fox.2015.cd{part}.mkv")
            self.hard_link(seeded, f"Films/Fox (2015)/Fox (2015) - cd{part}.mkv")
        put(self.music / "Photos/IMG_1.jpg", Photos(self.work).taken("2021:05:01 10:00:00"))
        self.hard_link("Photos/IMG_1.jpg", "Album/cover.jpg")
        self.hard_link("Photos/IMG_1.jpg", "Prints/Sunset.jpg")
        self.pc.rescan()
        (film,) = self.pc.view("films")
        self.assertEqual((film["fileName"], len(film["parts"]), film.get("versions")),
                         ("Fox (2015) - cd1.mkv", 2, None))
        self.assertEqual(len(self.item("Seeding/Fox.2015.DVDRip-GRP/fox.2015.cd1.mkv")["parts"]), 2)
        self.assertEqual(self.names("photos"), ["IMG_1.jpg"])

    @unittest.skipUnless(CAN_MOUNT, "needs a mount namespace")
    def test_a_share_merges_only_what_agrees_in_links_size_and_content(self):
        """The share has two disks, whose inode numbers are the same."""
        server, point = self.work / "server", self.work / "share"
        for disk in (server / "1", server / "2"):
            disk.mkdir(parents=True)
            subprocess.run(["mount", "-t", "tmpfs", "disk", disk], check=True)
            self.addCleanup(subprocess.call, ["umount", "-l", disk])
        jpeg = Photos(self.work).jpeg
        cases = {"copies": (b"", 1, b"", 1), "counts": (b"a", 2, b"a", 3),
                 "content": (b"b", 2, b"c", 2), "sizes": (b"d", 2, b"dd", 2)}
        for name, case in cases.items():
            files = [put(server / f"{disk}/{name} {disk}.jpg", jpeg + case[2 * disk - 2])
                     for disk in (1, 2)]
            self.assertEqual(files[0].stat().st_ino, files[1].stat().st_ino)
        for name, case in cases.items():
            for disk in (1, 2):
                for more in range(1, case[2 * disk - 1]):
                    os.link(server / f"{disk}/{name} {disk}.jpg",
                            server / f"{disk}/{name} {disk}{'z' * more}.jpg")
        mount_share(self, server, point)
        self.assertEqual(*((point / f"{n}/copies {n}.jpg").stat().st_ino for n in (1, 2)))
        self.pc.up("--media", point).settle()
        self.assertEqual(self.names("photos"),
                         sorted(f"{name} {disk}.jpg" for name in cases for disk in (1, 2)))

    def test_drawn_links_and_deletions_leave_one_item_with_its_marks_for_each_file(self):
        chance = random.Random(int(os.environ.get("HEARTH_SEED", "1")))
        names = {number: [SEEDED.format(number)] for number in (1, 2, 3)}
        self.add(*(each[0] for each in names.values()))
        places = [SEEDED, FILED, "Backup/Quay/Quay 1x0{0}.mkv", "Other/Pier S01E0{0}.mkv"]
        ratings, steps = {}, []
        for _ in range(sweep(14, 150)):
            number = chance.choice(list(names))
            own, path = names[number], chance.choice(places).format(number)
            steps.append(path)
            if path not in own:
                self.hard_link(own[0], path)
                own.append(path)
            elif len(own) > 1 and chance.random() < 0.6:
                (self.music / path).unlink()
                own.remove(path)
            else:
                ratings[number] = chance.randint(1, 5)
                self.mark(self.item(path)["id"], "rating", {"rating": ratings[number]})
            if chance.random() < 0.15:
                self.pc.up().settle()
            self.pc.rescan()
            listed = [(each["episode"], each.get("rating")) for each in self.pc.view("episodes")]
            self.assertCountEqual(listed, [(each, ratings.get(each)) for each in names], steps)


if __name__ == "__main__":
    enter_mount_namespace()
    unittest.main()
