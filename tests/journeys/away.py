"""Ann's phone goes through a tunnel and on a flight, and comes home. See README.md beside it."""

import contextlib
import json
from pathlib import Path

import away_proxy
import away_wifi
import network
from away_wifi import limit
from browsers import chromium, firefox
from edge_site import EdgeSite, create_edge_network, pebble
from ffmpeg_tools import make
from home_api import HomeApi
from machine import eventually, run, step
from parts import run_parts
from phone import BLUE, RED, assert_colour
from sound_card import sound_card
from two_lans import FRIENDS_ROUTER, on_host
from webkit import webkit

STEPS = Path(__file__).with_name("away_steps.mjs")
# The player itself holds 120 s, so it has to take the end of a track from the phone's store.
TRACK_S, BOOK_S, EPISODE_S = 130, 90, 60
STREAMED, KEPT = ["Portal", "Darkness", "Daylight"], ["Takeoff", "Clouds"]


def make_library(work):
    media = work / "Media"
    for album, titles, seconds in (("Tunnel", STREAMED, TRACK_S), ("Flight", KEPT, 40)):
        for number, title in enumerate(titles, 1):
            make(media / f"Music/{album}/{number}.flac", [f"anoisesrc=r=44100:d={seconds}"],
                 f"-ac 2 -sample_fmt s32 -metadata title={title} -metadata album={album} "
                 f"-metadata artist=Ann -metadata track={number}")
    make(media / "Music/Flight/cover.jpg", ["testsrc"], "-frames 1")
    (media / "Music/Flight/1.lrc").write_text("[00:00.00]Up we go\n[00:20.00]And on\n")
    make(media / "Audiobooks/Voyage/Voyage.m4b", [f"sine=r=16000:d={BOOK_S}"],
         "-f ipod -metadata title=Departure -metadata album=Voyage -metadata artist=Ben")
    # No browser plays it as it is. It is red, and blue in its second half.
    episode = make(media / "TV/Harbour/Harbour S01E01 Landing.avi",
                   [f"color=red:s=160x120:r=10:d={EPISODE_S},"
                    "drawbox=c=blue:t=fill:enable='gt(t,30)'", f"sine=r=32000:d={EPISODE_S}"],
                   "-c:v mpeg4 -c:a ac3")
    episode.with_suffix(".en.srt").write_text("1\n00:00:39,000 --> 00:00:50,000\nLand ho\n")
    return media


@contextlib.contextmanager
def tunnel():
    """The phone's link stays up, and no packet and no error crosses it."""
    network.ip("friend", "link set dev guest nomaster")
    yield
    network.ip("friend", "link set dev guest master lan")


@contextlib.contextmanager
def flight_mode():
    network.ip("guest", "link set dev lan0 down")
    yield
    network.ip("guest", "link set dev lan0 up")
    network.ip("guest", f"route add default via {FRIENDS_ROUTER}")


@contextlib.contextmanager
def household(work):
    """Yields the site, the file of the CA's root, and the home's URL."""
    create_edge_network(work)
    with EdgeSite(work) as site, pebble(work / "ca") as (root, acme_flags):
        with step("The home behind NAT gets a certificate through the edge"):
            site.start_servers()
            site.start_edge()
            site.start_home(make_library(work), acme_flags)
            url = site.turn_https_on()
        yield site, root, url


def at_home(site, title):
    link = site.home.json("open", "--no-browser")["url"]
    with on_host("home"):
        return HomeApi(link).find(title)


def received_bytes():
    (link,) = json.loads(run("ip", "-n", "guest", "-json", "-stats", "link", "show", "lan0"))
    return link["stats64"]["rx"]["bytes"]


def copy_of(phone, item):
    return next((each for each in phone("stored")["copies"] if each["key"] == item["id"]), {})


@step("It keeps an album, a book and an episode, and a download that is cut resumes")
def keep_three(site, phone):
    def has_begun():
        assert 0 < copy_of(phone, first).get("share", 0) < 1

    first = at_home(site, KEPT[0])
    limit("friend", "guest", "2mbit")
    phone("keep", "Flight", "original")
    eventually(has_begun)
    with flight_mode():
        phone("kept", "Flight", "Waiting: 0 of 2 files")
        held, before = copy_of(phone, first)["size"], received_bytes()
        run(*network.enter("friend"), "tc", "qdisc", "del", "dev", "guest", "root")
    phone("kept", "Flight", "Kept")
    resent = received_bytes() - before - at_home(site, KEPT[1])["size"]
    assert resent < first["size"] - held / 2, (resent, held, first["size"])
    for title in ("Voyage", "Landing"):
        phone("keep", title, "low")
        phone("kept", title, "Kept")
    assert phone("hasAppCopy")


@step("An album that it has not kept plays on through a tunnel, without a gap")
def ride_through_tunnel(site, phone):
    def has_album():
        assert all(copy_of(phone, track).get("share") == 1 for track in tracks)

    tracks = [at_home(site, title) for title in STREAMED]
    phone("play", "Tunnel")
    eventually(has_album)
    with tunnel():
        phone("seek", TRACK_S - 20)
        phone("hearUntil", STREAMED[0], TRACK_S - 19)
        assert phone("hearUntil", STREAMED[1], 3) == 0
        phone("says", "still plays")
        phone("tap", "Next")
        phone("hearUntil", STREAMED[2], 2)
        phone("tap", "Pause")
        phone("quit")


@step("It restarts in flight mode, plays all three and marks a favourite")
def fly(phone, url):
    phone("visit", url)
    phone("says", "still plays")
    phone("play", "Flight")
    phone("tap", "Pause")
    assert phone("hasCover") and "Up we go" in phone("lyrics")
    phone("seek", 33)
    phone("tap", "Resume")
    phone("hearUntil", KEPT[0], 34)
    assert phone("hearUntil", KEPT[1], 1) == 0
    phone("tap", "Pause")
    phone("choose", KEPT[1], "Add to favourites")
    phone("play", "Voyage")
    phone("seek", 40)
    phone("hearUntil", "Departure", 41)
    phone("tap", "Pause")
    phone("open", "Landing")
    seen = phone("watch", 40)
    assert_colour(seen["before"]["colour"], RED)
    assert_colour(seen["after"]["colour"], BLUE)
    assert abs(seen["after"]["duration"] - EPISODE_S) < 0.5, seen
    assert seen["after"]["line"] == "Land ho", seen
    phone("visit", url)
    assert phone("play", "Voyage", "Continue") > 40
    phone("tap", "Pause")


@step("Back online, the home has each play once, the favourite and the places")
def land(site, phone):
    def has_sent_all():
        assert phone("stored")["outbox"] == []

    eventually(has_sent_all)
    plays = {title: at_home(site, title).get("playCount", 0) for title in STREAMED + KEPT}
    assert plays == {"Portal": 1, "Darkness": 0, "Daylight": 0, "Takeoff": 1, "Clouds": 0}, plays
    assert "favouriteAt" in at_home(site, KEPT[1])
    for title in ("Departure", "Landing"):
        place = at_home(site, title)["positionMs"]
        assert 40_000 < place < 55_000, (title, place)


@step("A revoked login's store is empty after its next contact")
def revoke(site, phone, url):
    def is_empty():
        assert phone("stored") == {}

    with flight_mode():
        (login,) = site.home.json("login", "ls", *site.trust)
        site.home.hearth("login", "revoke", login["id"], *site.trust)
        phone("visit", url)
        assert len(phone("kept", "Flight", "Kept")) == 3
    phone("says", "its login was revoked")
    eventually(is_empty)


def travel(work):
    with household(work) as (site, root, url):
        with chromium("guest", work / "phone", STEPS, root) as phone:
            phone("signIn", site.invitation())
            keep_three(site, phone)
            ride_through_tunnel(site, phone)
        with contextlib.ExitStack() as running:
            with flight_mode():
                phone = running.enter_context(chromium("guest", work / "phone", STEPS, root))
                fly(phone, url)
            land(site, phone)
            revoke(site, phone, url)


class Driven:
    """The few steps that Firefox and WebKitGTK take, on the functions of their drivers."""

    def __init__(self, browser, click, evaluate):
        self.open, self.click, self.evaluate = browser.open, click, evaluate

    def press(self, text):
        self.click(f"//*[self::a or self::button][normalize-space(.)='{text}'"
                   f" or @aria-label='{text}' or .//*[@class='title']='{text}']")

    def wait_until(self, expression):
        def holds():
            assert self.evaluate(expression), self.evaluate("document.body?.innerText")
        eventually(holds)

    def keep(self, url, invitation):
        self.open(invitation)
        self.press("Sign in")
        self.wait_until("!!document.querySelector('nav')")
        for title in ("Flight", "Landing"):
            self.open(f"{url}/#/search?q={title}")
            self.wait_until("!!document.querySelector('.found')")
            self.press(title)
            self.wait_until(f"document.querySelector('h1')?.innerText === '{title}'")
            for text in (f"More for {title}", "Keep on this device", "Keep"):
                self.press(text)
            self.wait_until("!document.querySelector('dialog')")
        self.open(f"{url}/#/kept")
        self.wait_until("document.body?.innerText.match(/Kept ·/g)?.length === 2")
        self.wait_until("!!navigator.serviceWorker.controller")
        self.open("about:blank")

    def play(self, url):
        self.open(url)
        self.wait_until("document.body?.innerText.includes('still plays')")
        self.open(f"{url}/#/kept")
        self.wait_until("!!document.querySelector('.kept li')")
        self.press("Flight")
        self.press("Play")
        self.wait_until("document.querySelector('audio[data-active]').currentTime > 2")
        self.open(f"{url}/#/kept")
        self.wait_until("!!document.querySelector('.kept li')")
        self.press("Landing")
        self.press("Play")
        self.wait_until("document.querySelector('video')?.currentTime > 1")

    def seek_in_film(self):
        video = "document.querySelector('video')"
        assert abs(self.evaluate(f"{video}.duration") - EPISODE_S) < 0.5
        self.evaluate(f"{video}.currentTime = 40")
        self.wait_until(f"{video}.currentTime > 41 && {video}.readyState > 2")
        self.evaluate(f"{video}.currentTime = 0")
        self.wait_until(f"{video}.currentTime < 5")
        self.evaluate(f"{video}.pause()")


def use_firefox(work):
    @contextlib.contextmanager
    def driven_firefox():
        with firefox("guest", work / "firefox", root) as browser:
            yield Driven(browser,
                         lambda xpath: browser.call("ElementClick", id=browser.find(xpath)),
                         lambda expression: browser.evaluate(f"return {expression}"))
            browser.quit()

    with household(work) as (site, root, url):
        with step("Firefox restarts in flight mode, and plays a kept song and episode"):
            with driven_firefox() as app:
                app.keep(url, site.invitation())
            with flight_mode(), driven_firefox() as app:
                app.play(url)
                app.seek_in_film()


def use_webkit(work):
    with household(work) as (site, root, url):
        run("mount", "--bind", root, "/etc/ssl/certs/ca-certificates.crt")
        with (step("WebKitGTK opens the app in flight mode, and plays a kept song and episode"),
              sound_card(work / "sound") as card,
              webkit("guest", work / "webkit", card.server) as browser):
            app = Driven(browser, browser.click, browser.evaluate)
            app.keep(url, site.invitation())
            with flight_mode():
                app.play(url)


if __name__ == "__main__":
    run_parts({"travel": travel, "firefox": use_firefox, "webkit": use_webkit,
               "wifi": away_wifi.main,
               "proxy": lambda work: away_proxy.main(work, make_library(work), STEPS)})
