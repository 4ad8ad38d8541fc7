"""The part of the journey `away` in which Ann's phone is on the home's wifi. See README.md.

    home --- router (NAT, slow upload) --- internet --- friend (NAT) --- guest (the phone)
                |  wifi                                                    |
                +----------------------------------------------------------+
"""

import contextlib
import http.server
import signal
import threading
import time
from pathlib import Path

import network
from browsers import chromium, firefox
from edge_site import EdgeSite, create_edge_network, pebble
from ffmpeg_tools import make
from machine import eventually, run, step
from two_lans import on_host

STEPS = Path(__file__).with_name("away_wifi_steps.mjs")
PHONE_LAN, LAN_PORT = "192.168.1.7", 24378
LAN_URL = f"http://{network.HOME_LAN}:{LAN_PORT}"
FILM_S, WATCHED_S, SONG_S = 120, 12, 240
ON_WIFI, ON_EDGE = "Over the home's wifi", "Over the home's web address"


def make_library(work):
    media = work / "Media"
    # Filler data gives a small picture 20 Mbit/s. The MP4 plays as it is, and the MKV through HLS.
    ferry = make(media / "Films/Ferry.mp4",
                 [f"color=red:s=160x120:r=10:d={FILM_S}", f"sine=r=16000:d={FILM_S}"],
                 "-preset ultrafast -g 10 -pix_fmt yuv420p -b:v 20M -minrate 20M -maxrate 20M "
                 "-bufsize 20M -x264-params nal-hrd=cbr -movflags +faststart")
    assert ferry.stat().st_size * 8 > 19.5e6 * FILM_S
    run("ffmpeg", "-v", "error", "-i", ferry, "-c:v", "copy", "-c:a", "ac3", "-ar", "32000",
        media / "Films/Harbour.mkv")
    # Noise keeps its 700 kbit/s. An album's track plays through a Media Source, the other by URL.
    noise = [f"anoisesrc=r=44100:d={SONG_S}"]
    make(media / "Music/Tide.flac", noise,
         "-sample_fmt s16 -metadata title=Tide -metadata album=Shore -metadata track=1")
    make(media / "Music/Wind.wav", noise, "-metadata title=Wind")
    return media


def limit(host, device, rate):
    run(*network.enter(host), "tc", "qdisc", "replace", "dev", device, "root", "tbf", "rate", rate,
        "burst", "32k", "latency", "200ms")


def create_wifi():
    """The router's LAN becomes a bridge. A second one is another wifi with the same addresses."""
    network.add_host("impostor")
    for words in ("link set dev lan down", "address flush dev lan", "link set dev lan name wire",
                  "link add name lan type bridge", "link set dev wire up master lan",
                  "link add name wifi up master lan type veth peer wlan0 netns guest",
                  "link add name cafe up type bridge",
                  "link add name impostor up master cafe type veth peer lan netns impostor"):
        network.ip("router", words)
    network.configure("router", "lan", network.ROUTER_LAN)
    # Where br_netfilter is loaded, the router's rules also see what a bridge passes on.
    run(*network.enter("router"), "nft", "add rule ip router protect iifname cafe accept")
    network.configure("guest", "wlan0", PHONE_LAN)
    network.configure("impostor", "lan", network.HOME_LAN)


def join(bridge):
    network.ip("router", f"link set dev wifi master {bridge}")
    network.ip("guest", "neighbour flush dev wlan0")


@contextlib.contextmanager
def faded():
    """The phone's link stays up, and no packet and no error crosses it."""
    network.ip("router", "link set dev wifi nomaster")
    yield
    join("lan")


def sent_bytes(device):
    """What the router has sent there: up its line on `wan`, and to the phone on `wifi`."""
    lines = run(*network.enter("router"), "cat", "/proc/self/net/dev").splitlines()
    return next(int(line.split()[9]) for line in lines if line.split()[0] == f"{device}:")


@contextlib.contextmanager
def impostor():
    """Answers every request at the home's LAN address in the other wifi, and yields their paths."""
    paths = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Access-Control-Allow-Origin", "*")
            self.end_headers()
            self.wfile.write(b'{"proof": "%s"}' % (b"0" * 64))

        def log_request(self, *_):
            paths.append(self.path)

    with on_host("impostor"):
        server = http.server.ThreadingHTTPServer((network.HOME_LAN, LAN_PORT), Handler)
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield paths
        server.shutdown()


@step("The phone takes the wifi only after the switch and the browser's permission")
def opt_in(phone):
    phone("permit", "denied")
    phone("connectionSays", ON_EDGE, "is off in this browser")
    phone("useWifi")
    phone("connectionSays", ON_EDGE, "may not use the local network")
    phone("permit", "granted")
    phone("connectionSays", ON_WIFI, LAN_URL)


def watch(phone, title):
    with step(f"{title}, of 20 Mbit/s, plays behind an upload of 2 Mbit/s"):
        before = {device: sent_bytes(device) for device in ("wan", "wifi")}
        phone("watch", title)
        seen = phone("playsOn", "video", WATCHED_S)
        upload, wifi = (sent_bytes(device) - count for device, count in before.items())
        assert wifi > WATCHED_S * 20e6 / 8 and upload < 0.01 * (upload + wifi), (upload, wifi)
        print(f"{upload / (upload + wifi):.3%} of {(upload + wifi) / 1e6:.0f} MB left the house, "
              f"and it stalled for {seen['stalledS']:.1f} s ... ", end="")
    with step("It goes on through the edge when the wifi fades, and returns to the wifi"):
        with faded():
            phone("seek", FILM_S - 30)
            seen = phone("playsOn", "video", 2)
            assert seen["fromS"] >= FILM_S - 31, seen
            phone("pause")
            before = sent_bytes("wifi")

        def has_returned():
            assert sent_bytes("wifi") > before + 20e6 / 8

        eventually(has_returned)
        phone("resume")
        seen = phone("playsOn", "video", 2)
        assert seen["fromS"] >= FILM_S - 29, seen
        phone("leaveFilm")


def listen(phone, title):
    with step(f"The song {title} goes on when the wifi fades"):
        phone("connectionSays", ON_WIFI, LAN_URL)
        before = {device: sent_bytes(device) for device in ("wan", "wifi")}
        phone("listen", title)
        phone("playsOn", "audio[data-active]", 5)
        with faded():
            # The phone cannot hold more of the song than has crossed the wifi.
            held_s = (sent_bytes("wifi") - before["wifi"]) * 8 / 650e3
            assert 5 < held_s < SONG_S / 2, held_s
            heard = phone("playsOn", "audio[data-active]", held_s)
            phone("connectionSays", ON_EDGE, "does not answer in this network")
        assert heard["fromS"] >= 5 and sent_bytes("wan") > before["wan"] + 5 * 650e3 / 8, heard
        print(f"it was silent for {heard['stalledS']:.1f} s ... ", end="")


@step("A stranger at the home's address in another wifi gets no key")
def visit_cafe(phone):
    def was_asked_twice():
        assert len(paths) >= 2

    with impostor() as paths:
        with faded():
            phone("connectionSays", ON_EDGE, "does not answer in this network")
            join("cafe")
            eventually(was_asked_twice)
            phone("listen", "Wind")
            phone("playsOn", "audio[data-active]", 1)
            phone("stopMusic")
        assert all(path.startswith("/cast/proof/") for path in paths), paths


@step("The app names a frozen home, and its list loads by itself afterwards")
def freeze(site, phone):
    site.home.process.send_signal(signal.SIGSTOP)
    waited_s = phone("waitsForHome", "#/genres")
    site.home.process.send_signal(signal.SIGCONT)
    began = time.monotonic()
    phone("recovers")
    print(f"after {waited_s:.1f} s, and {time.monotonic() - began:.1f} s later ... ", end="")


@step("Ben's Firefox continues on the wifi as Ben, without signing in")
def continue_on_wifi(site, root, url):
    def has_twin():
        logins = site.home.json("login", "ls", *site.trust)
        assert [each.get("person") for each in logins if each.get("lanOnly")] == ["Ben"], logins

    site.home.hearth("person", "add", "Ben", "--everything", *site.trust)
    with firefox("guest", site.work / "firefox", root) as browser:
        browser.open(site.home.json("login", "invite", "--person", "Ben", *site.trust)["url"])
        browser.click("button", "Sign in")
        browser.find("//nav")
        for _ in range(2):  # The second time, it is signed in there already.
            browser.open(f"{url}/#/settings/connection")
            browser.find("//dd[contains(., 'does not let a secure page')]")
            browser.click("button", "Continue on this wifi")
            browser.find("//h2[.='Recently added']")
            assert browser.evaluate("return location.href") == f"{LAN_URL}/#/"
            eventually(has_twin)


@step("Without the internet, the app calls once a second at most, and offers the LAN address")
def lose_internet(phone):
    network.ip("router", "link set dev wan down")
    phone("waitsForHome", "#/artists")
    calls = phone("countCalls", ["#/albums", "#/films", "#/genres", "#/"] * 3)
    assert 0 < calls["made"] <= calls["seconds"] + 1, calls
    assert phone("takeOffer").startswith(LAN_URL)


def main(work):
    create_edge_network(work)
    create_wifi()
    with EdgeSite(work) as site, pebble(work / "ca") as (root, acme_flags):
        with step("A home that serves its wifi gets a certificate through the edge"):
            site.start_servers()
            site.start_edge()
            site.start_home(make_library(work), (*acme_flags, "--lan", "auto"))
            url = site.turn_https_on()
            limit("router", "wan", "2mbit")
        with chromium("guest", work / "phone", STEPS, root) as phone:
            phone("signIn", site.invitation())
            opt_in(phone)
            for title in ("Ferry", "Harbour"):
                watch(phone, title)
            limit("router", "wifi", "2500kbit")  # Or the phone would have each song at once.
            for title in ("Tide", "Wind"):
                listen(phone, title)
            visit_cafe(phone)
            freeze(site, phone)
            continue_on_wifi(site, root, url)
            lose_internet(phone)
