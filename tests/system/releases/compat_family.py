"""The site of compat_served.py with persons, ratings, watched marks, a series and an avatar.

Only commands, flags and routes of commit e1f06621 are used.
"""

import json
import os

from cluster import sha256, wait_for
from ffmpeg_tools import make
from harness import plain_request
from releases.compat_served import ServedSite, unsigned
from releases.compat_site import HTTP

# Backups and joined.toml record absolute paths. Those below /proc/self/cwd name no machine.
HOME_PATH = "/proc/self/cwd/home"
HOME_PORT, LAN_PORT = 24370, 24378
# Only a gateway with a manager can set an avatar.
FLAGS = {"home": ["--lan", "lo"], "ann-gateway": ["--manager", "/proc/self/cwd/ann"]}
CUE_SHEET = """PERFORMER "Trio"
TITLE "Concert"
FILE "Concert.flac" WAVE
  TRACK 01 AUDIO
    TITLE "Opening"
    INDEX 01 00:00:00
  TRACK 02 AUDIO
    TITLE "Finale"
    REM REPLAYGAIN_TRACK_GAIN -3.10 dB
    INDEX 01 00:01:00
"""


class FamilySite(ServedSite):
    """Ann's family: Ben sees one album, Cleo sees everything, and Dan was removed."""

    def places(self, name):
        return super().places(HOME_PATH if name == "home" else name)

    def launch(self, name, *more):
        super().launch(name, *more, *FLAGS.get(name, []))

    def add_media(self):
        super().add_media()
        media = self.media
        series = media / "Series/Harbour (2020)"
        for number, title in enumerate(("Pilot", "Storm"), 1):
            make(series / f"Harbour - S01E0{number} - {title}.mkv",
                 [f"color=gray:s=32x32:r=1:d={number + 1}"])
        (series / "tvshow.nfo").write_text(
            "<tvshow><title>Harbour Lights</title><plot>Boats come and go.</plot></tvshow>\n")
        make(media / "Music/Concert/Concert.flac", ["anullsrc=r=8000:cl=mono:d=2"])
        (media / "Music/Concert/Concert.cue").write_text(CUE_SHEET)
        for number, file in enumerate(sorted(media.rglob("*"))):
            os.utime(file, (1_600_000_000 + number,) * 2)

    def local(self, data, port, path, method="GET", body=None):
        """Returns the body of an answer of the API whose token is in the folder `data`."""
        token = (self.folder / data / "token").read_text().strip()
        status, _, answer = plain_request(port, f"/api/v1/{path}",
                                          {"Authorization": f"Bearer {token}"}, method, body)
        assert status < 300, (method, path, status, answer)
        return answer

    def avatar(self, method="GET", image=None):
        port = int(HTTP["ann-gateway"].split(":")[1])
        return self.local("ann-gateway", port, "account/avatar", method, image)

    def screen_settings(self):
        return json.loads(self.local("home", HOME_PORT, "screen-settings"))

    def as_login(self, name, path, method="GET", body=None):
        """Asks the home through the edge, as the browser that has the login `name`."""
        headers = {"Cookie": self.credentials[f"login {name}"], "Hearth-Page": "1",
                   "Origin": self.url}
        status, _, answer = self.https(f"/api/v1/homes/{self.home}/{path}", headers, method,
                                       body and json.dumps(body))
        assert status < 300, (name, method, path, status, answer)
        return json.loads(answer or "{}")

    def at_lan(self, path, method="GET", body=None):
        headers = {"Cookie": self.credentials.get("login wifi", ""), "Hearth-Page": "1"}
        return plain_request(LAN_PORT, f"/api/v1/{path}", headers, method, body)

    def populate(self):
        super().populate()
        ids = {item["title"]: item["id"] for view in ("tracks", "films", "albums", "episodes")
               for item in self.api("ann", f"views/{view}")["items"]}
        self.add_persons(ids)
        self.add_marks(ids)
        self.import_marks()
        self.avatar("PUT", (self.folder / "media/Photos/Été/Shore.jpg").read_bytes())
        for switch in ("address", "phones"):
            self.at_home("screen", switch, "on")

    def add_persons(self, ids):
        url = self.at_home("login", "invite", "--lan")["url"]
        wish = json.dumps({"invitation": url.rsplit("/", 1)[1], "name": "wifi"})
        cookie = self.at_lan("session", "POST", wish)[1]["set-cookie"]
        self.credentials["login wifi"] = cookie.split(";")[0]
        album_folder = self.api("ann", f"items/{ids['Frühling']}")["parent"]
        page = {"Hearth-Page": "1", "Origin": self.url}
        for name, folders in (("Ben", [album_folder]), ("Cleo", []), ("Dan", [])):
            person = self.api("ann", "persons", "POST",
                              {"name": name, "folders": folders, "everything": not folders})
            url = self.api("ann", "logins/invitations", "POST", {"person": name})["url"]
            wish = json.dumps({"invitation": url.rsplit("/", 1)[1], "name": f"{name}'s phone"})
            cookie = self.https("/api/v1/session", page, "POST", wish)[1]["set-cookie"]
            self.credentials[f"login {name}"] = cookie.split(";")[0]
        self.api("ann", f"persons/{person['id']}", "DELETE")  # The last one is Dan.
        app = self.api("ann", "app-passwords", "POST", {"name": "Ben's app", "person": "Ben"})
        self.credentials["app Ben"] = [app["user"], app["password"]]
        link = self.as_login("owner", "links", "POST", {"item": ids["Pilot"]})
        self.credentials["link episode"] = link["url"].rsplit("/", 1)[1]

    def add_marks(self, ids):
        spring, summer, film = map(ids.get, ("Frühling", "Été <live>", "Holiday"))
        for name, method, path, body in [
            ("owner", "PUT", f"items/{spring}/rating", {"rating": 5}),
            ("owner", "PUT", f"items/{ids['Årstider']}/rating", {"rating": 4}),
            ("owner", "PUT", f"items/{ids['Pilot']}/watched", None),
            ("owner", "PUT", f"items/{ids['Storm']}/watched", None),
            ("owner", "DELETE", f"items/{ids['Storm']}/watched", None),
            ("owner", "POST", f"items/{ids['Finale']}/plays", {"playedAt": "2021-03-04T05:06:07Z"}),
            ("owner", "PUT", "languages", {"sound": "deu", "subtitles": "en"}),
            ("guest", "PUT", f"items/{film}/rating", {"rating": 2}),
            ("Ben", "POST", "playlists", {"name": "Bedtime", "items": [summer, spring]}),
            ("Ben", "PUT", f"items/{summer}/favourite", None),
            ("Ben", "PUT", f"items/{spring}/rating", {"rating": 1}),
            ("Cleo", "PUT", f"items/{film}/watched", None),
            ("Cleo", "PUT", f"items/{ids['Storm']}/position", {"positionMs": 900}),
        ]:
            self.as_login(name, path, method, body)

    def import_marks(self):
        """Rates two songs that are not in the library. One of them comes back, and is relinked."""
        def rescan():
            self.through("ann-gateway", "library", "rescan")
            self.scanned("ann-gateway")

        song = self.folder / "media/Music/Песня.ogg"
        aside = song.rename(self.work / song.name)
        rescan()
        marks = [{"title": "Песня", "artist": "Хор", "album": "Разное",
                  "durationMs": 2000, "rating": 3},
                 {"title": "Lost", "artist": "Nobody", "durationMs": 60_000, "rating": 2,
                  "favouriteAt": "2020-01-02T03:04:05Z"}]
        answer = self.as_login("Cleo", "personal", "POST",
                               {"format": "hearth personal data", "version": 1, "marks": marks})
        assert len(answer["missing"]) == 2, answer
        aside.rename(song)
        rescan()
        wait_for("the relink", lambda: self.as_login("Cleo", "views/rated")["items"], pause=0.3)

    def report(self):
        return {**super().report(), "family": unsigned({
            "persons": self.api("ann", "persons")["persons"],
            "personal": {name: self.as_login(name, "personal")
                         for name in ("owner", "guest", "Ben", "Cleo")},
            "screens": self.screen_settings(),
            "avatar": sha256(self.avatar())})}
