"""Plays awkward films through HLS, a screen and DLNA, from the start and after seeks.

HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of seeds. `GeneratedFilms` runs them.
"""

import os
import unittest

from ffmpeg_tools import output_of
from harness import Site
from library.films.awkward_check import decode_all, segment_faults
from library.films.awkward_films import Film, film_of
from library.films.awkward_site import FIRST_SEED, WAYS, AwkwardSite, file_faults
from suite import sweep

SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("HEARTH_ROUNDS", sweep(1, 3))))


class GeneratedFilms(AwkwardSite):
    films = tuple(map(film_of, SEEDS))
    # The fixed films have the other two ways. Who names the seeds gets all three.
    ways = WAYS if {"HEARTH_SEED", "HEARTH_ROUNDS"} & set(os.environ) else sweep(("screen",), WAYS)

    def test_every_film_plays_in_step_and_to_its_end(self):
        for seed, film in zip(SEEDS, self.films, strict=True):
            with self.subTest(seed=seed):
                self.check(film)


class TheChecker(Site):
    """It accepts a film's own file, and finds what is planted in it."""

    film = Film("Plain", sound="aac", length=6)

    @classmethod
    def setUpClass(cls):
        cls.path = cls.film.write(cls.work)

    def faults_after(self, *changes):
        """The faults of a copy for each of FFmpeg's options in `changes`."""
        copies = [self.work / f"{number}.mkv" for number in range(len(changes))]
        outputs = [word for options, copy in zip(changes, copies, strict=True)
                   for word in ("-c", "copy", *options.split(), copy)]
        output_of(["ffmpeg", "-y", "-i", self.path, *outputs])
        return ["\n".join(segment_faults(self.film, decoded, [0, 3, 6], decoded.start))
                for decoded in decode_all(self.film, [copy.read_bytes() for copy in copies])]

    def test_it_accepts_the_files_of_the_generator(self):
        for film in map(film_of, SEEDS):
            with self.subTest(str(film)):
                self.assertEqual(file_faults(film, film.write(self.work)), [])

    def test_it_accepts_a_shift_within_the_limit(self):
        self.assertEqual(self.faults_after("-bsf:a setts=ts=TS+35"), [""])

    def test_it_finds_what_is_planted(self):
        planted = {"-bsf:a setts=ts=TS+55": r"out of step.* \+5\d ms",
                   "-bsf:v setts=pts=PTS+55:dts=DTS+55": r"out of step.* -5\d ms",
                   r"-bsf:v noise=drop=eq(n\,149)": "frames are missing: 1 ",
                   r"-bsf:a noise=drop=between(n\,5\,8)": "the sound has a hole",
                   r"-bsf:v noise=drop=gte(n\,50)": "from 3.00 s to 6.00 s has no picture",
                   "-t 5": "it ends at 5"}
        for options, faults in zip(planted, self.faults_after(*planted), strict=True):
            with self.subTest(options):
                self.assertRegex(faults, planted[options])


if __name__ == "__main__":
    unittest.main(verbosity=2)
