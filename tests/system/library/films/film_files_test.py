"""A film in parts, or with its sound in a file beside it, plays in step and to its end."""

import pathlib
import tempfile
import unittest

from ffmpeg_tools import output_of
from library.films.awkward_films import Film, encode
from library.films.awkward_site import WAYS, AwkwardSite
from suite import sweep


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


class FilmsInSeveralFiles(AwkwardSite):
    # A TV's seek in MP4 parts can miss its key frame, so the quick command has those.
    films = (Parts("Reels", "mp4", sound="aac", jumps=((10, 0),)),
             *sweep((), (Dubbed("Dub"), Parts("Halves", jumps=((10, 0),)),
                         Parts("Clips", "m2ts", jumps=((6, 0), (14, 0))))))
    ways = sweep(("tv",), WAYS)

    def test_they_play_in_step(self):
        for film in self.films:
            with self.subTest(film.name):
                self.check(film, "hlsUrl")


if __name__ == "__main__":
    unittest.main()
