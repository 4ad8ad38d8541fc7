"""A standalone home in a LAN of its own, with phones, Subsonic apps and songs that tests make."""

import json
import subprocess
import urllib.parse

from ffmpeg_tools import make
from harness import LINK, Home
from outputs.friends_lan import ORIGIN, LanTest, lan_phone
from people import holder_flags


def ffmpeg(path, *arguments, **tags):
    path.parent.mkdir(parents=True, exist_ok=True)
    tagging = [word for name, value in tags.items() for word in ("-metadata", f"{name}={value}")]
    words = [*map(str, arguments), *tagging]
    options = " ".join(words[4:])
    # `make` keeps its results, but splits its options at spaces.
    if words[:3] == ["-f", "lavfi", "-i"] and options.split() == words[4:]:
        return make(path, [words[3]], f"-y {options}")
    subprocess.run(["ffmpeg", "-v", "error", "-y", *words, path], check=True)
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
    machine_type = Home

    def setUp(self):
        self.pc = self.machine("pc")
        self.media = self.pc.folder / "media"
        self.media.mkdir()

    def start(self):
        self.pc.up("--standalone", "--lan", "auto", "--media", self.media).said("node.ready")
        self.pc.rescan()

    def running_home(self):
        """Returns the home with its page open, also if a case has started it with other flags."""
        link = self.pc.said(LINK)[1]
        return self.pc if link == self.pc.link else self.pc.open_page(link)

    def at_home(self, method, path, status=200):
        """Calls the API below the home's own path, which is far cheaper than a command."""
        return self.running_home().call(method, path, status=status)

    def rescan(self):
        self.running_home().rescan(tiles=False)

    def ask(self, *words):
        return self.pc.ask(*words)

    def view(self, name):
        page = self.at_home("GET", f"views/{name}?limit=500")
        assert not page.get("next"), f"{name} has more than one page"
        return page["items"]

    def ids(self, view="tracks"):
        return {item["title"]: item["id"] for item in self.view(view)}

    def entries(self, playlist):
        return self.ask("playlist", "ls", playlist)["items"]

    def phone(self, *flags):
        phone = lan_phone()
        phone.sign_in(self.ask("login", "invite", *holder_flags(self.ask, flags))["url"])
        return phone

    def app(self, *flags):
        """Returns a function that calls a Subsonic method with a new app password."""
        made = self.ask("app-password", "create", *holder_flags(self.ask, flags or ["App"]))

        def call(method, **parameters):
            query = urllib.parse.urlencode({"u": made["user"], "p": made["password"], "c": "test",
                                            "v": "1.16.1", "f": "json", **parameters}, doseq=True)
            answer = lan_phone().send("GET", f"{ORIGIN}/rest/{method}?{query}")[2]
            return json.loads(answer)["subsonic-response"]
        return call
