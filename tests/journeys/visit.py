"""Ann visits a friend and plays her library on the devices there. See README.md beside it."""

import time
from urllib.parse import urljoin, urlsplit

import network
import players
from ffmpeg_tools import make, pitch_of, probe, samples_of
from machine import eventually, step
from outputs import upnp
from two_lans import FRIENDS_LAN, HOME_NAME, TwoLans, create_network, on_host

SERVER, RENDERER = "Ann", "Kitchen"
# Every track is a tone of its own pitch in Hz and length in seconds.
FIRST, SECOND, THIRD = (500, 2), (700, 15), (900, 2)
FILM_HZ = 1100
FIRST_PATH = (SERVER, "Music", "Albums", "Evening", "Sunset")
PS3 = {"User-Agent": "PLAYSTATION 3",
       "X-AV-Client-Info": 'av=5.0; cn="Sony Computer Entertainment Inc."; mn="PLAYSTATION 3"'}
NO_SUCH_OBJECT, NOT_AUTHORIZED = 701, 606


def make_library(media):
    # The second track has 23 MB, so most of it is still at the home when it starts to play.
    tracks = (("Sunset.mp3", FIRST, ""), ("Dusk.wav", SECOND, "-ar 192000 -c:a pcm_s32le"),
              ("Night <&> Été.flac", THIRD, ""))
    for number, (name, (pitch, seconds), options) in enumerate(tracks, 1):
        make(media / "Music/Evening" / name, [f"sine={pitch}:d={seconds}:r=48000"],
             f"-ac 2 -metadata album=Evening -metadata artist=Ann -metadata track={number} "
             + options)
    make(media / "Music/Evening/cover.jpg", ["testsrc"], "-frames 1")
    for name, codecs in (("Holiday", "-pix_fmt yuv420p -c:a libvorbis"),
                         ("Concert", "-c:v libx265 -pix_fmt yuv420p10le -c:a flac -ac 6")):
        make(media / f"Films/{name}.mkv", ["testsrc=d=4", f"sine={FILM_HZ}:d=4"],
             "-preset ultrafast -g 25 " + codecs)
    make(media / "Private/Diary.mp3", ["sine=d=1"], "-metadata album=Secrets -metadata artist=Ann")
    return media


def fault_of(action, *arguments):
    try:
        action(*arguments)
    except upnp.Fault as fault:
        return fault.code
    return None


def is_dead(url):
    try:
        return upnp.request(url).status in (403, 404, 410)
    except ConnectionRefusedError:
        return True


class Visit:
    """The steps of the journey, in order. Requests come from the host `tv` unless stated."""

    def __init__(self, site, folder, recording):
        self.site, self.laptop, self.folder, self.recording = site, site.laptop, folder, recording
        self.server = self.diary = None

    def start(self, *arguments):
        self.laptop.hearth("visit", "start", *arguments, "--name", SERVER)
        location = upnp.discover(FRIENDS_LAN["tv"])
        assert location, "the visit is not announced"
        self.server = upnp.Server(location)

    @step("A visit that shows everything says byebye at its end, and its URLs die")
    def show_everything_and_end(self):
        def is_scanned():
            # Four tracks and two films. The cover is artwork, which is in no view.
            assert len(self.server.search('upnp:class derivedfrom "object.item"').objects) == 6

        assert not upnp.discover(FRIENDS_LAN["tv"], patience=1.5), "DLNA is on without a visit"
        self.start("--everything", "--allow", FRIENDS_LAN["tv"])
        eventually(is_scanned)
        self.diary = self.server.item("Diary")
        assert not is_dead(self.diary.url)
        with upnp.Ssdp(FRIENDS_LAN["tv"], listens=True) as announcements:
            self.laptop.hearth("visit", "end")
            assert announcements.receive(nts="ssdp:byebye")
        assert is_dead(self.diary.url)

    @step("On a visit with two folders, a device gets nothing until it is allowed")
    def allow_devices(self):
        self.start(f"{HOME_NAME}:Music", f"{HOME_NAME}:Films")
        assert fault_of(self.server.browse) == NOT_AUTHORIZED
        devices = self.laptop.json("visit", "status")["devices"]
        assert [(each["address"], each["allowed"]) for each in devices] == [
            (FRIENDS_LAN["tv"], False)], devices
        for host in ("tv", "radio"):
            self.laptop.hearth("visit", "allow", FRIENDS_LAN[host])
        track = self.server.item("Sunset")
        for url in (track.url, track.text("albumArtURI")):
            assert upnp.request(url).status == 200
            with on_host("stranger"):
                assert upnp.request(url).status == 403
        with on_host("stranger"):
            assert fault_of(self.server.browse) == NOT_AUTHORIZED
            assert fault_of(self.server.search, "*") == NOT_AUTHORIZED

    @step("The folder that was not chosen gives nothing")
    def look_for_private_folder(self):
        titles = {each.title for each in (*self.server.walk(), *self.server.search("*").objects)}
        assert {"Night <&> Été", "Holiday"} <= titles, titles
        assert not {"Private", "Diary", "Secrets"} & titles, titles
        assert not self.server.search('dc:title contains "Diary"').objects
        assert fault_of(self.server.metadata, self.diary.id) == NO_SUCH_OBJECT
        assert is_dead(urljoin(self.server.location, urlsplit(self.diary.url).path))

    def use_control_points(self):
        arguments = (network.enter("tv"), self.folder, FIRST_PATH)
        with step("VLC discovers, browses and plays"):
            players.assert_heard(players.play_in_vlc(*arguments), [FIRST])
        with step("MPD discovers, browses and plays"):
            players.assert_heard(players.play_in_mpd(*arguments), [FIRST])
        with step("Net::UPnP discovers, browses and plays on gmediarender"):
            players.play_with_net_upnp(*arguments, RENDERER)
            eventually(lambda: players.assert_heard(self.recording, [FIRST]))

    @step("A PS3 gets a FLAC and two MKV files in formats that it plays, and seeks by time")
    def use_ps3(self):
        console = upnp.Server(self.server.location, PS3)
        track = console.request(console.item("Night <&> Été").url)
        assert track.headers["Content-Type"] == "audio/mpeg", track.headers.items()
        assert probe(track.body)["audio"]["codec_name"] == "mp3"
        assert pitch_of(samples_of(track.body)[4800:48000]) == THIRD[0]
        for title in ("Holiday", "Concert"):
            url = console.item(title).url
            film = console.request(url).body
            found = probe(film)
            video, audio = found["video"], found["audio"]
            assert (found["container"], video["codec_name"], video["pix_fmt"], audio["codec_name"],
                    audio["profile"]) == ("mpegts", "h264", "yuv420p", "aac", "LC"), found
            assert video["level"] <= 42 and audio["channels"] <= 2, found
            assert len(video["times"]) == 100, video
            assert pitch_of(samples_of(film)[4800:48000]) == FILM_HZ
            rest = probe(console.request(url, {"TimeSeekRange.dlna.org": "npt=2.2-"}).body)
            assert 44 <= len(rest["video"]["times"]) <= 50, rest  # A remux starts at a key frame.
        assert list(console.walk())
        self.server.seen += console.seen

    @step("All DIDL is valid, and ranges, headers, events and search conform")
    def check_conformance(self):
        upnp.check_conformance(self.server)

    def play_album(self, during_second_track=lambda: None):
        def has_played(seconds):
            assert self.recording.stat().st_size >= seconds * players.RATE_HZ * 2

        def has_finished():
            status = self.laptop.json("renderer", "status", "--on", RENDERER)
            assert status["state"] == "finished", status

        players.erase(self.recording)
        self.laptop.hearth("play", "Evening", "--on", RENDERER)
        eventually(lambda: has_played(FIRST[1] + 0.5))
        began = time.monotonic()
        during_second_track()
        eventually(lambda: has_played(FIRST[1] + SECOND[1] - 0.5))
        stalled_s = time.monotonic() - began - (SECOND[1] - 1)
        assert stalled_s < 1, f"the sound stopped for {stalled_s:.1f} s"
        eventually(has_finished)
        players.assert_heard(self.recording, [FIRST, SECOND, THIRD])

    def use_renderer(self):
        with step("gmediarender plays an album through"):
            found = self.laptop.json("renderer", "ls")["renderers"]
            assert [each["name"] for each in found] == [RENDERER], found
            self.play_album()
        with step("It does so again while the relay in use is killed"):
            self.play_album(lambda: self.site.relay_in_use().close())


def main(work):
    create_network()
    folder = work / "players"
    folder.mkdir()
    with (TwoLans(work) as site, on_host("tv"),
          players.gmediarender(network.enter("radio"), folder, RENDERER) as recording):
        with step("The home and the laptop are in two LANs, joined only by relays"):
            site.start_servers()
            site.start_household(make_library(work / "Media"))
            site.assert_lans_are_apart()
        visit = Visit(site, folder, recording)
        visit.show_everything_and_end()
        visit.allow_devices()
        visit.look_for_private_folder()
        visit.use_control_points()
        visit.use_ps3()
        visit.check_conformance()
        visit.use_renderer()


if __name__ == "__main__":
    network.run_isolated(main)
