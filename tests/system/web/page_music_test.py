"""The web app's music player in Chromium, and its logic in Node."""

import unittest

from harness import run_steps
from web.page_music_library import make_music, make_samples, song
from web.page_site import PageSite


class LogicTest(PageSite):
    def test_the_steps_that_need_no_browser(self):
        run_steps("logic,lists,words,old_browsers,movie_index,gapless",
                  media=make_samples(self.work))


class MusicTest(PageSite):
    def test_albums_lyrics_mixes_and_books(self):
        make_music(self.work / "Media")
        run_steps("music", login=self.cluster_login(9))

    def test_pages_show_the_homes_answers(self):
        media = make_music(self.work / "Media")
        titles = ("Rock 'n' Roll Singer", "T.N.T.", "Æther Straße, Part II", "Simon & Me",
                  "!!!", "カタカナ")
        for number, title in enumerate(titles, 1):
            song(media / f"Voltage/{number}.flac", "sine=r=8000:d=5", title=title, track=number,
                 album="High Voltage", artist="AC/DC", genre="Hard Rock", date=1976)
        run_steps("answers", login=self.cluster_login(9 + len(titles)))


if __name__ == "__main__":
    unittest.main(verbosity=2)
