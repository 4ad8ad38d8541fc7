"""Plays the fixed awkward films, each of which has one fault of real rips and recordings."""

import unittest

from library.films.awkward_films import CASES
from library.films.awkward_test import WAYS, AwkwardSite
from suite import sweep


class KnownFilms(AwkwardSite):
    films = tuple(CASES.values())
    ways = sweep(("player",), WAYS)

    def test_sound_that_starts_late_stays_late(self):
        for name in ("LateSound", "SlightlyLateSound"):
            with self.subTest(name):
                self.assertTrue(self.check(CASES[name], "hlsUrl")["hlsUrl"].is_copy)

    def test_a_recording_plays_through_a_jump_in_its_timestamps(self):
        self.check(CASES["Jump"], "hlsUrl")

    def test_a_still_picture_stays_while_the_sound_goes_on(self):
        self.check(CASES["Still"], "hlsUrl")

    def test_a_film_plays_to_the_end_of_its_longer_track(self):
        for name in ("ShortSound", "ShortPicture"):
            with self.subTest(name):
                self.check(CASES[name], "hlsUrl")

    def test_an_open_gop_is_copied(self):
        self.assertTrue(self.check(CASES["OpenGop"], "hlsUrl")["hlsUrl"].is_copy)

    def test_each_field_becomes_a_frame(self):
        frames = self.check(CASES["Interlaced"], "hlsUrl")["hlsUrl"].frames
        self.assertAlmostEqual(len({number for _, number in frames}), 400, delta=2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
