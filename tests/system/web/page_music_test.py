"""The web app's music player in Chromium, and its logic in Node."""

import pathlib
import tempfile
import unittest

from cluster import Cluster
from harness import login_link, run_steps
from web.page_music_library import make_music, make_samples, song


class LogicTest(unittest.TestCase):
    def test_queue_windowing_and_routes(self):
        run_steps("logic")
        run_steps("lists")

    def test_the_page_of_a_screen_suits_old_browsers(self):
        run_steps("old_browsers")

    def test_the_catalogues_of_languages(self):
        run_steps("words")


class MusicTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_files_are_split_into_frames(self):
        run_steps("gapless", media=make_samples(self.work))

    def test_albums_lyrics_mixes_and_books(self):
        cluster = Cluster([make_music(self.work / "Media")], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start().scanned(9)
        run_steps("music", login=login_link(cluster))

    def test_pages_show_the_homes_answers(self):
        media = make_music(self.work / "Media")
        titles = ("Rock 'n' Roll Singer", "T.N.T.", "Æther Straße, Part II", "Simon & Me",
                  "!!!", "カタカナ")
        for number, title in enumerate(titles, 1):
            song(media / f"Voltage/{number}.flac", "sine=r=8000:d=5", title=title, track=number,
                 album="High Voltage", artist="AC/DC", genre="Hard Rock", date=1976)
        cluster = Cluster([media], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start().scanned(9 + len(titles))
        run_steps("answers", login=login_link(cluster))


if __name__ == "__main__":
    unittest.main(verbosity=2)
