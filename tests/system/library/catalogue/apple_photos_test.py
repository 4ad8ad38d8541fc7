"""What Apple Photos hides or has recently deleted is not in the library."""

import pathlib
import random
import shutil
import sqlite3
import unittest
import uuid

from cluster import wait_for
from home.backup_site import contents
from library.catalogue.hidden_site import APPLE, HiddenSite, apple_database
from library.films.evening_library import put
from library.personal.works_site import name_of

ONE, OTHER = f"{APPLE}/originals/A/A1.jpeg", f"{APPLE}/originals/B/B1.jpeg"


class ApplePhotosTest(HiddenSite):
    def open(self, library: str = APPLE, table: str = "ZASSET") -> sqlite3.Connection:
        database = apple_database(self.music / library, table)
        self.addCleanup(database.close)
        return database

    def two_photos(self) -> sqlite3.Connection:
        database = self.open()
        for name in ("A1", "B1"):
            database.execute("INSERT INTO ZASSET VALUES (?, ?, ?, 0, 0, 0)",
                             (name, name[0], f"{name}.jpeg"))
        self.create(ONE, OTHER)
        return database

    def wait_until_listed(self, top: pathlib.Path, *paths: str) -> None:
        # A scan may remove a folder in the middle of a walk, so the wait asks for one list.
        def shown() -> set[str]:
            return {each["fileName"] for each in self.pc.view("photos")} & both

        both = {name_of(ONE), name_of(OTHER)}
        wait_for("the watcher", lambda: shown() == set(map(name_of, paths)), pause=0.2)
        self.pc.settle()
        self.assertEqual(self.files(top) - self.before, {self.music / path for path in paths})

    def test_each_schema_hides_its_assets_and_their_companions(self) -> None:
        chance, shown = random.Random(1), set()
        for library, table in (("New.photoslibrary", "ZASSET"), ("Renamed", "ZASSET"),
                               ("Catalina.photoslibrary", "ZGENERICASSET"),
                               ("Mojave.photoslibrary", "RKVersion")):
            database = self.open(library, table)
            for number, marks in enumerate([(0, 0), (1, 0), (0, 1), (1, 1), (0, 0)]):
                name = str(uuid.UUID(int=chance.getrandbits(128))).upper()
                if table == "RKVersion":
                    stem = f"2019/Été/IMG_{number}"
                    database.execute("INSERT INTO RKMaster VALUES (?, ?)", (name, f"{stem}.jpg"))
                    database.execute("INSERT INTO RKVersion VALUES (?, ?, ?)", (name, *marks))
                    files = [f"Masters/{stem}{end}".replace("é", "e\u0301")
                             for end in (".jpg", ".mov")]
                else:
                    database.execute(f"INSERT INTO {table} VALUES (?, ?, ?, ?, ?, 2)",
                                     (name, name[0], f"{name}.jpeg", *marks))
                    files = [f"originals/{name[0]}/{name}{end}"
                             for end in (".jpeg", "_3.mov", "_4.jpg")]
                paths = [f"{library}/{file}" for file in files]
                self.create(*paths, f"{library}/resources/derivatives/{name}_1_105_c.jpeg")
                # The library shows a name with its accents composed.
                shown.update(each.replace("e\u0301", "é") for each in paths if not any(marks))
        self.open("New.photoslibrary", "RKVersion")  # Newer libraries keep an empty photos.db.
        # Closing a file would drop this process's locks on it, so the databases are only listed.
        before = {file: file.stat().st_mtime_ns for file in self.music.rglob("*")}
        self.pc.rescan()
        self.assertEqual(self.listed(), shown)
        self.assertEqual({file: file.stat().st_mtime_ns for file in self.music.rglob("*")}, before)
        self.assertEqual(list(self.pc.data.glob(".import-*")), [])

    def test_a_change_of_the_database_starts_a_scan_wherever_the_media_folder_is(self) -> None:
        database = self.two_photos()
        (self.work / "link").symlink_to(self.music / APPLE / "originals")
        for top in (self.music, self.music / APPLE, self.music / APPLE / "originals"):
            with self.subTest(top=top.name):
                database.execute("UPDATE ZASSET SET ZHIDDEN = ZUUID = 'A1'")
                self.pc.up("--standalone", "--media", top).settle()
                self.assertEqual(self.files(top) - self.before, {self.music / OTHER})
                database.execute("UPDATE ZASSET SET ZHIDDEN = ZUUID = 'B1'")
                self.wait_until_listed(top, ONE)
        self.pc.up("--standalone", "--media", self.work / "link").settle()
        self.assertEqual([each["fileName"] for each in self.pc.view("photos")], ["A1.jpeg"])

    def test_an_unreadable_database_leaves_the_library_out_and_loses_nothing(self) -> None:
        self.two_photos().close()
        self.pc.rescan()
        photo, folder = self.item(ONE), self.item(APPLE)
        album = self.playlist(photo)
        self.pc.call("PUT", f"items/{photo['id']}/rating", {"rating": 4})
        links = [self.link(each["id"]) for each in (photo, folder)]
        ben = self.limit_ben(APPLE)
        file = self.music / APPLE / "database/Photos.sqlite"
        whole, unknown = file.read_bytes(), self.work / "unknown.photoslibrary"
        apple_database(unknown, "ZLATER").close()
        for content, cause in ((whole[:len(whole) // 2], "is damaged"), (b"", "is damaged"),
                               (b"no database" * 999, "is damaged"),
                               (*contents(unknown).values(), "does not know"),
                               (None, "No such file")):
            with self.subTest(cause=cause):
                if content is None:
                    shutil.rmtree(file.parent)
                else:
                    file.write_bytes(content)
                self.pc.rescan()
                self.assertEqual((self.listed(), ben("views/photos")["items"]), (set(), []))
                (problem,) = self.pc.call("GET", "scan")["problems"]
                self.assertEqual((problem["path"], problem["reason"]),
                                 (str(self.music / APPLE), "apple_database"))
                self.assertIn(cause, problem["detail"])
        put(file, whole)
        self.wait_until_listed(self.music, ONE, OTHER)
        (entry,) = self.children(album)
        self.assertEqual((entry["id"], entry["rating"]), (photo["id"], 4))
        self.assertEqual(len(ben("views/photos")["items"]), 2)
        self.assertEqual([self.as_guest(link).get("item", {}).get("title") for link in links],
                         [photo["title"], folder["title"]])


if __name__ == "__main__":
    unittest.main(verbosity=2)
