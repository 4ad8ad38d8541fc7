"""Writes one household's history as the databases of Plex and of three generations of Jellyfin.

The tables have those of the servers' columns that an import reads. Each writer returns its open
connection, and so stands for a running server, whose history is only in the write-ahead log.
"""

import json
import sqlite3
import uuid
from pathlib import Path
from typing import Any, NamedTuple

from access.family_site import ffmpeg
from outputs.dlna_site import write_track

PLEX = "com.plexapp.plugins.library.db"
PLAYED = "2020-09-13T12:26:40Z"
USERS = {1: "ann", 7: "ben"}
FILM_MS = 600_000


class Item(NamedTuple):
    type: str
    title: str
    parent: int | None = None
    number: int | None = None
    path: str = ""


class Mark(NamedTuple):
    user: int
    item: int
    plays: int = 0
    position_ms: int = 0
    rating: float | None = None
    favourite: bool = False


ITEMS = {
    1: Item("Movie", "The Fog", path="Films/Fog (1980)/Fog (1980).mkv"),
    2: Item("Movie", "Salt", path="Films/Salt (2010).mkv"),
    3: Item("Series", "Sea, the Series"), 4: Item("Season", "", 3, 1),
    5: Item("Episode", "Pilot", 4, 1, "Shows/Sea/Season 1/S01E01 - Pilot.mkv"),
    # Hearth lacks this series, whose episode differs from that of Sea only in its folder and size.
    6: Item("Series", "Moor"), 7: Item("Season", "", 6, 1),
    8: Item("Episode", "Pilot", 7, 1, "Shows/Moor/Season 1/S01E01 - Pilot.mkv"),
    9: Item("MusicArtist", "Ann"), 10: Item("MusicAlbum", "Shore", 9),
    11: Item("Audio", "Anchor", 10, 1, "Music/Ann/Shore/01 Anchor.mp3"),
    12: Item("Audio", "Søndag", 10, 2, "Music/Ann/Shore/02 Søndag.mp3")}
MARKS = (Mark(1, 1, plays=2, rating=8, favourite=True), Mark(1, 2, position_ms=90_000),
         Mark(1, 8, plays=1), Mark(1, 11, plays=7, rating=1), Mark(1, 10, plays=7, rating=10),
         Mark(1, 9, favourite=True), Mark(1, 12),
         Mark(7, 5, plays=1), Mark(7, 3, plays=1, rating=6, favourite=True), Mark(7, 12, plays=3))
PLAYLISTS = {21: (1, "Sunday", [12, 11, 12]), 22: (7, "Evening", [2, 5]), 23: (1, "Sunday", [11]),
             24: (1, "Fresh", [])}


def write_media(media: Path) -> None:
    for key, item in ITEMS.items():
        if item.type == "Audio":
            write_track(media / item.path, TIT2=item.title, TPE1="Ann", TALB="Shore",
                        TRCK=item.number)
        elif item.path and "Moor" not in item.path:
            ffmpeg(media / item.path, "-f", "lavfi", "-i",
                   f"testsrc=s={16 + 16 * key}x16:r=1/20:d={FILM_MS // 1000}")


def history(exported: dict[str, Any]) -> dict[str, Any]:
    """The part of a person's export that the databases decide."""
    fields = ("playCount", "positionMs", "playedAt", "rating")
    return {"marks": {each["title"]: {name: each[name] for name in fields if name in each}
                      for each in exported["marks"]},
            "favourites": {each["title"] for each in exported["marks"] if "favouriteAt" in each},
            "playlists": {each["name"]: [item["title"] for item in each["items"]]
                          for each in exported["playlists"]}}


def expected(user: str, server: str) -> dict[str, Any]:
    """What `history` gives after an import. Plex has no favourites."""
    at, is_plex = {"playedAt": PLAYED}, server == "Plex"
    if user == "ben":
        return {"marks": {"Pilot": {"playCount": 1, **at}, "Sea": {"rating": 3},
                          "Søndag": {"playCount": 3, **at}},
                "favourites": set() if is_plex else {"Sea"},
                "playlists": {"Evening": ["Salt", "Pilot"]}}
    return {"marks": {"Fog": {"playCount": 2, "rating": 4, **at},
                      "Salt": {"positionMs": 90_000, **at}, "Moor S01E01": {"playCount": 1, **at},
                      "Anchor": {"playCount": 7, "rating": 1, **at}, "Shore": {"rating": 5},
                      **({} if is_plex else {"Ann": {}})},
            "favourites": set() if is_plex else {"Fog", "Ann"},
            "playlists": {"Sunday": ["Søndag", "Anchor", "Søndag"], "Sunday (2)": ["Anchor"]}}


def create(file: Path, schema: str) -> sqlite3.Connection:
    file.parent.mkdir(parents=True, exist_ok=True)
    db = sqlite3.connect(file, isolation_level=None)
    db.create_collation("icu_root", lambda one, other: (one > other) - (one < other))
    db.executescript(f"PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; {schema};"
                     "PRAGMA wal_checkpoint(TRUNCATE)")
    return db


def insert(db: sqlite3.Connection, table: str, **row: object) -> None:
    names = ", ".join(f'"{name}"' for name in row)
    db.execute(f"INSERT INTO {table} ({names}) VALUES ({', '.join('?' * len(row))})",
               tuple(row.values()))


def size_of(media: Path, item: Item) -> int:
    return (media / item.path).stat().st_size if (media / item.path).is_file() else 999


def write_plex(folder: Path, media: Path) -> sqlite3.Connection:
    db = create(folder / PLEX, """
        CREATE TABLE accounts (id INTEGER PRIMARY KEY, name);
        CREATE TABLE metadata_items (id INTEGER PRIMARY KEY, parent_id integer, metadata_type, guid,
            title, title_sort, original_title, summary, "index", year);
        CREATE INDEX index_title_sort_icu ON metadata_items (title_sort COLLATE icu_root);
        CREATE TABLE media_items (id INTEGER PRIMARY KEY, metadata_item_id integer, proxy_type);
        CREATE TABLE media_parts (id INTEGER PRIMARY KEY, media_item_id integer, file, "index",
            size, duration, deleted_at);
        CREATE TABLE metadata_item_settings (account_id integer, guid, rating float, view_offset,
            view_count, last_viewed_at);
        CREATE TABLE metadata_item_accounts (account_id integer, metadata_item_id integer);
        CREATE TABLE play_queue_generators (playlist_id integer, metadata_item_id integer, uri,
            "order" float)""")
    types = {"Movie": 1, "Series": 2, "Season": 3, "Episode": 4, "MusicArtist": 8,
             "MusicAlbum": 9, "Audio": 10}
    db.executemany("INSERT INTO accounts VALUES (?, ?)", [(0, ""), *USERS.items()])
    insert(db, "media_items", id=0, metadata_item_id=1, proxy_type=42)
    insert(db, "media_parts", media_item_id=0, file=r"D:\Plex Versions\Optimized for TV\1.mp4")
    for key, item in ITEMS.items():
        insert(db, "metadata_items", id=key, parent_id=item.parent, metadata_type=types[item.type],
               guid=f"plex://{key}", title=item.title, title_sort=item.title, index=item.number)
        if item.path:
            insert(db, "media_items", id=key, metadata_item_id=key)
            insert(db, "media_parts", media_item_id=key, size=size_of(media, item),
                   file="D:\\Old " + item.path.replace("/", "\\"),
                   duration=522 if item.type == "Audio" else FILM_MS)
    for mark in MARKS:  # A rating that was taken back is -1.
        insert(db, "metadata_item_settings", account_id=mark.user, guid=f"plex://{mark.item}",
               rating=mark.rating or -1, view_offset=mark.position_ms or None,
               view_count=mark.plays, last_viewed_at=1_600_000_000)
    for key, (user, name, entries) in PLAYLISTS.items():
        insert(db, "metadata_items", id=key, metadata_type=15, title=name)
        insert(db, "metadata_item_accounts", account_id=user, metadata_item_id=key)
        for place, entry in reversed(list(enumerate(entries))):
            insert(db, "play_queue_generators", playlist_id=key, metadata_item_id=entry,
                   order=1000.0 * place)
    insert(db, "play_queue_generators", playlist_id=24, uri="library://x/directory/all")
    return db


def guid(key: int) -> uuid.UUID:
    return uuid.UUID(int=(0xABCDEF << 104) + key)


def jellyfin_items(media: Path, version: str) -> dict[int, dict[str, Any]]:
    rows: dict[int, dict[str, Any]] = {}
    for key, item in ITEMS.items():
        row = rows[key] = {"Type": f"MediaBrowser.Controller.Entities.{item.type}",
                           "Name": item.title, "IndexNumber": item.number, "ParentId": item.parent}
        if item.path:
            row |= {"Path": f"/old/My {item.path}", "Size": size_of(media, item),
                    "MediaType": "Video", "RunTimeTicks": FILM_MS * 10_000}
        if item.type == "Audio":
            row |= {"MediaType": "Audio", "RunTimeTicks": 5_220_000, "Artists": "Ann|Bo",
                    "Album": "Shore"}
        if item.type == "Episode":
            row |= {"SeriesName": ITEMS[key - 2].title, "ParentIndexNumber": 1}
    rows[10]["AlbumArtists"] = "Ann"
    for key, (user, name, entries) in PLAYLISTS.items():
        links = [{"Path": rows[entry]["Path"], "Type": "Manual"} for entry in entries]
        # Playlists of 10.8 have a share in place of an owner.
        owner = ({"Shares": [{"UserId": guid(user).hex}]} if (version, user) == ("10.10", 7)
                 else {"OwnerUserId": guid(user).hex, "Shares": [{"UserId": guid(7).hex}]})
        data = json.dumps(owner | ({} if version == "12" else {"LinkedChildren": links}))
        rows[key] = {"Type": "MediaBrowser.Controller.Playlists.Playlist", "Name": name,
                     "Path": f"%AppDataPath%/playlists/{name}", "MediaType": "Audio",
                     "Data": data.encode() if version == "10.10" else data}
    return rows


def write_jellyfin(folder: Path, media: Path, version: str = "10.11") -> sqlite3.Connection:
    """`version` is 10.10, which keeps all but its users in library.db, 10.11 or 12."""
    def text_id(key: int) -> str:
        return str(guid(key)).upper()

    columns = """Type, Data, ParentId, Path, Name, MediaType, Size, RunTimeTicks,
        ProductionYear, Artists, AlbumArtists, Album, SeriesName, ParentIndexNumber, IndexNumber"""
    marks = "Played, PlayCount, PlaybackPositionTicks, LastPlayedDate, Rating, IsFavorite"
    is_old = version == "10.10"
    db = create(folder / "jellyfin.db", "CREATE TABLE Users (Id PRIMARY KEY, InternalId, Username)")
    db.executemany("INSERT INTO Users VALUES (?, ?, ?)",
                   [(text_id(key), key, name) for key, name in USERS.items()])
    if is_old:
        db.close()
        db = create(folder / "library.db", f"""CREATE TABLE UserDatas (key, userId, {marks});
            CREATE TABLE TypedBaseItems (guid PRIMARY KEY, UserDataKey, {columns})""")
    else:
        db.executescript(f"""CREATE TABLE BaseItems (Id PRIMARY KEY, {columns});
            CREATE TABLE UserData (ItemId, UserId, CustomDataKey, {marks})""")
    for key, row in jellyfin_items(media, version).items():
        if parent := row.get("ParentId"):
            row["ParentId"] = guid(parent).bytes_le if is_old else text_id(parent)
        if is_old:
            insert(db, "TypedBaseItems", guid=guid(key).bytes_le, UserDataKey=f"tt{key}", **row)
        else:
            insert(db, "BaseItems", Id=text_id(key), **row)
    for mark in MARKS:
        state = {"Played": mark.plays > 0, "PlayCount": mark.plays or 3, "Rating": mark.rating,
                 "PlaybackPositionTicks": mark.position_ms * 10_000, "IsFavorite": mark.favourite,
                 "LastPlayedDate": "2020-09-13 12:26:40.2695353" + "Z" * is_old}
        for name in (f"tt{mark.item}", str(guid(mark.item))):
            if is_old:
                insert(db, "UserDatas", key=name, userId=mark.user, **state)
            else:
                insert(db, "UserData", ItemId=text_id(mark.item), UserId=text_id(mark.user),
                       CustomDataKey=name, **state)
    if not is_old:  # Salt was watched under a key that it has lost, and then begun anew.
        insert(db, "UserData", ItemId=text_id(2), UserId=text_id(1), CustomDataKey="0", Played=1,
               PlayCount=1, LastPlayedDate="2019-01-01 00:00:00")
    if version == "12":
        db.execute("CREATE TABLE LinkedChildren (ParentId, SortOrder, ChildId)")
        db.executemany("INSERT INTO LinkedChildren VALUES (?, ?, ?)",
                       [(text_id(key), place, text_id(entry)) for key, playlist in PLAYLISTS.items()
                        for place, entry in enumerate(playlist[2])])
    return db
