"""A household moves in from Supysonic and from iTunes, into folders that have other names.

Ann's history is at a real Supysonic, and Ben's in the Library.xml of a Windows PC.
"""

import contextlib
import datetime
import json
import shutil
import subprocess
import urllib.parse
import urllib.request

import network
from access.family_site import make_song, titles
from cluster import wait_for
from harness import Machine
from library.personal.itunes_library import library_xml, location
from machine import step
from move_databases import leave_database
from move_outside import use_outside_services
from move_servers import leave_navidrome_and_jellyfin

SUPYSONIC = "http://127.0.0.1:5722"
PASSWORD = "pä ss&word"
HOME = "127.0.0.1:24500"
SONGS = [("Ann", "Shore", "Anchor"), ("Ann", "Shore", "Tide"), ("Ann", "Live", "Tide"),
         ("Bo & Cy", "Été", "Søndag"), ("Dee", "Hills", "Left behind")]


def old_path(at):
    artist, album, title = SONGS[at]
    return f"{artist}/{album}/{at + 1:02} {title}.mp3"


def supysonic_call(method, **parameters):
    query = urllib.parse.urlencode({"u": "ann", "p": PASSWORD, "v": "1.12.0", "c": "journey",
                                    "f": "json", **parameters}, doseq=True)
    with urllib.request.urlopen(f"{SUPYSONIC}/rest/{method}.view?{query}") as answer:
        said = json.load(answer)["subsonic-response"]
    assert said["status"] == "ok", said
    return said


@contextlib.contextmanager
def supysonic(folder, music):
    folder.mkdir()
    (folder / ".supysonic").write_text(
        f"[base]\ndatabase_uri = sqlite:///{folder}/db\n[webapp]\ncache_dir = {folder}/cache\n"
        f"[daemon]\nsocket = {folder}/daemon.sock\n")
    quiet = {"env": {"HOME": str(folder), "LANG": "C.UTF-8"}, "stdout": subprocess.DEVNULL}
    for words in (["user", "add", "ann", "-p", PASSWORD], ["folder", "add", "music", music],
                  ["folder", "scan", "--foreground", "music"]):
        subprocess.run(["/usr/bin/supysonic-cli", *words], check=True, **quiet)
    with subprocess.Popen(["/usr/bin/supysonic-server", "--server", "waitress", "--host",
                           "127.0.0.1", "--port", "5722"], **quiet) as server:
        try:
            wait_for("Supysonic", is_supysonic_up, pause=0.3)
            yield
        finally:
            server.terminate()


def is_supysonic_up():
    try:
        return supysonic_call("ping")
    except OSError:
        return False


class MovingIn:
    def __init__(self, work):
        self.work, self.pc, self.media = work, Machine(work / "pc"), work / "media"
        for at, (artist, album, title) in enumerate(SONGS):
            song = make_song(work / "old" / old_path(at), 300 + 50 * at, 2.7, title=title,
                             artist=artist, album=album, track=at + 1)
            if artist != "Dee":
                folder = self.media / f"Music/{artist[0]}/1999 - {album} [MP3]"
                folder.mkdir(parents=True, exist_ok=True)
                shutil.copy(song, folder / f"{artist} - {title}.mp3")

    def start(self):
        self.pc.stop()
        self.pc.start("home", "--standalone", "--lan", "lo", "--http", HOME, "--media", self.media,
                      until="node.ready")
        self.pc.run("library", "rescan")

    def ask(self, *words):
        return self.pc.ask(*words)

    def as_ben(self, method, **parameters):
        query = urllib.parse.urlencode({**self.bens_app, "v": "1.16.1", "c": "journey", "f": "json",
                                        **parameters})
        with urllib.request.urlopen(f"http://{HOME}/rest/{method}?{query}") as answer:
            return json.load(answer)["subsonic-response"]

    def from_supysonic(self):
        songs = {(each["album"], each["title"]): each for each in supysonic_call(
            "search3", query="", songCount=99)["searchResult3"]["song"]}
        anchor, _, live, sunday, left = (songs[song[1:]] for song in SONGS)
        for song, rating in ((anchor, 5), (live, 2), (left, 3)):
            supysonic_call("setRating", id=song["id"], rating=rating)
        supysonic_call("star", id=sunday["id"], albumId=anchor["albumId"],
                       artistId=sunday["artistId"])
        supysonic_call("star", id=live["parent"])  # As an app does that browses folders.
        supysonic_call("createPlaylist", name="Sunday",
                       songId=[each["id"] for each in (sunday, left, live, sunday)])
        (self.work / "password").write_text(PASSWORD + "\n")
        command = ("personal", "import", SUPYSONIC, "--user", "ann", "--password-file",
                   self.work / "password")
        preview = self.ask(*command, "--preview")
        assert (preview["matched"], preview["ambiguous"]) == (9, []), preview
        assert titles(preview["missing"]) == ["Left behind"], preview
        assert "no play counts" in preview["notes"][0], preview  # Supysonic's API has none.
        assert self.ask("personal", "export", "-")["marks"] == []
        self.pc.run(*command)
        first = self.ask("personal", "export", "-")
        rated = {(each["album"], each["title"]): each["rating"]
                 for each in self.ask("library", "ls", "--view", "rated")["items"]}
        assert rated == {("Shore", "Anchor"): 5, ("Live", "Tide"): 2}, rated
        favourites = titles(self.ask("library", "ls", "--view", "favourites")["items"])
        assert sorted(favourites) == ["Bo & Cy", "Live", "Shore", "Søndag"], favourites
        entries = titles(self.ask("playlist", "ls", "Sunday")["items"])
        assert entries == ["Søndag", "Left behind?", "Tide", "Søndag"], entries
        self.pc.run(*command)
        assert self.ask("personal", "export", "-") == first
        kept = b"".join(file.read_bytes() for file in self.pc.folder.rglob("*") if file.is_file())
        assert PASSWORD.encode() not in kept

    def from_itunes(self):
        self.ask("person", "add", "Ben", "--everything")
        made = self.ask("app-password", "create", "Phone", "--person", "Ben")
        self.bens_app = {"u": made["user"], "p": made["password"]}
        tracks = [{"Name": title, "Artist": artist, "Album": album, "Total Time": 2700,
                   "Play Count": 10 + at, "Rating": 20 * (at + 1),
                   "Play Date UTC": datetime.datetime(2019, 5, at + 1),
                   "Location": location(f"C:/Users/Ben/Music/iTunes/{old_path(at)}")}
                  for at, (artist, album, title) in enumerate(SONGS)]
        file = self.work / "Library.xml"
        file.write_text(library_xml([*tracks, {"Name": "Tide", "Artist": "Ann", "Play Count": 99}],
                                    [{"Name": "Car", "Playlist Items": [2, 0, 3]}]))
        for _ in range(2):
            report = self.ask("personal", "import", file, "--person", "Ben")
            assert (titles(report["missing"]), titles(report["ambiguous"])) == (
                ["Left behind"], ["Tide"]), report
            self.check_bens_history(4)

    def check_bens_history(self, songs):
        found = self.as_ben("search3", query="", songCount=99)["searchResult3"]["song"]
        history = {(each["artist"], each["album"], each["title"]):
                   (each["playCount"], each["userRating"], each["played"][:10]) for each in found}
        assert history == {song: (10 + at, at + 1, f"2019-05-0{at + 1}")
                           for at, song in enumerate(SONGS[:songs])}, history
        [car] = self.as_ben("getPlaylists")["playlists"]["playlist"]
        entries = self.as_ben("getPlaylist", id=car["id"])["playlist"]["entry"]
        assert [each["album"] for each in entries] == ["Live", "Shore", "Été"], entries

    def fetch_what_was_left(self):
        shutil.copy(self.work / "old" / old_path(4), self.media / "Music/Found.mp3")
        self.start()
        assert "Left behind" in titles(self.ask("playlist", "ls", "Sunday")["items"])
        self.check_bens_history(5)


def main(work):
    household = MovingIn(work)
    try:
        household.start()
        with step("Ann imports from Supysonic, twice"), supysonic(work / "peer", work / "old"):
            household.from_supysonic()
        with step("Ben's Library.xml is imported for him, twice"):
            household.from_itunes()
        with step("a song that was missing arrives with its history"):
            household.fetch_what_was_left()
        use_outside_services(household)
    finally:
        household.pc.stop()
    with step("Navidrome's playlists arrive once, and so do Jellyfin's favourites"):
        leave_navidrome_and_jellyfin(work)
    for server in ("Plex", "Jellyfin"):
        with step(f"Ann and Ben come from the database of a running {server}, twice"):
            leave_database(work, server)


if __name__ == "__main__":
    network.run_isolated(main)
