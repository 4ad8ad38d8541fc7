"""The web app in Chromium. This file starts the programs, and web/tests/ has the steps."""

import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import tomllib
import unittest

from cluster import MEDIA, Cluster, EdgeCluster, free_port, wait_for
from ffmpeg_tools import make
from friends_lan import LAPTOP, LIBC, LanTest, end
from page_music_library import make_music, make_samples
from people import OK, Person, Waiting
from prober_test import heic_from, tiff
from serve_test import Machine

WEB = pathlib.Path(__file__).resolve().parents[2] / "web"
HOSTILE = "<img src=x onerror=alert(1)> & \"it's\" 100%"
LONG_LIST = 450
CLONE_NEWNS = 0x20000


def make_library(folder, work):
    """The demo library, and files that a browser cannot play or that need care."""
    shutil.copytree(MEDIA, folder)
    make(folder / "Odd/Windows Audio.wma", ["sine=r=16000:d=40"], "-b:a 32k")
    make(folder / "Odd/Uncompressed.wav", ["sine=r=44100:d=600"], "-ac 2")
    make(folder / f"Odd/{HOSTILE} {'W' * 80}.mp3", ["sine=d=1"],
         "-metadata composer=<b>Bach</b>")
    make(folder / "Odd/Old Codec.avi", ["testsrc=s=160x90:r=5:d=120", "sine=r=32000:d=120"],
         "-c:v mpeg4 -c:a ac3")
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


def run_steps(name, **site):
    """Runs web/tests/NAME.test.ts, which finds `site` in its environment."""
    environment = {**os.environ, "HEARTH_SITE": json.dumps(site, default=str)}
    done = subprocess.run(["node", "tests/run.js", name], cwd=WEB, env=environment, timeout=240,
                          check=False)
    assert done.returncode == 0, f"web/tests/{name}.test.ts failed; its output is above"


def login_link(cluster):
    return f"{cluster.ready['gateway']}/login?token={cluster.token}"


def setUpModule():
    if not shutil.which("chromium"):
        raise unittest.SkipTest("no chromium")
    assert (WEB / "node_modules/playwright-core").exists(), "run `npm ci` in web/"


class LogicTest(unittest.TestCase):
    def test_queue_windowing_and_routes(self):
        run_steps("logic")

    def test_the_page_of_a_screen_suits_old_browsers(self):
        run_steps("old_browsers")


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

    def test_phone(self):
        token = (self.cluster.data / "home/token").read_text()
        host = self.cluster.one("home")["admin"].rsplit(":", 1)[0]
        ports = tomllib.loads((self.cluster.data / "ports.toml").read_text())
        run_steps("phone", login=self.login, url=self.cluster.edge["url"],
                  homeLogin=f"http://{host}:{ports['home']['http']}/login?token={token}")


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


class AccountTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster = Cluster([MEDIA], regions="eu")
        self.addCleanup(self.cluster.close)
        self.cluster.start().scanned(10)

    def test_devices_shares_and_a_second_home(self):
        Person(self.cluster, self.work, "ben").create("ben", "pc")
        phone = Person(self.cluster, self.work, "phone")
        waiting = Waiting(phone.command("pair", "--new", "--name", "phone", "--page",
                                        self.cluster.ready["gateway"]),
                          phone.environment, self.work / "log")
        self.addCleanup(waiting.end)
        barn = Person(self.cluster, self.work, "barn")
        home = Waiting(barn.command("home", "--pair", "--name", "Barn", "--media", MEDIA / "Music",
                                    "--http", f"127.0.0.1:{free_port()}", "--admin", "127.0.0.1:0"),
                       barn.environment, self.work / "barn.log")
        self.addCleanup(home.end)
        run_steps("account", login=login_link(self.cluster), pairing=waiting.link,
                  pairingLog=waiting.log, homeCode=home.code)
        self.assertEqual(waiting.process.wait(timeout=20), OK)


class FamilyTest(LanTest):
    def test_persons_their_data_and_a_full_disk(self):
        pc = Machine(self.work / "pc")
        media = shutil.copytree(MEDIA, self.work / "Media")
        pc.data.mkdir(parents=True)
        if LIBC.unshare(CLONE_NEWNS) != 0:
            self.skipTest("a small disk needs a mount namespace of its own")
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=128m,mode=700", "tmpfs", pc.data],
                       check=True)
        self.addCleanup(subprocess.run, ["umount", pc.data], check=True)
        self.addCleanup(pc.stop)
        started = pc.start("home", "--standalone", "--lan", "auto", "--media", media,
                           "--admin", "127.0.0.1:0", until=r"(http://127\S+/login\?token=\w+)")
        run_steps("family", login=started.group(1), url=f"http://{LAPTOP}:24378", media=media,
                  data=pc.data)


class FirstRunTest(LanTest):
    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.server, self.pc = Machine(work / "server"), Machine(work / "pc")
        self.addCleanup(self.server.stop)
        self.addCleanup(self.pc.stop)
        shutil.copytree(MEDIA / "Music", self.pc.folder / "Records")

    def test_four_steps_and_the_lan_address(self):
        invitation = self.server.start("serve", "--public", "localhost:21000",
                                       until=r"hearth://\S+")
        started = self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0",
                                "--public-url", "https://media.hearth.test",
                                "--public-listen", f"127.0.0.1:{free_port()}",
                                until=r"Open (http://\S+)\n")
        run_steps("first_run", login=started.group(1), invitation=invitation.group(),
                  url=f"http://{LAPTOP}:24378")

    def test_from_another_computer(self):
        started = self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0",
                                until=r"another computer in this network, open (http://\S+)\n")
        with self.as_device():
            run_steps("remote_first_run", login=started.group(1))


class VisitedPlaceTest(LanTest):
    def test_a_renderer_and_a_visit(self):
        cluster = Cluster([MEDIA], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start().scanned(10)
        log = self.work / "renderer.log"
        with self.as_device(), log.open("w") as out:
            renderer = subprocess.Popen(
                ["gmediarender", "-I", "eth0", "-f", "Kitchen", "--logfile", "stdout",
                 "--gstout-audiopipe", "fakesink sync=true"], stdout=out, stderr=out,
                env={"PATH": os.environ["PATH"], "HOME": str(self.work)})
        self.addCleanup(end, renderer)
        wait_for("the renderer", lambda: "Ready for rendering" in log.read_text(), 30)
        run_steps("visited_place", login=login_link(cluster))


if __name__ == "__main__":
    unittest.main(verbosity=2)
