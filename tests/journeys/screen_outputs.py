"""The parts of the screen journey in which the phone's player drives a screen, and then Kodi."""

import contextlib
import os
from pathlib import Path

import kodi_player
import network
from browsers import chromium
from cluster import settle
from home_api import HomeApi
from machine import eventually, step
from phone import BLUE, RED, assert_colour
from two_lans import FRIENDS_LAN, TwoLans, create_network, on_host
from web.outputs_library import ALBUMS, EPISODE_S, SERIES, make_library

STEPS = Path(__file__).with_name("screen_steps.mjs")
FIRST, SECOND = ALBUMS
# How far a player may run on while the journey looks. `./dev bench edge` measures the place.
SLACK_S = 20


class Screen:
    name = "Den"

    def __init__(self, browser):
        self.browser = browser

    def playing(self):
        """The title and the second, if it plays."""
        state = self.browser("tvState")
        return (state["title"], state["seconds"]) if state["isSounding"] else None

    def colour(self):
        return self.browser("tvState")["colour"]

    def press_pause(self):
        self.browser("press", "Enter")


class KodiRenderer:
    name = f"{kodi_player.NAME} (tv)"  # Kodi adds the name of its host.

    def __init__(self, kodi):
        self.kodi, self.colour = kodi, kodi.colour

    def playing(self):
        if not self.kodi.holds("Player.Playing"):
            return None
        return self.kodi.label("Player.Title"), self.kodi.playback()["seconds"]

    def press_pause(self):
        self.kodi.call("Player.PlayPause", playerid=self.kodi.player_id())


class Story:
    """`phone` runs the steps of a browser that is signed in, and `tv` is a Screen or Kodi."""

    def __init__(self, phone, tv, work):
        self.phone, self.tv = phone, tv
        self.pictures = Path(os.environ.get("HEARTH_SCREENSHOTS", work))

    def tv_plays(self, title, least_s):
        def second():
            now = self.tv.playing()
            assert now, f"{self.tv.name} plays nothing"
            assert title in now[0], now
            assert least_s <= now[1] <= least_s + SLACK_S, now
            return now[1]

        return eventually(second)

    def picture(self, name):
        self.phone("picture", str(self.pictures / f"phone-{self.tv.name}-{name}.png"))

    @step("An album starts on the phone, and moves to the TV")
    def move(self):
        self.phone("find", FIRST)
        self.phone("tap", "Play")
        self.phone("hears", 0)
        self.phone("seek", 60)
        self.phone("hears", 60)
        self.phone("moveTo", self.tv.name)
        self.tv_plays(ALBUMS[FIRST][0], 60)
        self.phone("sees", f"Playing on {self.tv.name}")
        assert self.phone("isSilent")
        self.picture("bar")
        for said in ("Paused", "Playing"):
            self.tv.press_pause()
            self.phone("sees", f"{said} on {self.tv.name}")

    @step("The phone adds another album and closes, and the TV goes on into it")
    def add_and_close(self):
        self.phone("find", SECOND)
        self.phone("menu", SECOND, "Add to queue")
        self.phone("sees", "2 tracks added")
        self.phone("jumpTo", ALBUMS[FIRST][-1])
        self.tv_plays(ALBUMS[FIRST][-1], 0)
        self.phone("seek", 228)
        self.tv_plays(ALBUMS[FIRST][-1], 228)
        url = self.phone("leave")
        self.tv_plays(ALBUMS[SECOND][0], 4)
        return url

    @step("The phone reopens, shows what is playing, and takes the music back")
    def take_back(self, url):
        self.phone("open", url)
        self.phone("sees", f"Playing on {self.tv.name}")
        assert self.phone("queueOf", 5) == [*ALBUMS[FIRST], *ALBUMS[SECOND]]
        title, seconds = self.tv.playing()
        self.phone("moveTo", "This device")
        heard = self.phone("hears", 0)
        assert heard["title"] in title, (heard, title)
        assert seconds - 1 <= heard["seconds"] <= seconds + SLACK_S, (heard, seconds)

        def is_silent():
            assert not self.tv.playing()

        eventually(is_silent)

    @step("“Play S1 E3” plays that episode on the TV, and then the next")
    def watch_series(self):
        self.phone("moveTo", self.tv.name)
        self.tv_plays(ALBUMS[SECOND][0], self.phone("lastSecond") - 1)
        self.phone("find", SERIES)
        for number in (1, 2):
            self.phone("menu", f"Episode {number}", "Mark as watched")
        self.phone("follow", "Play S1 E3")
        self.tv_plays("Episode 3", 1)
        eventually(lambda: assert_colour(self.tv.colour(), RED))
        self.picture("series")
        self.phone("seek", EPISODE_S - 8)
        self.tv_plays("Episode 4", 1)
        eventually(lambda: assert_colour(self.tv.colour(), BLUE))
        self.phone("seesLink", "S1 E4")

    def tell(self):
        self.move()
        self.take_back(self.add_and_close())
        self.watch_series()


def wait_for_scan(machine):
    def has_series():
        assert machine.json("library", "search", SERIES)["items"]

    eventually(has_series)
    # The home's admin port is in another network.
    settle(lambda: machine.json("homes")["homes"][0]["scan"], gauge=None, run=0)


def with_screen(work):
    """At a home without a server, whose LAN address the phone and the TV open."""
    network.create()
    with TwoLans(work) as site, contextlib.ExitStack() as browsers:
        link = site.home.start("home", "--standalone", "--media", make_library(work / "Media"),
                               "--lan", "lan", until=r"Open (http://\S+)\n")[1]
        with on_host("home"):
            HomeApi(link).request("setup/finish", "POST")
        wait_for_scan(site.home)
        phone, tv = (browsers.enter_context(chromium("router", work / name, STEPS, None, name))
                     for name in ("phone", "tv"))
        phone("signIn", site.home.json("login", "invite", "--lan")["url"])
        address = f"http://{network.HOME_LAN}:24378"
        tv("typeAddress", f"{address}/tv")
        phone("scan", f"{address}/#/screens/{tv('textOf', '#code')}", Screen.name)
        phone("tap", "Add the screen")
        phone("sees", f"{Screen.name} is added")
        Story(phone, Screen(tv), work).tell()


def with_kodi(work):
    """At a gateway in a friend's network, where Kodi is the renderer."""
    create_network()
    with TwoLans(work) as site, on_host("guest"):
        site.start_servers()
        site.start_household(make_library(work / "Media"))
        wait_for_scan(site.laptop)
        with (kodi_player.running(network.enter("tv"), FRIENDS_LAN["tv"], work / "kodi") as kodi,
              chromium("guest", work / "phone", STEPS, None) as phone):
            phone("open", site.laptop.json("open", "--no-browser")["url"])
            Story(phone, KodiRenderer(kodi), work).tell()
