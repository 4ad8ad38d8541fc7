"""History from the databases of Plex and Jellyfin, and who may have the home read them."""

import contextlib
import json
import os
import sqlite3
import threading
import unittest
from pathlib import Path
from typing import Any

from access.family_site import FamilySite, ffmpeg, titles
from library.personal.server_databases import (PLEX, expected, history, insert, write_jellyfin,
                                               write_media, write_plex)
from people import USAGE


class DatabasesTest(FamilySite):
    def setUp(self) -> None:
        super().setUp()
        write_media(self.media)
        self.old = self.pc.folder / "old"
        self.start()
        self.page = self.pc.page

    def running(self, db: sqlite3.Connection) -> sqlite3.Connection:
        return self.enterContext(contextlib.closing(db))

    def exported(self) -> Any:
        return self.at_home("GET", "personal")

    def read(self, path: Path, status: int = 200) -> Any:
        return self.page.call("POST", "manage/local-database-export", {"path": str(path)}, status)

    def test_a_running_server_gives_each_user_their_history_once(self) -> None:
        self.running(write_plex(self.old, self.media))
        self.pc.run("person", "add", "Ben", "--everything")
        ben, stamps = self.phone("--person", "Ben"), {
            file: file.stat().st_mtime_ns for file in self.old.iterdir()}
        command = ("personal", "import", self.old / PLEX, "--user")
        self.assertIn("ann, ben", self.pc.run(*command[:-1], code=USAGE))
        preview = self.ask(*command, "ann", "--preview")
        self.assertEqual((titles(preview["missing"]), preview["matched"]), (["Moor S01E01"], 8))
        self.assertIn('"Fresh" is left out', preview["notes"][0])
        self.assertEqual(self.exported()["marks"], [])
        for _ in range(2):
            self.pc.run(*command, "ann")
            self.pc.run(*command, "ben", "--person", "Ben")
            self.assertEqual(history(self.exported()), expected("ann", "Plex"))
            self.assertEqual(history(ben.at_home("GET", "personal")), expected("ben", "Plex"))
        self.assertEqual({file: file.stat().st_mtime_ns for file in self.old.iterdir()}, stamps)

    def import_plex(self) -> Any:
        return self.ask("personal", "import", self.old / PLEX, "--user", "ann")

    def test_marks_reach_the_film_whichever_of_its_versions_is_here(self) -> None:
        sample = self.media / "Films/Salt (2010)-sample.mkv"
        ffmpeg(sample, "-f", "lavfi", "-i", "testsrc=s=16x16:r=1/20:d=60")
        db = self.running(write_plex(self.old, self.media))
        db.execute("UPDATE metadata_items SET title = 'Sel' WHERE id = 2")
        for key, name, size, duration in ((-2, sample.name, sample.stat().st_size, 60_000),
                                          (-1, "Sel 4K.mkv", 5, 600_000)):
            insert(db, "media_items", id=key, metadata_item_id=2)
            insert(db, "media_parts", media_item_id=key, size=size, duration=duration,
                   file=f"/old/Films/{name}")
        self.rescan()
        self.import_plex()
        self.assertEqual(history(self.exported()), expected("ann", "Plex"))
        (salt,) = (each for each in self.exported()["marks"] if "positionMs" in each)
        self.assertTrue(salt["path"].endswith("Salt (2010).mkv"), salt)

    def test_a_film_is_found_by_its_file_name_and_what_is_not_read_is_counted(self) -> None:
        db = self.running(write_plex(self.old, self.media))
        db.executescript("""UPDATE metadata_items SET title = 'Sel' WHERE id = 2;
            UPDATE media_parts SET file = '/movies/Salt (2010).mkv', size = size + 100
              WHERE media_item_id = 2;
            UPDATE metadata_items SET metadata_type = 12 WHERE id = 1""")
        insert(db, "metadata_item_settings", account_id=1, guid="plex://forgotten", view_count=1)
        self.assertIn("no file for them: 1.", self.import_plex()["notes"][-1])
        self.assertEqual(history(self.exported()), expected("ann", "Plex"))

    def test_a_second_import_keeps_what_the_owner_has_done_since(self) -> None:
        db = self.running(write_plex(self.old, self.media))
        self.import_plex()
        films = {each["title"]: each["id"] for each in self.at_home("GET", "views/films")["items"]}
        self.at_home("DELETE", f"items/{films['Fog']}/watched")
        self.pc.call("PUT", f"items/{films['Salt']}/position", {"positionMs": 0})
        for each in self.at_home("GET", "views/playlists")["items"]:
            self.pc.call("PATCH", f"playlists/{each['id']}", {"name": each["title"] * 2})
        changed = history(self.exported())
        self.import_plex()
        self.assertEqual(history(self.exported()), changed)
        db.execute("UPDATE metadata_item_settings SET last_viewed_at = unixepoch() + 2")
        self.import_plex()
        self.assertEqual(history(self.exported())["marks"]["Fog"]["playCount"], 2)

    def test_every_generation_of_jellyfin_gives_the_same(self) -> None:
        for version in ("10.10", "10.11", "12"):
            self.running(write_jellyfin(self.old / version / "data", self.media, version))
        read = self.read(self.old / "10.11")
        for path in ("10.10/data/library.db", "10.10/data/jellyfin.db", "12/data"):
            self.assertEqual(self.read(self.old / path), read, path)
        self.pc.run("personal", "import", self.old / "10.10", "--user", "ben")
        self.assertEqual(history(self.exported()), expected("ben", "Jellyfin"))

    def test_a_copy_is_one_state_of_a_server_that_writes(self) -> None:
        write_plex(self.old, self.media).close()
        stop = threading.Event()

        def play() -> None:
            with contextlib.closing(sqlite3.connect(self.old / PLEX, isolation_level=None)) as db:
                db.executescript("PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 200")
                while not stop.wait(0.005):
                    db.executescript("""BEGIN; UPDATE media_parts SET size = size + 1;
                        UPDATE metadata_item_settings SET view_count = view_count + 1; COMMIT""")

        def lead() -> int:
            fog = self.read(self.old)["users"][0]["marks"][0]
            return int(fog["size"] - fog["playCount"])

        before, server = lead(), threading.Thread(target=play)
        server.start()
        self.addCleanup(server.join)
        self.addCleanup(stop.set)
        self.assertEqual({lead() for _ in range(5)}, {before})

    def test_an_unknown_or_damaged_file_is_refused(self) -> None:
        write_plex(self.old, self.media).close()
        write_jellyfin(self.old / "half", self.media, "10.10").close()
        (self.old / "half/jellyfin.db").unlink()
        whole = (self.old / PLEX).read_bytes()
        for name, content in (("text", b"{}"), ("cut", whole[:-5000]),
                              ("hole", whole[:-8192] + bytes(4096) + whole[-4096:]),
                              ("later", whole), ("huge", whole)):
            (self.old / name).write_bytes(content)
        for name, change in (("other", "CREATE TABLE notes (text)"),
                             ("later", "DROP TABLE accounts; CREATE TABLE accounts (id)")):
            with contextlib.closing(sqlite3.connect(self.old / name)) as db:
                db.executescript(change)
        os.truncate(self.old / "huge", (8 << 30) + 1)
        os.mkfifo(self.old / "pipe")
        for name, why in (("text", "is no database"), ("other", "is no database"),
                          ("pipe", "is no database"), ("cut", "is damaged"), ("hole", "is damaged"),
                          ("later", "does not know"), ("huge", "8 GiB"), ("half", "one half"),
                          ("absent", "does not exist")):
            with self.subTest(name):
                self.assertIn(why, self.read(self.old / name, 400)["detail"])
        self.assertIn("is damaged", self.pc.run("personal", "import", self.old / "cut", code=USAGE))
        self.assertEqual(self.exported()["marks"], [])
        self.assertEqual(list(self.pc.data.glob(".import*")), [])

    def test_a_phone_reads_only_below_the_roots(self) -> None:
        usual = self.pc.folder / ".local/share/jellyfin/data"
        self.running(write_jellyfin(usual, self.media))
        write_plex(self.old, self.media).close()
        write_jellyfin(self.old / "linked", self.media).close()
        for name, target in (("there", usual / "jellyfin.db"), ("gone", usual / "gone"),
                             ("up", usual), ("linked/jellyfin.db-wal", usual / "jellyfin.db-wal")):
            (self.old / name).symlink_to(target)
        (self.old / "server").mkdir()
        (self.old / "server/data").symlink_to(usual)
        self.assertIn(str(usual / "jellyfin.db"), self.page.get("manage/local-databases")["paths"])
        self.page.call("PUT", "setup/roots", {"folders": [str(self.old)]})
        phone = self.phone()

        def answer(path: Path, route: str = "database-export") -> tuple[int, Any]:
            status, _, text = phone.send("POST", f"/api/v1/manage/{route}", {"path": str(path)})
            return status, json.loads(text).get("detail")

        self.assertEqual(answer(self.old), (200, None))
        [(status, _)] = {answer(self.old / path) for path in (
            usual, usual / "absent", "there", "gone", "up/jellyfin.db", "up/absent", "../media")}
        self.assertEqual(status, 403)
        self.assertIn("symbolic link", answer(self.old / "linked")[1])
        self.assertIn("is no database", answer(self.old / "server")[1])
        self.assertEqual(answer(usual, "local-database-export")[0], 404)
        phone = self.phone("--person", "Ben")
        self.assertEqual(answer(self.old)[0], 403)


if __name__ == "__main__":
    unittest.main(verbosity=2)
