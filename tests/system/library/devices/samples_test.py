"""Checks the folder of real files in HEARTH_SAMPLES against its expected.json, on a real home.

tests/README.md describes that file.
"""

import json
import math
import os
import pathlib
import shutil
import unittest

from ffmpeg_tools import make, output_of, samples_of, streams_of, tone
from library.devices.device_site import DeviceSite, local_time, mean_colours


def own_samples(folder):
    """Without real files, two generated ones show that the checks still run."""
    make(folder / "a.jpg", ["color=red:s=96x64"], "-frames 1")
    make(folder / "a.mkv", ["color=red:s=96x64:d=1", tone(500, 1)],
         "-c:a ac3 -metadata creation_time=2024-07-01T18:00:00Z")
    both = {"width": 96, "height": 64, "meanColour": [255, 0, 0], "tolerance": 6, "hasPlace": True}
    (folder / "expected.json").write_text(json.dumps({"timeZone": "Europe/Paris", "files": [
        {"file": "a.jpg", "kind": "image", "takenAt": None, "motion": False, **both},
        {"file": "a.mkv", "kind": "video", "localTime": "2024-07-01T20:00:00", "soundDb": -9,
         **both}]}))
    return folder


class SamplesTest(DeviceSite):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(os.environ.get("HEARTH_SAMPLES") or own_samples(cls.work / "own"))
        expected = json.loads((cls.folder / "expected.json").read_text())
        cls.samples, media = expected["files"], cls.work / "Pictures"
        media.mkdir()
        for sample in cls.samples:
            shutil.copyfile(cls.folder / sample["file"], media / sample["file"])
        cls.start_home(media, expected["timeZone"])

    def each(self, check, kind=None):
        for sample in self.samples:
            if kind in {None, sample["kind"]}:
                with self.subTest(sample["file"]):
                    self.assertTrue(sample["file"] in self.items, "it is not listed")
                    check(sample, self.items[sample["file"]])

    def assert_shows(self, picture, sample):
        stream, = streams_of(picture)
        shape = sample["width"] / sample["height"]
        self.assertAlmostEqual(stream["width"] / stream["height"], shape, delta=shape / 50)
        for key, cells in (("meanColour", 1), ("topLeftColour", 2)):
            if key in sample:
                seen = mean_colours(picture, cells, cells)[0]
                worst = max(abs(one - other) for one, other in zip(seen, sample[key], strict=True))
                self.assertLessEqual(worst, sample["tolerance"], f"{key} is {seen}")

    def first_frame(self, film):
        (self.work / "film").write_bytes(film)  # An MP4 file may have its index at its end.
        return output_of(["ffmpeg", "-v", "error", "-i", self.work / "film", "-frames", "1",
                          "-c:v", "png", "-f", "image2pipe", "-"])

    def check_listing(self, sample, item):
        seen = {**item, "takenAt": item.get("takenAt"), "motion": "motionId" in item,
                "localTime": item.get("takenAt") and local_time(item)}
        keys = {"kind", "width", "height", "takenAt", "localTime", "motion"} & sample.keys()
        self.assertEqual({key: seen[key] for key in keys}, {key: sample[key] for key in keys})
        if "keyword" in sample:
            self.assertIn(sample["file"], self.found(sample["keyword"]))

    def check_photo(self, sample, item):
        for size in (320, 2048):
            self.assert_shows(self.get(f"{item['thumbnailUrl']}?size={size}"), sample)
        if sample.get("motion") and not sample.get("motionIsCut"):
            motion = self.pc.call("GET", f"items/{item['motionId']}")
            self.assertTrue(self.first_frame(self.played(motion, slice(1))))

    def check_video(self, sample, item):
        self.assert_shows(self.first_frame(self.played(item, slice(1))), sample)
        if "soundDb" in sample:
            self.assertTrue(item.get("sounds"), "it has no sound")
        for track in range(len(item.get("sounds", []))):
            film = self.played(item, slice(1), sound=track, atLeast="remux")
            sound = samples_of(film)[:96_000]
            self.assertTrue(sound, f"sound {track} is empty")
            if track == 0 and "soundDb" in sample:
                power = sum(each * each for each in sound) / len(sound) / 32768**2
                self.assertAlmostEqual(10 * math.log10(power + 1e-12), sample["soundDb"], delta=8)

    def check_link(self, sample, item):
        if sample.get("hasPlace"):
            link = self.pc.call("POST", "links", {"item": item["id"]}, 201)
            shown = self.pc.page.get(f"shared/{link['url'].rsplit('/', 1)[1]}")["item"]
            if sample["kind"] == "video":
                self.assertNotIn("mediaUrl", shown)
            else:
                self.assertRegex(self.get(shown["mediaUrl"])[:4096], b"(?s)^\xff\xd8(?!.*Exif)")

    def test_each_is_listed_with_its_size_and_date(self):
        self.each(self.check_listing)

    def test_each_photo_has_its_tile_and_its_picture(self):
        self.each(self.check_photo, "image")

    def test_each_video_plays(self):
        self.each(self.check_video, "video")

    def test_a_link_does_not_give_a_file_with_a_place(self):
        self.each(self.check_link)


if __name__ == "__main__":
    unittest.main()
