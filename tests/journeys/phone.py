"""Ann plays her library on a phone in another network. See README.md beside it."""

import array
import contextlib
import math
import time
import wave
from pathlib import Path
from urllib.parse import urlsplit

import network
from browsers import chromium, firefox
from edge_site import Capture, EdgeSite, create_edge_network, pebble
from ffmpeg_tools import make
from home_api import HomeApi, download
from library.catalogue.media_bytes import heic_from, tiff
from machine import eventually, run, step
from two_lans import on_host

STEPS = Path(__file__).with_name("phone_steps.mjs")
PLANTED = "Zanzibar"  # Every title begins with it.
MARKER = b"hearth-media-marker-5e0c71"
ALBUM, LONG_ALBUM = f"{PLANTED} Nights", f"{PLANTED} Live"
FILM, PHOTO = f"{PLANTED} Ferry", f"{PLANTED} Bay"
TRACKS = [f"{PLANTED} {word}" for word in ("Sunset", "Dusk", "Night <&> Été")]
TRACK_S, LONG_S, FILM_S, SEEK_S = 3, 40, 120, 100
RED, GREEN, BLUE = range(3)


def make_long_track(folder):
    """A WAV of 61 MB with the marker in every second: too big for a browser to fetch at once."""
    rate = 192_000
    second = array.array("i", (round(2**28 * math.sin(n // 2 * 880 * math.pi / rate))
                               for n in range(2 * rate))).tobytes()
    with wave.open(str(folder / "plain.wav"), "wb") as plain:
        plain.setparams((2, 4, rate, 0, "NONE", ""))
        plain.writeframes((MARKER + second[len(MARKER):]) * LONG_S)
    return folder / "plain.wav"


def make_library(work):
    media = work / "Media"

    def encode(name, source, *options):
        (media / name).parent.mkdir(parents=True, exist_ok=True)
        run("ffmpeg", "-v", "error", *source, *options, media / name)

    for number, (title, ending) in enumerate(zip(TRACKS, ("mp3", "flac", "ogg"), strict=True), 1):
        encode(f"Music/Nights/{number}.{ending}", ("-f", "lavfi", "-i", f"sine=d={TRACK_S}"),
               "-metadata", f"title={title}", "-metadata", f"album={ALBUM}", "-metadata",
               "artist=Ann", "-metadata", f"track={number}")
    make(media / "Music/Nights/cover.jpg", ["testsrc"], "-frames 1")
    encode("Music/Live/1.wav", ("-i", make_long_track(work)), "-c", "copy", "-metadata",
           f"title={PLANTED} Encore", "-metadata", f"album={LONG_ALBUM}", "-metadata", "artist=Ann")
    # The film is red, and blue in its last third. Filler data makes it 60 MB.
    make(media / f"Films/{FILM}.mp4",
         [f"color=red:s=320x240:r=10:d={FILM_S},drawbox=c=blue:t=fill:enable='gt(t,80)'",
          f"sine=d={FILM_S}"],
         "-preset ultrafast -g 10 -pix_fmt yuv420p -b:v 4M -minrate 4M -maxrate 4M -bufsize 4M "
         "-x264-params nal-hrd=cbr -movflags +faststart")
    frame = make(work / "frame.mp4", ["color=lime:s=96x64:r=1:d=1"],
                 "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1")
    (media / f"{PHOTO}.heic").write_bytes(heic_from(frame.read_bytes(), tiff({274: 6})))
    for number in range(1, 8):
        make(media / f"Trip/Trip {number}.jpg", [f"gradients=seed={number}"], "-frames 1")
    return media


def assert_colour(found, expected):
    assert [value > 128 for value in found] == [each == expected for each in range(3)], found


class Journey:
    def __init__(self, site, root, url):
        self.site, self.root, self.url = site, root, url
        self.long_track_bytes = (site.work / "Media/Music/Live/1.wav").stat().st_size

    def chromium(self, name, host, is_trusting=True):
        return chromium(host, self.site.work / name, STEPS, self.root if is_trusting else None)

    @step("Certificate checks are on: a browser without the CA refuses the home")
    def check_certificates(self):
        with self.chromium("doubter", "stranger", is_trusting=False) as doubter:
            failure = doubter("failureAt", self.url)
        assert "ERR_CERT_AUTHORITY_INVALID" in failure, failure

    @step("The phone signs in, searches and plays an album")
    def play_album(self, phone):
        phone("signIn", self.site.invitation())
        phone("openAlbum", ALBUM)
        phone("play")
        heard = phone("heardUntil", len(TRACKS), TRACK_S - 1)
        assert [each["title"] for each in heard] == TRACKS, heard
        assert all(each["playedS"] >= TRACK_S - 1 and each["decodedBytes"] for each in heard), heard

    @step("Music plays on while the super-peer in use is killed")
    def kill_super_peer(self, phone):
        size = self.long_track_bytes
        phone("openAlbum", LONG_ALBUM)
        before = self.site.relayed_bytes()
        phone("play")
        phone("heardUntil", 1, 1)
        carried = {relay: count - before[relay]
                   for relay, count in self.site.relayed_bytes().items()}
        busy = max(carried, key=carried.get)
        busy.close()
        assert carried[busy] > size / LONG_S, carried
        (track,) = phone("heardUntil", 1, LONG_S - 1)
        ((other, count),) = self.site.relayed_bytes().items()
        rest = count - before[other] - carried[other]
        assert rest > size / 4, f"only {rest} of {size} bytes were left to fetch after the kill"
        assert track["stalledS"] < 1, track
        print(f"{rest / size:.0%} of the track came afterwards ... ", end="")

    @step("It seeks in a film and views a HEIC photo")
    def watch(self, phone):
        film = phone("seekInFilm", FILM, SEEK_S)
        assert film["bufferedS"] < SEEK_S, film
        assert_colour(film["before"], RED)
        assert_colour(film["after"], BLUE)
        photo = phone("viewPhoto", PHOTO)
        assert photo["size"][0] * 3 == photo["size"][1] * 2, photo  # It is turned upright.
        assert_colour(photo["colour"], GREEN)

    @step("A share link plays in a clean profile, until it is revoked")
    def share(self, phone):
        link = phone("shareAlbum", ALBUM)
        with self.chromium("friend", "stranger") as friend:
            assert friend("openLink", link, ALBUM) == 200
            source = friend("play")
            (track, *_) = friend("heardUntil", 1, 1)
            assert track["title"] == TRACKS[0], track
            assert friend("statusOf", source) == 200
            phone("revokeLink", ALBUM)
            assert friend("statusOf", source) in (401, 403, 404, 410)
            assert friend("openLink", link, "This link does not work") in (404, 410)

    @step("Five photos are shared as an album, whose guest gets no others")
    def share_photos(self, phone):
        five = [f"Trip {number}" for number in (1, 2, 4, 5, 7)]
        link = phone("sharePhotos", five)
        with self.chromium("aunt", "stranger") as aunt:
            assert sorted(aunt("photosOfLink", link)) == five

    @step("Firefox signs in, plays a track, and seeks in it and in the film")
    def use_firefox(self):
        def plays_beyond(selector, seconds):
            def check():
                state = browser.evaluate(f"const media = document.querySelector('{selector}');"
                                         "return [media?.currentTime ?? 0, media?.error?.message]")
                assert state[0] > seconds and not state[1], state
            eventually(check)

        def seek(selector, seconds):
            plays_beyond(selector, 0.5)
            browser.evaluate(f"document.querySelector('{selector}').currentTime = {seconds}")
            plays_beyond(selector, seconds + 1)

        with firefox("guest", self.site.work / "firefox", self.root) as browser:
            browser.open(self.site.invitation())
            browser.click("button", "Sign in")
            browser.find("//nav")
            browser.open(f"{self.url}/#/albums")
            browser.click("a", LONG_ALBUM)
            browser.find(f"//h1[.='{LONG_ALBUM}']")
            # It says "Continue" once this browser has the queue that the phone has left.
            play = browser.find("//main//button[contains(@class, 'primary')]")
            browser.call("ElementClick", id=play)
            seek("audio[data-active]", LONG_S - 8)
            browser.open(f"{self.url}/#/films")
            browser.click("a", FILM)
            browser.click("a", "Start over")  # The home remembers where the phone stopped.
            seek("video", SEEK_S)
            assert_colour(browser.evaluate("""
                const canvas = document.createElement("canvas").getContext("2d");
                canvas.drawImage(document.querySelector("video"), 0, 0, 9, 9);
                return Array.from(canvas.getImageData(4, 4, 1, 1).data).slice(0, 3);"""), BLUE)

    @step("The capture at the edge holds no title and no media, but one of plain HTTP does")
    def search_captures(self, at_edge):
        secrets = {PLANTED.encode(), MARKER}
        name = urlsplit(self.url).hostname.encode()
        assert at_edge.holds(name, *secrets) == {name}
        assert at_edge.path.stat().st_size > 2 * self.long_track_bytes  # In, and out again.
        link = self.site.home.json("open", "--no-browser")["url"]
        with Capture("home", self.site.work / "control.pcap") as control, on_host("home"):
            assert MARKER in download(HomeApi(link).find("Encore")["mediaUrl"])
        assert control.holds(*secrets) == secrets


def main(work):
    began = time.monotonic()
    create_edge_network(work)
    with EdgeSite(work) as site, contextlib.ExitStack() as running:
        root, acme_flags = running.enter_context(pebble(work / "ca"))
        with Capture("edge", work / "at_edge.pcap") as at_edge:
            with step("The home behind NAT gets a certificate from Pebble through the edge"):
                site.start_servers()
                site.start_edge()
                site.start_home(make_library(work), acme_flags)
                journey = Journey(site, root, site.turn_https_on())
                site.assert_lans_are_apart()
            journey.check_certificates()
            with journey.chromium("phone", "guest") as phone:
                journey.play_album(phone)
                journey.kill_super_peer(phone)
                journey.watch(phone)
                journey.share(phone)
                journey.share_photos(phone)
            journey.use_firefox()
        journey.search_captures(at_edge)
    print(f"The journey took {time.monotonic() - began:.0f} s.")


if __name__ == "__main__":
    network.run_isolated(main)
