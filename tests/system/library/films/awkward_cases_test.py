"""Plays the fixed awkward films, each of which has one fault of real rips and recordings."""

import dataclasses
import itertools
import pathlib
import subprocess
import tempfile
import unittest

from ffmpeg_tools import output_of
from library.films.awkward_films import CASES, Film, encode, film_of
from library.films.awkward_site import APPLE, WAYS, AwkwardSite
from library.films.film_padding import in_units
from suite import long_only, sweep

SOUND_PID = 0x101


def without_sound_packets(data):
    return b"".join(packet for packet in in_units(data, 188)
                    if int.from_bytes(packet[1:3]) & 0x1FFF != SOUND_PID)


class Parts(Film):
    """Each of its jumps begins another file."""

    @property
    def file_name(self):
        return f"{self.name} cd1.{self.container}"

    def write(self, folder):
        folder.mkdir(parents=True, exist_ok=True)
        starts = [0, *(at for at, _ in self.jumps)]
        with tempfile.TemporaryDirectory(prefix="hearth-") as work:
            for part, span in enumerate(zip(starts, [*starts[1:], self.length], strict=True), 1):
                (folder / f"{self.name} cd{part}.{self.container}").write_bytes(
                    encode(self, *span, 0, pathlib.Path(work)))
        return folder / self.file_name


class Dubbed(Film):
    """Its only sound is a file."""

    def write(self, folder):
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix="hearth-") as work:
            output_of(["ffmpeg", "-v", "error", "-i", super().write(pathlib.Path(work)),
                       "-an", "-c", "copy", folder / self.file_name,
                       "-vn", "-c", "copy", folder / f"{self.name}.de.{self.sound}"])
        return folder / self.file_name


class KnownFilms(AwkwardSite):
    # A TV's seek in MP4 parts can miss its key frame, so the quick command has those.
    in_several_files = (Parts("Reels", "mp4", sound="aac", jumps=((10, 0),)),
                        *sweep((), (Dubbed("Dub"), Parts("Halves", jumps=((10, 0),)),
                                    Parts("Clips", "m2ts", jumps=((6, 0), (14, 0))))))
    trimmed, reordered = film_of(5254), film_of(5087)  # These seeds have found faults.
    films = (*CASES.values(), *in_several_files, trimmed, reordered)
    ways = sweep(("player",), WAYS)
    mute = (Film("Mute", "ts", sound="", length=8),
            Film("LargeMute", "ts", sound="", length=8, is_large=True))

    @classmethod
    def make_media(cls, media):
        count = super().make_media(media)
        for film in cls.mute:
            path = cls.paths[film] = dataclasses.replace(film, sound="aac").write(media)
            path.write_bytes(without_sound_packets(path.read_bytes()))
        return count + len(cls.mute)

    def check_on_tv(self, film, player=None):
        self.ways = sweep(("tv",), WAYS)
        self.check(film, player)

    def test_a_stream_shows_nothing_that_an_edit_list_hides(self):
        self.check_on_tv(self.trimmed)

    def test_a_stream_of_an_open_gop_in_mp4_begins_where_it_says(self):
        self.check_on_tv(self.reordered)

    def test_a_film_in_parts_or_with_a_sound_file_plays_in_step(self):
        for film in self.in_several_files:
            with self.subTest(film.name):
                self.check_on_tv(film, "hlsUrl")

    def test_sound_that_starts_late_stays_late(self):
        for name in ("LateSound", "SlightlyLateSound"):
            with self.subTest(name):
                self.assertTrue(self.check(CASES[name], "hlsUrl")["hlsUrl"].is_copy)

    def test_a_pause_in_the_middle_of_a_large_film_is_filled(self):
        self.check(CASES["Pause"], "hlsUrl")

    def test_a_still_picture_in_the_middle_of_a_large_film_is_repeated(self):
        self.assertFalse(self.check(CASES["LargeStill"], "hlsUrl")["hlsUrl"].is_copy)

    def test_a_recording_plays_without_the_sound_that_it_only_announces(self):
        for film in sweep(self.mute[:1], self.mute):
            with self.subTest(film.name):
                self.check(film, "hlsUrl")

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
        for film in (CASES["Interlaced"], CASES["InterlacedMp4"]):
            with self.subTest(film.name):
                frames = self.check(film, "hlsUrl")["hlsUrl"].frames
                self.assertAlmostEqual(len({number for _, number in frames}), 50 * film.length,
                                       delta=2)


@long_only
class PausesInCopiedSound(AwkwardSite):
    films = tuple(Film(f"Pause{sound}x{channels}", sound=sound, channels=channels, length=18,
                       sample_rate=44100 if channels == 2 else 48000, no_sound=((4.5, 12.5),),
                       is_large=True)
                  for sound, channels in itertools.product(("aac", "ac3", "eac3"), (1, 2, 6)))
    ways = ("player",)

    def test_the_silence_fits_the_copy_and_a_strict_decoder_takes_it(self):
        for film in self.films:
            with self.subTest(film.name):
                self.check(film, "HLS with all codecs")
                plan = self.plan(self.find(film), APPLE)
                self.assertEqual(plan["sound"]["action"], "remux")
                header, _, urls = self.playlist(plan["url"])
                ended = subprocess.run(
                    "ffmpeg -v warning -err_detect crccheck+bitstream+explode -i - -vn -f null -"
                    .split(), input=header + b"".join(map(self.get, urls)), capture_output=True,
                    check=True)
                self.assertEqual(ended.stderr, b"")


if __name__ == "__main__":
    unittest.main(verbosity=2)
