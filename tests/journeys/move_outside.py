"""The end of the move: posters from TMDB's stand-in, and plays for ListenBrainz's."""

import os
import urllib.request

from access.family_site import ffmpeg
from cluster import wait_for
from harness import run_steps
from library.outside.outside_services import ANN, API_KEY, BEN, OutsideServices, colour_of
from machine import step

VIDEOS = ("Films/Red Desert (2021).mkv", "Films/Twins (1999).mkv",
          "TV/Harbour Lights/Season 1/s01e01.mkv")


def posters(household):
    def colours(view):
        found = {}
        for item in household.ask("library", "ls", "--view", view)["items"]:
            if "posterUrl" in item:
                with urllib.request.urlopen(item["posterUrl"]) as answer:
                    found[item["title"], item["year"]] = colour_of(answer.read())
        return found

    assert colours("films") == colours("series") == {}
    os.environ["HEARTH_LONG"] = "1"  # The correction of a series is among the long steps.
    run_steps("outside", login=household.pc.said(r"Open (http://\S+)")[1], key=API_KEY, token=ANN)
    assert colours("films") == {("Red Desert", 1964): "blue"}, colours("films")
    assert colours("series") == {("Harbour Nights", 2018): "blue"}, colours("series")


def scrobbles(household, services):
    (household.work / "token").write_text(BEN)
    household.pc.run("scrobble", "on", "--person", "Ben", "--user-token-file",
                     household.work / "token")
    household.pc.run("personal", "import", household.work / "Library.xml", "--person", "Ben")
    services.faults["api.listenbrainz.org"] = lambda _: (503, b"")
    songs = household.as_ben("search3", query="", songCount=3)["searchResult3"]["song"]
    plays = [(song["title"], 1_700_000_000 + 200 * at) for at, song in enumerate(songs)]
    for song, (_, second) in zip(songs, plays, strict=True):
        household.as_ben("scrobble", id=song["id"], time=second * 1000)
    household.start()
    assert household.ask("scrobble", "status", "--person", "Ben")["waiting"] == 3
    services.faults.clear()
    wait_for("the plays", lambda: len(services.listens) >= 3, pause=0.3)
    assert services.heard("ben") == plays and len(services.listens) == 3, services.listens


def own_server(household, services):
    household.pc.run("scrobble", "server", "scrobble.hearth.test/apis/maloja")
    household.pc.run("scrobble", "on", "--person", "Ben", "--user-token-file",
                     household.work / "token")
    services.reset()
    songs = household.as_ben("search3", query="", songCount=9)["searchResult3"]["song"]
    for song in [each for each in songs if each["title"] != "Tide"][:2]:
        household.as_ben("scrobble", id=song["id"], time=1_700_000_000_000)
    wait_for("the plays", lambda: len(services.listens) >= 2, pause=0.3)
    assert [second % 10 for _, second in services.heard("ann")] == [0, 1], services.listens


def use_outside_services(household):
    for at, name in enumerate(VIDEOS):
        ffmpeg(household.media / name, "-f", "lavfi", "-i", f"color=gray:s=64x36:r=2:d={2 + at}")
    with OutsideServices(household.work / "services") as services:
        household.pc.environment |= services.environment
        household.start()
        assert services.tunnels == []
        with step("bare films get their posters, and a wrong match is corrected in the app"):
            posters(household)
        with step("plays that were made while the scrobble server was down arrive later"):
            scrobbles(household, services)
        with step("Maloja gets two plays of one second"):
            own_server(household, services)
