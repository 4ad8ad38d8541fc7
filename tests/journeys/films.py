"""Ann watches a series in a browser and on Kodi, and looks at photos. See README.md beside it."""

import contextlib
import functools
import os
import sys
import time
import types
import urllib.error
from pathlib import Path

import films_kodi
import network
from browsers import chromium, firefox
from cluster import settle
from film_checks import awkward, skips
from films_app import STRICT_TAPS, VIDEO, App, has_colour
from films_library import (BLUE, DISC_FILM, EPISODE_S, EPISODES, FILM, FORCED_LINE, HDR_FILM,
                           HEAVY_FILM, PHOTOS, PLOT, RED, SERIES, TONES_HZ, colour_at, line_at,
                           make_library)
from home_api import HomeApi, download
from machine import AS_USER, Machine, run, step
from sound_card import sound_card
from two_lans import on_host
from webkit import webkit

STEPS = Path(__file__).with_name("films_steps.mjs")
PARTS = ("chromium", "webkit", "awkward", "skips")
LEFT_AT_S = 250
TITLES = "main .card .title"
TO_CONTINUE = "main//section[.//h2='Continue playing']"


@contextlib.contextmanager
def in_chromium(host, folder, sound_server):
    with chromium(host, folder, STEPS, None, sound_server) as do:
        yield types.SimpleNamespace(**{name: functools.partial(do, name)
                                       for name in ("open", "click", "press", "evaluate")})


@contextlib.contextmanager
def slow_line():
    """With the loopback's own packets of 64 kB, one connection would fill the queue alone."""
    network.ip("home", "link set lo mtu 1500 gso_max_size 1500")
    run(*network.enter("home"), *"tc qdisc add dev lo root tbf rate 3mbit burst 128k latency 100ms"
        .split())
    yield
    run(*network.enter("home"), *"tc qdisc del dev lo root".split())


class Journey:
    def __init__(self, home, api, browser, card):
        self.home, self.api, self.app = home, api, App(browser, card)
        self.pilot = api.find(EPISODES[0])
        browser.open(api.link)
        self.app.holds("!!document.querySelector('.shelf')")
        browser.evaluate(STRICT_TAPS)

    def position_s(self):
        return self.api.call(f"items/{self.pilot['id']}").get("positionMs", 0) / 1000

    def open_film(self, title):
        self.app.go("films")
        self.app.tap(title)
        self.app.shows("h1", [title])

    @step("Films has no episode, extra or clip, and a film has a page with an upright poster")
    def browse(self):
        app = self.app
        app.go("films")
        app.shows(TITLES, sorted([FILM, DISC_FILM, HDR_FILM, HEAVY_FILM]))
        self.open_film(FILM)
        assert app.texts(".plot")[0].startswith("Two surveyors")
        assert app.texts(".feature-words p")[0].startswith("2021")
        app.holds("(poster => poster?.naturalWidth * 3 === poster?.naturalHeight * 2 && "
                  "poster.naturalWidth > 0 && Math.abs(poster.width * 1.5 - poster.height) < 2)"
                  "(document.querySelector('.feature > .cover img'))")
        app.holds(f"document.querySelectorAll('{TITLES}').length === 2 && !{VIDEO}")

    @step("She finds the series, and one tap plays its default sound with a copied picture")
    def begin_series(self):
        app = self.app
        app.go("search?q=harbour")
        app.tap(SERIES)
        app.shows(".plot", [PLOT])
        app.shows(".episode .title", EPISODES[:2])
        app.tap("Play S1 E1")
        app.plays_from(0, pitch=TONES_HZ["eng"], lines=[])
        picture, sound = app.plan()
        assert picture.startswith("Copied. ") and len(sound) > len("Converted. "), (picture, sound)
        app.browser.press(" ")
        app.output(paused=True)
        app.browser.press(" ")

    @step("In her language forced lines appear, and subtitles stay in step after a seek")
    def choose_language(self):
        app, menu = self.app, "Sound and subtitles"
        app.choose(menu, "Sound", "German")
        app.output(pitch=TONES_HZ["ger"], lines=[FORCED_LINE], paused=False)
        app.choose(menu, "Subtitles", "German")
        app.seek(LEFT_AT_S)
        found = app.plays_from(LEFT_AT_S, lines=[line_at("ger", LEFT_AT_S)])
        assert has_colour(found["left"], colour_at(LEFT_AT_S)), found
        assert app.plan()[0].startswith("Copied. ")
        app.choose(menu, "Subtitles", "Off")
        app.output(pitch=TONES_HZ["ger"], lines=[FORCED_LINE])
        app.browser.press(" ")
        left_at = app.output(paused=True)["time"]
        app.tap("Back")
        app.shows(".feature .primary", ["Resume S1 E1"])
        assert abs(self.position_s() - left_at) < 1.5, (self.position_s(), left_at)

    @step("The browser continues where Kodi stopped, and also after a pause of 13 hours")
    def continue_in_browser(self, seconds):
        app = self.app
        app.go("")
        app.tap(SERIES, TO_CONTINUE)
        app.plays_from(seconds, pitch=TONES_HZ["ger"], lines=[FORCED_LINE])
        app.browser.press(" ")
        app.output(paused=True)
        self.home.shift_clocks(wall=13 * 3600)
        try:
            download(self.pilot["mediaUrl"])
            raise AssertionError("the film's address has not expired")
        except urllib.error.HTTPError as refusal:
            assert refusal.code == 403, refusal
        app.browser.press(" ")
        app.seek(100)
        app.output(lambda found: 101 < found["time"] < 130 and has_colour(found["left"], RED),
                   pitch=TONES_HZ["ger"], lines=[FORCED_LINE])

    @step("The next episode is offered and plays in her language, and the first is watched")
    def watch_next(self):
        app = self.app
        app.seek(EPISODE_S - 3)
        app.holds(f"{VIDEO}.ended")
        app.shows(".up-next .title", [EPISODES[1]])
        app.tap("Next episode")
        app.shows("h1", [EPISODES[1]])
        app.plays_from(0, pitch=TONES_HZ["ger"], lines=[FORCED_LINE])
        app.tap("Back")
        app.shows(".continue .title", [SERIES])
        # A few seconds are not worth continuing.
        app.holds("!document.querySelector('.continue progress')")
        app.go("series")
        app.shows("main .mark", ["2 unwatched"])
        app.tap(SERIES)
        app.shows(".feature .primary", ["Play S1 E2"])
        app.shows(".episode:first-child .mark", ["Watched"])

    @step("A film keeps its full subtitles, and can be taken off “Continue playing”")
    def watch_film(self):
        app = self.app
        self.open_film(FILM)
        app.tap("Play")
        app.plays_from(0)
        assert app.plan()[0].startswith("Original. ")
        app.choose("Sound and subtitles", "Subtitles", "English")
        app.seek(130)
        app.plays_from(130, lines=[line_at("eng", 130)])
        app.tap("Back")
        app.holds("document.querySelector('.feature .primary')?.text.startsWith('Resume at 2:')")
        app.go("")
        app.tap(FILM, TO_CONTINUE)
        app.output(lines=[line_at("eng", 130)], paused=False)
        app.tap("Back")
        app.tap(f"More for {FILM}")
        app.tap("Remove from “Continue playing”", "dialog")
        app.shows(".continue .title", [SERIES])

    @step("Picture subtitles appear when they are chosen")
    def watch_disc(self):
        self.open_film(DISC_FILM)
        self.app.tap("Play")
        assert has_colour(self.app.plays_from(0)["low"], BLUE)
        self.app.choose("Sound and subtitles", "Subtitles", "French")
        self.app.output(lambda found: min(found["low"]) > 190 and has_colour(found["left"], BLUE))

    @step("An HDR film has its colours")
    def watch_hdr(self):
        self.open_film(HDR_FILM)
        self.app.tap("Play")
        found = self.app.plays_from(0)
        red, *others = found["right"]
        assert min(found["left"]) > 190 and red > 170 and max(others) < 70, found

    @step("On a slow line the quality is lowered")
    def watch_on_slow_line(self):
        self.open_film(HEAVY_FILM)
        with slow_line():
            self.app.tap("Play")
            self.app.output(lambda found: found["time"] > 0, paused=False)
            began = time.monotonic()
            self.app.output(lambda found: found["time"] > 12)
            # The original would take 32 seconds for these 12.
            assert time.monotonic() - began < 24
        assert self.app.plan()[0].startswith("Converted. ")

    @step("The timeline has a Live Photo once and no film, zooms, and returns to the last photo")
    def look_at_photos(self):
        app = self.app
        app.go("photos")
        app.shows("main h2", ["August 2023", "July 2023"])
        app.holds(f"document.querySelector('main li')?.ariaSetSize === '{PHOTOS + 3}'")
        app.tap("Panorama")
        app.tap("Zoom in", "dialog")
        app.holds("(full => full?.naturalWidth === 3000 && !full.hidden && full"
                  ".getBoundingClientRect().width >= 2999)(document.querySelector('img.full'))")
        app.tap("Next photo", "dialog")
        app.tap("Live", "dialog")
        app.output(lambda found: has_colour(found["left"], BLUE), paused=False)
        app.holds(f"!{VIDEO}")
        app.tap("Next photo", "dialog")
        app.output(lambda found: has_colour(found["left"], RED), paused=False)
        app.browser.press("End")
        app.shows(".viewer .title", ["IMG_1000"])
        app.tap("Close", "dialog")
        app.holds("(tile => tile.ariaLabel === 'IMG_1000' && "
                  "tile.getBoundingClientRect().bottom < innerHeight)(document.activeElement)")

    @step("A film whose clock stands still is loaded anew, and goes on at its place")
    def outlast_a_standing_clock(self):
        app = self.app
        app.go("series")
        app.tap(SERIES)
        app.tap("Play S1 E2")
        app.plays_from(0)
        stood_at = app.browser.evaluate(f"({VIDEO}.playbackRate = 0, {VIDEO}.currentTime)")
        app.output(lambda found: stood_at + 2 < found["time"] < stood_at + 10, paused=False)
        assert app.plan()[0].startswith("Copied. ")
        app.tap("Back")

    @step("The branch for Safari plays the home's HLS without hls.js")
    def watch_native_hls(self):
        app = self.app
        app.browser.evaluate("void (HTMLVideoElement.prototype.webkitSetPresentationMode = 0)")
        app.go("series")
        app.tap(SERIES)
        app.tap("Play S1 E2")
        app.plays_from(0, pitch=TONES_HZ["ger"])
        assert ".m3u8" in app.browser.evaluate(f"{VIDEO}.currentSrc")
        app.seek(LEFT_AT_S)
        app.output(lambda found: has_colour(found["left"], colour_at(LEFT_AT_S)),
                   lines=[FORCED_LINE])


@contextlib.contextmanager
def new_home(folder, media, title=EPISODES[0]):
    programs = Path(os.environ["HEARTH_PROGRAM"]).parent
    home = Machine(folder, enter=[*network.enter("home"), *AS_USER], path=f"{programs}:/usr/bin")
    home.offsets_ms[0] = 1  # Only a process that starts with a shift can be shifted later.

    with contextlib.closing(home), on_host("home"):
        api = HomeApi(home.start("home", "--standalone", "--media", media, *films_kodi.HOME_FLAGS,
                                 until=r"Open (http://\S+)\n")[1])
        api.request("setup/finish", "POST")
        settle(lambda: api.call("scan"), gauge=home.work_pending)
        api.find(title)
        yield home, api


def travel(work, media, name):
    print(f"In {name}:")
    is_webkit = name == "webkit"
    with (new_home(work / f"home-{name}", media) as (home, api), sound_card(work / name) as card,
          (webkit if is_webkit else in_chromium)("home", work / name, card.server) as browser):
        journey = Journey(home, api, browser, card)
        journey.browse()
        journey.begin_series()
        journey.choose_language()
        with (step(f"Kodi continues at the same place as {'renderer' if is_webkit else 'browser'}"),
              films_kodi.kodi("router", work / f"kodi-{name}") as kodi):
            place = (api, journey.pilot, journey.position_s())
            stopped_at = (kodi.continue_as_renderer(home, *place) if is_webkit
                          else kodi.continue_as_browser(*place))
        journey.continue_in_browser(stopped_at)
        journey.watch_next()
        journey.watch_film()
        journey.watch_disc()
        journey.watch_hdr()
        journey.watch_on_slow_line()
        journey.look_at_photos()
        if is_webkit:
            journey.outlast_a_standing_clock()
            journey.watch_native_hls()


def play_awkward_films(work):
    print("Awkward films in Chromium:")
    films = awkward.most_awkward()
    for film in films:
        film.write(work / "Awkward")
    with (new_home(work / "home-awkward", work / "Awkward", films[-1].name) as (_, api),
          sound_card(work / "awkward") as card,
          in_chromium("home", work / "awkward", card.server) as browser):
        awkward.play_all(api, browser, films)


def skip_in_open_gops(work):
    for film in skips.FILMS:
        film.write(work / "Gops")
    with new_home(work / "home-skips", work / "Gops", skips.FILMS[-1].name) as (_, api):
        print("Open GOPs in Chromium:")
        with (sound_card(work / "skips") as card,
              in_chromium("home", work / "skips", card.server) as browser):
            skips.in_app(api, browser)
            skips.on_tv(api, browser)
        print("Open GOPs in Firefox:")
        (work / "firefox").mkdir()
        with firefox("home", work / "firefox", None) as browser:
            skips.in_app(api, types.SimpleNamespace(
                open=browser.open, evaluate=lambda script: browser.evaluate(f"return {script}"),
                click=lambda xpath: browser.call("ElementClick", id=browser.find(xpath))))


def main(work):
    began, parts = time.monotonic(), sys.argv[3:] or PARTS
    if not set(parts) <= set(PARTS):
        sys.exit(f"usage: films.py [{' | '.join(PARTS)}]")
    network.create()
    if browsers := [name for name in parts if name in ("chromium", "webkit")]:
        media = make_library(work)
        for name in browsers:
            travel(work, media, name)
    if "awkward" in parts:
        play_awkward_films(work)
    if "skips" in parts:
        skip_in_open_gops(work)
    print(f"The journey took {time.monotonic() - began:.0f} s.")


if __name__ == "__main__":
    network.run_isolated(main)
