"""Libraries in which other programs have hidden files."""

import pathlib
import sqlite3

from library.films.evening_library import Photos, put
from library.personal.works_site import WorksSite

TAKEOUT, APPLE = "Takeout/Google Photos", "Mac/Photos Library.photoslibrary"
SONG = {"title": "Anchor", "artist": "Ann", "album": "Shore"}


def apple_database(library: pathlib.Path, table: str = "ZASSET") -> sqlite3.Connection:
    """The tables that Hearth reads. While it is open, its changes are only in the -wal file."""
    (library / "database").mkdir(parents=True, exist_ok=True)
    name = "photos.db" if table == "RKVersion" else "Photos.sqlite"
    database = sqlite3.connect(library / "database" / name, isolation_level=None)
    database.executescript("PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF;" + (
        "CREATE TABLE RKMaster (uuid, imagePath);"
        "CREATE TABLE RKVersion (masterUuid, isHidden, isInTrash)" if table == "RKVersion" else
        f"CREATE TABLE {table} (ZUUID, ZDIRECTORY, ZFILENAME, ZHIDDEN, ZTRASHEDSTATE,"
        " ZVISIBILITYSTATE DEFAULT 2)"))
    return database


class HiddenSite(WorksSite):
    def setUp(self) -> None:
        super().setUp()
        self.photos = Photos(self.work)
        self.before = self.files(self.music)

    def create(self, *paths: str) -> None:
        for path in paths:
            if path.endswith((".jpg", ".jpeg")):
                put(self.music / path, self.photos.jpeg + path.encode())
            elif path.endswith(".flac"):
                self.write(path, **SONG, genre="Audiobook" if "Told" in path else "Folk")
            else:
                put(self.music / path, self.photos.video + bytes(8) + path.encode())

    def files(self, top: pathlib.Path, parent: str = "") -> set[pathlib.Path]:
        found = set()
        for item in self.pc.call("GET", f"items?limit=500{parent}")["items"]:
            if item["kind"] == "container":
                found |= self.files(top / item["title"], f"&parent={item['id']}")
            else:
                found.add(top / item["fileName"])
        return found

    def listed(self) -> set[str]:
        return {str(each.relative_to(self.music)) for each in self.files(self.music) - self.before}

    def reasons(self) -> dict[str, int]:
        return {each["reason"]: each["count"] for each in self.pc.call("GET", "scan")["skipped"]}
