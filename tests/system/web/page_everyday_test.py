"""A household's everyday use of the web app. web/tests/ has the steps."""

import datetime
import json
import shutil
import unittest

from ffmpeg_tools import make
from harness import plain_request, run_steps
from library.catalogue.media_bytes import tiff, with_app1
from library.films.evening_library import CUES, QUICK, XMP, Photos, put
from library.personal.itunes_library import library_xml, location
from library.personal.server_databases import write_jellyfin
from outputs import upnp
from outputs.dlna_site import titles, write_track
from web.everyday_library import SILENCE, make_library
from web.page_music_library import song
from web.page_site import PageSite, invitation, needs_lan

CAPTION = b'<rdf:Description dc:description="Ann and Ben on the quay, waiting for the ferry"/>'
TRIP = {"IMG_9999": "09:28 09", "DSC_0007": "09:29 10", "IMG_0001": "10:01 11"}
MOVEMENTS = ("I. Allegro con brio", "II. Andante con moto", "III. Scherzo", "IV. Allegro")
LONG_LIST = 130


def make_music(media):
    for number, movement in enumerate(MOVEMENTS, 1):
        song(media / f"Music/Fifth/{number}.flac", "sine=r=8000:d=60", track=number, album="Fifth",
             title=f"Symphony No. 5 in C minor, Op. 67: {movement}", artist="Town Orchestra",
             genre="Classical; Romantic")
    for number in range(1, 9):
        write_track(media / f"Music/Volume {number}/1.mp3", TIT2=f"Song {number}", TCON="Rock",
                    TALB=f"The Complete Recordings, Volume {number}", TPE1=f"Band {number}")
    short = make(media / "Music/Long/Entry 1.mp3", ["sine=d=0.3"]).read_bytes()
    for number in range(2, LONG_LIST + 1):
        (media / f"Music/Long/Entry {number}.mp3").write_bytes(short + bytes(number))


def make_pictures(later):
    """A holiday with a clip between its photos, an older photo, and two films."""
    for name, source, taken in (("Holiday/1 Beach", "gradients=seed=1", "2023:08:01"),
                                ("Holiday/3 Harbour", "gradients=seed=2", "2023:08:03"),
                                ("Winter/Snow", "gradients=seed=3", "2022:01:09")):
        path = make(later / f"Photos/{name}.jpg", [source], "-frames 1")
        exif = tiff({271: b"Canon", 272: b"Canon EOS R6", 0x9003: f"{taken} 09:30:00".encode()})
        path.write_bytes(with_app1(path.read_bytes(), b"Exif\0\0" + exif))
    quick = "-preset ultrafast -pix_fmt yuv420p"
    make(later / "Photos/Holiday/2 Waves.mp4", ["testsrc=s=160x90:r=5:d=2"],
         f"{quick} -metadata creation_time=2023-08-02T10:00:00Z -metadata location=+47.1+008.5/")
    film = make(later / "Films/Salt (2010)/Salt (2010).mp4", ["testsrc=s=64x36:r=1:d=2"], quick)
    film.with_name("movie.nfo").write_text(
        "<movie><title>Salt</title><genre>Drama</genre><genre>Mystery</genre></movie>")
    shutil.copy(film, film.with_name("Salt-trailer.mp4"))
    shutil.copy(film, later / "Films/The Glass Orchard (2019).mp4")
    # The only song of this tree lies behind more folders than the app reads itself.
    for number in range(1, 15):
        (folder := later / f"Mixed/{number:02}").mkdir(parents=True)
        (folder / f"Tides S01E{number:02}.mp4").write_bytes(film.read_bytes() + bytes(8 * number))
    make(later / "Mixed/14/Memo.mp3", ["sine=d=0.3"])
    return later


class HouseholdTest(PageSite):
    def test_lists_playlists_and_slide_shows(self):
        """The library has only music at first."""
        make_music(self.work / "Media")
        home = self.settled_home()
        run_steps("household", login=home.link, media=self.work / "Media",
                  later=make_pictures(self.work / "Later"),
                  orders=self.take_orders(settle=lambda run: home.settle(int(run), tiles=False)))


@needs_lan
class EverydayTest(PageSite):
    def test_an_ordinary_week(self):
        """The start screen, undo, photo albums and recorded layouts."""
        make_library(self.work / "Media", self.work)
        home = self.settled_home("--lan", "lo", "--name", "Attic")
        run_steps("everyday", login=invitation(home), media=self.work / "Media")

        # The steps have left two photo albums, which no music app lists.
        self.assertEqual(len(home.view("playlists")), 2)
        key = home.ask("app-password", "create", "Car")["password"]
        status, _, answer = plain_request(
            24378, f"/rest/getPlaylists?v=1.16.1&c=test&f=json&apiKey={key}")
        self.assertEqual(status, 200)
        self.assertFalse(json.loads(answer)["subsonic-response"]["playlists"].get("playlist"))

    def test_no_two_taps_lose_a_place_or_a_mark(self):
        make_library(self.work / "Media", self.work)
        for number in (1, 2, 3):
            path = self.work / f"Media/Audiobooks/Saga/Part {number}.flac"
            song(path, f"{SILENCE}300", title=path.stem, album="Saga", artist="Ben", track=number)
        home = self.settled_home("--lan", "lo")
        home.call("POST", "persons", {"name": "Kim", "everything": True}, 201)
        run_steps("taps", login=invitation(home, person="Kim"),
                  homeLogin=invitation(home, owner=True))

    def test_a_small_phone_and_a_tv(self):
        media, photos = self.work / "Media", Photos(self.work)
        for name, time in TRIP.items():
            photo = photos.taken(f"2021:{time}:30:00")
            put(media / f"Trip/{name}.jpg", with_app1(photo, XMP + CAPTION))
        write_track(media / "Music/1.mp3", TIT2="Anchor", TPE1="Ann", TALB="Harbour")
        film = make(media / "Salt (2010).mp4", ["color=gray:s=160x90:r=2:d=600"], f"{QUICK} -g 2")
        put(film.with_suffix(".en.srt"), CUES)
        run_steps("fit", login=invitation(self.settled_home("--lan", "lo")))

    def test_an_import_and_a_smart_playlist(self):
        for album, title in (("Shore", "Anchor & Rope"), ("Shore", "Tide"), ("Live", "Tide")):
            write_track(self.work / f"Media/Ann/{album}/{title}.mp3",
                        TIT2=title, TPE1="Ann", TALB=album)
        (self.work / "Media/Old.m3u").write_text("Ann/Live/Tide.mp3\nAnn/Live/Never.mp3\n")
        (self.work / "Media/Wrong.nsp").write_text('{"all": [{"is": {"lyrics": "la"}}]}')
        (self.work / "Media/Cut.nsp").write_text('{"all": [')
        (self.work / "Library.xml").write_text(library_xml(
            [{"Location": location("C:/Music/Ann/Shore/Anchor & Rope.mp3"), "Rating": 100,
              "Play Count": 7, "Play Date UTC": datetime.datetime(2020, 9, 13)},
             {"Name": "Tide", "Artist": "Ann", "Loved": True},
             {"Name": "Tide", "Album": "Live", "Rating": 100, "Rating Computed": True},
             {"Name": "Gone", "Artist": "Dee", "Play Count": 1}],
            [{"Name": "R&B", "Playlist Items": [2, 0]}]))
        write_jellyfin(self.work / ".local/share/jellyfin/data", self.work / "Media").close()
        home = self.settled_home("--dlna", "lo")
        home.call("POST", "persons", {"name": "Ben", "everything": True}, 201)
        home.ask("dlna", "on", "--everything")
        run_steps("import", login=home.link, data=self.work / "Library.xml")
        server = upnp.Server(upnp.discover())
        self.assertEqual(titles(server.browse(server.find("Playlists", "Best").id)),
                         ["Anchor & Rope"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
