"""A stock Jellyfin app on a friend's TV plays from Ann's home. See README.md beside it."""

import json
import time
from pathlib import Path
from urllib.parse import urlsplit

import network
from browsers import chromium
from edge_site import DOMAIN, EdgeSite, create_edge_network, pebble
from ffmpeg_tools import make, output_of
from machine import eventually, run, step
from parts import run_parts
from phone import BLUE, GREEN, RED, assert_colour
from tv_apps.sdk_types import check_answer
from tv_apps.slow_home import slow_ffmpeg
from tv_apps.tv_site import PROFILE, SECOND, JellyfinHome, make_library

SCRIPTS = Path(__file__).parents[1] / "system/tv_apps"
STEPS = SCRIPTS / "phone_steps.mjs"


class Tv:
    """Jellyfin's SDK makes its requests, and FFmpeg is its player, which never gets the token."""

    def __init__(self, address, root):
        self.address, self.root, self.token = address, root, ""
        self.here = [*network.enter("tv"), "env", "no_proxy=*", f"NODE_EXTRA_CA_CERTS={root}"]

    def call(self, operation, expected=200, **arguments):
        answer = json.loads(run(*self.here, "node", SCRIPTS / "sdk_app.mjs", self.address,
                                self.token, operation, json.dumps(arguments)))
        assert answer["status"] == expected, answer
        url = urlsplit(answer["url"])
        self.address = f"{url.scheme}://{url.netloc}"  # As Roku and Swiftfin follow a redirect.
        if expected == 200:
            check_answer(answer["method"], url.path, answer["data"])
        return answer["data"]

    def play(self, url, options, *input_options):
        return output_of([*self.here, "ffmpeg", "-v", "error", "-tls_verify", "1", "-ca_file",
                          self.root, *input_options, "-i", self.address + url,
                          *options.split(), "-"])

    def colour(self, url, *seek):
        return list(self.play(url, "-frames 1 -s 1x1 -pix_fmt rgb24 -f rawvideo", *seek))

    def status(self, url):
        return run(*self.here, "curl", "-so", "/dev/null", "-w", "%{http_code}", "--cacert",
                   self.root, self.address + url)

    def watch(self, film, is_original):
        """Returns the URLs that it has used."""
        (source,) = self.call("MediaInfo.getPostedPlaybackInfo", itemId=film,
                              playbackInfoDto={"DeviceProfile": PROFILE})["MediaSources"]
        assert source["SupportsDirectPlay"] == is_original, source
        url = source.get("TranscodingUrl", f"/Videos/{film}/stream?static=true")
        assert_colour(self.colour(url), RED)
        assert_colour(self.colour(url, "-ss", "45"), BLUE)
        subtitles = source["MediaStreams"][0]["DeliveryUrl"]
        assert b"Land" in self.play(subtitles, "-f webvtt")
        return [url, subtitles]


@step("The TV types the short address, and Ann's phone approves its code for Mia, for a week")
def sign_in(site, tv, phone):
    site.home.hearth("screen", "address", "on")
    eventually(lambda: site.home.hearth("person", "add", "Mia", "--folder", "Kids", *site.trust))
    eventually(lambda: tv.call("System.getPublicSystemInfo"))
    asked = tv.call("Authentication.initiateQuickConnect")
    phone("signIn", site.home.json("login", "invite", "--owner", *site.trust)["url"])
    assert "Until" in phone("approve", asked["Code"], "Mia")
    assert tv.call("Authentication.getQuickConnectState", secret=asked["Secret"])["Authenticated"]
    tv.token = tv.call("Authentication.authenticateWithQuickConnect",
                       quickConnectDto={"Secret": asked["Secret"]})["AccessToken"]


@step("It lists only Mia's folder")
def browse(tv):
    views = tv.call("UserView.getUserViews")["Items"]
    assert [view["Name"] for view in views] == ["Films", "Series"], views
    films = tv.call("Library.getItems", parentId=views[0]["Id"], sortBy=["SortName"])["Items"]
    assert [film["Name"] for film in films] == ["The Ferry", "Old Mill"], films
    return [film["Id"] for film in films]


@step("The film continues on Mia's phone, and then on the TV again")
def resume(site, tv, film):
    def has_phones_place():
        (begun,) = tv.call("Library.getResumeItems")["Items"]
        assert begun["UserData"]["PlaybackPositionTicks"] == 12 * SECOND, begun

    tv.call("Session.reportPlaybackStopped", 204,
            playbackStopInfo={"ItemId": film, "PositionTicks": 30 * SECOND})
    found = site.home.json("library", "search", "Ferry", *site.trust)["items"]
    with chromium("guest", site.work / "mia", STEPS, tv.root) as phone:
        phone("signIn", site.home.json("login", "invite", "--person", "Mia", *site.trust)["url"])
        began = phone("watch", next(each["id"] for each in found if each["title"] == "The Ferry"))
        assert abs(began - 30) < 1, began
        phone("pauseAt", 12)
        eventually(has_phones_place)


@step("Mia changes to German and adds the film to a list, and the TV keeps both")
def choose(tv: Tv, film: str) -> None:
    tv.call("Session.reportPlaybackProgress", 204,
            playbackProgressInfo={"ItemId": film, "AudioStreamIndex": 3})
    assert tv.call("User.getCurrentUser")["Configuration"]["AudioLanguagePreference"] == "ger"
    made = tv.call("Playlist.createPlaylist", createPlaylistDto={"Name": "Later", "Ids": [film]})
    (entry,) = tv.call("Playlist.getPlaylistItems", playlistId=made["Id"])["Items"]
    assert entry["Name"] == "The Ferry", entry


def at_friend(work):
    run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", SCRIPTS)
    create_edge_network(work)
    with EdgeSite(work) as site, pebble(work / "ca") as (root, acme_flags):
        site.start_servers()
        site.start_edge()
        site.start_home(make_library(work / "Media"), acme_flags)
        site.turn_https_on()
        tv = Tv(f"http://{DOMAIN}:443/ann", root)
        with chromium("guest", work / "ann", STEPS, root) as phone:
            sign_in(site, tv, phone)
            ferry, mill = browse(tv)
            with step("It shows a poster, and seeks in an original and a converted film"):
                poster = f"/Items/{ferry}/Images/Primary"
                assert_colour(tv.colour(poster), GREEN)
                urls = [poster, *tv.watch(ferry, True), *tv.watch(mill, False)]
            resume(site, tv, ferry)
            choose(tv, ferry)
            with step("Ann revokes it, and the very next requests fail"):
                began = time.monotonic()
                phone("revoke", "Ben's TV")
                assert {tv.status(url) for url in urls} == {"404"}
                tv.call("UserView.getUserViews", 401)
                print(f"All was refused {time.monotonic() - began:.1f} s after the first tap.")


def with_slow_home(work):
    home = JellyfinHome(work, *slow_ffmpeg(work, 0.4))
    make(home.media / "Mill (1990).avi", ["testsrc2=s=128x72:r=25:d=120"], "-c:v mpeg4 -g 100")
    home.up()
    with (step("A film stalls, and the web app names the cause"),
          chromium(None, work / "phone", STEPS, None) as phone):
        phone("signIn", home.call("POST", "logins/invitations", {"lan": True})["url"])
        began = time.monotonic()
        phone("watch", home.item("Mill")["id"])
        assert "more slowly than it plays" in phone("warning")
        print(f"The warning came {time.monotonic() - began:.0f} s after the film was opened.")
    home.stop()


if __name__ == "__main__":
    run_parts({"friend": at_friend, "slow": with_slow_home})
