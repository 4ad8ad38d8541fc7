"""The web app in Chromium. This file starts the programs, and web/tests/ has the steps."""

import pathlib
import shutil
import tempfile
import tomllib
import unittest
import wave

from cluster import MEDIA, EdgeCluster
from ffmpeg_tools import make
from harness import login_link, run_steps
from library.catalogue.media_bytes import heic_from, tiff

HOSTILE = "<img src=x onerror=alert(1)> & \"it's\" 100%"
LONG_LIST = 450


def make_library(folder, work):
    """The demo library, and files that a browser cannot play or that need care."""
    shutil.copytree(MEDIA, folder)
    make(folder / "Odd/Windows Audio.wma", ["sine=r=16000:d=40"], "-b:a 32k")
    with wave.open(str(folder / "Odd/Uncompressed.wav"), "wb") as sound:
        sound.setparams((2, 2, 44100, 0, "NONE", ""))  # Ten minutes of silence, as on a CD.
        sound.writeframes(bytes(2 * 2 * 44100 * 600))
    make(folder / f"Odd/{HOSTILE} {'W' * 80}.mp3", ["sine=d=1"],
         "-metadata composer=<b>Bach</b>")
    make(folder / "Odd/Old Codec.avi",
         ["testsrc=s=160x90:r=5:d=120", "anullsrc=r=32000:cl=mono:d=120"], "-c:v mpeg4 -c:a ac3")
    (folder / "Odd/Old Codec.en.srt").write_text("1\n00:00:00,000 --> 00:01:59,000\nHello\n")
    for number in (1, 2):
        make(folder / f"Odd/Tide Tables S01E0{number}.mp4", ["testsrc=s=64x36:r=2:d=30"],
             "-preset ultrafast -pix_fmt yuv420p")
    (folder / "Odd/Damaged.mp3").write_bytes(b"not sound" * 100)
    frame = make(work / "frame.mp4", ["color=lime:s=96x64:r=1:d=1"],
                 "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1")
    (folder / "Odd/Lawn.heic").write_bytes(heic_from(frame.read_bytes(), tiff({274: 6})))
    short = make(work / "short.mp3", ["sine=d=0.3"]).read_bytes()
    (folder / "Long").mkdir()
    for number in range(1, LONG_LIST + 1):
        (folder / f"Long/Entry {number}.mp3").write_bytes(short + bytes(number))
    return folder


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.cluster = EdgeCluster([make_library(cls.work / "Media", cls.work)])
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(LONG_LIST + 20)
        cls.login = login_link(cls.cluster)

    def test_browsing(self):
        run_steps("browsing", login=self.login, hostile=HOSTILE)

    def test_playing(self):
        run_steps("playing", login=self.login)

    def home_login(self):
        token = (self.cluster.data / "home/token").read_text()
        host = self.cluster.one("home")["admin"].rsplit(":", 1)[0]
        ports = tomllib.loads((self.cluster.data / "ports.toml").read_text())
        return f"http://{host}:{ports['home']['http']}/login?token={token}"

    def test_languages(self):
        # Without the flag, Chromium starts no service worker under the cluster's certificate.
        run_steps("languages", login=self.home_login(), chromiumFlag="--ignore-certificate-errors")

    def test_phone(self):
        run_steps("phone", login=self.login, url=self.cluster.edge["url"],
                  homeLogin=self.home_login())


if __name__ == "__main__":
    unittest.main(verbosity=2)
