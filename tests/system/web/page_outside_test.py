"""The settings for TMDB and ListenBrainz, and a film's match, in Chromium."""

import unittest

from harness import run_steps
from library.outside.outside_services import ANN, API_KEY
from library.outside.outside_site import OutsideSite


class OutsidePageTest(OutsideSite):
    def test_posters_matches_and_scrobbling(self):
        self.put("Films/Red Desert (2021).mkv", "Films/Twins (1999).mkv",
                 "TV/Harbour Lights/Season 1/s01e01.mkv")
        self.start()
        run_steps("outside", login=self.pc.said(r"Open (http://\S+)")[1], key=API_KEY, token=ANN)


if __name__ == "__main__":
    unittest.main()
