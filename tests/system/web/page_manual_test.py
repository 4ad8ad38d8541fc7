"""Follows the households' guides of the manual. `./dev pictures` takes their pictures with it."""

import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from cluster import wait_for
from harness import Machine, run_steps
from outputs.friends_lan import LanTest
from suite import long_only
from web.page_music_library import song

DOCS = pathlib.Path(__file__).parents[3] / "docs"
SAMPLES = DOCS.with_name("deploy") / "sample_library.sh"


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
        page, chosen = (DOCS / "playlists.md").read_text(), []
        for number, rules in enumerate(re.findall(r"`(?:json\n)?({[^`]*)`", page)):
            (self.pc.folder / "rules.nsp").write_text(rules)
            self.pc.operate("playlist", "create", f"List {number}", "--rules", "rules.nsp")
            chosen.append(titles("playlist", "ls", f"List {number}"))
        self.assertEqual(chosen, ["Sprint", "Lullaby Sprint", "Lullaby Sprint", "Lullaby", "Sprint",
                                  "Sprint", "Sprint", "", "Lullaby", "Lullaby", ""])

    @long_only  # Other tests check each of these screens.
    def test_the_steps_of_the_guides(self):
        samples = self.pc.folder / ".samples"
        subprocess.run([SAMPLES, samples, "music"], check=True)
        for number, album in enumerate(sorted(samples.glob("Music/*/*"), key=lambda at: at.name)):
            shelf = ("Children", "Classical", "Jazz")[number % 3]
            os.renames(album, self.music / shelf / album.name)
        started = self.pc.start("home", "--standalone", "--admin", "127.0.0.1:0",
                                until=r"Open (http://\S+)\n")
        run_steps("manual", login=started[1])


if __name__ == "__main__":
    unittest.main(verbosity=2)
