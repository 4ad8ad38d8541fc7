"""Photos, an album and the film player on a small phone. web/tests/fit.test.ts has the steps."""

import pathlib
import tempfile
import unittest

from ffmpeg_tools import make
from harness import Home, run_steps
from library.films.evening_library import CUES, QUICK, XMP, Photos, put, with_app1
from outputs import upnp
from outputs.dlna_site import write_track

CAPTION = b'<rdf:Description dc:description="Ann and Ben on the quay, waiting for the ferry"/>'
TRIP = {"IMG_9999": "09:28 09", "DSC_0007": "09:29 10", "IMG_0001": "10:01 11"}


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class FitTest(unittest.TestCase):
    def test_a_small_phone_and_a_tv(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        media, photos = work / "Media", Photos(work)
        for name, time in TRIP.items():
            photo = photos.taken(f"2021:{time}:30:00")
            put(media / f"Trip/{name}.jpg", with_app1(photo, XMP + CAPTION))
        write_track(media / "Music/1.mp3", TIT2="Anchor", TPE1="Ann", TALB="Harbour")
        film = make(media / "Salt (2010).mp4", ["color=gray:s=160x90:r=2:d=600"], f"{QUICK} -g 2")
        put(film.with_suffix(".en.srt"), CUES)
        home = self.enterContext(Home.standalone(work, "--lan", "lo"))
        assert home.settle().ask("library", "search", "Salt")["items"]
        run_steps("fit", login=home.ask("login", "invite")["url"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
