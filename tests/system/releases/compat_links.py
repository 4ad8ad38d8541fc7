"""A standalone home with a live link of every kind, moves that can be taken back, and TVs.

Only commands, flags and routes of commit cb2f41ca are used.
"""

import io
import json
import os
import pathlib
import shutil
import urllib.parse
import zipfile
from typing import Any

from cluster import sha256
from ffmpeg_tools import make
from harness import plain_request
from releases.compat_collector import CollectorSite
from releases.compat_family import HOME_PORT, LAN_PORT
from releases.compat_heirs import HeirsSite
from releases.compat_served import unsigned
from releases.compat_site import DAY

FILM, VIDEO = "Films/Heath (2011).mkv", "Videos/Garden.mp4"
PARTS = [f"Films/Long Day (2004) cd{part}.mkv" for part in (1, 2)]
SONGS = ["Music/Tides/CD1/Ebb.mp3", "Music/Tides/CD2/Flow.mp3", "Music/Tides/CD2/Neap.mp3"]
SINGLE, NAMESAKE, ROAD = "Music/Singles/Reef.mp3", "Private/Tides/Demo.mp3", "Music/Road.m3u"
EPISODES = [f"TV/Quay/Season {s}/Quay S0{s}E0{e}.mkv" for s, e in ("11", "12", "21")]
HIDDEN = [f"TV/Bay/Bay S01E0{number}.mkv" for number in (1, 2)]
PHOTO, CLIP = "Photos/Trip/Shore.jpg", "Photos/Trip/VID_20190704_120000.mp4"
LIVE = ["Photos/Trip/IMG_0001.jpg", "Photos/Trip/IMG_0001.mov"]
FOLDER = ["Photos/Party/Cake.jpg", "Photos/Party/Late/Dance.jpg"]
# By the name of a link: a file that was deleted, and the one that the release put in its place.
HEIRS = {
    "upgraded film": [f"Films/Fox (2015) {{tmdb-7}} - {size}.mkv" for size in ("720p", "1080p")],
    "upgraded entry": [f"Films/Owl (2016) {{tmdb-8}} - {size}.mkv" for size in ("720p", "1080p")],
    "confirmed entry": ["Films/Elk (2017) - 720p.mkv", "Private/Elk (2017) - 2160p.mkv"],
    "withheld entry": ["Films/Ram (2018) - 720p.mkv", "Private/Ram (2018) - 2160p.mkv"],
    "film by title": ["Films/Moor (2012) - 720p.mkv", "Films/Moor (2012) - 1080p.mkv"],
    "entry by title": ["Films/Fen (2013) - 720p.mkv", "Films/Fen (2013) - 1080p.mkv"],
}
# These arrived after the links were made.
LATER = [SONGS[2], NAMESAKE, EPISODES[2], FOLDER[1], *(heir for _, heir in HEIRS.values())]
# By the name of a link: the files that its owner chose or confirmed, or added to its folders.
CHOSEN = {
    "film": [FILM],
    "film in parts": PARTS,
    "video": [VIDEO],
    "episode": EPISODES[:1],
    "song": [SINGLE],
    "photo": [PHOTO],
    "Live Photo": LIVE,
    "photo album": [PHOTO, CLIP, *LIVE],
    "playlist": [SONGS[1], SINGLE, FILM],
    "playlist file": [SINGLE, SONGS[0]],
    "smart playlist": SONGS,
    "smart playlist of marks": [SINGLE],
    "album": SONGS,
    "series": EPISODES,
    "season": EPISODES[:2],
    "folder": FOLDER,
    **{name: HEIRS[name][1:] for name in ("upgraded film", "upgraded entry", "confirmed entry")},
    "withheld entry": [],
}


class LinksSite(HeirsSite):
    """`credentials` has the secret of each link, the id of each file that is gone, and what the
    household's TV, a TV app and a revoked login keep."""

    at_tv = CollectorSite.at_tv

    def home_flags(self) -> list[str]:
        return ["--lan", "lo"]

    def write(self, path: str) -> None:
        """No two files have the same picture or sound."""
        number = len(list(self.folder.glob("media/**/*.*")))
        file = self.media / path
        green, red = divmod(number * 4, 256)
        source, options = f"color=#{red:02x}{green * 64:02x}00:s=32x32:r=1:d=4", ""
        if file.suffix == ".jpg":
            options = "-frames:v 1"
        elif file.suffix == ".mp3":
            source = f"sine={300 + number}:r=8000:d=2"
            options = f"-metadata title={file.stem} -metadata artist=Ann"
            options += " -metadata album=Tides" if "Tides" in path else ""
            options += " -metadata genre=Folk" if path in SONGS else ""
        made = make(self.work / f"{number}{file.suffix}", [source], options)
        os.utime(made, (1_600_000_000 + number,) * 2)
        file.parent.mkdir(parents=True, exist_ok=True)
        shutil.move(made, file)

    def item(self, path: str) -> dict[str, Any]:
        item = None
        for name in path.split("/"):
            listed = self.ask(f"items?parent={item['id']}" if item else "items")["items"]
            (item,) = (each for each in listed if each.get("fileName", each["title"]) == name)
        return item

    def link_playlist(self, name: str, *paths: str, **more: Any) -> None:
        wish = more or {"items": [self.item(path)["id"] for path in paths]}
        self.link(name, self.ask("playlists", "POST", {"name": name, **wish})["id"])

    def fetched(self, name: str) -> tuple[list[bytes], list[bytes]]:
        """What a link's holder gets, file by file and as the members of a ZIP archive."""
        def get(url: str) -> bytes | None:
            status, _, body = plain_request(HOME_PORT, urllib.parse.urlsplit(url)._replace(
                scheme="", netloc="").geturl())
            return body if status == 200 else None

        def shown(path: str) -> dict[str, Any]:
            return json.loads(get(f"/api/v1/shared/{self.credentials[name]}{path}") or "{}")

        top = shown("").get("item", {})
        items = [top]
        for item in items:
            if item.get("kind") == "container":
                items += shown(f"/items?parent={item['id']}")["items"]
            others = [item.get("motionId"), *(part["id"] for part in item.get("parts", []))]
            known = {None, *(each.get("id") for each in items)}
            items += [shown(f"/items/{each}") for each in others if each not in known]
        files = [get(item["mediaUrl"]) for item in items if "mediaUrl" in item]
        archive = get(top["zipUrl"]) if "zipUrl" in top else None
        members = []
        if archive:
            with zipfile.ZipFile(io.BytesIO(archive)) as opened:
                members = [opened.read(each) for each in opened.namelist()]
        return [each for each in files if each], members

    def served(self, name: str) -> dict[str, list[str]]:
        files, members = self.fetched(name)
        return {"files": sorted(set(map(sha256, files))), "zip": sorted(map(sha256, members))}

    def digests(self, paths: list[str]) -> list[str]:
        return sorted(sha256((self.media / path).read_bytes()) for path in paths)

    def as_app(self, path: str, body: dict[str, Any] | None = None) -> Any:
        """Asks the LAN address as a Jellyfin app does."""
        token = self.credentials.get("TV app", "")
        status, _, answer = plain_request(
            LAN_PORT, path, {"Authorization": f'MediaBrowser Device="Den", Token="{token}"'},
            "GET" if body is None else "POST", body and json.dumps(body))
        assert status < 300, (path, status, answer)
        return json.loads(answer or "{}")

    def populate(self) -> None:
        paths = [*(path for paths in CHOSEN.values() for path in paths), *HIDDEN,
                 *(former for former, _ in HEIRS.values()), "Photos/Trip/Unshared.jpg"]
        for path in dict.fromkeys(paths):
            if path not in LATER:
                self.write(path)
        (self.media / ROAD).write_text("Singles/Reef.mp3\nTides/CD1/Ebb.mp3\n")
        os.utime(self.media / ROAD, (1_600_000_000,) * 2)
        self.start_home()
        self.add_history()
        self.add_links()
        self.add_devices()
        for path in LATER:
            self.write(path)
        self.rescan()
        (self.folder / "away").mkdir()
        for former, _ in HEIRS.values():
            self.credentials[former] = self.item(former)["id"]
            (self.media / former).rename(self.away(former))
        self.rescan()
        (link,) = (each for each in self.ask("links")["links"]
                   if each["title"] == "confirmed entry")
        self.ask(f"links/{link['id']}/confirm", "POST")

    def away(self, path: str) -> pathlib.Path:
        """Where a deleted file waits, so that a test can bring it back."""
        return self.folder / "away" / os.path.basename(path)

    def add_history(self) -> None:
        single, episode = self.item(SINGLE)["id"], self.item(HIDDEN[0])
        self.ask(f"items/{single}/favourite", "PUT", {"favouriteAt": "2020-01-02T03:04:05Z"})
        self.ask(f"items/{single}/progress", "PUT",
                 {"files": [{"id": single, "playCount": 5, "playedAt": "2021-03-04T05:06:07Z"}]})
        for item in (episode, self.item(EPISODES[0])):
            self.ask(f"items/{item['id']}/watched", "PUT")
        self.ask(f"items/{episode['seriesId']}/hidden", "PUT")
        self.ask(f"items/{self.item(HEIRS['withheld entry'][0])['id']}/rating", "PUT",
                 {"rating": 4})

    def add_links(self) -> None:
        for name in ("film", "film in parts", "video", "episode", "song", "photo", "Live Photo"):
            self.link(name, self.item(CHOSEN[name][0])["id"])
        for name, (former, _) in HEIRS.items():
            if "entry" in name:
                self.link_playlist(name, former)
            else:
                self.link(name, self.item(former)["id"])
        self.link_playlist("photo album", PHOTO, CLIP, LIVE[0])
        self.link_playlist("playlist", *CHOSEN["playlist"])
        self.link_playlist("smart playlist", rules={"all": [{"is": {"genre": "Folk"}}]})
        self.link_playlist("smart playlist of marks", rules={"all": [{"is": {"loved": True}}]})
        (road,) = (each for each in self.ask("views/playlists")["items"] if each["title"] == "Road")
        self.link("playlist file", road["id"])
        self.link("album", self.item(SONGS[0])["albumId"])
        for name in ("series", "season"):
            self.link(name, self.item(EPISODES[0])[f"{name}Id"])
        self.link("folder", self.item("Photos/Party")["id"])

    def add_devices(self) -> None:
        asked = self.as_app("/QuickConnect/Initiate", {})
        self.ask("logins/approve", "POST", {"code": asked["Code"], "expiresInS": 7 * DAY})
        self.credentials["TV app"] = self.as_app("/Users/AuthenticateWithQuickConnect",
                                                 {"secret": asked["Secret"]})["AccessToken"]

        url = self.at_home("login", "invite", "--lan")["url"]
        wish = {"invitation": url.rsplit("/", 1)[1], "name": "Lost phone"}
        self.at_lan("session", "POST", json.dumps(wish))
        (login,) = self.ask("logins")["logins"]
        self.credentials["revoked login"] = login["id"]
        self.ask(f"logins/{login['id']}", "DELETE")

        page = self.at_tv("/tv", {})
        screen = self.at_home("screen", "approve", page["code"], "--name", "Lounge", "--household",
                              "--person", "Kids", "--folder", "media/TV")
        self.credentials["TV"] = self.at_tv(f"/tv/{page['secret']}/abilities",
                                            {"mimes": [], "codecs": []})["token"]
        self.local("home", HOME_PORT, f"screens/{screen['id']}/viewer", "PUT")

    def report(self) -> dict[str, Any]:
        def listed(path: str) -> list[str]:
            return [each.get("fileName", each["title"]) for each in self.ask(path)["items"]]

        return unsigned({
            "files": self.files(),
            "playlists": {each["title"]: listed(f"items?parent={each['id']}")
                          for each in self.ask("views/playlists")["items"]},
            "nextUp": listed("views/next-up"),
            "apps": [[each["name"], each["expiresAt"]]
                     for each in self.ask("app-passwords")["appPasswords"]],
            # An app's ids are derived from its grant, and open media without a token.
            "appIds": {each["Name"]: each["Id"] for each in self.as_app(
                "/Items?recursive=true&includeItemTypes=Series")["Items"]},
        })
