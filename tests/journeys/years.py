"""A household of two people lives through the years, and loses nothing without being told.

Ann owns the home, and Ben has only a phone. Both phones are in another network. years_servers.py
has the network and what happens to the three servers.
"""

import json
import re
import shlex
import shutil
import subprocess

import network
from access.family_site import ffmpeg, retag, titles
from home.backup_site import amid_rows, flip_text
from household import DATA, MEDIA
from machine import eventually, run, step
from years_servers import Servers

NOON = "Noon <live>"
SUNDAY = ["Dawn", NOON, "Sunrise & Dew", "Dawn"]


class Years:
    def __init__(self, servers):
        self.servers = servers
        self.pc = servers.machine("pc", "home")
        self.media = servers.work / "media"
        self.backups = servers.work / "usb"
        self.phones = {}
        self.revoked = []  # Functions that say whether a credential is refused.
        self.playlists = {"Ann": {"Sunday": SUNDAY}, "Ben": {"Stories": [NOON, "Dawn"]}}
        self.favourites = {"Ann": ["Dawn", "First Light"], "Ben": [NOON]}

    def start(self):
        self.pc.start("home", *self.servers.acme_flags)
        self.scan()

    def scan(self):
        self.pc.hearth("library", "rescan")

    def sign_in(self):
        self.phones = {"Ann": eventually(lambda: self.servers.phone(self.pc, "--owner")),
                       "Ben": self.servers.phone(self.pc, "--person", "Ben")}

    def ids(self, phone):
        return {item["title"]: item["id"] for view in ("tracks", "albums")
                for item in phone.at_home("GET", f"views/{view}")["items"]}

    def add_playlist(self, person, name, songs):
        phone = self.phones[person]
        phone.at_home("POST", "playlists",
                      {"name": name, "items": [self.ids(phone)[song] for song in songs]})

    def assert_whole(self):
        for person, phone in self.phones.items():
            lists = {each["title"]: titles(phone.items(f"parent={each['id']}"))
                     for each in phone.at_home("GET", "views/playlists")["items"]}
            assert lists == self.playlists[person], (person, lists)
            marked = sorted(titles(phone.at_home("GET", "views/favourites")["items"]))
            assert marked == self.favourites[person], (person, marked)
            (file,) = self.media.rglob("*Dawn*")
            assert phone.play("dawn") == file.read_bytes()
        tracks = self.phones["Ben"].at_home("GET", "views/tracks")["items"]
        assert {track["album"] for track in tracks} == {
            self.favourites["Ann"][-1]}, "Ben sees more than his folder"

    def check(self):
        with step("  Both phones play and have their own lists, and nothing revoked works"):
            eventually(self.assert_whole)
            assert all(is_refused() for is_refused in self.revoked)

    @step("Ann and Ben sign in, and make playlists and favourites")
    def move_in(self):
        self.pc.hearth("person", "add", "Ben", "--folder", "The Test Tones")
        self.sign_in()
        for person, phone in self.phones.items():
            for name, songs in self.playlists[person].items():
                self.add_playlist(person, name, songs)
            for title in self.favourites[person]:
                phone.at_home("PUT", f"items/{self.ids(phone)[title]}/favourite")

    @step("After the day's backup a phone is stolen, and revoked with all that it made")
    def lose_a_phone(self):
        stolen = self.servers.phone(self.pc, "--owner")
        link = stolen.at_home("POST", "links", {"item": self.ids(stolen)["Dawn"]})["mediaUrl"]
        app = stolen.at_home("POST", "app-passwords", {"name": "Thief", "owner": True})
        ping = f"/rest/ping?u={app['user']}&p={app['password']}&v=1.16.1&c=x&f=json"
        self.revoked = [
            stolen.is_refused,
            lambda: stolen.send("GET", link)[0] == 404,
            lambda: json.loads(
                stolen.send("GET", ping)[2])["subsonic-response"]["status"] == "failed"]
        assert not any(is_refused() for is_refused in self.revoked)
        login = json.loads(stolen.send("GET", "/api/v1/session")[2])["login"]["id"]
        self.pass_a_day()
        self.pc.hearth("login", "revoke", login, "--with-created")

    def pass_a_day(self):
        def has_another_backup():
            assert len(list(self.backups.rglob(daily))) == count + 1

        daily = "[0-9]*.hearth-backup"
        count = len(list(self.backups.rglob(daily)))
        self.pc.stop()
        self.pc.shift_clocks(wall=25 * 3600)
        self.start()
        eventually(has_another_backup)
        eventually(self.assert_whole)

    def fill_the_disk(self):
        ann, filler = self.phones["Ann"], self.pc.folder / DATA / "filler"

        def saving_answers(status):
            assert ann.send("PUT", f"/api/v1/{ann.home}/queue", {"items": []})[0] == status

        with step("The home's disk fills, and it refuses changes"):
            run("dd", "if=/dev/zero", f"of={filler}", "bs=1M", code=1)
            eventually(lambda: saving_answers(507))
        self.check()
        with step("It restarts on the full disk"):
            self.pc.stop()
            self.pc.start("home", *self.servers.acme_flags)
        self.check()
        with step("There is room again, and it takes changes by itself"):
            filler.unlink()
            eventually(lambda: saving_answers(200))

    def settled_data(self):
        """The folder of the stopped home, after a restart has put all changes into tables."""
        self.pc.stop()
        self.start()
        self.pc.stop()
        return self.pc.folder / DATA / "home"

    @step("Personal data is damaged, and the command in the error restores it and names the loss")
    def damage_personal_data(self):
        self.add_playlist("Ann", "Made after the backup", [NOON])
        flip_text(self.settled_data(), b"Made after the backup")
        ended = subprocess.run(self.pc.command("home", *self.servers.acme_flags), text=True,
                               capture_output=True, timeout=60, check=False)
        told = re.search(r"run `hearth (backup restore[^`]*)`.* after (\S+) .*lost", ended.stderr)
        assert ended.returncode != 0, ended.stderr
        assert told[2] == self.pc.json("backup", "ls")["backups"][0]["madeAt"], ended.stderr
        said = self.pc.hearth(*shlex.split(told[1]))
        self.start()
        if "ended" in said:
            self.revoked += [phone.is_refused for phone in self.phones.values()]
            self.sign_in()

    @step("The catalogue is damaged, and the home rebuilds it by itself")
    def damage_catalogue(self):
        flip_text(self.settled_data(), b"Copy ", amid_rows)
        self.start()
        assert "log.repaired" in self.pc.log.read_text()

    @step("The library is reorganised: retagged, refiled, one song better and one away")
    def reorganise(self):
        album = self.media / "The Test Tones/First Light"
        for file in sorted(album.glob("*.mp3")):
            retag(file, album.with_name("2001 Morning") / file.name, album="Morning")
        album.with_name("2001 Morning").rename(album := album.with_name("Morning"))
        self.scan()
        ffmpeg(album / "Dawn.flac", "-i", album / "01 - Dawn.mp3")
        (album / "01 - Dawn.mp3").unlink()
        shutil.move(album / "03 - Noon.mp3", self.servers.work)
        (self.media / "Bands").mkdir()
        album.parent.rename(self.media / "Bands/Tones")
        self.scan()
        self.playlists = {"Ann": {"Sunday": [song.replace(NOON, NOON + "?") for song in SUNDAY]},
                          "Ben": {"Stories": [NOON + "?", "Dawn"]}}
        self.favourites = {"Ann": ["Dawn", "Morning"], "Ben": [NOON + "?"]}

    @step("The home moves to a new PC with other paths, where the missing song turns up")
    def move(self):
        self.pc.stop()
        backup = self.backups / "move.hearth-backup"
        self.pc.hearth("backup", "create", backup)
        old, self.media = self.media, shutil.copytree(self.media, self.servers.work / "Musik")
        shutil.rmtree(old)
        shutil.move(self.servers.work / "03 - Noon.mp3", self.media / "Bands/Tones")
        self.pc = self.servers.machine("new-pc", "home")
        self.pc.hearth("backup", "restore", backup, "--keep-access", "--media", self.media)
        self.start()
        self.playlists = {"Ann": {"Sunday": SUNDAY}, "Ben": {"Stories": [NOON, "Dawn"]}}
        self.favourites["Ben"] = [NOON]


def main(work):
    with Servers(work) as servers:
        servers.start()
        household = Years(servers)
        shutil.copytree(MEDIA / "Music", household.media)
        for number in range(60):  # So that the catalogue has blocks of its own in the log.
            shutil.copy(min(household.media.glob("*.mp3")), household.media / f"Copy {number}.mp3")
        household.backups.mkdir()
        run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=64m", "tmpfs",
            household.pc.folder / DATA)
        servers.join_home(household.pc, "ann", "--media", household.media,
                          "--backup-folder", household.backups)
        household.scan()
        household.move_in()
        household.lose_a_phone()
        household.check()
        servers.live(lambda event: event == "lose_all" or household.check())
        for event in (household.fill_the_disk, household.damage_catalogue,
                      household.damage_personal_data, household.reorganise, household.move):
            event()
            household.check()


if __name__ == "__main__":
    network.run_isolated(main)
