"""The site of compat_links.py with a history, links that hide originals, and kept settings.

Only commands, flags and routes of commit 8bcf09d5 are used.
"""

import json
from typing import Any

from access.placed_media import make_trip
from ffmpeg_tools import make
from releases.compat_family import HOME_PORT
from releases.compat_links import SINGLE, SONGS, LinksSite
from releases.compat_served import unsigned

LONG_FILM, COAST = "Films/Salt (2010).mkv", "Photos/Coast"
OVERWRITTEN, KEPT = "Photos/Yard/Gate.jpg", "Photos/Yard/Well.jpg"
# A linked film, and a better copy beside it. The spare came after the link, and the rival before.
SPARE = [f"Films/Lark (2019) {{tmdb-9}} - {size}.mkv" for size in ("720p", "1080p")]
RIVAL = [f"Films/Wren (2020) {{tmdb-10}} - {size}.mkv" for size in ("720p", "1080p")]
DISPLAY = "/DisplayPreferences/movies?client=jellyfin-androidtv"
SETTINGS = {"followSymlinks": True, "publicUrl": "https://attic.example.org"}


class HistorySite(LinksSite):
    names_withheld_videos = False  # Whether a link's ZIP archive ends with a note on them.

    def populate(self) -> None:
        for path in (OVERWRITTEN, KEPT, SPARE[0], *RIVAL):
            self.write(path)
        make(self.media / LONG_FILM, ["color=teal:s=32x32:r=1:d=600"])
        make_trip(self.media / COAST, self.work)
        super().populate()
        self.add_changes()
        self.add_guarded_links()
        self.as_app(DISPLAY, self.as_app(DISPLAY) | {"CustomPrefs": {"PosterSize": "LARGE"}})
        for name, value in SETTINGS.items():
            self.local("home", HOME_PORT, "setup/settings", "PUT", json.dumps({name: value}))
            self.logged("home", r"(?s)node\.ready.*node\.ready")  # It restarts by itself.
            self.restart_home()

    def add_changes(self) -> None:
        """With those of `add_history`, the history gets an entry of every kind."""
        film = self.item(LONG_FILM)["id"]
        songs = [self.item(path)["id"] for path in SONGS]
        series = self.item("TV/Quay/Season 1/Quay S01E01.mkv")["seriesId"]
        morning = self.ask("playlists", "POST", {"name": "Morning", "items": songs})["id"]
        changes: list[tuple[str, str, Any]] = [
            ("PUT", f"items/{film}/watched", None),
            ("DELETE", f"items/{film}/watched", None),
            ("PUT", f"items/{film}/position", {"positionMs": 300_000}),
            ("PUT", f"items/{film}/position", {"positionMs": 100_000}),
            ("PUT", f"items/{series}/hidden", None),
            ("DELETE", f"items/{series}/hidden", None),
            *((method, f"items/{song}/favourite", None)
              for method in ("PUT", "DELETE") for song in songs[:2]),
            ("PUT", f"queue?list={morning}", {"items": songs, "index": 1}),
            ("PUT", "queue", {"items": [self.item(SINGLE)["id"]]}),
            ("PUT", f"items/{film}/rating", {"rating": 5}),
            ("PUT", f"items/{film}/rating", {"rating": 1}),
        ]
        for method, path, body in changes:
            self.ask(path, method, body)
        self.undo("rating", film)

    def undo(self, kind: str, item: str | None = None) -> None:
        """Undoes the latest entry of that kind, and of that item if one is given."""
        entry = next(each for each in self.ask("history")["entries"]
                     if each["kind"] == kind and item in (None, each["item"]["id"]))
        self.ask(f"items/{entry['item']['id']}/undo", "POST", {"change": entry["id"]})

    def add_guarded_links(self) -> None:
        coast = self.item(COAST)["id"]
        shots = [each["id"] for each in self.ask(f"items?parent={coast}")["items"]]
        album = self.ask("playlists", "POST", {"name": "Coast album", "items": shots})["id"]
        for name, item in (("hiding folder", coast), ("hiding album", album)):
            self.link(name, item, originals=False)
        self.link("overwritten photo", self.item(OVERWRITTEN)["id"])
        self.link_playlist("overwritten entry", OVERWRITTEN, KEPT)
        self.link_playlist("spare", SPARE[0])
        self.link_playlist("rival", RIVAL[0])
        # `write` repeats its pictures once files have left, and a link takes no known content.
        make(self.media / SPARE[1], ["color=navy:s=32x32:r=1:d=4"])
        self.write(OVERWRITTEN)
        self.rescan()

    def report(self) -> dict[str, Any]:
        fields = ("id", "title", "originals", "lost", "needsCheck", "withheld", "check")
        return {**super().report(), **unsigned({
            "history": self.ask("history")["entries"],
            "continue": [each["title"] for each in self.ask("views/continue")["items"]],
            "links": [{field: each.get(field) for field in fields}
                      for each in self.ask("links")["links"]],
            "settings": json.loads(self.local("home", HOME_PORT, "setup/settings")),
        })}
