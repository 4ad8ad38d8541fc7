"""The steps of the films journey in which real Kodi browses the home, and is its renderer."""

import contextlib

import kodi_player
import network
from films_library import EPISODES, FILM, SERIES, colour_at
from machine import eventually

HOME_FLAGS = ["--dlna", "lan"]
STOP_AT_S = 430
# What a player may run on while the journey looks, or go back to reach a key frame.
SLACK_S = 30


class Steps:
    """Each `continue_` step returns the seconds that the home holds after Kodi has stopped."""

    def __init__(self, player):
        self.player = player

    def listing(self, *labels):
        """The address of the folder at the end of these labels, and its entries by label."""
        address = "upnp://"
        for label in ("Hearth", *labels, None):
            answer = self.player.call("Files.GetDirectory", directory=address, media="video",
                                      properties=["title", "playcount", "resume", "plot"])
            entries = {each["label"]: each for each in answer.get("files") or []}
            if label:
                matches = [each["file"] for name, each in entries.items() if label in name]
                assert matches, f"no {label} among {list(entries)}"
                address = matches[0]
        return address, entries

    def is_at(self, seconds):
        shown = self.player.playback()
        assert abs(shown["seconds"] - seconds) <= SLACK_S, shown
        colour = self.player.colour()
        assert colour[colour_at(shown["seconds"])] > 200 > sum(colour) - max(colour), colour
        return shown

    @staticmethod
    def saved_position(api, episode):
        def position():
            seconds = api.call(f"items/{episode['id']}").get("positionMs", 0) / 1000
            assert abs(seconds - STOP_AT_S) <= SLACK_S, seconds
            return seconds

        return eventually(position)

    def open_from(self, folder, title):
        """Opens a folder on the screen, and presses OK on an entry."""
        def has_focus():
            if title not in self.player.label("ListItem.Label"):
                self.player.call("Input.Down")
                shown = [self.player.label(name) for name in
                         ("System.CurrentWindow", "Container.FolderPath", "ListItem.Label")]
                raise AssertionError(f"{title} does not get the focus in {folder}: {shown}")

        self.player.call("GUI.ActivateWindow", window="videos", parameters=[folder])
        eventually(has_focus)
        self.player.call("Input.Select")

    def continue_as_browser(self, api, episode, seconds):
        def offers_to_resume():
            assert "Resume from" in self.player.label("System.CurrentControl")

        def names_the_subtitles():
            tracks = self.player.playback()["subtitles"]
            assert sorted((each["language"], each["isforced"]) for each in tracks) == [
                ("eng", False), ("eng", True)], tracks

        films, _ = eventually(lambda: self.listing("Films"))
        self.open_from(films, FILM)
        eventually(names_the_subtitles)
        self.player.stop()
        season, entries = self.listing("Series", SERIES, "Season 1")
        assert [each["title"] for each in entries.values()] == EPISODES[:2], entries
        self.open_from(season, episode["title"])
        eventually(offers_to_resume)
        self.player.call("Input.Select")
        eventually(lambda: self.is_at(seconds))
        self.player.seek(STOP_AT_S)
        eventually(lambda: self.is_at(STOP_AT_S))
        self.player.stop()
        return self.saved_position(api, episode)

    def continue_as_renderer(self, machine, api, episode, seconds):
        started = machine.json("play", episode["id"], "--resume", "--on", kodi_player.NAME)

        def is_at(wanted):
            """The clock of a remuxed film starts at zero."""
            reached = machine.json("renderer", "status")["positionMs"] / 1000
            colour = self.player.colour()
            assert abs(reached - wanted) <= SLACK_S, reached
            assert colour[colour_at(reached)] > 200 > sum(colour) - max(colour), colour

        assert started["state"] == "playing", started
        eventually(lambda: is_at(seconds))
        if language := api.call("languages").get("sound"):
            heard = self.player.playback()["currentaudiostream"]["language"]
            assert heard[:2] == {"de": "ge"}.get(language, language), heard
        machine.hearth("renderer", "seek", str(STOP_AT_S))
        eventually(lambda: is_at(STOP_AT_S))
        machine.hearth("renderer", "stop")
        return self.saved_position(api, episode)


@contextlib.contextmanager
def kodi(host, folder):
    """Runs Kodi on the router of `network`, which shares the home's LAN."""
    with kodi_player.running(network.enter(host), network.ROUTER_LAN, folder) as player:
        yield Steps(player)
