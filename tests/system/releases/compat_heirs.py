"""A standalone home whose files have been replaced, with late changes and nested smart playlists.

Only commands, flags and routes of commit 221f6e1e are used.
"""

import json
import os
import shutil

from ffmpeg_tools import make
from releases.compat_family import HOME_PATH, HOME_PORT, FamilySite
from releases.compat_served import unsigned
from releases.compat_site import MEDIA_PATH

# By the name of a linked playlist: its file, and those that replace it.
REPLACED = {
    "Upgraded": ["Films/Fox (2015)/Fox (2015) - 720p.mkv", "Films/Fox (2015)/Fox (2015) - 4K.mkv"],
    "Leaked": ["Videos/Wedding (2019) - Ceremony.mkv", "Private/Wedding (2019) - Hotel.mkv"],
    "Split": ["TV/Sea/Sea S01E01-E02.mkv", "TV/Sea/Sea S01E01.mkv", "TV/Sea/Sea S01E02.mkv"],
    "Split away": ["TV/Bay/Bay S01E01-E02.mkv", *(f"Private/Bay/Bay S01E0{n}.mkv" for n in "12")],
}
SERIES = ["Kids/Quay {tvdb-11}/Quay S01E01.mkv", "Private/Quay {tvdb-22}/Quay S01E02.mkv"]
LATE_PLAY = "plays?changeId=" + "a1" * 16 + "&ageMs=7200000"


class HeirsSite(FamilySite):
    """`credentials` has the secret of each link, and the id of each file that is gone."""

    def home_flags(self):
        return ["--lan", "off"]

    def start_home(self):
        self.spawn("home", "home", "--standalone", "--data", HOME_PATH, "--media", MEDIA_PATH,
                   "--name", "Attic", "--admin", "127.0.0.1:0", *self.home_flags())
        self.logged("home", r"scan\.finished")
        self.home = json.loads(self.local("home", HOME_PORT, "homes"))["homes"][0]["id"]
        self.rescan()

    def restart_home(self):
        self.stop("home")
        self.start_home()

    def resume(self):
        self.start_home()
        self.restart_home()  # What the first start has migrated must last.

    def ask(self, path, method="GET", body=None):
        answer = self.local("home", HOME_PORT, f"homes/{self.home}/{path}", method,
                            body and json.dumps(body))
        return json.loads(answer or "{}")

    def rescan(self):
        run = self.ask("rescan", "POST")["run"]
        self.settle(lambda: self.ask("scan"), run=run)

    def add(self, path, options=""):
        number = len(list(self.folder.glob("media/**/*.*")))
        seconds = 4 if "-E02" in path else 2
        source = f"sine={300 + number}:r=8000" if options else f"color=#{number:02}0000:s=32x32:r=1"
        made = make(self.work / f"{number}{path[-4:]}", [f"{source}:d={seconds}"], options)
        os.utime(made, (1_600_000_000 + number,) * 2)
        (self.media / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.move(made, self.media / path)

    def files(self):
        return {
            item["fileName"]: item
            for view in ("tracks", "films", "episodes")
            for item in self.ask(f"views/{view}")["items"]
        }

    def link(self, name, item, **choices):
        made = self.ask("links", "POST", {"item": item, **choices})
        self.credentials[name] = made["url"].rsplit("/", 1)[1]

    def linked_files(self, name):
        def get(path):
            return json.loads(
                self.local("home", HOME_PORT, f"shared/{self.credentials[name]}{path}")
            )

        items = [get("")["item"]]
        for item in items:
            if item["kind"] == "container":
                items += get(f"/items?parent={item['id']}")["items"]
        return [item["fileName"] for item in items if item["kind"] != "container"]

    def populate(self):
        for path in [SERIES[0], *(paths[0] for paths in REPLACED.values())]:
            self.add(path)
        for title in ("Tide", "Reef", "Cove"):
            self.add(f"Music/{title}.mp3", f"-metadata title={title} -metadata artist=Ann")
        self.start_home()
        files = self.files()
        for name, (old, *_) in REPLACED.items():
            item = self.credentials[old] = files[os.path.basename(old)]["id"]
            self.ask(f"items/{item}/watched", "PUT")
            self.link(name, self.ask("playlists", "POST", {"name": name, "items": [item]})["id"])
        series = self.credentials["series"] = files["Quay S01E01.mkv"]["seriesId"]
        self.link("Quay", series)
        tide, reef = files["Tide.mp3"]["id"], files["Reef.mp3"]["id"]
        for item in (series, tide, reef):
            self.ask(f"items/{item}/favourite?ageMs=3600000", "PUT")
        self.ask(f"items/{tide}/{LATE_PLAY}", "POST")
        rules = {"all": [{"is": {"loved": True}}], "sort": "title"}
        loved = self.ask("playlists", "POST", {"name": "Loved", "rules": rules})["id"]
        rules = {"all": [{"inPlaylist": {"id": loved}}, {"is": {"playcount": 0}}]}
        self.ask("playlists", "POST", {"name": "Loved and unplayed", "rules": rules})
        for path in [SERIES[1], *(path for paths in REPLACED.values() for path in paths[1:])]:
            self.add(path)
        self.rescan()
        for old, *_ in REPLACED.values():
            (self.media / old).unlink()
        self.rescan()

    def report(self):
        """The release took the two series named Quay for one, so their ids are left out."""
        return unsigned(
            {
                "files": {name: item for name, item in self.files().items() if "Quay" not in name},
                "playlists": {
                    each["title"]: [
                        item["fileName"] for item in self.ask(f"items?parent={each['id']}")["items"]
                    ]
                    for each in self.ask("views/playlists")["items"]
                },
                "favourites": sorted(
                    each["title"] for each in self.ask("views/favourites")["items"]
                ),
            }
        )
