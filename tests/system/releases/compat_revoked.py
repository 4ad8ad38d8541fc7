"""The site of compat_hidden.py with a record of revocations, approved networks and merged items.

Only commands, flags and routes of commit 0c8b7813 are used.
"""

import json
import os
from typing import Any, Self

from harness import Phone
from outputs.friends_lan import ip
from releases.compat_family import HOME_PATH, HOME_PORT, LAN_PORT
from releases.compat_hidden import SHELF, SHOWN, HiddenSite
from releases.compat_history import COAST, LONG_FILM
from releases.compat_links import SINGLE
from releases.compat_site import MEDIA_PATH

# The computer's addresses in the network that its owner has approved, and in another one.
APPROVED, FOREIGN = "192.168.77.1", "192.168.78.1"
# This folder is in the first media folder, and is a media folder itself.
INNER, RHYME = "Nursery", "Nursery/Rhyme.mp3"
HARD_LINKS = ["Downloads/Pier.S01E01.1080p.WEB.x264-GRP.mkv", "TV/Pier/Pier S01E01.mkv"]
EARLIER_BACKUP = "earlier.hearth-backup"  # It was made before anything was taken away.


class RevokedSite(HiddenSite):
    """Ben was limited to two folders and has cleared his history, and Eve's data was erased."""

    names_withheld_videos = True

    def __enter__(self) -> Self:
        ip("link add wlan0 type veth peer name switch", "link set switch up", "link set wlan0 up")
        self.travel(FOREIGN)
        return self

    def __exit__(self, *_: object) -> None:
        super().__exit__()
        ip("link delete wlan0")

    @staticmethod
    def travel(address: str) -> None:
        ip("address flush dev wlan0", f"address add {address}/24 dev wlan0")

    def home_flags(self) -> list[str]:
        inner = ["--media", f"{MEDIA_PATH}/{INNER}"] * (self.media / INNER).exists()
        return ["--lan", "lo,wlan0", "--dlna", "wlan0", *inner]

    def start_home(self) -> None:
        """An unpacked folder is a copy, which pauses its logins until its owner confirms it."""
        super().start_home()
        if (self.folder / "home/copied").exists():
            self.status_while_paused = self.status_of("Ben")
            self.run("home", "backup", "confirm", "--data", HOME_PATH)

    def link(self, name: str, item: str, originals: bool = True) -> None:
        """The links of the earlier scenarios give originals, which is no longer the default."""
        super().link(name, item, originals=originals)

    def phone(self, name: str) -> Phone:
        phone = Phone(f"http://127.0.0.1:{LAN_PORT}")
        phone.cookie, phone.home = self.credentials[f"login {name}"], f"homes/{self.home}"
        return phone

    def status_of(self, login: str) -> int:
        return self.phone(login).send("GET", "/api/v1/homes")[0]

    def sign_in(self, name: str, person: str) -> None:
        url = self.at_home("login", "invite", "--lan", "--person", person)["url"]
        phone = Phone(f"http://127.0.0.1:{LAN_PORT}")
        phone.sign_in(url, name)
        self.credentials[f"login {name}"] = phone.cookie

    def choose_for_dlna(self, **choice: Any) -> None:
        self.local("home", HOME_PORT, "manage/dlna", "PUT", json.dumps(choice))

    def populate(self) -> None:
        self.travel(APPROVED)
        super().populate()
        self.add_hard_links()
        self.add_links_with_a_place()
        # A second media folder adds a level to the paths, so the ids are read before.
        film, song, shown = (self.item(path)["id"] for path in (LONG_FILM, SINGLE, SHOWN))
        folders = [self.item(path)["parent"] for path in (SINGLE, SHOWN)]
        inner = self.list_twice()
        self.give_access(film, song)
        self.run("home", "backup", "create", EARLIER_BACKUP, "--data", HOME_PATH)
        self.take_access(folders, inner)
        # These come after the erasure and the clearing, so no start may repeat those.
        self.phone("Eve").at_home("PUT", f"items/{shown}/favourite")
        for rating in (5, 3):
            self.phone("Ben").at_home("PUT", f"items/{shown}/rating", {"rating": rating})
        (self.media / INNER / ".nomedia").unlink()
        self.restart_home()

    def add_hard_links(self) -> None:
        download, filed = (self.media / path for path in HARD_LINKS)
        self.write(HARD_LINKS[0])
        filed.parent.mkdir()
        os.link(download, filed)
        self.rescan()
        self.ask(f"items/{self.item(HARD_LINKS[0])['id']}/rating", "PUT", {"rating": 3})
        self.link("hard link", self.item("Downloads")["id"])

    def add_links_with_a_place(self) -> None:
        """The shelf has no photo yet, so only a link's `place` tells what it does with one."""
        for name, path, *flags in (("shown trip", COAST, "--originals"), ("hidden trip", COAST),
                                   ("shown shelf", SHELF, "--originals"), ("hidden shelf", SHELF)):
            made = self.at_home("link", "create", self.item(path)["id"], *flags)
            self.credentials[name] = made["url"].rsplit("/", 1)[1]

    def list_twice(self) -> str:
        """Names the inner copy of a song, and returns the id of its media folder. A `.nomedia`
        keeps the two copies apart, and the first start without that file merges them."""
        self.write(RHYME)
        (self.media / INNER / ".nomedia").touch()
        self.restart_home()
        (inner,) = (each["id"] for each in self.ask("items")["items"] if each["title"] == INNER)
        (song,) = self.ask(f"items?parent={inner}")["items"]
        self.ask(f"items/{song['id']}/rating", "PUT", {"rating": 4})
        self.link("merged song", song["id"])
        self.ask("persons", "POST", {"name": "Mia", "folders": [inner]})
        self.sign_in("Mia", "Mia")
        return inner

    def give_access(self, film: str, song: str) -> None:
        for name in ("Ben", "Eve"):
            self.ask("persons", "POST", {"name": name, "everything": True})
            self.sign_in(name, name)
            for method in ("PUT", "DELETE", "PUT"):
                self.phone(name).at_home(method, f"items/{song}/favourite")
        assert self.phone("Ben").at_home("GET", "history")["entries"]
        self.sign_in("stolen", "Ben")
        self.link("revoked link", film)
        self.choose_for_dlna(everything=True)

    def take_access(self, bens_folders: list[str], inner: str) -> None:
        (login,) = (each for each in self.ask("logins")["logins"] if each["name"] == "stolen")
        (link,) = (each for each in self.ask("links")["links"]
                   if each["url"].endswith(self.credentials["revoked link"]))
        self.ask(f"logins/{login['id']}", "DELETE")
        self.ask(f"links/{link['id']}", "DELETE")
        self.phone("Ben").at_home("DELETE", "history")
        self.ask("persons", "POST", {"name": "Ben", "folders": bens_folders})
        self.ask("persons/erase", "POST", {"name": "Eve"})
        self.choose_for_dlna(folders=[inner])
