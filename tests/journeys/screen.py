"""Ann carries only her phone, and plays on her friend's TV. See README.md beside it."""

import contextlib
import os
import time
from pathlib import Path
from urllib.parse import urlsplit

import network
from browsers import chromium
from edge_site import DOMAIN, Capture, EdgeSite, create_edge_network, pebble
from ffmpeg_tools import make
from household_tv import with_household_tv
from machine import eventually, run, step
from parts import run_parts
from phone import BLUE, GREEN, PLANTED, RED, assert_colour
from screen_hotel import PROXY, assert_laptop_plays, firewall, squid
from screen_outputs import with_kodi, with_screen

STEPS = Path(__file__).with_name("screen_steps.mjs")
ALBUM, FILM, PHOTOS, TV = f"{PLANTED} Nights", f"{PLANTED} Ferry", f"{PLANTED} Bay", "Ben's TV"
TRACKS = [f"{PLANTED} {word}" for word in ("Sunset", "<b>Dusk</b>", "Night")]
TRACK_S = 5


def make_library(work):
    media = work / "Media"
    (media / "Nights").mkdir(parents=True)
    for number, (title, ending) in enumerate(zip(TRACKS, ("mp3", "flac", "wma"), strict=True), 1):
        run("ffmpeg", "-v", "error", "-f", "lavfi", "-i", f"sine=d={TRACK_S}", "-metadata",
            f"title={title}", "-metadata", f"album={ALBUM}", "-metadata", "artist=Ann",
            "-metadata", f"track={number}", media / f"Nights/{number}.{ending}")
    make(media / "Nights/cover.jpg", ["testsrc=s=400x400"], "-frames 1")
    make(media / PHOTOS / "IMG_0001.jpg", ["color=lime"], "-frames 1")
    # The film is red, and blue from its 80th second. No browser plays its sound as it is.
    make(media / f"Films/{FILM}.mkv",
         ["color=red:s=320x180:r=10:d=120,drawbox=c=blue:t=fill:enable='gt(t,80)'", "sine=d=120"],
         "-preset veryfast -g 20 -pix_fmt yuv420p -c:a ac3")
    (media / f"Films/{FILM}.en.srt").write_text(
        f"1\n00:00:00,000 --> 00:01:19,000\n{PLANTED} ahead\n\n"
        "2\n00:01:21,000 --> 00:02:00,000\nLand\n")
    return media


class Journey:
    def __init__(self, site, root, tv):
        self.site, self.root, self.tv = site, root, tv
        self.url = site.turn_https_on()
        self.pictures = Path(os.environ.get("HEARTH_SCREENSHOTS", site.work))
        self.cookies, self.phones = [], 0

    def item(self, title, field="id"):
        return self.site.home.json("library", "search", title, *self.site.trust)["items"][0][field]

    @contextlib.contextmanager
    def phone(self):
        """Ann opens her phone's browser, which remembers its login."""
        self.phones += 1
        with chromium("guest", self.site.work / f"phone-{self.phones}", STEPS, self.root) as phone:
            phone("addCookies", self.cookies)
            phone(*(("open", self.url) if self.cookies else ("signIn", self.site.invitation())))
            yield phone
            self.cookies = phone("cookies")

    def shows(self, check):
        """Waits until `check` likes what the TV shows, and returns that."""
        def holds():
            state = self.tv("tvState")
            assert check(state), state
            return state

        return eventually(holds)

    @step("The TV types the short address, and the phone scans its code")
    def approve(self, phone):
        self.site.home.hearth("screen", "address", "on")
        eventually(lambda: run(*network.enter("tv"), "curl", "-sf", "--noproxy", "*",
                               f"http://{DOMAIN}:443/ann"))
        assert self.tv("typeAddress", f"http://{DOMAIN}:443/Ann") == f"{self.url}/tv"
        self.tv("picture", str(self.pictures / "tv-code.png"))
        link = run("zbarimg", "--quiet", "--raw", "--nodbus", self.pictures / "tv-code.png")
        phone("scan", link.strip(), TV)
        phone("picture", str(self.pictures / "phone-approve.png"))
        phone("tap", "Add the screen")
        self.shows(lambda state: TV in state["text"])

    @step("An album plays through while the phone's browser is closed")
    def hear_album(self):
        assert len(self.tv("tvState")["heard"]) < len(TRACKS)
        self.tv("picture", str(self.pictures / "tv-music.png"))
        heard = self.shows(lambda state: state["text"].startswith(TV))["heard"]
        assert [each["title"] for each in heard] == TRACKS, heard
        assert all(each["playedS"] > TRACK_S - 1 and each["decodedBytes"] for each in heard), heard
        assert self.tv("statusOf", heard[0]["url"]) == 403

    @step("A film plays with subtitles, and both remote controls work")
    def watch(self, phone):
        phone("playOn", self.item(FILM), FILM, TV)
        assert_colour(self.shows(lambda state: state["seconds"] > 1)["colour"], RED)
        phone("chooseSubtitles", "English")
        self.shows(lambda state: state["lines"] == [f"{PLANTED} ahead"] and state["seconds"] > 4)
        phone("pauseAtVolume", 0.9)
        self.shows(lambda state: state["isPaused"] and state["volume"] == 0.9)
        self.tv("picture", str(self.pictures / "tv-film.png"))
        phone("picture", str(self.pictures / "phone-remote.png"))
        self.tv("press", "Enter")
        phone("sees", f"Playing on {TV}")
        for jumps in (1, 2, 3):
            self.tv("press", "ArrowRight")
            self.shows(lambda state, least=30 * jumps + 1: state["seconds"] > least)
        assert_colour(self.shows(lambda state: state["lines"] == ["Land"])["colour"], BLUE)
        self.tv("press", "Enter")
        phone("sees", f"Paused on {TV}")
        phone("playOn", self.item("IMG_0001", "parent"), PHOTOS, TV)
        assert_colour(self.shows(lambda state: state["colour"][GREEN] > 128)["colour"], GREEN)

    @step("The screen can fetch nothing else, and the visit ends")
    def end_visit(self, phone):
        home = self.site.home.json("homes", *self.site.trust)["homes"][0]["id"]
        secret, film = self.tv("tvState")["secret"], self.item(FILM)
        for path in ("/api/v1/homes", f"/api/v1/homes/{home}/search?q={FILM}",
                     f"/media/{secret}/{home}/{film}", f"/tv/media/{secret}/{home}/{film}"):
            assert self.tv("statusOf", path) in (401, 403), path
        phone("open", f"{self.url}/#/settings/screens")
        phone("sees", "Screens in use")
        phone("picture", str(self.pictures / "phone-screens.png"))
        phone("tap", f"End {TV}")
        self.shows(lambda state: "Play here" in state["text"])
        assert self.tv("statusOf", f"/tv/{secret}/events") == 403

    @step("A player without a cookie plays a signed URL until the login is revoked")
    def cast(self, phone):
        play = [*network.enter("radio"), "ffmpeg", "-v", "error", "-i",
                phone("cast", self.item(FILM)), "-t", "2", "-f", "framecrc", "-"]
        direct = {"PATH": os.environ["PATH"]}
        assert run(*play, env=direct).count("\n0,") >= 19
        self.site.home.hearth("login", "revoke", "Ann's phone", *self.site.trust)
        assert not run(*play, env=direct, code=1)


def use_laptop(site):
    song = site.work / "Media/Nights/1.mp3"
    with step("A gateway uses the ordinary ports where they are open"):
        code = site.laptop.start("gateway", "--pair", *site.trust, until=r"code +(\S+)\n")[1]
        site.home.hearth("pair", code, "--yes", *site.trust)
        eventually(lambda: site.laptop.hearth("library", "ls"))
        site.laptop.stop()
        site.laptop.hearth("account", "create", "ben", "--recovery-key-file", "key", "--data",
                           "ben", *site.trust)
        assert_laptop_plays(site, "Sunset", song, None)
    with step("It plays behind a firewall that allows only 443"), firewall(443):
        assert_laptop_plays(site, "Sunset", song, "")
    with (step("It plays behind Squid, with a password and without DNS"), firewall(),
          squid(site.work / "squid") as (proxy, log)):
        site.laptop.as_user.append(f"https_proxy={proxy}")
        assert_laptop_plays(site, "Sunset", song, f", through the proxy {PROXY}")
        eventually(lambda: run("grep", f"TCP_TUNNEL/200.*{DOMAIN}:443 ann", log))


def at_friend(work):
    began = time.monotonic()
    create_edge_network(work)
    with EdgeSite(work) as site, pebble(work / "ca") as (root, acme_flags):
        with Capture("edge", work / "at_edge.pcap") as at_edge:
            site.start_servers()
            site.start_edge()
            site.start_home(make_library(work), acme_flags)
            with chromium("tv", work / "tv", STEPS, root, "tv") as tv:
                journey = Journey(site, root, tv)
                site.assert_lans_are_apart()
                with journey.phone() as phone:
                    journey.approve(phone)
                    phone("playOn", journey.item("Sunset", "albumId"), ALBUM, TV)
                journey.hear_album()
                with journey.phone() as phone:
                    journey.watch(phone)
                    journey.end_visit(phone)
                    journey.cast(phone)
            use_laptop(site)
        with step("The capture at the edge holds no title"):
            name = urlsplit(journey.url).hostname.encode()
            assert at_edge.holds(name, PLANTED.encode()) == {name}
    print(f"The journey took {time.monotonic() - began:.0f} s.")


if __name__ == "__main__":
    run_parts({"friend": at_friend, "follow": with_screen, "kodi": with_kodi,
               "household": with_household_tv})
