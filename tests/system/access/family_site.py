"""A standalone home in a LAN of its own, with phones, Subsonic apps and songs that tests make."""

import json
import shutil
import subprocess
import urllib.parse

from cluster import wait_for
from home.lan_test import ORIGIN, Phone, PhonesTest
from outputs.friends_lan import LanTest
from servers.serve_test import Machine


def ffmpeg(path, *arguments, **tags):
    path.parent.mkdir(parents=True, exist_ok=True)
    tagging = [word for name, value in tags.items() for word in ("-metadata", f"{name}={value}")]
    subprocess.run(["ffmpeg", "-v", "error", "-y", *map(str, arguments), *tagging, path],
                   check=True)
    return path


def make_song(path, pitch, seconds=2, **tags):
    return ffmpeg(path, "-f", "lavfi", "-i", f"sine={pitch}:d={seconds}", **tags)


def retag(path, to=None, **tags):
    """Writes a new file with the same audio, as taggers do that do not edit in place."""
    made = ffmpeg(path.parents[2] / f"retagged{path.suffix}", "-i", path, "-c", "copy", **tags)
    path.unlink()
    (to or path).parent.mkdir(parents=True, exist_ok=True)
    return made.rename(to or path)


def titles(items):
    return [item["title"] + "?" * item.get("missing", False) for item in items]


class FamilySite(LanTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        PhonesTest.devices = cls.devices

    def setUp(self):
        self.pc = self.machine("pc")
        self.media = self.pc.folder / "media"
        self.media.mkdir()

    def machine(self, name):
        machine = Machine(self.work / f"{self._testMethodName[-20:]}-{name}")
        self.addCleanup(shutil.rmtree, machine.folder)
        self.addCleanup(machine.stop)
        return machine

    def start(self):
        self.pc.stop()
        self.pc.start("home", "--standalone", "--lan", "auto", "--media", self.media,
                      until="node.ready")
        self.rescan()

    def rescan(self):
        self.pc.run("library", "rescan")
        wait_for("the scan", lambda: self.ask("library", "status")["state"] == "idle", 30)

    def ask(self, *words):
        return json.loads(self.pc.run(*words, "--json"))

    def view(self, name):
        return self.ask("library", "ls", "--view", name)["items"]

    def ids(self, view="tracks"):
        return {item["title"]: item["id"] for item in self.view(view)}

    def entries(self, playlist):
        return self.ask("playlist", "ls", playlist)["items"]

    def phone(self, *flags):
        phone = Phone()
        phone.sign_in(self.ask("login", "invite", *flags)["url"])
        return phone

    def app(self, *flags):
        """Returns a function that calls a Subsonic method with a new app password."""
        made = self.ask("app-password", "create", *(flags or ["App"]))

        def call(method, **parameters):
            query = urllib.parse.urlencode({"u": made["user"], "p": made["password"], "c": "test",
                                            "v": "1.16.1", "f": "json", **parameters}, doseq=True)
            answer = Phone().send("GET", f"{ORIGIN}/rest/{method}?{query}")[2]
            return json.loads(answer)["subsonic-response"]
        return call
