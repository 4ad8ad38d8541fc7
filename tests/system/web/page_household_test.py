"""The web app with a household's library, which has only music at first."""

import pathlib
import shutil
import tempfile
import unittest

from ffmpeg_tools import make
from harness import Home, run_steps
from library.catalogue.media_bytes import tiff, with_app1
from outputs.dlna_site import write_track
from web.page_music_library import song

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
    return media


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


class HouseholdTest(unittest.TestCase):
    def test_lists_playlists_and_slide_shows(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        media = make_music(work / "Media")
        home = self.enterContext(Home.standalone(work))
        assert home.settle().ask("library", "search", "Fifth")["items"]
        run_steps("household", login=home.link,
                  media=media, later=make_pictures(work / "Later"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
