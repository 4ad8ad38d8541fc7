"""The site of compat_family.py with more kinds of playlist, a TV, an added folder and versions.

Only commands, flags and routes of commit 0d02da35 are used.
"""

import ctypes
import json
import os
import subprocess

from cluster import wait_for
from ffmpeg_tools import make
from harness import plain_request
from releases.compat_family import HOME_PORT, LAN_PORT, FamilySite
from releases.compat_served import unsigned

# A home stores the real path of a folder that its owner adds, so the site's `disk` is mounted here.
DISK = "/var/local"
CLONE_NEWNS = 0x20000
CAN_MOUNT = subprocess.call(["unshare", "--mount", "true"], stderr=subprocess.DEVNULL) == 0


class CollectorSite(FamilySite):
    """Ann collects, and the household's TV shows the films to the person Kids."""

    def __enter__(self):
        assert ctypes.CDLL(None).unshare(CLONE_NEWNS) == 0, "this needs a mount namespace"
        (self.folder / "disk").mkdir()
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "--bind", self.folder / "disk", DISK], check=True)
        return self

    def __exit__(self, *_):
        super().__exit__()
        subprocess.run(["umount", "--lazy", DISK], check=True)

    def launch(self, name, *more):
        super().launch(name, *more, *(["--media-root", DISK] if name == "home" else []))

    def add_media(self):
        media = self.media
        for name, size in (("Small.mp4", "64x36"), ("Large.mkv", "128x72")):
            make(media / f"Films/Two Cuts (2016) - {name}", [f"color=teal:s={size}:r=1:d=4"])
        (media / "Music").mkdir()
        (media / "Music/Folk.nsp").write_text(
            '{"all": [{"is": {"genre": "Folk"}}], "sort": "title"}')
        added = make(self.folder / "disk/More/Encore.mp3", ["sine=500:d=2:r=16000"],
                     "-metadata title=Encore -metadata artist=Trio -metadata album=Extras")
        os.utime(added, (1_600_000_000,) * 2)
        super().add_media()

    def manage(self, path, method="GET", body=None):
        answer = self.local("home", HOME_PORT, f"manage/{path}", method, body and json.dumps(body))
        return json.loads(answer or "{}")

    def at_tv(self, path, body=None):
        """Asks the LAN address as a TV's page does."""
        status, _, answer = plain_request(LAN_PORT, path, {}, "GET" if body is None else "POST",
                                          body and json.dumps(body))
        assert status < 300, (path, status, answer)
        return json.loads(answer)

    def films_on_tv(self):
        page = self.at_tv("/tv", {"token": self.credentials["screen Lounge"]})["secret"]
        return [film["title"] for film in self.at_tv(f"/tv/{page}/items?view=films")["items"]]

    def use(self, label):
        return self.films_on_tv() if label.startswith("screen ") else super().use(label)

    def populate(self):
        super().populate()
        self.manage("folders", "POST", {"path": f"{DISK}/More"})
        wait_for("the added folder", lambda: self.api("ann", "search?q=extras")["items"], pause=0.3)
        self.scanned("ann-gateway")
        ids = {item["title"]: item["id"] for view in ("tracks", "films")
               for item in self.api("ann", f"views/{view}")["items"]}
        self.add_collection(ids)
        self.add_tv()

    def add_collection(self, ids):
        versions = self.api("ann", f"items/{ids['Two Cuts']}")["versions"]
        small = min(versions, key=lambda version: version["height"])["id"]
        for name, method, path, body in [
            ("owner", "PUT", f"items/{small}/position", {"positionMs": 1500}),
            ("owner", "PUT", f"items/{ids['Two Cuts']}/rating", {"rating": 3}),
            ("owner", "POST", "playlists", {
                "name": "Best", "comment": "Four stars or five",
                "rules": {"all": [{"gt": {"rating": 3}}]}}),
            ("owner", "POST", "playlists", {
                "name": "For all", "shared": True, "items": [ids["Encore"], ids["Frühling"]]}),
            ("Cleo", "POST", "personal", {
                "marks": [{"title": "Encore", "artist": "Trio", "album": "Extras", "playCount": 7,
                           "playedAt": "2020-09-13T12:26:40Z"}],
                "playlists": [{"name": "Brought along",
                               "items": [{"title": "Encore"}, {"title": "Never here"}]}]}),
        ]:
            self.as_login(name, path, method, body)

    def add_tv(self):
        page = self.at_tv("/tv", {})
        self.at_home("screen", "approve", page["code"], "--name", "Lounge", "--household",
                     "--person", "Kids", "--folder", "media/Films")
        told = self.at_tv(f"/tv/{page['secret']}/abilities", {"mimes": [], "codecs": []})
        self.credentials["screen Lounge"] = told["token"]

    def report(self):
        screens = self.at_home("screen", "ls")["screens"]
        return {**super().report(), "collector": unsigned({
            "folders": [folder["path"] for folder in self.manage("folders")["folders"]],
            "screens": [[screen[key] for key in ("id", "name", "household")] for screen in screens],
            "playlists": {name: self.as_login(name, "views/playlists") for name in ("Ben", "Cleo")}
        })}
