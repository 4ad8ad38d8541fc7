"""Follows the households' guides of the manual. `./dev pictures` takes their pictures with it."""

import json
import os
import pathlib
import re
import tempfile
import unittest

from cluster import wait_for
from ffmpeg_tools import output_of
from outputs.friends_lan import LanTest
from servers.serve_test import Machine
from suite import long_only
from web.page_music_library import song
from web.page_test import run_steps

DOCS = pathlib.Path(__file__).parents[3] / "docs"
# A cover has two colours, and a formula that says which one a point of its 600 by 600 gets.
COVERS = {
    "Blue Hour": ("12305c", "e6efdf", "lt(hypot(X-300,Y-290),150)*gt(hypot(X-380,Y-240),130)"),
    "Embers": ("8c1c1a", "f7b035", "lt(abs(X-300)+abs(Y-300),200)"),
    "Field Notes": ("f0dfb2", "66733c", "lt(hypot(mod(X,120)-60,mod(Y,120)-60),30)"),
    "First Light": ("4a245e", "f6c466", "lt(hypot(X-300,Y-320),190)*(lt(Y,350)+lt(mod(Y,40),18))"),
    "Northern Line": ("8fb6c4", "1e2a44", "gt(Y,230+abs(mod(X,300)-150))"),
    "Rings": ("34494e", "eb8456", "lt(mod(hypot(X-210,Y-370),70),40)"),
    "Signal": ("2b0f5e", "4db5e6", "lt(abs(mod(X,60)-30),16)*lt(abs(Y-300),230*sin(X*PI/600))"),
    "Tides": ("1b6b77", "d0eedc", "lt(mod(Y+40+20*sin(X/48),70),12)"),
}


def make_album(folder, back, front, formula):
    for number, title in enumerate(("Dawn", "Noon", "Dusk"), 1):
        song(folder / f"{number}.flac", "sine=r=8000:d=180", title=title, track=number,
             album=folder.name, artist="The Test Tones", date=2021)
    planes = ":".join(f"{plane}='if({formula},{one},{other})'" for plane, one, other
                      in zip("rgb", bytes.fromhex(front), bytes.fromhex(back), strict=True))
    output_of(["ffmpeg", "-v", "error", "-f", "lavfi", "-i",
               f"color=s=600x600:r=1:d=1,format=gbrp,geq={planes}", folder / "cover.png"])


class ManualTest(LanTest):
    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.pc = Machine(work / "pc")
        self.addCleanup(self.pc.stop)
        self.music = self.pc.folder / "Music"

    def test_the_examples_of_smart_playlists_choose_their_songs(self):
        song(self.music / "Children/1.flac", "sine=d=1", title="Lullaby", date=1984)
        song(self.music / "2.flac", "sine=d=2", "-sample_fmt", "s32", title="Sprint", genre="Blues",
             BPM=170, FMPS_RATING=1)
        self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0", "--media", self.music,
                      until="Open http")

        def titles(*command):
            items = json.loads(self.pc.operate(*command, "--json"))["items"]
            return " ".join(sorted(item["title"] for item in items))
        wait_for("the scan", lambda: titles("library", "ls", "--view=tracks") == "Lullaby Sprint")
        page, chosen = (DOCS / "smart_playlists.md").read_text(), []
        for number, rules in enumerate(re.findall(r"`(?:json\n)?({[^`]*)`", page)):
            (self.pc.folder / "rules.nsp").write_text(rules)
            self.pc.operate("playlist", "create", f"List {number}", "--rules", "rules.nsp")
            chosen.append(titles("playlist", "ls", f"List {number}"))
        self.assertEqual(chosen, ["Sprint", "Lullaby Sprint", "Lullaby Sprint", "Lullaby", "Sprint",
                                  "Sprint", "Sprint", "", "Lullaby", "Lullaby", ""])

    @long_only  # Other tests check each of these screens.
    def test_the_steps_of_the_guides(self):
        for number, (album, cover) in enumerate(COVERS.items()):
            make_album(self.music / ("Children", "Classical", "Jazz")[number % 3] / album, *cover)
        if os.environ.get("HEARTH_PICTURES"):
            self.pc.run("drill", "run", "region-loss-hard", "--seeds", "5", "--report", ".")
        started = self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0",
                                until=r"Open (http://\S+)\n")
        run_steps("manual", login=started[1], url=(self.pc.folder / "report.html").as_uri())


if __name__ == "__main__":
    unittest.main(verbosity=2)
