"""Films and series in the web app. web/tests/ has the steps."""

import unittest

from ffmpeg_tools import make
from harness import LINK, run_steps
from library.films.awkward_films import CASES
from library.films.evening_library import Photos, make_videos, put
from library.outside.outside_services import ANN, API_KEY
from library.outside.outside_site import OutsideSite
from web.page_site import PageSite, invitation, needs_lan


def make_versions(films):
    for name, size, seconds in (("Two Cuts (2016) - Small", "160x90", 60),
                                ("Two Cuts (2016) - Large", "320x180", 60),
                                ("Long Day (2004) cd1", "160x90", 20),
                                ("Long Day (2004) cd2", "160x90", 20)):
        make(films / f"{name}.mp4",
             [f"testsrc=s={size}:r=2:d={seconds}", f"anullsrc=r=8000:cl=mono:d={seconds}"],
             "-preset ultrafast -pix_fmt yuv420p -g 2")
    make(films / "Two Cuts (2016) - Small.de.ac3", ["anullsrc=r=32000:cl=mono:d=60"], "-b:a 32k")


@needs_lan
class EveningTest(PageSite):
    def test_a_series_films_and_photos(self):
        make_videos(self.work / "Media", self.work)
        photos = Photos(self.work)
        put(self.work / "Media/Photos/Waves.jpg", photos.moving()["Container"])
        put(self.work / "Media/Photos/Waves.dng", photos.raw("2021:05:01 10:00:00"))
        run_steps("evening", login=invitation(self.settled_home("--lan", "lo")))


@needs_lan
class PhoneTest(PageSite):
    """One case plays the series, and the other the films."""

    @classmethod
    def setUpClass(cls):
        make_videos(cls.work / "Media", cls.work)
        make_versions(cls.work / "Media/Films")
        cls.pc = cls.settled_home("--lan", "lo")

    def test_casting_from_the_computers_name(self):
        run_steps("casting", login=invitation(self.pc),
                  chromiumFlag="--host-resolver-rules=MAP attic.local 127.0.0.1")

    def test_versions_and_parts(self):
        run_steps("versions", login=invitation(self.pc), media=str(self.work / "Media"))


class TimelineTest(PageSite):
    def test_starting_and_seeking(self):
        media = self.work / "Media"
        CASES["ShortPicture"].write(media)
        make(media / "OpenGop.mkv", ["testsrc2=s=64x36:d=240", "sine=d=240:r=48000"],
             "-c:a eac3 -x264-params bframes=5:b-adapt=0:open-gop=1:scenecut=0:keyint=52")
        make(media / "Brief.mkv", ["testsrc2=s=64x36:d=4", "sine=d=4:r=48000"], "-c:a eac3")
        run_steps("timeline", login=self.cluster_login(3))


class OutsideTest(OutsideSite):
    """The settings for TMDB and ListenBrainz, and a film's match."""

    def test_posters_matches_and_scrobbling(self):
        self.put("Films/Red Desert (2021).mkv", "Films/Twins (1999).mkv",
                 "TV/Harbour Lights/Season 1/s01e01.mkv")
        self.start()
        run_steps("outside", login=self.pc.said(LINK)[1], key=API_KEY, token=ANN)


if __name__ == "__main__":
    unittest.main(verbosity=2)
