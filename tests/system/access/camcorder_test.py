"""A link hides the position that a camera has written into the picture's stream or beside it."""

import json
import re
import unittest
import urllib.parse
from pathlib import Path
from typing import Any

from access.placed_media import PLACE, streamed, tells_place
from ffmpeg_tools import make, output_of
from harness import Site
from harness.site import clean_up_after
from home.backup_site import PublicHome

AVCHD = "17ee8c60f84d11d98cd60800200c9a66"
FRAMES = 80
PLAYER = {"mimes": ["video/mp4"], "hlsCodecs": ["hevc"],
          "codecs": [{"codec": each} for each in ("h264", "hevc", "aac")]}
PICTURE = [f"testsrc2=s=96x64:r=10:d={FRAMES // 10}"]


def record_avchd(path: Path, work: Path, *, is_open: bool = False) -> None:
    """Writes H.264 with the position in every key frame, as a camcorder does, and rewraps it."""
    original = make(work / f"{is_open}.mts", PICTURE,
                    f"-c:v libx264 -x264-params keyint=10:scenecut=0:b-adapt=0:open-gop={is_open:d}"
                    f" -bsf:v h264_metadata=sei_user_data={AVCHD}+MDPM{PLACE.decode()}")
    output_of(["ffmpeg", "-v", "error", "-i", original, "-c", "copy", path])
    original.unlink()


def record_hevc(path: Path, work: Path) -> None:
    """Writes HEVC with coordinates in its tags, and with user data in every key frame."""
    raw = make(work / "drone.hevc", PICTURE,
               "-x265-params log-level=none:pools=none:keyint=10:open-gop=0:bframes=0")
    message = bytes(range(1, 17)) + PLACE
    sei = b"\0\0\1\x4e\x01" + bytes([5, len(message)]) + message + b"\x80"
    raw.write_bytes(re.sub(b"\0\0\1[\x26\x28]\x01", lambda idr: sei + idr[0], raw.read_bytes()))
    output_of(["ffmpeg", "-v", "error", "-r", "10", "-i", raw, "-c", "copy", "-metadata",
               "location=+10.0000+020.0000/", path])
    assert tells_place(path.read_bytes())


def frames_in(stream: bytes) -> int:
    decoded = output_of(["ffmpeg", "-v", "error", "-xerror", "-i", "-", "-map", "0:v", "-fps_mode",
                         "passthrough", "-f", "framecrc", "-"], stream)
    return len(re.findall(rb"(?m)^0,", decoded))


class CamcorderTest(Site):
    pc: PublicHome

    @classmethod
    def setUpClass(cls) -> None:
        garden = cls.work / "Videos/Garden"
        garden.mkdir(parents=True)
        for name in ("Emma learns to walk.mts", "Slide.mp4"):
            record_avchd(garden / name, cls.work, is_open=True)
        for name in ("Swing.mp4", "Party (2019) - 1080p.mp4", "Party (2019) - 720p.mov"):
            record_avchd(garden / name, cls.work)
        record_hevc(garden / "Drone.mp4", cls.work)
        ride = make(garden / "Ride (2020).mov", ["color=s=32x32:r=1:d=8"], "-timecode 0:0:0:0")
        ride.write_bytes(ride.read_bytes().replace(b"tmcd", b"gpmd"))
        cls.pc = PublicHome(cls.folder_for("pc"))
        clean_up_after(cls, cls.pc.stop)
        cls.pc.up("--standalone", "--media", garden.parent).settle()

    def fetch(self, url: str, body: Any = None) -> bytes:
        status, _, data = self.pc.at_public(url, body=body)
        self.assertEqual(status, 200, (url, data))
        return bytes(data)

    def shared(self, name: str, *, originals: bool = False) -> tuple[Any, Any]:
        """The item and its plan, as the holder of a new link gets them."""
        (own,) = (each for view in ("films", "clips") for each in self.pc.view(view)
                  if each["fileName"].startswith(name))
        made = self.pc.call("POST", "links", {"item": own["id"], "originals": originals}, 201)
        link = made["url"].replace("/s/", "/api/v1/shared/")
        item = json.loads(self.fetch(link))["item"]
        return item, json.loads(self.fetch(f"{link}/items/{item['id']}/playback", PLAYER))

    def assert_file_is_refused(self, item: Any) -> None:
        self.assertNotIn("mediaUrl", item)
        original = item["hlsUrl"].rsplit("/", 1)[0]
        self.assertEqual(self.pc.at_public(original)[0], 403)

    def test_no_stream_has_the_position_and_each_plays(self) -> None:
        for name, action in (("Emma", "convert"), ("Swing", "remux"), ("Slide", "convert"),
                             ("Drone", "remux"), ("Party", "remux")):
            with self.subTest(name):
                item, plan = self.shared(name)
                # A guest may also ask for a copy that no plan has offered.
                for url in (plan["url"], item["transcodeUrl"], f"{item['transcodeUrl']}?copy=both",
                            f"{item['hlsUrl']}?copy=both&keyFrame=1",
                            f"{item['hlsUrl']}?copy=both&keyFrame=1&container=mp4"):
                    stream = streamed(self.fetch, url)
                    self.assertFalse(tells_place(stream) or b"MDPM" in stream, url)
                    self.assertEqual(frames_in(stream), FRAMES, url)
                self.assertEqual(plan["picture"]["action"], action, plan)
                self.assert_file_is_refused(item)

    def test_a_guest_joins_no_job_that_copies_the_position(self) -> None:
        def segments(*, originals: bool) -> list[str]:
            url = self.shared("Swing", originals=originals)[0]["hlsUrl"]
            lines = self.fetch(url).decode().splitlines()
            return [urllib.parse.urljoin(url, line) for line in lines if line[0] != "#"]

        whole, hidden = segments(originals=True), segments(originals=False)
        self.assertTrue(tells_place(self.fetch(whole[0])))
        self.assertFalse(tells_place(self.fetch(hidden[1]) + self.fetch(hidden[0])))

    def test_a_film_with_a_track_of_telemetry_does_not_download(self) -> None:
        item, _ = self.shared("Ride")
        self.assertEqual(item["role"], "film")
        self.assert_file_is_refused(item)


if __name__ == "__main__":
    unittest.main(verbosity=2)
