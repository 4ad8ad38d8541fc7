"""A screen and a renderer whose clocks only a test moves."""

from cluster import wait_for
from outputs.screen_site import Page
from outputs.tv_site import ScriptedRenderer


class Screen(Page):
    """A page whose clock stands still until the test or a seek sets it."""

    url, seeks, position_ms, state = None, 0, 0, None

    def report(self, **more):
        track = self.orders["track"] or {}
        if track.get("url") != self.url:
            self.url, self.state = track.get("url"), None
            self.position_ms = track.get("startMs") or 500
        if self.orders["seeks"] != self.seeks:
            self.seeks, self.position_ms = self.orders["seeks"], self.orders["seekMs"]
        state = {"state": self.state} if self.state else {}
        super().report(**{"positionMs": self.position_ms, **state, **more})

    def title(self, which="track"):
        return (self.orders.get(which) or {}).get("title")

    def wait_for_track(self, title, earlier_url):
        def has_come():
            track = self.orders.get("track") or {}
            return track.get("title") == title and track["url"] != earlier_url
        wait_for(title, has_come)

    def reach(self, seconds, state=None):
        self.position_ms, self.state = seconds * 1000, state
        self.report()

    def second(self):
        return self.position_ms // 1000

    def announced(self):
        return self.title("next")


class Renderer(ScriptedRenderer):
    next_title = None

    def obey(self, action, given):
        super().obey(action, given)
        if action == "SetAVTransportURI":
            self.clock = "0:00:01"
        elif action == "Seek":
            self.clock = given["Target"]
        elif action == "SetNextAVTransportURI":
            metadata = given["NextURIMetaData"]
            self.next_title = metadata and metadata.split("<dc:title>")[1].split("<")[0]

    def title(self):
        return self.item and self.item.title

    def reach(self, seconds, state=None):
        self.clock = f"{seconds // 3600}:{seconds // 60 % 60:02}:{seconds % 60:02}"
        self.state = {"paused": "PAUSED_PLAYBACK", "ended": "STOPPED"}.get(state, self.state)

    def second(self):
        hours, minutes, seconds = map(int, self.clock.split(":"))
        return 3600 * hours + 60 * minutes + seconds

    def announced(self):
        return self.next_title
